// A scenario as one immutable value, and the changes that can be made to it. No function here touches the DOM or the engine.

import {
  DESCRIPTION,
  KEY_FAULTS,
  bytesOf,
  fieldNames,
  fieldsOf,
  hasField,
  linkField,
  listOf,
  topicId,
  topicIndex,
  topicOf,
  valueOf,
  withoutFields,
} from '../base/fields.js';
import { isTable } from '../base/table.js';
import { partsOf, together } from './given.js';
import { settledPairing } from './pairing.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {[field: string, text: string]} Field */
/** @typedef {{id: string, link: string}} Preset */
/** @typedef {{rows: Uint8Array | null, recording?: Uint8Array}} Data keys, records and Redis commands from outside the link; the engine parses each such object once */
/**
 * @typedef {object} Transient The part of a scenario that is never stored, because it may hold secrets.
 * @property {Field[]} drafts edits that the engine has not read yet, or has rejected or redacted
 * @property {string} [clientIds] those of pasted consumers, which no link or export has
 * @property {string} [untaggedCommand] the Redis command before the hash-tag switch rewrote it
 */
/**
 * @typedef {object} Source What outlasts the file or paste that the keys were read from.
 * @property {string} name empty for a paste
 * @property {string} column the one that was read as the key
 * @property {import('../keys/read.js').Note[]} notes
 * @property {import('../keys/read.js').Warning[]} warnings
 */
/**
 * @typedef {object} Evaluation The engine's answer for a scenario.
 * @property {string} asked the link that the engine was given
 * @property {Report} report
 * @property {string[]} [implied] what the records in `detect` imply: each field, followed by its value
 * @property {readonly Preset[]} presets
 */
/**
 * @typedef {object} Example
 * @property {string} id the preset that it started from; empty if that is unknown
 * @property {string[]} linked the fields that its link chose; none for a preset
 */
/**
 * @typedef {object} Figure The form of a pasted figure, with which the embed dialog starts.
 * @property {'captioned' | 'compact' | 'standard'} size
 * @property {string} controls the element's attribute
 * @property {string} [heading]
 * @property {string} [theme]
 * @property {'html' | 'mdx' | 'iframes'} [place] the kind of site that its code is for
 * @property {{folder: string, isPath: boolean}} [files] where its code loads the files from: a path, or an address on any origin
 * @property {boolean} [hasChart] whether its code has a static chart
 * @property {boolean} [lacksLoader] whether its code has the script that figures had before co-partition-lazy.js
 * @property {string} [link] the scenario that it had when it was pasted or last edited
 */
/**
 * @typedef {object} Scenario
 * @property {string} link canonical once the engine has read it
 * @property {Field[]} overflow settings that are too long for the link
 * @property {Data} data
 * @property {Transient} transient
 * @property {string[]} typed the lines that the user entered one by one, newest first
 * @property {'link' | 'typed' | 'file'} source where the keys came from; a paste counts as typed, and an edited file as a link
 * @property {Source | null} file until the keys are edited
 * @property {string} statedFormat the key format that binary keys set, and that goes with them
 * @property {boolean} hasImpliedMeasure whether weighted keys have set `by`
 * @property {string[]} edited the fields that the user has set
 * @property {Uint8Array | null} aside the keys that a generated workload replaced
 * @property {Example | null | undefined} example `null` in the user's own scenario; `undefined` until the engine has read the link
 * @property {{side: 'a' | 'b', name: string} | null} detect the settings still to be taken from new records
 * @property {import('./pairing.js').Pairing} pairing
 * @property {import('../base/link.js').Found['issue'] | 'notStored'} issue what was wrong with the link's compressed form, or with storage
 * @property {Figure | null} figure
 */
/** @typedef {Omit<Scenario, 'transient'>} Snapshot A scenario as it may be stored. */

export const EMPTY = 'v1:';
/** Preferences, which outlive a scenario. */
export const PREFERENCES = ['lang', 'theme'];
/** The link field with the step of a replay. */
export const STEP = 'records.step';
/** The link field with the Redis commands. */
export const COMMAND = 'redis.command';
/** The link field that removes the values from the commands before it. */
export const REDACT = 'redis.redact';
/** The counts that an own scenario can leave open. */
const COUNT = /^(a|b|t\d+|members|masters)$/;

/** @param {string} link @returns {Scenario} */
export const fromLink = (link) => ({
  link: link || EMPTY,
  overflow: [],
  data: { rows: null },
  transient: { drafts: [] },
  typed: [],
  source: 'link',
  file: null,
  statedFormat: '',
  hasImpliedMeasure: false,
  edited: [],
  aside: null,
  example: undefined,
  detect: null,
  pairing: hasField(link, ['pair']) ? 'chosen' : 'open',
  issue: null,
  figure: null,
});

