// The ways to a fix's goal: a card each, with its result and main cost. The chosen one is previewed.

import { freshId } from '../ui/controls.js';
import { el, patch, setAttribute, sign } from '../ui/dom.js';
import { ranked } from './fix-parts.js';
import { SaltSlider } from './salt-slider.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('./fix-parts.js').Fix} Fix */
/** @typedef {import('../pkg/copartition.js').Way} Way */

/** @param {Way} way */
const summary = ({ fix, result, risks: [cost], isCostly }) => [
  el('b', {}, fix.title),
  ' ',
  ...(result ? [el('span', { class: 'result' }, result), ' '] : []),
  ...(cost ? [el('span', { class: 'main-cost' }, ...(isCostly ? [sign('hot')] : []), el('span', {}, cost))] : []),
];

class Card {
  text = el('span', { class: 'way-text' });

  /** A fix that cannot be previewed is a button, since it leaves the preview. @param {Fix} fix @param {string} group */
  constructor({ id, set }, group) {
    this.radio = set.length > 0 ? el('input', { type: 'radio', name: group, value: id }) : null;
    const control = this.radio
      ? el('label', {}, this.radio, this.text)
      : el('button', { type: 'button', value: id }, sign('right'), this.text);
    this.element = el('div', { class: 'way' }, control);
  }
}

export class Ways {
  #group = freshId();
  /** The fixes that the cards were made for. */
  #ids = '';
  /** @type {Card[]} */
  #cards = [];
  /** @type {Fix[]} */
  #fixes = [];
  #slider;
  element = el('div', { class: 'fix-ways', role: 'group' });

  /** @param {import('../element/controller.js').Context} context @param {(fix: Fix) => void} choose */
  constructor(context, choose) {
    const { signal } = context;
    this.#slider = new SaltSlider(context);
    const select = (/** @type {EventTarget | null} */ target, /** @type {string} */ selector) => {
      const id = /** @type {Element} */ (target).closest(selector)?.getAttribute('value');
      const fix = this.#fixes.find((one) => one.id === id);
      if (fix) choose(fix);
    };
    this.element.addEventListener('change', ({ target }) => select(target, '[type="radio"]'), { signal });
    this.element.addEventListener('click', ({ target }) => select(target, '.way > button'), { signal });
  }

  /** @param {Now} now @param {NonNullable<Now['preview']>} preview @param {string} goal */
  update(now, { fix: chosen, ways, maxSaltBuckets }, goal) {
    this.#fixes = ranked(now);
    const ids = JSON.stringify(this.#fixes.map(({ id, set }) => [id, set.length > 0]));
    if (ids !== this.#ids) {
      this.#ids = ids;
      this.#cards = this.#fixes.map((fix) => new Card(fix, this.#group));
      this.element.replaceChildren(...this.#cards.map(({ element }) => element));
    }
    setAttribute(this.element, 'aria-label', goal);
    if (maxSaltBuckets === 0) this.#slider.element.remove();
    for (const [index, card] of this.#cards.entries()) {
      const [fix, way] = [this.#fixes[index], ways[index]];
      patch(card.text, summary(way));
      setAttribute(card.element, 'data-chosen', fix.id === chosen);
      if (card.radio) card.radio.checked = fix.id === chosen;
      if (fix.id !== chosen || maxSaltBuckets === 0) continue;
      if (this.#slider.element.parentNode !== card.element) card.element.append(this.#slider.element);
      this.#slider.update(fix, way.result, now);
    }
  }

  draw() {
    this.#slider.draw();
  }
}
