// Where the main button and the presenter's keys lead within a step. `null` leaves the step.

import { ASKING, guessed } from './place.js';
import { nextOnPath } from './states.js';

/** @typedef {import('./course.js').Step} Step */
/** @typedef {import('./states.js').Evaluated} Evaluated */
/** @typedef {Partial<import('./place.js').Place> | null} Move */

/** @param {import('./states.js').State | undefined} state @returns {Move} */
const toState = (state) =>
  state ? { change: state.change, page: state.page, ...(state.page === 'solution' && { values: '' }) } : null;

/** @param {Step} step @param {Evaluated} shown @returns {Move} */
export function forward(step, shown) {
  const { intro, intros, current } = shown;
  if (step.puzzle) return shown.isPuzzleSolved || shown.showsSolution ? null : { page: 'solution' };
  if (intro) return { page: intros[intros.indexOf(intro) + 1]?.page ?? '' };
  if (!current) return guessed(step, shown.guess ?? 0);
  return toState(nextOnPath(shown));
}

/** @param {Step} step @param {Evaluated} shown @param {boolean} hasIntro whether the step is the first with its introduction @returns {Move} */
export function backward(step, { intro, intros, current, path, answer, guess, showsSolution }, hasIntro) {
  if (step.puzzle) return showsSolution ? ASKING : null;
  if (current && !path.includes(current)) return toState(answer);
  if (guess !== null) return (current && toState(path[path.indexOf(current) - 1])) ?? ASKING;
  const previous = intro ? intros[intros.indexOf(intro) - 1] : hasIntro && intros.at(-1);
  return previous ? { page: previous.page } : null;
}

/**
 * The last page of a step, which is the student's attempt at its task if there was one.
 * @param {Step} step @param {Evaluated} shown @param {boolean} hasAttempt @returns {Move}
 */
export const lastPage = (step, { path }, hasAttempt) =>
  step.puzzle ? null : toState(path.at(hasAttempt && path.at(-1)?.page === 'solution' ? -2 : -1));
