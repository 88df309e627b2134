// The whole state of an element as one immutable value, and `update`, its only transition.

import { valueOf } from '../base/fields.js';
import { changed } from './change.js';
import { withNewData } from './imported.js';
import { withEditedKeys } from './reading.js';
import {
  EMPTY,
  PREFERENCES,
  STEP,
  fromLink,
  linkOf,
  rearranged,
  renamed,
  settled,
  withFields,
  withPreferencesOf,
} from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */
/** @typedef {import('./change.js').Change} Change */
/** @typedef {{kind: 'preview', fix: string, fields: import('./scenario.js').Field[]}} Preview */
/** @typedef {{kind: 'lesson', scenario: Scenario}} Lesson */
/**
 * @typedef {object} State
 * @property {Scenario} scenario
 * @property {Preview | Lesson | null} overlay never changes the scenario below it, except when a preview is applied
 * @property {number} starts how often the user has started over: with *New*, an example or a pasted link
 * @property {Scenario[]} past
 * @property {Scenario[]} future
 * @property {{field: string, at: number, isOpen: boolean} | null} step the latest undo step; open until the engine has answered
 */
/**
 * @typedef {object} Circumstances
 * @property {number} [at] the time in milliseconds
 * @property {boolean} [continues] whether the change is a part of the latest undo step
 * @property {import('../base/capabilities.js').Capabilities} [can]
 */
/**
 * @typedef {(Change
 *   | {type: 'restore', scenario: Scenario}
 *   | {type: 'revert', scenario: Scenario}
 *   | {type: 'mark', kind: import('../base/imported.js').Kind}
 *   | {type: 'secure', keys: Uint8Array}
 *   | {type: 'extend', table: Uint8Array, extended: Uint8Array}
 *   | ({type: 'settle'} & import('./scenario.js').Evaluation)
 *   | {type: 'preview', fix: string, fields: import('./scenario.js').Field[]}
 *   | {type: 'pair', link: string, order: number[]}
 *   | {type: 'seek', step: number}
 *   | {type: 'lesson', link: string}
 *   | {type: 'apply' | 'close' | 'undo' | 'redo'}) & Circumstances} Action
 * `restore` is a link from outside, and `revert` abandons a change that cannot be computed.
 * `pair` is the page's own choice of two topics to compare, and no undo step.
 * `extend` adds candidate key columns to an imported table, wherever the history has it.
 */

/** Edits of one field within this many milliseconds of each other are one undo step. */
const GESTURE = 1000;
const MAX_STEPS = 100;
/** A key list can be hundreds of megabytes, so only this many stay in the history. */
const MAX_KEY_LISTS = 8;
const LARGE = 1_000_000;

/** @type {State} */
export const INITIAL = { scenario: fromLink(EMPTY), overlay: null, starts: 0, past: [], future: [], step: null };

/** The scenario whose link the element reports: a lesson's while one is open, and never a preview's. @param {State} state */
export const active = ({ scenario, overlay }) => (overlay?.kind === 'lesson' ? overlay.scenario : scenario);

/** The end of a history that may stay in memory. @template {Pick<Scenario, 'data'>} T @param {T[]} past */
export function trimmed(past) {
  const large = [...new Set(past.map(({ data }) => data).filter(({ rows }) => (rows?.length ?? 0) > LARGE))];
  const oldest = large.length > MAX_KEY_LISTS ? past.findIndex(({ data }) => data === large.at(-MAX_KEY_LISTS)) : 0;
  return past.slice(oldest).slice(-MAX_STEPS);
}

/**
 * Replaces the scenario as one undo step, or as a part of the latest.
 * @param {State} state @param {Scenario} scenario @param {string} field what is edited; empty if repeating it is a new step @param {number} at
 * @returns {State}
 */
function commit(state, scenario, field, at) {
  const { step } = state;
  const continues = step?.isOpen || (field !== '' && step?.field === field && at - step.at < GESTURE);
  // A link that the engine has not read yet was never on the screen.
  const past =
    continues || state.scenario.example === undefined ? state.past : trimmed([...state.past, state.scenario]);
  return { ...state, scenario, overlay: null, past, future: [], step: { field, at, isOpen: true } };
}

