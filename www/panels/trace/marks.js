// What the figures of Trace are made of: bits, bytes, partition strips, and the rows that hold them.

import { el } from '../../ui/dom.js';
import { keyNode, nodes } from '../../ui/said.js';

/** @typedef {import('../../base/words.js').Words} Words */
/** @typedef {import('../../pkg/copartition.js').HashState} HashState */
/** @typedef {import('../../pkg/copartition.js').KeyExcerpt} KeyExcerpt */
/** @typedef {import('../../pkg/copartition.js').TraceSide} TraceSide */
/** @typedef {(Node | string)[]} Content */

export const TOPICS = /** @type {const} */ (['a', 'b']);
/** With more partitions, a strip is a scale instead of numbered cells. */
const MAX_CELLS = 12;

/** @param {string} name its class @param {Content} content */
export const part = (name, ...content) => el('span', { class: name }, ...content);

/** @param {number} value @param {number} width in bits */
export const hex = (value, width) => `0x${value.toString(16).padStart(width / 4, '0')}`;

/** @param {number} byte */
export const hexByte = (byte) => hex(byte, 8).slice(2);

/** A byte's character if it is printable ASCII. @param {number} byte */
export const letter = (byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '·');

/** @param {KeyExcerpt} excerpt */
export const excerptText = ({ text, bytes, length }) => (length > bytes.length ? `${text}…` : text);

/** A partition, or a sign to see and a word to read for what has none. @param {number | null} partition @param {string} way @param {Words} words */
export const place = (partition, way, words) =>
  partition === null
    ? nodes([{ way, text: words.text(`way.${way}`), title: words.text(`way.${way}.title`) }])[0]
    : String(partition);

/** A sign step as programs write it, which is the same in every language. @param {string} reduction @param {string} digest */
export function signStep(reduction, digest) {
  /** @type {Record<string, string>} */
  const steps = {
    mask: '& 0x7fffffff',
    'mask-one-for-zero': '& 0x7fffffff, 0 → 1',
    unsigned: 'uint32',
    'remainder-then-abs': 'int32, |h % n|',
    'low-16-then-abs': 'int16, |h % n|',
    'low-16-floored': 'int16, h mod n',
    'big-integer': `${digest.length * 4} bit`,
    range: `${digest.length * 4} bit`,
  };
  return steps[reduction] ?? '|int32|';
}

/** The last step as a formula, as far as it is a division. @param {TraceSide} side */
export function division({ dividend, divisor, remainder, partition }) {
  if (divisor === null || remainder === null) return `→ ${partition}`;
  const formula = `${dividend ?? 'hash'} ${remainder < 0 ? '%' : 'mod'} ${divisor} = ${remainder}`;
  return remainder === partition ? formula : `${formula} → ${partition}`;
}

/** @param {number} value @param {number} width */
const digits = (value, width) => [...value.toString(2).padStart(width, '0')];

/** Hidden from assistive technology, since the same number is written beside it. @param {string} name @param {Node[]} cells */
const bitRow = (name, cells) => el('span', { class: name, 'aria-hidden': 'true' }, ...cells);

/** A number's bits, highest first. @param {number} value @param {number} width @param {number} [cleared] how many top bits a mask clears */
export const bits = (value, width, cleared = 0) =>
  bitRow(
    'bits',
    digits(value, width).map((digit, index) => el('i', { 'data-bit': index < cleared ? 'cleared' : digit }, digit)),
  );

/** Only the bits that differ for the comparison key. @param {HashState} state @param {number} width */
export function flippedBits({ value, compared }, width) {
  const own = digits(value, width);
  const cells = digits(compared?.value ?? value, width).map((digit, index) =>
    digit === own[index] ? el('i') : el('i', { 'data-bit': 'flipped' }, digit),
  );
  return bitRow('bits flips', cells);
}

/** @param {number | null | undefined} n @param {Words} words @returns {Content} */
export const flipCount = (n, words) =>
  typeof n === 'number' ? [part(n > 0 ? 'differs' : '', words.text('trace.flipped', { n }))] : [];

/** @param {number} byte */
export const byteCell = (byte) => part('byte', el('b', {}, letter(byte)), hexByte(byte));

/** @param {number} n @param {Words} words */
export const moreBytes = (n, words) => part('more-bytes', words.text('trace.moreBytes', { n }, n));

/** Bytes in the room of `max` cells. @param {KeyExcerpt} excerpt @param {number} max @param {Words} words */
export function byteCells({ bytes, length }, max, words) {
  if (length <= max) return bytes.map(byteCell);
  const cellsForCount = 3;
  const shown = bytes.slice(0, max - cellsForCount);
  return [...shown.map(byteCell), moreBytes(length - shown.length, words)];
}

/** A line of bytes in two lengths, of which the stylesheet shows one. @param {Content} narrow @param {Content} wide */
export const byteLines = (narrow, wide) => [part('byte-line if-narrow', ...narrow), part('byte-line if-wide', ...wide)];

/** A labelled position on a scale. @param {number} value @param {number} count @param {boolean} [isCompared] */
export function needle(value, count, isCompared = false) {
  const mark = el(
    'span',
    { class: 'needle', 'data-compared': isCompared, 'data-late': value > count / 2 },
    el('b', {}, String(value)),
  );
  mark.style.left = `${((value + 0.5) / count) * 100}%`;
  return mark;
}

/**
 * A topic's partitions, with those of the traced key and the comparison key marked.
 * @param {number} count @param {{key: string, partition: number | null}[]} keys
 * @param {number} [scale] the partition count that fills the width, so that equal numbers in two strips align
 */
export function partitionStrip(count, keys, scale = count) {
  const cell = (/** @type {number} */ number) => {
    const [own, other] = keys.map(({ partition }) => partition === number);
    const names = keys
      .filter(({ partition }) => partition === number)
      .slice(0, 1)
      .map(({ key }) => keyNode(key));
    return el('span', { 'data-traced': own, 'data-compared': other ?? false }, el('b', {}, String(number)), ...names);
  };
  const strip =
    scale > MAX_CELLS
      ? part(
          'number-line',
          ...keys.flatMap(({ partition }, index) => (partition === null ? [] : [needle(partition, scale, index > 0)])),
        )
      : part('partition-cells', ...Array.from({ length: count }, (_, number) => cell(number)));
  strip.ariaHidden = 'true';
  if (scale <= MAX_CELLS) strip.style.setProperty('--cells', String(scale));
  else strip.style.backgroundSize = `${(count / scale) * 100}%`;
  return strip;
}

/**
 * One step: its name, a drawing, its value for each key, and how they differ.
 * @param {string} step @param {{name: string, note?: string, drawing: Content, value?: string, other?: string, remark?: Content}} row
 */
export const stepRow = (step, { name, note = '', drawing, value, other, remark = [] }) =>
  el(
    'div',
    { class: 'hash-row', 'data-state': step },
    part('step-name', el('b', {}, name), el('small', {}, note)),
    part('step-drawing', ...drawing),
    ...(value === undefined
      ? []
      : [
          part(
            'step-value',
            el('code', {}, value),
            ...(other && other !== value ? [el('code', { class: 'differs' }, other)] : []),
          ),
        ]),
    ...(remark.length > 0 ? [part('step-remark', ...remark)] : []),
  );

/** The legend of the flipped bits. @param {string} key @param {Words} words */
export const flipLegend = (key, words) => part('flip-legend', words.text('trace.differs'), ' ', keyNode(key));
