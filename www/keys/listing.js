// Which keys the list shows: those that contain the typed text, those of the selection, or all.

import { shownIn } from '../base/pointer.js';
import { selectionName } from './selection.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../pkg/copartition.js').KeyWindow} KeyWindow */
/**
 * @typedef {object} Search What is in the input.
 * @property {string} text
 * @property {boolean} isKey whether it can be routed as one key
 * @property {boolean} isLookup whether Enter leaves an unknown key out
 */
/** @typedef {NonNullable<ReturnType<typeof listingOf>>} Listing */

/** Up to this many keys are few enough to see at a glance. */
export const FEW = 40;

/** The number of keys in the whole list. @param {Now['report']} report */
export function totalOf(report) {
  const { distinct, leftOut } = shownIn(report).keys;
  return distinct + leftOut;
}

/**
 * `null` while the engine has no view.
 * @param {import('../element/actions.js').Actions} actions @param {Now} now @param {Search} search
 * @param {boolean} isSelectionNewer whether the selection was made after the last keystroke
 * @param {number} columns the width of a label
 */
export function listingOf(actions, now, search, isSelectionNewer, columns) {
  const { report, preview, state } = now;
  // The user's own rows keep their order in a preview, which lists them without their controls.
  const own = preview && !state.scenario.example ? actions.describedRows() : null;
  const typed = own?.isWhole ? own.rows.flatMap(({ id }) => id ?? []) : now.typed;
  // In Change, keys have other ids than rows with a key for each topic.
  const first = report.change && report.keys.byRow ? [] : typed;
  const found = actions.keys({ first, columns, text: search.text });
  if (!found) return null;
  const [name, total] = [selectionName(now), totalOf(report)];
  // A few keys stay in sight while a new one is typed.
  const isNewKey = found.length === 0 && total <= FEW && !search.isLookup;
  const text = isNewKey || (name && isSelectionNewer) ? '' : search.text;
  const query = { first, columns, text, selection: !text && name ? (now.selection ?? '') : '' };
  const totals = (query.text === search.text && !query.selection ? found : actions.keys(query)) ?? found;
  return {
    /** What is in the input, and the part of it that filters the list. */
    search: search.text,
    text,
    isLookup: search.isLookup,
    /** The name of the selection, if its keys are listed. */
    selection: query.selection && name,
    isFiltered: Boolean(text || query.selection),
    total,
    length: totals.length,
    keys: totals.keys,
    heaviest: totals.heaviest,
    isWeighted: totals.isWeighted,
    known: found.known,
    draft: search.isKey && !now.preview ? found.draft : null,
    /** @param {number} from @param {number} to */
    rows: (from, to, width = columns) => actions.keys({ ...query, from, to, columns: width })?.rows ?? [],
    /** @param {number} id */
    indexOf: (id) => actions.keys({ ...query, locate: id })?.located ?? -1,
  };
}
