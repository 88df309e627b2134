// Chooses the one control of a captioned figure, the values that it lists, and the link fields that it needs.

import { MAIN_PANELS } from '../base/capabilities.js';
import { linkField, valueOf } from '../base/fields.js';
import { effectiveFields, offeredFields } from '../base/form.js';
import { choosesMeasure } from '../state/measure.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {Pick<import('./share.js').Shown, 'report' | 'state'>} Source */
/** The element's attributes, which are also an iframe's parameters. @typedef {{compact?: '', caption?: '', legend?: '', heading?: string, controls?: string}} Attributes */
/**
 * @typedef {object} Embed All link fields in it are encoded.
 * @property {Attributes} attributes
 * @property {string[]} fields replace those of the scenario's link
 * @property {import('./share.js').Shown} [basis] that scenario, which is otherwise the page's
 * @property {string[]} [states] the field of each value of the control
 * @property {string[]} [table] replace the scenario's keys
 * @property {string} [linkIssue] the message if those are too many for code that contains them
 */

/** One client for each common hash: murmur2, CRC32 and FNV-1a. */
const CLIENTS = ['java', 'confluent-kafka-python', 'sarama-hash'];
/** The number of segments that a control aims for. */
const SEGMENTS = 3;
/** The most values of a snippet's control, as in src/snippet.rs. */
export const MAX_STATES = 6;
/** The initial key if the scenario has none. Both text and number formats accept it. */
const ANY_KEY = '42';

/** @template T @param {T[]} values */
const distinct = (values) => [...new Set(values)];

/** @param {Report} report */
const isAboutSlots = ({ settings, trace }) =>
  settings.panel === 'redis' || (settings.panel === 'trace' && trace?.view === 'slot');

/** The ID of the topic that Plan sizes as a new one, if any. @param {Report} report */
export const newTopicOf = ({ settings, plan }) => (settings.panel === 'plan' && plan && !plan.current ? plan.of : null);

/** Topic B's fields that differ from topic A's. @param {Report} report */
function differingFields({ settings: { a, b, topics } }) {
  if (topics === 1) return [];
  const differs = {
    'b.key': String(a.key) !== String(b.key),
    b: a.partitions !== b.partitions,
    'b.format': a.format !== b.format,
    'b.client': a.client !== b.client,
  };
  return Object.entries(differs).flatMap(([field, isDifferent]) => (isDifferent ? [field] : []));
}

/** The fields that the open panel's result depends on most, best first. @param {Report} report @returns {string[]} */
function leadingFields(report) {
  const { settings, load, records, trace, verdict } = report;
  const differing = differingFields(report);
  switch (settings.panel) {
    case 'mapping':
    case 'alignment':
      return [...differing, settings.topics === 1 ? 'a' : 'b'];
    case 'trace':
      if (isAboutSlots(report)) return ['tags'];
      return [...differing, trace?.view === 'hash' && trace.a.hashing ? 'trace.compare' : 'none'];
    case 'consumers':
      return verdict.id === 'parted-consumers' || settings.assignor !== 'range' ? ['assignor'] : differing;
    case 'load':
      return [
        ...(settings[load.of === 'b' ? 'b' : 'a'].salt > 1 ? [`${load.of}.salt`] : []),
        ...(settings.columns.length > 1 ? [`${load.of}.key`] : []),
        load.of,
      ];
    case 'records':
      return records?.story === 'join' ? ['members', ...differing] : ['rollout'];
    case 'producer':
      return ['a.client'];
    default:
      return [];
  }
}

/** The controls that an author can choose from: link fields, then `none`. The first is preselected. @param {Report} report */
export function controlChoices(report) {
  // No setting changes a measurement.
  if (report.observed?.shown) return ['none'];
  const { panel } = report.settings;
  const others = offeredFields(report).filter((field) => {
    if (panel === 'load') return field.startsWith(report.load.of);
    // A new topic has no partition count yet.
    if (field === newTopicOf(report)) return false;
    // A client only decides where keys go.
    if (field.endsWith('.client') && report.keys.distinct === 0) return false;
    return panel !== 'trace' || !isAboutSlots(report);
  });
  return effectiveFields([...leadingFields(report), ...others, 'none'], report);
}

/**
 * The values to list, which include the current one; empty if the field's usual control is better.
 * @param {string} field @param {Report} report @param {number} maxPartitions @returns {string[]}
 */
