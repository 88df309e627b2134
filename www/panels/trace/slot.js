// From a Redis key to its slot: the hash tag, CRC16 byte by byte, and the low 14 bits.

import { el, sign } from '../../ui/dom.js';
import {
  bits,
  byteCells,
  byteLines,
  flipCount,
  flipLegend,
  flippedBits,
  hex,
  hexByte,
  letter,
  needle,
  part,
  stepRow,
} from './marks.js';
import { keyNode } from '../../ui/said.js';

/** @typedef {import('../../element/now.js').Now} Now */
/** @typedef {import('../../base/words.js').Words} Words */
/** @typedef {import('../../pkg/copartition.js').SlotTrace} SlotTrace */
/** @typedef {import('../../pkg/copartition.js').SlotKey} SlotKey */
/** @typedef {import('../../pkg/copartition.js').HashState} HashState */

const [WIDTH, SLOT_BITS, SLOTS] = [16, 14, 16384];
/** The most lines of CRC16 states, in the page and in a captioned figure. */
const [MAX_LINES, MAX_DENSE_LINES] = [13, 6];
/** The ranges of a more fragmented cluster are too narrow to draw. */
const MAX_RANGES = 64;

/** The key's bytes; those outside its hash tag are faint. @param {SlotKey} key @param {number} max cells @param {Words} words */
function keyCells({ before, hashed, after }, max, words) {
  if (before.length === 0) return byteCells(hashed, max, words);
  const [maxBefore, maxAfter] = [8, 5];
  const [start, end] = [before, after].map(({ bytes }) => bytes.map(letter));
  const ignored = (/** @type {string[]} */ letters) => letters.map((text) => part('ignored-byte', text));
  return [
    ...ignored(start.length > maxBefore ? ['…', ...start.slice(1 - maxBefore)] : start),
    ...byteCells(hashed, max / 2, words),
    ...ignored(end.length > maxAfter ? [...end.slice(0, maxAfter - 1), '…'] : end),
  ];
}

/** A line for the start and for each byte; the middle of a long key is folded. @param {HashState[]} states @param {number} max */
function crcLines(states, max) {
  const line = (/** @type {HashState} */ { bytes, value }) =>
    part(
      'crc-line',
      el('code', {}, ...bytes.flatMap((byte) => [el('b', {}, letter(byte)), ` ${hexByte(byte)}`])),
      bits(value, WIDTH),
      el('code', {}, hex(value, WIDTH)),
    );
  const lines = states.map(line);
  return lines.length > max ? [...lines.slice(0, max - 2), part('crc-gap', '⋮'), ...lines.slice(-1)] : lines;
}

/** The masters' slot ranges, with both keys' slots. @param {SlotTrace} trace @param {Now} now */
function slotLine({ traced, compared }, { report, words }) {
  const all = report.redis.masters.flatMap(({ master, ranges }) => ranges.map((range) => ({ master, range })));
  const ranges = (all.length > MAX_RANGES ? [] : all).map(({ master, range: [first, last] }) => {
    const range = part('slot-range', part('', words.text('redis.nodeN', { n: String(master) })));
    range.title = `${first}–${last}`;
    range.style.left = `${(first / SLOTS) * 100}%`;
    range.style.width = `${((last + 1 - first) / SLOTS) * 100}%`;
    return range;
  });
  const line = part('number-line', ...ranges, needle(traced.slot, SLOTS));
  if (compared && compared.slot !== traced.slot) line.append(needle(compared.slot, SLOTS, true));
  line.ariaHidden = 'true';
  return line;
}

/** @param {SlotTrace} trace @param {Now} now */
export function slotFigure(trace, now) {
  const { traced, compared, states } = trace;
  const { words, captioned } = now;
  const [hash, slot] = states.slice(-2);
  const hasTag = traced.before.length > 0;
  const footer = part('hash-footer');
  if (compared)
    footer.append(
      compared.slot === traced.slot
        ? part('same-slot', sign('on'), `${words.text('trace.sameSlot')}: `, keyNode(compared.key))
        : flipLegend(compared.key, words),
    );
  return el(
    'div',
    { class: 'hash-steps to-slot', role: 'group', 'aria-label': words.text('trace.view.slot') },
    stepRow('tag', {
      name: words.text(hasTag ? 'trace.tag' : 'trace.noTag'),
      note: words.text(hasTag ? 'trace.tag.note' : 'trace.noTag.note'),
      drawing: byteLines(keyCells(traced, 14, words), keyCells(traced, 20, words)),
    }),
    stepRow('crc', {
      name: 'CRC16',
      note: words.text('trace.crc.note'),
      drawing: crcLines(states.slice(0, -2), captioned ? MAX_DENSE_LINES : MAX_LINES),
    }),
    stepRow('slot', {
      name: words.text('trace.modulo', { n: String(SLOTS) }),
      note: words.text('trace.low.note'),
      drawing: [bits(slot.value, WIDTH, WIDTH - SLOT_BITS), flippedBits(slot, WIDTH)],
      value: `${hash.value} → ${slot.value}`,
      other: compared ? `${hash.compared?.value} → ${compared.slot}` : '',
      remark: flipCount(slot.compared?.flipped, words),
    }),
    stepRow('master', {
      name: words.text('trace.slot'),
      note: words.text('trace.slot.note'),
      drawing: [slotLine(trace, now)],
      value: traced.master === null ? '–' : words.text('redis.nodeN', { n: String(traced.master) }),
    }),
    footer,
  );
}
