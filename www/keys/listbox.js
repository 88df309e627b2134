// A list of keys to point at, pin and weigh, by pointer or keyboard. Only the rows in sight exist.

import { draggable } from '../figure/scrub.js';
import { freshId } from '../ui/controls.js';
import { el, setAttribute } from '../ui/dom.js';
import { alike } from './alike.js';
import { Row } from './row.js';
import { Scroll } from './scroll.js';
import { stepped } from './weights.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').ListedKey} ListedKey */
/**
 * @typedef {object} Source The rows of a list.
 * @property {string} subject changes when it becomes another list, which starts at its top
 * @property {number} length
 * @property {(from: number, to: number) => ListedKey[]} rows
 * @property {(id: number) => number} indexOf negative if the list lacks that key
 * @property {string} text what was searched for
 * @property {number} heaviest the weight of a full bar
 * @property {boolean} hasTwoLines whether a row has its numbers below its name
 * @property {boolean} hasBars
 * @property {boolean} hasShares whether the column has shares instead of weights
 * @property {boolean} canWeigh
 * @property {import('./places.js').Columns} columns
 * @property {Now} now
 */

/** A list of up to this many rows is rendered whole. */
const WHOLE = 48;
/** The number of rows that are rendered beyond each edge while scrolling, and after a change, which must be quick. */
const OVERSCAN = 8;
const FIRST_OVERSCAN = 1;
/** Scrolling has ended after this many milliseconds. */
const SCROLL_END = 150;

