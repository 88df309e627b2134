// The cells of one key in the list: its name, its weight, and where it goes.

import { shownIn } from '../base/pointer.js';
import { el, sign } from '../ui/dom.js';
import { keyNode } from '../ui/said.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').KeyRow} KeyRow */
/** @typedef {import('./places.js').Columns} Columns */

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

/** @param {KeyRow} row @param {Now} now @param {{all: string, part: string}} [bytes] those that tell it from a key that looks the same */
export function nameCell({ id, key: given, keyB }, { report, words }, bytes) {
  const renamed = report.redis.tagging?.renamed ? report.redis.rows.find((row) => row.id === id)?.keys[0] : undefined;
  const key = renamed ? renamed.before + renamed.hashed + renamed.after : given;
  const none = words.text(report.keys.counted ? 'table.otherKeys' : 'keys.none');
  const shown = (/** @type {string | null} */ key) =>
    key === null ? el('em', { class: 'nokey' }, none) : oneLine(key);
  const name = keyB === null ? shown(key) : el('span', { class: 'twokeys' }, shown(key), ' · ', shown(keyB));
  return el('span', { class: 'name' }, name, ...(bytes ? [' ', el('small', { title: bytes.all }, bytes.part)] : []));
}

/** @param {KeyRow} row @param {Now} now */
export function weightCells({ weight }, { report, words }) {
  const bar = el('span', { class: 'bar' });
  bar.style.setProperty('--share', String(weight / (shownIn(report).keys.rows[0].weight || 1)));
  return [bar, el('span', { class: 'weight' }, words.number(weight))];
}

/** The key's partition, consumer or slot on each side, and whether they match. @param {KeyRow} row @param {Columns} columns @param {Now} now */
export function placeCells(row, columns, { words }) {
  const { at, matches } = columns.of(row);
  const [a, b] = columns.heads.map((_, side) => {
    const instead = columns.instead?.(row, side);
    return el('b', { 'data-uncertain': Boolean(instead) }, instead || String(at[side] ?? '–'));
  });
  if (!b) return [a];
  const isJudged = columns.isJudged && ![a.textContent, b.textContent].includes('?');
  const outcome = matches === null ? 0 : matches ? 1 : 2;
  const icon = el('span', { class: 'icon' }, isJudged ? sign(['random', 'on', 'off'][outcome]) : '');
  return [a, icon, b, el('span', { class: 'hidden' }, isJudged ? words.text(columns.answers[outcome]) : '')];
}
