// The small live charts beside Mapping, Alignment and Load. Each is a button that opens its tab.

import { ChartView, PASSIVE } from '../figure/chart-view.js';
import { el, patch, setAttribute, sign } from '../ui/dom.js';
import { button } from '../ui/menu.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../element/controller.js').Context} Context */
/** @typedef {import('../pkg/copartition.js').Companion} Described */

class Companion {
  #title = el('b');
  #caption = el('span');

  /** @param {Described} described @param {Context} context @param {(panel: string) => void} open */
  constructor({ panel, chart }, { charts, signal }, open) {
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
    this.element = button('companion', `companion-${panel}`, () => open(panel), signal);
    this.element.append(this.#title, ' ', this.#caption, this.view.element);
  }

  /** @param {Described} described @param {Now} now */
  update({ panel, caption, isHot }, { words }) {
    patch(this.#title, [words.text(`tabs.${panel}`), sign('right')]);
    patch(this.#caption, isHot ? [sign('hot'), caption] : [caption]);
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
    const all = hasRoom ? now.companions() : [];
    const shown = all.map((described) => (this.#made[described.panel] ??= this.#make(described)));
    shown.forEach((companion, index) => companion.update(all[index], now));
    if (shown.length !== this.#shown.length || shown.some((companion, index) => companion !== this.#shown[index]))
      this.element.replaceChildren(...shown.map(({ element }) => element));
    this.#shown = shown;
    this.element.hidden = shown.length === 0;
  }

  draw() {
    for (const { view } of this.#shown) view.draw();
  }
}
