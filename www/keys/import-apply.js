// Gives the scenario the keys or records of an import.

import { REJECTED, bytesOf, hasField } from '../base/fields.js';
import { addTopic, selectTopic, topicsOf } from '../panels/topic-order.js';

/** @typedef {import('../element/actions.js').Actions} Actions */
/** @typedef {import('./import.js').Import} Import */
/** @typedef {Import & {shape: import('./read.js').Shape, table: import('./read.js').Table}} Read */

/** @param {Actions} actions */
export function topicsIn(actions) {
  const report = actions.report();
  return report ? topicsOf(report) : [];
}

/** A panel that the host page has set stays. @param {Actions} actions @param {string} panel */
function open(actions, panel) {
  if (!actions.hasPanelAttribute()) actions.edit('panel', panel);
}

/** @param {Read} next @returns {import('../state/decide.js').Input} */
function classified({ name, isRedis, extra, shape: { columns, header, proposal }, table }) {
  const counted = columns[0].name.startsWith('v1:') ? columns[0].name : '';
  const [isWeighted, isGuessed] = [typeof proposal.weight === 'number', table.isKeyGuessed && !counted];
  const facts = { isFile: name !== '', isScan: isRedis, isGuessed, format: table.keyFormat };
  if (table.seen || counted) return { ...facts, kind: 'records', counted };
  const isTable = columns.length > (isWeighted && !header ? 2 : 1) || extra?.length || table.candidates.length;
  return { ...facts, kind: isTable ? 'table' : 'list', isWeighted };
}

/** @param {Actions} actions */
const hasRejected = (actions) => hasField(actions.current().report.link, [REJECTED]);

/** Applies pasted text as typed lines. @param {Actions} actions @param {Read} next @param {string} text */
export function applyLines(actions, next, text) {
  const bytes = bytesOf(text.replace(/\r\n?/g, '\n').replace(/\n?$/, '\n'));
  const hadRejected = hasRejected(actions);
  const joined = actions.take({ ...classified(next), kind: 'list', isGuessed: false, bytes, asked: next.asked });
  Object.assign(next, { joined, hadRejected, key: '', previous: actions.report() });
}

/** @param {Actions} actions @param {Read} next @param {Uint8Array} bytes its table, with the candidates that are counted @param {boolean} hasCandidates */
export function applyTable(actions, next, bytes, hasCandidates) {
  const { shape, joined: earlier, hadRejected = hasRejected(actions) } = next;
  const [place] = shape.proposal.columns;
  // A topic without a key column uses the first.
  const key = next.extra?.some((other) => other < place) ? shape.columns[place].name || String(place + 1) : '';
  const [previous, isOwn, isReread] = [actions.current().report, !actions.isExample(), next.key !== undefined];
  const column = key === next.key && !hasCandidates ? null : key;
  const asked = isReread ? (earlier ? 'add' : 'replace') : next.asked;
  const joined = actions.take({ ...classified(next), bytes, column, isReread, hadRejected, asked }, { earlier });
  Object.assign(next, { joined, hadRejected, key, previous, fingerprint: undefined });
  // An example gives way to one topic. A second sample may be another topic's or belong with the first, so the user is asked.
  const topic = !isOwn ? 'a' : (next.topic?.id ?? (previous?.evidence.a ? null : 'a'));
  if (topic) assignRecords(actions, next, topic);
}

/** Gives a topic the records. @param {Actions} actions @param {Import} current @param {string} id */
export function assignRecords(actions, current, id) {
  const { send, report } = actions;
  const topic = topicsIn(actions).find((one) => one.id === id);
  if (!current.table?.seen || !topic) return;
  if (current.topic && current.topic.id !== id)
    send({ type: 'records', topic: current.topic.id, records: null, name: '' }, 'seen');
  // Only the compared pair is shown.
  const side = id === 'a' ? 'a' : 'b';
  if (id !== side) selectTopic(actions, id, side);
  send({ type: 'records', topic: side, records: current.table.seen, name: current.topicName ?? '' }, 'seen');
  // A sample explains the observed hot partition, which Load shows.
  const { observed, settings } = report() ?? {};
  const isHot = observed?.findings.some(({ id }) =>
    ['hot-partition', 'one-partition', 'empty-partitions'].includes(id),
  );
  open(actions, isHot && !settings?.exampleKeys ? 'load' : 'producer');
  current.topic = { id: side, name: topic.name };
  current.earlier = undefined;
}

/** Gives the records a second topic. @param {Actions} actions @param {Import | null} current */
export function assignToNewTopic(actions, current) {
  addTopic(actions, 'none');
  if (!current?.table?.seen) return;
  const name = current.topicName ?? '';
  actions.send({ type: 'records', topic: 'b', records: current.table.seen, name }, 'seen');
  open(actions, 'producer');
  Object.assign(current, { topic: { id: 'b', name }, earlier: undefined });
}
