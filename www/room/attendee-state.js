// What an attendee's phone does next: a pure function of its state and an event.

import { ASKING, guessed } from '../lesson/place.js';
import { isEqual, without } from './equal.js';
import { flawOf } from './rules.js';

/** @typedef {import('./protocol.js').AttendeeSnapshot} Snapshot */
/** @typedef {import('./protocol.js').AttendeeAction} Action */
/** @typedef {import('./protocol.js').Page} Page */
/** `option` is 0 without a guess. @typedef {{round: number, option: number, isSeen: boolean, isSolved: boolean}} Answer */
/** What survives a reload. The answers are by question. @typedef {{room: string, name: string, answers: Record<string, Answer>}} Saved */
/** What the phone has rendered. It is busy in the middle of an unsolved task. @typedef {{page: Page, isBusy: boolean, isSolved: boolean}} View */
/** Identifies a page. @typedef {Page['place'] & {isRevealed: boolean}} Spot */
/**
 * @typedef {object} State
 * @property {Saved} saved
 * @property {View | null} view
 * @property {Snapshot | null} presented the latest snapshot that had a page
 * @property {boolean} isLive whether that is still current
 * @property {string} asked the latest question that the presenter opened, with its round
 * @property {Spot | null} anchor where a phone that follows belongs
 * @property {boolean} isArriving whether the next render is that of following
 * @property {boolean} isAway whether it stays behind. Moves without a connection do not count
 * @property {Action[]} sent what the server has, or is about to get
 * @property {string} message the id of the notice
 */
/**
 * @typedef {{type: 'snapshot', snapshot: Snapshot} | {type: 'disconnected' | 'refused', code: string} | {type: 'lost', action: Action}
 *   | {type: 'rendered', view: View} | {type: 'guess', option: number} | {type: 'name', name: string} | {type: 'rejoin'}
 *   | {type: 'stored', saved: Saved}} Event `stored` comes from another tab of the same browser.
 */
/** @typedef {{place: Partial<import('../lesson/place.js').Place>, scenario: string}} Target */
/** @typedef {{state: State, actions: Action[], follow: Target | null, needsRender: boolean}} Result */

/** @type {Answer} */
const UNANSWERED = { round: 0, option: 0, isSeen: false, isSolved: false };

/** @param {Saved | null} saved @returns {State} */
export const initial = (saved) => ({
  saved: saved ?? { room: '', name: '', answers: {} },
  view: null,
  presented: null,
  isLive: false,
  asked: '',
  anchor: null,
  isArriving: false,
  isAway: false,
  sent: [],
  message: '',
});

/** @param {State} state @param {Event} event @returns {Result} */
export function update(state, event) {
  const { follows = false, ...next } = transition(state, event);
  const wanted = wantedActions(next);
  const follow = follows ? targetOf(next) : null;
  return {
    state: { ...next, sent: wanted, ...(follow && { isArriving: true, isAway: false }) },
    actions: without(wanted, next.sent),
    follow,
    needsRender: !follow && event.type !== 'rendered' && !isEqual(displayed(state), displayed(next)),
  };
}

/** The phone's guess on a page where a guess is a vote, or will be one; otherwise `null`. @param {State} state @param {Page} page */
export function ballotAt({ saved, presented }, { question, options }) {
  const { option, isSeen } = answerTo(saved, question);
  const phase = presented?.questions[question]?.state ?? 'unasked';
  if (options === 0 || isSeen || phase === 'closed') return null;
  const isPresented = presented?.page?.question === question;
  return { option, isPresented, isOpen: isPresented && phase === 'open' };
}

/** @param {State} state */
export const offersWayBack = ({ isLive, isAway }) => isLive && isAway;

/** @param {Saved} saved @param {string} question */
const answerTo = ({ answers }, question) => answers[question] ?? UNANSWERED;

/** @param {Saved} saved @param {string} question @param {Partial<Answer>} changes @returns {Saved} */
const withAnswer = (saved, question, changes) => ({
  ...saved,
  answers: { ...saved.answers, [question]: { ...answerTo(saved, question), ...changes } },
});

/** @param {Page} page @returns {Spot} */
const spotOf = ({ place, isRevealed }) => ({ ...place, isRevealed });

/** All that the room adds to the phone's page. @param {State} state */
const displayed = (state) =>
  state.isLive && {
    keys: state.presented?.keys,
    name: state.saved.name,
    ballot: state.view && ballotAt(state, state.view.page),
  };

