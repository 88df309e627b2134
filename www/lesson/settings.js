// The controls of a task or a puzzle. They stay in place while only their values change, so they keep the focus.

import { Choice, NumberField } from '../ui/controls.js';
import { el, exactField, isComposing, setAttribute, setText } from '../ui/dom.js';
import { isEditing, showValue } from '../ui/editing.js';
import { accepts } from './puzzle.js';

/** @typedef {import('../base/words.js').Words} Words */
/**
 * @typedef {object} Control
 * @property {import('./puzzle.js').Setting} setting
 * @property {string} label
 * @property {string} value
 * @property {(value: string) => string} nameOf an option's
 * @property {boolean} [isDisabled]
 * @property {string} [action] the button beside a key field
 */
/** @typedef {{control: Control, set: (value: string) => void, words: Words, drafts: Map<string, string>, signal: AbortSignal}} Context */
/** @typedef {{nodes: Node[], show: (control: Control) => void}} Built */

const MAX_KEY_LENGTH = 60;

/** @param {Context} context @returns {Built} */
function stepper({ control: { setting, label }, set, words, signal }) {
  const {
    from: least = 1,
    to: most = least,
    fields: [name],
  } = setting;
  const edit = (/** @type {string} */ _, /** @type {string} */ text) =>
    accepts(setting, text.trim())
      ? set(text.trim())
      : field.issue.update(words.text('lesson.task.range', { n: least, m: most }));
  /** @type {NumberField} */
  const field = new NumberField(name, edit, signal);
  const [fewer, more] = ['fewer', 'more'].map((way) => words.text(`lesson.task.${way}`, { name: label }));
  setAttribute(field.stepper, 'data-unit', label);
  const show = (/** @type {Control} */ { value }) =>
    field.update({ value: Number(value), least, most, draft: undefined, issue: '', label, fewer, more });
  return { nodes: [field.stepper, field.issue.element], show };
}

/** @param {Context} context @returns {Built} */
function chips({ control: { setting, label }, set, signal }) {
  const choice = new Choice(setting.name, setting.of ?? [], (_, value) => set(value), signal);
  return { nodes: [choice.element], show: ({ value, nameOf }) => choice.update(value, label, nameOf) };
}

/** A field whose key counts once it is entered, after a button for each ready key. @param {Context} context @returns {Built} */
function keyField({ control: { setting, label, value, nameOf, action = '' }, set, drafts, signal }) {
  const input = exactField('input', {
    maxlength: MAX_KEY_LENGTH,
    placeholder: label,
    'aria-label': label,
    enterkeyhint: 'send',
  });
  /** A name that was sent stays in its field, which has no value of its own. */
  let entered = '';
  const enter = () => {
    if (input.value.trim() === '') return input.focus();
    drafts.delete(label);
    set((entered = input.value.trim()));
    input.select();
  };
  input.addEventListener('input', () => drafts.set(label, input.value), { signal });
  const button = (/** @type {string} */ text, /** @type {() => void} */ press) => {
    const element = el('button', { type: 'button', class: 'plain' }, text);
    element.addEventListener('click', press, { signal });
    return element;
  };
  input.addEventListener('keydown', (event) => event.key === 'Enter' && !isComposing(event) && enter(), { signal });
  const ready = (setting.of ?? []).map((key) => button(nameOf(key), () => set(key)));
  let shown = value;
  const show = (/** @type {Control} */ { value }) => {
    if (value !== shown && !isEditing(input)) drafts.delete(label);
    shown = value;
    showValue(input, drafts.get(label) ?? (value || entered));
  };
  return { nodes: [el('div', { class: 'key-field' }, ...ready, input, button(action, enter))], show };
}

/** A menu, a slider or a text area, below its label. @param {Context} context @returns {Built} */
function labelled({
  control: {
    setting: { name, of, from, to = 0 },
    label,
    nameOf,
  },
  set,
  signal,
}) {
  const [id, output] = [`setting-${name}`, el('output')];
  const input = of
    ? el('select', { id }, ...of.map((value) => el('option', { value }, nameOf(value))))
    : from === undefined
      ? exactField('textarea', { id, rows: 2 })
      : el('input', { id, type: 'range', min: from, max: to });
  input.addEventListener('input', () => set(input.value), { signal });
  const show = (/** @type {Control} */ { value }) => {
    if (input instanceof HTMLTextAreaElement) showValue(input, value);
    else input.value = value;
    setText(output, from === undefined ? '' : value);
  };
  return { nodes: [el('label', { for: id }, label), output, input], show };
}

/** @param {import('./puzzle.js').Setting} setting */
const builderOf = ({ control, from }) =>
  control ? { chips, key: keyField, slider: labelled }[control] : from === undefined ? labelled : stepper;

export class Settings {
  element = el('ul', { class: 'settings' });
  #set;
  #listeners = new AbortController();
  /** Identifies the controls that are built. */
  #signature = '';
  /** @type {Built[]} */
  #built = [];
  /** Keys that were typed but not entered, by their field's label. A presenter can turn the page meanwhile. @type {Map<string, string>} */
  #drafts = new Map();

  /** @param {(index: number, value: string) => void} set */
  constructor(set) {
    this.#set = set;
  }

  /** @param {Control[]} controls @param {Words} words */
  update(controls, words) {
    const signature = JSON.stringify([words.lang, controls.map(({ setting, label }) => [setting, label])]);
    if (signature !== this.#signature) {
      this.clear();
      const { signal } = (this.#listeners = new AbortController());
      this.#signature = signature;
      this.#built = controls.map((control, index) =>
        builderOf(control.setting)({
          control,
          set: (value) => this.#set(index, value),
          words,
          drafts: this.#drafts,
          signal,
        }),
      );
      this.element.append(...this.#built.map(({ nodes }) => el('li', {}, ...nodes)));
    }
    for (const [index, control] of controls.entries()) {
      this.#built[index].show(control);
      for (const input of this.element.children[index].querySelectorAll('input, button, select, textarea'))
        input.toggleAttribute('disabled', Boolean(control.isDisabled));
    }
  }

  /** Removes the controls, and their drafts too. */
  forget() {
    this.clear();
    this.#drafts.clear();
  }

  clear() {
    this.#listeners.abort();
    this.#signature = '';
    this.element.replaceChildren();
  }
}
