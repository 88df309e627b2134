// Which two of three or more topics the full page compares. A pair that differs moves to the front.

import { topicIndex, topicOf } from '../base/fields.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {Report['topics'][number]} TopicRow */
/**
 * @typedef {'open' | 'following' | 'chosen'} Pairing
 * `open`: both topics are still to be selected. `following`: topic A stays, and a topic that differs replaces a topic B that does not.
 * `chosen`: the user or the link selected the pair.
 */

/** With more topics to compare with topic A, each card stands for a class. */
export const MAX_CARDS = 3;
/** The panels whose answer is about the pair. */
const PANELS = ['mapping', 'alignment', 'records', 'trace'];

/** Whether three or more topics must all be co-partitioned. @param {Report} report */
export const joinsManyTopics = ({ topics, settings }) => topics.length > 0 && settings.join === 'keyed';

/** The topics besides one, in the order of their cards: by name, or else by class. @param {Report} report @param {string} id */
export function othersOf({ topics }, id) {
  const others = topics.filter((topic) => topic.id !== id);
  return others.length > MAX_CARDS ? others : others.sort((one, other) => one.name.localeCompare(other.name, 'en'));
}

/** Topics A and B. @param {Report} report */
const pairOf = ({ topics }) => ['a', 'b'].map((id) => /** @type {TopicRow} */ (topics.find((one) => one.id === id)));

/** Whether the report can tell which pair to show. @param {Report} report */
const isDecidable = ({ settings, missing, records, keys }) =>
  PANELS.includes(settings.panel) &&
  !records?.resize &&
  !keys.counted &&
  !missing.some((field) => topicOf(field) === field);

/**
 * The order of topics that puts a better pair first; `null` if the pair stays.
 * @param {Pairing} pairing @param {Report} report @returns {number[] | null} the old position of each topic
 */
export function betterOrder(pairing, report) {
  if (pairing === 'chosen' || !joinsManyTopics(report) || !isDecidable(report)) return null;
  const [a, b] = pairOf(report);
  const largest = report.topics.filter((topic) => topic.class === 0);
  const keepsA = pairing === 'following' || a.class === 0 || largest.length === 1;
  const first = keepsA ? a : b.class === 0 ? b : largest[0];
  const second = [a, b, ...othersOf(report, first.id)].find((topic) => topic.class !== first.class);
  if (!second || (first === a && second === b)) return null;
  const pair = [first, second].map(({ id }) => topicIndex(id));
  return [...pair, ...[...report.topics.keys()].filter((index) => !pair.includes(index))];
}

/** A choice lasts as long as it is the only reason to show the pair. @param {Pairing} pairing @param {Report} report @returns {Pairing} */
export function settledPairing(pairing, report) {
  if (!joinsManyTopics(report)) return 'open';
  if (!isDecidable(report) || betterOrder(pairing, report)) return pairing;
  return pairing === 'chosen' && betterOrder('following', report) ? 'chosen' : 'following';
}
