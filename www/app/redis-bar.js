// The controls of the Redis tab: the hash-tag switch, the masters, and the command.

import { RedisSwitch } from '../panels/redis-switch.js';
import { el, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { RedisPrefixes } from './redis-prefixes.js';

/** @typedef {import('../element/now.js').Now} Now */

export class RedisBar {
  #switch;
  #prefixes;
  #command;
  #try;
  #wantsCommand = false;
  /** On a phone: the key families, the command and the masters. */
  further = el('div', { class: 'redis-bar' });

  /** @param {import('../element/controller.js').Context} context @param {import('./redis-command.js').RedisCommand} command */
  constructor(context, command) {
    const { signal } = context;
    const openCommand = () => {
      this.#wantsCommand = this.#try.hidden = true;
      command.element.hidden = false;
      command.focus();
    };
    this.#command = command;
    this.#prefixes = new RedisPrefixes(context);
    this.#switch = new RedisSwitch(context, this.#prefixes.element);
    this.#try = button('link under', 'try-command', openCommand, signal);
    this.element = this.#switch.element;
    this.element.append(...this.#movable, ...this.#prefixes.issues);
  }

  /** The controls that a phone's first screen can do without. */
  get #movable() {
    return [this.#command.element, this.#prefixes.reading, this.#try, this.#switch.masters, this.#command.issue];
  }

  /** Keeps only the switch, and moves the rest to `holder`; `null` moves it back. @param {HTMLElement | null} holder */
  split(holder) {
    if (this.further.parentNode === holder) return;
    this.#switch.moveFamilies(holder && this.further);
    (holder ? this.further : this.element).append(...this.#movable);
    if (holder) holder.append(this.further);
    else this.further.remove();
  }

  /** @param {Now} now */
  update(now) {
    this.#switch.update(now);
    this.#prefixes.update(now);
    this.#showCommand(now);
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
