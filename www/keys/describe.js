// Edits the rows that describe keys. The engine decides what each edit does to the link.

import { hasField, valueOf } from '../base/fields.js';

/** @typedef {import('../element/actions.js').Actions} Actions */
/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../pkg/copartition.js').RowEdit} RowEdit */

/** Whether a scenario has patterns or shares. @param {Report} report */
export const isDescribed = ({ link }) => hasField(link, ['patterns', 'shares']);

/**
 * Makes an edit, and returns why it was refused, or nothing.
 * @param {Actions} actions @param {RowEdit} edit
 * @param {{further?: string[], continues?: boolean}} [options] `further` is link fields to set with it; a drag `continues` its undo step
 */
export function editRow(actions, edit, { further = [], continues = false } = {}) {
  const { fields, keys, issue } = actions.rowEdit(edit);
  if (issue) return issue;
  const text = [fields, ...further].filter(Boolean).join('&');
  const { measure } = actions.decide({ kind: 'share', isWeighted: valueOf(fields, 'shares') !== '' });
  actions.send({ type: 'describe', text, keys, measure, continues }, 'rows');
  return '';
}

/** A change of one row's share, from the press to the release. It is one undo step. */
export class ShareDrag {
  #actions;
  #limit;
  #isSent = false;
  #isPending = false;

  /** @param {Actions} actions @param {number} row @param {number} percent at the start @param {number} limit the percent from which other shares shrink */
  constructor(actions, row, percent, limit) {
    this.#actions = actions;
    this.#limit = limit;
    this.row = row;
    this.percent = percent;
  }

  /** @param {number} percent */
  move(percent) {
    [this.percent, this.#isPending] = [percent, true];
    // Shares that have shrunk would not grow again on the way back.
    if (this.#actions.isSlow() || percent >= this.#limit) this.#actions.dragShare(this.row, percent);
    else this.release();
  }

  /** Returns why the share was refused, or nothing. */
  release() {
    if (!this.#isPending) return '';
    const edit = /** @type {const} */ ({ kind: 'slide', row: this.row, value: this.percent });
    const issue = editRow(this.#actions, edit, { continues: this.#isSent });
    this.#isSent ||= !issue;
    this.#isPending = issue !== '';
    return issue;
  }
}
