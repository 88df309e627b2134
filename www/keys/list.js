// The heaviest keys, to look at, pin and weigh, and the switch to their text.

import { shownIn } from '../base/pointer.js';
import { draggable } from '../figure/scrub.js';
import { freshId } from '../ui/controls.js';
import { el, patch, setAttribute, setSign, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { keyNode } from '../ui/said.js';
import { alike } from './alike.js';
import { KeyEditor } from './editor.js';
import { isTable } from './entry.js';
import { columnsOf } from './places.js';
import { stepped } from './weights.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').KeyRow} KeyRow */

/** The number of keys that are listed at first, and on request. The table has more. */
const FEW = 10;
const MANY = 48;
/** Beyond this many keys, a weight cannot be dragged: each step writes all of them again. */
const MAX_WEIGHABLE = 10_000;
/** A key of more characters may be shortened in the middle, and then keeps this many at its end. */
const SHORT = 12;
const TAIL = 6;

/** A key on one line. CSS shortens its head to the room that there is. @param {string} key */
function oneLine(key) {
  const node = keyNode(key);
  const characters = key.match(/\P{M}\p{M}*|\p{M}+/gu) ?? [];
  if (characters.length > SHORT)
    node.replaceChildren(
      el('span', { class: 'key-head' }, characters.slice(0, -TAIL).join('')),
      el('span', {}, characters.slice(-TAIL).join('')),
    );
  return node;
}

export class KeyList {
  #actions;
  #makeEditor;
  /** @type {KeyEditor | null} */
  #editor = null;
  /** @type {Now | null} */
  #now = null;
  #limit = FEW;
  /** The weights that can be set here, by key id. @type {Map<number, number>} */
  #weights = new Map();
  #title = el('h2');
  #count = el('span', { class: 'summary' });
  #heads = el('p', { class: 'listhead', 'aria-hidden': 'true' });
  #list = el('ul', { role: 'listbox', class: 'keylist', id: freshId(), tabindex: 0 });
  #empty = el('p', { class: 'hint' });
  #edit;
  #more;
  #view;
  isEditing = false;

