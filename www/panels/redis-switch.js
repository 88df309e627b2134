// The row of Redis controls: the hash-tag switch, the part that tags enclose, and the number of masters.

import { tagSwitch } from '../base/form.js';
import { freshId } from '../ui/controls.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { Count } from './count.js';
import { TagParts } from './tag-parts.js';

export class RedisSwitch {
  #actions;
  #switch;
  #reason = el('span', { id: freshId() });
  /** Gives the switch something to rename if the keys' names do not. */
  #link;
  #note;
  /** The command in its box, with the values that the report omits. */
  #command = '';
  /** What the switch has rewritten, by the result. @type {Map<string, string>} */
  #originals = new Map();
  #tags;
  #count;

  /** @param {import('../element/controller.js').Context} context @param {HTMLElement[]} tagged show what the tags enclose */
  constructor(context, ...tagged) {
    const { actions, signal } = context;
    this.#actions = actions;
    this.#switch = button('switch', 'tags', () => this.#toggle(), signal);
    setAttribute(this.#switch, 'aria-describedby', this.#reason.id);
    this.#switch.role = 'switch';
    this.#tags = el('div', { class: 'tagging' }, this.#switch, ...tagged);
    this.#link = button('link under', 'one-transaction', () => this.#useInTransaction(), signal);
    this.#note = el('p', { class: 'tags-note' }, this.#reason, ' ', this.#link);
    this.#count = new Count('masters', actions.edit, signal);
    this.masters = el('div', { class: 'masters' }, this.#count.stepper, this.#count.issue.element);
    /** The choice of the part in complete keys. */
    this.parts = new TagParts(context);
    this.element = el('div', { class: 'redis-bar' }, this.#tags, this.parts.element, this.#note, this.masters);
  }

  #useInTransaction() {
    const { edit, tagTarget } = this.#actions;
    edit('redis.command', tagTarget()?.transaction ?? '');
    this.#switch.focus();
  }

  #toggle() {
    const { current, tagTarget, edit } = this.#actions;
    const [{ report }, target] = [current(), tagTarget()];
    const { command } = report.redis;
    if (!target?.isCommand) {
      const { field, isOn } = tagSwitch(report);
      edit(field, isOn ? 'off' : 'on');
    } else if (target.untagged) edit('redis.command', this.#originals.get(command.text) ?? target.untagged);
    else if (target.tagged) {
      this.#originals.set(target.tagged, this.#command);
      edit('redis.command', target.tagged);
    }
  }

  /** @param {import('../element/now.js').Now} now */
  update(now) {
    const { report, words } = now;
    const { isOn, hasEffect } = tagSwitch(report);
    const { isCommand = false, untagged, note = '', transaction } = this.#actions.tagTarget() ?? {};
    this.#command = now.draft('redis.command') ?? report.redis.command.text;
    this.#tags.hidden = !hasEffect && !isCommand;
    const isRenamed = isCommand && this.#originals.has(report.redis.command.text);
    this.#note.hidden = note === '' && !isRenamed;
    this.#link.hidden = !transaction;
    setText(this.#reason, isRenamed ? words.text('page.tags.migrate') : note);
    setText(this.#link, words.text('page.tags.transaction'));
    setAttribute(this.#switch, 'aria-disabled', isCommand && note ? 'true' : null);
    setAttribute(this.#switch, 'aria-checked', String(isCommand ? Boolean(untagged) : isOn));
    setText(this.#switch, words.text('page.tags'));
    this.parts.update(now);
    this.masters.hidden = report.settings.layout !== '';
    this.#count.show(now);
  }
}
