// Whether the topics are joined, and the button that adds one: beside the topic bar, or with the keys where that has no room.

import { JoinSelect } from '../panels/join-select.js';
import { addTopic } from '../panels/topic-order.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';

export class JoinControls {
  #joined = el('input', { type: 'checkbox', 'data-field': 'joined' });
  #text = el('span');
  #checkbox = el('label', {}, this.#joined, this.#text);
  #kind;
  #add;

  /** @param {import('../element/controller.js').Context} context @param {import('../ui/controls.js').Edit} edit */
  constructor(context, edit) {
    const { actions, signal } = context;
    this.#joined.addEventListener('change', () => edit('join', this.#joined.checked ? 'keyed' : 'none'), { signal });
    this.#kind = new JoinSelect(context, edit);
    this.#add = button('link', 'add-topic', () => addTopic(actions), signal);
    this.element = el('div', { class: 'joined' }, this.#checkbox, this.#kind.element, this.#add);
  }

  /** @param {import('../element/now.js').Now} now */
  update(now) {
    const { join, topics } = now.report.settings;
    // The select completes the checkbox's label, and stays while it has the focus.
    const hasSelect = join !== 'none' || this.#kind.element.matches(':focus-within');
    this.#checkbox.hidden = topics === 1;
    this.#kind.element.hidden = topics === 1 || !hasSelect;
    if (hasSelect) this.#kind.update(now);
    this.#joined.checked = join !== 'none';
    setText(this.#text, now.words.text(hasSelect ? 'page.joined' : 'page.joinedByKey'));
    setAttribute(this.#joined, 'aria-label', join === 'keyed' ? now.words.text('page.joinedByKey') : null);
    setText(this.#add, now.words.text('page.topic.add'));
    setAttribute(this.#add, 'aria-label', now.words.text('topics.add'));
  }
}
