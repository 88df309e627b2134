// A task is the unsolved form of a step's fix. It has the goals and settings of a puzzle, and a sentence for every move.

import { linkField } from '../base/fields.js';
import { filled } from './asked.js';
import { conditionsOf, goalSentence } from './goals.js';
import { accepts, best, changed, isMet, valueIn } from './puzzle.js';

/** @typedef {import('./states.js').Engine} Engine */
/**
 * A task as `lessons.json` and its texts have it, or as `own-task.js` derives it from a fix.
 * @typedef {object} Description
 * @property {string} link the unsolved scenario
 * @property {string} [shows] link fields for the chart alone
 * @property {(import('./goals.js').Named | import('./puzzle.js').Goal)[]} goals
 * @property {import('./puzzle.js').Setting[]} settings
 * @property {string} [lead]
 * @property {string} question
 * @property {string[]} labels of the settings
 * @property {Record<string, string>} [options] the names of values
 * @property {string[]} [unmet] the sentence while each goal is the first that is not met
 * @property {Record<string, string>} [unmetWith] replaces it, by the first setting's value
 * @property {string} [met] the sentence once all are. Without it, a named goal has its own sentences
 * @property {string} [lowered] follows the sentence after the student has lowered a number
 * @property {Record<string, string[]>} [follows] the keys of a few related records, by the first setting's value
 * @property {string} [followed] what those records are
 * @property {string} solved what the solution teaches
 * @property {string} [solvedBy] the value that this is about, if it is not true of every solution
 */
/** @typedef {ReturnType<typeof taskFrom>} Task */
/** @typedef {ReturnType<typeof attemptAt>} Attempt */

/** @param {Description} description */
export function taskFrom({ goals, options = {}, ...others }) {
  const [first] = goals;
  return {
    ...others,
    goals: conditionsOf(goals),
    /** The goal whose sentences it has. */
    named: others.met === undefined && 'goal' in first ? first : null,
    nameOf: (/** @type {string} */ value) => (Object.hasOwn(options, value) ? options[value] : value),
  };
}

/** Whether the link keeps every try of a task, and not only its current values. @param {Task} task */
export const keepsTries = ({ settings }) => settings[0].control === 'key';

/** One move. @param {Task} task @param {string} from a link @param {string[]} given the value of each setting @param {Engine['evaluate']} evaluate */
export function moveOf({ settings, goals, link: start }, from, given, evaluate) {
  let link = from;
  for (const [index, value] of given.slice(0, settings.length).entries())
    if (accepts(settings[index], value)) link = changed(link, settings[index], value);
  const report = evaluate(link);
  return { link, report, unmet: goals.findIndex((goal) => !isMet(goal, report, link, start, settings, evaluate)) };
}

/** A task with the student's values, or on the page `solution` with a solution. @param {Task} task @param {import('./place.js').Place} place @param {Engine} engine */
export function attemptAt(task, { page, values: given }, { evaluate, words }) {
  const from = (page === 'solution' && best(task, task.link, evaluate)?.link) || task.link;
  const lines = given.split('\n');
  const tries = keepsTries(task) ? [...new Set([...lines].reverse())].map((key) => [key]) : [lines];
  const moves = tries.map((values) => moveOf(task, from, values, evaluate));
  const [{ link, report, unmet }] = moves;
  const values = task.settings.map((setting) => valueIn(setting, link, task.link));
  const special = new Map(Object.entries(task.unmetWith ?? {})).get(values[0]);
  const fill = (text = '') => filled(text, report, null, words);
  const counts = { n: moves.filter((move) => move.unmet !== 0).length, m: moves.length };
  const isOther = task.solved !== '' && (task.solvedBy ?? values[0]) !== values[0];
  const partitionOf = (/** @type {string} */ key) => evaluate(`${link}&${linkField('yours', key)}`).yours?.a;
  return {
    task,
    link,
    report,
    values,
    /** Whether the last move meets the goal. An earlier try may have solved the task. */
    isMet: unmet < 0,
    isSolved: moves.some((move) => move.unmet < 0),
    /** Empty in a lesson file's task without a goal, which has its step's. */
    sentence: task.named
      ? goalSentence(task.named, report, unmet, words)
      : fill(unmet < 0 ? task.met : (special ?? task.unmet?.[unmet])),
    tally: moves.length > 1 ? words.text('lesson.task.tally', counts, counts.n) : '',
    /** The partition of each record that the task follows. */
    followed: task.follows?.[values[0]].map(partitionOf),
    solved: `${isOther ? words.text('lesson.task.other') : ''} ${fill(task.solved)}`.trim(),
  };
}
