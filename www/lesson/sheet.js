// A lesson on paper: a worksheet without answers, a page of rules, and speaker notes with the answers.

import { el } from '../ui/dom.js';
import { explanation, marked, paragraphs } from './prose.js';

/** @typedef {import('../base/words.js').Words} Words */
/** A task or a puzzle. A field without options is a blank. @typedef {{lead?: string, question?: string, fields: {label: string, options?: string[]}[]}} PrintedTask */
/** @typedef {import('./states.js').Evaluated & {solution: string, puzzle?: PrintedTask, chart: HTMLElement, code: SVGElement | null}} Printed */

/** @param {string} title @param {Printed[]} steps @param {Words} words */
export function sheet(title, steps, words) {
  const page = (/** @type {string} */ name, /** @type {HTMLElement[]} */ items) =>
    el('section', { class: name }, el('h2', {}, words.text(`lesson.${name}`)), el('ol', {}, ...items));
  const rules = steps.map(({ rule }) => el('li', {}, rule));
  const [exercises, notes] = [exercise, speakerNotes].map((item) => steps.map((step) => item(step, words)));
  const hint = steps.every(({ code }) => code) ? el('small', {}, words.text('lesson.sheet')) : '';
  const pages = [steps.some(({ rule }) => rule) ? page('take', rules) : '', page('notes', notes)];
  return el('div', { class: 'worksheet' }, el('h2', {}, title, ' ', hint), el('ol', {}, ...exercises), ...pages);
}

/** @param {Printed} step @param {Words} words */
function exercise({ intros, lead, question, choices, task, puzzle, chart, code }, words) {
  const texts = [
    ...intros.flatMap(({ title, text }) => [title ? el('h3', {}, title) : '', ...paragraphs(text)]),
    el('p', {}, lead),
    el('h3', {}, question),
    checkboxes(choices.map(({ text }) => text)),
    puzzle ? '' : el('p', { class: 'blank' }, words.text('lesson.is')),
  ];
  const printed = task ? printedTask(task, words) : puzzle;
  return el('li', {}, el('div', {}, ...texts), chart, code ?? '', printed ? taskForm(printed) : '');
}

/** @param {string[]} options */
const checkboxes = (options) => el('ul', {}, ...options.map((text) => el('li', {}, text)));

/** @param {import('./task.js').Task} task @param {Words} words @returns {PrintedTask} */
function printedTask({ lead, question, settings, labels, nameOf }, words) {
  const fields = settings.map(({ of }, index) => ({
    label: of || settings.length > 1 ? labels[index] : words.text('lesson.is'),
    options: of?.map(nameOf),
  }));
  return { lead, question, fields };
}

/** @param {PrintedTask} task */
function taskForm({ lead, question, fields }) {
  const inputs = fields.map(({ label, options }) =>
    options ? el('div', {}, el('p', {}, `${label}:`), checkboxes(options)) : el('p', { class: 'blank' }, label),
  );
  return el(
    'div',
    { class: 'exercise-task' },
    lead ? el('p', {}, ...marked(lead)) : '',
    question ? el('h3', {}, question) : '',
    el('div', { class: 'exercise-fields' }, ...inputs),
  );
}

/** @param {Printed} step @param {Words} words */
function speakerNotes({ question, choices, solution, notes, states }, words) {
  // The headline often starts with the correct choice.
  const isStated = (/** @type {string} */ text) => solution.startsWith(`${text}. `) || solution.startsWith(`${text} `);
  const correct = choices.filter(({ text, isCorrect }) => isCorrect && !isStated(text));
  const label = [`✓ ${words.text('lesson.is')}:`, ...correct.map(({ text }) => `${text}.`)].join(' ');
  const answer = el('p', {}, el('b', {}, label), ` ${solution}`);
  const told = states.filter(({ text }) => text).map((state) => el('p', {}, ...explanation(state, words)));
  return el(
    'li',
    {},
    el('div', {}, el('h3', {}, question), answer, ...notes.map((note) => el('p', {}, note)), ...told),
  );
}
