// The headline of a reveal and its explanation. Both are about the step's question, whatever else the panel has found.

import { figure, filled, guessesFor, isRight, told } from './asked.js';
import { valueAt } from './values.js';

/** @typedef {import('../pkg/copartition.js').Text} Text */

/** The link of the revealed chart. @param {import('./course.js').Step} step @param {string} scenario */
export const revealedLink = ({ shows }, scenario) => (shows ? `${scenario}&${shows}` : scenario);

/**
 * @param {Pick<import('./view.js').Now, 'words' | 'step' | 'reports'>} now
 * @param {number} change the change that is shown, or 0
 * @param {{lead: Text, rest: Text}} sentence what the engine says of the revealed chart
 * @returns {{headline: Text, why: Text}}
 */
export function reveal({ words, step, reports }, change, { lead, rest }) {
  const say = (/** @type {string} */ text) => filled(text, reports[0], reports[change], words);
  const isAsked = change === step.bet;
  if (isAsked && step.answer) return { headline: [say(step.answer)], why: [] };

  const path = isAsked ? step.figure : step.result;
  const [found, known, { answer, settings }] = [figure(reports[change], path), valueAt(path), reports[change]];
  const value = told(found, words);
  if (value === '') {
    // An ID means nothing to a learner, so the label of the correct choice comes first.
    const choices = isAsked ? guessesFor(step.guesses.map(say), found, words) : [];
    const label = choices.find((choice) => choice.text !== choice.is && isRight(choice, found))?.text;
    return { headline: label ? [/[.!?]$/.test(label) ? `${label} ` : `${label}. `, ...lead] : lead, why: rest };
  }
  // A step without a figure, or a change that opens another panel, is about that panel.
  const isOtherPanel = known !== undefined && !known.panels.includes(settings.panel);
  const lacksPairs = known?.literalKeys === false && settings.literalKeys;
  if (!step.shows && (isOtherPanel || lacksPairs || known?.statedBy?.includes(answer.id)))
    return { headline: lead, why: rest };
  const isExplained = !known || step.shows || known.explainedBy?.includes(answer.id);
  return {
    headline: [words.text(`lesson.answer.${known?.id ?? 'other'}`, { value })],
    why: isExplained ? [...lead, ' ', ...rest] : [],
  };
}
