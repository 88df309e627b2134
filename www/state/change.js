// What each of the user's actions does to a scenario.

import { hasField, linkField, listOf, pickFields, topicIds, topicOf, valueOf, withoutFields } from '../base/fields.js';
import {
  BLANK,
  renewed,
  started,
  withTopics,
  withSpareTopicJoined,
  withUsedTopics,
  withoutSpareTopic,
  withoutTopics,
} from './own.js';
import * as scenarios from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */
/** @typedef {import('./scenario.js').Field} Field */
/**
 * @typedef {{type: 'edit', field: string, text: string, place?: string}
 *   | {type: 'append', text: string, place?: string}
 *   | {type: 'workload', id: string, keys: Uint8Array | null}
 *   | {type: 'rearrange', link: string, order: number[], pairing?: Scenario['pairing']}
 *   | {type: 'open', link: string, issue?: Scenario['issue'], figure?: Scenario['figure']}
 *   | {type: 'new'}
 *   | {type: 'ask', fields: Field[]}
 *   | {type: 'adopt', isForLoad?: boolean}
 *   | {type: 'keep-command', keys: Uint8Array}
 *   | {type: 'add', line: string, keys: string, isPlayground?: boolean}
 *   | {type: 'split', lines: string[], keys: string}
 *   | {type: 'weigh', keys: Uint8Array}
 *   | {type: 'describe', text: string, keys: Uint8Array | null, continues: boolean, isForLoad: boolean}
 *   | {type: 'type', keys: Uint8Array | string}
 *   | {type: 'paste-lines', lines: string, keys: string | null, isPlain?: boolean}
 *   | {type: 'paste-table', table: Uint8Array, key: string | null, format: string, hasRecords: boolean, counted?: string, isPlain?: boolean}
 *   | {type: 'paste-output', text: string, clientIds?: string}
 *   | {type: 'paste-recording', recording: Uint8Array, keepsKeys: boolean}
 *   | {type: 'records', topic: string, records: Uint8Array | null, name: string}} Change
 * `text` is encoded link fields, and `place` those that hold a replay at its current step and key.
 * `keep-command` makes the listed keys of a Redis command the user's own.
 * `split` replaces the newest typed line. `isPlain` means Kafka keys without weights, columns or partitions.
 * In `add`, `split` and `paste-lines`, `keys` is the current keys as text; `null` replaces them.
 * `describe` sets patterns and shares, and the literal keys if they change; it `continues` the latest undo step during a drag.
 * `isForLoad` drops a second topic that the user never set up, and `describe` then opens Load if one topic is left.
 * `counted` is the link in the header of a table of record counts.
 */

const { keyOf } = scenarios;

/** @param {Scenario} scenario @param {Uint8Array | string} keys */
const replaceKeys = (scenario, keys) =>
  scenarios.withKeys(
    scenarios.withoutRecords({ ...scenario, link: withoutFields(scenario.link, ['redis.linked']) }),
    keys,
  );

/** Fields that leave a replay's place alone. */
const NAVIGATION = ['panel', ...scenarios.PREFERENCES];

/** Lets a replay choose its own step again: the pinned key's lookup, or the first miss. @param {Scenario} scenario */
const rewound = (scenario) =>
  valueOf(scenarios.linkOf(scenario), scenarios.STEP) === ''
    ? scenario
    : scenarios.withLinkText(scenario, `${scenarios.STEP}=`);

/** Remembers that the user has set a field of an example. @param {Scenario} scenario @param {string} field @returns {Scenario} */
function marked(scenario, field) {
  const { example } = scenario;
  return { ...scenario, example: example && { ...example, edited: [...new Set([...example.edited, field])] } };
}

/** Another story or key starts a replay anew, and any other setting keeps its place. @param {Scenario} scenario @param {Extract<Change, {type: 'edit'}>} change */
function edit(scenario, { field, text, place }) {
  if (field === 'story' || field === 'pin') return scenarios.edited(rewound(scenario), field, text);
  const held = place && !NAVIGATION.includes(field) ? scenarios.withLinkText(scenario, place) : scenario;
  return marked(scenarios.edited(held, field, text), field);
}

/** The same for fields in link syntax. @param {Scenario} scenario @param {Extract<Change, {type: 'append'}>} change */
function append(scenario, { text, place }) {
  const held = place ? scenarios.withLinkText(scenario, place) : scenario;
  const startsAnew = ['story', 'pin'].some((field) => valueOf(text, field) !== '');
  const next = scenarios.withLinkText(startsAnew ? rewound(scenario) : held, text);
  return hasField(text, ['topics']) ? marked(next, 'topics') : next;
}

