// The full page in one column, where the key list is far below the answer and the answer is above the controls.

import { el } from '../ui/dom.js';

/** Below this width the page has one column, see style.css. */
const ONE_COLUMN = 1100;

export class Narrow {
  /** Holds the key field while the page has one column. */
  element = el('div', { class: 'keyentry' });
  /** Marks the field's place in the key list meanwhile. */
  #home = new Comment();
  #form;
  #answer;
  #panel = '';

  /** @param {{form: HTMLElement, answer: HTMLElement, controls: HTMLElement}} parts @param {AbortSignal} signal */
  constructor({ form, answer, controls }, signal) {
    this.#form = form;
    this.#answer = answer;
    form.before(this.#home);
    // A shorter answer must not pull a button away from under the finger.
    const keepHeight = () => (answer.style.minHeight = `${answer.offsetHeight}px`);
    controls.addEventListener('pointerdown', keepHeight, { signal });
    addEventListener('resize', () => this.layout(this.#panel), { signal });
  }

  /** @param {string} panel */
  layout(panel) {
    if (panel !== this.#panel) this.#answer.style.minHeight = '';
    this.#panel = panel;
    const isNarrow = !this.#answer.hidden && (this.element.parentElement?.offsetWidth ?? 0) < ONE_COLUMN;
    if (isNarrow === this.element.contains(this.#form)) return;
    if (isNarrow) this.element.append(this.#form);
    else this.#home.after(this.#form);
  }
}
