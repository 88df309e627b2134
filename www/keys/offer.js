// Below the input: a pattern like the key that is being typed, or how to write one.

import { el, patch } from '../ui/dom.js';
import { button } from '../ui/menu.js';

/** @typedef {import('../base/words.js').Words} Words */

const EXAMPLES = ['user-<001..500>', '<uuid>'];

/** A pattern, with its ranges in bold. @param {string} pattern */
export function patternNode(pattern) {
  const parts = pattern.split(/(<[^<>]*>)/).map((part, at) => (at % 2 ? el('var', {}, part) : part));
  return el('bdi', { class: 'key' }, ...parts.filter((part) => part !== ''));
}

export class Offer {
  #pattern = '';
  #button;
  #help = el('div', { class: 'offer' });

  /** @param {{accept: (pattern: string) => void, type: (text: string) => void}} input @param {AbortSignal} signal */
  constructor({ accept, type }, signal) {
    this.#button = button('offer', 'many-keys', () => accept(this.#pattern), signal);
    this.elements = [this.#button, this.#help];
    // They are shown while the form has the focus, which Safari would give to no button.
    for (const element of this.elements)
      element.addEventListener('mousedown', (event) => event.preventDefault(), { signal });
    const typeExample = (/** @type {Event} */ { target }) => {
      const example = /** @type {Element} */ (target).closest('button');
      if (example) type(example.value);
    };
    this.#help.addEventListener('click', typeExample, { signal });
  }

  /** @param {string} pattern empty if there is none to offer @param {boolean} hasHelp whether the help takes its place @param {Words} words */
  update(pattern, hasHelp, words) {
    this.#pattern = pattern;
    this.#button.hidden = pattern === '';
    this.#help.hidden = pattern !== '' || !hasHelp;
    const shortcut = el('kbd', { 'aria-hidden': 'true' }, 'Tab, Enter');
    patch(this.#button, [el('b', {}, words.text('page.manyKeys')), ' ', patternNode(pattern), shortcut]);
    const [range, uuid] = EXAMPLES.map((value) =>
      el('button', { type: 'button', class: 'link', value }, el('code', {}, value)),
    );
    patch(this.#help, [words.text('page.manyKeys.help'), el('span', {}, range, uuid)]);
  }
}
