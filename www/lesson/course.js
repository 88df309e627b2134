// The lessons there are: those that come with the page, and those that a trainer wrote.

import { encodeValue, fieldsIn } from '../base/fields.js';
import { load } from '../base/files.js';
import { conditionsOf } from './goals.js';
import { panelsOf } from './values.js';

/** @typedef {{set: import('./place.js').Fields, type: string | null, text: string}} Change fields that are set together, or one that a person types */
/** @typedef {{title: string, text: string}} Intro */
/** @typedef {{text: string, change: number, task?: string, goal?: string, limit?: number}} Explanation a text, the change whose chart it is about, and for a fix the task that leads to it, with its goal */
/**
 * @typedef {object} Step
 * @property {Intro[]} intros the terms that it needs; an earlier step may have the same
 * @property {Explanation | null} why
 * @property {Explanation | null} fix
 * @property {string} [subject] its name in the menu of steps
 * @property {string} link the scenario that it asks about
 * @property {string} lead
 * @property {string} question
 * @property {string} figure a place of the report, see asked.js
 * @property {string[]} panels those that can show the answer; any if the author chose the chart, or named no figure
 * @property {string} result what each change comes to
 * @property {string} answer the headline that answers the question, where the engine's does not
 * @property {string} shows link fields for the revealed figure alone, such as another panel
 * @property {number} bet the change after which the figure is asked for; 0 for none
 * @property {number} proof the change whose chart shows the answer: `bet`, or a later one if the answer is a setting's value
 * @property {string[]} guesses
 * @property {Change[]} changes
 * @property {string} take the sentence to take home
 * @property {string[]} notes for the speaker
 * @property {string} [start] the name of the state before any change
 * @property {number} [cycle] the change that shows the cycle of remainders instead of a chart
 * @property {Record<number, string>} [headlines] by change, where the engine's does not explain it
 * @property {boolean} [revised] whether its options differ from those of released links
 * @property {number[]} [retired] the changes that only released links lead to
 * @property {import('./task.js').Task} [task] that of a built-in step
 * @property {number} [room] the change whose scenario a live room shows with its own keys
 * @property {string} [sends] a second key that the student can send to the queues, which replace the answer's chart
 * @property {import('./puzzle.js').Puzzle} [puzzle] what is to be reached, in place of a question
 */
/**
 * @typedef {object} Course
 * @property {string} name
 * @property {string} title
 * @property {Step[]} steps
 * @property {string} [text] the JSON of one that is not built in
 * @property {{steps: string, title: string, minutes?: number}[]} [schedules] the shorter versions that its menu offers
 * @property {string} [subject] its title without a duration, for any other selection of steps
 */
/** @typedef {{where: string, code: string, given: string}} Wrong what cannot be in a lesson; words begin with `lesson.bad.` */

/** A lesson that cannot be read, with all that is wrong with it. */
export class Unreadable extends Error {
  /** @param {Wrong[]} all */
  constructor(all) {
    super(all.map(({ where, code }) => `${where}: ${code}`).join(', '));
    this.all = all;
  }
}

/** The puzzles are a lesson of this name. */
export const PUZZLES = 'puzzles';
/** A lesson of one's own has this name where its text is in the link, and the other one while it is written. */
export const OWN = 'own';
export const NEW = 'new';
/** So many steps at most. */
const MOST = 40;
/** What a step cannot do without. */
const FIGURE = 'alignment.keysTogether of alignment.keys';

/** @type {Map<string, Promise<any>>} */
const files = new Map();

/** @param {'lesson/lessons.json' | 'lesson/en.json' | 'lesson/id.json'} name */
function read(name) {
  let file = files.get(name);
  if (!file) {
    file = load(name).then((answer) => answer.json());
    file.catch(() => files.delete(name));
    files.set(name, file);
  }
  return file;
}

/** The lessons that come with the page, by name. @param {string} lang @returns {Promise<Map<string, Course>>} */
export async function courses(lang) {
  const [all, said] = await Promise.all([read('lesson/lessons.json'), read(lang === 'id' ? 'lesson/id.json' : 'lesson/en.json')]);
  return coursesOf(all, said);
}

