// What a lesson shows beside its figure. All of it is made anew for each place: a button says what it does in `data-do`, and one listener hears them all.

import { changedFields, settingsText } from '../base/settings.js';
import { el, sign } from '../ui/dom.js';
import { nodes } from '../ui/said.js';
import { compared, figure, filled, guessesFor, isRight, told } from './asked.js';
import { NEW } from './course.js';
import { reveal } from './reveal.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../base/words.js').Words} Words */
/**
 * @typedef {object} Now What is to be shown.
 * @property {Words} words
 * @property {import('./place.js').Place} place
 * @property {import('./course.js').Course} course
 * @property {import('./course.js').Step} step
 * @property {Report[]} reports of the question, and after each of its changes
 */
/** @typedef {Now & {assumed?: string, offers: import('../base/engine.js').Offers, choices: import('../base/engine.js').Choices}} Revealed */

/** Up to so many are shown as cells to count. */
const CELLS = 12;
/** Cells that are keys which line up, and others that do not. */
const LINE_UP = /Together( of |$)/;

/** @param {string} does @param {Record<string, string | number | boolean | null>} attributes @param {...(Node | string)} children */
export const button = (does, attributes, ...children) => el('button', { type: 'button', 'data-do': does, ...attributes }, ...children);

/** A sentence whose numbers keep their unit on the same line. @param {import('../pkg/copartition.js').Text} text */
const whole = (text) => nodes(text.map((piece) => (typeof piece === 'string' ? piece.replace(/(\d) (?=[%×])/g, '$1\u00a0') : piece)));

/** A text of the step with the numbers of the report. @param {Now} now @param {string} text @param {number} [change] */
const say = ({ reports, step, words }, text, change = step.bet) => filled(text, reports[0], reports[change] ?? reports[0], words);

/** The figure that is asked for. @param {Now} now */
const asked = ({ reports, step }) => figure(reports[step.bet] ?? reports[0], step.figure);

/** The guesses, whose texts may hold numbers of the report. @param {Now} now */
export const guesses = (now) => guessesFor(now.step.guesses.map((guess) => say(now, guess)), asked(now), now.words);

/** So many of so many as cells: sure, perhaps, not. @param {number} sure @param {number} perhaps @param {number} of */
const cells = (sure, perhaps, of) => el('span', { class: 'counted', 'aria-hidden': 'true' },
  ...Array.from({ length: of }, (_, at) => el('i', { class: at < sure ? 'sure' : at < perhaps ? 'perhaps' : null })));

/** @param {import('./asked.js').Guess} guess @param {import('./asked.js').Figure} figure */
const guessed = ({ from = 0, to = 0, is }, { of }) => (is !== undefined || of === null || of > CELLS ? [] : [cells(from, to, of)]);

/** The question with its guesses; nothing here knows the answer. @param {Now} now */
export function question(now) {
  const { words, step } = now;
  const wanted = asked(now);
  return el('section', { class: 'ask' },
    el('p', { class: 'lead' }, say(now, step.lead)),
    el('h2', { tabindex: -1 }, say(now, step.question)),
    el('div', { class: 'guesses', role: 'group', 'aria-label': words.text('lesson.guesses') },
      ...guesses(now).map((guess, at) => button('guess', { 'data-guess': at + 1 }, el('kbd', { 'aria-hidden': 'true' }, String(at + 1)), el('b', {}, guess.text), ...guessed(guess, wanted)))),
    button('next', { class: 'quiet' }, words.text('lesson.skip')));
}

/** A change's button: the author's text, or else the settings that it makes. @param {Revealed} now @param {number} at from 1 */
export function changeName(now, at) {
  const { step, reports, choices } = now;
  const { text, set } = step.changes[at - 1];
  const fields = changedFields(reports[0].link, reports[at].link);
  return say(now, text, at) || settingsText(fields, { ...now, report: reports[at] }, choices) || [...set].map((field) => field.join('=')).join(', ');
}