/** Appends lines to a text, whose last line may lack its end. @param {string} text @param {string} lines */
const followedBy = (text, lines) => (text === '' || text.endsWith('\n') ? text : `${text}\n`) + lines;

/** A typed key is pinned among the keys of an example or an author. @param {Scenario} scenario @param {string} line @param {string} keys */
function add(scenario, line, keys, isPlayground = false) {
  const next = {
    ...scenarios.withKeys(scenario, followedBy(keys, `${line}\n`)),
    typed: [line, ...scenario.typed],
  };
  return scenario.example || isPlayground ? scenarios.withLinkText(rewound(next), linkField('pin', keyOf(line))) : next;
}

/** Keeps the lines that were typed one by one in step with a change of all keys. @param {Scenario} scenario @returns {Scenario} */
function withEditedLines(scenario) {
  if (scenario.typed.length === 0) return scenario;
  const lines = new TextDecoder()
    .decode(scenarios.typedKeys(scenario) ?? undefined)
    .split('\n')
    .reverse();
  const keys = new Set(scenario.typed.map(keyOf));
  return { ...scenario, typed: lines.filter((line) => keys.delete(keyOf(line))) };
}

/** @param {string[]} lines */
const textOf = (lines) => lines.map((line) => `${line}\n`).join('');

/** @param {Scenario} scenario @param {Extract<Change, {type: 'split'}>} change */
function split(scenario, { lines, keys }) {
  const [list, ...typed] = scenario.typed;
  const others = keys
    .split('\n')
    .filter((line) => line !== list)
    .join('\n');
  return lines.reduce((next, line, index) => add(next, line, followedBy(others, textOf(lines.slice(0, index)))), {
    ...scenario,
    typed,
  });
}

/** @param {Scenario} scenario @param {Extract<Change, {type: 'describe'}>} change */
function describe(scenario, { text, keys, isForLoad }) {
  // Without its last pattern, a link that has no rows would fall back to the example's keys.
  const link = scenarios.linkOf(scenario);
  const hasOnlyPatterns = hasField(link, ['patterns']) && !hasField(link, ['rows']) && !scenario.data.rows;
  const next = keys || hasOnlyPatterns ? scenarios.withKeys(scenario, keys ?? '') : scenario;
  const described = { ...scenarios.withLinkText(isForLoad ? withoutSpareTopic(next) : next, text), typed: [] };
  const opensLoad = isForLoad && valueOf(scenarios.linkOf(described), 'topics') === '1';
  return opensLoad ? scenarios.withFields(described, [['panel', 'load']]) : described;
}

/** An example gives way, but its Redis command stays with its settings. @param {Scenario} scenario @param {Uint8Array} keys */
function keepCommand(scenario, keys) {
  if (!scenario.example) return scenarios.withKeys(scenario, keys);
  const isKept = (/** @type {string} */ field) => field.startsWith('redis.') && field !== 'redis.keys';
  const own = withTopics(scenario);
  const link = [own.link, ...pickFields(scenario.link, isKept)].join('&');
  const drafts = scenario.drafts.filter(([field]) => isKept(field));
  return scenarios.withKeys(scenarios.withFields({ ...own, link }, drafts), keys);
}

/** The scenario that imported keys go into. @param {Scenario} scenario @param {{isPlain?: boolean, hasRecords?: boolean, counted?: string}} change */
function importing(scenario, { isPlain, hasRecords, counted }) {
  if (isPlain) return withTopics(scenario);
  return hasRecords || counted ? withoutTopics(scenario) : withUsedTopics(scenario);
}

/** Of an example's keys, only the typed ones stay. @param {Scenario} scenario @param {Omit<Extract<Change, {type: 'paste-lines'}>, 'type'>} change */
function pasteLines(scenario, change) {
  const [next, { example, typed }] = [importing(scenario, change), scenario];
  if (change.keys === null) return replaceKeys(scenarios.withoutDescription(next), change.lines);
  const keys = example ? textOf([...typed].reverse()) : change.keys;
  return { ...scenarios.withKeys(next, followedBy(keys, change.lines)), typed };
}

