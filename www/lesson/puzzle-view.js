// What a puzzle shows: its goals as they stand, the settings, and all tries on one scale.

import { written } from '../base/paths.js';
import { el, sign } from '../ui/dom.js';
import { figure, filled } from './asked.js';
import { best, changes, isMet, isSolved, valueIn } from './puzzle.js';
import { button } from './view.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {import('./puzzle.js').Puzzle} Puzzle */
/** @typedef {import('./puzzle.js').Setting} Setting */
/** @typedef {{label: string, value: number}} Try */
/**
 * @typedef {object} Open What is to be shown.
 * @property {Words} words
 * @property {import('./course.js').Step & {puzzle: Puzzle}} step
 * @property {boolean} isLast
 * @property {string} link as it is now
 * @property {Report} report
 * @property {Report} begun the report of the start
 * @property {import('../base/engine.js').Offers} offers
 * @property {Try[]} tries
 * @property {string} solution a solution in words, where it was asked for
 */

/** What a value is called. @param {Setting} setting @param {string} value @param {Pick<Open, 'words' | 'offers'>} now */
function called({ name }, value, { words, offers }) {
  if (name === 'client') return offers.title(value);
  if (name === 'assignor') return offers.assignorNames.get(value)?.title ?? value;
  return name === 'format' ? words.text(`format.${value}`) : value;
}

/** @param {Open} now @param {Setting} setting @param {number} at */
function control(now, setting, at) {
  const { step: { puzzle, link: start }, link } = now;
  const value = valueIn(setting, link, start);
  const others = changes(puzzle, link, start).filter((one) => one !== setting);
  // After one change the others rest until it is undone.
  const attributes = { 'data-set': at, id: `setting-${at}`, disabled: others.length >= puzzle.most };
  const { from, to, of } = setting;
  const made = of ? el('select', attributes, ...of.map((one) => el('option', { value: one, selected: one === value }, called(setting, one, now))))
    : from === undefined ? el('textarea', { ...attributes, rows: 3, spellcheck: 'false' }, value)
      : el('input', { ...attributes, type: 'range', min: from, max: to ?? from, value });
  return el('li', { 'data-changed': value !== valueIn(setting, start, start) },
    el('label', { for: attributes.id }, puzzle.names[setting.name]), made, from === undefined ? '' : el('output', { for: attributes.id }, value));
}

/** @param {Open} now */
export function puzzle(now) {
  const { words, step, step: { puzzle, link: start }, link, report, begun, tries, solution, isLast } = now;
  const say = (/** @type {string} */ text, of = report) => filled(text, of, null, words);
  const changed = changes(puzzle, link, start).length;
  const why = changes(puzzle, link, start).map(({ name }) => say(puzzle.why[name] ?? '')).join(' ');
  const isDone = isSolved(puzzle, report, link, start);
  const goal = (/** @type {boolean} */ isMet, /** @type {string} */ text) =>
    el('li', { 'data-met': isMet }, el('span', { class: 'icon' }, sign(isMet ? 'on' : 'hot')), text, el('span', { class: 'hidden' }, ` (${words.text(isMet ? 'lesson.puzzle.met' : 'lesson.puzzle.open')})`));
  return el('section', { class: 'puzzle', 'data-solved': isDone },
    el('p', { class: 'lead' }, say(step.lead, begun)),
    el('h2', { tabindex: -1 }, say(step.question, begun)),
    el('ul', { class: 'goals' },
      ...puzzle.goals.map((one, at) => goal(isMet(one, report, link, start), say(puzzle.says[at]))),
      goal(changed <= puzzle.most, words.text('lesson.puzzle.free', { n: changed, m: puzzle.most }, changed))),
    el('ul', { class: 'settings' }, ...puzzle.settings.map((setting, at) => control(now, setting, at))),
    el('p', { class: 'solution', role: 'status' }, ...(isDone ? [el('b', {}, words.text('lesson.puzzle.solved')), ` ${why} `] : []), solution),
    ...(tries.length > 0 ? [scale(tries, puzzle.goals[0], report, words)] : []),
    el('div', { class: 'ways' },
      button('undo', { class: 'plain', disabled: changed === 0 }, words.text('lesson.puzzle.undo')),
      button('solve', { class: 'plain' }, words.text('lesson.puzzle.show')),
      button('step', { class: isDone ? 'plain first' : 'plain' }, words.text(isLast ? 'lesson.end' : 'lesson.puzzle.next'), sign('right'))));
}

/** All tries on one scale, with the goal on it. @param {Try[]} tries @param {import('./puzzle.js').Goal} target @param {Report} report @param {Words} words */
function scale(tries, target, report, words) {
  const { of, kind } = figure(report, target.figure ?? '');
  const goal = target.below ?? of ?? 0;
  const least = kind === 'ratio' ? 1 : 0;
  const most = Math.max(...tries.map(({ value }) => value), goal) * 1.05;
  const place = (/** @type {HTMLElement} */ mark, /** @type {number} */ value) => {
    mark.style.setProperty('--at', String((value - least) / (most - least)));
    return mark;
  };
  const last = tries.length - 1;
  return el('div', { class: 'tries' }, el('h3', {}, words.text('lesson.puzzle.tries')),
    el('ol', {}, place(el('li', { class: 'goal' }, el('span', {}, `${words.text('lesson.puzzle.goal')} ${written(goal, kind, words)}`)), goal),
      ...tries.map(({ label, value }, at) => place(el('li', { 'aria-current': at === last ? 'true' : null, title: `${label}: ${written(value, kind, words)}` },
        el('span', {}, at === 0 || at === last ? written(value, kind, words) : '')), value))));
}

/** A solution in words, out of all that a single change can do. @param {Pick<Open, 'words' | 'step' | 'offers'>} now @param {import('./puzzle.js').Work} work */
export function solved({ words, step: { puzzle, link }, offers }, work) {
  const found = best(puzzle, link, work);
  if (!found) return words.text('lesson.puzzle.none');
  const named = { name: puzzle.names[found.setting.name], value: called(found.setting, found.value, { words, offers }) };
  return found.figure === null ? words.text('lesson.puzzle.one', named) : words.text('lesson.puzzle.best', { ...named, n: written(found.figure, 'ratio', words) });
}

/** What was tried, where there is a scale for it: the same once. @param {Try[]} tries @param {Pick<Open, 'words' | 'step' | 'link' | 'report'>} now */
export function tried(tries, { words, step: { puzzle, link: start }, link, report }) {
  const [{ figure: name }] = puzzle.goals;
  const value = figure(report, name ?? '').value;
  if (typeof value !== 'number') return [];
  const label = changes(puzzle, link, start).map((setting) => `${puzzle.names[setting.name]} ${valueIn(setting, link, start)}`).join(', ') || words.text('lesson.puzzle.start');
  return [...tries.filter((one) => one.label !== label), { label, value }];
}

/** Has the fields say what the link says, which a typing hand may have left. @param {HTMLElement} holder */
export function follow(holder) {
  for (const field of /** @type {NodeListOf<HTMLInputElement>} */ (holder.querySelectorAll('input[data-set]'))) field.value = field.getAttribute('value') ?? '';
  for (const field of holder.querySelectorAll('select[data-set]')) for (const option of /** @type {HTMLSelectElement} */ (field).options) option.selected = option.hasAttribute('selected');
  for (const field of /** @type {NodeListOf<HTMLTextAreaElement>} */ (holder.querySelectorAll('textarea[data-set]'))) if (!field.matches(':focus')) field.value = field.textContent ?? '';
}