/** @param {any} all what the steps are @param {any} said their words @returns {Map<string, Course>} */
export function coursesOf(all, said) {
  const step = (/** @type {string} */ name, /** @type {string[] | undefined} */ opening) => {
    const [does, says] = [all.steps[name], said.steps[name]];
    const intros = (opening ?? does.intros ?? []).map((/** @type {string} */ id) => said.intros[id]);
    const [why, fix] = ['why', 'fix'].map((part) => ({ text: says[part], change: does[part] }));
    const guesses = does.guesses?.map((/** @type {string} */ guess, /** @type {number} */ at) => (says.guesses?.[at] ? `${guess} = ${says.guesses[at]}` : guess));
    const task = does.task && { ...does.task, ...says.task, goals: conditionsOf(does.task.goals), nameOf: (/** @type {string} */ value) => says.task.options?.[value] ?? value, solved: () => says.task.solved };
    return { ...stepOf({ ...does, ...says, guesses, why, fix, texts: says.changes, changes: does.changes }), intros, task, room: does.room, sends: does.sends, subject: says.subject, start: says.start, headlines: says.headlines, cycle: does.cycle, retired: does.retired, revised: does.revised };
  };
  const puzzles = Object.entries(all.puzzles).map(([name, does]) => {
    const { goals: says, unmet, why, hint, rejections, settings, ...texts } = said.puzzles[name];
    return { ...stepOf({ link: does.link, shows: does.shows, ...texts }), puzzle: { ...does, goals: conditionsOf(does.goals), says, unmet, why, hint, rejections, names: settings ?? said.puzzles.settings } };
  });
  const schedulesOf = (/** @type {string} */ name) => Object.entries(all.schedules[name] ?? {}).map(([minutes, steps]) => ({ steps, minutes: Number(minutes), title: said.schedule.replace('{subject}', said.subjects[name]).replace('{n}', minutes) }));
  return new Map([
    ...Object.entries(all.lessons).map(([name, steps]) => /** @type {[string, Course]} */ ([name, { name, title: said.lessons[name], subject: said.subjects[name], schedules: schedulesOf(name), steps: steps.map((/** @type {string} */ id, /** @type {number} */ at) => step(id, at === 0 ? all.openings[name] : undefined)) }])),
    [PUZZLES, { name: PUZZLES, title: said.puzzles.title, steps: puzzles }],
  ]);
}

/** A string, or the `text` of an object; empty for any other value. @param {any} given @returns {string} */
export const textIn = (given) => [given, given?.text].find((text) => typeof text === 'string') ?? '';

/** The task of a fix, with its goal if it has one. @param {any} fix @returns {Pick<Explanation, 'task' | 'goal' | 'limit'>} */
export function taskIn(fix) {
  const [task, goal, limit] = [textIn(fix?.task), textIn(fix?.goal), fix?.limit];
  return task ? { task, ...(goal && { goal }), ...(typeof limit === 'number' && limit > 0 && limit <= 1 && { limit }) } : {};
}

/** @param {any} given @returns {Step} */
export function stepOf({ link = 'v1:', lead = '', question = '', figure: named, figure = FIGURE, result = figure, answer = '', shows = '', bet = 0, proof = 0, guesses = [], changes = [], texts = [], take = '', notes = [], intro, why, fix }) {
  const changeNumber = (/** @type {unknown} */ given, least = 0) => Math.min(Math.max(Math.trunc(Number(given)) || 0, least), changes.length);
  /** Older files may have these fields with any value. @param {any} given @param {number} usual @returns {Explanation | null} */
  const explanation = (given, usual) => (textIn(given) || taskIn(given).goal ? { text: textIn(given), change: changeNumber(given.change) || usual, ...taskIn(given) } : null);
  return {
    intros: textIn(intro) ? [{ title: textIn(intro.title), text: textIn(intro) }] : [],
    why: explanation(why, changeNumber(proof, changeNumber(bet))),
    fix: explanation(fix, changes.length),
    link, lead, question, figure, result, answer, shows, guesses, take,
    bet: changeNumber(bet),
    proof: changeNumber(proof, changeNumber(bet)),
    // Older files may have this field with any value.
    notes: [notes].flat().filter((note) => typeof note === 'string'),
    panels: named && !shows ? panelsOf(named) : [],
    changes: changes.map((/** @type {any} */ change, /** @type {number} */ at) => changeOf(change, texts[at])),
  };
}

