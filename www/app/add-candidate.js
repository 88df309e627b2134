// Below Load's chart or cards, a menu of the open table's other columns. Selecting one gives it a card.

import { columnName, placeOf } from '../keys/columns.js';
import { el, patch } from '../ui/dom.js';
import { Menu } from '../ui/menu.js';
import { canCompare } from './candidates.js';

/** @typedef {import('../element/now.js').Now} Now */

/**
 * The columns that can get a card, each with the name that the scenario would give it.
 * @param {import('../keys/import.js').Import | null | undefined} current @param {Now} now
 */
function otherColumns(current, { report, words }) {
  const { shape, table, candidates } = current ?? {};
  // Records already have their key, and a format of binary keys does not suit another column.
  if (!shape || !table || !candidates || shape.sight || table.keyFormat) return [];
  if (placeOf(shape, report.settings.columns[0]) < 0) return [];
  return shape.columns
    .map(({ name }, place) => ({ place, column: name || String(place + 1), text: columnName(shape, place, words) }))
    .filter(({ place }) => place !== shape.proposal.weight && !candidates.has(place))
    .filter(({ place, column }) => placeOf(shape, column) === place);
}

export class AddCandidate {
  #imports;
  #cards;
  #menu;
  /** @type {Now | null} */
  #now = null;
  /** The column that was added last, until its card is shown. @type {string | null} */
  #awaited = null;

  /** @param {import('../keys/imports.js').Imports} imports @param {import('./candidates.js').Candidates} cards @param {AbortSignal} signal */
  constructor(imports, cards, signal) {
    this.#imports = imports;
    this.#cards = cards;
    const list = el('div');
    list.addEventListener('click', (event) => this.#select(event), { signal });
    const content = { element: list, update: (/** @type {Now} */ now) => patch(list, this.#items(now)) };
    this.#menu = new Menu('add-candidate', 'plain', () => content, signal);
    this.element = Object.assign(this.#menu.element, { hidden: true });
    imports.onChange = () => this.#now && this.update(this.#now);
  }

  /** @param {Now} now */
  #items(now) {
    return otherColumns(this.#imports.importer?.current, now).map(({ column, text }) =>
      el('button', { type: 'button', class: 'item', value: column }, el('bdi', {}, text)),
    );
  }

  /** @param {Event} event */
  #select({ target }) {
    const column = /** @type {Element} */ (target).closest('button')?.value;
    if (column === undefined) return;
    this.#menu.close();
    this.#awaited = column;
    const { importer } = this.#imports;
    importer?.addCandidate(placeOf(importer.current?.shape, column));
  }

  /** Call it after the cards are updated. @param {Now} now */
  update(now) {
    this.#now = now;
    const { current, isCounting } = this.#imports.importer ?? {};
    const radio = this.#awaited === null ? undefined : this.#cards.radioOf(this.#awaited);
    // The focus announces the new card, and the button may be about to go away.
    if (radio && this.#menu.button.matches(':focus')) radio.focus();
    if (radio || !current?.candidates?.has(placeOf(current.shape, this.#awaited ?? ''))) this.#awaited = null;
    const isWaiting = this.#awaited !== null;
    this.element.hidden = !canCompare(now) || (!isWaiting && otherColumns(current, now).length === 0);
    if (this.element.hidden) this.#menu.close();
    this.#menu.update(now, now.words.text(isWaiting && isCounting ? 'import.counting' : 'candidates.add'));
  }
}
