// Files and pasted tables: what they are, which of their columns are kept, how far the reading is, and what could not be read.

import { IssueText } from '../ui/controls.js';
import { DataReader } from './reader.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { plain } from '../ui/said.js';

/** @typedef {import('./read.js').Shape} Shape */
/** @typedef {import('./read.js').Table} Table */
/** @typedef {import('../element/words.js').Words} Words */
/**
 * @typedef {object} DataStage
 * @property {(bytes: Uint8Array, key: string | null, isTyped?: boolean) => void} table takes a table; its columns, which is the key, and whether its text is being typed
 * @property {(seen: Uint8Array, side: 'a' | 'b', was: 'a' | 'b' | null) => void} seen takes where the records of a topic stand, which was the other one before
 * @property {(text: string) => void} type takes lines as they are
 * @property {(reading: string) => import('../pkg/copartition.js').SaidReading | null} read says what was read
 */

/** So many characters are more than anybody types. */
const MUCH = 2_000_000;
/** The reader keeps so many columns. */
const MOST_COLUMNS = 8;
/** So many are kept unless somebody asks for others: each makes more rows that differ. */
const FIRST_COLUMNS = 4;
/** Forms that a person can choose where the guess is wrong. */
const FORMS = ['lines', 'comma', 'semicolon', 'tab', 'bar', 'json', 'json-values', 'json-array', 'json-array-values', 'grid'];
/** So many line numbers are named. */
const MOST_LINES = 5;
/** Forms of which only the first row can say whether it has names. */
const WITH_HEADER = ['lines', 'comma', 'semicolon', 'tab', 'bar'];

/** Whether a file is no more than the lines that can be typed: a key on each, or a key and a weight. @param {Shape} shape */
export const isPlain = ({ form, header, columns, proposal }) =>
  !header && (form === 'lines' || (['comma', 'tab'].includes(form) && columns.length === 2 && proposal.weight === 1));

/** What this page writes for a spreadsheet begins with the mark of UTF-8 twice. */
const FOR_SHEETS = '\ufeff\ufeff';

/** A file as it is, or the exact one that it stands for. @param {Blob} blob */
async function exact(blob) {
  const { size } = new Blob([FOR_SHEETS]);
  const head = new TextDecoder('utf-8', { ignoreBOM: true }).decode(await blob.slice(0, size).arrayBuffer());
  if (head !== FOR_SHEETS) return blob;
  const { withoutMarks } = await import('../share/sheet.js');
  return new Blob([withoutMarks(new Uint8Array(await blob.slice(size).arrayBuffer()))]);
}

export class DataIn {
  #stage;
  #reader = new DataReader();
  /** @type {AbortController | null} what is being read */
  #reading = null;
  /** @type {Blob | null} */
  #source = null;
  #name = '';
  /** @type {Shape | null} */
  #shape = null;
  /** @type {import('./read.js').Known} what a person knows better */
  #known = {};
  /** @type {Table | null} */
  #table = null;
  /** @type {import('./read.js').Progress | null} */
  #progress = null;
  /** What is said where nothing was read: the id of its words. */
  #failed = '';
  /** Whether a person has chosen the key. */
  #isKeyed = false;
  /** Whether it is the sheet of a workbook. */
  #isSheet = false;
  /** The columns that say where the records stand. @type {import('./read.js').Sight | undefined} */
  #sight;
  /** The topic that they are of. @type {'a' | 'b' | null} */
  #side = null;
  /** The topics' names, and whether records of the first were seen before this file. */
  #topics = { a: '', b: '', isSeen: false };
  /** whether a person has said what nothing in the file decides */
  #isAnswered = false;
  /** @type {Words | null} */
  #words = null;

