// Controls for one field each. They keep what was typed, and show the field's issue beside it.

import { copy } from './copy.js';
import { el, exactField, setAttribute, setText } from './dom.js';
import { endEdit, isEditing, showValue, typeInto } from './editing.js';
import { ungrouped, ungroupedDecimal } from './numbers.js';
import { enterAt, oneStop } from './one-stop.js';

/** @typedef {(field: string, text: string) => void} Edit */
/** A field's text as a link has it. @typedef {(input: HTMLInputElement) => string} Read */

/** @type {Read} */
export const readWhole = ({ value }) => ungrouped(value);
/** @type {Read} */
export const readDecimal = (input) => ungroupedDecimal(input.value, input.matches(':lang(en)'));

/**
 * Copies a text and says for a moment beside the button that it did, or that it may not; whether it did.
 * @param {Element} button
 * @param {import('../base/words.js').Words} words
 * @param {() => string | Promise<string>} text
 */
export async function copyInto(button, words, text) {
  const done = await copy(text());
  setAttribute(button, 'data-done', words.text(done ? 'page.copied' : 'page.copyFailed'));
  setTimeout(() => button.removeAttribute('data-done'), 1500);
  return done;
}

/**
 * Lets the up and down arrows step the number in a text field. An empty field starts from its placeholder.
 * @param {HTMLInputElement} input @param {number} least @param {AbortSignal} signal @param {Read} [read]
 */
export function stepByArrows(input, least, signal, read = readWhole) {
  input.addEventListener('keydown', (event) => {
    const step = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    typeInto(input, String(Math.max((Number(read(input) || input.placeholder) || 0) + step, least)));
  }, { signal });
}

/** Makes typing replace a field's text. A second click places the caret. @param {HTMLInputElement} input */
export function selectOnFocus(input) {
  input.addEventListener('focus', () => input.select());
  input.addEventListener('mousedown', (event) => {
    if (/** @type {ShadowRoot} */ (input.getRootNode()).activeElement === input) return;
    // In WebKit, the click that focuses a field would then undo the selection.
    event.preventDefault();
    input.focus();
    // An inactive window gets no focus event.
    input.select();
  });
}

let ids = 0;
/** An id that no other element of this page has. */
export function freshId() {
  ids += 1;
  return `cp-${ids}`;
}

/** The sentence beside a field that says what was wrong. */
export class IssueText {
  constructor() {
    this.element = el('p', { class: 'issue', id: freshId(), hidden: true });
  }

  /** @param {string} text */
  update(text) {
    setText(this.element, text);
    this.element.hidden = text === '';
  }
}

/** A number: minus, a field to type in, plus. */
export class NumberField {
  #edit;
  #field;
  #value = 1;
  #least = 1;
  #most = 1;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #repeat;

