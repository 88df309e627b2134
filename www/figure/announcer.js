// A live region that reads out the latest message.

import { el, setText } from '../ui/dom.js';

/** A message waits this many milliseconds, so that quick changes are not all read out. */
const DELAY = 400;

export class Announcer {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** What the next message starts with. */
  #lead = '';
  /** The line about assumed values that was last read out. */
  #assumed = '';
  element = el('p', { class: 'hidden', 'aria-live': 'polite' });

  /** @param {AbortSignal} signal */
  constructor(signal) {
    signal.addEventListener('abort', () => clearTimeout(this.#timer));
  }

  /** @param {string} text @param {() => void} [onRead] */
  say(text, onRead) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      setText(this.element, `${this.#lead} ${text}`.trim());
      this.#lead = '';
      onRead?.();
    }, DELAY);
  }

  /** Reads a text before the next message. @param {string} text */
  leadWith(text) {
    this.#lead = text;
  }

  /**
   * Reads the errors of the changed fields, then the result. Assumed values are named only when they change.
   * @param {string} result @param {string[]} fields @param {import('../element/now.js').Now} now
   */
  sayChange(result, fields, { issue, assumedLine }) {
    const news = assumedLine === this.#assumed ? result.replace(assumedLine, '') : result;
    this.say([...fields.map(issue), news].filter(Boolean).join(' '), () => (this.#assumed = assumedLine));
  }
}
