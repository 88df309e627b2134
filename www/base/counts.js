// The value, limit and labels of each count that a stepper or the sentence can set.

import { valueOf } from './fields.js';
import { isAssumed } from './origin.js';

export const COUNTS = ['a', 'b', 'members', 'masters', 'change', 'backlog'];
/** The same limit as in src/scenario/replay.rs. */
const MAX_BACKLOG = 1e9;

/** The settings that a report has for any topic. @param {import('./engine.js').Report} report @param {string} topic its id */
export const topicById = ({ topics, settings }, topic) =>
  topics.find(({ id }) => id === topic) ?? (topic === 'b' ? settings.b : settings.a);

/** The topic that gets a new partition count, and that count. @param {import('./engine.js').Report} report */
function changed({ link, settings, change, plan, records }) {
  const topic = settings[valueOf(link, 'change.of') === 'b' ? 'b' : 'a'];
  const planned = plan && (plan.selected ?? plan.current ?? plan.recommended).count;
  return { topic, count: records?.counts[1] ?? change?.held.settings.b.partitions ?? planned ?? topic.partitions };
}

/** @param {string} field @param {Pick<import('../element/now.js').Now, 'report' | 'words'>} now @param {import('./engine.js').Choices} limits */
export function countOf(field, { report, words }, limits) {
  const { settings, consumers, records } = report;
  const own = topicById(report, field);
  const { name, partitions } = field === 'change' ? changed(report).topic : own;
  /** @type {Record<string, [value: number, most: number, caption: string, label: string, steps: string]>} */
  const others = {
    members: [consumers.members, limits.maxMembers, 'records.field.members', 'consumers.membersLabel', 'consumers'],
    masters: [settings.masters, limits.maxMasters, 'redis.masters', 'redis.mastersLabel', 'redis'],
    change: [changed(report).count, limits.maxPartitions, 'records.field.change', 'change.countOf', 'topic'],
    backlog: [records?.resize?.backlog ?? 0, MAX_BACKLOG, 'records.field.backlog', 'records.field.backlog', 'records'],
  };
  const [value, most, caption, label, steps] = others[field] ?? [
    partitions,
    limits.maxPartitions,
    '',
    'topic.partitions',
    'topic',
  ];
  const word = (/** @type {string} */ id) => words.text(id, { topic: name });
  const [fewer, more] = [word(`${steps}.fewer`), word(`${steps}.more`)];
  const assumed = isAssumed(report, field) ? words.text('page.assumedCount') : '';
  return { value, most, assumed, caption: caption ? word(caption) : name, label: word(label), fewer, more };
}
