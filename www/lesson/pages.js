// What a lesson shows instead of a step: the join slide, its recap, or why it cannot be read.

import { shortAddress } from '../share/address.js';
import { el, sign } from '../ui/dom.js';
import { button } from './button.js';
import { explanation, marked } from './prose.js';

/** @typedef {import('../base/words.js').Words} Words */

/** A step's rule, which leads back to it, over its fix, the student's guess and the answer. @param {import('./states.js').Evaluated} step @param {number} index @param {Words} words */
function recapItem({ rule, question, guess, choices, path }, index, words) {
  const correct = choices.filter(({ isCorrect }) => isCorrect).map(({ text }) => text);
  const results = [
    guess && choices[guess - 1] && `${words.text('lesson.guesses')}: ${choices[guess - 1].text}`,
    correct.length > 0 && `${words.text('lesson.is')}: ${words.list(correct)}`,
  ];
  const link = button('open', { class: 'quiet skip', 'data-step': index + 1 }, rule || question);
  const details = `${rule && question} ${results.filter(Boolean).join(' · ')}`;
  const fix = path
    .filter(({ page }) => page === 'fix')
    .map((state) => el('p', { class: 'explanation' }, ...explanation(state, words)));
  return el('li', {}, link, ...fix, el('p', { class: 'explanation' }, details));
}

/** @param {Words} words @param {import('./states.js').Evaluated[]} steps @param {boolean} isPage */
export function recap(words, steps, isPage) {
  const actions = [
    button('back', { class: 'quiet' }, sign('left'), words.text('lesson.back')),
    button(isPage ? 'own' : 'close', { class: 'plain first' }, words.text(isPage ? 'lesson.ownKeys' : 'lesson.free')),
    button('puzzles', { class: 'plain' }, words.text('lesson.puzzles')),
    button('print', { class: 'plain' }, words.text('lesson.print')),
    button('article', { class: 'plain' }, words.text('lesson.article')),
    button('first', { class: 'plain' }, words.text('lesson.again')),
  ];
  return el(
    'section',
    { class: 'end' },
    el('h2', { tabindex: -1 }, words.text('lesson.done')),
    el('ol', {}, ...steps.map((step, index) => recapItem(step, index, words))),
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

/** How the room opens the lesson, or what the presenter must do first. @param {{words: Words, title: string, step: number, text: string, code?: SVGElement, address?: string}} slide `text` is a message's id, and `step` is 0 at the start */
export function joinSlide({ words, title, step, text, code, address = '' }) {
  const texts = [
    el('h2', { tabindex: -1 }, title),
    el('p', {}, ...marked(words.text(text))),
    el('code', { class: 'address' }, shortAddress(address)),
    step > 0 && address ? el('p', {}, ...marked(words.text('lesson.join.step', { n: step }))) : '',
    el('small', {}, words.text('lesson.join.again')),
  ];
  return el('section', { class: 'join-slide' }, code ?? '', el('div', {}, ...texts));
}