export function listedValues(field, { settings, verdict }, maxPartitions) {
  const own = settings[field.startsWith('b') ? 'b' : 'a'];
  const topics = settings.topics === 1 || settings.panel === 'load' ? [own] : [settings.a, settings.b];
  if (field === 'a' || field === 'b') {
    const counts = topics.map(({ partitions }) => partitions);
    const least = Math.min(...counts);
    // A multiple keeps some keys in place, and a nearby count moves most of them.
    const others = [least * 2, least + 2, least + 1, least - 1].filter((n) => n >= 1 && n <= maxPartitions);
    return distinct([...counts, ...others])
      .slice(0, SEGMENTS)
      .sort((x, y) => x - y)
      .map(String);
  }
  if (field.endsWith('.client')) {
    const fixes = verdict.fixes.filter(({ id }) => id === 'client').flatMap(({ edits }) => edits);
    const fixed = fixes.flatMap(([name, client]) => (name === field ? [client] : []));
    return distinct([...topics.map(({ client }) => client), ...fixed, ...CLIENTS]).slice(0, SEGMENTS);
  }
  if (field.endsWith('.format')) return distinct(topics.map(({ format }) => format));
  if (field.endsWith('.salt')) return ['0', String(own.salt || 4)];
  if (field !== 'assignor') return [];
  // Only a fix is known to exist in the consumer's library.
  const fixed = verdict.fixes.find(({ id }) => id === 'assignor')?.assignor;
  return fixed ? distinct([settings.assignor, fixed]) : [];
}

/** @param {Source} source */
function linkFields({ report, state }) {
  const { settings, load } = report;
  // The result line counts keys, so the chart does too.
  if (settings.panel === 'mapping' && settings.topics > 1 && !choosesMeasure(state.scenario) && !report.keys.counted)
    return ['by=keys'];
  // Load's result is about the hotter topic, so a second one would hide the reader's improvement. Only A can stand alone.
  const isOfFirst = settings.panel === 'load' && load.of === 'a' && !report.observed?.shown;
  return isOfFirst && settings.topics > 1 ? ['topics=1'] : [];
}

/** The link fields without which a control's values would all give the same result. @param {string} control @param {Report} report */
export const enablingFields = (control, { redis: { tagging } }) =>
  control === 'redis.part' && tagging && !tagging.isOn ? ['redis.tags=on', linkField(control, tagging.part)] : [];

/** Whether a figure needs the engine: for its player, or for a control that is no choice of a few values. @param {Attributes} attributes @param {Report} report */
export function needsEngine({ caption, controls }, { settings, redis }) {
  const count = controls?.endsWith('.key')
    ? (settings.candidates?.slice(0, MAX_STATES) ?? settings.columns).length
    : controls === 'redis.part'
      ? redis.tagging?.parts.length
      : 0;
  const isChoice = !controls || /=|tags$/.test(controls) || (Number(count) > 1 && Number(count) <= MAX_STATES);
  const isOneChoice = isChoice && !controls?.includes(' ');
  return caption === undefined || !isOneChoice || ['records', 'lag', 'trace', 'producer'].includes(settings.panel);
}

/**
 * The captioned figure with one of the `controlChoices`.
 * @param {string} control @param {Source} source @param {{maxPartitions: number}} limits @param {string[]} [values] @returns {Embed}
 */
export function captionedEmbed(
  control,
  source,
  limits,
  values = listedValues(control, source.report, limits.maxPartitions),
) {
  const controls = values.length > 1 ? `${control}=${values.join('|')}` : control;
  return {
    attributes: { compact: '', caption: '', legend: '', ...(control !== 'none' && { controls }) },
    fields: [...linkFields(source), ...enablingFields(control, source.report)],
  };
}

/** Whether the open panel shows the reader's key. @param {Report} report */
export const showsYourKey = ({ settings, observed }) =>
  [...MAIN_PANELS, 'trace'].includes(settings.panel) && !observed?.shown;

/** Adds an input for the reader's key. Trace shows no other key, so there it starts as the traced one. @param {Embed} embed @param {Report} report @returns {Embed} */
export function withYourKey(embed, { link, settings, trace }) {
  const controls = `yours ${embed.attributes.controls ?? ''}`.trim();
  const key = settings.panel === 'trace' ? [linkField('yours', valueOf(link, 'yours') || trace?.key || ANY_KEY)] : [];
  return { ...embed, attributes: { ...embed.attributes, controls }, fields: [...embed.fields, ...key] };
}

/** @param {Report} report @returns {Embed} */
export const playgroundEmbed = ({ settings }) => ({
  attributes: { controls: 'playground' },
  fields: MAIN_PANELS.includes(settings.panel) ? [] : ['panel=mapping'],
});
