// The cells of one key in the list: its name, its weight, and where it goes. They are kept, and only their text changes.

import { el, setAttribute, setText, sign } from '../ui/dom.js';
import { keyNode } from '../ui/said.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').ListedKey} ListedKey */
/** @typedef {import('./places.js').Columns} Columns */

/** A key's label, in which the text that was searched for is marked. */
class Label {
  #parts = [new Text(), new Text(), new Text()];
  element = el('bdi', { class: 'key' }, this.#parts[0], el('mark', {}, this.#parts[1]), this.#parts[2]);

  /** @param {string} key @param {string} label @param {string} match a part of the label, or empty */
  update(key, label, match) {
    const start = match ? label.indexOf(match) : label.length;
    const end = start + match.length;
    const parts = [label.slice(0, start), label.slice(start, end), label.slice(end)];
    for (const [at, part] of this.#parts.entries()) setText(part, parts[at]);
    setAttribute(this.element, 'title', label === key ? null : key);
    return this.element;
  }
}

export class NameCell {
  #labels = [new Label(), new Label()];
  element = el('span', { class: 'name' });
  /** The name as it is read aloud, without shortening. */
  whole = '';

  /**
   * @param {ListedKey} key @param {Now} now @param {boolean} [marksMatch] whether the key is a search result
   * @param {{all: string, part: string}} [bytes] those that tell it from a key that looks the same
   */
  update({ row, labels, matches }, { report, words }, marksMatch = false, bytes) {
    const none = words.text(report.keys.counted ? 'table.otherKeys' : 'keys.none');
    /** @param {string | null} key @param {number} side */
    const label = (key, side) => {
      if (key === null) return el('em', { class: 'nokey' }, none);
      const match = (marksMatch && matches[side]) || '';
      return key === '' ? keyNode(key) : this.#labels[side].update(key, labels[side] ?? key, match);
    };
    const keyB = row.keyB === row.key ? null : row.keyB;
    this.whole = [row.key === '' ? '""' : (row.key ?? none), keyB, bytes?.part].filter(Boolean).join(' ');
    const first = label(row.key, 0);
    const name = keyB === null ? first : el('span', { class: 'twokeys' }, first, ' · ', label(keyB, 1));
    const parts = bytes ? [name, ' ', el('small', { title: bytes.all }, bytes.part)] : [name];
    if (this.element.firstChild !== name || this.element.childNodes.length !== parts.length || bytes)
      this.element.replaceChildren(...parts);
    this.element.classList.toggle('with-bytes', Boolean(bytes));
  }
}

/** The key's partition, consumer or slot on each side, and whether they match. */
export class PlaceCells {
  #places = [el('b'), el('b')];
  #icon = el('span', { class: 'icon' });
  /** The signs that it has shown. Hiding one takes a third of the time of replacing it. @type {Map<string, SVGElement>} */
  #signs = new Map();
  #parent;

  /** @param {HTMLElement} parent the element that they are the last children of */
  constructor(parent) {
    this.#parent = parent;
  }

  /** @param {ListedKey | null} key @param {Columns} columns @param {Now} now */
  update(key, columns, now) {
    const { places, sign: outcome } = placesOf(key, columns, now);
    const cells = [this.#places[0], this.#icon, this.#places[1]];
    const shown = [0, 1, cells.length][places.length];
    for (const [at, cell] of cells.entries()) {
      if (at >= shown) cell.remove();
      else if (!cell.parentNode) this.#parent.append(cell);
    }
    for (const [side, { text, isUncertain }] of places.entries()) {
      setText(this.#places[side], text);
      setAttribute(this.#places[side], 'data-uncertain', isUncertain);
    }
    if (outcome && !this.#signs.has(outcome)) this.#signs.set(outcome, this.#icon.appendChild(sign(outcome)));
    for (const [name, { style }] of this.#signs) style.visibility = name === outcome ? '' : 'hidden';
  }
}

/** @param {ListedKey | null} key @param {Columns} columns @param {Now} now */
function placesOf(key, columns, { words }) {
  if (!key) return { places: [], sign: '', answer: '' };
  const { at, matches } = columns.of(key);
  // Beside ids, a Redis key has only one slot.
  const places = columns.heads.slice(0, at.length || undefined).map((_, side) => {
    const instead = columns.instead?.(key.row, side);
    return { text: instead || String(at[side] ?? '–'), isUncertain: Boolean(instead) };
  });
  if (places.length === 1 || !columns.isJudged || places.some(({ text }) => text === '?'))
    return { places, sign: '', answer: '' };
  const outcome = matches === null ? 0 : matches ? 1 : 2;
  return { places, sign: ['random', 'on', 'off'][outcome], answer: words.text(columns.answers[outcome]) };
}

/** Where a key goes, as it is read aloud. @param {ListedKey} key @param {Columns} columns @param {Now} now */
export function placeTexts(key, columns, now) {
  const { places, answer } = placesOf(key, columns, now);
  const unit = now.words.text(columns.unit);
  const named = places.map(({ text }, side) => `${places.length > 1 ? `${columns.heads[side]}: ` : ''}${unit} ${text}`);
  return [...named, answer].filter(Boolean);
}

export class Row {
  #name = new NameCell();
  #bar = el('span', { class: 'bar' });
  #weight = el('span', { class: 'weight' });
  element = el('li', { role: 'option' }, this.#name.element, this.#bar, this.#weight);
  #places = new PlaceCells(this.element);

  /** @param {ListedKey} key @param {import('./listbox.js').Source} source @param {{all: string, part: string}} [bytes] */
  update(key, { text, heaviest, hasBars, hasShares, columns, now }, bytes) {
    const { row } = key;
    const weight = !hasShares ? now.words.number(row.weight) : row.share === null ? '' : now.words.share(row.share, 1);
    this.#name.update(key, now, text !== '', bytes);
    if (hasBars) this.#bar.style.setProperty('--share', String(row.weight / (heaviest || 1)));
    setText(this.#weight, weight);
    this.#places.update(key, columns, now);
    const measure = weight && `${now.words.text(hasShares ? 'page.rows.share' : 'keys.weight')} ${weight}`;
    const spoken = [this.#name.whole, measure, ...placeTexts(key, columns, now)];
    setAttribute(this.element, 'aria-label', spoken.filter(Boolean).join(', '));
    setAttribute(this.element, 'data-id', row.id);
  }
}
