// The cells of one key in the list: its name, its weight, and where it goes.

import { el, sign } from '../ui/dom.js';
import { keyNode } from '../ui/said.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').ListedKey} ListedKey */
/** @typedef {import('./places.js').Columns} Columns */

/** As the engine compares them: only ASCII letters have a case. @param {string} text */
const folded = (text) => text.replace(/[A-Z]/g, (letter) => letter.toLowerCase());

/** A key's label, with the text that was searched for marked. @param {string} key @param {string} label @param {string} text */
function labelNode(key, label, text) {
  const node = keyNode(label);
  if (label !== key) node.title = key;
  const start = text ? folded(label).indexOf(folded(text)) : -1;
  const end = start + text.length;
  if (start >= 0)
    node.replaceChildren(label.slice(0, start), el('mark', {}, label.slice(start, end)), label.slice(end));
  return node;
}

/**
 * @param {ListedKey} key @param {Now} now @param {string} [text] what was searched for
 * @param {{all: string, part: string}} [bytes] those that tell it from a key that looks the same
 */
export function nameCell({ row, labels }, { report, words }, text = '', bytes) {
  const none = words.text(report.keys.counted ? 'table.otherKeys' : 'keys.none');
  const [a, b] = [row.key, row.keyB].map((key, side) =>
    key === null ? el('em', { class: 'nokey' }, none) : labelNode(key, labels[side] ?? key, text),
  );
  const name = row.keyB === null ? a : el('span', { class: 'twokeys' }, a, ' · ', b);
  return el('span', { class: 'name' }, name, ...(bytes ? [' ', el('small', { title: bytes.all }, bytes.part)] : []));
}

/** A row as it is read aloud, if its key is shortened. @param {ListedKey} key @param {HTMLElement[]} cells those after the name */
export function wholeName({ row, labels }, cells) {
  const keys = [row.key, row.keyB];
  if (keys.every((key, side) => key === (labels[side] ?? null))) return null;
  return [...keys, ...cells.map(({ textContent }) => textContent)].filter(Boolean).join(' ');
}

/** @param {ListedKey} key @param {number} heaviest @param {Now} now */
export function weightCells({ row: { weight } }, heaviest, { words }) {
  const bar = el('span', { class: 'bar' });
  bar.style.setProperty('--share', String(weight / (heaviest || 1)));
  return [bar, el('span', { class: 'weight' }, words.number(weight))];
}

/** The key's partition, consumer or slot on each side, and whether they match. @param {ListedKey} key @param {Columns} columns @param {Now} now */
export function placeCells(key, columns, { words }) {
  const { at, matches } = columns.of(key);
  const [a, b] = columns.heads.map((_, side) => {
    const instead = columns.instead?.(key.row, side);
    return el('b', { 'data-uncertain': Boolean(instead) }, instead || String(at[side] ?? '–'));
  });
  if (!b) return [a];
  const isJudged = columns.isJudged && ![a.textContent, b.textContent].includes('?');
  const outcome = matches === null ? 0 : matches ? 1 : 2;
  const icon = el('span', { class: 'icon' }, isJudged ? sign(['random', 'on', 'off'][outcome]) : '');
  return [a, icon, b, el('span', { class: 'hidden' }, isJudged ? words.text(columns.answers[outcome]) : '')];
}
