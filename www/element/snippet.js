// Carries the reader's choice and focus from a pasted snippet into the live figure that replaces it.

import { focusIfInView } from './live-control.js';

export class SnippetChoice {
  #host;
  /** @type {Element | null} */
  #taken = null;

  /** @param {HTMLElement} host */
  constructor(host) {
    this.#host = host;
  }

  /** The field and value, if the reader has chosen another since the last call. @returns {[string, string] | null} */
  take() {
    const checked = /** @type {HTMLInputElement | null} */ (this.#host.querySelector('.cp-card :checked'));
    if (!checked || checked === this.#taken || (checked.defaultChecked && !this.#taken)) return null;
    this.#taken = checked;
    return [checked.name, checked.value];
  }

  /** Runs `replace`, and focuses the figure's control if the snippet's had the focus. @param {HTMLElement} figure @param {() => void} replace */
  keepFocus(figure, replace) {
    const hadFocus = this.#host.querySelector('.cp-card :is(input, a, .cp-table):focus') !== null;
    replace();
    const controls = /** @type {NodeListOf<HTMLElement>} */ (
      figure.querySelectorAll(".fields :is([aria-pressed='true'], [aria-checked='true'], select)")
    );
    // Only the visible one takes it.
    if (hadFocus) for (const control of controls) focusIfInView(control);
  }
}