/** @param {Field[]} fields */
const encoded = (fields) => fields.map(([field, text]) => linkField(field, text));

/** The link with every edit. @param {Scenario} scenario @param {Field[]} [overrides] hold over the link, but not over edits */
export const linkOf = ({ link, overflow, transient }, overrides = []) =>
  [link, ...encoded([...overflow, ...overrides, ...transient.drafts])].join('&');

/** @param {Scenario} scenario @returns {Snapshot} */
export const snapshotOf = ({ transient: _transient, ...snapshot }) => snapshot;

/** @param {Scenario} scenario @param {Partial<Transient>} changes @returns {Scenario} */
export const withTransient = (scenario, changes) => ({ ...scenario, transient: { ...scenario.transient, ...changes } });

/** Drops the values that are not in the link. @param {Scenario} scenario @param {(field: string) => boolean} isDropped @returns {Scenario} */
function withoutEdits(scenario, isDropped) {
  const stays = (/** @type {Field} */ [field]) => !isDropped(field);
  const drafts = scenario.transient.drafts.filter(stays);
  return { ...withTransient(scenario, { drafts }), overflow: scenario.overflow.filter(stays) };
}

/** Sets fields, in this order and after all earlier ones. @param {Scenario} scenario @param {Field[]} fields @returns {Scenario} */
export function withFields(scenario, fields) {
  const earlier = scenario.transient.drafts.filter(([field]) => !fields.some(([other]) => other === field));
  return { ...withTransient(scenario, { drafts: [...earlier, ...fields] }), issue: null };
}

/** @param {Scenario} scenario @param {string[]} fields @returns {Scenario} */
export const without = (scenario, fields) => ({
  ...withoutEdits(scenario, (field) => fields.includes(field)),
  link: withoutFields(scenario.link, fields),
});

/** Lets a replay choose its own step again: the pinned key's lookup, or the first miss. @param {Scenario} scenario */
export const rewound = (scenario) => without(scenario, [STEP]);

/** Appends fields that are already encoded. @param {Scenario} scenario @param {string} text @returns {Scenario} */
export function withLinkText(scenario, text) {
  const names = fieldNames(text);
  return { ...withoutEdits(scenario, (field) => names.includes(field)), link: `${scenario.link}&${text}` };
}

/** Gives a scenario the language and theme of another. @param {Scenario} scenario @param {Scenario} source @returns {Scenario} */
export function withPreferencesOf(scenario, source) {
  const [own, wanted] = [scenario, source].map((one) => PREFERENCES.map((field) => valueOf(linkOf(one), field)));
  if (own.join() === wanted.join()) return scenario;
  const fields = PREFERENCES.flatMap((field, index) => (wanted[index] ? [linkField(field, wanted[index])] : []));
  const rest = without(scenario, PREFERENCES);
  return { ...rest, link: [rest.link, ...fields].join('&') };
}

/** Sets a field as the user does. Clearing a count of an own scenario makes it missing again. @param {Scenario} scenario @param {string} field @param {string} text */
export function edited(scenario, field, text) {
  const link = linkOf(scenario);
  if (text === '' && COUNT.test(field) && valueOf(link, 'origin') === 'own') {
    const rest = withoutEdits(scenario, (other) => other === field);
    return withFields(rest, [['assumed', [...listOf(link, 'assumed'), field].join(',')]]);
  }
  if (field === COMMAND)
    return withFields(scenario, [
      [COMMAND, text],
      [REDACT, ''],
    ]);
  return withFields(field === 'rows' ? withKeys(without(scenario, KEY_FAULTS), null) : scenario, [[field, text]]);
}

/**
 * Replaces the keys, and keeps the records.
 * @param {Scenario} scenario @param {Uint8Array | string | null} keys a table, typed lines, or `null` for those of the link
 * @returns {Scenario}
 */
export function withKeys(scenario, keys) {
  const [a, b, , ...others] = partsOf(scenario.data.rows);
  const rows = together([a, b, typeof keys === 'string' ? bytesOf(keys) : keys, ...others]);
  const source = scenario.source === 'file' ? 'link' : scenario.source;
  const next = { ...scenario, data: { ...scenario.data, rows }, source, file: null, issue: null };
  return valueOf(linkOf(scenario), 'workload') === '' ? next : withFields(next, [['workload', '']]);
}

/** Drops the records and the recorded hash tags, which describe keys that are being replaced. @param {Scenario} scenario @returns {Scenario} */
export function withoutRecords(scenario) {
  const [, , rows] = partsOf(scenario.data.rows);
  const fields = ['redis.linked', ...fieldNames(linkOf(scenario)).filter((field) => field.endsWith('.seen'))];
  return { ...without(scenario, fields), data: { ...scenario.data, rows } };
}

