// The assumed values that a figure depends on. Its link has them as given, so that readers are not told about them.

import { listOf, linkField, topicOf } from '../base/fields.js';
import { topicById } from '../base/counts.js';
import { prefixesOf } from '../base/prefixes.js';
import { newTopicOf } from './embed-idea.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** Evaluates a link over the scenario's keys. @typedef {(link: string) => {report: Report, said: import('../base/engine.js').Said, canTag: boolean}} Peek */

/** The panels that compare partitions, and show no consumer group. */
const PARTITION_PANELS = ['mapping', 'alignment'];

/** The link fields that turn these assumed fields into given ones. A default counts as given once it is spelled out. @param {string[]} confirmed @param {Report} report */
function confirmingFields(confirmed, { settings, topics, link }) {
  const all = [{ ...settings.a, id: 'a' }, { ...settings.b, id: 'b' }, ...topics];
  const defaults = new Map([
    ['assignor', settings.assignor],
    ['redis.a', settings.patternA],
    ['redis.b', settings.patternB],
  ]);
  for (const { id, format, schema } of all) defaults.set(`${id}.format`, format).set(`${id}.schema`, String(schema));
  return [
    `assumed=${listOf(link, 'assumed').filter((field) => !confirmed.includes(field))}`,
    ...[...defaults].flatMap(([field, value]) => (confirmed.includes(field) ? [linkField(field, value)] : [])),
  ].join('&');
}

/** The link fields for what the page supplies while a value is unset: a new topic, and Lag's rates. @param {Report} report */
function impliedFields(report) {
  const { plan, assumedRates = [] } = report;
  const rates = assumedRates.map((field) => `${field}=${field === 'rate' ? plan?.rate : plan?.capacity}`);
  return newTopicOf(report) ? ['plan.topic=new'] : rates;
}

/**
 * Fields that have a meaning while they are unset, which no link field can state, and the part of the result that it decides.
 * @type {{fields: string[], result: (report: Report) => unknown}[]}
 */
const MEANINGFUL_WHILE_UNSET = [
  // The group keeps matching partitions together, and has a store for each.
  {
    fields: ['members'],
    result: ({ settings, verdict, records }) =>
      PARTITION_PANELS.includes(settings.panel) ? verdict.id === 'parted-consumers' : records?.lookup,
  },
  // Load skips a second topic that the user has not touched.
  { fields: ['b', 'b.client'], result: ({ settings, load }) => settings.panel === 'load' && load.hotter },
];

/**
 * The assumed fields that any state of a figure depends on, and the link fields that confirm them without changing the result.
 * A confirmed value can bring up another: once topics are co-partitioned, their consumer group matters.
 * @param {string} link @param {string[]} states the link field of each value of the control @param {Peek} peek
 */
export function confirmation(link, states, peek) {
  const { report } = peek(link);
  const { assumedRates = [], origins } = report;
  const implied = impliedFields(report);
  const assumed = [...assumedRates];
  let fields = implied.join('&');
  if (!origins?.assumed.length) return { assumed, fields };
  const unset = MEANINGFUL_WHILE_UNSET.filter(
    ({ fields: names, result }) => result(peek(`${link}&${confirmingFields(names, report)}`).report) !== result(report),
  ).flatMap(({ fields: names }) => names);
  for (;;) {
    const needed = ['', ...states].flatMap((state) => peek(`${link}&${fields}&${state}`).said.assumedFields);
    const further = [...new Set(needed)].filter((field) => !assumed.includes(field) && !unset.includes(field));
    if (further.length === 0) return { assumed, fields };
    assumed.push(...further);
    fields = [...implied, confirmingFields(assumed, report)].join('&');
  }
}

/** Whether a field is about the consumer group, in a figure of partitions whose result no group changes. @param {string} field @param {string} link @param {string[]} states @param {Peek} peek */
export function isOfUnusedGroup(field, link, states, peek) {
  if (field !== 'members' && field !== 'assignor') return false;
  return ['', ...states].every((state) => {
    const { settings, verdict } = peek(`${link}&${state}`).report;
    return PARTITION_PANELS.includes(settings.panel) && verdict.id !== 'parted-consumers';
  });
}

/** A field's value as a phrase; empty for one that the chart shows, such as the number of topics. @param {string} field @param {import('../base/settings.js').Shown} now */
function phrase(field, { report, words, offers }) {
  const { settings, consumers, plan } = report;
  const id = topicOf(field);
  const { partitions, client, format, schema } = topicById(report, id);
  const count = (/** @type {string} */ message, /** @type {number} */ n) => words.text(message, { n }, n);
  /** @type {Record<string, () => string>} */
  const phrases = {
    '': () => (id === newTopicOf(report) ? words.text('assumed.newTopic') : count('say.partitions', partitions)),
    '.client': () => words.text('assumed.client', { client: offers.title(client) }),
    '.format': () =>
      words.text(format === 'text' ? 'assumed.textKeys' : 'assumed.format', { format: words.text(`format.${format}`) }),
    '.schema': () => count('assumed.schema', schema),
    members: () => count('assumed.consumers', consumers.members),
    assignor: () => offers.assignorNames.get(settings.assignor)?.title ?? settings.assignor,
    rate: () => words.text('assumed.rate', { rate: plan?.rate ?? 0 }),
    capacity: () => words.text('assumed.capacity', { capacity: plan?.capacity ?? 0 }),
    masters: () => count('assumed.masters', settings.masters),
    'redis.a': () => words.text('assumed.pattern', { pattern: settings.patternA }),
    'redis.b': () => words.text('assumed.pattern', { pattern: settings.patternB }),
  };
  return phrases[field.slice(id.length)]?.() ?? '';
}

/** The line that lists the values of these fields; empty if there are none. @param {string[]} fields @param {import('../base/settings.js').Shown} now */
export function assumedLine(fields, now) {
  const { report, words } = now;
  /** The topics that have each value. @type {Map<string, string[]>} */
  const values = new Map();
  for (const field of fields) {
    const value = phrase(field, now);
    const names = topicOf(field) ? [topicById(report, topicOf(field)).name] : [];
    if (value) values.set(value, [...(values.get(value) ?? []), ...names]);
  }
  const items = [...values].map(([value, names]) => {
    if (names.length === 0 || names.length === report.settings.topics) return value;
    const topics = names.length === 1 ? names[0] : words.text('assumed.topicCount', { n: names.length });
    return words.text('assumed.for', { value, topics });
  });
  // Keys that are read as ids get prefixes, whatever the key patterns of the settings are.
  const prefixes = report.redis.tagging?.ids ? (prefixesOf(report) ?? []).filter(({ isAssumed }) => isAssumed) : [];
  if (prefixes.length > 0)
    items.push(words.text('assumed.pattern', { pattern: words.list(prefixes.map(({ pattern }) => pattern)) }));
  return items.length > 0 ? words.text('embed.assumed', { values: words.list(items) }) : '';
}
