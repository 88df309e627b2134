// Where a lesson goes next: a pure function of its state and an event.
//
// The place is in the link. A move names another one, which the caller writes, loads and then reports as `opened`.

import { answerTo, questionId } from './answers.js';
import { PUZZLES } from './course.js';
import { backward, forward, lastPage } from './moves.js';
import { ASKING, START, guessIn, guessed, linkOf, placeIn } from './place.js';
import { MAX_SENT } from './queues.js';
import { introduces, recapOf, stepBeside } from './selection.js';
import { evaluateStep } from './states.js';
import { keepsTries } from './task.js';

/** @typedef {import('./place.js').Place} Place */
/** @typedef {import('./selection.js').Selection} Selection */
/** @typedef {import('./states.js').Engine} Engine */
/** @typedef {import('./answers.js').Answers} Answers */
/** The student's work on a step: a puzzle's scenario, or a task's values and the records that were sent. @typedef {{scenario?: string, values?: string}} Work */
/**
 * @typedef {object} State
 * @property {boolean} isPage whether the lesson has the page to itself
 * @property {Place} place
 * @property {Selection | null} course `null` until it is loaded, or if it cannot be read
 * @property {Engine | null} engine
 * @property {import('./course.js').Step | null} step `null` in the recap
 * @property {import('./states.js').Evaluated | null} shown the step, evaluated at the place
 * @property {Record<string, Work>} work
 * @property {string[]} introduced the texts of the introductions that were shown
 * @property {boolean} asksToJoin whether the presenter has called up the join slide
 * @property {boolean} isBlank
 * @property {string | null} lowered a task's values, if the last move lowered a number
 */
/** A live room's page. @typedef {{place: Partial<Place>, scenario: string, question: string}} Target */
/**
 * `vote` is a guess that a room has taken, and `isLive` says that a room shows the answers.
 * @typedef {{type: 'opened', link: string, place: Place, course: Selection | null, engine: Engine}
 *   | {type: 'next', vote?: number | null} | {type: 'back', answers: Answers} | {type: 'review', step: number, answers: Answers}
 *   | {type: 'guess', option: number, isLive: boolean} | {type: 'jump', step: number} | {type: 'follow', target: Target}
 *   | {type: 'go', to: Partial<Place>} | {type: 'tab', change: number, page: string}
 *   | {type: 'set', index: number, value: string} | {type: 'try', scenario: string} | {type: 'write', own: string}
 *   | {type: 'present' | 'blank', isOn: boolean} | {type: 'nextStep' | 'startOver' | 'forget' | 'puzzles' | 'toggleJoin'}} Event
 */
/** `field` is for `cp-change`: changes of one field in quick succession make one history entry. @typedef {{place: Place, scenario: string, field: string, movesFocus: boolean}} Move */
/** @typedef {{state: State, move?: Move}} Result */

/** @param {boolean} isPage @returns {State} */
export const initial = (isPage) => ({
  isPage,
  place: placeIn('v1:'),
  course: null,
  engine: null,
  step: null,
  shown: null,
  work: {},
  introduced: [],
  asksToJoin: false,
  isBlank: false,
  lowered: null,
});

/** @param {State} state @param {Event} event @returns {Result} */
export function update(state, event) {
  const { place, step, shown } = state;
  switch (event.type) {
    case 'opened':
      return { state: opened(state, event) };
    case 'next':
      return state.isBlank ? { state: { ...state, isBlank: false } } : next(state, event.vote);
    case 'back':
      return state.isBlank ? { state: { ...state, isBlank: false } } : back(state, event.answers);
    case 'nextStep':
      return nextStep(state);
    case 'review':
      return go(state, answered(state, event.step, event.answers));
    case 'guess':
      if (!step || event.option > optionCount(state)) return { state };
      return go(state, { ...guessed(step, event.option), page: place.inRoom && !event.isLive ? 'held' : '' });
    case 'jump': {
      const intros = state.course?.steps[event.step - 1]?.intros ?? [];
      const needsIntro = intros.some(({ text }) => !state.introduced.includes(text));
      return go(state, { ...ASKING, step: event.step, page: needsIntro ? 'intro' : '' });
    }
    case 'follow':
      return follow(state, event.target);
    case 'go':
      return go(state, event.to);
    case 'tab':
      return go(state, { change: event.change, page: event.page }, false);
    case 'set':
      return set(state, event.index, event.value);
    case 'try':
      return {
        state: withWork(state, { scenario: event.scenario }),
        move: edit({ ...place, ...(shown?.showsSolution && ASKING) }, event.scenario),
      };
    case 'write':
      return { state, move: edit({ ...place, own: event.own }, 'v1:', 'lesson.text') };
    case 'present':
      return event.isOn === place.presents || (event.isOn && !state.isPage)
        ? { state }
        : go(state, { presents: event.isOn });
    case 'blank':
      return { state: { ...state, isBlank: event.isOn } };
    case 'startOver':
      return restart({ ...state, work: {} });
    case 'forget':
      return { state: { ...initial(state.isPage), place, course: state.course, engine: state.engine, step, shown } };
    case 'puzzles':
      return go(state, {
        ...(place.lesson !== PUZZLES && { lesson: PUZZLES }),
        own: '',
        steps: '',
        step: 1,
        ...ASKING,
      });
    case 'toggleJoin':
      return toggleJoin(state);
  }
}

