// The facts above a lesson's figure that are needed to reason about the question.

import { isUnset } from '../base/settings.js';
import { badge, el } from '../ui/dom.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../base/words.js').Words} Words */

const MAX_WEIGHTS = 10;

/**
 * Each topic with its partition count, and with its client where the clients differ or the author has set none.
 * @param {Report} report @param {Words} words @param {import('../base/engine.js').Offers} offers
 */
export function topicHeadings(report, words, offers) {
  const { settings, change } = report;
  if (settings.panel === 'redis') return [];
  const { a, b } = change ? change.held.settings : settings;
  const topics = settings.topics === 1 && !change ? [a] : [a, b];
  return topics.map(({ name, partitions: n, client }, side) => {
    const count = words.text('say.partitions', { n }, n).split(/(\d[\d.,]*)/);
    return el(
      'p',
      { class: 'topic-head' },
      topics.length > 1 && !change ? badge('AB'[side]) : '',
      el('b', {}, change ? words.text(side === 0 ? 'lesson.before' : 'lesson.after') : name),
      el('span', {}, ...count.map((part, index) => (index % 2 ? el('b', {}, part) : part))),
      a.client === b.client && !isUnset(report, change ? 'a.client' : `${'ab'[side]}.client`)
        ? ''
        : el('small', {}, offers.title(client)),
    );
  });
}

/** Whether a step's answer depends on the keys' traffic. @param {import('./course.js').Step} step */
export const isAboutTraffic = ({ figure, result }) =>
  [figure, result].some((path) => /^load\.|weight|missShare/i.test(path));

/** The first keys with their shares of the traffic. @param {Report} report @param {Words} words */
export function weights({ keys }, words) {
  const rows = keys.rows.filter(({ key }) => key !== null).slice(0, MAX_WEIGHTS);
  const more = keys.distinct - rows.length;
  return [
    el('span', {}, words.text('lesson.weights')),
    ...rows.map(({ key, share }) =>
      el('span', {}, el('bdi', { class: 'key' }, key || '""'), ' ', el('b', {}, words.share(share ?? 0, 1))),
    ),
    more > 0 ? el('span', {}, words.text('lesson.moreKeys', { n: more })) : '',
  ];
}
