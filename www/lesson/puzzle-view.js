// What a puzzle shows: its goals as they stand, the settings, and all tries on one scale.

import { written } from '../base/paths.js';
import { legendEntries } from '../figure/legend.js';
import { el, sign } from '../ui/dom.js';
import { figure, filled } from './asked.js';
import { button } from './button.js';
import { best, changes, isBlank, isMet, isSolved, rejectionOf, valueIn } from './puzzle.js';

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
 * @property {import('../pkg/copartition.js').LegendEntry[]} marks the legend, if the chart has none of its own
 * @property {Try[]} tries
 * @property {string} solution the hint or a solution in words, where it was asked for
 */
/** @typedef {Open & {changed: Setting[], isDone: boolean}} Attempt */

/** What a value is called. @param {Setting} setting @param {string} value @param {Pick<Open, 'words' | 'step'>} now */
function called({ name }, value, { words, step: { puzzle } }) {
  return (
    new Map(Object.entries(puzzle.options ?? {})).get(value) ??
    (name === 'format' ? words.text(`format.${value}`) : value)
  );
}

/** @param {Open} now @returns {import('./stage.js').Parts} */
export function puzzle(now) {
  const { step, report, link } = now;
  const isDone = isSolved(step.puzzle, report, link, step.link);
  const attempt = { ...now, isDone, changed: changes(step.puzzle, link, step.link) };
  return {
    prompt: [task(attempt), solution(attempt)],
    outcome: [goals(attempt)],
    controls: [el('p', { class: 'marks' }, ...legendEntries('span', now.marks))],
    settings: step.puzzle.settings.map((setting) => control(attempt, setting)),
    navigation: navigation(attempt),
  };
}

/** @param {Attempt} attempt @param {Setting} setting @returns {import('./settings.js').Control} */
function control(attempt, setting) {
  const { step, link, changed } = attempt;
  return {
    setting,
    label: step.puzzle.names[setting.name],
    value: valueIn(setting, link, step.link),
    nameOf: (value) => called(setting, value, attempt),
    // At the limit of changes, the other settings are disabled until one is undone.
    isDisabled: changed.filter((one) => one !== setting).length >= step.puzzle.most,
  };
}

/** @param {Attempt} attempt */
function task({ step, begun, words, tries, report }) {
  return el(
    'div',
    { class: 'ask' },
    el('p', { class: 'lead' }, filled(step.lead, begun, null, words)),
    el('h2', { tabindex: -1 }, filled(step.question, begun, null, words)),
    tries.length > 0 ? scale(tries, step.puzzle.goals[0], report, words) : '',
  );
}

/** Why the attempt works or is rejected, and the help that was asked for. @param {Attempt} attempt */
function solution({ step: { puzzle, link: start }, link, changed, isDone, report, words, solution }) {
  const why = changed.map(({ name }) => filled(puzzle.why[name] ?? '', report, null, words));
  const rejection = rejectionOf(puzzle, report, link, start);
  const text = isDone ? [el('b', {}, words.text('lesson.puzzle.solved')), ` ${why.join(' ')}`] : [rejection];
  const state = { 'data-solved': isDone, 'data-answer': isDone || solution + rejection !== '' };
  return el(
    'div',
    { class: 'found solution', role: 'status', ...state },
    el('p', {}, ...text),
    el('p', {}, isDone && solution === puzzle.hint ? '' : solution),
  );
}

/** @param {Attempt} attempt */
function goals({ step: { puzzle, link: start }, link, changed, report, words }) {
  const n = changed.length;
  const unmet = isBlank(puzzle, link, start) ? [] : puzzle.unmet;
  const items = puzzle.goals.map((goal, at) => {
    const met = isMet(goal, report, link, start);
    const text = (!met && unmet?.[at]) || puzzle.says[at];
    const state = el('span', { class: 'hidden' }, ` (${words.text(met ? 'lesson.puzzle.met' : 'lesson.puzzle.open')})`);
    return el('li', { 'data-met': met }, sign(met ? 'on' : 'hot'), filled(text, report, null, words), state);
  });
  const limit = words.text('lesson.puzzle.free', { n, m: puzzle.most }, n);
  if (puzzle.settings.length === 1) return el('ul', { class: 'goals' }, ...items);
  return el('ul', { class: 'goals' }, ...items, el('li', {}, sign(n <= puzzle.most ? 'on' : 'hot'), limit));
}