  /** @param {import('../element/controller.js').Context} context @param {import('./importer.js').Importer} importer */
  constructor(context, importer) {
    const { actions, signal } = context;
    this.#actions = actions;
    this.#makeEditor = () => new KeyEditor(context, importer);
    this.#edit = button('link', 'edit', () => this.#showEditor(!this.isEditing), signal);
    const toggleMore = () => {
      this.#limit = this.#limit === FEW ? MANY : FEW;
      if (this.#now) this.update(this.#now);
    };
    this.#more = button('link', 'more-keys', toggleMore, signal);
    this.#view = el('div', { class: 'keyview' }, this.#heads, this.#list, this.#empty, this.#more);
    const header = el('header', {}, this.#title, this.#count, this.#edit);
    this.element = el('section', { class: 'keys', role: 'region' }, header, this.#view);
    this.#listen(signal);
  }

  /** @param {AbortSignal} signal */
  #listen(signal) {
    const [list, { hover, pin, weigh }] = [this.#list, this.#actions];
    const pickAt = (/** @type {Event} */ { target }) => {
      const row = /** @type {Element} */ (target).closest('li');
      return row && `key:${row.dataset.id}`;
    };
    /** The key whose weight is being dragged. @type {{id: number, weight: number, moved: boolean} | null} */
    let held = null;
    const grab = (/** @type {Event} */ { target }) => {
      const row = this.#weighable(/** @type {Element} */ (target).closest('.bar')?.parentElement);
      held = row && { ...row, moved: false };
      return held !== null;
    };
    draggable(list, signal, grab, (steps) => {
      if (!held || (steps === 0 && !held.moved)) return;
      held.moved = true;
      weigh(held.id, stepped(held.weight, steps));
      hover(`key:${held.id}`);
    });
    const click = (/** @type {Event} */ event) => {
      if (!held?.moved) pin(held ? `key:${held.id}` : pickAt(event));
      held = null;
    };
    list.addEventListener('click', click, { signal });
    list.addEventListener('pointerover', (event) => event.pointerType !== 'touch' && hover(pickAt(event)), { signal });
    list.addEventListener('pointerleave', () => hover(null), { signal });
    list.addEventListener('blur', () => this.#activate(null), { signal });
    list.addEventListener('keydown', (event) => this.#key(event), { signal });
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

  /** @param {KeyboardEvent} event */
  #key(event) {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const rows = [...this.#list.querySelectorAll('li')];
    const at = rows.findIndex((row) => row.hasAttribute('data-active'));
    /** @type {Record<string, number>} */
    const to = { ArrowDown: at + 1, ArrowUp: Math.max(at - 1, 0), Home: 0, End: rows.length - 1 };
    const [held, steps] = [this.#weighable(rows[at]), { ArrowRight: 1, ArrowLeft: -1 }[event.key]];
    if (event.key in to) this.#activate(rows[Math.min(to[event.key], rows.length - 1)] ?? null);
    else if (held && steps) {
      const weight = stepped(held.weight, steps);
      // Two presses within a frame are two steps.
      this.#weights.set(held.id, weight);
      this.#actions.weigh(held.id, weight);
    } else if (event.key === 'Enter' || event.key === ' ') {
      if (at >= 0) this.#actions.pin(`key:${rows[at].dataset.id}`);
    } else if (event.key === 'Escape' && this.#now?.report.settings.pin !== null) this.#actions.pin(null);
    else return;
    event.preventDefault();
  }

  /** A row's key, if its weight can be set. @param {HTMLElement | null | undefined} row */
  #weighable(row) {
    const id = Number(row?.dataset.id);
    const weight = this.#weights.get(id);
    return weight ? { id, weight } : null;
  }

  /** @param {HTMLElement | null} row */
  #activate(row) {
    for (const other of this.#list.children) setAttribute(other, 'data-active', other === row);
    setAttribute(this.#list, 'aria-activedescendant', row?.id ?? null);
    row?.scrollIntoView({ block: 'nearest' });
    this.#actions.hover(row ? `key:${row.dataset.id}` : null);
  }

  /** @param {Now} now */
  update(now) {
    this.#now = now;
    const { state, report, words } = now;
    const { keys } = report;
    const whose = state.scenario.example ? 'page.exampleKeys' : 'page.ownKeys';
    const title = words.text(keys.byRow ? 'keys.title@rows' : whose);
    setText(this.#title, title);
    setAttribute(this.element, 'aria-label', title);
    setText(this.#count, words.number(keys.distinct));
    setText(this.#edit, words.text(this.isEditing ? 'page.done' : 'page.edit'));
    if (this.isEditing) this.#editor?.update(now);
    else this.#showRows(now);
  }

  /** @param {Now} now */
  #showRows(now) {
    const { report, words } = now;
    const { keys, settings } = report;
    const all = shownIn(report).keys.rows;
    // The pinned key is always listed, and one or two further keys need no button.
    const limit = all.length <= FEW + 2 ? all.length : this.#limit;
    const rows = all.filter(({ id }, index) => index < limit || id === settings.pin);
    const columns = columnsOf(now);
    setAttribute(this.#view, 'data-one-place', columns.heads.length === 1);
    const isEqual = all.every(({ weight }) => weight === all[0].weight);
    setAttribute(this.#view, 'data-no-weights', isEqual || Boolean(columns.caption));
    patch(
      this.#heads,
      [words.text('keys.key'), columns.caption ?? (isEqual ? '' : words.text('keys.weight')), ...columns.heads].map(
        (text) => el('span', {}, text),
      ),
    );
    setAttribute(this.#list, 'aria-label', words.text('keys.listLabel'));
    setText(this.#empty, words.text('keys.empty'));
    this.#empty.hidden = !(this.#heads.hidden = this.#list.hidden = rows.length === 0);
    this.#more.hidden = all.length <= FEW + 2;
    const n = Math.min(keys.rows.length + keys.more, MANY);
    setText(
      this.#more,
      words.text(this.#limit === MANY ? 'page.fewerKeys' : n < MANY ? 'page.allKeys' : 'page.moreKeys', { n }),
    );

    const isDerived = settings.workload !== '' || settings.a.salt + settings.b.salt > 0 || isTable(report);
    const isCommand = settings.panel === 'redis' && settings.literalKeys && settings.exampleKeys;
    const canWeigh = !isDerived && !isCommand && keys.distinct <= MAX_WEIGHABLE;
    this.#weights = new Map(canWeigh ? rows.map(({ id, weight }) => [id, weight]) : []);
    setAttribute(this.#list, 'data-typed', canWeigh);

    const active = this.#list.querySelector('[data-active]')?.getAttribute('data-id');
    const named = rows.filter(({ key, keyB }) => key !== null || keyB !== null);
    const lookalikes = alike(
      named.map(({ id, key, keyB }) => ({ id, text: `${key} ${keyB}` })),
      this.#actions.bytes,
    );
    while (this.#list.children.length > rows.length) this.#list.lastElementChild?.remove();
    rows.forEach((row, index) => this.#showRow(index, row, columns, lookalikes.get(row.id), now));
    // The key that has the keyboard focus may have moved.
    /** @type {HTMLElement | null} */
    const row = this.#list.querySelector(`[data-id="${active}"]`);
    if (active && !row?.hasAttribute('data-active')) this.#activate(row);
  }

  /**
   * @param {number} index @param {KeyRow} row @param {import('./places.js').Columns} columns
   * @param {{all: string, part: string} | undefined} bytes those that tell it from a key that looks the same @param {Now} now
   */
  #showRow(index, row, columns, bytes, { report, words }) {
    if (!this.#list.children[index]) {
      const span = (/** @type {string} */ name) => el('span', { class: name });
      const cells = [span('name'), span('bar'), span('weight'), el('b'), span('icon'), el('b'), span('hidden')];
      this.#list.append(el('li', { role: 'option', id: `${this.#list.id}-${index}` }, ...cells));
    }
    const item = this.#list.children[index];
    const [name, bar, weight, a, icon, b, answer] = /** @type {HTMLElement[]} */ ([...item.children]);
    const none = words.text(report.keys.counted ? 'table.otherKeys' : 'keys.none');
    const shown = (/** @type {string | null} */ key) =>
      key === null ? el('em', { class: 'nokey' }, none) : oneLine(key);
    const key =
      row.keyB === null ? shown(row.key) : el('span', { class: 'twokeys' }, shown(row.key), ' · ', shown(row.keyB));
    setAttribute(item, 'data-id', row.id);
    patch(name, bytes ? [key, ' ', el('small', { title: bytes.all }, bytes.part)] : [key]);
    bar.style.setProperty('--share', String(row.weight / (shownIn(report).keys.rows[0].weight || 1)));
    setText(weight, words.number(row.weight));
    const { at, matches } = columns.of(row);
    const texts = [a, b].map((cell, side) => {
      const instead = report.missing.length > 0 ? '?' : columns.instead?.(row, side);
      setAttribute(cell, 'data-uncertain', Boolean(instead));
      setText(cell, instead || String(at[side] ?? '–'));
      return cell.textContent;
    });
    const isJudged = !texts.includes('?') && columns.isJudged && columns.heads.length === 2;
    setSign(icon, !isJudged ? '' : matches === null ? 'random' : matches ? 'on' : 'off');
    setText(answer, isJudged ? words.text(columns.answers[matches === null ? 0 : matches ? 1 : 2]) : '');
    // A screen reader would read the two halves of a long key as two words.
    const label = [name.textContent, weight.textContent, ...texts.slice(0, columns.heads.length), answer.textContent];
    setAttribute(item, 'aria-label', name.querySelector('.key-head') && label.join(' '));
  }

  /** @param {Set<number>} marked @param {number | null} pinned */
  mark(marked, pinned) {
    for (const item of this.#list.querySelectorAll('li')) {
      const id = Number(item.dataset.id);
      setAttribute(item, 'data-marked', marked.has(id) ? 'true' : null);
      setAttribute(item, 'aria-selected', String(id === pinned));
    }
  }
}
