// A task is the unsolved form of a step's fix. It has the goals and settings of a puzzle, and a sentence for every move.

import { CONTROLS } from '../base/field-table.js';
import { linkField, valueOf } from '../base/fields.js';
import { settingOf } from '../base/settings.js';
import { figure, filled } from './asked.js';
import { accepts, best, changed, isMet, valueIn } from './puzzle.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('./course.js').Step} Step */
/** @typedef {import('./states.js').Engine} Engine */
/**
 * @typedef {object} Task
 * @property {string} link the unsolved scenario
 * @property {string} [shows] link fields for the chart alone
 * @property {import('./puzzle.js').Goal[]} goals
 * @property {import('./puzzle.js').Setting[]} settings
 * @property {string} [lead]
 * @property {string} question
 * @property {string[]} labels of the settings
 * @property {(value: string) => string} nameOf an option's
 * @property {string[]} [unmet] the sentence while each goal is the first that is not met
 * @property {Record<string, string>} [unmetWith] replaces it, by the first setting's value
 * @property {string} [met] the sentence once all are
 * @property {(value: string) => string} solved what the solution teaches, by the first setting's value
 */
/** @typedef {ReturnType<typeof attemptAt>} Attempt */

/** The fields that a lesson file can make a task of. */
const TASK_FIELDS = /^([ab](\.client|\.key)?|members|assignor|(redis\.)?tags)$/;
/** What is offered beside the values of the start and the fix. @type {Record<string, string[]>} */
const ALTERNATIVES = {
  client: ['java', 'librdkafka-consistent-random', 'sarama-hash'],
  assignor: ['roundrobin', 'sticky', 'range'],
  tags: ['off', 'on'],
};
/** Longer options, in characters together, are a menu. */
const MAX_CHIPS_LENGTH = 30;

/**
 * The task of a lesson file's fix; `null` unless its change sets one suitable field to another value.
 * @param {Step} step @param {{links: string[], reports: Report[]}} states by change @param {Engine} engine @returns {Task | null}
 */
export function ownTask({ fix, changes, figure: path }, { links, reports }, engine) {
  const [field = '', ...others] = changes[(fix?.change ?? 0) - 1]?.set.keys() ?? [];
  if (!fix?.task || others.length > 0 || !TASK_FIELDS.test(field)) return null;
  const [start, fixed, { words }] = [reports[0], reports[fix.change], engine];
  const [before, after] = [start, fixed].map((report) => settingOf(field, { ...engine, report }, engine.choices));
  if (before.value === after.value) return null;

  const [name, { max }, nameOf] = [field.replace(/.*\./, ''), CONTROLS[field], before.name ?? String];
  const options = max ? [] : [...(ALTERNATIVES[name] ?? start.settings.columns), before.value, after.value];
  const of = [...new Map(options.map((value) => [nameOf(value), value])).values()];
  const control = of.map(nameOf).join('').length <= MAX_CHIPS_LENGTH ? /** @type {const} */ ('chips') : undefined;
  const result = (/** @type {Report} */ report) => String(figure(report, path).value);
  const verdict = (/** @type {Report} */ { answer, verdict }) => `${answer.id} ${verdict.id}`;
  const holds = (/** @type {Report} */ report, /** @type {string} */ link) =>
    valueOf(link, field) === after.value ||
    (result(report) !== result(start) && result(report) === result(fixed) && verdict(report) === verdict(fixed));
  const text = filled(fix.text, start, fixed, words);
  return {
    link: `${links[0]}&${linkField(field, before.value)}`,
    goals: [{ holds }],
    settings: [{ name, fields: [field], candidates: [after.value], ...(max ? { from: 1, to: max } : { of, control }) }],
    question: filled(fix.task, start, fixed, words),
    labels: [before.caption],
    nameOf,
    solved: (value) => (value === after.value ? text : `${words.text('lesson.task.other')} ${text}`),
  };
}

/** A task with the student's values, or on the page `solution` with a solution. @param {Task} task @param {import('./place.js').Place} place @param {Engine} engine */
export function attemptAt(task, { page, values: given }, { evaluate, words }) {
  const { settings, goals, link: start } = task;
  let link = (page === 'solution' && best(task, start, evaluate)?.link) || start;
  for (const [index, value] of given.split('\n', settings.length).entries())
    if (accepts(settings[index], value)) link = changed(link, settings[index], value);
  const [report, values] = [evaluate(link), settings.map((setting) => valueIn(setting, link, start))];
  const unmet = goals.findIndex((goal) => !isMet(goal, report, link, start, settings));
  const special = new Map(Object.entries(task.unmetWith ?? {})).get(values[0]);
  const fill = (text = '') => filled(text, report, null, words);
  return {
    task,
    link,
    report,
    values,
    isSolved: unmet < 0,
    /** Empty in a task of a lesson file, which has its step's. */
    sentence: fill(unmet < 0 ? task.met : (special ?? task.unmet?.[unmet])),
    solved: fill(task.solved(values[0])),
  };
}
