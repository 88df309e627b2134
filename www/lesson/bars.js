// The bars around a lesson: the header, and the presenter's footer.

import { el, sign } from '../ui/dom.js';
import { button } from './button.js';
import { NEW } from './course.js';
import { positionOf, recapOf } from './selection.js';

/** @typedef {{words: import('../base/words.js').Words, place: import('./place.js').Place, course: import('./selection.js').Selection}} Now */
/** @typedef {Pick<import('./course.js').Course, 'name' | 'title' | 'schedules'>} Listed */

/** @param {Now} now @param {boolean} isPage whether the lesson has the page to itself @param {Listed[]} lessons */
export function header(now, isPage, lessons) {
  const { words, course } = now;
  const title = course.title || words.text('lesson.choose');
  const position = [stepMenu(now, el('span', { class: 'count' }, stepCount(now))), progress(now)];
  if (!isPage) return [el('b', {}, title), ...position];
  const key = el('kbd', { 'aria-hidden': 'true' }, 'P');
  return [
    el('h1', { class: 'hidden' }, `Copartition: ${title}`),
    picker(now, title, lessons),
    ...position,
    button('present', { class: 'plain', hidden: course.steps.length === 0 }, words.text('lesson.present'), key),
    button('close', { class: 'quiet', 'aria-label': words.text('lesson.close') }, '×'),
  ];
}

/** @param {Now} now */
const stepCount = ({ words, place, course }) =>
  place.step >= recapOf(course)
    ? ''
    : words.text('lesson.step', { n: positionOf(course, place.step), m: course.route.length });

/** A transparent menu of the steps lies over their count. @param {Now} now @param {HTMLElement} count */
function stepMenu({ words, place, course }, count) {
  if (place.step >= recapOf(course)) return el('span', { class: 'step-menu' }, count);
  const options = course.route.map((step, index) => {
    const { subject, question } = course.steps[step - 1];
    const name = `${index + 1}. ${subject ?? question.replace(/\{[\w.]+\}/g, '…')}`;
    return el('option', { value: step, selected: step === place.step }, name);
  });
  options.push(el('option', { value: recapOf(course) }, words.text('lesson.recap')));
  const menu = el('select', { 'data-do': 'jump', 'aria-label': words.text('lesson.jump') }, ...options);
  return el('label', { class: 'step-menu' }, count, sign('down'), menu);
}

/** @param {Now} now */
function progress({ place, course }) {
  const { length } = course.route;
  const line = el('span', { class: 'progress' });
  line.style.width = `${length === 0 ? 0 : 100 * Math.min(positionOf(course, place.step) / length, 1)}%`;
  return line;
}

/** @param {Now} now @param {string} title @param {Listed[]} lessons */
function picker({ words, place, course }, title, lessons) {
  const offered = [...lessons, { name: NEW, title: words.text('lesson.own') }].flatMap(
    (/** @type {Listed} */ { name, title, schedules = [] }) =>
      [...schedules, { steps: '', title }].map((version) => ({ name, ...version })),
  );
  const isOpen = (/** @type {{name: string, steps: string}} */ { name, steps }) =>
    name === course.name && steps === place.steps;
  if (!offered.some(isOpen)) offered.push({ name: course.name, steps: place.steps, title });
  const options = offered.map((one) =>
    el('option', { value: `${one.name} ${one.steps}`.trim(), selected: isOpen(one) }, one.title),
  );
  return el('select', { 'data-do': 'choose', 'aria-label': words.text('lesson.choose') }, ...options);
}

/** The step, the keyboard hints and the exit. @param {Now} now @param {number} choices how many can be selected */
export function presenterBar(now, choices) {
  const hint = (/** @type {string} */ key, /** @type {string} */ id) => [el('kbd', {}, key), now.words.text(id)];
  return el(
    'div',
    { class: 'presenter-bar' },
    stepMenu(now, el('b', {}, stepCount(now))),
    button('back', { class: 'quiet' }, ...hint('←', 'lesson.back')),
    button('next', { class: 'quiet', hidden: now.place.step >= recapOf(now.course) }, ...hint('→', 'lesson.advance')),
    el('span', { hidden: choices === 0 }, ...hint(`1–${Math.min(choices, 9)}`, 'lesson.select')),
    el('span', {}, ...hint('B', 'lesson.blank')),
    button('join', { class: 'quiet' }, ...hint('Q', 'lesson.join')),
    button('present', { class: 'quiet' }, ...hint('Esc', 'lesson.exit')),
  );
}
