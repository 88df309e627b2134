// What a topic is keyed by: a column where there are several, and in Load a salt behind it.

import { BETWEEN_NAMES } from '../base/fields.js';
import { Choice, Select, SmallNumber } from '../ui/controls.js';
import { el, setText } from '../ui/dom.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../base/words.js').Words} Words */

/** The columns of a key as one name. @param {readonly string[]} columns */
export const keyName = (columns) => columns.join(' + ');

/**
 * Offers each column and each pair of columns as a topic's key.
 * @param {Select} select @param {'a' | 'b'} id @param {Report} report @param {Words} words @param {(field: string) => string} issue
 */
export function showKeyColumn(select, id, { settings }, words, issue) {
  const { columns, [id]: { key, name } } = settings;
  const value = key.join(BETWEEN_NAMES);
  select.offer(`${words.lang} ${columns.join(BETWEEN_NAMES)} ${key.length > 2 ? value : ''}`, () => {
    const option = (/** @type {string[]} */ names) => ({ id: names.join(BETWEEN_NAMES), text: keyName(names) });
    const pairs = columns.flatMap((first, place) => columns.slice(place + 1).map((second) => option([first, second])));
    if (key.length > 2) pairs.push(option(key));
    return [{ title: '', options: columns.map((column) => option([column])) }, { title: words.text('topic.composites'), options: pairs }];
  });
  select.update({ value, label: words.text('topic.columnOf', { topic: name }), issue: issue(`${id}.key`) });
}

export class KeyedBy {
  /**
   * @param {'a' | 'b'} id
   * @param {import('../ui/controls.js').Edit} edit
   * @param {AbortSignal} signal
   */
  constructor(id, edit, signal) {
    this.id = id;
    this.column = new Select(`${id}.key`, edit, signal);
    this.saltLabel = el('span');
    this.salt = new SmallNumber(`${id}.salt`, edit, signal);
    this.which = new Choice(`${id}.salted`, ['all', 'hot'], edit, signal);
    this.salted = el('div', { class: 'salt' }, this.saltLabel, this.salt.element, this.which.element);
    this.issues = [this.column.issue.element, this.salt.issue.element];
  }

  /**
   * @param {Report} report
   * @param {Words} words
   * @param {(field: string) => string | undefined} draft
   * @param {(field: string) => string} issue
   */
  update(report, words, draft, issue) {
    const { id } = this;
    const { columns } = report.settings;
    const { salt, salted, name } = report.settings[id];
    const of = { topic: name };
    this.column.element.hidden = columns.length < 2;
    showKeyColumn(this.column, id, report, words, issue);
    setText(this.saltLabel, words.text('topic.salt'));
    this.salt.update({ value: salt, draft: draft(`${id}.salt`), issue: issue(`${id}.salt`), label: words.text('topic.saltOf', of) });
    this.which.element.hidden = salt === 0;
    this.which.update(salted, words.text('topic.saltedOf', of), (which) => words.text(`topic.salted.${which}`));
  }
}
