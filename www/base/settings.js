// The value and name of each link field that has a control, and how a change of them is worded.

import { COUNTS, countOf } from './counts.js';
import { BETWEEN_NAMES, valueOf } from './fields.js';
import { CONTROL_FIELDS, KEY_FIELDS } from './form.js';

/** @typedef {import('./engine.js').Choices} Choices */
/** @typedef {import('./engine.js').Report} Report */
/** @typedef {Pick<import('../element/now.js').Now, 'report' | 'words' | 'offers'>} Shown */
/** @typedef {{caption: string, value: string, ids?: readonly string[], name?: (id: string) => string}} Setting */

/** A topic's setting. @param {'a' | 'b'} side @param {string} setting @param {Shown} now @param {Choices} choices @returns {Setting} */
function topicSetting(side, setting, { report: { settings }, words, offers }, choices) {
  const { name: topic, client, format, key, salt, nullShare } = settings[side];
  const label = words.text(`topic.${setting === 'key' ? 'column' : setting}Of`, { topic });
  const keys = [...new Set([...settings.columns, key.join(BETWEEN_NAMES)])];
  /** @type {Record<string, Omit<Setting, 'caption'>>} */
  const values = {
    client: { value: client, name: (id) => offers.title(id) },
    format: { value: format, ids: choices.formats, name: (id) => words.text(`format.${id}`) },
    key: { value: key.join(BETWEEN_NAMES), ids: keys, name: (id) => id.replaceAll(BETWEEN_NAMES, ' + ') },
    salt: { value: String(salt) },
    null: { value: String(nullShare) },
  };
  return { caption: label, ...values[setting] };
}

/** @param {string} field @param {Shown} now @param {Choices} choices @returns {Setting} */
export function settingOf(field, now, choices) {
  const { report, words } = now;
  const { settings, records, plan } = report;
  if (COUNTS.includes(field)) {
    const { caption, value } = countOf(field, now, choices);
    const partitions = (/** @type {string} */ n) => words.text('say.partitions', { n: Number(n) }, Number(n));
    return { caption, value: String(value), name: ['a', 'b', 'change'].includes(field) ? partitions : String };
  }
  const [side, setting] = field.split('.');
  if (side === 'a' || side === 'b') return topicSetting(side, setting, now, choices);
  const { tagging } = report.redis;
  const compared = (report.trace?.slot ?? report.trace?.a.hashing)?.compared;
  /** The caption's message, the value, and the start of the values' messages. @type {Record<string, [string, unknown, string?]>} */
  const known = {
    tags: ['redis.tags', settings.tags ? 'on' : 'off', 'redis'],
    'redis.tags': ['redis.tags', tagging?.isOn ? 'on' : 'off', 'redis'],
    'redis.part': ['page.groupBy', tagging?.part],
    story: ['records.story', records?.story, 'records.story'],
    lookup: ['records.lookup', records?.lookup, 'records.lookup'],
    rollout: ['records.rollout', records?.resize?.rollout, 'records.rollout'],
    by: ['measure.label', settings.by, 'measure'],
    join: ['topic.join', settings.join, 'join'],
    assignor: ['consumers.assignor', settings.assignor],
    rate: ['plan.field.rate', plan?.rate],
    capacity: ['plan.field.capacity', plan?.capacity],
    yours: ['figure.yours', valueOf(report.link, 'yours')],
    'trace.compare': ['figure.compare', valueOf(report.link, 'trace.compare') || compared?.key],
    pin: ['records.send', report.keys.rows.find(({ id }) => id === settings.pin)?.key],
  };
  const [caption, value, names] = known[field];
  const name = (/** @type {string} */ id) =>
    names
      ? words.text(`${names}.${id}`)
      : (now.offers.assignorNames.get(id)?.title ?? tagging?.parts.find((part) => part.id === id)?.text ?? id);
  return { caption: words.text(caption), value: String(value ?? ''), ids: choices.joins, name };
}

/** The fields with a control that differ between two canonical links. @param {string} before @param {string} after */
export const changedFields = (before, after) =>
  CONTROL_FIELDS.filter((field) => !KEY_FIELDS.includes(field) && valueOf(before, field) !== valueOf(after, field));

/** Fields with their values, such as "orders: 8 partitions". @param {string[]} fields @param {Shown} now @param {Choices} choices */
export function settingsText(fields, now, choices) {
  const settings = fields.map((field) => settingOf(field, now, choices));
  return settings.map(({ caption, value, name = String }) => `${caption}: ${name(value)}`).join(', ');
}

/** Whether a field has only a placeholder, in the user's own scenario. @param {Report} report @param {string} field */
export const isUnset = ({ settings, origins }, field) => settings.isOwn && Boolean(origins?.assumed.includes(field));

/** Whether the open panel is about Redis slots, and the report lists them. @param {Report} report */
export const showsSlots = ({ settings, trace, redis }) =>
  settings.panel === 'redis' || (Boolean(trace?.slot) && redis.rows.length > 0);
