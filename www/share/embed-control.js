// The embed dialog's choice of a captioned figure's one control, and of its values.

import { COUNTS, countOf } from '../base/counts.js';
import { BETWEEN_NAMES, linkField } from '../base/fields.js';
import { effectiveFields } from '../base/form.js';
import { settingOf } from '../base/settings.js';
import { freshId } from '../ui/controls.js';
import { el } from '../ui/dom.js';
import { columnFields, largestColumn } from './embed-columns.js';
import { MAX_STATES, captionedEmbed, controlChoices, listedValues, showsYourKey, withYourKey } from './embed-idea.js';
import { valuesEditor } from './embed-values.js';

/** @typedef {import('./embed-idea.js').Embed} Embed */

/** The characters that separate the items of the `controls` attribute. */
const SEPARATOR = /[\s,|=]/;

/** @param {string} field @param {string} value as the `controls` attribute lists it */
const stateField = (field, value) =>
  linkField(field, field.endsWith('.key') ? value.replaceAll('+', BETWEEN_NAMES) : value);

/** @param {import('./share.js').Sharing} stage @param {import('../base/engine.js').Report} report */
export const offeredControls = (stage, report) =>
  controlChoices(report).filter((field) => field !== 'redis.tags' || stage.peek(report.link).canTag);

export class OneControl {
  #stage;
  #now;
  #choices;
  #pasted;
  #radios;
  /** Null unless the control can be a table's candidate keys. */
  #readColumns;
  /** An editor keeps its values while another control is selected. @type {Map<string, ReturnType<typeof valuesEditor>>} */
  #editors = new Map();
  #slot = el('div');
  #yours = el('input', { type: 'checkbox' });

