// Where one is in a lesson, as it stands in a link: `v1:lesson=partitions&lesson.step=3&b=8`. The scenario's own fields stand beside it, so that a
// reader that knows no lessons shows the right picture.

import { encodeValue, fieldsIn, hasField, linkWith, topicIds, valueOf } from '../base/fields.js';

/**
 * @typedef {object} Place
 * @property {string} lesson its name; empty where there is none
 * @property {string} steps the numbers of the selected steps, separated by commas; empty for all
 * @property {number} step from 1; one more than there are is the end
 * @property {number | null} guess from 1, or 0 where the answer was asked for without one; null before that
 * @property {number | null} choice the same, in a step whose options were revised
 * @property {number} change how many of the step's changes were made
 * @property {string} page `start` of the lesson; `intro`, `intro2`…; `held` for a guess that waits; `why`, `task`, `solution` or `fix`; or else empty
 * @property {string} values what the student has set in a task or sent to the queues, one per line
 * @property {boolean} inRoom whether a student follows a presenter
 * @property {boolean} presents whether it is shown to a room
 * @property {string} own a lesson of one's own, as text
 */
/** @typedef {import('../base/fields.js').Fields} Fields */

/** A step's question. */
export const ASKING = { guess: null, choice: null, change: 0, page: '', values: '' };
/** A task, and the same with a solution set. */
export const TASK_PAGES = /** @type {const} */ (['task', 'solution']);
/** A lesson's first page: the join slide, an introduction or the question. */
export const START = { ...ASKING, step: 1, page: 'start' };
/** Fields that are about the lesson, or about who looks at it: no part of what a step shows. */
const BESIDE = /^(lesson(\..+)?|view|lang|theme)$/;

/** @param {string} text @param {number} least */
const whole = (text, least) => (/^\d{1,3}$/.test(text) ? Math.max(Number(text), least) : least);

/** @param {string} link @returns {Place} */
export function placeIn(link) {
  const of = (/** @type {string} */ name) => valueOf(link, name);
  const skipsQuestion = TASK_PAGES.some((page) => page === of('lesson.page')) && !hasField(link, ['lesson.choice']);
  return {
    lesson: of('lesson'),
    steps: of('lesson.steps'),
    step: whole(of('lesson.step'), 1),
    guess: hasField(link, ['lesson.guess']) || skipsQuestion ? whole(of('lesson.guess'), 0) : null,
    choice: hasField(link, ['lesson.choice']) ? whole(of('lesson.choice'), 0) : null,
    change: whole(of('lesson.change'), 0),
    page: of('lesson.page') || (hasField(link, ['lesson.step', 'lesson.guess', 'lesson.choice']) ? '' : 'start'),
    values: of('lesson.values'),
    inRoom: of('view') === 'room',
    presents: of('view') === 'present',
    own: of('lesson.text'),
  };
}

/** The link of a place; language and theme are those of the link before. @param {Place} place @param {string} scenario a link @param {string} before */
export function linkOf({ lesson, steps, step, guess, choice, change, page, values, inRoom, presents, own }, scenario, before) {
  const kept = [...fieldsIn(before)].filter(([name]) => name === 'lang' || name === 'theme');
  const said = [
    ...(lesson ? [['lesson', lesson]] : []),
    ...(own ? [['lesson.text', own]] : []),
    ...(steps ? [['lesson.steps', steps]] : []),
    ...((step > 1 && page !== 'start') || (page === '' && guess === null && choice === null) ? [['lesson.step', String(step)]] : []),
    ...(guess === null ? [] : [['lesson.guess', String(guess)]]),
    ...(choice === null ? [] : [['lesson.choice', String(choice)]]),
    ...(change > 0 ? [['lesson.change', String(change)]] : []),
    ...(page && page !== 'start' ? [['lesson.page', page]] : []),
    ...(values ? [['lesson.values', values]] : []),
    ...(presents || inRoom ? [['view', presents ? 'present' : 'room']] : []),
  ].map(([name, value]) => /** @type {[string, string]} */ ([name, name === 'lesson.steps' ? value.split(',').map(encodeValue).join() : encodeValue(value)]));
  return linkWith(new Map([...said, ...scenarioIn(scenario), ...kept]));
}

/** What a link says of the scenario alone. @param {string} link @returns {Fields} */
export const scenarioIn = (link) => new Map([...fieldsIn(link)].filter(([name]) => !BESIDE.test(name)));

/** A scenario in one of these panels, if there are any. @param {Fields} fields @param {string[]} panels @returns {Fields} */
export const inPanel = (fields, panels) =>
  (panels.length === 0 || panels.includes(fields.get('panel') ?? 'mapping') ? fields : new Map([...fields, ['panel', panels[0]]]));

/** A link's scenario as one text, whatever the order of its fields. @param {string} link */
const sorted = (link) => [...scenarioIn(link)].map((field) => field.join('=')).sort().join('&');

/** Whether two links say the same of the scenario. @param {string} one @param {string} other */
export const sameFields = (one, other) => sorted(one) === sorted(other);

/**
 * The scenarios of a step: that which it asks about, and one for each of its changes. What the link has beside holds over the step's own, but for
 * what the changes until then have set.
 * @param {import('./course.js').Step} step @param {string} link @param {number} change
 * @returns {string[]} links
 */
export function scenariosOf({ link: own, changes, panels, puzzle }, link, change) {
  const [before, given] = [scenarioIn(own), scenarioIn(link)];
  if (puzzle?.formerRows && valueOf(link, 'rows') === puzzle.formerRows) given.delete('rows');
  // A link that describes a second topic keeps it, even where the step has only one.
  if (before.get('topics') === '1' && !given.has('topics') && topicIds(link).includes('b')) {
    before.delete('topics');
    before.set('b', before.get('a') ?? '6');
  }
  const made = change > 0 ? changes[Math.min(change, changes.length) - 1] : { set: new Map(), type: null };
  const first = new Map([...before, ...given]);
  for (const name of [...made.set.keys(), ...(made.type ? [made.type] : [])]) {
    const value = before.get(name);
    if (value === undefined) first.delete(name);
    else first.set(name, value);
  }
  const typed = (/** @type {string | null} */ name) => (name === null || made.type !== name ? [] : [/** @type {[string, string]} */ ([name, given.get(name) ?? ''])]);
  const asked = inPanel(first, panels);
  return [asked, ...changes.map(({ set, type }) => new Map([...asked, ...set, ...typed(type)]))].map(linkWith);
}

/** The student's guess. An old link's is of options that a revised step no longer has, and counts as skipped. @param {import('./course.js').Step} step @param {Place} place */
export const guessIn = ({ revised }, { guess, choice }) => (revised ? choice ?? (guess && 0) : guess);

/** The fields of a place that say a guess. @param {{revised?: boolean}} step @param {number} guess */
export const guessed = ({ revised }, guess) => ({ ...ASKING, ...(revised && guess > 0 ? { choice: guess } : { guess }) });
