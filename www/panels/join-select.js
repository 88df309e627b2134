// The select for the kind of join, with its label.

import { Select } from '../ui/controls.js';
import { el, setText } from '../ui/dom.js';

export class JoinSelect {
  #joins;
  #select;
  #label = el('span');

  /** @param {import('../element/controller.js').Context} context @param {import('../ui/controls.js').Edit} edit */
  constructor({ choices, signal }, edit) {
    this.#joins = choices.joins;
    this.#select = new Select('join', edit, signal);
    this.element = el('label', { class: 'join' }, this.#label, this.#select.element);
  }

  /** @param {import('../element/now.js').Now} now */
  update({ report, words }) {
    setText(this.#label, words.text('topic.join'));
    this.#select.offer(words.lang, () => [
      { title: '', options: this.#joins.map((id) => ({ id, text: words.text(`topic.joins.${id}`) })) },
    ]);
    this.#select.update({ value: report.settings.join, label: words.text('topic.joinLabel'), issue: '' });
  }
}