  /**
   * @param {import('./share.js').Sharing} stage @param {import('./share.js').Shown} now @param {import('../base/engine.js').Choices} choices
   * @param {import('../base/form.js').Form | null} pasted the form of the figure that the scenario came from
   * @param {import('./embed-choices.js').EmbedChoices} kept @param {() => void} onChange
   */
  constructor(stage, now, choices, pasted, kept, onChange) {
    this.#stage = stage;
    this.#now = now;
    this.#choices = choices;
    this.#pasted = pasted;
    const { report, words } = now;
    const isComparing = report.settings.panel === 'load' && report.settings.candidates && !report.observed?.shown;
    this.#readColumns = isComparing ? stage.columnReader() : null;
    const offered = offeredControls(stage, report);
    // It is not preselected, since it publishes further columns.
    if (this.#readColumns) offered.splice(1, 0, `${report.load.of}.key`);
    // Several controls stay together, as one choice.
    const fields = pasted?.fields.filter((field) => field !== 'yours');
    const selected = fields ? effectiveFields(fields, report).join(' ') || 'none' : offered[0];
    if (!offered.includes(selected)) offered.unshift(selected);
    const name = freshId();
    this.#radios = offered.map((value) => el('input', { type: 'radio', name, value, checked: value === selected }));
    const labelOf = (/** @type {string} */ control) => words.list(control.split(' ').map((one) => this.#label(one)));
    const group = el(
      'div',
      { class: 'embed-fields', role: 'radiogroup', 'aria-labelledby': name },
      el('b', { id: name }, words.text('embed.control')),
      ...this.#radios.map((radio) => el('label', {}, radio, labelOf(radio.value))),
    );
    this.#yours.checked = pasted ? pasted.fields.includes('yours') : selected === 'none' && showsYourKey(report);
    if (showsYourKey(report)) this.#yours.checked = kept.hasYourKey ?? this.#yours.checked;
    this.#yours.addEventListener('change', () => (kept.hasYourKey = this.#yours.checked));
    const hidden = !showsYourKey(report) && !this.#yours.checked;
    const yours = el('div', { class: 'embed-fields', hidden }, el('label', {}, this.#yours, words.text('embed.yours')));
    // Without a form, Chromium keeps removed radio buttons in the shadow root's group, and with them the whole dialog.
    this.element = el('form', {}, yours, group, this.#slot);
    this.element.addEventListener('submit', (event) => event.preventDefault());
    this.element.addEventListener('input', onChange);
  }

  /** @param {string} field */
  #label(field) {
    const now = this.#now;
    if (field === 'none') return now.words.text('embed.none');
    return COUNTS.includes(field) ? countOf(field, now).label : settingOf(field, now, this.#choices).caption;
  }

  /** @param {string} control */
  #initialValues(control) {
    const { report } = this.#now;
    const pasted = this.#pasted?.options[control];
    if (pasted) return pasted;
    const { candidates, columns } = report.settings;
    if (control.endsWith('.key')) return (candidates ?? columns).slice(0, candidates ? MAX_STATES : undefined);
    return this.#pasted?.fields.includes(control) ? [] : listedValues(control, report, this.#choices.maxPartitions);
  }

  /** Shows a control's editor, and returns its values or the message about them. @param {string} control */
  #values(control) {
    const editor =
      this.#editors.get(control) ?? valuesEditor(control, this.#initialValues(control), this.#now, this.#choices);
    this.#editors.set(control, editor);
    if (!editor.element.parentNode) this.#slot.replaceChildren(editor.element);
    return editor.values();
  }

  /** The figure, or the message about what prevents it. @returns {Promise<Embed | string>} */
  async embed() {
    const embed = await this.#withControl();
    if (typeof embed === 'string') return embed;
    return { ...(this.#yours.checked ? withYourKey(embed, this.#now.report) : embed), basis: this.#now };
  }

  /** @returns {Promise<Embed | string>} */
  async #withControl() {
    const { report, words, labels } = this.#now;
    const control = this.#radios.find(({ checked }) => checked)?.value ?? 'none';
    const values = this.#values(control);
    if (typeof values === 'string') return values;
    const embedWith = (/** @type {string[]} */ listed) => captionedEmbed(control, this.#now, this.#choices, listed);
    if (control.includes(' ')) {
      const { attributes, fields } = embedWith([]);
      return { attributes: { ...attributes, controls: withOptions(control.split(' '), this.#pasted) }, fields };
    }
    const isKey = control.endsWith('.key');
    if (isKey && this.#readColumns) return this.#withColumns(embedWith([]), values, this.#readColumns);
    const usual = labels.values(control);
    if (values.length < 2 || (isKey && values.join() === usual.slice(0, MAX_STATES).join()))
      return { ...embedWith([]), states: usual.map((value) => stateField(control, value)) };
    if (values.length > MAX_STATES) return words.text('embed.tooManyValues', { n: MAX_STATES });
    const unlistable = values.find((value) => SEPARATOR.test(value));
    if (unlistable) return words.text('embed.unlistable', { value: unlistable });

    const states = values.map((value) => stateField(control, value));
    const issues = states.flatMap((state) => this.#stage.peek(`${report.link}&${state}`).said.issues);
    // A key format may reject some keys, and still be what the figure is about.
    const issue = issues.find(({ field }) => field === control && !field.endsWith('.format'));
    // The rest of the message names the value that the page would use instead.
    if (issue) return issue.text.replace(/(?<=\.) .*/, '');
    const embed = { ...embedWith(values), states };
    const current = linkField(control, settingOf(control, this.#now, this.#choices).value);
    return states.includes(current) ? embed : { ...embed, fields: [...embed.fields, states[0]] };
  }

  /** @param {Embed} embed @param {string[]} names @param {import('./embed-columns.js').ReadColumns} read @returns {Promise<Embed | string>} */
  async #withColumns(embed, names, read) {
    const { report, words } = this.#now;
    if (names.length < 2) return words.text('embed.tooFewColumns');
    try {
      const table = await columnFields(names, report, embed.fields.includes('topics=1'), read);
      const column = largestColumn(names, report);
      if (!table) return words.text('embed.tableTooLarge', { column });
      const linkIssue = table.fitsLink ? '' : words.text('embed.tooManyRows', { column });
      return { ...embed, table: table.fields, linkIssue, states: names.map((name) => linkField('a.key', name)) };
    } catch {
      return words.text('data.failed');
    }
  }
}

/** The `controls` attribute for these fields, with the values that a pasted figure lists. @param {string[]} fields @param {import('../base/form.js').Form | null} pasted */
export const withOptions = (fields, pasted) =>
  fields.map((field) => (pasted?.options[field] ? `${field}=${pasted.options[field].join('|')}` : field)).join(' ');
