// The steps as boxes: one path while both topics agree, and a fork at the first step that differs.

import { badge, el, sign } from '../../ui/dom.js';
import { keyNode } from '../../ui/said.js';
import { TOPICS, excerptText, hex, place, signStep } from './marks.js';

/** @typedef {import('../../element/now.js').Now} Now */
/** @typedef {import('../../pkg/copartition.js').TraceReport} TraceReport */
/** @typedef {import('../../pkg/copartition.js').TraceSide} TraceSide */
/** @typedef {import('../../pkg/copartition.js').SlotTrace} SlotTrace */

/** The key that is traced, or both where the topics are keyed in different ways. @param {TraceReport} trace */
const traced = ({ key, keyB }) => (keyB === null ? [keyNode(key)] : [keyNode(key), ' · ', keyNode(keyB)]);

/** Whether the paths part and meet again. @param {TraceReport} trace */
const lucky = ({ a, b, partsAt }) =>
  partsAt !== null && partsAt !== 'member' && a.partition !== null && a.partition === b.partition;

/** The bytes in pairs of hex digits, as far as they are shown. @param {TraceSide} side */
function bytesOf({ bytes, length }) {
  const pairs = bytes?.match(/../g)?.join(' ') ?? '';
  return length * 2 > (bytes?.length ?? 0) ? `${pairs} …` : pairs;
}

/** The steps of the drawing, by the value that may be the first to differ. */
const STEPS = /** @type {const} */ (['text', 'bytes', 'hash', 'sign', 'divisor', 'partition', 'member']);

/** One trunk of boxes while both topics agree, a fork at the first step that differs. @param {TraceReport} trace @param {Now} now */
export function forkedBoxes(trace, now) {
  const { report, words } = now;
  const fork =
    trace.partsAt === null ? STEPS.length : STEPS.indexOf(/** @type {typeof STEPS[number]} */ (trace.partsAt));
  const cells = STEPS.flatMap((step, at) => {
    const forked = at >= fork;
    const boxes = (forked ? TOPICS : /** @type {const} */ (['a'])).map((topic) => box(step, topic, trace, now));
    const name = words.text(`step.${step === 'hash' ? 'hashName' : step === 'sign' ? 'dividend' : step}`);
    const all = [
      ...(at === fork && fork > 0 ? [el('span', { class: 'fork', 'aria-hidden': 'true' })] : []),
      el('span', { class: 'head' }, name),
      ...boxes.map((box, side) =>
        el(
          'div',
          {
            class: `box ${forked ? `own ${TOPICS[side]}` : 'trunk'} at-${step}`,
            'data-first': at === fork,
            'data-lucky': lucky(trace),
            'data-none': box === null,
          },
          ...(at === fork ? [badge(side === 0 ? 'A' : 'B')] : []),
          ...(forked ? [el('span', { class: 'hidden' }, report.settings[TOPICS[side]].name)] : []),
          ...(box ?? []),
        ),
      ),
    ];
    for (const cell of all) cell.style.setProperty('--at', String(at + 1));
    return all;
  });
  return el(
    'div',
    { class: 'steps', role: 'group', 'aria-label': words.text('table.trace', { key: trace.key }) },
    ...cells,
  );
}

/**
 * The contents of a box: the value, and what explains it; `null` where a topic has no such step.
 * @param {typeof STEPS[number]} step @param {'a' | 'b'} topic @param {TraceReport} trace @param {Now} now
 * @returns {(Node | string)[] | null}
 */
function box(step, topic, trace, { report, said, words }) {
  const side = trace[topic];
  const { name, partitions } = report.settings[topic];
  const { hash, reduction, format } = said.topics[topic === 'a' ? 0 : 1];
  const value = (/** @type {string | number} */ text) => el('code', {}, String(text));
  const note = (/** @type {string} */ text) => el('span', { class: 'note' }, text);
  switch (step) {
    case 'text':
      return traced(trace);
    case 'bytes':
      return side.bytes === null
        ? null
        : [value(bytesOf(side) || '–'), note(words.text('step.lengthNote', { format, n: side.length }, side.length))];
    case 'hash':
      return side.hex === ''
        ? null
        : [value(side.signed ?? `0x${side.hex}`), note(side.signed === null ? hash : `0x${side.hex} · ${hash}`)];
    case 'sign':
      return side.hex === '' ? null : [value(side.dividend ?? `0x${side.hex}`), note(signStep(reduction, side.hex))];
    case 'divisor':
      // The width of a range is written as what it is.
      return side.hex === ''
        ? null
        : [value(`${reduction === 'range' ? '÷' : 'mod'} ${side.divisor ?? `2¹²⁸ ÷ ${partitions}`}`), note(name)];
    case 'member':
      return side.member === null ? null : [value(side.member)];
    default:
      return side.way === 'left-out'
        ? null
        : [place(side.partition, side.way, words), ...(lucky(trace) ? [sign('luck')] : [])];
  }
}

/** The steps to a Redis slot, which never fork. @param {SlotTrace} trace @param {Now} now */
export function slotBoxes({ traced, states }, { words }) {
  const steps = [
    ['text', words.text('step.text'), traced.key],
    ['bytes', words.text(traced.before.length > 0 ? 'trace.tag' : 'trace.noTag'), excerptText(traced.hashed)],
    ['hash', 'CRC16', hex(states.find(({ step }) => step === 'hash')?.value ?? 0, 16)],
    ['partition', words.text('trace.slot'), String(traced.slot)],
  ];
  const cells = steps.flatMap(([step, name, value], index) => {
    const column = [
      el('span', { class: 'head' }, name),
      el('div', { class: `box trunk at-${step}` }, el('code', {}, value)),
    ];
    for (const cell of column) cell.style.setProperty('--at', String(index + 1));
    return column;
  });
  return el('div', { class: 'steps' }, ...cells);
}
