// A puzzle: goals that the report tells of, settings to reach them, and a search for the best of them. All that was done stands in the link.

import { encodeValue, linkWith, valueOf } from '../base/fields.js';
import { figure } from './asked.js';
import { scenarioIn } from './place.js';

/** @typedef {import('../base/engine.js').Report} Report */
/**
 * @typedef {object} Goal
 * @property {string} [figure] what it is about
 * @property {number} [below]
 * @property {string | boolean} [is]
 * @property {boolean} [all] whether it is the whole of what it is of
 * @property {string} [keeps] a field whose text stays the same, braces aside
 */
/**
 * @typedef {object} Setting
 * @property {string} name
 * @property {string[]} fields that are set alike
 * @property {Record<string, string>} [with] what is set beside them
 * @property {number} [from]
 * @property {number} [to]
 * @property {string[]} [of] what can be chosen
 * @property {string[]} [candidates] values of a free-text setting for the solver to try
 */
/**
 * @typedef {{goals: Goal[], most: number, settings: Setting[], says: string[], unmet?: string[], goalsWith?: Record<string, string[]>, names: Record<string, string>, why: Record<string, string>, formerRows?: string, hint: string, solution?: string[], best?: {figure: string, has: string}, caution?: string}} Puzzle
 * `solution` has each setting's value, if it takes several changes. `caution` is said of a solution whose value at `best.figure` lacks `best.has`.
 * `unmet` replaces a goal's text until it is met, and `goalsWith` while a setting is changed. `why` explains a solution, by the name of its setting. `formerRows` are the keys in released links, which the puzzle's own replace.
 */
/** @typedef {(link: string) => Report} Work */

/** What a setting has in a scenario, as text. @param {Setting} setting @param {string} link @param {string} start */
export function valueIn({ fields, from, of }, link, start) {
  const given = valueOf(link, fields[0]) || valueOf(start, fields[0]);
  return given || (of?.[0] ?? String(from ?? ''));
}

/** The scenario with a setting changed. @param {string} link @param {Setting} setting @param {string} value */
export function changed(link, setting, value) {
  const fields = scenarioIn(link);
  for (const [name, text] of [...Object.entries(setting.with ?? {}), ...setting.fields.map((name) => [name, value])]) fields.set(name, encodeValue(text));
  return linkWith(fields);
}

/** The settings that are other than at the start. @param {Puzzle} puzzle @param {string} link @param {string} start */
export const changes = ({ settings }, link, start) => settings.filter((setting) => valueIn(setting, link, start) !== valueIn(setting, start, start));

/** Whether a goal is met. @param {Goal} goal @param {Report} report @param {string} link @param {string} start */
export function isMet({ figure: name, below, is, all, keeps }, report, link, start) {
  const plain = (/** @type {string} */ text) => text.replace(/[{}]/g, '').replace(/\s+/g, ' ').trim();
  if (keeps) return plain(valueOf(link, keeps)) === plain(valueOf(start, keeps));
  const { value, of } = figure(report, name ?? '');
  if (is !== undefined) return value === is;
  if (all) return value === of;
  // A value that is displayed as the limit is not below it.
  return typeof value === 'number' && below !== undefined && Math.round(value * 1000) / 1000 < below;
}

/** Whether all is reached with no more changes than are allowed. @param {Puzzle} puzzle @param {Report} report @param {string} link @param {string} start */
export const isSolved = (puzzle, report, link, start) =>
  changes(puzzle, link, start).length <= puzzle.most && puzzle.goals.every((goal) => isMet(goal, report, link, start));

/**
 * The best solution with a single change, tried out by the engine; nothing where there is none. Where the first goal is a limit the lowest is best,
 * else the first that works.
 * @param {Puzzle} puzzle @param {string} start @param {Work} work
 * @returns {{setting: Setting, value: string, link: string, figure: number | null} | null}
 */
export function best(puzzle, start, work) {
  const isLimit = puzzle.goals[0].below !== undefined;
  let found = null;
  for (const setting of puzzle.settings) {
    for (const value of valuesOf(setting)) {
      const link = changed(start, setting, value);
      const report = work(link);
      if (!isSolved(puzzle, report, link, start)) continue;
      const reached = isLimit ? Number(figure(report, puzzle.goals[0].figure ?? '').value) : null;
      if (!found || (reached !== null && reached < (found.figure ?? Infinity))) found = { setting, value, link, figure: reached };
      if (!isLimit) return found;
    }
  }
  return found;
}

/** All that a setting can be. @param {Setting} setting @returns {string[]} */
function valuesOf({ from, to, of, candidates }) {
  if (of) return of;
  if (candidates) return candidates;
  return Array.from({ length: (to ?? 0) - (from ?? 0) + 1 }, (_, place) => String(place + (from ?? 0)));
}
