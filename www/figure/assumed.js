// The notice under the answer that names the values left over from the example.

import { el, setText } from '../ui/dom.js';
import { plain } from '../ui/said.js';

export class Assumed {
  #text = el('span');
  #single = el('button', { type: 'button', 'data-act': 'one-topic' });
  #confirm = el('button', { type: 'button', 'data-act': 'confirm' });
  element = el('p', { class: 'assumed', hidden: true });
  /** The assumed fields that only other panels show. @type {string[]} */
  #elsewhere = [];

  /** @param {import('../ui/controls.js').Edit} edit @param {AbortSignal} signal */
  constructor(edit, signal) {
    this.#single.addEventListener('click', () => edit('topics', '1'), { signal });
    this.#confirm.addEventListener('click', () => edit('assumed', this.#elsewhere.join(',')), { signal });
  }

  /** @param {import('./frame.js').Now} now */
  update({ report, said, words, controls }) {
    this.element.hidden = said.assumed.length === 0;
    if (this.element.hidden) return this.element.replaceChildren();
    if (!this.element.firstChild) this.element.append(this.#text, ' ', this.#single, ' ', this.#confirm);
    const named = said.assumedFields;
    this.#elsewhere = report.settings.assumed.filter((field) => !named.includes(field));
    setText(this.#text, plain(said.assumed));
    setText(this.#single, words.text('assumed.single'));
    setText(this.#confirm, words.text('assumed.confirm'));
    this.#single.hidden = controls !== 'all' || !named.includes('topics');
    this.#confirm.hidden = controls !== 'all' || named.length === 0;
  }
}