export class Listbox {
  #actions;
  /** @type {Source | null} */
  #source = null;
  #scroll = new Scroll();
  /** In pixels, until the style sheet has been read. */
  #rowHeight = 26;
  /** @type {ResizeObserver | undefined} */
  #resized;
  /** The greatest visible height so far: a filter that finds few keys shrinks the list only for a moment. */
  #room = 0;
  /** The rendered rows, and the index of the first. @type {ListedKey[]} */
  #rows = [];
  #first = 0;
  /** One for each rendered row, and spare ones. @type {Row[]} */
  #items = [];
  /** The row that has the keyboard focus. @type {{index: number, id: number, weight: number} | null} */
  #active = null;
  /** @type {[marked: Set<number>, pinned: number | null]} */
  #marks = [new Set(), null];
  /** Has the height of all rows. A custom property on the list would restyle each of them. */
  #spacer = el('div', { 'aria-hidden': 'true' });
  element = el('ul', { role: 'listbox', class: 'keylist', id: freshId(), tabindex: 0 }, this.#spacer);

  /** @param {import('../element/controller.js').Context} context */
  constructor({ actions, signal }) {
    this.#actions = actions;
    this.#listen(signal);
    this.#followScrolling(signal);
  }

  /** @param {AbortSignal} signal */
  #listen(signal) {
    const [list, { hover, pin, weigh }] = [this.element, this.#actions];
    const pickAt = (/** @type {Event} */ { target }) => {
      const row = /** @type {Element} */ (target).closest('li');
      return row && `key:${row.dataset.id}`;
    };
    /** The key whose weight is being dragged. @type {{id: number, weight: number, moved: boolean} | null} */
    let held = null;
    const grab = (/** @type {Event} */ { target }) => {
      const id = Number(/** @type {Element} */ (target).closest('.bar')?.parentElement?.dataset.id);
      const row = this.#rows.find(({ row }) => row.id === id)?.row;
      held = row?.weight && this.#source?.canWeigh ? { id, weight: row.weight, moved: false } : null;
      return held !== null;
    };
    draggable(list, signal, grab, (steps) => {
      if (!held || (steps === 0 && !held.moved)) return;
      held.moved = true;
      weigh(held.id, stepped(held.weight, steps));
      hover(`key:${held.id}`);
    });
    const click = (/** @type {Event} */ event) => {
      const pick = held ? `key:${held.id}` : pickAt(event);
      // A click on the scrollbar has no row.
      if (pick && !held?.moved) pin(pick);
      held = null;
    };
    list.addEventListener('click', click, { signal });
    list.addEventListener('pointerover', (event) => event.pointerType !== 'touch' && hover(pickAt(event)), { signal });
    list.addEventListener('pointerleave', () => hover(null), { signal });
    list.addEventListener('blur', () => this.#activate(-1), { signal });
    list.addEventListener('keydown', (event) => this.#key(event), { signal });
  }

  /** @param {AbortSignal} signal */
  #followScrolling(signal) {
    const [list, scroll] = [this.element, this.#scroll];
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let end;
    const scrolled = () => {
      scroll.follow(list.scrollTop);
      this.#render();
      clearTimeout(end);
      // In a very long list, steps move the rows less than the scrollbar says.
      if (scroll.height < scroll.content) end = setTimeout(() => this.#scrollTo(scroll.position), SCROLL_END);
    };
    list.addEventListener('scroll', scrolled, { signal, passive: true });
    const resized = new ResizeObserver(([{ contentRect, borderBoxSize }]) => {
      if (contentRect.height === 0) return;
      list.style.setProperty('--width', `${borderBoxSize[0].inlineSize}px`);
      scroll.viewport = contentRect.height;
      this.#room = Math.max(this.#room, scroll.viewport);
      this.#rowHeight = list.querySelector('li')?.offsetHeight || this.#rowHeight;
      scroll.content = (this.#source?.length ?? 0) * this.#rowHeight;
      // An element that was hidden has lost its position.
      if (scroll.top > 0) this.#scrollTo(scroll.position);
      else this.#render();
    });
    (this.#resized = resized).observe(list);
    signal.addEventListener('abort', () => {
      resized.disconnect();
      clearTimeout(end);
    });
  }

  /** @param {number} position */
  #scrollTo(position) {
    const top = this.#scroll.moveTo(position);
    this.#render();
    if (Math.abs(this.element.scrollTop - top) >= 1) this.element.scrollTop = top;
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    if (event.altKey || event.ctrlKey || event.metaKey || !this.#source) return;
    const [active, { length, canWeigh, now }, { position, viewport }] = [this.#active, this.#source, this.#scroll];
    const at = active?.index ?? Math.ceil(position / this.#rowHeight) - 1;
    const page = Math.max(Math.floor(viewport / this.#rowHeight) - 1, 1);
    /** @type {Record<string, number>} */
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, PageDown: at + page, PageUp: at - page, Home: 0, End: length };
    const steps = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (event.key in to) this.#activate(Math.min(Math.max(to[event.key], 0), length - 1));
    else if (active?.weight && canWeigh && steps) {
      // Two presses within a frame are two steps.
      active.weight = stepped(active.weight, steps);
      this.#actions.weigh(active.id, active.weight);
    } else if (event.key === 'Enter' || event.key === ' ') {
      if (active) this.#actions.pin(`key:${active.id}`);
    } else if (event.key === 'Escape' && (this.#actions.report()?.settings.pin !== null || now.selection))
      this.#actions.pin(null);
    else return;
    event.preventDefault();
  }

  /** Moves the keyboard focus to the first row. */
  focus() {
    this.element.focus();
    if (this.element.matches(':focus')) this.#activate(0);
  }

  /** Moves the keyboard focus to a row and scrolls to it. @param {number} index negative for none */
  #activate(index) {
    if (index >= 0) {
      const [{ position, viewport }, top] = [this.#scroll, index * this.#rowHeight];
      this.#scrollTo(Math.min(Math.max(position, top + this.#rowHeight - viewport), top));
    }
    const row = this.#rows[index - this.#first]?.row;
    this.#active = row ? { index, id: row.id, weight: row.weight } : null;
    this.#showMarks();
    this.element.querySelector('[data-active]')?.scrollIntoView({ block: 'nearest' });
    this.#actions.hover(row ? `key:${row.id}` : null);
  }

  /** @param {Source} source */
  update(source) {
    const [list, scroll, active] = [this.element, this.#scroll, this.#active];
    const position = source.subject === this.#source?.subject ? scroll.position : 0;
    if (source.hasTwoLines !== this.#source?.hasTwoLines) {
      // Observing anew measures the rows again.
      this.#resized?.unobserve(list);
      this.#resized?.observe(list);
    }
    this.#source = source;
    this.#rows = [];
    scroll.content = source.length * this.#rowHeight;
    setAttribute(list, 'data-typed', source.canWeigh);
    setAttribute(list, 'aria-label', source.now.words.text('keys.listLabel'));
    list.hidden = source.length === 0;
    // Reading the element's position would force a layout.
    if (position === scroll.position) this.#render();
    else this.#scrollTo(position);
    if (!active) return;
    // The key that has the keyboard focus may have moved.
    const index = source.indexOf(active.id);
    if (index !== active.index) this.#activate(index);
    else active.weight = this.#rows[index - this.#first]?.row.weight ?? active.weight;
  }

  /** Positions the rows, and reads others once those in sight are not among them. */
  #render() {
    const [source, list, { position, top, height }, size] = [this.#source, this.element, this.#scroll, this.#rowHeight];
    if (!source) return;
    const isWhole = source.length <= WHOLE;
    const visible = Math.ceil(this.#room / size) + 1;
    const from = isWhole ? 0 : Math.max(Math.min(Math.floor(position / size), source.length - visible), 0);
    const to = isWhole ? source.length : Math.min(from + visible, source.length);
    if (this.#rows.length === 0 || from < this.#first || to > this.#first + this.#rows.length) {
      const overscan = this.#rows.length === 0 ? FIRST_OVERSCAN : OVERSCAN;
      this.#first = Math.max(from - overscan, 0);
      this.#rows = source.rows(this.#first, Math.min(to + overscan, source.length));
      this.#fill(source);
    }
    this.#spacer.style.height = `${height}px`;
    for (const [at, item] of [...list.querySelectorAll('li')].entries())
      item.style.top = `${(this.#first + at) * size - position + top}px`;
  }

  /** @param {Source} source */
  #fill(source) {
    const [list, rows] = [this.element, this.#rows];
    const named = rows.map(({ row }) => row).filter(({ key, keyB }) => key !== null || keyB !== null);
    const lookalikes = alike(
      named.map(({ id, key, keyB }) => ({ id, text: `${key} ${keyB}` })),
      this.#actions.bytes,
      source.now.report,
    );
    for (const item of this.#items.slice(rows.length)) item.element.remove();
    for (const [at, key] of rows.entries()) {
      const item = (this.#items[at] ??= new Row());
      item.update(key, source, lookalikes.get(key.row.id));
      setAttribute(item.element, 'id', `${list.id}-${this.#first + at}`);
      setAttribute(item.element, 'aria-posinset', this.#first + at + 1);
      setAttribute(item.element, 'aria-setsize', source.length);
      if (!item.element.parentNode) list.append(item.element);
    }
    this.#showMarks();
  }

  /** @param {Set<number>} marked @param {number | null} pinned */
  mark(marked, pinned) {
    this.#marks = [marked, pinned];
    this.#showMarks();
  }

  #showMarks() {
    const [list, [marked, pinned]] = [this.element, this.#marks];
    for (const item of list.querySelectorAll('li')) {
      const id = Number(item.dataset.id);
      setAttribute(item, 'data-marked', marked.has(id) ? 'true' : null);
      setAttribute(item, 'data-active', id === this.#active?.id);
      setAttribute(item, 'aria-selected', String(id === pinned));
    }
    setAttribute(list, 'aria-activedescendant', list.querySelector('[data-active]')?.id ?? null);
  }
}
