// The value, limit and labels of each count that a stepper or the sentence can set.

import { CONTROLS } from './field-table.js';
import { topicOf, valueOf } from './fields.js';
import { isAssumed } from './origin.js';

export const COUNTS = Object.keys(CONTROLS).filter((field) => CONTROLS[field].kind === 'stepper');

/** The settings that a report has for any topic. @param {import('./engine.js').Report} report @param {string} topic its id */
export const topicById = ({ topics, settings }, topic) =>
  topics.find(({ id }) => id === topic) ?? (topic === 'b' ? settings.b : settings.a);

/** The topic that gets a new partition count, and that count. @param {import('./engine.js').Report} report */
function changed({ link, settings, change, plan, records }) {
  const topic = settings[valueOf(link, 'change.of') === 'b' ? 'b' : 'a'];
  const planned = plan && (plan.selected ?? plan.current ?? plan.recommended).count;
  return { topic, count: records?.counts[1] ?? change?.held.settings.b.partitions ?? planned ?? topic.partitions };
}

/** @param {string} field @param {Pick<import('../element/now.js').Now, 'report' | 'words'>} now */
export function countOf(field, { report, words }) {
  const { settings, consumers, records } = report;
  const own = topicById(report, field);
  const { name, partitions } = field === 'change' ? changed(report).topic : own;
  const { label: title, max: most = 0 } = CONTROLS[topicOf(field) ? 'a' : field];
  /** The label is the input's accessible name. @type {Record<string, [value: number, label: string, steps: string]>} */
  const others = {
    members: [consumers.members, 'consumers.membersLabel', 'consumers'],
    masters: [settings.masters, 'redis.mastersLabel', 'redis'],
    change: [changed(report).count, 'change.countOf', 'topic'],
    backlog: [records?.resize?.backlog ?? 0, title, 'records'],
  };
  const [value, label, steps] = others[field] ?? [partitions, title, 'topic'];
  const word = (/** @type {string} */ id) => words.text(id, { topic: name });
  const [fewer, more] = [word(`${steps}.fewer`), word(`${steps}.more`)];
  const assumed = isAssumed(report, field) ? words.text('page.assumedCount') : '';
  return { value, most, assumed, caption: topicOf(field) ? name : word(title), label: word(label), fewer, more };
}
