// A lesson on paper: a worksheet without answers, a page of takeaways, and a page of speaker notes.

import { el } from '../ui/dom.js';
import { guesses, say } from './texts.js';

/** @typedef {import('./texts.js').Asked & {chart: HTMLCanvasElement, code: SVGElement | null}} Printed */

/** @param {string} title @param {Printed[]} steps @param {import('../base/words.js').Words} words */
export function sheet(title, steps, words) {
  const page = (/** @type {string} */ name, /** @type {HTMLElement[]} */ items) =>
    el('section', { class: name }, el('h2', {}, words.text(`lesson.${name}`)), el('ol', {}, ...items));
  const takeaways = steps.map((printed) => el('li', {}, say(printed, printed.step.take)));
  return el(
    'div',
    { class: 'worksheet' },
    el('h2', {}, title, ' ', el('small', {}, words.text('lesson.sheet'))),
    el('ol', {}, ...steps.map(exercise)),
    page('take', takeaways),
    steps.some(({ step }) => step.notes.length > 0) ? page('notes', steps.map(notes)) : '',
  );
}

/** @param {Printed} printed */
function exercise(printed) {
  const { step, words, chart, code } = printed;
  const texts = [
    el('p', {}, say(printed, step.lead)),
    el('h3', {}, say(printed, step.question)),
    el('ul', {}, ...(step.puzzle ? [] : guesses(printed)).map(({ text }) => el('li', {}, text))),
    el('p', { class: 'blank' }, words.text('lesson.is')),
  ];
  return el('li', {}, el('div', {}, ...texts), chart, code ?? '');
}

/** @param {Printed} printed */
function notes(printed) {
  const lines = printed.step.notes.map((note) => el('p', {}, say(printed, note)));
  return el('li', {}, el('div', {}, el('h3', {}, say(printed, printed.step.question)), ...lines));
}
