// Why a key that moves loses its order: a few of its records in the old and in the new partition, and how a consumer reads them.

import { el, sign } from '../ui/dom.js';
import { keyNode } from '../ui/said.js';

/** The records of the example: two are read, two wait in the old partition, three come after the change. */
const READ = 2;
const OLD = 4;
const ALL = [1, 2, 3, 4, 5, 6, 7];
/** As it may go where the new partition is read first. */
const LATE = [1, 2, 5, 6, 3, 4, 7];

/** Nothing where no key moves. @param {import('../element/now.js').Now} now */
export function brokenOrder({ report, words, controls }) {
  const { change } = report;
  const row = change?.held.keys.rows.find(({ a, b }) => a !== null && b !== null && a !== b);
  if (!change || !row || controls !== 'all') return null;
  const [key, from, to] = [row.key ?? '', String(row.a), String(row.b)];
  const { a: before, b: after } = change.held.settings;
  const records = (/** @type {number[]} */ numbers, /** @type {(n: number) => string} */ tone) => numbers.map((n) => el('i', { class: tone(n) }, String(n)));
  const place = (/** @type {string} */ partition, /** @type {string} */ id, /** @type {number[]} */ numbers, /** @type {string} */ side) =>
    el('div', { class: `spot ${side}` }, el('b', {}, partition), el('span', {}, words.text(`order.${id}`)), ...records(numbers, (n) => (n <= READ ? 'read' : '')));
  const reading = (/** @type {string} */ head, /** @type {number[]} */ numbers, /** @type {string} */ tone) =>
    el('div', { class: 'reading' }, el('span', {}, words.text(head)), ...records(numbers, (n) => (tone === 'off' && n > READ && n <= OLD ? 'off' : 'on')),
      el('em', { class: tone }, sign(tone), words.text(`order.${tone}`)));
  return el('div', { class: 'order' },
    el('h3', {}, words.text('order.title'), ' ', el('small', {}, words.text('order.of'), ' ', keyNode(key))),
    el('div', { role: 'img', 'aria-label': words.text('order.label', { key, from, to }) },
      place(from, 'old', ALL.slice(0, OLD), 'before'),
      place(to, 'new', ALL.slice(OLD), 'after'),
      el('p', { class: 'axis' }, el('b', {}, words.text('order.become', { from: before.partitions, to: after.partitions }))),
      el('p', {}, words.text('order.reads')),
      reading('order.atOnce', LATE, 'off'),
      reading('order.drained', ALL, 'on')));
}
