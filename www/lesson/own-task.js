// The task of a lesson file: its control comes from the fix's change, and its goal from `fix.goal`.

import { CONTROLS } from '../base/field-table.js';
import { linkField, topicOf, valueOf } from '../base/fields.js';
import { settingOf } from '../base/settings.js';
import { figure, filled } from './asked.js';
import { GOALS } from './goals.js';
import { moveOf, taskFrom } from './task.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('./course.js').Step} Step */
/** @typedef {import('./states.js').Engine} Engine */
/** @typedef {import('./task.js').Task} Task */
/** Why a fix with a task stays plain, as the end of a message's id. @typedef {'noTask' | 'noGoal' | 'alreadyMet' | 'notReached'} Obstacle */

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

/** The fields that a step's fix changes. @param {Step} step */
export const fixedFields = ({ fix, changes }) => [...(changes[(fix?.change ?? 0) - 1]?.set.keys() ?? [])];

/**
 * The task, or why there is none; `null` if the step asks for none.
 * @param {Step} step @param {{links: string[], reports: Report[]}} states by change @param {Engine} engine @returns {Task | Obstacle | null}
 */
export function ownTask(step, { links, reports }, engine) {
  const [{ fix }, [field = '', ...others]] = [step, fixedFields(step)];
  if (!fix?.task) return null;
  if (others.length > 0 || !TASK_FIELDS.test(field)) return 'noTask';
  const [start, fixed, { words, evaluate }] = [reports[0], reports[fix.change], engine];
  const [before, after] = [start, fixed].map((report) => settingOf(field, { ...engine, report }, engine.choices));
  if (before.value === after.value) return 'noTask';

  const named = { goal: fix.goal ?? '', limit: fix.limit, topic: topicOf(field) === 'b' ? 'b' : 'a' };
  const judged = fix.goal ? byGoal(named, start) : byValue(step.figure, field, after.value, start, fixed);
  if (!judged) return 'noGoal';

  const [name, { max }, nameOf] = [field.replace(/.*\./, ''), CONTROLS[field], before.name ?? String];
  const options = max ? [] : [...(ALTERNATIVES[name] ?? start.settings.columns), before.value, after.value];
  const of = [...new Map(options.map((value) => [nameOf(value), value])).values()];
  const control = of.map(nameOf).join('').length <= MAX_CHIPS_LENGTH ? /** @type {const} */ ('chips') : undefined;
  const task = taskFrom({
    ...judged,
    link: `${links[0]}&${linkField(field, before.value)}${judged.fields ?? ''}`,
    settings: [{ name, fields: [field], candidates: [after.value], ...(max ? { from: 1, to: max } : { of, control }) }],
    question: filled(fix.task, start, fixed, words),
    labels: [before.caption],
    options: Object.fromEntries(of.map((value) => [value, nameOf(value)])),
    solved: filled(fix.text, start, fixed, words),
    solvedBy: after.value,
  });
  const solves = (/** @type {string[]} */ values) => moveOf(task, task.link, values, evaluate).unmet < 0;
  if (fix.goal && solves([])) return 'alreadyMet';
  return fix.goal && !solves([after.value]) ? 'notReached' : task;
}

/** `fields` open a chart that shows the goal. @typedef {Pick<import('./task.js').Description, 'goals' | 'shows'> & {fields?: string}} Judged */

/** `null` for an unknown goal, or a load goal without a limit. @param {import('./goals.js').Named} named @param {Report} start @returns {Judged | null} */
function byGoal(named, start) {
  if (!Object.hasOwn(GOALS, named.goal) || (named.goal === 'load' && !named.limit)) return null;
  const { panels } = GOALS[named.goal];
  const panel = panels.includes(start.settings.panel) ? '' : `&panel=${panels[0]}`;
  const topic = named.goal === 'load' && start.settings.topics > 1 ? `&load.of=${named.topic}` : '';
  return { goals: [named], fields: panel + topic, shows: '' };
}

/** A task without a goal is solved by the fix's value, or by one with the same result. @param {string} path @param {string} field @param {string} value @param {Report} start @param {Report} fixed @returns {Judged} */
function byValue(path, field, value, start, fixed) {
  const result = (/** @type {Report} */ report) => String(figure(report, path).value);
  const verdict = (/** @type {Report} */ { answer, verdict }) => `${answer.id} ${verdict.id}`;
  const holds = (/** @type {Report} */ report, /** @type {string} */ link) =>
    valueOf(link, field) === value ||
    (result(report) !== result(start) && result(report) === result(fixed) && verdict(report) === verdict(fixed));
  return { goals: [{ holds }] };
}
