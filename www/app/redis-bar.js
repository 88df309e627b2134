// The controls of the Redis tab: the hash-tag switch, the masters, and the command.

import { tagSwitch } from '../base/form.js';
import { Count } from '../panels/count.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { RedisPrefixes } from './redis-prefixes.js';

/** @typedef {import('../element/now.js').Now} Now */

export class RedisBar {
  #switch;
  #tags;
  #prefixes;
  #count;
  #masters;
  #command;
  #try;
  #wantsCommand = false;
  /** On a phone: the command. */
  further = el('div', { class: 'redis-bar' });

  /** @param {import('../element/controller.js').Context} context @param {import('./redis-command.js').RedisCommand} command */
  constructor({ actions, signal }, command) {
    const toggle = () => {
      const { report } = actions.current();
      const { field, isOn } = tagSwitch(report);
      // Untagged keys need no field to keep their names, so that a later fix or paste keeps its tags.
      const off = report.redis.tagging?.renamed && report.redis.tagging.preselected !== 'tag' ? '' : 'off';
      actions.edit(field, isOn ? off : 'on');
    };
    const openCommand = () => {
      this.#wantsCommand = this.#try.hidden = true;
      command.element.hidden = false;
      command.focus();
    };
    this.#command = command;
    this.#switch = button('switch', 'tags', toggle, signal);
    this.#switch.role = 'switch';
    this.#prefixes = new RedisPrefixes(actions.edit, signal);
    this.#tags = el('div', { class: 'tagging' }, this.#switch, this.#prefixes.element);
    this.#count = new Count('masters', actions.edit, signal);
    this.#masters = el('div', { class: 'masters' }, this.#count.stepper);
    this.#try = button('link under', 'try-command', openCommand, signal);
    this.element = el(
      'div',
      { class: 'redis-bar' },
      this.#tags,
      this.#masters,
      command.element,
      this.#try,
      this.#count.issue.element,
      command.issue,
      ...this.#prefixes.issues,
    );
  }

  /** Keeps only the switch and the masters, and moves the rest to `holder`; `null` moves it back. @param {HTMLElement | null} holder */
  split(holder) {
    if (this.further.parentNode === holder) return;
    const command = [this.#command.element, this.#try, this.#command.issue];
    if (holder) {
      this.further.append(...command);
      holder.append(this.further);
    } else {
      this.element.append(...command);
      this.further.remove();
    }
  }

  /** @param {Now} now */
  update(now) {
    this.#showTags(now);
    this.#prefixes.update(now);
    this.#showMasters(now);
    this.#showCommand(now);
  }

  /** @param {Now} now */
  #showTags({ report, words }) {
    const { isOn, hasEffect } = tagSwitch(report);
    this.#tags.hidden = !hasEffect;
    setAttribute(this.#switch, 'aria-checked', String(isOn));
    setText(this.#switch, words.text('page.tags'));
  }

  /** @param {Now} now */
  #showMasters(now) {
    this.#masters.hidden = now.report.settings.layout !== '';
    this.#count.show(now);
  }

  /** A list of complete keys needs no command, so its box opens on request. @param {Now} now */
  #showCommand(now) {
    const { tagging, command } = now.report.redis;
    const { element } = this.#command;
    const isAsked = this.#prefixes.element.hidden ? !tagging || command.text !== '' : !command.standard;
    const isOpen = isAsked || this.#wantsCommand || element.matches(':focus-within');
    element.hidden = !isOpen;
    this.#try.hidden = isOpen;
    setText(this.#try, now.words.text('page.tryCommand'));
    this.#command.update(now);
  }
}
