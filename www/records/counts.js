// The steppers of a replay. On a wide chart they take the place of its column titles.

import { countOf } from '../base/counts.js';
import { NumberField } from '../ui/controls.js';
import { el, setAttribute, setText } from '../ui/dom.js';

/** @typedef {import('../pkg/copartition.js').RecordsReport} Records */
/** @typedef {import('../element/now.js').Now} Now */

/** In the order in which they are shown. */
const FIELDS = { join: ['a', 'members', 'b'], resize: ['a', 'b', 'change', 'backlog', 'members'] };

export class Counts {
  #row = el('div');
  #fields;
  element = el('div', { class: 'replay-counts' }, this.#row);

  /** @param {import('../element/controller.js').Context} context @param {import('../ui/controls.js').Edit} edit */
  constructor({ signal }, edit) {
    this.#fields = FIELDS.resize.map((id) => {
      const [field, caption] = [new NumberField(id, edit, signal), el('span', { 'aria-hidden': 'true' })];
      return { id, field, caption, element: el('div', { 'data-count': id }, caption, field.stepper) };
    });
    this.element.prepend(...this.#fields.map(({ field }) => field.issue.element));
  }

  /** @param {Records} records @param {Now} now */
  update(records, now) {
    const { story, of, steps, resize } = records;
    const { settings, answer } = now.report;
    const applies = (/** @type {string} */ id) => {
      if (id === 'change') return true;
      if (id === 'backlog') return resize?.isObserved === false;
      // A group with rebalances has no single size.
      if (id === 'members') return settings.steps === '';
      // The page has the partition counts in its topic bar.
      return !now.can.tools && (story === 'join' || id === of);
    };
    const ids = steps > 0 || answer.id === 'no-growth' ? FIELDS[story].filter(applies) : [];
    // Moving a field would take its focus, so within a story fields are only hidden.
    const ordered = FIELDS[story].flatMap((id) => this.#fields.filter((field) => field.id === id));
    if (this.element.dataset.story !== story) this.#row.replaceChildren(...ordered.map(({ element }) => element));
    this.#row.dataset.fields = ids.join();
    setAttribute(this.element, 'data-story', story);
    setAttribute(this.element, 'data-covers', steps > 0 && ids.length > 0);
    const unit = now.words.label('partitions', {});
    const counted = story === 'join' ? ['a', 'b'] : ['change'];
    for (const { id, field, caption, element } of this.#fields) {
      const { caption: text, ...described } = countOf(id, now);
      element.hidden = !ids.includes(id);
      setText(caption, text);
      setAttribute(element, 'data-unit', counted.includes(id) && unit);
      field.update({ ...described, draft: now.draft(id), issue: ids.includes(id) ? now.issue(id) : '' });
    }
  }
}