/** @param {State} state */
export const showsJoin = ({ isPage, place, asksToJoin }) =>
  isPage && place.presents && (asksToJoin || place.page === 'start');

/** How many options can be chosen now. @param {State} state */
export function optionCount(state) {
  const { shown } = state;
  return shown && !shown.current && !shown.intro && !showsJoin(state) ? shown.choices.length : 0;
}

/** What the page adds to the student's answers. @param {State} state @returns {import('./answers.js').Progress} */
export function progressOf({ course, place, step, shown }) {
  const isSolved = shown?.isPuzzleSolved || shown?.attempt?.isSolved;
  return {
    question: course && shown ? questionId(course, place.step) : '',
    option: step?.puzzle ? 0 : (shown?.guess ?? 0),
    isSeen: Boolean(shown?.current) && !step?.puzzle,
    task: isSolved ? (place.page === 'solution' ? 'shown' : 'solved') : '',
  };
}

/** Whether the student has begun the open task or puzzle, and not solved it yet. @param {State} state */
export function isMidTask(state) {
  const { step, shown, place } = state;
  if (step?.puzzle) return workAt(state, place).scenario !== undefined && !shown?.isPuzzleSolved;
  return shown?.attempt?.isSolved === false && place.values !== '';
}

/** A step's answer, and how the student did. @param {State} state @param {number} number @param {Answers} answers @returns {import('./pages.js').Outcome} */
export function outcomeOf(state, number, answers) {
  const { course, engine } = /** @type {{course: Selection, engine: Engine}} */ (state);
  const [step, { task }] = [course.steps[number - 1], answerTo(answers, questionId(course, number))];
  const link = linkOf({ ...state.place, ...answered(state, number, answers) }, 'v1:', '');
  const isSolved = task === 'solved';
  return {
    ...evaluateStep(step, link, engine),
    number,
    isSolved: step.puzzle ? isSolved : null,
    hasSolvedTask: isSolved,
  };
}

/** @param {State} before @param {Extract<Event, {type: 'opened'}>} event @returns {State} */
function opened(before, { link, place: asked, course, engine }) {
  // A link to a step that is not selected opens the start.
  const isStart =
    course && asked.step < recapOf(course) && (asked.page === 'start' || !course.route.includes(asked.step));
  const place = isStart ? { ...asked, ...START, step: course.route[0] } : asked;
  const step = course?.steps[place.step - 1] ?? null;
  if (!step) return { ...before, place, course, engine, step, shown: null };

  const shown = evaluateStep(step, link, engine);
  const { current, attempt, intro, intros } = shown;
  if (current && attempt?.task.lowered && place.values === before.lowered)
    current.headline = [...current.headline, ` ${attempt.task.lowered}`];
  const state = { ...before, place: { ...place, change: current?.change ?? 0 }, course, engine, step, shown };
  if (intro && !showsJoin(state))
    state.introduced = [...new Set([...state.introduced, step.intros[intros.indexOf(intro)].text])];
  return place.values ? withWork(state, { values: place.values }) : state;
}

/** A presentation has its own work, so that a room sees none of the presenter's. @param {boolean} presents @param {string} question */
const workId = (presents, question) => `${presents ? 'slide' : 'own'} ${question}`;

/** @param {State} state @param {Place} place @returns {Work} */
const workAt = ({ work, course }, { presents, step }) =>
  (course && work[workId(presents, questionId(course, step))]) ?? {};

/** @param {State} state @param {Work} changes @returns {State} */
function withWork(state, changes) {
  const { course, place, work } = state;
  if (!course) return state;
  const id = workId(place.presents, questionId(course, place.step));
  return { ...state, work: { ...work, [id]: { ...work[id], ...changes } } };
}

