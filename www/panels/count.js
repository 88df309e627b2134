// The stepper for any count of a scenario: partitions, consumers or masters.

import { countOf } from '../base/counts.js';
import { NumberField } from '../ui/controls.js';
import { setAttribute } from '../ui/dom.js';

export class Count extends NumberField {
  #field;

  /** @param {string} field @param {import('../ui/controls.js').Edit} edit @param {AbortSignal} signal */
  constructor(field, edit, signal) {
    super(field, edit, signal);
    this.#field = field;
  }

  /** @param {Pick<import('../element/now.js').Now, 'report' | 'words' | 'draft' | 'issue'>} now @param {string} [field] */
  show(now, field = this.#field) {
    const count = countOf(field, now);
    this.update({ ...count, draft: now.draft(field), issue: now.issue(field) });
    // The large steppers of the full page show it below the number.
    const unit = field === 'masters' ? 'page.unit.masters' : /^(a|b|t\d+)$/.test(field) && 'page.unit.partitions';
    setAttribute(this.stepper, 'data-unit', unit && now.words.text(unit, {}, count.value));
  }
}