/** @param {State} state @param {Change & Circumstances} change @returns {State} */
function change(state, change) {
  const next = changed(active(state), change);
  if (state.overlay?.kind === 'lesson') return { ...state, overlay: { kind: 'lesson', scenario: next } };
  const scenario = change.type === 'type' && change.can?.keyList ? withEditedKeys(next, change.keys) : next;
  if (change.type === 'edit' && PREFERENCES.includes(change.field)) return { ...state, scenario, overlay: null };
  if (change.continues && state.step)
    return commit({ ...state, step: { ...state.step, isOpen: true } }, scenario, '', change.at ?? 0);
  const isTyping = change.type === 'type' || change.type === 'amend';
  const field = isTyping ? 'rows' : change.type === 'edit' && change.field !== 'panel' ? change.field : '';
  return commit(state, scenario, field, change.at ?? 0);
}

/** @param {State} state @param {Scenario} scenario @returns {State} */
function restore(state, scenario) {
  if (valueOf(scenario.link, 'lesson') !== '') return { ...state, overlay: { kind: 'lesson', scenario } };
  const leavesLesson = state.overlay?.kind === 'lesson' && linkOf(scenario) === linkOf(state.scenario);
  return leavesLesson ? { ...state, overlay: null } : commit(state, scenario, '', 0);
}

/** Moving through a replay is no undo step, and keeps a preview open. @param {State} state @param {number} step @returns {State} */
function seek(state, step) {
  const { scenario, overlay } = state;
  /** @type {import('./scenario.js').Field} */
  const field = [STEP, String(step)];
  if (overlay?.kind !== 'preview') return { ...state, scenario: withFields(scenario, [field]) };
  return { ...state, overlay: { ...overlay, fields: [...overlay.fields.filter(([name]) => name !== STEP), field] } };
}

/** @param {State} state @param {Action} action @returns {State} */
export function update(state, action) {
  const { scenario, overlay, past, future, step } = state;
  switch (action.type) {
    case 'restore':
      return restore(state, action.scenario);
    case 'revert':
      return { ...state, scenario: action.scenario, overlay: null, step: null };
    case 'mark':
      return { ...state, scenario: withNewData(scenario, action.kind) };
    case 'secure':
      return { ...state, scenario: { ...scenario, data: { ...scenario.data, rows: action.keys } } };
    case 'extend': {
      const data = { rows: action.extended };
      const extend = (/** @type {Scenario} */ one) => (one.data.rows === action.table ? { ...one, data } : one);
      return { ...state, scenario: extend(scenario), past: past.map(extend), future: future.map(extend) };
    }
    case 'settle':
      return {
        ...state,
        scenario: settled(scenario, action),
        step: step && { ...step, isOpen: false },
      };
    case 'pair':
      return {
        ...state,
        scenario: { ...rearranged(scenario, action.link, action.order), pairing: 'following' },
        step: step && { ...step, field: renamed(step.field, action.order)[0] ?? '' },
      };
    case 'preview':
      return { ...state, overlay: { kind: 'preview', fix: action.fix, fields: action.fields } };
    case 'seek':
      return seek(state, action.step);
    case 'apply':
      if (overlay?.kind !== 'preview') return state;
      return commit({ ...state, step: null }, withFields(scenario, overlay.fields), '', 0);
    case 'lesson':
      return { ...state, overlay: { kind: 'lesson', scenario: fromLink(action.link) } };
    case 'close':
      return { ...state, scenario: withPreferencesOf(scenario, active(state)), overlay: null };
    case 'undo':
    case 'redo': {
      const isUndo = action.type === 'undo';
      const target = (isUndo ? past : future).at(-1);
      if (!target) return { ...state, overlay: null };
      return {
        ...state,
        scenario: withPreferencesOf(target, scenario),
        overlay: null,
        past: isUndo ? past.slice(0, -1) : [...past, scenario],
        future: isUndo ? [...future, scenario] : future.slice(0, -1),
        step: null,
      };
    }
    case 'new':
    case 'open':
      return { ...change(state, action), starts: state.starts + 1 };
    default:
      return change(state, action);
  }
}
