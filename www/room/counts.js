// The room's numbers, as the slide and the notes view show them.

import { el } from '../ui/dom.js';
import { MIN_KEYS } from './rules.js';

/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {import('./protocol.js').Question} Question */

/** A larger room has a bar in place of its dots. */
const MAX_DOTS = 40;
/** As in lesson/question.js. */
const COLORS = 4;

/** @param {number} share @param {boolean} [isRight] */
function bar(share, isRight = false) {
  const filled = el('span', { 'data-right': isRight });
  filled.style.width = `${100 * share}%`;
  return el('span', { class: 'room-bar' }, filled);
}

/** Such as "19 of 25 have voted". @param {string} id of the message @param {number} n @param {number} m @param {Words} words */
export function progress(id, n, m, words) {
  const dots = m > MAX_DOTS ? [bar(n / m)] : Array.from({ length: m }, (_, index) => el('i', { 'data-on': index < n }));
  return [el('p', {}, words.text(id, { n, m })), el('div', { class: 'room-dots', 'aria-hidden': 'true' }, ...dots)];
}

/** A bar for each option; nothing without votes. @param {Question} question @param {string[]} choices @param {Words} words */
export function tally({ votes, right }, choices, words) {
  const all = Object.values(votes);
  if (all.length === 0) return [];
  const counts = choices.map((_, index) => all.filter((option) => option === index + 1).length);
  const rows = counts.map((count, index) => {
    const isRight = right.includes(index + 1);
    return el(
      'li',
      {},
      el('b', { 'data-color': (index % COLORS) + 1 }, String(index + 1)),
      el('span', { class: 'room-option' }, choices[index]),
      bar(count / Math.max(...counts), isRight),
      el(
        'span',
        { class: 'room-votes' },
        String(count),
        isRight ? el('span', { role: 'img', 'aria-label': words.text('right') }, ' ✓') : '',
      ),
    );
  });
  return [el('p', {}, words.text('votes', { n: all.length }, all.length)), el('ul', { class: 'room-tally' }, ...rows)];
}

/** How many more different names *This room* needs; nothing if it has enough. @param {string[]} names @param {Words} words */
export function missingNames(names, words) {
  const n = MIN_KEYS - new Set(names).size;
  return n > 0 ? [el('p', { class: 'room-missing' }, words.text('needsNames', { n }, n))] : [];
}

/** `null` without votes. @param {Question | undefined} question */
export function rightShare(question) {
  const votes = Object.values(question?.votes ?? {});
  return votes.length > 0 ? votes.filter((option) => question?.right.includes(option)).length / votes.length : null;
}

export const COUNTS_STYLE = `
.room-dots { display: flex; flex-wrap: wrap; gap: 5px; margin-top: 6px; }
.room-dots i { width: 13px; height: 13px; border: 1px solid var(--cp-edge); border-radius: 50%; }
.room-dots [data-on] { border: 7px solid var(--cp-ink); }
.room-bar { flex: 1; height: 16px; }
.room-dots .room-bar { background: var(--cp-sunken); }
.room-bar > span { display: block; height: 100%; border-radius: 3px; background: var(--cp-edge); forced-color-adjust: none; }
.room-bar > [data-right] { background: var(--cp-on); }
.room-tally { display: grid; gap: 3px; margin: 2px 0 0; padding: 0; }
.room-tally li { display: flex; align-items: center; gap: 8px; }
.room-tally b { width: 20px; border-radius: 4px; text-align: center; }
.room-tally [data-color='1'] { background: #4b2e83; color: #fff; }
.room-tally [data-color='2'] { background: #f5c400; color: #14171a; }
.room-tally [data-color='3'] { background: #007a5e; color: #fff; }
.room-tally [data-color='4'] { background: #f7b6d8; color: #14171a; }
.room-option { width: 40%; }
.room-votes { width: 44px; font-weight: 600; white-space: nowrap; }
`;