/** Gives a topic its records, or takes them away. @param {Scenario} scenario @param {string} topic @param {Uint8Array | null} records @returns {Scenario} */
export function withRecords(scenario, topic, records) {
  const parts = partsOf(scenario.data.rows);
  if (topic === 'a' || topic === 'b') parts[topic === 'a' ? 0 : 1] = records;
  // `*` refers to the records beside the link. The engine writes them into it if they fit.
  return withFields({ ...scenario, data: { rows: together(parts) } }, [[`${topic}.seen`, records ? '*' : '']]);
}

/**
 * Switches a generated workload on or off. The keys that it replaces come back afterwards.
 * @param {Scenario} scenario @param {string} workload @param {Uint8Array | null} keys the current keys as typed lines
 */
export function withWorkload(scenario, workload, keys) {
  const isOn = workload !== '';
  const next = withFields(isOn ? without(scenario, DESCRIPTION) : scenario, [['workload', workload]]);
  if (isOn === (valueOf(linkOf(scenario), 'workload') !== '')) return next;
  return { ...next, data: { rows: isOn ? null : scenario.aside }, aside: isOn ? (scenario.data.rows ?? keys) : null };
}

/** A field's name once the topics are in a new order; none if its topic is removed. @param {string} field @param {number[]} order */
export function renamed(field, order) {
  const topic = topicOf(field);
  if (topic === '') return [field];
  const index = order.indexOf(topicIndex(topic));
  return index < 0 ? [] : [topicId(index) + field.slice(topic.length)];
}

/**
 * Takes a link whose topics are in a new order; their records, and the memory of what the user has set, follow them.
 * @param {Scenario} scenario @param {string} link @param {number[]} order the old position of each topic
 * @returns {Scenario}
 */
export function rearranged(scenario, link, order) {
  const [seenA, seenB, rows, ...others] = partsOf(scenario.data.rows);
  const records = [seenA, seenB, ...others];
  const [a, b = null, ...rest] = order.map((index) => records[index] ?? null);
  const { example } = scenario;
  const moved = (/** @type {string[]} */ fields) => fields.flatMap((field) => renamed(field, order));
  return {
    ...withoutEdits(scenario, (field) => topicOf(field) !== ''),
    link,
    edited: moved(scenario.edited),
    example: example && { ...example, linked: moved(example.linked) },
    data: records.some(Boolean) ? { rows: together([a, b, rows, ...rest]) } : scenario.data,
  };
}

/** The keys as they were typed; `null` if they came from a link or a file. @param {Scenario} scenario */
export function typedKeys({ data }) {
  const [, , rows] = partsOf(data.rows);
  return rows && !isTable(rows) ? rows : null;
}

/** A link's settings, whichever panel and step it opens. @param {string} link */
export const settingsOf = (link) => fieldsOf(withoutFields(link, ['panel', STEP]));

/** @param {Report} report @param {readonly Preset[]} presets @returns {Example | null} */
function exampleOf({ link, settings }, presets) {
  if (!settings.exampleKeys) return null;
  const preset =
    presets.find((one) => fieldsOf(one.link) === fieldsOf(link)) ??
    presets.find((one) => settingsOf(one.link) === settingsOf(link));
  const linked = preset ? [] : fieldNames(link).filter((field) => !settings.assumed.includes(field));
  return { id: preset?.id ?? '', linked };
}

/**
 * Takes the engine's answer: what it accepted is now in the link, and only rejected or redacted edits remain as drafts.
 * @param {Scenario} scenario @param {Evaluation} evaluation
 * @returns {Scenario}
 */
export function settled(scenario, { asked, report, implied = [], presets }) {
  const hasIssue = (/** @type {Field} */ [field]) => report.issues.some((issue) => issue.field === field);
  const drafts = new Map(scenario.transient.drafts.filter(hasIssue));
  /** @type {Field[]} */
  const overflow = report.issues
    .filter(({ code }) => code === 'not-in-link')
    .map(({ field }) => [field, field === COMMAND ? report.redis.command.text : report.settings.layout]);
  // The link has the command without its values. The box keeps them, in memory only.
  const command = valueOf(asked, COMMAND);
  if (hasField(asked, [REDACT]) && command !== report.redis.command.text) drafts.set(COMMAND, command).set(REDACT, '');
  const example = scenario.example === undefined ? exampleOf(report, presets) : scenario.example;
  const pairing = settledPairing(scenario.pairing, report);
  const next = { ...withTransient(scenario, { drafts: [...drafts] }), link: report.link, overflow, example, pairing };
  if (!scenario.detect) return next;
  /** @type {Field[]} */
  const fields = implied.flatMap((field, index) => (index % 2 ? [] : [[field, implied[index + 1]]]));
  return { ...withFields(next, fields), detect: null };
}
