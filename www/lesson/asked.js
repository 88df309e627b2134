// What a step asks, and which guess is right: all of it is read from the report of the engine, nothing is written down.

import { at, formatted, kindOf, written } from '../base/paths.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {{value: unknown, of: number | null, kind: 'count' | 'share' | 'ratio' | 'other'}} Figure a number of the report, or an id */
/**
 * @typedef {object} Guess
 * @property {string} text
 * @property {number} [from] the least that it takes for right
 * @property {number} [to] the most
 * @property {boolean} [isAbove] whether `from` itself belongs to the guess before
 * @property {string} [is] an id, or with `!` before it any other
 */

/** So many guesses are made where a step has none. */
const PARTS = 4;
/** The bounds of the guesses for a multiple of the mean. */
const RATIOS = [1, 1.25, 1.5, 2];

/** A figure by its name: a place of the report, or one `of` another. @param {Report} report @param {string} name @returns {Figure} */
export function figure(report, name) {
  const [path, whole] = name.split(' of ');
  const value = at(report, path);
  const of = whole === undefined ? null : at(report, whole);
  return { value, of: typeof of === 'number' ? of : null, kind: typeof value === 'number' ? kindOf(path.trim()) : 'other' };
}

/** What a figure comes to; nothing where it is an id, which the sentence says better. @param {Figure} figure @param {Words} words */
export function told({ value, of, kind }, words) {
  if (Array.isArray(value)) return words.list(value.map((one) => words.number(one)));
  if (typeof value !== 'number') return '';
  return of === null ? written(value, kind, words) : words.text('lesson.of', { n: value, m: of });
}

/**
 * A text with values of the report where it names them in braces; `after.` leads to the report after the change.
 * @param {string} text @param {Report} report @param {Report | null} after @param {Words} words
 */
export const filled = (text, report, after, words) => text.replace(/\{([\w.]+)\}/g, (name, path) => {
  const values = { ...report, after };
  return ['number', 'string'].includes(typeof at(values, path)) ? formatted(values, path, words) ?? name : name;
});

/** A guess as people write it: `3`, `1-2`, `25-50%`, or an id; behind `=` what it is called. @param {string} line @param {Words} words @returns {Guess} */
export function guess(line, words) {
  const [value, ...name] = line.split('=');
  const text = name.join('=').trim();
  const [, first, last, unit] = /^\s*(\d+(?:\.\d+)?)\s*(?:[-–]\s*(\d+(?:\.\d+)?))?\s*(%?)\s*$/.exec(value) ?? [];
  if (first === undefined) return { is: value.trim(), text: text || value.trim() };
  const part = unit === '%' ? 100 : 1;
  const [from, to] = [Number(first) / part, Number(last ?? first) / part];
  return { from, to, text: text || ranged(from, to, unit === '%' ? 'share' : 'count', words) };
}

/** @param {number} from @param {number} to @param {Figure['kind']} kind @param {Words} words */
function ranged(from, to, kind, words) {
  const end = written(to, kind, words);
  if (from === to) return end;
  const start = kind === 'share' ? words.number(Math.round(from * 1000) / 10) : written(from, kind, words);
  return words.text(kind === 'count' && to - from === 1 ? 'lesson.or' : 'lesson.to', { a: start, b: end });
}

/**
 * The guesses of a step: those that it has, or the whole in equal parts without a gap.
 * @param {string[] | undefined} lines @param {Figure} figure @param {Words} words @returns {Guess[]}
 */
export function guessesFor(lines, figure, words) {
  if (lines?.length) return lines.map((line) => guess(line, words));
  if (figure.kind === 'ratio') return RATIOS.map((from, index) => {
    const to = RATIOS[index + 1] ?? Infinity;
    if (to === Infinity) return { from, to, isAbove: true, text: words.text('lesson.over', { n: written(from, 'ratio', words) }) };
    return adjoining({ from, to, text: ranged(from, to, 'ratio', words) }, index);
  });
  const whole = figure.kind === 'share' ? 100 : figure.of ?? 0;
  const each = figure.kind === 'share' ? whole / PARTS : Math.ceil((whole + 1) / PARTS);
  /** @type {Guess[]} */
  const made = [];
  for (let from = 0; from < whole || (from === whole && figure.kind !== 'share'); from += each) {
    const to = Math.min(figure.kind === 'share' ? from + each : from + each - 1, whole);
    made.push(guess(figure.kind === 'share' ? `${from}-${to}%` : `${from}-${to}`, words));
  }
  return figure.kind === 'share' ? made.map(adjoining) : made;
}

/** A range that starts above the end of the one before. @param {Guess} range @param {number} index @returns {Guess} */
const adjoining = (range, index) => (index === 0 ? range : { ...range, isAbove: true, text: `> ${range.text}` });

/** Whether a guess is right. @param {Guess} guess @param {Figure} figure */
export function isRight({ from = 0, to = 0, is, isAbove }, { value }) {
  if (is !== undefined) return is.startsWith('!') ? String(value) !== is.slice(1) : String(value) === is;
  const values = Array.isArray(value) ? value : [value];
  return values.some((one) => typeof one === 'number' && (isAbove ? from < one : from <= one) && one <= to);
}
