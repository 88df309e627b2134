// What a puzzle shows: its goals as they stand, the settings, and all tries on one scale.

import { written } from '../base/paths.js';
import { el, sign } from '../ui/dom.js';
import { figure, filled } from './asked.js';
import { button } from './button.js';
import { best, changes, isMet, isSolved, valueIn } from './puzzle.js';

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
  const {
    step: { puzzle, link: start },
    link,
  } = now;
  const value = valueIn(setting, link, start);
  const others = changes(puzzle, link, start).filter((one) => one !== setting);
  // After one change the others rest until it is undone.
  const attributes = { 'data-set': at, id: `setting-${at}`, disabled: others.length >= puzzle.most };
  const { from, to, of } = setting;
  const made = of
    ? el(
        'select',
        attributes,
        ...of.map((one) => el('option', { value: one, selected: one === value }, called(setting, one, now))),
      )
    : from === undefined
      ? el('textarea', { ...attributes, rows: 2, spellcheck: 'false' }, value)
      : el('input', { ...attributes, type: 'range', min: from, max: to ?? from, value });
  return el(
    'li',
    { 'data-changed': value !== valueIn(setting, start, start) },
    el('label', { for: attributes.id }, puzzle.names[setting.name]),
    el('output', { for: attributes.id }, from === undefined ? '' : value),
    made,
  );
}

/** @param {Open} now @returns {import('./stage.js').Parts} */
export function puzzle(now) {
  const { step, report, link } = now;
  const isDone = isSolved(step.puzzle, report, link, step.link);
  return {
    prompt: [task(now), solution(now, isDone)],
    outcome: [goals(now)],
    controls: [
      el('ul', { class: 'settings' }, ...step.puzzle.settings.map((setting, at) => control(now, setting, at))),
    ],
    navigation: navigation(now, isDone),
  };
}

/** @param {Open} now */
function task({ step, begun, words, tries, report }) {
  return el(
    'div',
    { class: 'ask' },
    el('p', { class: 'lead' }, filled(step.lead, begun, null, words)),
    el('h2', { tabindex: -1 }, filled(step.question, begun, null, words)),
    tries.length > 0 ? scale(tries, step.puzzle.goals[0], report, words) : '',
  );
}

/** Why the attempt works, or else the solution that was asked for. @param {Open} now @param {boolean} isDone */
function solution({ step: { puzzle, link: start }, link, report, words, solution }, isDone) {
  const why = changes(puzzle, link, start).map(({ name }) => filled(puzzle.why[name] ?? '', report, null, words));
  const text = isDone ? [el('b', {}, words.text('lesson.puzzle.solved')), ` ${why.join(' ')}`] : [];
  return el(
    'div',
    { class: 'found solution', role: 'status', 'data-solved': isDone, 'data-answer': isDone || solution !== '' },
    el('p', {}, ...text),
    el('p', {}, solution),
  );
}

/** @param {Open} now */
function goals({ step: { puzzle, link: start }, link, report, words }) {
  const items = puzzle.goals.map((goal, at) => {
    const met = isMet(goal, report, link, start);
    const text = (!met && puzzle.unmet?.[at]) || puzzle.says[at];
    const state = el('span', { class: 'hidden' }, ` (${words.text(met ? 'lesson.puzzle.met' : 'lesson.puzzle.open')})`);
    return el('li', { 'data-met': met }, sign(met ? 'on' : 'hot'), filled(text, report, null, words), state);
  });
  const n = changes(puzzle, link, start).length;
  const limit = el(
    'li',
    {},
    sign(n <= puzzle.most ? 'on' : 'hot'),
    words.text('lesson.puzzle.free', { n, m: puzzle.most }, n),
  );
  return el('ul', { class: 'goals' }, ...items, limit);
}

/** @param {Open} now @param {boolean} isDone */
function navigation({ step, link, words, isLast }, isDone) {
  return [
    button(
      'undo',
      { class: 'quiet', disabled: changes(step.puzzle, link, step.link).length === 0 },
      words.text('lesson.puzzle.undo'),
    ),
    button('solve', { class: 'quiet' }, words.text('lesson.puzzle.show')),
    button(
      'step',
      { class: isDone ? 'plain first' : 'plain' },
      words.text(isLast ? 'lesson.end' : 'lesson.puzzle.next'),
    ),
  ];
}

/** All tries on one scale, with the goal on it. @param {Try[]} tries @param {import('./puzzle.js').Goal} target @param {Report} report @param {Words} words */
function scale(tries, target, report, words) {
  const { of, kind } = figure(report, target.figure ?? '');
  const goal = target.below ?? of ?? 0;
  const most = Math.max(...tries.map(({ value }) => value), goal) * 1.05;
  const place = (/** @type {HTMLElement} */ mark, /** @type {number} */ value) => {
    mark.style.setProperty('--at', String(value / most));
    return mark;
  };
  const last = tries.length - 1;
  return el(
    'div',
    { class: 'tries' },
    el('h3', {}, words.text('lesson.puzzle.tries')),
    el(
      'ol',
      {},
      place(
        el(
          'li',
          { class: 'goal' },
          el('span', {}, `${words.text('lesson.puzzle.goal')} ${written(goal, kind, words)}`),
        ),
        goal,
      ),
      ...tries.map(({ label, value }, at) =>
        place(
          el(
            'li',
            { 'aria-current': at === last ? 'true' : null, title: `${label}: ${written(value, kind, words)}` },
            el('span', {}, at === 0 || at === last ? written(value, kind, words) : ''),
          ),
          value,
        ),
      ),
    ),
  );
}

/** A solution in words, out of all that a single change can do. @param {Pick<Open, 'words' | 'step' | 'offers'>} now @param {import('./puzzle.js').Work} work */
export function solved({ words, step: { puzzle, link }, offers }, work) {
  const found = best(puzzle, link, work);
  if (!found) return words.text('lesson.puzzle.none');
  const named = {
    name: puzzle.names[found.setting.name],
    value: called(found.setting, found.value, { words, offers }),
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
