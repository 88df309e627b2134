// The keys as text to type or paste into, with export commands and generated events.

import { DESCRIPTION, pickFields } from '../base/fields.js';
import { hasColumns } from '../base/table.js';
import { IssueText } from '../ui/controls.js';
import { el, exactField, setAttribute, setText } from '../ui/dom.js';
import { endEdit, isEditing, showValue, typeInto } from '../ui/editing.js';
import { DrawBox } from './draw.js';
import { enterAll } from './enter.js';
import { FEW } from './listing.js';
import { Recipes } from './recipes.js';
import { isImport, needsClassifying } from './typed.js';

/** @typedef {import('../element/now.js').Now} Now */

/** A browser takes seconds to lay out a text field with more characters. */
const MAX_TEXT = 200_000;
/** The fewest characters of a line: a key, a comma, a weight and a line end. */
const MIN_LINE = 4;
/** A paste of this many lines is inserted at once, since a browser that types it takes a minute. */
const MANY_LINES = 100;
/** An edited table, or a line that may not be a key, is read after a pause of this many milliseconds. */
const PAUSE = 250;
/** The Unicode forms of a character that can be written as one code point or several. */
const FORMS = ['NFC', 'NFD'];

export class KeyEditor {
  #actions;
  #imports;
  #draw;
  #recipes;
  #issue = new IssueText();
  #hint = el('p', { class: 'hint' });
  #formsHint = el('span');
  #forms = el('p', { class: 'forms', hidden: true }, this.#formsHint);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #pause;
  /** The scenario's keys when the text was last brought up to date. @type {unknown[]} */
  #source = [];
  /** Whether the next change of the keys comes from this text. */
  #isTyped = false;
  /** The lines that are known to be keys. @type {Set<string>} */
  #accepted = new Set();
  /** The numbers of the typed lines that are not keys. @type {number[]} */
  #skipped = [];
  /** The lines and the link's patterns and shares when the text was last brought up to date. */
  #shown = { lines: new Set(['']), description: '' };
  /** Whether the text has added patterns or shares to those. */
  #isDescribing = false;
  text = exactField('textarea', { rows: 12, wrap: 'off', 'data-field': 'rows' });