/** @param {Place} place @param {string} scenario @returns {Move} */
const edit = (place, scenario, field = 'lesson.setting') => ({ place, scenario, field, movesFocus: false });

/** @param {State} before @param {Partial<Place>} to @returns {Result} */
function go(before, to, movesFocus = true) {
  const state = { ...before, asksToJoin: false };
  const place = { ...state.place, ...(to.lesson && { steps: '' }), ...to };
  const move = { place, scenario: 'v1:', field: 'link', movesFocus };
  const step = to.lesson ? undefined : state.course?.steps[place.step - 1];
  if (!step || !state.engine) return { state, move };

  const work = workAt(state, place);
  if (guessIn(step, place) !== null && place.page !== 'solution') place.values ||= work.values ?? '';
  // Within a step, the link's own scenario stays.
  const shown = place.step === state.place.step && !state.shown?.showsSolution ? state.shown : null;
  const changed = shown?.states.find(({ change }) => change > 0 && change === place.change);
  const link = linkOf(place, changed?.scenario ?? shown?.start ?? 'v1:', '');
  const { current, start } = evaluateStep(step, link, state.engine);
  const scenario = (shown ? undefined : work.scenario) ?? current?.scenario ?? start;
  return { state, move: { ...move, place: { ...place, change: current?.change ?? 0 }, scenario } };
}

/** The student's own work on the room's task or puzzle stays. @param {State} state @param {Target} target @returns {Result} */
function follow(state, { place: to, scenario, question }) {
  const work = state.work[workId(state.place.presents, question)] ?? {};
  const place = { ...state.place, ...to, values: to.page === 'task' ? (work.values ?? '') : '' };
  return {
    state: { ...state, asksToJoin: false },
    move: { place, scenario: work.scenario ?? scenario, field: 'link', movesFocus: true },
  };
}

/** @param {State} state @param {number | null} [vote] @returns {Result} */
function next(state, vote) {
  const { step, shown } = state;
  if (showsJoin(state)) return toggleJoin(state);
  if (!step || !shown) return { state };
  const to = forward(step, { ...shown, guess: vote ?? shown.guess });
  return to ? go(state, to) : nextStep(state);
}

/** @param {State} state @returns {Result} */
function nextStep(state) {
  if (!state.course) return { state };
  const step = stepBeside(state.course, state.place.step, 1);
  return go(state, { ...ASKING, step, page: introduces(state.course, step) ? 'intro' : '' });
}

/** @param {State} state @param {Answers} answers @returns {Result} */
function back(state, answers) {
  const { place, course, step, shown } = state;
  if (state.asksToJoin) return toggleJoin(state);
  if (!course || showsJoin(state)) return { state };
  const to = step && shown && backward(step, shown, introduces(course, place.step));
  if (to) return go(state, to);
  const previous = stepBeside(course, place.step, -1);
  if (previous === 0) return place.presents ? restart(state) : { state };
  const hasAttempt = !place.presents && workAt(state, { ...place, step: previous }).values !== undefined;
  const page = lastPage(course.steps[previous - 1], outcomeOf(state, previous, answers), hasAttempt);
  return go(state, { ...answered(state, previous, answers), ...page });
}

/** A step's answer, with the student's guess. @param {State} state @param {number} number @param {Answers} answers @returns {Partial<Place>} */
function answered({ course }, number, answers) {
  const step = course?.steps[number - 1];
  if (!course || !step || step.puzzle) return { ...ASKING, step: number };
  return { ...guessed(step, answerTo(answers, questionId(course, number)).option), step: number };
}

/** @param {State} state */
const restart = (state) => go(state, { ...START, step: state.course?.route[0] });

/** @param {State} before @returns {Result} */
function toggleJoin(before) {
  const { state, move } = go(before, before.place.page === 'start' ? { page: 'intro' } : {});
  return { state: { ...state, asksToJoin: !showsJoin(before) }, move };
}

/** Changes a setting of a task, or sends a record. @param {State} state @param {number} index @param {string} value @returns {Result} */
function set(state, index, value) {
  const [attempt, earlier] = [state.shown?.attempt, state.place.values.split('\n').filter(Boolean)];
  const lines =
    attempt && !keepsTries(attempt.task)
      ? attempt.values.map((old, at) => (at === index ? value : old))
      : [...earlier, value].slice(-MAX_SENT);
  // The next value may come before this link is opened.
  const place = { ...state.place, page: attempt ? 'task' : '', values: lines.join('\n') };
  const lowered = Number(value) < Number(attempt?.values[index]) ? place.values : null;
  return { state: { ...state, place, lowered }, move: edit(place, state.shown?.start ?? 'v1:') };
}