/** @param {State} state @param {Event} event @returns {State & {follows?: boolean}} */
function transition(state, event) {
  switch (event.type) {
    case 'snapshot':
      return withSnapshot(state, event.snapshot);
    case 'disconnected':
      return { ...state, isLive: false, message: event.code };
    case 'refused':
      return state.isLive ? { ...state, message: event.code } : state;
    case 'lost':
      return { ...state, sent: without(state.sent, [event.action]) };
    case 'rendered':
      return withView(state, event.view);
    case 'guess':
      return withGuess(state, event.option);
    case 'name': {
      const message = flawOf(event.name);
      return { ...state, message, saved: message ? state.saved : { ...state.saved, name: event.name } };
    }
    case 'rejoin': {
      const page = state.presented?.page;
      return page ? { ...state, anchor: spotOf(page), follows: true } : state;
    }
    case 'stored':
      return event.saved.room === state.saved.room ? { ...state, saved: event.saved } : state;
  }
}

/** @param {State} state @param {Snapshot} snapshot */
function withSnapshot(state, snapshot) {
  const [{ page, room, epoch, questions }, { presented: before, view }] = [snapshot, state];
  // A restarted server has no page until the slide has restored the room.
  if (!page || !room) return { ...state, isLive: false, message: '' };
  const isFirst = before?.room !== room;
  const isNewPage = isFirst || !isEqual(before?.page, page);
  const question = questions[page.question];
  const asked = page.options > 0 && question?.state === 'open' ? `${page.question}/${question.round}` : state.asked;
  const isNewQuestion = asked !== state.asked;
  const anchor = isNewPage ? spotOf(page) : state.anchor;
  const isThere = view !== null && isEqual(spotOf(view.page), anchor);
  const isAway = !isFirst && !isNewQuestion && !isThere && (state.isAway || Boolean(view?.isBusy));
  return {
    ...state,
    saved: savedIn(state.saved, room, questions),
    presented: snapshot,
    isLive: true,
    asked,
    anchor,
    isAway,
    sent: isFirst || before?.epoch !== epoch ? [] : state.sent,
    message: isFirst ? 'sends' : isNewPage || !state.isLive ? '' : state.message,
    follows: !isAway && (isNewPage || isNewQuestion || !(isThere || state.isArriving)),
  };
}

/** Another room starts empty, and a question's next round without a guess. @param {Saved} saved @param {string} room @param {Snapshot['questions']} questions */
const savedIn = (saved, room, questions) =>
  Object.entries(questions).reduce(
    (kept, [question, { round }]) =>
      round === answerTo(kept, question).round ? kept : withAnswer(kept, question, { round, option: 0, isSeen: false }),
    saved.room === room ? saved : { room, name: '', answers: {} },
  );

/** @param {State} state @param {View} view @returns {State} */
function withView(state, view) {
  const { question, isRevealed, place } = view.page;
  // The presenter's wrong guess has a chart of its own, for which a phone shows the answer's.
  const anchor = state.isArriving && state.anchor ? { ...state.anchor, change: place.change } : state.anchor;
  const isAway = state.isLive ? !isEqual(spotOf(view.page), anchor) : state.isAway;
  const learnt = { ...(isRevealed && { isSeen: true }), ...(view.isSolved && { isSolved: true }) };
  const saved = isRevealed || view.isSolved ? withAnswer(state.saved, question, learnt) : state.saved;
  const message = isAway && state.message === 'sends' ? '' : state.message;
  return { ...state, view, anchor, isArriving: false, isAway, saved, message };
}

/** @param {State} state @param {number} option @returns {State} */
function withGuess(state, option) {
  const page = state.view?.page;
  if (!page) return state;
  if (ballotAt(state, page)) return { ...state, saved: withAnswer(state.saved, page.question, { option }) };
  const isClosed = state.isLive && state.presented?.questions[page.question]?.state === 'closed';
  return isClosed ? { ...state, message: 'closed' } : state;
}

/** What the server should have from this phone. @param {State} state @returns {Action[]} */
function wantedActions({ saved, presented, isLive }) {
  if (!isLive || !presented?.page) return [];
  const [{ room, name }, { question }] = [saved, presented.page];
  const { round, option, isSolved } = answerTo(saved, question);
  /** @type {Action[]} */
  const actions = name ? [{ room, type: 'key', name }] : [];
  if (option && presented.questions[question]?.state === 'open')
    actions.push({ room, type: 'vote', question, round, option });
  if (isSolved) actions.push({ room, type: 'solve', question });
  return actions;
}

/** The presenter's page, with the student's own guess. @param {State} state @returns {Target | null} */
function targetOf({ presented, saved }) {
  if (!presented?.page) return null;
  const { place, scenario, question, isRevealed, isRevised } = presented.page;
  const guess = isRevealed ? guessed({ revised: isRevised }, answerTo(saved, question).option) : ASKING;
  return { place: { ...guess, ...place }, scenario };
}
