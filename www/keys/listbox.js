// A list of keys to point at, pin and weigh, by pointer or keyboard.

import { draggable } from '../figure/scrub.js';
import { freshId } from '../ui/controls.js';
import { el, patch, setAttribute } from '../ui/dom.js';
import { alike } from './alike.js';
import { isTable } from './entry.js';
import { nameCell, placeCells, weightCells } from './row.js';
import { stepped } from './weights.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').KeyRow} KeyRow */

/** Beyond this many keys, a weight cannot be dragged: each step writes all of them again. */
const MAX_WEIGHABLE = 10_000;

/** @param {Now['report']} report */
function canWeigh(report) {
  const { keys, settings } = report;
  const isDerived = settings.workload !== '' || settings.a.salt + settings.b.salt > 0 || isTable(report);
  const isCommand = settings.panel === 'redis' && settings.literalKeys && settings.exampleKeys;
  return !isDerived && !isCommand && keys.distinct <= MAX_WEIGHABLE;
}

export class Listbox {
  #actions;
  /** The weights that can be set here, by key id. @type {Map<number, number>} */
  #weights = new Map();
  element = el('ul', { role: 'listbox', class: 'keylist', id: freshId(), tabindex: 0 });

  /** @param {import('../element/controller.js').Context} context */
  constructor({ actions, signal }) {
    this.#actions = actions;
    this.#listen(signal);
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

  /** @param {KeyboardEvent} event */
  #key(event) {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const rows = [...this.element.querySelectorAll('li')];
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
    } else if (event.key === 'Escape' && this.#actions.report()?.settings.pin !== null) this.#actions.pin(null);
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
    for (const other of this.element.children) setAttribute(other, 'data-active', other === row);
    setAttribute(this.element, 'aria-activedescendant', row?.id ?? null);
    row?.scrollIntoView({ block: 'nearest' });
    this.#actions.hover(row ? `key:${row.dataset.id}` : null);
  }

  /** @param {KeyRow[]} rows @param {import('./places.js').Columns} columns @param {Now} now */
  update(rows, columns, now) {
    const list = this.element;
    const active = list.querySelector('[data-active]')?.getAttribute('data-id');
    const named = rows.filter(({ key, keyB }) => key !== null || keyB !== null);
    const lookalikes = alike(
      named.map(({ id, key, keyB }) => ({ id, text: `${key} ${keyB}` })),
      this.#actions.bytes,
    );
    this.#weights = new Map(canWeigh(now.report) ? rows.map(({ id, weight }) => [id, weight]) : []);
    setAttribute(list, 'data-typed', this.#weights.size > 0);
    setAttribute(list, 'aria-label', now.words.text('keys.listLabel'));
    list.hidden = rows.length === 0;
    while (list.children.length > rows.length) list.lastElementChild?.remove();
    for (const [index, row] of rows.entries()) {
      const item = list.children[index] ?? list.appendChild(el('li', { role: 'option', id: `${list.id}-${index}` }));
      const cells = [
        nameCell(row, now, lookalikes.get(row.id)),
        ...weightCells(row, now),
        ...placeCells(row, columns, now),
      ];
      // A screen reader would read the two halves of a long key as two words.
      const label = cells
        .map(({ textContent }) => textContent)
        .filter(Boolean)
        .join(' ');
      setAttribute(item, 'aria-label', cells[0].querySelector('.key-head') && label);
      setAttribute(item, 'data-id', row.id);
      patch(item, cells);
    }
    // The key that has the keyboard focus may have moved.
    /** @type {HTMLElement | null} */
    const row = list.querySelector(`[data-id="${active}"]`);
    if (active && !row?.hasAttribute('data-active')) this.#activate(row);
  }

  /** @param {Set<number>} marked @param {number | null} pinned */
  mark(marked, pinned) {
    for (const item of this.element.querySelectorAll('li')) {
      const id = Number(item.dataset.id);
      setAttribute(item, 'data-marked', marked.has(id) ? 'true' : null);
      setAttribute(item, 'aria-selected', String(id === pinned));
    }
  }
}
