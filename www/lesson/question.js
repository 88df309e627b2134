// The parts of a step with a question. Each takes the same room before and after the guess.

import { choices } from '../ui/choices.js';
import { el, sign } from '../ui/dom.js';
import { nodes } from '../ui/said.js';
import { button } from './button.js';

/** @typedef {import('./states.js').Evaluated & {words: import('../base/words.js').Words, isFirst: boolean, isLast: boolean}} Now */

const MAX_TYPED_LENGTH = 60;

/** @param {Now} now @returns {import('./stage.js').Parts} */
export function question(now) {
  const { current, words } = now;
  const ask = [el('p', { class: 'lead' }, now.lead), el('h2', { tabindex: -1 }, now.question)];
  return {
    prompt: [el('div', { class: 'ask' }, ...ask), found(now)],
    outcome: current
      ? [...(current.sign ? [sign(current.sign)] : []), el('h2', { tabindex: -1 }, ...nodes(current.headline))]
      : [sign('random'), el('p', {}, words.text('figure.guess'))],
    controls: [answerChoices(now)],
    navigation: navigation(now),
    cycle: current?.cycle,
  };
}

/** The rule and the states to try, which appear with the answer. In one column they replace the question. @param {Now} now */
function found({ rule, question, assumed, inputs, states, current, words }) {
  const typed = { type: 'text', autocomplete: 'off', spellcheck: 'false', maxlength: MAX_TYPED_LENGTH };
  const listed = states.filter(({ change }) => inputs.every((input) => input.change !== change));
  const segments = listed.map(({ change, label }) =>
    button('change', { 'data-change': change, 'aria-pressed': String(change === current?.change) }, label),
  );
  const group = { class: 'states', role: 'group', 'aria-label': words.text('lesson.change') };
  return el(
    'div',
    { class: 'found', 'data-answer': current !== null && !current.isGuess },
    el('p', { class: 'take' }, rule || question),
    el('p', { class: 'assumes' }, assumed),
    ...inputs.map(({ change, label, text }) =>
      el('label', { class: 'typed' }, label, el('input', { ...typed, 'data-types': change, value: text })),
    ),
    el('div', { ...group, hidden: segments.length < 2 }, ...segments),
    el('p', { class: 'explanation' }, ...nodes(current?.why ?? [])),
  );
}

/** The correct choice is marked only under the chart that shows it. @param {Now} now */
function answerChoices({ words, guess, current, choices: options }) {
  const all = options.map(({ text, isCorrect }, index) => ({
    text,
    isChosen: index + 1 === guess,
    isCorrect: isCorrect && Boolean(current?.isAnswer),
  }));
  const label = words.text('lesson.guesses');
  const tags = { correct: `✓ ${words.text('lesson.is')}`, chosen: label };
  return choices(all, { label, isRevealed: current !== null, tags });
}

/** @param {Now} now */
function navigation({ words, current, isFirst, isLast }) {
  const back = button(
    'back',
    { class: 'quiet', disabled: isFirst && !current },
    sign('left'),
    words.text('lesson.back'),
  );
  if (!current) return [back, button('next', { class: 'quiet skip' }, words.text('lesson.skip'))];
  const [action, text] = current.isGuess ? ['next', 'lesson.show'] : ['step', isLast ? 'lesson.end' : 'lesson.next'];
  return [back, button(action, { class: 'plain first' }, words.text(text))];
}
