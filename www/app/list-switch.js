// The hash-tag switch for keys that have no small Redis chart. A click opens the Redis tab, which shows its effect.

import { showPosition } from '../panels/redis-switch.js';
import { setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';

export class ListSwitch {
  /** @type {import('../pkg/copartition.js').TagSwitch | undefined} */
  #tags;

  /** @param {import('../element/controller.js').Context} context @param {(panel: string) => void} open */
  constructor({ actions, signal }, open) {
    const toggle = () => {
      if (typeof this.#tags?.next === 'string') actions.edit(this.#tags.field, this.#tags.next);
      open('redis');
    };
    this.element = button('switch list-switch', 'list-tags', toggle, signal);
    this.element.role = 'switch';
    this.element.hidden = true;
  }

  /** @param {import('../element/now.js').Now} now @param {boolean} isNeeded */
  update(now, isNeeded) {
    this.#tags = isNeeded ? now.listSwitch() : undefined;
    this.element.hidden = !this.#tags;
    setText(this.element, now.words.text('page.tags'));
    if (this.#tags) showPosition(this.element, this.#tags.position, true);
  }
}