  /** @param {DataStage} stage @param {AbortSignal} signal */
  constructor(stage, signal) {
    this.#stage = stage;
    this.title = el('b');
    this.close = el('button', { type: 'button', class: 'plain' });
    this.form = el('select', { 'data-field': 'data.form' });
    this.header = el('input', { type: 'checkbox', 'data-field': 'data.header' });
    this.headerText = el('span');
    this.headerLabel = el('label', { class: 'row' }, this.header, this.headerText);
    this.columnsTitle = el('legend');
    this.columns = el('div');
    this.key = el('select', { 'data-field': 'data.key' });
    this.keyText = el('span');
    this.weight = el('select', { 'data-field': 'data.weight' });
    this.weightText = el('span');
    this.bar = el('progress', { max: 1, value: 0 });
    this.barText = el('span');
    this.cancel = el('button', { type: 'button', 'data-act': 'cancel' });
    this.progress = el('p', { class: 'row', hidden: true }, this.bar, this.barText, this.cancel);
    this.said = el('p', { class: 'said', role: 'status' });
    this.asked = el('p', { class: 'asked' });
    this.sides = /** @type {const} */ (['a', 'b']).map((side) => {
      const button = el('button', { type: 'button', class: 'plain', 'data-side': side });
      button.addEventListener('click', () => this.#place(side), { signal });
      return button;
    });
    this.sideText = el('span');
    this.of = el('p', { class: 'asked', hidden: true }, this.sideText, ...this.sides);
    this.notes = el('ul', { class: 'unread' });
    this.issue = new IssueText();
    this.settings = el('div', {}, this.form, this.headerLabel,
      el('label', { class: 'row' }, this.keyText, this.key), el('label', { class: 'row' }, this.weightText, this.weight),
      el('fieldset', {}, this.columnsTitle, this.columns));
    this.element = el('section', { class: 'datain', hidden: true, role: 'group' },
      el('header', {}, this.title, this.close), this.progress, this.said, this.asked, this.of, this.notes, this.issue.element, this.settings);

    this.close.addEventListener('click', () => this.clear(), { signal });
    this.cancel.addEventListener('click', () => this.#stop(), { signal });
    this.form.addEventListener('change', () => this.#look({ form: this.form.value }), { signal });
    this.header.addEventListener('change', () => this.#look({ ...this.#known, form: this.#shape?.form, header: this.header.checked }), { signal });
    this.weight.addEventListener('change', () => this.#read(), { signal });
    this.key.addEventListener('change', () => {
      // The key is kept whatever else is.
      const box = this.columns.querySelector(`[data-column="${this.key.value}"]`);
      if (box instanceof HTMLInputElement) box.checked = true;
      if (this.weight.value === this.key.value) this.weight.value = '';
      this.#isKeyed = true;
      this.#read();
    }, { signal });
    // What was read can be changed where it is said.
    this.said.addEventListener('click', ({ target }) => {
      const choice = this.#choices[/** @type {HTMLElement} */ (target).dataset.choose ?? ''];
      if (!choice) return;
      // Of one column that is kept there is nothing to choose; another one can be kept.
      if (!choice.checkVisibility()) return this.columns.querySelector('input')?.focus();
      choice.focus();
      choice.showPicker?.();
    }, { signal });
    this.columns.addEventListener('change', () => this.#read(), { signal });
    signal.addEventListener('abort', () => {
      this.#stop();
      this.#reader.close();
    });
  }

  /** Forgets the file; what was read of it stays. */
  clear() {
    this.#stop();
    this.#source = null;
    this.#isAnswered = false;
    this.#sight = undefined;
    this.#side = null;
    this.#shape = null;
    this.#table = null;
    this.#failed = '';
    this.#isSheet = false;
    this.#show();
  }

  /** Starts the reader while a person looks for a file; should that fail, it is said when the file comes. */
  expect() {
    this.#reader.look('').catch(() => {});
  }

  /** A file, or what was pasted. @param {Blob} blob @param {string} name */
  async open(blob, name) {
    this.clear();
    this.#source = blob;
    this.#name = name;
    const life = this.#begin();
    try {
      const { blob: inside, sheet, fault } = await this.#reader.unpack(blob, life.signal);
      const source = await exact(inside);
      life.signal.throwIfAborted();
      this.#source = source;
      this.#isSheet = sheet !== undefined;
      if (sheet) this.#name = `${name}: ${sheet}`;
      if (fault) this.#failed = `unread.file-${fault}`;
    } catch {
      if (life.signal.aborted) return;
      this.#failed = 'data.failed';
    } finally {
      this.#end(life);
    }
    if (this.#failed === '') await this.#look(this.#isSheet && this.#source.size > 0 ? { form: 'comma' } : {});
  }

  /**
   * Pasted text: a table where it is one, or else lines as they can be typed.
   * @param {string} text
   * @param {(text: string) => void} type takes the lines
   */
  async paste(text, type) {
    const blob = new Blob([text]);
    const shape = await this.#reader.look(blob).catch(() => null);
    // Quotes say that what stands in them is one key. Very many lines hold the page up less as a table.
    if (!shape || shape.columns.length === 0 || (isPlain(shape) && !text.includes('"') && text.length < MUCH)) type(text);
    else await this.open(blob, '');
  }

  /**
   * The text of a table that is being typed, as CSV with a header. Of several at once only the last is taken.
   * @param {string} text
   */
  async retype(text) {
    this.clear();
    const life = this.#begin();
    try {
      const known = { form: 'comma', header: true };
      const shape = await this.#reader.look(text, known, life.signal);
      const place = shape.columns.findIndex(({ name }) => name === 'weight');
      const columns = shape.columns.map((_, at) => at).filter((at) => at !== place).slice(0, MOST_COLUMNS);
      if (columns.length === 0) return this.#stage.type(text);
      const table = await this.#reader.read(text, { ...known, columns, weight: place < 0 ? null : place }, { signal: life.signal });
      this.#table = table;
      this.#stage.table(table.bytes, null, true);
    } catch {
      this.#fail(life);
    } finally {
      this.#end(life);
    }
  }

  /** @param {import('./read.js').Known} known */
  async #look(known) {
    if (!this.#source) return;
    this.#known = known;
    const life = this.#begin();
    try {
      this.#shape = await this.#reader.look(this.#source, known, life.signal);
      this.#sight = this.#shape.sight;
      this.#offer(this.#shape);
      this.#failed = '';
    } catch {
      this.#fail(life);
    } finally {
      this.#end(life);
    }
    await this.#read();
  }

  /** Reads the chosen columns; what is being read already stops. */
  async #read() {
    const shape = this.#shape;
    if (!this.#source || !shape || this.#failed) return;
    const columns = /** @type {HTMLInputElement[]} */ ([...this.columns.querySelectorAll('input:checked')]).map(({ value }) => Number(value));
    const weight = this.weight.value === '' ? null : Number(this.weight.value);
    const kept = columns.filter((column) => column !== weight);
    this.#limit();
    if (kept.length === 0 && shape.columns.length > 0) return this.#show();
    if (kept.length > 0 && !kept.includes(Number(this.key.value))) this.key.value = String(kept[0]);
    const life = this.#begin();
    try {
      const wanted = { form: shape.form, header: shape.header, columns: kept.slice(0, MOST_COLUMNS), weight, sight: this.#sight };
      const progress = (/** @type {import('./read.js').Progress} */ now) => {
        if (life !== this.#reading) return;
        this.#progress = now;
        this.#show();
      };
      const table = await this.#reader.read(this.#source, wanted, { signal: life.signal, progress });
      const place = Number(this.key.value);
      table.reading = JSON.stringify({
        ...JSON.parse(table.reading),
        ...(this.#isSheet && { form: 'workbook' }),
        ...(place !== shape.proposal.columns[0] && kept.includes(place) && { key: [{ place, name: shape.columns[place].name }] }),
      });
      this.#table = table;
      if (table.rowsRead > 0) this.#stage.table(table.bytes, this.#key(shape, kept));
      // A second file may be of the other topic: who brings it says so.
      if (this.#side || !this.#topics.isSeen) this.#place(this.#side ?? 'a');
    } catch {
      this.#fail(life);
    } finally {
      this.#end(life);
    }
  }

  /** The column that is the key, where somebody chose it or it is not the first. @param {Shape} shape @param {number[]} kept */
  #key({ columns }, kept) {
    const key = Number(this.key.value);
    if (key === kept[0] && !this.#isKeyed) return null;
    return columns[key].name || (kept.length > 1 ? String(key + 1) : null);
  }

  /** Which topic the partitions are of. @param {'a' | 'b'} side */
  #place(side) {
    const seen = this.#table?.seen;
    if (!seen) return;
    this.#stage.seen(seen, side, this.#side);
    this.#side = side;
  }

  #begin() {
    this.#reading?.abort();
    this.#reading = new AbortController();
    this.#table = null;
    this.#show();
    return this.#reading;
  }

  /** @param {AbortController} life */
  #end(life) {
    if (life !== this.#reading) return;
    this.#reading = null;
    this.#progress = null;
    this.#show();
  }

  /** What can be chosen anew, by its name in what is said. @type {Record<string, HTMLSelectElement>} */
  get #choices() {
    return { ...(!this.#isSheet && { form: this.form }), key: this.key, weight: this.weight };
  }

  /** @param {AbortController} life */
  #fail(life) {
    this.#failed = life.signal.aborted ? '' : 'data.failed';
  }

  #stop() {
    this.#reading?.abort();
    this.#reading = null;
    this.#progress = null;
    this.#show();
  }

  /** The columns and the weight to choose from. @param {Shape} shape */
  #offer({ columns, proposal, form, header, sight }) {
    // Where a record stands makes it another one each time.
    const first = sight ? [] : columns.map((_, place) => place).filter((place) => place !== proposal.weight).slice(0, FIRST_COLUMNS);
    this.columns.replaceChildren(...columns.map((column, place) => {
      const box = el('input', { type: 'checkbox', value: place, 'data-column': place });
      box.checked = first.includes(place) || proposal.columns.includes(place);
      return el('label', { class: 'row' }, box, el('bdi', {}, this.#column(place)), el('small', {}, column.examples.join(', ')));
    }));
    const options = () => columns.map((_, place) => el('option', { value: place }, this.#column(place)));
    this.#isKeyed = false;
    this.key.replaceChildren(...options());
    this.key.value = String(proposal.columns[0] ?? 0);
    this.weight.replaceChildren(el('option', { value: '' }), ...options());
    this.weight.value = proposal.weight === null ? '' : String(proposal.weight);
    this.form.replaceChildren(...FORMS.map((id) => el('option', { value: id }, id)));
    this.form.value = form;
    this.header.checked = header;
    this.form.hidden = this.#isSheet;
    this.headerLabel.hidden = !WITH_HEADER.includes(form);
  }

  /** @param {number} place */
  #column(place) {
    return this.#shape?.columns[place]?.name || this.#words?.text('data.column', { n: place + 1 }) || String(place + 1);
  }

  /** Asks what nothing in the file decides. @param {import('../pkg/copartition.js').SaidGroup | null} question @param {Words} words */
  #ask(question, words) {
    this.asked.hidden = question === null || this.#isAnswered;
    if (this.asked.hidden || !question || this.asked.firstChild?.textContent === question.title) return;
    this.asked.replaceChildren(question.title, ...question.options.map(({ id, text }) => {
      const button = el('button', { type: 'button', class: 'plain', title: text }, words.text(`reading.${id}`));
      button.addEventListener('click', () => {
        this.#isAnswered = true;
        // A partition weighs nothing.
        const partition = Number(this.weight.value);
        const key = this.#shape?.proposal.columns[0];
        if (id === 'partition') {
          this.weight.value = '';
          if (key !== undefined) this.#sight = { key, partition, offset: null, time: null };
        }
        this.#read();
      });
      return button;
    }));
  }

  /** Past the most columns the others cannot be ticked, nor can the weight. */
  #limit() {
    const boxes = /** @type {HTMLInputElement[]} */ ([...this.columns.querySelectorAll('input')]);
    const full = boxes.filter(({ checked }) => checked).length >= MOST_COLUMNS;
    for (const box of boxes) box.disabled = box.value === this.weight.value || (full && !box.checked);
  }

  /** @param {Words} words @param {import('../element/engine.js').Report} report */
  update(words, { settings: { a, b }, evidence }) {
    this.#words = words;
    this.#topics = { a: a.name, b: b.name, isSeen: evidence.a !== null };
    setText(this.close, words.text('data.close'));
    setText(this.headerText, words.text('data.header'));
    setText(this.columnsTitle, words.text('data.columns', { n: MOST_COLUMNS }));
    setText(this.keyText, words.text('keys.key'));
    setText(this.weightText, words.text('data.weight'));
    setText(this.cancel, words.text('data.cancel'));
    setAttribute(this.form, 'aria-label', words.text('data.form'));
    for (const option of this.form.options) setText(option, words.text(`data.form.${option.value}`));
    if (this.weight.options[0]) setText(this.weight.options[0], words.text('data.noWeight'));
    this.#show();
  }

  /** Says what was read; what can be chosen anew is a button. @param {import('../pkg/copartition.js').Text} line */
  #say(line) {
    const text = plain(line);
    if (this.said.textContent === text) return;
    this.said.replaceChildren(...line.map((piece) => {
      const choose = typeof piece === 'object' && 'choose' in piece ? piece.choose : '';
      return choose in this.#choices ? el('button', { type: 'button', 'data-choose': choose }, plain([piece])) : plain([piece]);
    }));
  }

  #show() {
    const words = this.#words;
    if (!words) return;
    const shape = this.#shape;
    const table = this.#table;
    this.element.hidden = !this.#source && !table && !this.#failed;
    const name = this.#name || words.text('data.pasted');
    setText(this.title, name);
    setAttribute(this.element, 'aria-label', words.text('data.label', { name }));
    this.progress.hidden = !this.#reading;
    const progress = this.#progress;
    const share = progress && progress.of > 0 ? progress.bytes / progress.of : 0;
    this.bar.value = share;
    setAttribute(this.bar, 'aria-label', words.text('data.reading', { n: progress?.rows ?? 0 }));
    setText(this.barText, words.text('data.reading', { n: progress?.rows ?? 0 }));
    const said = table && this.#stage.read(table.reading);
    this.#say(said?.line ?? []);
    this.#ask(said?.question ?? null, words);
    this.of.hidden = !table?.seen;
    setText(this.sideText, words.text('producer.seenIn'));
    for (const [at, side] of /** @type {const} */ (['a', 'b']).entries()) {
      setText(this.sides[at], this.#topics[side]);
      setAttribute(this.sides[at], 'aria-pressed', side === this.#side ? 'true' : 'false');
    }
    this.notes.replaceChildren(...(table?.notes ?? []).map((note) => el('li', { 'data-code': note.code }, noteText(note, words))));
    const nothing = table !== null && table.rowsRead === 0 && table.notes.length === 0;
    this.issue.update(this.#failed ? words.text(this.#failed) : nothing ? words.text('data.nothing') : '');
    this.settings.hidden = !shape || shape.columns.length === 0;
  }
}

/** What was not as it should be, with the numbers of the first lines. @param {import('./read.js').Note} note @param {Words} words */
function noteText({ code, count, lines }, words) {
  const said = words.text(`unread.${code}`, { n: count }, count);
  if (lines.length === 0 || code.startsWith('file-')) return said;
  const named = lines.slice(0, MOST_LINES).map((line) => words.number(line)).join(', ');
  return `${said} ${words.text(count > MOST_LINES ? 'data.linesMore' : 'data.lines', { lines: named }, count)}`;
}
