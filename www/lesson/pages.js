// What a lesson shows instead of a step: its summary, or why it cannot be read.

import { el, sign } from '../ui/dom.js';
import { button } from './button.js';

/** @typedef {import('../base/words.js').Words} Words */

/** @param {Words} words @param {string[]} takeaways */
export function summary(words, takeaways) {
  const actions = [
    button('back', { class: 'quiet' }, sign('left'), words.text('lesson.back')),
    button('close', { class: 'plain first' }, words.text('lesson.free')),
    button('puzzles', { class: 'plain' }, words.text('lesson.puzzles')),
    button('print', { class: 'plain' }, words.text('lesson.print')),
    button('article', { class: 'plain' }, words.text('lesson.article')),
    button('first', { class: 'plain' }, words.text('lesson.again')),
  ];
  return el(
    'section',
    { class: 'end' },
    el('h2', { tabindex: -1 }, words.text('lesson.done')),
    el('ol', {}, ...takeaways.map((takeaway) => el('li', {}, takeaway))),
    el('div', { class: 'ways' }, ...actions),
  );
}

/** @param {import('./course.js').Wrong[]} errors @param {Words} words */
export function refusal(errors, words) {
  const items = errors.map(({ where, code, given }) =>
    el('li', {}, el('b', {}, where), ': ', words.text(`lesson.bad.${code}`, { given })),
  );
  const heading = el('h2', { tabindex: -1 }, words.text('lesson.bad'));
  return el('section', { role: 'alert' }, heading, el('ul', {}, ...items));
}
