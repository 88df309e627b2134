// <co-partition-set for="ID" fields="b=6">: an inline button that sets link fields of a figure.

import { engine } from '../base/engine.js';
import { el } from '../ui/dom.js';
import { Bound } from './bound.js';

const STYLE = `
button { margin: 0; padding: 0 0.4em; border: 1px solid color-mix(in srgb, currentColor 55%, transparent); border-radius: 0.35em;
  background: color-mix(in srgb, currentColor 6%, transparent); color: inherit; font: inherit; line-height: 1.3; text-align: start; cursor: pointer; }
button:hover { border-color: currentColor; }
`;
/** The issues that make a field wrong in any scenario. */
const MISTAKES = ['unknown-field', 'not-a-choice', 'not-a-number', 'ambiguous-client'];

/** @type {CSSStyleSheet | undefined} */
let sheet;

export class CoPartitionSet extends Bound {
  static observedAttributes = ['for', 'fields'];

  /** The fields that were validated last. @type {string | undefined} */
  #validated;

  constructor() {
    super();
    const button = el('button', { type: 'button', part: 'button' }, el('slot'));
    if (!sheet) (sheet = new CSSStyleSheet()).replaceSync(STYLE);
    const root = this.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [sheet];
    root.append(button);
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
