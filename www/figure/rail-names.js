// The names above the two rails of the Mapping chart, each with the setting in which the topics differ.

import { shownIn } from '../base/pointer.js';
import { badge, el } from '../ui/dom.js';

/** @typedef {import('../element/now.js').Now} Now */

/** @param {Now} now */
function differences({ report, words, offers, fields }) {
  const { a, b } = shownIn(report).settings;
  const counts = [a, b].map(({ partitions: n }) => words.text('say.partitions', { n }, n));
  if (report.change) return ['rails.before', 'rails.after'].map((id) => words.text(id));
  const keys = [a, b].map(({ key }) => key.join(' + '));
  const clients = [a, b].map(({ client }) => `${offers.title(client)} · ${offers.hash(client)}`);
  const formats = [a, b].map(({ format }) => words.text(`format.${format}`));
  const controlled = { key: keys, client: clients, format: formats }[fields[0]?.split('.')[1] ?? ''];
  return [keys, counts, clients, formats].find(([one, other]) => one !== other) ?? controlled ?? counts;
}

/** Nothing if the first chart has no two rails. @param {Now} now */
export function railNames(now) {
  const { settings, mapping, alignment } = shownIn(now.report);
  const isMatrix = mapping.form === 'matrix' && alignment.keys > 0;
  if (now.said.charts[0]?.id !== 'mapping' || now.report.observed?.shown || settings.topics === 1 || isMatrix)
    return [];
  const details = differences(now);
  const names = [settings.a, settings.b].map(({ name }, side) =>
    el('p', {}, now.report.change ? '' : badge('AB'[side]), el('b', {}, name), el('span', {}, details[side])),
  );
  return [el('div', { class: 'rail-names' }, ...names)];
}
