// Every state of a partitioner's hash, and beneath each the bits that the comparison key flips.

import { el } from '../../ui/dom.js';
import {
  TOPICS,
  bits,
  byteCell,
  byteCells,
  byteLines,
  division,
  flipCount,
  flipLegend,
  flippedBits,
  hex,
  hexByte,
  part,
  partitionStrip,
  signStep,
  stepRow,
} from './marks.js';

/** @typedef {import('../../element/now.js').Now} Now */
/** @typedef {import('../../base/words.js').Words} Words */
/** @typedef {import('../../pkg/copartition.js').TraceReport} TraceReport */
/** @typedef {import('../../pkg/copartition.js').HashTrace} HashTrace */
/** @typedef {import('../../pkg/copartition.js').HashState} HashState */

const WIDTH = 32;

/** Whether the hash has intermediate states. @param {HashTrace | null} [hashing] */
export const isUnfolded = (hashing) => hashing?.states[0]?.step === 'seed';

/** Whether both topics divide the same number. @param {TraceReport} trace */
export const sharesDividend = ({ partsAt }) => partsAt === null || partsAt === 'divisor' || partsAt === 'member';

/** Keeps only the first and the last block. @param {HashState[]} states */
const folded = (states) =>
  states.filter(({ step, number }, index) => step !== 'block' || number === 1 || states[index + 1].step !== 'block');

/** The bytes of a block or the tail, the word that they make, and those that differ. @param {HashState} state @param {Words} words */
function block({ step, number, bytes, word, compared }, words) {
  const name = step === 'tail' ? words.text('trace.tail') : words.text('trace.block', { n: number });
  const changes = (compared?.bytes ?? []).map((byte, index) =>
    byte === bytes[index] ? el('i') : el('i', { 'data-bit': 'flipped' }, hexByte(byte)),
  );
  return part(
    'byte-block',
    part('block-name', el('b', {}, number > 2 ? `… ${name}` : name), el('code', {}, hex(word, bytes.length * 8))),
    part('block-bytes', ...bytes.map(byteCell)),
    part('block-bytes', ...changes),
  );
}

/** @param {HashTrace} hashing @param {string} format @param {Words} words */
function bytesRow(hashing, format, words) {
  const { input, states, compared } = hashing;
  const row = { name: words.text('trace.bytes'), remark: flipCount(compared?.flipped, words) };
  if (!isUnfolded(hashing))
    return stepRow('bytes', {
      ...row,
      note: format,
      drawing: byteLines(byteCells(input, 12, words), byteCells(input, 16, words)),
    });
  const blocks = folded(states).filter(({ bytes }) => bytes.length > 0);
  return stepRow('blocks', {
    ...row,
    note: words.text('trace.bytes.note'),
    drawing: blocks.map((state) => block(state, words)),
  });
}

/** A step's name and note. @param {HashState} state @param {HashTrace} hashing @param {{hash: string, reduction: string}} client @param {Words} words */
function describe({ step, number: n }, hashing, { hash, reduction }, words) {
  switch (step) {
    case 'seed':
      return [words.text('trace.seed'), words.text('trace.seed.note', { n: hashing.input.length })];
    case 'block':
      return n > 2
        ? [words.text('trace.blocks', { n }), words.text('trace.blocks.note')]
        : [words.text('trace.block', { n }), words.text('trace.block.note')];
    case 'tail':
      return [words.text('trace.tail'), words.text('trace.tail.note')];
    case 'sign':
      return [words.text(reduction === 'mask' ? 'trace.mask' : 'trace.sign'), signStep(reduction, '')];
    default:
      return isUnfolded(hashing)
        ? [words.text('trace.mix'), words.text('trace.mix.note')]
        : [words.text('trace.hash'), hash];
  }
}

/** @param {TraceReport} trace @param {'a' | 'b'} topic @param {number} scale @param {Now} now */
function moduloRow(trace, topic, scale, { report: { settings }, words }) {
  const [side, { name, partitions }] = [trace[topic], settings[topic]];
  const compared = side.hashing?.compared;
  const keys = [{ key: (topic === 'b' && trace.keyB) || trace.key, partition: side.partition }];
  if (compared) keys.push({ key: compared.key, partition: compared.side.partition });
  const step = words.text('trace.modulo', { n: side.divisor ?? partitions });
  return stepRow('modulo', {
    ...(settings.topics === 1 ? { name: step, note: words.text('trace.modulo.note') } : { name, note: step }),
    drawing: [partitionStrip(partitions, keys, scale)],
    value: division(side),
    other: compared ? division(compared.side) : '',
  });
}

/** The topic whose hash is drawn: the first with murmur2, or else with a 32-bit hash. @param {TraceReport} trace */
export const drawnTopic = (trace) =>
  TOPICS.find((id) => isUnfolded(trace[id].hashing)) ?? TOPICS.find((id) => trace[id].hashing?.states.length);

/** `null` if no topic has a 32-bit hash. @param {TraceReport} trace @param {Now} now */
export function hashFigure(trace, now) {
  const {
    report: { settings },
    said,
    words,
  } = now;
  const topic = drawnTopic(trace);
  const hashing = topic && trace[topic].hashing;
  if (!topic || !hashing) return null;
  const client = said.topics[TOPICS.indexOf(topic)];
  const states = folded(hashing.states).map((state) => {
    const { step, value, compared } = state;
    const [name, note] = describe(state, hashing, client, words);
    // A captioned figure has no room for the footer's signed hash, which is the form of Kafka's test vectors.
    const isDecimal = step === 'sign' || (step === 'hash' && now.captioned && isUnfolded(hashing));
    const text = (/** @type {number} */ number) =>
      isDecimal ? String(step === 'hash' ? number | 0 : number) : hex(number, WIDTH);
    const cleared = step === 'sign' && client.reduction === 'mask' ? 1 : 0;
    return stepRow(step, {
      name,
      note,
      drawing: [bits(value, WIDTH, cleared), flippedBits(state, WIDTH)],
      value: text(value),
      other: compared ? text(compared.value) : '',
      remark: flipCount(compared?.flipped, words),
    });
  });
  const topics = settings.topics > 1 && sharesDividend(trace) ? TOPICS : [topic];
  const scale = Math.max(...topics.map((id) => settings[id].partitions));
  const title = words.text('trace.inTopic', { hash: client.hash, topic: settings[topic].name });
  const footer = part(
    'hash-footer',
    part('signed-hash', words.text('trace.signed', { n: String(trace[topic].signed) })),
  );
  if (hashing.compared) footer.append(flipLegend(hashing.compared.key, words));
  return el(
    'div',
    { class: 'hash-steps', role: 'group', 'aria-label': title },
    ...(sharesDividend(trace) ? [] : [part('hash-title', title)]),
    bytesRow(hashing, client.format, words),
    ...states,
    ...topics.map((id) => moduloRow(trace, id, scale, now)),
    footer,
  );
}
