// The menu of joins, and the button that adds a topic: beside the topic bar, or with the keys where that has no room.

import { JoinSelect } from '../panels/join-select.js';
import { addTopic } from '../panels/topic-order.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';

export class JoinControls {
  #kind;
  #add;

  /** @param {import('../element/controller.js').Context} context @param {import('../ui/controls.js').Edit} edit */
  constructor(context, edit) {
    const { actions, signal } = context;
    this.#kind = new JoinSelect(context, edit);
    this.#add = button('link', 'add-topic', () => addTopic(actions), signal);
    this.element = el('div', { class: 'joined' }, this.#kind.element, this.#add);
  }

  /** @param {import('../element/now.js').Now} now */
  update(now) {
    this.#kind.element.hidden = now.report.settings.topics === 1;
    this.#kind.update(now);
    setText(this.#add, now.words.text('page.topic.add'));
    setAttribute(this.#add, 'aria-label', now.words.text('topics.add'));
  }
}
