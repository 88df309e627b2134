// The user's own short list of keys and patterns, whose rows are edited in place by pointer or keyboard.

import { el, isComposing, setAttribute, setText } from '../ui/dom.js';
import { endEdit, isEditing } from '../ui/editing.js';
import { countIn, percentIn } from '../ui/numbers.js';
import { alike } from './alike.js';
import { ShareDrag, editRow } from './describe.js';
import { DescribedRow } from './described-row.js';

/** @typedef {import('./described-row.js').Described} Described */
/** @typedef {import('./described-row.js').Layout} Layout */
/** @typedef {{at: number, part: string | undefined, target: HTMLInputElement}} Place a row's position, and the control in it */

const TEXT_FIELDS = ['rename', 'share', 'count'];

export class DescribedList {
  #actions;
  #leave;
  /** @type {Described[]} */
  #rows = [];
  /** @type {DescribedRow[]} */
  #items = [];
  /** @type {Layout | null} */
  #layout = null;
  /** The position of the row that Tab enters. */
  #current = 0;
  /** @type {ShareDrag | null} */
  #drag = null;
  #list = el('ul', { class: 'keylist' });
  #note = el('p', { class: 'hint' });
  /** On a narrow screen, the list covers the notice that says this. */
  #excess = el('p', { class: 'excess' });
  element = el('div', { class: 'described' }, this.#list, this.#excess, this.#note);

  /** @param {import('../element/controller.js').Context} context @param {() => void} leave takes the focus when the last row goes */
  constructor({ actions, signal }, leave) {
    this.#actions = actions;
    this.#leave = leave;
    /** @template {keyof HTMLElementEventMap} T @param {T} type @param {(place: Place, event: HTMLElementEventMap[T]) => unknown} handle */
    const on = (type, handle) => {
      const listener = (/** @type {HTMLElementEventMap[T]} */ event) => {
        const target = /** @type {HTMLInputElement} */ (event.target);
        const at = this.#items.findIndex(({ element }) => element.contains(target));
        if (at >= 0)
          handle({ at, part: target.closest('[data-part]')?.getAttribute('data-part') ?? undefined, target }, event);
      };
      this.#list.addEventListener(type, listener, { signal });
    };
    on('click', (place) => this.#click(place));
    on('dblclick', ({ at, part }) => part === 'name' && this.#rename(at));
    on('keydown', (place, event) => this.#key(place, event) && event.preventDefault());
    on('input', ({ at, part, target }) => part === 'slider' && this.#move(at, Number(target.value)));
    on('focusin', (place) => this.#focused(place));
    on('focusout', (place) => this.#blurred(place));
    on('pointerover', ({ at }, { pointerType }) => pointerType !== 'touch' && this.#hover(at));
    for (const type of /** @type {const} */ (['change', 'keyup', 'pointerup', 'pointercancel']))
      on(type, () => this.#release());
    this.#list.addEventListener('pointerleave', () => actions.hover(null), { signal });
  }

  /** @param {number} at */
  #pick(at) {
    const id = this.#rows[at]?.id ?? null;
    return id === null ? null : `key:${id}`;
  }

  /** A highlighted key would dim the bars that a drag is changing. @param {number} at */
  #hover(at) {
    this.#actions.hover(this.#drag ? null : this.#pick(at));
  }

  /** @param {Place} place */
  #click({ at, part }) {
    if (part === 'remove') this.#remove(at);
    else if (part === 'edit' || (part === 'name' && this.#rows[at].isPattern)) this.#rename(at);
    else if ((!part || part === 'name') && this.#pick(at)) this.#actions.pin(this.#pick(at));
  }

  /** @param {Place} place */
  #focused({ at, part, target }) {
    this.#setCurrent(at);
    if (part === 'name' && target.matches(':focus-visible')) this.#hover(at);
  }

  /** @param {Place} place */
  #blurred(place) {
    this.#release();
    this.#actions.hover(null);
    if (TEXT_FIELDS.includes(place.part ?? '') && this.#commit(place) && place.part === 'rename')
      this.#items[place.at].showRename(false);
  }

  /** Whether the key was used. @param {Place} place @param {KeyboardEvent} event */
  #key(place, event) {
    const { key, altKey, ctrlKey, metaKey } = event;
    if (altKey || ctrlKey || metaKey || isComposing(event)) return false;
    const { at, part = '' } = place;
    const step = { ArrowDown: 1, ArrowUp: -1 }[key];
    if (step) this.focus(at + step);
    else if (key === 'F2') this.#rename(at);
    else return TEXT_FIELDS.includes(part) ? this.#fieldKey(place, key) : this.#rowKey(at, key);
    return true;
  }

  /** @param {Place} place @param {string} key */
  #fieldKey(place, key) {
    if (key !== 'Enter' && key !== 'Escape') return false;
    if (key === 'Escape') this.#items[place.at].reset();
    if (!this.#commit(place)) return true;
    if (place.part === 'rename' || key === 'Escape') this.focus(place.at);
    else place.target.select();
    return true;
  }

  /** @param {number} at @param {string} key */
  #rowKey(at, key) {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[key];
    if (step && !this.#layout?.isFixed) {
      const { given, share } = this.#latest(at);
      const percent = Math.round(this.#drag?.percent ?? (given ?? share) * 100);
      this.#move(at, Math.min(Math.max(percent + step, 0), 100));
    } else if (key === 'Home' || key === 'End') this.focus(key === 'Home' ? 0 : this.#rows.length);
    else if (key === 'Delete' || key === 'Backspace') this.#remove(at);
    else if (key === 'Escape' && this.#actions.report()?.settings.pin !== null) this.#actions.pin(null);
    else return false;
    return true;
  }

  /** The rows with every edit, including those that are not painted yet. */
  get #latestRows() {
    return this.#actions.current().view.describedRows().rows;
  }

  /** The position among those of a painted row; negative if it has been removed. @param {number} at */
  #position(at) {
    const rows = this.#latestRows;
    return rows.length === this.#rows.length ? at : rows.findIndex(({ name }) => name === this.#rows[at].name);
  }

  /** @param {number} at */
  #latest(at) {
    return this.#latestRows[this.#position(at)] ?? this.#rows[at];
  }

  /** Returns why the edit was refused, or nothing. @param {number} at @param {import('./describe.js').RowEdit} edit */
  #edit(at, edit) {
    const row = this.#position(at);
    if (row < 0) return '';
    const { report, view } = this.#actions.current();
    const endsPin = ['remove', 'rename'].includes(edit.kind) && this.#pick(at) === `key:${report.settings.pin}`;
    this.#actions.hover(null);
    return editRow(this.#actions, { ...edit, row }, { further: endsPin ? [view.pin(null)] : [] });
  }

  /** @param {number} at @param {string} issue */
  #say(at, issue) {
    this.#items[at]?.issue.update(issue);
    if (issue) this.#actions.announce(issue);
  }

  /** Sends what was typed into a field. Refused text stays, and the result is `false`. @param {Place} place */
  #commit({ at, part, target }) {
    if (!isEditing(target) || !this.#layout) return true;
    const [text, { words }] = [target.value, this.#layout.now];
    const value = part === 'share' ? percentIn(text) : countIn(text);
    let issue;
    if (part === 'rename') issue = text === '' ? words.text('page.row.noName') : this.#edit(at, { kind: part, text });
    else if (Number.isNaN(value))
      issue = words.text(part === 'share' ? 'page.row.noShare' : 'page.row.noCount', { text });
    else issue = this.#edit(at, { kind: part === 'share' ? part : 'count', value });
    setAttribute(target, 'aria-invalid', issue ? 'true' : null);
    if (issue === '') endEdit(target, text);
    this.#say(at, issue);
    return issue === '';
  }

  /** @param {number} at */
  #rename(at) {
    this.#items[at].showRename(true);
    this.#items[at].newName.focus();
  }

  /** @param {number} at */
  #remove(at) {
    if (this.#rows.length === 1) this.#leave();
    // The elements stay, and those of the last row go.
    else if (this.#list.matches(':focus-within')) this.focus(Math.min(at, this.#rows.length - 2));
    this.#say(at, this.#edit(at, { kind: 'remove' }));
  }

  /** @param {number} at @param {number} percent */
  #move(at, percent) {
    if (!this.#layout) return;
    if (!this.#drag) {
      const others = this.#latestRows.filter((_, row) => row !== at);
      const limit = 100 - 100 * others.reduce((sum, { given }) => sum + (given ?? 0), 0);
      this.#drag = new ShareDrag(this.#actions, at, percent, limit);
      this.#items[at].reset();
      this.#hover(at);
    }
    this.#drag.move(percent);
    this.#items[at].showShare(percent / 100, true, this.#layout.now.words);
  }

  #release() {
    const drag = this.#drag;
    this.#drag = null;
    if (drag) this.#say(drag.row, drag.release());
  }

  /** @param {number} at */
  #setCurrent(at) {
    this.#current = Math.max(Math.min(at, this.#items.length - 1), 0);
    for (const [row, item] of this.#items.entries()) item.setCurrent(row === this.#current);
  }

  /** Moves the keyboard focus to a row. @param {number} at */
  focus(at) {
    this.#setCurrent(at);
    this.#items[this.#current]?.name.focus();
  }

  /** Moves it to a pattern's count. @param {string} pattern */
  focusCount(pattern) {
    const at = this.#rows.findIndex(({ name, isPattern }) => isPattern && name === pattern);
    this.#items[at]?.count.focus();
  }

  /** @param {Described[]} rows @param {Layout} layout @param {number} columns the width of a label */
  update(rows, layout, columns) {
    const [previous, { words }] = [this.#rows, layout.now];
    [this.#rows, this.#layout] = [rows, layout];
    const first = rows.flatMap(({ id }) => id ?? []);
    const keys = first.length > 0 ? (this.#actions.keys({ first, to: first.length, columns })?.rows ?? []) : [];
    const named = keys.flatMap(({ row: { id, key } }) => (key === null ? [] : [{ id, text: key }]));
    const lookalikes = alike(named, this.#actions.bytes, layout.now.report);
    for (const { element } of this.#items.splice(rows.length)) element.remove();
    for (const [at, row] of rows.entries()) {
      const item = (this.#items[at] ??= new DescribedRow());
      if (!item.element.parentNode) this.#list.append(item.element);
      const key = keys.find((one) => one.row.id === row.id);
      item.update(row, key, layout, key && lookalikes.get(key.row.id));
      if (previous[at]?.name !== row.name) item.reset();
    }
    if (this.#drag) this.#items[this.#drag.row]?.showShare(this.#drag.percent / 100, true, words);
    this.#setCurrent(this.#current);
    setAttribute(this.#list, 'aria-label', words.text('page.rows'));
    const excess = layout.now.report.issues.find(({ code }) => code === 'shares-over-100');
    setText(this.#excess, excess ? layout.now.issue(excess.field) : '');
    this.#note.hidden = !layout.hasSliders || layout.isFixed;
    setText(this.#note, words.text(rows.some(({ given }) => given !== null) ? 'page.rows.clear' : 'page.rows.rest'));
  }

  /** @param {Set<number>} marked @param {number | null} pinned */
  mark(marked, pinned) {
    for (const [at, { element, name }] of this.#items.entries()) {
      const { id } = this.#rows[at];
      setAttribute(element, 'data-marked', id !== null && marked.has(id) ? 'true' : null);
      setAttribute(element, 'data-pinned', id !== null && id === pinned);
      setAttribute(name, 'aria-pressed', id === null ? null : String(id === pinned));
    }
  }
}