/** The answer beside the guess, what can be changed, and what to take home. @param {Revealed} now @param {import('../pkg/copartition.js').Sentence} sentence what the engine says */
export function answer(now, sentence) {
  const { words, step, place, course } = now;
  const isLast = place.change >= step.changes.length || step.changes[place.change]?.type !== null;
  const { headline, why } = reveal(now, place.change, sentence);
  const isOtherView = now.reports[place.change].settings.panel !== (now.reports[step.bet] ?? now.reports[0]).settings.panel && place.change > 0;
  const next = words.text(place.step < course.steps.length ? 'lesson.next' : 'lesson.end');
  return el('section', { class: 'found', 'data-answer': true },
    el('p', { class: 'lead' }, isOtherView ? changeName(now, place.change) : say(now, step.question)),
    el('h2', { tabindex: -1 }, ...whole(headline)),
    el('p', { class: 'why' }, ...whole(why)),
    now.assumed ? el('p', { class: 'assumes' }, now.assumed) : '',
    ...(place.change === step.bet ? comparison(now) : []),
    ...(step.changes.length > 0 ? [changes(now)] : []),
    step.take && el('div', { class: 'take', 'data-last': isLast }, el('p', {}, words.text('lesson.take')), el('strong', {}, say(now, step.take))),
    el('div', { class: 'ways' },
      button('back', { class: 'plain', 'aria-label': words.text('lesson.back') }, sign('left')),
      button('step', { class: isLast ? 'plain first' : 'plain' }, next, sign('right'))));
}

/** How the guess compares with what is so. @param {Now} now */
function comparison(now) {
  const { words, place, step } = now;
  const guess = guesses(now)[(place.guess ?? 0) - 1];
  const found = asked(now);
  const is = told(found, words);
  const drawn = found.of === null || found.of > CELLS || typeof found.value !== 'number' ? [] : [LINE_UP.test(step.figure) ? signs(found.value, found.of) : cells(found.value, found.value, found.of)];
  return [
    ...(guess ? [el('p', { class: 'compared', 'data-right': isRight(guess, found) }, compared(guess, found, words))] : []),
    el('ul', { class: 'marked-choices' }, ...guesses(now).map((choice, at) => markedChoice(choice.text, isRight(choice, found), at + 1 === place.guess, words))),
    ...(is ? [el('dl', { class: 'said' }, el('dt', {}, words.text('lesson.is')), el('dd', {}, el('b', {}, is), ...drawn))] : []),
  ];
}

/** @param {string} text @param {boolean} isCorrect @param {boolean} isChosen @param {Words} words */
const markedChoice = (text, isCorrect, isChosen, words) => el('li', { 'data-correct': isCorrect, 'data-chosen': isChosen },
  el('b', {}, text),
  isCorrect ? el('span', { class: 'hidden' }, words.text('lesson.right')) : '',
  isChosen ? el('small', {}, words.text('lesson.said')) : '');

/** Keys that line up, and those that do not. @param {number} on @param {number} of */
const signs = (on, of) => el('span', { class: 'counted', 'aria-hidden': 'true' }, ...Array.from({ length: of }, (_, at) => sign(at < on ? 'on' : 'off')));

/** One thing to change, in one or several goes: what each came to is shown once it was made. @param {Revealed} now */
function changes(now) {
  const { words, step, place, reports } = now;
  const result = (/** @type {number} */ change) => told(figure(reports[change], step.result), words);
  // What the question asks about is the first of them, unless the bet was on a change.
  const goes = step.changes.map((change, at) => go(now, change, at + 1, result));
  return el('div', { class: 'changes' },
    el('h3', {}, words.text('lesson.change')),
    el('ol', {}, ...(step.bet > 0 || result(0) === '' ? [] : [el('li', {}, button('change', { 'data-change': 0, 'aria-pressed': place.change === 0 ? 'true' : 'false' }, el('b', {}, words.text('lesson.now')), el('span', {}, result(0))))]), ...goes));
}

