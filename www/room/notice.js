// One line above a lesson about the room, with the buttons that belong to it.

import { el, patch } from '../ui/dom.js';
import { roomWords } from './words.js';

export class Notice {
  element = el('div', { class: 'room-notice', role: 'status' });
  /** @type {Record<string, () => void>} */
  #actions = {};

  constructor() {
    this.element.addEventListener('click', (event) => {
      // Any other click advances a slide.
      event.stopPropagation();
      if (event.target instanceof HTMLButtonElement) this.#actions[event.target.value]();
    });
  }

  /** @param {string} id of the message; empty for none @param {Record<string, () => void>} [actions] by the id of their label */
  show(id, actions = {}) {
    const words = roomWords(this.element.closest('[lang]')?.getAttribute('lang') ?? '');
    const buttons = Object.keys(actions).map((value) =>
      el('button', { type: 'button', class: 'plain', value }, words.text(value)),
    );
    this.#actions = actions;
    patch(this.element, [...(id ? [words.text(id)] : []), ...buttons]);
  }
}
