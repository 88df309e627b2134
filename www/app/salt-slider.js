// The number of a salt's buckets: a slider under bars of the busiest partition.

import { ChartView, PASSIVE } from '../figure/chart-view.js';
import { button } from '../ui/button.js';
import { el, setAttribute, setText } from '../ui/dom.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('./fix-parts.js').Fix} Fix */

/** One bucket is no salt. It has a bar, but no position. */
const MIN_BUCKETS = 2;
/** The slider ends here, until a key or the recommendation takes it further. */
const SHORT_RANGE = 32;
const RAISING_KEYS = ['ArrowRight', 'ArrowUp', 'PageUp'];

/** @param {string} field */
const isBuckets = (field) => field.endsWith('.salt');

/** @param {string[][]} fields */
const bucketsIn = (fields) => Number(fields.find(([field]) => isBuckets(field))?.[1]);

export class SaltSlider {
  /** The fix, with the recommended number. @type {Fix | null} */
  #fix = null;
  #maxBuckets = 0;
  #actions;
  #chart;
  #input = el('input', { type: 'range', min: MIN_BUCKETS, step: 1 });
  #recommended = button('recommended', '', { class: 'link' });
  #end = el('span');
  #staysHot = el('p', { class: 'stays-hot' });

  /** @param {import('../element/controller.js').Context} context */
  constructor({ actions, charts, signal }) {
    this.#actions = actions;
    /** @type {import('../figure/chart-view.js').Stage} */
    const stage = {
      ...PASSIVE,
      height: () => 0,
      draw: (_, canvas, width, height, ratio) => charts.drawSalt(this.#range, canvas, { width, height, ratio }),
    };
    this.#chart = new ChartView('salt', stage, signal);
    const scale = el('div', { class: 'scale' }, this.#recommended, this.#end);
    this.element = el('div', { class: 'salt-slider' }, this.#chart.element, this.#input, scale, this.#staysHot);
    const extend = (/** @type {KeyboardEvent} */ { key }) => {
      if (RAISING_KEYS.includes(key) && this.#input.valueAsNumber === this.#range) this.#range = this.#maxBuckets;
    };
    this.#input.addEventListener('keydown', extend, { signal });
    this.#input.addEventListener('input', () => this.#choose(this.#input.valueAsNumber), { signal });
    this.#recommended.addEventListener('click', () => this.#choose(bucketsIn(this.#fix?.set ?? [])), { signal });
  }

  get #range() {
    return Number(this.#input.max);
  }

  set #range(buckets) {
    this.#input.max = String(buckets);
    this.element.style.setProperty('--bars', String(buckets));
  }

  /** @param {number} buckets */
  #choose(buckets) {
    if (!this.#fix) return;
    /** @type {Fix['set']} */
    const set = this.#fix.set.map(([field, value]) => [field, isBuckets(field) ? String(buckets) : value]);
    this.#actions.preview({ id: this.#fix.id, set });
  }

  /** @param {Fix} fix @param {string} result of the chosen number @param {Now} now */
  update(fix, result, { state, preview, words }) {
    const recommended = bucketsIn(fix.set);
    const buckets = bucketsIn(state.overlay?.kind === 'preview' ? state.overlay.fields : fix.set);
    this.#maxBuckets = preview?.maxSaltBuckets ?? 0;
    const lowest = preview?.leastHotSalt ?? 0;
    // A range that shrank again would move the slider away from the pointer.
    const isLong =
      Math.max(recommended, buckets, lowest) > SHORT_RANGE || (fix.id === this.#fix?.id && this.#range > SHORT_RANGE);
    this.#range = isLong ? this.#maxBuckets : Math.min(this.#maxBuckets, SHORT_RANGE);
    this.#fix = fix;
    this.#input.value = String(buckets);
    this.element.style.setProperty('--buckets', String(buckets));
    this.element.style.setProperty('--recommended', String(recommended));
    setAttribute(this.#input, 'aria-label', words.text('page.salt.label'));
    setAttribute(this.#input, 'aria-valuetext', `${words.text('page.salt.buckets', { n: buckets })}, ${result}`);
    setText(this.#recommended, words.text('page.salt.recommended', { n: recommended }));
    setText(this.#end, words.text('page.salt.buckets', { n: this.#range }));
    this.#staysHot.hidden = lowest === 0;
    setText(this.#staysHot, words.text('page.salt.staysHot', { n: lowest }));
    this.#chart.label(words.text('page.salt.chart', { n: this.#range }), true);
  }

  draw() {
    if (this.element.isConnected) this.#chart.draw();
  }
}