/** @param {Scenario} scenario @param {Extract<Change, {type: 'paste-table'}>} change */
function pasteTable(scenario, { table, key, format, hasRecords, counted }) {
  // Records may be another topic's, so those of the first file stay.
  const next = hasRecords ? scenarios.withKeys(scenario, table) : replaceKeys(scenario, table);
  const link = scenarios.linkOf(scenario);
  const topics = valueOf(link, 'topics') === '1' ? ['a'] : new Set(['a', 'b', ...topicIds(link)]);
  /** @type {Field[]} */
  const fields = [];
  for (const id of topics) {
    if (key !== null) fields.push([`${id}.key`, key]);
    // Binary keys are imported as hex or base64, which does not suit the next file.
    const wasBinary = ['hex', 'base64'].includes(valueOf(link, `${id}.format`)) && !scenarios.typedKeys(scenario);
    if (format || wasBinary) fields.push([`${id}.format`, format || 'text']);
  }
  // Record counts by partition come with both topics' settings.
  if (counted) {
    fields.push(['topics', valueOf(counted, 'topics') === '1' ? '1' : '2']);
    const assumed = listOf(link, 'assumed').filter((field) => !['a', 'b'].includes(topicOf(field)));
    fields.push(['assumed', assumed.join()]);
  }
  return scenarios.withFields(next, fields);
}

/** Without keys of its own, a scenario lists those of its recording. @param {Scenario} scenario @param {Extract<Change, {type: 'paste-recording'}>} change */
function pasteRecording(scenario, { recording, keepsKeys }) {
  const next = keepsKeys ? scenario : replaceKeys(scenarios.withoutDescription(withUsedTopics(scenario)), '');
  const fields = 'panel=redis&redis.keys=literal&redis.tags=on&redis.part=&redis.families=';
  return { ...scenarios.withLinkText(next, fields), data: { ...next.data, recording } };
}

/** @param {Scenario} scenario @param {Change} change @returns {Scenario} */
function applied(scenario, change) {
  switch (change.type) {
    case 'edit':
      return edit(scenario, change);
    case 'append':
      return append(scenario, change);
    case 'workload':
      return scenarios.withWorkload(scenario, change.id, change.keys);
    case 'rearrange':
      return { ...scenarios.rearranged(scenario, change.link, change.order), pairing: change.pairing ?? 'chosen' };
    case 'open': {
      const { link, issue = null, figure = null } = change;
      return scenarios.withPreferencesOf({ ...scenarios.fromLink(link), issue, figure }, scenario);
    }
    case 'new':
      return renewed(scenario);
    case 'ask':
      return scenarios.withFields(started(BLANK, scenario), change.fields);
    case 'adopt':
      return pasteLines(scenario, { lines: '', keys: '', isPlain: !change.isForLoad });
    case 'keep-command':
      return keepCommand(scenario, change.keys);
    case 'split':
      return split(scenario, change);
    case 'add':
      return add(scenario, change.line, change.keys, change.isPlayground);
    case 'weigh':
      return scenarios.withKeys(scenario, change.keys);
    case 'describe':
      return describe(scenario, change);
    case 'type':
      return replaceKeys(scenario, change.keys);
    case 'paste-lines':
      return pasteLines(scenario, change);
    case 'paste-table':
      return pasteTable(scenarios.withoutDescription(importing(scenario, change)), change);
    case 'paste-recording':
      return pasteRecording(scenario, change);
    case 'paste-output':
      return {
        ...scenarios.withLinkText(withoutTopics(scenario), change.text),
        pairing: 'open',
        clientIds: (scenario.clientIds ?? '') + (change.clientIds ?? ''),
      };
    case 'records': {
      const { topic: side, records, name } = change;
      const next = scenarios.withRecords(scenario, side, records);
      return records && (side === 'a' || side === 'b') ? { ...next, detect: { side, name } } : next;
    }
  }
}

/** The changes that keep `typed` right themselves. A workload only sets the keys aside. */
const KEEPS_TYPED = ['add', 'split', 'adopt', 'workload'];

/** Typed keys join the spare topic. Once the user sets the join, that topic is in use. @param {Scenario} scenario @param {Change} change @returns {Scenario} */
function prepared(scenario, change) {
  const setsJoin =
    change.type === 'edit' ? change.field === 'join' : change.type === 'append' && hasField(change.text, ['join']);
  if (setsJoin && scenario.hasSpareTopic) return { ...scenario, hasSpareTopic: false };
  const addsPlainKeys = ['add', 'type'].includes(change.type) || (change.type === 'paste-lines' && change.isPlain);
  return addsPlainKeys ? withSpareTopicJoined(scenario) : scenario;
}

/** @param {Scenario} scenario @param {Change} change @returns {Scenario} */
export function changed(scenario, change) {
  const next = applied(prepared(scenario, change), change);
  return next.data === scenario.data || KEEPS_TYPED.includes(change.type) ? next : withEditedLines(next);
}
