// The hash-tag switch and the number of masters, which start the row of Redis controls.

import { tagSwitch } from '../base/form.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { Count } from './count.js';

export class RedisSwitch {
  #switch;
  #tags;
  #count;
  #masters;

  /** @param {import('../element/controller.js').Context} context @param {HTMLElement[]} tagged show what the tags enclose */
  constructor({ actions, signal }, ...tagged) {
    const toggle = () => {
      const { report } = actions.current();
      const { field, isOn } = tagSwitch(report);
      // Untagged keys need no field to keep their names, so that a later fix or paste keeps its tags.
      const off = report.redis.tagging?.renamed && report.redis.tagging.preselected !== 'tag' ? '' : 'off';
      actions.edit(field, isOn ? off : 'on');
    };
    this.#switch = button('switch', 'tags', toggle, signal);
    this.#switch.role = 'switch';
    this.#tags = el('div', { class: 'tagging' }, this.#switch, ...tagged);
    this.#count = new Count('masters', actions.edit, signal);
    this.#masters = el('div', { class: 'masters' }, this.#count.stepper);
    this.element = el('div', { class: 'redis-bar' }, this.#tags, this.#masters, this.#count.issue.element);
  }

  /** @param {import('../element/now.js').Now} now */
  update(now) {
    const { report, words } = now;
    const { isOn, hasEffect } = tagSwitch(report);
    this.#tags.hidden = !hasEffect;
    setAttribute(this.#switch, 'aria-checked', String(isOn));
    setText(this.#switch, words.text('page.tags'));
    this.#masters.hidden = report.settings.layout !== '';
    this.#count.show(now);
  }
}
