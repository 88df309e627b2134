// The name of the selected partition, pair of partitions or master, whose keys are listed.

import { shownIn } from '../base/pointer.js';
import { showsSlots } from '../base/settings.js';

/** @param {number} first @param {number} last */
const range = (first, last) => (first === last ? String(first) : `${first}–${last}`);

/** Empty if nothing is selected, or the open panel does not have it. @param {import('../element/now.js').Now} now */
export function selectionName({ selection, report, words }) {
  const [kind, ...parts] = selection?.split(':') ?? [];
  const { settings, alignment } = shownIn(report);
  if (showsSlots(report)) {
    const exists = kind === 'master' && Number(parts[0]) < report.redis.masters.length;
    return exists ? words.text('list.master', { n: parts[0] }) : '';
  }
  if (kind === 'pair' && settings.topics > 1) {
    const [a, b] = [settings.a, settings.b].map(({ partitions }, side) => {
      const first = Number(parts[side]) - (Number(parts[side]) % alignment.group);
      return first < partitions && range(first, Math.min(first + alignment.group, partitions) - 1);
    });
    return a && b ? words.text('list.pair', { a, b }) : '';
  }
  if (kind !== 'partition') return '';
  const [isB, first] = [parts[0] === 'b', Number(parts[1])];
  const { name, partitions } = isB ? settings.b : settings.a;
  if (first >= partitions || (isB && settings.topics === 1)) return '';
  const last = Math.min(Number(parts[2]), partitions - 1);
  const values = { n: range(first, last), topic: name };
  if (report.change) return words.text(isB ? 'list.after' : 'list.before', values);
  return words.text(first === last ? 'list.partition' : 'list.partitions', values);
}
