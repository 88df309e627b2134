// A choice among a few values: segments, or a menu where they do not fit.

import { Choice, Select } from '../ui/controls.js';
import { el } from '../ui/dom.js';

export class Segments {
  #ids;
  #choice;
  #select;

  /** @param {string} field @param {readonly string[]} ids @param {import('../ui/controls.js').Edit} edit @param {AbortSignal} signal */
  constructor(field, ids, edit, signal) {
    this.#ids = ids;
    this.#choice = new Choice(field, ids, edit, signal);
    this.#select = new Select(field, edit, signal);
    const buttons = this.#choice.element;
    const element = (this.element = el('span', { class: 'segments' }, buttons, this.#select.element));
    // The buttons keep their size while the menu covers them, so the answer does not depend on itself.
    const resized = new ResizeObserver(() =>
      element.toggleAttribute('data-narrow', buttons.offsetWidth > element.offsetWidth),
    );
    resized.observe(element);
    resized.observe(buttons);
    signal.addEventListener('abort', () => resized.disconnect());
  }

  /** @param {string} value @param {string} label @param {(id: string) => string} name */
  update(value, label, name) {
    const options = [...new Set([...this.#ids, value])].map((id) => ({ id, text: name(id) }));
    this.#choice.update(value, label, name);
    this.#select.offer(JSON.stringify(options), () => [{ title: '', options }]);
    this.#select.update({ value, label, issue: '' });
  }
}