/** @param {Revealed} now @param {import('./course.js').Change} change @param {number} at @param {(change: number) => string} result */
function go(now, change, at, result) {
  const { words, place, reports } = now;
  const text = changeName(now, at);
  if (change.type !== null) {
    const typed = place.change === at ? reports[at].keys.rows[0]?.key ?? '' : '';
    return el('li', { class: 'typed' }, el('form', { 'data-do': 'type' },
      el('label', {}, text, el('input', { type: 'text', name: change.type, value: typed, autocomplete: 'off', spellcheck: 'false', maxlength: 60 })),
      el('button', { class: 'plain' }, words.text('lesson.type'))));
  }
  const isDone = place.change >= at;
  const isNext = place.change === at - 1;
  return el('li', {}, button('change', { 'data-change': at, class: isNext ? 'first' : null, 'aria-pressed': place.change === at ? 'true' : 'false' },
    el('b', {}, text), el('span', {}, isDone ? result(at) : words.text(isNext ? 'lesson.try' : 'lesson.then'))));
}

/** After the last step: all sentences to take home, and what to do next. @param {Words} words @param {string[]} takes */
export const end = (words, takes) => el('section', { class: 'end' },
  el('h2', { tabindex: -1 }, words.text('lesson.done')),
  el('ol', {}, ...takes.map((take) => el('li', {}, take))),
  el('div', { class: 'ways' },
    button('back', { class: 'plain', 'aria-label': words.text('lesson.back') }, sign('left')),
    button('close', { class: 'plain first' }, words.text('lesson.free')),
    button('puzzles', { class: 'plain' }, words.text('lesson.puzzles')),
    button('print', { class: 'plain' }, words.text('lesson.print')),
    button('article', { class: 'plain' }, words.text('lesson.article')),
    button('first', { class: 'plain' }, words.text('lesson.again'))));

/** What is wrong with a lesson, each with where it stands. @param {import('./course.js').Wrong[]} all @param {Words} words */
export const refusal = (all, words) => el('section', { role: 'alert' }, el('h2', { tabindex: -1 }, words.text('lesson.bad')),
  el('ul', {}, ...all.map(({ where, code, given }) => el('li', {}, el('b', {}, where), ': ', words.text(`lesson.bad.${code}`, { given })))));

/** The presenter's keyboard hints and exit button. @param {Words} words @param {number} choices how many can be selected */
export function presenterBar(words, choices) {
  const hint = (/** @type {string} */ key, /** @type {string} */ id) => [el('kbd', {}, key), words.text(id)];
  return el('div', { class: 'presenter-bar' },
    button('back', {}, ...hint('←', 'lesson.back')),
    button('next', {}, ...hint('→', 'lesson.advance')),
    choices > 0 ? el('span', {}, ...hint(`1–${Math.min(choices, 9)}`, 'lesson.select')) : '',
    el('span', {}, ...hint('B', 'lesson.blank')),
    button('present', {}, ...hint('Esc', 'lesson.exit')));
}

/** The bar above: which lesson, how far, and the ways out. @param {Omit<Now, 'step' | 'reports'>} now @param {boolean} isWhole whether it is a page of its own @param {{name: string, title: string}[]} all */
export function top({ words, place, course }, isWhole, all) {
  const steps = course.steps.length;
  const title = course.title || words.text('lesson.choose');
  const choice = el('select', { 'data-do': 'choose', 'aria-label': words.text('lesson.choose') }, 
    ...[...all, { name: NEW, title: words.text('lesson.own') }].map(({ name, title }) => el('option', { value: name, selected: name === course.name }, title)),
    ...(all.some(({ name }) => name === course.name) || course.name === NEW ? [] : [el('option', { value: course.name, selected: true }, title)]));
  return [
    ...(isWhole ? [el('h1', { class: 'hidden' }, `Copartition: ${title}`), choice] : [el('b', {}, title)]),
    el('span', { class: 'progress', 'aria-hidden': 'true' }, ...course.steps.map((_, at) => el('i', { class: at + 1 < place.step ? 'done' : at + 1 === place.step ? 'here' : null }))),
    el('span', { class: 'count' }, place.step > steps || steps === 0 ? '' : words.text('lesson.step', { n: place.step, m: steps })),
    ...(isWhole ? [
      ...(steps === 0 ? [] : [button('present', { class: 'plain' }, words.text('lesson.present'), el('kbd', { 'aria-hidden': 'true' }, 'P'))]),
      button('close', { class: 'plain', 'aria-label': words.text('lesson.close') }, '×'),
    ] : []),
  ];
}
