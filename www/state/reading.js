// When a scenario takes the reading `auto`, under which the engine tells ids from Redis keys.

import { valueOf } from '../base/fields.js';
import { ASSUMED_PATTERNS, READING } from '../base/prefixes.js';
import { linkOf, withFields } from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */

/** The link field with the lines that keep their own reading beside a long list. */
export const TYPED = 'redis.typed';
const PATTERNS = Object.entries(ASSUMED_PATTERNS);

/** Whether a link puts every key into patterns other than the default or the assumed pair. @param {string} link */
export function appliesOtherPrefixes(link) {
  const isDefault = PATTERNS.every(([field]) => valueOf(link, field) === '');
  const isAssumed = PATTERNS.every(([field, pattern]) => valueOf(link, field) === pattern);
  const usual = valueOf(link, 'origin') === 'own' || valueOf(link, 'topics') === '1' ? 'literal' : 'patterns';
  const hasOthers = valueOf(link, 'redis.more') !== '' || !(isDefault || isAssumed);
  return hasOthers && (valueOf(link, READING) || usual) === 'patterns';
}

/** Whether the reading stays when keys are entered. @param {Scenario} scenario @param {boolean} areReplaced */
export function keepsReading(scenario, areReplaced) {
  const { edited, example } = scenario;
  const isAsTyped = valueOf(linkOf(scenario), READING) === 'literal' && (example?.linked.includes(READING) ?? true);
  return appliesOtherPrefixes(linkOf(scenario)) || (!areReplaced && (isAsTyped || edited.includes(READING)));
}

/** @param {Scenario} scenario */
const typedLines = (scenario) => valueOf(linkOf(scenario), TYPED).split('\n').filter(Boolean);

/** Lets more lines keep their own reading. @param {Scenario} scenario @param {string[]} lines */
export const withTyped = (scenario, lines) =>
  lines.length > 0
    ? withFields(scenario, [[TYPED, [...new Set([...typedLines(scenario), ...lines])].join('\n')]])
    : scenario;

/** The reading after the keys' text was edited. @param {Scenario} scenario @param {Uint8Array | string} keys */
export function withEditedKeys(scenario, keys) {
  const next = keepsReading(scenario, false) ? scenario : withFields(scenario, [[READING, 'auto']]);
  const typed = typedLines(scenario);
  if (typed.length === 0) return next;
  // A key that was deleted must not stay in the link.
  const lines = new Set((typeof keys === 'string' ? keys : new TextDecoder().decode(keys)).split('\n'));
  return withFields(next, [[TYPED, typed.filter((line) => lines.has(line)).join('\n')]]);
}

/** Ends a what-if that strips braces. Beside a chosen part, `off` only means "as typed". @param {Scenario} scenario */
export function withoutStripping(scenario) {
  const [tags, ...choices] = ['redis.tags', 'redis.part', 'redis.families'].map((field) =>
    valueOf(linkOf(scenario), field),
  );
  return tags === 'off' && choices.join('') === '' ? withFields(scenario, [['redis.tags', '']]) : scenario;
}

/** The same, if the keys that are entered have a brace. @param {Scenario} scenario @param {Uint8Array | string} keys as text, or as link fields */
export function withTypedBraces(scenario, keys) {
  const hasBrace = typeof keys === 'string' ? /\{|%7B/i.test(keys) : keys.includes('{'.charCodeAt(0));
  return hasBrace ? withoutStripping(scenario) : scenario;
}
