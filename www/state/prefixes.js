// Guesses whether typed keys are ids, which get prefixes in the Redis panel, or complete Redis keys.
// The prefixes are two key patterns, written in the undo step of the change that caused them.

import { valueOf } from '../base/fields.js';
import { ASSUMED_PATTERNS, READING, isBare } from '../base/prefixes.js';
import { partsOf } from './given.js';
import { COMMAND, linkOf, typedKeys, withFields, without } from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */

const PATTERNS = Object.entries(ASSUMED_PATTERNS);
/** A list of more bytes was not typed, and counts as a file. */
const MAX_TYPED = 20_000;

/** Whether the prefixes are neither the default nor the assumed pair. @param {string} link */
export function hasOtherPrefixes(link) {
  const isDefault = PATTERNS.every(([field]) => valueOf(link, field) === '');
  const isAssumed = PATTERNS.every(([field, pattern]) => valueOf(link, field) === pattern);
  return valueOf(link, 'redis.more') !== '' || !(isDefault || isAssumed);
}

/** @param {Scenario} scenario */
export const guessesReading = (scenario) => !scenario.edited.includes(READING) && !hasOtherPrefixes(linkOf(scenario));

/** What the keys are. `data` is a file or a generated workload. @param {Scenario} scenario */
function kindOfKeys(scenario) {
  const [link, typed, [, , rows]] = [linkOf(scenario), typedKeys(scenario), partsOf(scenario.data.rows)];
  if ((rows && (!typed || rows.length > MAX_TYPED)) || valueOf(link, 'workload') !== '') return 'data';
  const entries = (/** @type {string} */ field) => valueOf(link, field).split(';');
  const keys = [
    ...(typed ? new TextDecoder().decode(typed).split('\n') : entries('rows')),
    ...entries('shares'),
    ...entries('patterns').map((pattern) => pattern.replace(/<[^<>]*>/g, '1')),
  ]
    .map((line) => line.replace(/[,\t] *[\d.]+ *$/, ''))
    .filter(Boolean);
  return keys.length === 0 ? 'none' : keys.every(isBare) ? 'bare' : 'complete';
}

/**
 * The scenario after its keys or its panel changed. Only the Redis panel adds fields, so links about Kafka stay as they are.
 * @param {Scenario} before @param {Scenario} after @param {import('../base/capabilities.js').Capabilities} can @returns {Scenario}
 */
export function withGuessedReading(before, after, can) {
  if (!guessesReading(after)) return after;
  const [link, was, is] = [linkOf(after), kindOfKeys(before), kindOfKeys(after)];
  const reading = valueOf(link, READING);
  const isOpen = valueOf(link, 'panel') === 'redis' && reading === '';
  // Without `origin=own`, keys have prefixes by default, which a complete key suspends.
  if (valueOf(link, 'origin') !== 'own') {
    if (reading === 'literal') return was === 'complete' && is === 'bare' ? without(after, [READING]) : after;
    return isOpen && is === 'complete' && typedKeys(after) ? withFields(after, [[READING, 'literal']]) : after;
  }
  const isTyped = after.source === 'link' && (was === 'none' || reading === 'patterns' || can.authorKeys);
  const next = isTyped ? { ...after, source: /** @type {const} */ ('typed') } : after;
  if (reading === 'patterns' && ['bare', 'none'].includes(was) && is !== was && is !== 'bare')
    return without(next, [READING, ...Object.keys(ASSUMED_PATTERNS)]);
  const needsPrefixes = isOpen && next.source === 'typed' && is === 'bare' && valueOf(link, COMMAND) === '';
  return needsPrefixes ? withFields(next, [[READING, 'patterns'], ...PATTERNS]) : next;
}

/** The link field of the hash-tag switch, which depends on the reading. @param {Scenario} scenario */
function switchField(scenario) {
  const link = linkOf(scenario);
  const reading = valueOf(link, READING) || (valueOf(link, 'origin') === 'own' ? 'literal' : 'patterns');
  return reading === 'literal' ? 'redis.tags' : 'tags';
}

/** Keeps hash tags on when the keys get another reading. @param {Scenario} before @param {Scenario} after */
export function withTagsKept(before, after) {
  // The switch then showed the command's state.
  if (valueOf(linkOf(before), COMMAND) !== '') return after;
  const [from, to] = [before, after].map(switchField);
  const isOn = [before, after].every((scenario) => valueOf(linkOf(scenario), from) === 'on');
  return from !== to && isOn ? withFields(without(after, [from]), [[to, 'on']]) : after;
}
