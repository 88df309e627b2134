// The small live charts beside Mapping, Alignment and Load. Each is a button that opens its tab, and Redis has its switch.

import { ChartView, PASSIVE } from '../figure/chart-view.js';
import { showPosition } from '../panels/redis-switch.js';
import { el, patch, setAttribute, setText, sign } from '../ui/dom.js';
import { button } from '../ui/menu.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../element/controller.js').Context} Context */
/** @typedef {import('../pkg/copartition.js').Companion} Described */

class Companion {
  #title = el('b');
  #caption = el('span');
  #switch;
  /** @type {Described['tags']} */
  #tags;

  /** @param {Described} described @param {Context} context @param {(panel: string) => void} open */
  constructor({ panel, chart, tags }, { actions, charts, signal }, open) {
    /** @type {import('../figure/chart-view.js').Stage} */
    const stage = {
      ...PASSIVE,
      height: (id, width) => charts.height(id, width),
      draw: (id, canvas, width, height, ratio) => charts.draw(id, canvas, { width, height, ratio }, null),
    };
    this.view = new ChartView(chart, stage, signal);
    // The caption is its text alternative.
    this.view.label('', true);
    setAttribute(this.view.element, 'aria-hidden', 'true');
    const opener = button('companion', `companion-${panel}`, () => open(panel), signal);
    opener.append(this.#title, ' ', this.#caption, this.view.element);
    this.element = el('div', { 'data-of': panel }, opener);
    if (!tags) return;
    const toggle = () => typeof this.#tags?.next === 'string' && actions.edit(this.#tags.field, this.#tags.next);
    this.#switch = button('switch', 'companion-tags', toggle, signal);
    this.#switch.role = 'switch';
    this.element.append(this.#switch);
  }

  /** @param {Described} described @param {Now} now */
  update({ panel, caption, remark, isHot, tags }, { words }) {
    patch(this.#title, [words.text(`tabs.${panel}`), sign('right')]);
    const text = remark ? el('span', {}, caption, ' ', el('small', {}, remark)) : caption;
    patch(this.#caption, isHot ? [sign('hot'), text] : [text]);
    this.#tags = tags;
    if (!this.#switch || !tags) return;
    setText(this.#switch, words.text('page.tags'));
    showPosition(this.#switch, tags.position, tags.next !== null);
  }
}

export class Companions {
  #make;
  /** @type {Record<string, Companion>} */
  #made = {};
  /** @type {Companion[]} */
  #shown = [];
  element = el('div', { class: 'companions' });

  /** @param {Context} context @param {(panel: string) => void} open */
  constructor(context, open) {
    this.#make = (/** @type {Described} */ described) => new Companion(described, context, open);
  }

  /** @param {Now} now @param {boolean} hasRoom */
  update(now, hasRoom) {
    const isFile = now.state.scenario.source === 'file';
    const all = hasRoom ? now.companions().filter(({ panel }) => panel !== 'redis' || !isFile) : [];
    const shown = all.map((described) => (this.#made[described.panel] ??= this.#make(described)));
    shown.forEach((companion, index) => companion.update(all[index], now));
    if (shown.length !== this.#shown.length || shown.some((companion, index) => companion !== this.#shown[index]))
      this.element.replaceChildren(...shown.map(({ element }) => element));
    this.#shown = shown;
    this.element.hidden = shown.length === 0;
  }

  get hasSwitch() {
    return this.#shown.includes(this.#made.redis);
  }

  draw() {
    for (const { view } of this.#shown) view.draw();
  }
}
