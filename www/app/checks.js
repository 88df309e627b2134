// The checks that decide the answer, and the other findings in cluster output.

import { el, sign } from '../ui/dom.js';
import { blocks } from '../ui/said.js';

/** @typedef {import('../element/now.js').Now} Now */

/** @param {Now} now */
const checksOf = ({ said }) => said.verdict.lights.filter(({ state }) => state !== 'not-needed');
/** @param {Now} now */
const findingsOf = ({ said }) => said.notes.find(({ id }) => id === 'findings');

/** The disclosure's label, which names the first problem; `null` if there is nothing to disclose. @param {Now} now @returns {(string | Node)[] | null} */
export function checksLabel(now) {
  const [{ words }, all] = [now, checksOf(now)];
  const failed = all.filter(({ state }) => state === 'off').map(({ id }) => words.text(`problem.${id}`));
  const [first, ...others] = failed;
  if (first) return [sign('off'), others.length > 0 ? words.text('page.problems', { first, n: others.length }) : first];
  const label = all.length > 0 ? words.text('verdict.lights') : findingsOf(now)?.title;
  return label ? [label] : null;
}

/** Why one master is not enough for a Redis command, next to the same for Kafka. @param {Now['words']} words */
function sameNode(words) {
  const say = (/** @type {string} */ id) => words.text(`atomic.${id}`);
  const rows = ['fixed', 'holder', 'enough', 'notEnough', 'moves'].map((id) =>
    el(
      'tr',
      {},
      el('th', { scope: 'row' }, say(`head.${id}`)),
      el('td', {}, say(`redis.${id}`)),
      el('td', {}, say(`kafka.${id}`)),
    ),
  );
  const heads = ['Redis Cluster', 'Kafka'].map((name) => el('th', { scope: 'col' }, name));
  const head = el('thead', {}, el('tr', {}, el('td'), ...heads));
  const table = el(
    'table',
    { 'data-table': 'redis-atomic', 'aria-label': say('title') },
    head,
    el('tbody', {}, ...rows),
  );
  const list = el('ul', {}, ...['one', 'multi', 'lua', 'pipeline'].map((id) => el('li', {}, say(id))));
  return el('details', { class: 'atomic' }, el('summary', {}, say('title')), el('div', {}, list, table));
}

/** @param {Now} now */
export function checks(now) {
  const items = checksOf(now).map(({ id, label, state, value, reason }) =>
    el(
      'li',
      { 'data-light': id, 'data-on': String(state === 'on') },
      sign(state),
      el('b', {}, label),
      el('span', {}, `${value}: ${reason}`),
    ),
  );
  return [
    ...(items.length > 0 ? [el('ul', { class: 'lights' }, ...items)] : []),
    el('div', { class: 'findings' }, ...blocks(findingsOf(now)?.body ?? [])),
    ...(now.report.settings.panel === 'redis' ? [sameNode(now.words)] : []),
  ];
}