/** @param {Record<string, string> | string} change as fields, or as a link has them @param {string} [text] @returns {Change} */
function changeOf(change, text) {
  if (typeof change === 'string') {
    const set = fieldsIn(change);
    return { set, type: null, text: text ?? '' };
  }
  if ('type' in change) return { set: new Map(), type: change.type, text: text ?? '' };
  const set = new Map(Object.entries(change).map(([name, value]) => [name, name === 'rows' ? value : encodeValue(value)]));
  return { set, type: null, text: text ?? '' };
}

/** A lesson by its name in a link; a name with `.json` is a file beside the page. @param {import('./place.js').Place} place @param {string} lang @returns {Promise<Course>} */
export async function courseOf({ lesson, own }, lang) {
  if (lesson === OWN) return written(own, OWN);
  if (lesson.endsWith('.json')) return hostedCourse(lesson);
  const known = (await courses(lang)).get(lesson);
  if (!known) throw new Unreadable([{ where: 'lesson', code: 'unknown', given: lesson }]);
  return known;
}

/** The lesson files that were read, so that a lesson runs to its end without a network. @type {Map<string, Course>} */
const hosted = new Map();

/** @param {string} name a file beside the page */
async function hostedCourse(name) {
  const course = hosted.get(name) ?? written(await textOf(name), name);
  hosted.set(name, course);
  return course;
}

/** @param {string} name */
async function textOf(name) {
  // Only from the page's own folder: another address could be anybody's.
  const isHere = /^[\w-][\w.-]*\.json$/.test(name);
  const answer = isHere ? await fetch(new URL(name, document.baseURI)).catch(() => null) : null;
  if (!answer?.ok) throw new Unreadable([{ where: 'lesson', code: isHere ? 'missing' : 'elsewhere', given: name }]);
  return answer.text();
}

/** A lesson from the text of its author; what is wrong with it is thrown all at once. @param {string} text @param {string} name @returns {Course} */
export function written(text, name) {
  /** @type {any} */
  let given;
  try {
    given = JSON.parse(text);
  } catch {
    throw new Unreadable([{ where: 'lesson', code: 'not-json', given: text.slice(0, 40) }]);
  }
  const wrong = flaws(given);
  if (wrong.length > 0) throw new Unreadable(wrong);
  return { name, title: given.title ?? '', steps: given.steps.map(stepOf), text: JSON.stringify(given) };
}

/** What is wrong with a lesson, each with where it stands. @param {any} given @returns {Wrong[]} */
export function flaws(given) {
  if (!Array.isArray(given?.steps) || given.steps.length === 0) return [{ where: 'steps', code: 'no-steps', given: '' }];
  if (given.steps.length > MOST) return [{ where: 'steps', code: 'too-many', given: String(MOST) }];
  const isText = (/** @type {unknown} */ value) => value === undefined || typeof value === 'string';
  const areTexts = (/** @type {unknown} */ value) => value === undefined || (Array.isArray(value) && value.every((one) => typeof one === 'string'));
  return [
    ...(isText(given.title) ? [] : [{ where: 'title', code: 'not-text', given: '' }]),
    ...given.steps.flatMap((/** @type {any} */ step, /** @type {number} */ at) => {
      const bad = (/** @type {string} */ field, /** @type {string} */ code) => ({ where: `${at + 1}.${field}`, code, given: String(step?.[field] ?? '').slice(0, 40) });
      if (typeof step !== 'object' || step === null) return [{ where: String(at + 1), code: 'not-a-step', given: '' }];
      return [
        ...(typeof step.question === 'string' && step.question.trim() !== '' ? [] : [bad('question', 'no-question')]),
        ...(typeof step.link === 'string' && /^#?v1:/.test(step.link) ? [] : [bad('link', 'not-a-link')]),
        ...['lead', 'figure', 'result', 'answer', 'shows', 'take'].filter((field) => !isText(step[field])).map((field) => bad(field, 'not-text')),
        ...['guesses', 'changes', 'texts'].filter((field) => !areTexts(step[field])).map((field) => bad(field, 'not-texts')),
      ];
    }),
  ];
}