  /**
   * @param {string} field
   * @param {Edit} edit
   * @param {AbortSignal} signal
   */
  constructor(field, edit, signal) {
    this.#edit = edit;
    this.#field = field;
    this.issue = new IssueText();
    // By keys the field itself steps, so these are no stops of their own.
    const button = (/** @type {string} */ text) => el('button', { type: 'button', class: 'step', tabindex: -1 }, text);
    this.minus = button('−');
    this.plus = button('+');
    this.input = el('input', {
      type: 'text',
      inputmode: 'numeric',
      enterkeyhint: 'done',
      autocomplete: 'off',
      spellcheck: 'false',
      'data-field': field,
      'aria-describedby': this.issue.element.id,
    });
    this.stepper = el('span', { class: 'stepper' }, this.minus, this.input, this.plus);

    this.input.addEventListener('input', () => edit(field, readWhole(this.input)), { signal });
    selectOnFocus(this.input);
    this.input.addEventListener('keydown', (event) => {
      if (this.input.readOnly) return;
      if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
        event.preventDefault();
        this.#by(event.key === 'ArrowUp' ? 1 : -1);
      } else if (event.key === 'Enter' && this.stepper.hasAttribute('data-assumed')) this.#confirm();
    }, { signal });
    this.#hold(this.minus, -1, signal);
    this.#hold(this.plus, 1, signal);
  }

  /** Makes an assumed value given. Text in the field holds, even if the report is behind or has rejected it. */
  #confirm() {
    if (this.input.value === '') this.#by(0);
    else this.#edit(this.#field, readWhole(this.input));
  }

  /** Steps from the number in the field, since the report may be behind it. @param {number} change */
  #by(change) {
    const text = readWhole(this.input);
    const from = /^ *\d+ *$/.test(text) ? Number(text) : this.#value;
    const next = Math.min(Math.max(from + change, this.#least), this.#most);
    this.#edit(this.#field, String(next));
    endEdit(this.input, String(next));
  }

  /**
   * One step a press; held down it repeats.
   * @param {HTMLButtonElement} button
   * @param {number} change
   * @param {AbortSignal} signal
   */
  #hold(button, change, signal) {
    let repeated = false;
    const stop = () => clearTimeout(this.#repeat);
    const again = (/** @type {number} */ wait) => {
      this.#repeat = setTimeout(() => {
        repeated = true;
        this.#by(change);
        again(60);
      }, wait);
    };
    button.addEventListener('pointerdown', () => { repeated = false; stop(); again(450); }, { signal });
    for (const event of ['pointerup', 'pointerleave', 'pointercancel']) button.addEventListener(event, stop, { signal });
    signal.addEventListener('abort', stop);
    button.addEventListener('click', () => {
      if (!repeated) this.#by(change);
      repeated = false;
    }, { signal });
  }

  /**
   * @param {{value: number, least?: number, most: number, draft: string | undefined, issue: string, label: string, fewer: string, more: string, assumed?: string}} now
   * `assumed` is the hint for a value that is only assumed; Enter confirms it.
   */
  update({ value, least = 1, most, draft, issue, label, fewer, more, assumed = '' }) {
    setAttribute(this.stepper, 'data-assumed', assumed !== '');
    setAttribute(this.input, 'title', assumed || null);
    setAttribute(this.input, 'aria-describedby', issue === '' || !this.issue.element.isConnected ? null : this.issue.element.id);
    this.#value = value;
    this.#least = least;
    this.#most = most;
    showValue(this.input, draft ?? String(value));
    setAttribute(this.input, 'data-long', (draft ?? String(value)).length > 3);
    setAttribute(this.input, 'aria-label', label);
    setAttribute(this.input, 'aria-invalid', issue === '' ? null : 'true');
    setAttribute(this.minus, 'aria-label', fewer);
    setAttribute(this.plus, 'aria-label', more);
    setAttribute(this.minus, 'aria-disabled', value <= least ? 'true' : null);
    setAttribute(this.plus, 'aria-disabled', value >= most ? 'true' : null);
    this.issue.update(issue);
  }
}

/** A line of text. */
export class TextField {
  /**
   * @param {string} field
   * @param {Edit} edit
   * @param {AbortSignal} signal
   * @param {Read} [read]
   */
  constructor(field, edit, signal, read = ({ value }) => value) {
    this.issue = new IssueText();
    this.input = exactField('input', { 'data-field': field, 'aria-describedby': this.issue.element.id });
    this.input.addEventListener('input', () => edit(field, read(this.input)), { signal });
  }

  /** @param {{value: string, draft: string | undefined, issue: string, label: string}} now */
  update({ value, draft, issue, label }) {
    showValue(this.input, draft ?? value);
    setAttribute(this.input, 'aria-label', label);
    setAttribute(this.input, 'title', draft ?? value);
    setAttribute(this.input, 'aria-invalid', issue === '' ? null : 'true');
    this.issue.update(issue);
  }
}

/** So many lines of a text are there without scrolling. */
const MOST_LINES = 10;
/** So many pasted characters are much. */
const MUCH = 4_000;

/**
 * Lines of text. What was typed stays as it is, though the scenario may hold the same in another form: it gives way only to
 * what comes from elsewhere, such as a preset.
 */
export class TextArea {
  /** The last text that was accepted, and the value that it gave. @type {{text: string, value: string} | null} */
  #typed = null;

  /**
   * @param {string} field
   * @param {Edit} edit
   * @param {AbortSignal} signal
   */
  constructor(field, edit, signal) {
    this.issue = new IssueText();
    this.input = exactField('textarea', { rows: 2, 'data-field': field, 'aria-describedby': this.issue.element.id });
    const take = () => edit(field, this.input.value);
    this.input.addEventListener('input', take, { signal });
    this.input.addEventListener('paste', (event) => {
      const pasted = event.clipboardData?.getData('text/plain') ?? '';
      if (pasted.length < MUCH) return;
      // Much text goes in at once, since a browser that types it takes minutes.
      event.preventDefault();
      this.input.setRangeText(pasted, this.input.selectionStart, this.input.selectionEnd, 'end');
      take();
    }, { signal });
  }