/** @param {Attempt} attempt */
function navigation({ changed, isDone, words, isLast, solution }) {
  const help = solution || isDone ? ['solve', 'lesson.puzzle.show'] : ['hint', 'lesson.puzzle.hint'];
  const next = words.text(isLast ? 'lesson.end' : 'lesson.puzzle.next');
  return [
    button('undo', { class: 'quiet', disabled: changed.length === 0 }, words.text('lesson.puzzle.undo')),
    button(help[0], { class: 'quiet' }, words.text(help[1])),
    button('step', { class: isDone ? 'plain first' : 'plain' }, next),
  ];
}

/** All tries on one scale, with the goal on it. @param {Try[]} tries @param {import('./puzzle.js').Goal} target @param {Report} report @param {Words} words */
function scale(tries, target, report, words) {
  const { of, kind } = figure(report, target.figure ?? '');
  const goal = target.below ?? of ?? 0;
  const most = Math.max(...tries.map(({ value }) => value), goal) * 1.05;
  /** @param {number} value @param {string} text @param {Record<string, string | null>} attributes */
  const mark = (value, text, attributes) => {
    const item = el('li', attributes, el('span', {}, text));
    item.style.setProperty('--at', String(value / most));
    return item;
  };
  const marks = tries.map(({ label, value }, index) => {
    const [text, isLast] = [written(value, kind, words), index === tries.length - 1];
    const attributes = { 'aria-current': isLast ? 'true' : null, title: `${label}: ${text}` };
    return mark(value, index === 0 || isLast ? text : '', attributes);
  });
  const goalMark = mark(goal, `${words.text('lesson.puzzle.goal')} ${written(goal, kind, words)}`, { class: 'goal' });
  const heading = el('h3', {}, words.text('lesson.puzzle.tries'));
  return el('div', { class: 'tries' }, heading, el('ol', {}, goalMark, ...marks));
}

/** The unsolved puzzle as a worksheet's task. @param {Pick<Open, 'words' | 'step'>} now @returns {import('./sheet.js').PrintedTask} */
export function printedPuzzle(now) {
  const [{ words }, { puzzle, link }] = [now, now.step];
  const fields = puzzle.settings.map((setting) => {
    const nameOf = (/** @type {string} */ value) => called(setting, value, now);
    const current = valueIn(setting, link, link);
    return {
      label: words.text('lesson.puzzle.current', { name: puzzle.names[setting.name], value: nameOf(current) }),
      options: setting.of?.filter((value) => value !== current).map(nameOf),
    };
  });
  return { lead: fields.length > 1 ? words.text('lesson.puzzle.limit', { n: puzzle.most }, puzzle.most) : '', fields };
}

/** A solution in words: the stored one, or the best of all that a single change can do. @param {Pick<Open, 'words' | 'step'>} now @param {import('./puzzle.js').Work} work */
export function solved(now, work) {
  const [{ words }, { puzzle, link }] = [now, now.step];
  const stored = puzzle.solution?.map((value, index) => {
    const setting = puzzle.settings[index];
    return `${puzzle.names[setting.name]}: ${called(setting, value, now)}`;
  });
  if (stored) return words.text('lesson.puzzle.several', { settings: stored.join('; ') });
  const found = best(puzzle, link, work);
  if (!found) return words.text('lesson.puzzle.none');
  const named = {
    name: puzzle.names[found.setting.name],
    value: called(found.setting, found.value, now),
  };
  return found.figure === null
    ? words.text('lesson.puzzle.one', named)
    : words.text('lesson.puzzle.best', { ...named, n: written(found.figure, 'share', words) });
}

/** What was tried, where there is a scale for it: the same once. @param {Try[]} tries @param {Pick<Open, 'words' | 'step' | 'link' | 'report'>} now */
export function tried(tries, { words, step: { puzzle, link: start }, link, report }) {
  const [{ figure: name }] = puzzle.goals;
  const value = figure(report, name ?? '').value;
  if (typeof value !== 'number') return [];
  const label =
    changes(puzzle, link, start)
      .map((setting) => `${puzzle.names[setting.name]} ${valueIn(setting, link, start)}`)
      .join(', ') || words.text('lesson.puzzle.start');
  return [...tries.filter((one) => one.label !== label), { label, value }];
}
