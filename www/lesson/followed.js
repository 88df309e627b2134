// A strip of a topic's partitions, with a few related records in them, numbered in the order in which they were sent.

import { el } from '../ui/dom.js';

/** @param {import('./task.js').Attempt} attempt @param {import('../base/words.js').Words} words @returns {Node[]} */
export function followedRecords({ task, report, followed }, words) {
  if (!followed) return [];
  const cells = Array.from({ length: report.settings.a.partitions }, (_, partition) => {
    const records = followed.flatMap((one, index) => (one === partition ? [el('b', {}, String(index + 1))] : []));
    return el('span', {}, el('span', {}, ...records), String(partition));
  });
  const partitions = [...new Set(followed)].map(String);
  const where = words.text('lesson.task.inPartitions', { list: words.list(partitions) }, partitions.length);
  return [
    el('p', {}, `${task.followed} ${where}`),
    el('div', { 'aria-hidden': 'true', 'data-together': partitions.length === 1 }, ...cells),
  ];
}