  /** @param {import('../element/controller.js').Context} context @param {import('./entry.js').Receiver} imports */
  constructor({ choices, actions, signal }, imports) {
    this.#actions = actions;
    this.#imports = imports;
    this.#draw = new DrawBox(choices.workloads, actions.edit, signal);
    this.#recipes = new Recipes(signal);
    setAttribute(this.text, 'aria-describedby', this.#issue.element.id);
    for (const form of FORMS) {
      const button = el('button', { type: 'button', class: 'plain', 'data-form': form }, form);
      button.addEventListener('click', () => typeInto(this.text, this.text.value.normalize(form)), { signal });
      this.#forms.append(button);
    }
    this.text.addEventListener('input', () => this.#typed(), { signal });
    this.text.addEventListener('paste', (event) => this.#paste(event), { signal });
    const parts = [this.text, this.#issue.element, this.#forms, this.#hint, this.#recipes.element, this.#draw.element];
    this.element = el('div', { class: 'editor' }, ...parts);
  }

  #typed() {
    clearTimeout(this.#pause);
    const lines = this.text.value.split(/\r\n?|\n/);
    const doubtful = lines.filter((line) => !this.#accepted.has(line) && needsClassifying(line));
    const waits = doubtful.length > 0 || hasColumns(this.#actions.report());
    if (waits) this.#pause = setTimeout(() => this.#classify(lines, doubtful), PAUSE);
    else this.#send(lines, []);
  }

  /** @param {string[]} lines @param {string[]} doubtful those of them that may not be keys */
  async #classify(lines, doubtful) {
    const { value } = this.text;
    const check = (/** @type {string} */ line) => this.#imports.isKeys?.(line);
    // So many at once were pasted, and a paste is classified as a whole.
    const areKeys = doubtful.length > MANY_LINES ? doubtful.map(() => true) : await Promise.all(doubtful.map(check));
    for (const line of doubtful.filter((_, index) => areKeys[index])) this.#accepted.add(line);
    if (this.text.value === value)
      this.#send(
        lines,
        doubtful.filter((line) => !this.#accepted.has(line)),
      );
  }

  /** @param {string[]} lines @param {string[]} skipped those of them that stay out of the scenario */
  #send(lines, skipped) {
    this.#isTyped = true;
    this.#skipped = skipped.map((line) => lines.indexOf(line) + 1);
    const describing = this.#describing(lines.filter((line) => !skipped.includes(line)));
    const keys = lines.map((line) => (skipped.includes(line) || describing.includes(line) ? '' : line)).join('\n');
    if (hasColumns(this.#actions.report())) this.#imports.run?.((importer) => importer.retype(keys));
    else if (describing.length > 0 || this.#isDescribing)
      this.#actions.asOneStep(() => this.#describe(keys, describing));
    else this.#actions.typeKeys(keys);
  }

  /** The new lines that are patterns or shares. @param {string[]} lines */
  #describing(lines) {
    if (hasColumns(this.#actions.report())) return [];
    return this.#actions.splitList(lines.filter((line) => !this.#shown.lines.has(line)).join('\n'))?.describing ?? [];
  }

  /** @param {string} keys @param {string[]} describing replace those that the text had before */
  #describe(keys, describing) {
    this.#isDescribing = describing.length > 0;
    this.#actions.typeKeys(keys);
    this.#actions.send({ type: 'describe', text: this.#shown.description, keys: null }, 'rows');
    const issues = enterAll(this.#actions, describing);
    if (issues.length > 0) this.#actions.notify(issues.join(' '));
  }

  /** @param {ClipboardEvent} event */
  #paste(event) {
    const pasted = event.clipboardData?.getData('text/plain') ?? '';
    const { value, selectionStart, selectionEnd } = this.text;
    // Lines that replace everything, or an example, are read like a file.
    const replaces = selectionEnd - selectionStart === value.length || this.#actions.hasExampleKeys();
    if (pasted.trim().split('\n', FEW + 1).length > FEW) this.#actions.markImported('keys');
    if (pasted.split('\n', MANY_LINES).length < MANY_LINES && !(replaces && isImport(pasted))) return;
    event.preventDefault();
    this.#isTyped = false;
    endEdit(this.text);
    if (replaces) this.#imports.receive(pasted, { into: 'editor' });
    else if (value.length + pasted.length > MAX_TEXT)
      this.#actions.typeKeys(value.slice(0, selectionStart) + pasted + value.slice(selectionEnd));
    else {
      this.text.setRangeText(pasted, selectionStart, selectionEnd, 'end');
      this.#typed();
    }
  }

  /** Shows the keys, unless they came from this text. @param {Now} now */
  #showKeys({ state: { scenario }, report: { keys, settings, link } }) {
    const source = [scenario.data, settings.workload, settings.events, settings.seed, keys.distinct, keys.weight];
    if (source.every((part, index) => part === this.#source[index])) return;
    this.#source = source;
    if (this.#isTyped || isEditing(this.text)) return void (this.#isTyped = false);
    // Writing out millions of keys takes seconds, so their number is checked first.
    const isLong = (keys.rows.length + keys.more) * MIN_LINE > MAX_TEXT && !this.#actions.describedRows()?.isWhole;
    const text = isLong ? null : this.#actions.text();
    this.text.hidden = text === null || text.length > MAX_TEXT;
    showValue(this.text, this.text.hidden ? '' : (text ?? ''));
    this.#accepted = new Set(this.text.value.split('\n'));
    const description = [...DESCRIPTION.map((field) => `${field}=`), ...pickFields(link, DESCRIPTION)].join('&');
    this.#shown = { lines: new Set(this.#accepted), description };
    this.#isDescribing = false;
    this.#skipped = [];
  }

  /** @param {Now} now */
  update(now) {
    const { report, words, draft, issue } = now;
    this.#showKeys(now);
    this.#draw.update(report, words, draft, issue);
    this.#recipes.update(report.settings.a.name, words);
    const skipped =
      this.#skipped.length > 0
        ? words.text('keys.skipped', { lines: this.#skipped.join(', ') }, this.#skipped.length)
        : '';
    this.#issue.update(issue('rows') || skipped);
    setAttribute(this.text, 'aria-label', words.text('keys.text'));
    setAttribute(this.text, 'aria-invalid', issue('rows') ? 'true' : null);
    setText(
      this.#hint,
      words.text(this.text.hidden ? 'keys.tooMuch' : hasColumns(report) ? 'keys.tableHint' : 'keys.textHint'),
    );
    const isIn = (/** @type {string | undefined} */ form) => this.text.value === this.text.value.normalize(form);
    this.#forms.hidden = FORMS.every(isIn);
    setText(this.#formsHint, words.text('keys.forms'));
    for (const button of this.#forms.querySelectorAll('button'))
      setAttribute(button, 'aria-pressed', String(isIn(button.dataset.form)));
  }
}
