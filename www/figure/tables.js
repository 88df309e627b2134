// The statistics, tables and notes of the open panel.

import { keyOf } from '../base/pointer.js';
import { partsOf } from '../panels/panels.js';
import { freshId } from '../ui/controls.js';
import { el, patch, setAttribute } from '../ui/dom.js';
import { measures } from './measures.js';
import { Notes } from './notes.js';
import { TableView } from './table-view.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../base/engine.js').Pick} Pick */

/** Shows new content, but keeps the room of content that is still being computed. @param {Element} holder @param {Node | null | undefined} content */
export function showContent(holder, content) {
  const old = holder.firstElementChild;
  const isPending = content instanceof Element && content.hasAttribute('data-waits');
  if (isPending && old?.className === content.className) setAttribute(old, 'data-waits', true);
  else patch(holder, content ? [content] : []);
}

export class Tables {
  #stage;
  #signal;
  /** @type {Map<string, TableView>} */
  #views = new Map();
  #measures = el('div', { class: 'measures' });
  #own = el('div', { class: 'owntables' });
  #notes = new Notes();
  /** @type {Now['keyRow']} */
  #keyRow = () => undefined;
  element = el('section', { class: 'side', part: 'tables', id: freshId() });

  /** @param {import('./table-view.js').TableStage} stage @param {AbortSignal} signal */
  constructor(stage, signal) {
    this.#stage = stage;
    this.#signal = signal;
    this.element.append(this.#measures, this.#own, this.#notes.element);
  }

  /** A table, made when it is first asked for. @param {string} id */
  view(id) {
    let view = this.#views.get(id);
    if (!view) {
      view = new TableView(id, this.#stage, this.#signal);
      this.#views.set(id, view);
      // It has more columns than there is room for.
      view.namesCells = id === 'load-choices';
      view.element.classList.toggle('choices', view.namesCells);
      this.#own.before(view.element);
    }
    return view;
  }

  /** Whether every row of the visible tables is there. */
  get isComplete() {
    return [...this.#views.values()].every((view) => view.element.hidden || view.isWhole);
  }

  /** @param {Now} now @param {string[]} [extra] the ids of further tables */
  update(now, extra = []) {
    const { report, said, words, still, table } = now;
    const { panel } = report.settings;
    this.#keyRow = now.keyRow;
    setAttribute(this.element, 'data-side', panel);
    setAttribute(this.element, 'aria-label', `${words.text('table.title')}: ${words.text(`tabs.${panel}`)}`);
    showContent(this.#measures, measures(now));
    showContent(this.#own, partsOf(report).tables?.(now));
    const shown = [...said.tables, ...extra];
    for (const id of shown) {
      const [view, given] = [this.view(id), table(id)];
      if (!given) continue;
      const isChoices = id === 'load-choices';
      // With many keys the comparison comes once input has paused.
      const isPending = isChoices && given.rows.length === 0;
      setAttribute(view.element, 'data-waits', isPending);
      if (!isPending)
        view.update(words.text('table.title'), isChoices ? { ...given, more: words.text('choices.note') } : given);
      setAttribute(view.csv, 'aria-label', words.text('share.csv', { table: view.subject.textContent ?? '' }));
      // A static figure keeps no engine, so it has only the rows that it shows.
      view.csv.hidden = still;
    }
    for (const [id, { element }] of this.#views)
      if (element.parentNode === this.element) element.hidden = !shown.includes(id);
    this.#notes.update(said.notes, words);
  }

  /**
   * Marks the rows of what is pointed at, or else pinned.
   * @param {import('../base/engine.js').Report} report @param {Pick | null} pick
   * @param {Set<number>} ids the keys that the pick covers @param {Pick | null} pinned
   */
  mark({ alignment: { group } }, pick, ids, pinned) {
    const id = keyOf(pick);
    const key = id === null ? undefined : this.#keyRow(id);
    const isInCell = (/** @type {number | null} */ partition, /** @type {string} */ first) =>
      partition !== null && Math.floor(partition / group) === Math.floor(Number(first) / group);
    const isMarked = (/** @type {Pick} */ row) => {
      const [kind, first, second] = row.split(':');
      if (kind === 'key') return ids.has(Number(first));
      if (kind === 'pair' && key) return isInCell(key.a, first) && isInCell(key.b, second);
      if (kind === 'partition' && key) return (first === 'a' ? key.a : key.b) === Number(second);
      return row === pick;
    };
    for (const view of this.#views.values()) if (!view.element.hidden) view.mark(isMarked, pinned);
  }
}
