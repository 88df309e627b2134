// The steps of a replay as a row of cells, which also show the output of each.

import { el, sign } from '../ui/dom.js';
import { keyNode } from '../ui/said.js';
import { eventOf } from './timing.js';

/** @typedef {import('../pkg/copartition.js').RecordsReport} Records */
/** @typedef {import('../base/words.js').Words} Words */

const SIGNS = { hit: 'on', newest: 'on', luck: 'luck', miss: 'off', stale: 'off' };
/** For a replay that does not model the scenario's join. */
const PLAIN_SIGNS = { hit: 'neutral', newest: 'on', luck: 'neutral', miss: 'none', stale: 'off' };

/** The sign of a step's outcome; empty if it has none. @param {Records} records @param {number} step @param {boolean} isPlain */
function signOf(records, step, isPlain) {
  const outcome = eventOf(records, step)?.outcome;
  return outcome ? (isPlain ? PLAIN_SIGNS : SIGNS)[outcome] : '';
}

/** In pixels: a key's character, the cell of the values, and what a cell needs beside its key; see records.css. */
const KEY_CHARACTER = 7.25;
const VALUES_WIDTH = 66;
const CELL_FRAME = 9;

/** @typedef {{width: number, labelOf: (key: string, columns: number) => string | undefined}} Room the row's width, and the engine's labels */

/** A key without room for a legible label leaves its cell the step's number. @param {Records} records @param {string} key @param {number} step @param {Room} room */
function lookupName({ steps }, key, step, { width, labelOf }) {
  const cell = Math.min(width / steps, (width - VALUES_WIDTH) / Math.max(steps - 1, 1));
  const label = key === '' ? key : labelOf(key, Math.max(Math.floor((cell - CELL_FRAME) / KEY_CHARACTER), 0));
  return label === undefined ? String(step) : keyNode(label);
}

/** A step's name, and its output. @param {Records} records @param {Records['events'][number]} event @param {Words} words @param {Room} room */
function textsOf(records, { kind, key, value, step }, words, room) {
  const { events, counts } = records;
  const values = events.filter((event) => event.kind === 'value').length;
  if (kind === 'value') return [words.text('records.values', { n: values }, values), ''];
  if (kind === 'lookup')
    return [key === null ? words.text('keys.none') : lookupName(records, key, step, room), String(value)];
  const output = { backlog: '', resize: counts.join(' → '), send: `v${value}`, read: `v${value}` };
  return [words.text(`records.event.${kind}`), output[kind]];
}

/** The slider is the keyboard's way to the same steps, so the cells are no tab stops. @param {Records} records @param {number} time in steps @param {Words} words @param {Room} room @param {boolean} isPlain */
export const cells = (records, time, words, room, isPlain) =>
  records.events
    .filter((event) => event === eventOf(records, event.step))
    .map((event) => {
      const { step, outcome } = event;
      const [name, output] = textsOf(records, event, words, room);
      const isPlayed = step <= time;
      const mark = isPlayed ? signOf(records, step, isPlain) : '';
      const result = mark && el('span', { class: 'hidden' }, words.text(`records.outcome.${outcome}`));
      const title = event.kind === 'lookup' ? event.key : null;
      const attributes = { title, 'data-step': step, 'data-played': isPlayed, 'data-sign': mark };
      return el(
        'button',
        { type: 'button', tabindex: -1, 'aria-current': step === records.step && 'step', ...attributes },
        el('span', {}, name),
        el('b', {}, isPlayed ? output : '', result, mark && sign(mark)),
      );
    });
