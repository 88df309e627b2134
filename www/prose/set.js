// <co-partition-set for="ID" fields="b=6">: an inline button that sets link fields of a figure.

import { engine } from '../base/engine.js';
import { Bound } from './bound.js';
import { addButton } from './set-button.js';

/** The issues that make a field wrong in any scenario. */
const MISTAKES = ['unknown-field', 'not-a-choice', 'not-a-number', 'ambiguous-client'];

export class CoPartitionSet extends Bound {
  static observedAttributes = ['for', 'fields'];

  /** The fields that were validated last. @type {string | undefined} */
  #validated;

  constructor() {
    super();
    addButton(this);
    this.addEventListener('click', () => this.figure?.apply(this.linkFields));
  }

  /** The engine is loaded by now, so it can check the fields. */
  onRender() {
    const fields = this.linkFields;
    if (fields !== this.#validated) setTimeout(() => this.#validate(fields));
    this.#validated = fields;
  }

  /** @param {string} fields */
  async #validate(fields) {
    const session = new (await engine()).Session();
    const view = session.evaluate(`v1:rows=&${fields}`, 1);
    const issue = view.shownReport().issues.find(({ code }) => MISTAKES.includes(code));
    view.free();
    session.free();
    if (fields === '') this.logError('the attribute "fields" is missing.');
    else if (issue?.code === 'unknown-field') this.logError(`"${issue.given}" is not a link field.`);
    else if (issue) this.logError(`"${issue.given}" is not a value of the field "${issue.field}".`);
  }
}
