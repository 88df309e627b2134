// The sentence about what the last change of a count or client has moved. Pointing at it or focusing it shows the earlier positions.

import { el, setAttribute, setText } from '../ui/dom.js';

export class LastChange {
  #actions;
  element = el('p', { class: 'last-change', tabindex: 0, hidden: true });

  /** @param {import('../element/controller.js').Context} context */
  constructor({ actions, signal }) {
    this.#actions = actions;
    for (const type of ['pointerenter', 'focus'])
      this.element.addEventListener(type, () => actions.showLastChange(true), { signal });
    for (const type of ['pointerleave', 'blur'])
      this.element.addEventListener(type, () => actions.showLastChange(this.element.matches(':focus')), { signal });
  }

  /** @param {import('../element/now.js').Now} now */
  update({ report, preview, lastChange }) {
    const text = preview || report.settings.panel === 'redis' ? '' : lastChange();
    setText(this.element, text);
    setAttribute(this.element, 'hidden', text === '');
    if (text === '') this.#actions.showLastChange(false);
  }
}
