// Describes the page that a lesson shows: for the phones that follow it, and for the notes view.

import { forward } from '../lesson/moves.js';
import { introduces, positionOf, stepBeside } from '../lesson/selection.js';
import { LESSON } from './keys.js';

/** @typedef {import('../lesson/lesson.js').Lesson} Lesson */

/** The pace of a lesson without a schedule. */
const MINUTES_PER_STEP = 5;

/** @param {string} lesson @param {number} step */
export const questionId = (lesson, step) => `${lesson}:${step}`;

/** @param {Lesson} lesson @returns {import('./protocol.js').Page} */
export function pageOf({ place: { lesson, steps, own, step, page, change }, shown, step: open }) {
  const isAsked = shown && !shown.current && !shown.intro && page !== 'start';
  return {
    place: { lesson, steps, own, step, page, change: Math.max(change, 0) },
    scenario: (shown?.current?.isGuess ? null : shown?.current?.scenario) ?? shown?.start ?? 'v1:',
    question: shown ? questionId(lesson, step) : '',
    options: isAsked ? shown.choices.length : 0,
    isRevealed: Boolean(shown?.current) && !open?.puzzle,
    isRevised: Boolean(open?.revised),
    showsKeys: lesson === LESSON && (Boolean(shown?.records) || page.startsWith('room')),
  };
}

/** @param {Lesson} lesson @param {import('../base/words.js').Words} words the room's @returns {import('./protocol.js').Notes} */
export function notesOf({ place, course, shown, step: open }, words) {
  /** @param {number} step @param {string} page @param {boolean} isRevealed */
  const titleOf = (step, page, isRevealed) => {
    const { subject, question, puzzle } = course?.steps[step - 1] ?? {};
    if (!course || !question) return words.text('page.recap');
    if (page === 'start') return words.text('page.start');
    const kind = puzzle ? 'task' : (/^[a-z]+/.exec(page)?.[0] ?? (isRevealed ? 'answer' : 'question'));
    const name = subject ?? question.replace(/\{[\w.]+\}/g, '…');
    return `${positionOf(course, step)}. ${name} · ${words.text(`page.${kind}`)}`;
  };
  const next = () => {
    if (!course || !open || !shown) return '';
    if (place.page === 'start') return titleOf(place.step, shown.intro ? 'intro' : '', false);
    const [move, step] = [forward(open, shown), stepBeside(course, place.step, 1)];
    return move
      ? titleOf(place.step, move.page ?? '', !shown.intro)
      : titleOf(step, introduces(course, step) ? 'intro' : '', false);
  };
  const count = course?.route.length ?? 1;
  const minutes = course?.schedules?.find(({ steps }) => steps === place.steps)?.minutes ?? count * MINUTES_PER_STEP;
  const choices = shown?.choices ?? [];
  return {
    lang: words.lang,
    title: titleOf(place.step, place.page, Boolean(shown?.current)),
    next: next(),
    lines: shown?.notes ?? [],
    choices: choices.map(({ text }) => text),
    right: choices.flatMap(({ isCorrect }, index) => (isCorrect ? [index + 1] : [])),
    due: course ? Math.min(positionOf(course, place.step) / count, 1) * minutes : minutes,
    minutes,
  };
}
