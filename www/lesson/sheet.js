// A lesson on paper: each question with room for a guess and a figure to draw on, and at the end what to take home. No answer is on it.

import { el } from '../ui/dom.js';
import { filled } from './asked.js';
import { isAboutTraffic, weights } from './givens.js';
import { questionReport, supposed } from './supposed.js';
import { guesses } from './view.js';

/** In pixels of a printed page. */
const FIGURE = { width: 330, height: 170, isBlank: true };
const LONG_FIGURE = { width: 330, height: 260, isBlank: true };
/** Past so many partitions or members a figure is higher. */
const FEW = 8;

/**
 * @param {import('./course.js').Course} course
 * @param {import('../base/words.js').Words} words
 * @param {(step: import('./course.js').Step) => Pick<import('./view.js').Now, 'step' | 'reports'>} work works a step and its changes out
 * @param {(step: number) => SVGElement | null} code
 */
export function sheet(course, words, work, code) {
  const steps = course.steps.map(work).map(({ step, reports }, at) => {
    const now = /** @type {import('./view.js').Now} */ (/** @type {unknown} */ ({ words, step, reports }));
    const say = (/** @type {string} */ text) => filled(text, reports[0], reports[step.bet] ?? reports[0], words);
    const { a, b } = (reports[0].change?.held ?? reports[0]).settings;
    const { panel } = reports[0].settings;
    const lanes = Math.max(a.partitions, b.partitions, panel === 'consumers' ? reports[0].consumers.members : 0);
    const figure = supposed(questionReport(step, reports), lanes > FEW ? LONG_FIGURE : FIGURE, words);
    return {
      take: say(step.take),
      row: el('li', {},
        el('div', {}, el('p', {}, say(step.lead)), isAboutTraffic(step) ? el('p', { class: 'key-weights' }, ...weights(reports[0], words)) : '',
          el('h3', {}, say(step.question)), el('ul', {}, ...guesses(now).map(({ text }) => el('li', {}, text))),
          el('p', { class: 'it-was' }, words.text('lesson.it'))),
        figure, ...[code(at + 1)].filter((made) => made !== null)),
    };
  });
  return el('div', { class: 'sheet' },
    el('h2', {}, course.title, ' ', el('small', {}, words.text('lesson.sheet'))),
    el('ol', {}, ...steps.map(({ row }) => row)),
    el('section', {}, el('h2', {}, words.text('lesson.take')), el('ol', {}, ...steps.map(({ take }) => el('li', {}, take)))));
}
