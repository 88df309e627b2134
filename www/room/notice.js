// One line above a lesson about the room, with the buttons that belong to it.

import { el } from '../ui/dom.js';
import { roomWords } from './words.js';

export class Notice {
  element = el('div', { class: 'room-notice', role: 'status' });
  #shown = '';

  /** @param {string} id of the message; empty for none @param {Record<string, () => void>} [actions] by the id of their label */
  show(id, actions = {}) {
    const words = roomWords(this.element.closest('[lang]')?.getAttribute('lang') ?? '');
    const shown = [words.lang, id, ...Object.keys(actions)].join();
    if (shown === this.#shown) return;
    this.#shown = shown;
    const buttons = Object.entries(actions).map(([label, act]) => {
      const button = el('button', { type: 'button', class: 'plain' }, words.text(label));
      button.addEventListener('click', act);
      return button;
    });
    this.element.replaceChildren(...(id ? [words.text(id)] : []), ...buttons);
  }
}
