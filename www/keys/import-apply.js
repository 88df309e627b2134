// Gives the scenario the keys or records of an import, and opens the panel that suits them.

import { isAssumed } from '../base/origin.js';
import { addTopic, selectTopic, topicsOf } from '../panels/topic-order.js';
import { isPlain } from './import.js';

/** @typedef {import('../element/actions.js').Actions} Actions */
/** @typedef {import('./import.js').Import} Import */
/** @typedef {Import & {shape: import('./read.js').Shape, table: import('./read.js').Table}} Read */

/** @param {Actions} actions */
export function topicsIn(actions) {
  const report = actions.report();
  return report ? topicsOf(report) : [];
}

/** A panel that the host page has set stays. @param {Actions} actions @param {string | null} panel */
function open(actions, panel) {
  if (panel && !actions.hasPanelAttribute()) actions.edit('panel', panel);
}

/**
 * The panel for keys that are about to be applied; `null` keeps the open one. A guessed key is shown in Load, where it can
 * be changed. So are weights and candidate keys, if they are the first keys of a single topic and no question has been chosen.
 * @param {Actions} actions @param {Read} next
 */
function panelFor(actions, { isRedis, key, extra, shape, table }) {
  const report = actions.report();
  const isReread = key !== undefined;
  if (!report || isReread) return null;
  if (isRedis) return 'redis';
  const { panel, topics, join } = report.settings;
  if (table.isKeyGuessed && panel !== 'redis') return 'load';
  const isSingle = topics === 1 || (topics === 2 && join === 'none' && isAssumed(report, 'b'));
  const isFirst = actions.isExample() || (report.keys.distinct === 0 && isSingle);
  const isAboutLoad = typeof shape.proposal.weight === 'number' || Boolean(extra?.length || table.candidates.length);
  return panel === 'mapping' && isFirst && isAboutLoad && !table.seen ? 'load' : null;
}

/** Applies pasted text as typed lines. @param {Actions} actions @param {Read} next @param {string} text @param {boolean} appends */
export function applyLines(actions, next, text, appends) {
  const lines = text.replace(/\r\n?/g, '\n').replace(/\n?$/, '\n');
  const panel = panelFor(actions, next);
  if (appends) actions.keepCommandKeys();
  const keys = appends ? actions.text() : null;
  actions.send({ type: 'paste-lines', lines, keys, isPlain: isPlain(next, next.shape) }, 'rows');
  open(actions, panel);
  Object.assign(next, { isLines: true, previous: actions.report() });
}

/** @param {Actions} actions @param {Read} next @param {Uint8Array} bytes its table, with the candidates that are counted @param {boolean} hasCandidates */
export function applyTable(actions, next, bytes, hasCandidates) {
  const { shape, table } = next;
  const [place] = shape.proposal.columns;
  // A topic without a key column uses the first.
  const key = next.extra?.some((other) => other < place) ? shape.columns[place].name || String(place + 1) : '';
  const [previous, isOwn, hasRecords] = [actions.report(), !actions.isExample(), table.seen !== undefined];
  const counted = shape.columns[0].name.startsWith('v1:') ? shape.columns[0].name : '';
  const panel = counted ? null : panelFor(actions, next);
  actions.send(
    {
      type: 'paste-table',
      table: bytes,
      key: key === next.key && !hasCandidates ? null : key,
      format: table.keyFormat,
      hasRecords,
      counted,
      isPlain: !hasRecords && !counted && isPlain(next, shape),
    },
    'rows',
  );
  open(actions, panel);
  Object.assign(next, { key, previous, fingerprint: undefined });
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
