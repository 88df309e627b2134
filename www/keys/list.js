// The keys in the sidebar: the one being typed, the typed ones, then the heaviest; and the switch to their text.

import { shownIn } from '../base/pointer.js';
import { el, patch, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { KeyEditor } from './editor.js';
import { Listbox } from './listbox.js';
import { columnsOf } from './places.js';
import { nameCell, placeCells } from './row.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').KeyRow} KeyRow */

/** The number of keys that are listed at first, and on request. The table has more. */
const FEW = 10;
const MANY = 48;

/** @param {HTMLElement} action */
function header(action) {
  const [title, count] = [el('h2'), el('span', { class: 'summary' })];
  /** @param {string} text @param {string} n */
  const update = (text, n) => {
    setText(title, text);
    setText(count, n);
  };
  return { element: el('header', {}, title, count, action), update };
}

/** The typed keys, newest first, and the others. @param {Now} now */
function grouped({ report, typed }) {
  const { rows } = shownIn(report).keys;
  return {
    typed: typed.flatMap((id) => rows.filter((row) => row.id === id)),
    others: rows.filter(({ id }) => !typed.includes(id)),
  };
}

export class KeyList {
  #makeEditor;
  /** @type {KeyEditor | null} */
  #editor = null;
  /** @type {Now | null} */
  #now = null;
  #limit = FEW;
  #heads = el('p', { class: 'listhead', 'aria-hidden': 'true' });
  #draft = el('p', { class: 'draft-key', 'aria-hidden': 'true', hidden: true });
  #empty = el('p', { class: 'hint' });
  #header;
  #list;
  /** The example's keys have a list of their own once the user has typed some. */
  #example;
  #edit;
  #more;
  #view;
  isEditing = false;

  /**
   * @param {import('../element/controller.js').Context} context
   * @param {import('./importer.js').Importer} importer
   * @param {() => void} keepTyped removes the example's keys
   */
  constructor(context, importer, keepTyped) {
    const { signal } = context;
    this.#makeEditor = () => new KeyEditor(context, importer);
    this.#edit = button('link', 'edit', () => this.#showEditor(!this.isEditing), signal);
    const toggleMore = () => {
      this.#limit = this.#limit === FEW ? MANY : FEW;
      if (this.#now) this.update(this.#now);
    };
    this.#more = button('link', 'more-keys', toggleMore, signal);
    this.#header = header(this.#edit);
    this.#list = new Listbox(context);
    const only = button('link under', 'adopt', keepTyped, signal);
    const [head, list] = [header(only), new Listbox(context)];
    this.#example = { only, head, list, element: el('div', { class: 'example-keys' }, head.element, list.element) };
    this.#view = el('div', { class: 'keyview' }, this.#heads, this.#draft, this.#list.element, this.#empty, this.#more);
    this.element = el('section', { class: 'keys', role: 'region' }, this.#header.element, this.#view);
  }

  closeEditor() {
    if (this.isEditing) this.#showEditor(false);
  }

  /** @param {boolean} isEditing */
  #showEditor(isEditing) {
    this.isEditing = isEditing;
    if (!this.#editor) this.element.append((this.#editor = this.#makeEditor()).element);
    this.#editor.element.hidden = !isEditing;
    this.#view.hidden = isEditing;
    if (this.#now) this.update(this.#now);
    if (isEditing) this.#editor.text.focus();
  }

  /** @param {Now} now */
  update(now) {
    this.#now = now;
    const {
      state,
      typed,
      report: { keys },
      words,
    } = now;
    const isSplit = Boolean(state.scenario.example) && typed.length > 0 && !this.isEditing;
    const whose = state.scenario.example && !isSplit ? 'page.exampleKeys' : 'page.ownKeys';
    const title = words.text(
      now.report.redis.tagging?.renamed ? 'page.renamedKeys' : keys.byRow ? 'keys.title@rows' : whose,
    );
    this.#header.update(title, words.number(isSplit ? typed.length : keys.distinct));
    setAttribute(this.element, 'aria-label', title);
    setText(this.#edit, words.text(this.isEditing ? 'page.done' : 'page.edit'));
    if (this.isEditing) this.#editor?.update(now);
    else this.#showRows(now, isSplit);
  }

  /** @param {Now} now @param {boolean} isSplit */
  #showRows(now, isSplit) {
    const {
      report: { keys, settings },
      words,
    } = now;
    const [{ typed, others }, columns] = [grouped(now), columnsOf(now)];
    // The pinned key is always listed, and one or two further keys need no button.
    const areFew = others.length <= FEW + 2;
    const listed = others.filter(({ id }, index) => areFew || index < this.#limit || id === settings.pin);
    this.#showHeads(now, columns);
    this.#list.update(isSplit ? typed : [...typed, ...listed], columns, now);
    if (isSplit) this.#showExample(listed, columns, now);
    else this.#example.element.remove();
    const n = Math.min(keys.rows.length + keys.more, MANY);
    this.#more.hidden = areFew;
    setText(
      this.#more,
      words.text(this.#limit === MANY ? 'page.fewerKeys' : n < MANY ? 'page.allKeys' : 'page.moreKeys', { n }),
    );
  }

  /** @param {Now} now @param {import('./places.js').Columns} columns */
  #showHeads({ report, words }, { heads, caption }) {
    const { rows } = shownIn(report).keys;
    const isEqual = rows.every(({ weight }) => weight === rows[0].weight);
    const texts = [words.text('keys.key'), caption ?? (isEqual ? '' : words.text('keys.weight')), ...heads];
    patch(
      this.#heads,
      texts.map((text) => el('span', {}, text)),
    );
    setAttribute(this.#view, 'data-one-place', heads.length === 1);
    setAttribute(this.#view, 'data-no-weights', isEqual || Boolean(caption));
    setText(this.#empty, words.text('keys.empty'));
    this.#heads.hidden = rows.length === 0;
    this.#empty.hidden = rows.length > 0;
  }

  /** @param {KeyRow[]} rows @param {import('./places.js').Columns} columns @param {Now} now */
  #showExample(rows, columns, now) {
    const [{ only, head, list, element }, { report, typed, words }] = [this.#example, now];
    if (!element.parentNode) this.#more.before(element);
    head.update(
      words.text('page.exampleKeys'),
      words.number(report.keys.distinct + report.keys.leftOut - typed.length),
    );
    setText(only, words.text('page.adopt'));
    list.update(rows, columns, now);
  }

  /** @param {KeyRow | null} row the key that is being typed @param {Now} now */
  showDraft(row, now) {
    this.#draft.hidden = !row;
    patch(this.#draft, row ? [nameCell(row, now), ...placeCells(row, columnsOf(now), now)] : []);
  }

  /** @param {Set<number>} marked @param {number | null} pinned */
  mark(marked, pinned) {
    for (const list of [this.#list, this.#example.list]) list.mark(marked, pinned);
  }
}