  /** @param {{value: string, draft: string | undefined, issue: string, label: string}} now */
  update({ value, draft, issue, label }) {
    if (isEditing(this.input)) this.#typed = { text: this.input.value, value };
    if (draft !== undefined || this.#typed?.value !== value) this.#typed = null;
    showValue(this.input, draft ?? this.#typed?.text ?? value);
    const lines = this.input.value.split('\n', MOST_LINES).length;
    setAttribute(this.input, 'rows', Math.max(lines, 2));
    setAttribute(this.input, 'aria-label', label);
    setAttribute(this.input, 'aria-invalid', issue === '' ? null : 'true');
    this.issue.update(issue);
  }
}

/** A few choices of which one is pressed. */
export class Choice {
  /**
   * @param {string} field
   * @param {readonly string[]} ids
   * @param {Edit} edit
   * @param {AbortSignal} signal
   */
  constructor(field, ids, edit, signal) {
    this.element = el('span', { class: 'choice', role: 'group' });
    this.buttons = new Map(ids.map((id) => {
      const button = el('button', { type: 'button', 'data-field': field, 'data-value': id });
      button.addEventListener('click', () => edit(field, id), { signal });
      this.element.append(button);
      return [id, button];
    }));
    oneStop(this.element, signal);
  }

  /**
   * @param {string} value
   * @param {string} label
   * @param {(id: string) => string} word
   */
  update(value, label, word) {
    setAttribute(this.element, 'aria-label', label);
    for (const [id, button] of this.buttons) {
      setText(button, word(id));
      setAttribute(button, 'aria-pressed', id === value ? 'true' : 'false');
    }
    enterAt(this.buttons.values(), this.buttons.get(value));
  }
}

/** One out of many, in groups. */
export class Select {
  #shown = '';
  #groups = '';
  #assumed = el('option', { value: '', disabled: true });

  /**
   * @param {string} field
   * @param {Edit} edit
   * @param {AbortSignal} signal
   */
  constructor(field, edit, signal) {
    this.issue = new IssueText();
    this.element = el('select', { 'data-field': field, 'aria-describedby': this.issue.element.id });
    this.element.addEventListener('change', () => edit(field, this.element.value), { signal });
  }

  /**
   * What can be chosen; made anew only where its words are.
   * @param {string} version
   * @param {() => {title: string, options: {id: string, text: string}[]}[]} groups
   */
  offer(version, groups) {
    if (this.#groups === version) return;
    this.#groups = version;
    this.element.replaceChildren(...groups().flatMap(({ title, options }) => {
      const made = options.map(({ id, text }) => el('option', { value: id }, text));
      return title === '' || options.length === 1 ? made : [el('optgroup', { label: title }, ...made)];
    }));
    this.#shown = '';
  }

  /** @param {{value: string, label: string, issue: string, assumed?: string}} now `assumed` is shown instead of an assumed value, so that choosing it is a change */
  update({ value, label, issue, assumed = '' }) {
    setAttribute(this.element, 'data-assumed', assumed !== '');
    if (assumed !== '') {
      setText(this.#assumed, assumed);
      if (!this.#assumed.parentNode) this.element.prepend(this.#assumed);
      this.element.value = this.#shown = '';
    } else if (this.#shown !== value) {
      this.#assumed.remove();
      this.#shown = value;
      const known = [...this.element.options].some((option) => option.value === value);
      // A name may say more than it must: what an alias does anyway has no option of its own.
      this.element.value = known ? value : value.split('/')[0];
    }
    setAttribute(this.element, 'aria-label', label);
    setAttribute(this.element, 'title', this.element.selectedOptions[0]?.textContent ?? null);
    setAttribute(this.element, 'aria-invalid', issue === '' ? null : 'true');
    this.issue.update(issue);
  }
}

/** A number without buttons beside it, as wide as its digits. */
export class SmallNumber {
  /**
   * @param {string} field
   * @param {Edit} edit
   * @param {AbortSignal} signal
   * @param {number} [least]
   * @param {Read} [read]
   */
  constructor(field, edit, signal, least = 0, read = readWhole) {
    this.text = new TextField(field, edit, signal, read);
    this.text.input.classList.add('small');
    setAttribute(this.text.input, 'inputmode', 'numeric');
    setAttribute(this.text.input, 'enterkeyhint', 'done');
    this.element = this.text.input;
    this.issue = this.text.issue;
    selectOnFocus(this.element);
    stepByArrows(this.element, least, signal, read);
    // Enter confirms an assumed value.
    this.element.addEventListener('keydown', ({ key }) => key === 'Enter' && edit(field, read(this.element)), { signal });
  }

  /** @param {{value: number, draft: string | undefined, issue: string, label: string}} now */
  update({ value, draft, issue, label }) {
    this.text.update({ value: String(value), draft, issue, label });
    this.element.style.setProperty('--digits', String(Math.max((draft ?? String(value)).length, 1)));
  }
}
