// The choices of a replay: its story, the store or the rollout, and a key of the reader's own.

import { Choice } from '../ui/controls.js';
import { el, exactField, patch, setAttribute, setText } from '../ui/dom.js';

/** @typedef {import('../pkg/copartition.js').RecordsReport} Records */

const STORES = /** @type {const} */ (['consumer', 'partition', 'global']);

export class Bar {
  #story;
  #store;
  #rollout;
  #label = el('span', { 'aria-hidden': 'true' });
  #key = exactField('input', { 'data-field': 'pin' });
  #form = el('form', {}, this.#key);

  /** @param {import('../ui/controls.js').Edit} edit @param {AbortSignal} signal */
  constructor(edit, signal) {
    this.#story = new Choice('story', ['join', 'resize'], edit, signal);
    this.#store = new Choice('lookup', STORES, edit, signal);
    this.#rollout = new Choice('rollout', ['now', 'drain', 'new-topic'], edit, signal);
    const ways = el('div', { class: 'replay-ways' }, this.#label, this.#store.element, this.#rollout.element);
    this.element = el('div', { class: 'replay-bar' }, ways, this.#story.element, this.#form);
    const send = (/** @type {Event} */ event) => {
      event.preventDefault();
      edit('pin', this.#key.value);
      this.#key.select();
    };
    this.#form.addEventListener('submit', send, { signal });
  }

  /** @param {Records} records @param {import('../element/now.js').Now} now */
  update({ story, lookup, missShare, resize, acceptsKey }, { report, words, said }) {
    const isShown = said.charts.length > 0;
    const named = (/** @type {string} */ field) => (/** @type {string} */ id) => words.text(`records.${field}.${id}`);
    const label = words.text(resize ? 'records.rollout' : 'records.lookup');
    this.#story.element.hidden = report.settings.topics === 1;
    this.#story.update(story, words.text('records.story'), named('story'));
    this.#rollout.element.hidden = !resize || !isShown;
    if (resize) this.#rollout.update(resize.rollout, label, named('rollout'));
    // No rate of the replay holds for a foreign-key join.
    const hasStores = Boolean(missShare) && report.settings.join !== 'foreign-key';
    setText(this.#label, isShown && (resize || hasStores) ? label : '');
    this.#store.element.hidden = !hasStores || !isShown;
    this.#store.update(lookup, label, named('lookup'));
    for (const id of missShare ? STORES : []) {
      const share = missShare?.[id] ?? 0;
      const rate = words.text('records.misses', { share: words.share(share, 1) });
      const button = /** @type {HTMLElement} */ (this.#store.buttons.get(id));
      patch(button, [named('lookup')(id), ' ', el('b', { class: share > 0 ? 'off' : 'on' }, rate)]);
    }
    this.#form.hidden = !acceptsKey || !isShown;
    for (const name of ['aria-label', 'placeholder']) setAttribute(this.#key, name, words.text('records.send'));
  }
}
