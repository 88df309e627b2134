// A key's route in brief: bytes, hash, division and partition. A step in which two topics differ is drawn for each.

import { badge, el } from '../../ui/dom.js';
import { sharesDividend } from './hash.js';
import { TOPICS, bits, byteCells, byteLines, division, part, partitionStrip, signStep, stepRow } from './marks.js';

/** @typedef {import('../../element/now.js').Now} Now */
/** @typedef {import('../../base/words.js').Words} Words */
/** @typedef {import('../../pkg/copartition.js').TraceReport} TraceReport */
/** @typedef {import('../../pkg/copartition.js').TraceSide} TraceSide */

/** @param {TraceSide} side @param {Words} words */
function bytesOf({ hashing, bytes, length }, words) {
  const input = hashing?.input ?? {
    bytes: bytes?.match(/../g)?.map((pair) => parseInt(pair, 16)) ?? [],
    length,
    text: '',
  };
  return input.length === 0 ? ['–'] : byteLines(byteCells(input, 10, words), byteCells(input, 16, words));
}

/** The number that is divided, and the bits that it is read from. @param {TraceSide} side @param {string} reduction @param {Words} words */
function hashOf({ hashing, hex, dividend }, reduction, words) {
  if (!hashing) return ['–'];
  const state = hashing.states.at(-1);
  const note = el('small', {}, reduction === 'mask' ? words.text('trace.masked') : signStep(reduction, hex));
  return [
    state ? bits(state.value, 32) : part('wide-hash', `0x${hex}`),
    part('route-number', dividend === null ? '' : words.number(dividend), note),
  ];
}

/** @param {TraceSide} side @param {number} count @param {Words} words */
function divisionOf(side, count, words) {
  const { hashing, partition, way } = side;
  if (!hashing) return part('route-sum', partition === null ? words.text(`way.${way}`) : division(side));
  if (hashing.quotient === null) return part('route-sum', division(side));
  return part(
    'route-sum',
    `${words.number(count)} × ${words.number(hashing.quotient)} + `,
    el('b', {}, String(partition)),
    el('small', {}, words.text('trace.remainder')),
  );
}

/** The last step, with its arrow above the key's partition. @param {HTMLElement} strip @param {number | null} partition @param {number} count @param {Words} words */
function partitionRow(strip, partition, count, words) {
  const row = stepRow('partition', { name: words.text('trace.partition'), note: `0–${count - 1}`, drawing: [strip] });
  if (partition !== null) row.style.setProperty('--target', `${((partition + 0.5) / count) * 100}%`);
  row.toggleAttribute('data-unplaced', partition === null);
  return row;
}

/** @param {TraceReport} trace @param {Now} now */
export function routeFigure(trace, { report: { settings }, said, words }) {
  const topics = TOPICS.slice(0, settings.topics).map((id, index) => ({
    id,
    side: trace[id],
    client: said.topics[index],
    name: settings[id].name,
    count: settings[id].partitions,
    key: (id === 'b' && trace.keyB) || trace.key,
  }));
  const scale = Math.max(...topics.map(({ count }) => count));
  /** @param {string} step @param {boolean} isForEach @param {(topic: (typeof topics)[number]) => Parameters<typeof stepRow>[1]} describe */
  const rows = (step, isForEach, describe) =>
    topics.slice(0, isForEach ? 2 : 1).map((topic) => {
      const row = stepRow(step, describe(topic));
      if (isForEach) row.querySelector('b')?.prepend(badge(topic.id.toUpperCase()), part('hidden', topic.name));
      return row;
    });
  const [first] = topics;
  const sum = (/** @type {typeof first} */ { side, count }) => divisionOf(side, count, words);
  const strip = (/** @type {typeof first} */ { side, count, key }) =>
    partitionStrip(count, [{ key, partition: side.partition }], scale);
  const divisor = (/** @type {typeof first} */ { side }) =>
    side.divisor === null ? '' : words.text('trace.divide.note', { n: side.divisor });
  const ends =
    topics.length === 1
      ? [
          stepRow('divide', { name: words.text('trace.divide'), note: divisor(first), drawing: [sum(first)] }),
          partitionRow(strip(first), first.side.partition, first.count, words),
        ]
      : topics.map((topic) => {
          const row = stepRow('topic', { name: topic.name, drawing: [sum(topic), strip(topic)] });
          row.querySelector('b')?.prepend(badge(topic.id.toUpperCase()));
          return row;
        });
  return el(
    'div',
    {
      class: 'route-steps',
      'data-forks': !sharesDividend(trace),
      role: 'group',
      'aria-label': words.text('table.trace', { key: trace.key }),
    },
    ...rows('bytes', trace.partsAt === 'bytes', ({ side, client }) => ({
      name: words.text('trace.bytes'),
      note: client.format,
      drawing: bytesOf(side, words),
    })),
    ...rows('hash', !sharesDividend(trace), ({ side, client }) => ({
      name: words.text('trace.hash'),
      note: side.hashing ? client.hash : '',
      drawing: hashOf(side, client.reduction, words),
    })),
    ...ends,
  );
}
