// Adds the room's numbers to the slide: on the join slide, below a step's question, and in the recap.

import { el, patch } from '../ui/dom.js';
import { missingNames, progress, rightShare, tally } from './counts.js';
import { LESSON } from './keys.js';
import { questionId } from './pages.js';
import { keysOf } from './slide-state.js';
import { roomWords } from './words.js';

/** @typedef {import('../lesson/lesson.js').Lesson} Lesson */
/** @typedef {import('./slide-state.js').State} State */

/** @param {Element} holder @param {(Node | string)[]} nodes */
const showIn = (holder, nodes) =>
  patch(holder.querySelector('.room-count') ?? holder.appendChild(el('div', { class: 'room-count' })), nodes);

/** @param {Lesson} lesson @param {State} state */
export function showCounts(lesson, state) {
  const { talk, stage, course, engine } = lesson;
  if (!course || !engine) return;
  const words = roomWords(engine.words.lang);
  const [join, prompt] = [talk.querySelector('.join-slide > div'), stage.element.querySelector('.prompt')];
  const joined = state.role === 'owner' ? [el('b', {}, words.text('joined', { n: state.present }))] : [];
  if (join) showIn(join, joined);
  else if (prompt && lesson.shown) showIn(prompt, stepCounts(lesson, state, words));
  for (const [index, item] of [...talk.querySelectorAll('.end li')].entries()) {
    const share = rightShare(state.saved.room.questions[questionId(course, course.route[index])]);
    showIn(item, share === null ? [] : [words.text('rightVotes', { share: engine.words.share(share) })]);
  }
}

/** @param {Lesson} lesson @param {State} state @param {import('../base/words.js').Words} words */
function stepCounts({ course, place, step, shown }, state, words) {
  const [{ room }, { present }] = [state.saved, state];
  const question = course && room.questions[questionId(course, place.step)];
  if (!question || !shown || shown.intro) return [];
  const { current, attempt, records, choices } = shown;
  if (attempt || step?.puzzle) return progress('solved', question.solved.length, present, words);
  if (!current && question.state === 'closed') return [el('p', {}, words.text('askAgain'))];
  if (!current) return progress('voted', Object.keys(question.votes).length, present, words);
  const texts = choices.map(({ text }) => text);
  const votes = current.isAnswer ? tally(question, texts, words) : [];
  if (!records || place.lesson !== LESSON) return votes;
  const label = [el('kbd', {}, 'N'), words.text(room.showsNames ? 'hideNames' : 'showNames')];
  const toggle = el('button', { type: 'button', class: 'quiet', 'data-do': 'names' }, ...label);
  const names = keysOf(state).flatMap(({ name, isHidden }) => (isHidden ? [] : [name]));
  return [...votes, ...progress('sentKeys', room.keys.length, present, words), ...missingNames(names, words), toggle];
}
