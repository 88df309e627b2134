// Gives typed ids their assumed prefixes in the page's Redis panel, and takes them away once a key is complete.
// The prefixes are two key patterns, written in the undo step of the change that caused them.

import { hasField, valueOf, withoutFields } from '../base/fields.js';
import { ASSUMED_PATTERNS, PLACEHOLDER, isBare } from '../base/prefixes.js';
import { partsOf } from './given.js';
import { COMMAND, keyOf, linkOf, typedKeys, withFields } from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */
/** @typedef {import('./change.js').Change} Change */

/** The link field that says whether keys are literal or go into patterns. */
const MODE = 'redis.keys';
const PATTERNS = Object.entries(ASSUMED_PATTERNS);
/** A list of more bytes was not typed, and counts as a file. */
const MAX_TYPED = 20_000;

/** What a scenario's keys are. `data` is a file or a generated workload. @param {Scenario} scenario */
function kindOfKeys(scenario) {
  const [link, typed, [, , rows]] = [linkOf(scenario), typedKeys(scenario), partsOf(scenario.data.rows)];
  if ((rows && (!typed || rows.length > MAX_TYPED)) || valueOf(link, 'workload') !== '') return 'data';
  const entries = (/** @type {string} */ field) => valueOf(link, field).split(';');
  const keys = [
    ...(typed ? new TextDecoder().decode(typed).split('\n') : entries('rows')),
    ...entries('shares'),
    ...entries('patterns').map((pattern) => pattern.replace(/<[^<>]*>/g, '1')),
  ]
    .map(keyOf)
    .filter(Boolean);
  return keys.length === 0 ? 'none' : keys.every(isBare) ? 'bare' : 'complete';
}

/** @param {Scenario} scenario @param {string[]} fields @returns {Scenario} */
const without = (scenario, fields) => ({
  ...scenario,
  link: withoutFields(scenario.link, fields),
  drafts: scenario.drafts.filter(([field]) => !fields.includes(field)),
});

/** Whether all keys after a change were typed in this page. @param {Scenario} before @param {Change} change */
function staysTyped(before, change) {
  if (['open', 'paste-table', 'paste-recording', 'keep-command'].includes(change.type)) return false;
  const replacesAll = ['new', 'ask'].includes(change.type) || (change.type === 'paste-lines' && change.keys === null);
  return before.hasTypedKeys || replacesAll || Boolean(before.example) || kindOfKeys(before) === 'none';
}

/** An example has patterns of its own, which a complete key suspends. @param {Scenario} before @param {Scenario} after */
function inExample(before, after) {
  const link = linkOf(after);
  const isComplete = (/** @type {Scenario} */ one) => typedKeys(one) !== null && kindOfKeys(one) === 'complete';
  if (valueOf(link, MODE) === 'literal')
    return isComplete(before) && !isComplete(after) ? without(after, [MODE]) : after;
  const isOpen = valueOf(link, 'panel') === 'redis' && !hasField(link, [MODE]);
  return isOpen && isComplete(after) ? withFields(after, [[MODE, 'literal']]) : after;
}

/** Only the Redis panel gets the fields, so links and results about Kafka stay as they are. @param {Scenario} scenario */
function prefixed(scenario) {
  const link = linkOf(scenario);
  const isOpen = valueOf(link, 'panel') === 'redis' && valueOf(link, COMMAND) === '' && !hasField(link, [MODE]);
  if (!isOpen || !scenario.hasTypedKeys || kindOfKeys(scenario) !== 'bare') return scenario;
  return withFields(scenario, [[MODE, 'patterns'], ...PATTERNS.filter(([field]) => !hasField(link, [field]))]);
}

/** Edited prefixes stay in the link, for when the keys are bare again. @param {Scenario} before @param {Scenario} after */
function unprefixed(before, after) {
  const link = linkOf(after);
  // A link has no record of what was typed.
  const hasPrefixes = before.hasTypedKeys || PATTERNS.every(([field]) => valueOf(link, field).endsWith(PLACEHOLDER));
  if (!hasPrefixes || kindOfKeys(before) !== 'bare' || kindOfKeys(after) === 'bare') return after;
  const unedited = PATTERNS.filter(([field, pattern]) => valueOf(link, field) === pattern).map(([field]) => field);
  // These keys had prefixes, so they get them back.
  return { ...without(after, [MODE, ...unedited]), hasTypedKeys: after.hasTypedKeys || kindOfKeys(after) !== 'data' };
}

/** The scenario after a change, with the key patterns that its keys call for. @param {Scenario} before @param {Scenario} changed @param {Change} change */
export function withPrefixes(before, changed, change) {
  if (changed.example) return inExample(before, changed);
  const [after, link] = [{ ...changed, hasTypedKeys: staysTyped(before, change) }, linkOf(changed)];
  if (change.type === 'open' || valueOf(link, 'origin') !== 'own') return after;
  return valueOf(link, MODE) === 'patterns' ? unprefixed(before, after) : prefixed(after);
}
