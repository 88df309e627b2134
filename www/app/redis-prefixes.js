// The two prefixes that bare ids get in the Redis tab: their fields beside the hash-tag switch, and the footer that names the assumption.

import { valueOf } from '../base/fields.js';
import { PLACEHOLDER, prefixesOf } from '../base/prefixes.js';
import { TextField } from '../ui/controls.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { button } from './fix-parts.js';

/** @typedef {import('../element/now.js').Now} Now */

export class RedisPrefixes {
  #label = el('span', { 'aria-hidden': 'true' });
  #fields;
  /** The typed text of each field that is no prefix. @type {Map<string, string>} */
  #refused = new Map();
  /** @type {Now | undefined} */
  #now;
  element = el('div', { class: 'prefixes', role: 'group' }, this.#label);
  issues;

  /** @param {import('../ui/controls.js').Edit} edit @param {AbortSignal} signal */
  constructor(edit, signal) {
    this.#fields = ['redis.a', 'redis.b'].map((field) => {
      const take = (/** @type {string} */ _, /** @type {string} */ prefix) => {
        // A line such as `AUTH password` must not reach the link.
        if (/\s/.test(prefix)) this.#refused.set(field, prefix);
        else this.#refused.delete(field);
        if (!this.#refused.has(field)) edit(field, prefix + PLACEHOLDER);
        if (this.#now) this.update(this.#now);
      };
      const text = new TextField(`${field}.prefix`, take, signal);
      const id = el('b', { 'aria-hidden': 'true' });
      setAttribute(text.input, 'autocapitalize', 'off');
      this.element.append(el('span', { class: 'prefix' }, text.input, id));
      return { text, id };
    });
    this.issues = this.#fields.map(({ text }) => text.issue.element);
  }

  /** @param {Now} now */
  update(now) {
    const { report, words, draft, issue } = (this.#now = now);
    const prefixes = prefixesOf(report);
    this.element.hidden = !prefixes;
    if (!prefixes) return this.#fields.forEach(({ text }) => text.issue.update(''));
    const label = words.text(prefixes.some(({ isAssumed }) => isAssumed) ? 'page.prefixes.assumed' : 'page.prefixes');
    setText(this.#label, label);
    setAttribute(this.element, 'aria-label', label);
    for (const [index, { field, pattern, isAssumed }] of prefixes.entries()) {
      const { text, id } = this.#fields[index];
      const refused = this.#refused.get(field);
      const value = refused ?? (draft(field) ?? pattern).replace(new RegExp(`${PLACEHOLDER}$`), '');
      const problem = refused === undefined ? issue(field) : words.text('page.prefix.space');
      text.update({ value, draft: undefined, issue: problem, label: words.text('page.prefix', { n: index + 1 }) });
      text.input.style.setProperty('--length', String(value.length));
      setAttribute(text.input, 'data-assumed', isAssumed);
      setText(id, report.settings.tags ? '{id}' : 'id');
    }
  }
}

/** The footer's text and button while the answer is about prefixed ids; otherwise `null`. @param {Now} now */
export function prefixStep({ report, words }) {
  const prefixes = prefixesOf(report);
  if (!prefixes || valueOf(report.link, 'redis.command') !== '' || report.observed?.shown) return null;
  const text = {
    heading: words.text('page.prefixes.heading'),
    title: words.text('page.prefixes.title'),
    remark: prefixes.some(({ isAssumed }) => isAssumed) ? words.text('page.prefixes.edit') : '',
    isBrief: true,
  };
  const set = JSON.stringify([['redis.keys', 'literal']]);
  return { text, buttons: [button('as-typed', words.text('page.prefixes.asTyped'), { 'data-set': set })] };
}
