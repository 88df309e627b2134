// A live region that reads out the latest message.

import { el, setText } from '../ui/dom.js';

/** A message waits this many milliseconds, so that quick changes are not all read out. */
const DELAY = 400;

export class Announcer {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  element = el('p', { class: 'hidden', 'aria-live': 'polite' });

  /** @param {AbortSignal} signal */
  constructor(signal) {
    signal.addEventListener('abort', () => clearTimeout(this.#timer));
  }

  /** @param {string} text */
  say(text) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => setText(this.element, text), DELAY);
  }
}
