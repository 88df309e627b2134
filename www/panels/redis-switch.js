// The hash-tag switch and the number of masters, which start the row of Redis controls.

import { tagSwitch } from '../base/form.js';
import { freshId } from '../ui/controls.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { Count } from './count.js';

export class RedisSwitch {
  #actions;
  #switch;
  #note = el('p', { class: 'tags-note', id: freshId() });
  /** The command in its box, with the values that the report omits. */
  #command = '';
  /** What the switch has rewritten, by the result. @type {Map<string, string>} */
  #originals = new Map();
  #tags;
  #count;
  #masters;

  /** @param {import('../element/controller.js').Context} context @param {HTMLElement[]} tagged show what the tags enclose */
  constructor({ actions, signal }, ...tagged) {
    this.#actions = actions;
    this.#switch = button('switch', 'tags', () => this.#toggle(), signal);
    setAttribute(this.#switch, 'aria-describedby', this.#note.id);
    this.#switch.role = 'switch';
    this.#tags = el('div', { class: 'tagging' }, this.#switch, ...tagged);
    this.#count = new Count('masters', actions.edit, signal);
    this.#masters = el('div', { class: 'masters' }, this.#count.stepper);
    this.element = el('div', { class: 'redis-bar' }, this.#tags, this.#masters, this.#note, this.#count.issue.element);
  }

  #toggle() {
    const { current, tagTarget, edit } = this.#actions;
    const [{ report }, target] = [current(), tagTarget()];
    const { tagging, command } = report.redis;
    if (!target?.isCommand) {
      const { field, isOn } = tagSwitch(report);
      // Untagged keys need no field to keep their names, so that a later fix or paste keeps its tags.
      const off = tagging?.renamed && tagging.preselected !== 'tag' ? '' : 'off';
      edit(field, isOn ? off : 'on');
    } else if (target.untagged) edit('redis.command', this.#originals.get(command.text) ?? target.untagged);
    else if (command.mended) {
      this.#originals.set(command.mended, this.#command);
      edit('redis.command', command.mended);
    }
  }

  /** @param {import('../element/now.js').Now} now */
  update(now) {
    const { report, words } = now;
    const { isOn, hasEffect } = tagSwitch(report);
    const { isCommand = false, untagged, note = '' } = this.#actions.tagTarget() ?? {};
    this.#command = now.draft('redis.command') ?? report.redis.command.text;
    this.#tags.hidden = !hasEffect && !isCommand;
    setText(this.#note, note);
    setAttribute(this.#switch, 'aria-disabled', isCommand && note ? 'true' : null);
    setAttribute(this.#switch, 'aria-checked', String(isCommand ? Boolean(untagged) : isOn));
    setText(this.#switch, words.text('page.tags'));
    this.#masters.hidden = report.settings.layout !== '';
    this.#count.show(now);
  }
}
