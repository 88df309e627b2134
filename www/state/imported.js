// Keeps the link's mark of imported data in step with the scenario.

import { STILL, USER_DATA } from '../base/field-table.js';
import { hasField, valueOf } from '../base/fields.js';
import { IMPORTED, importedIn } from '../base/imported.js';
import { linkOf, withLinkText, without } from './scenario.js';

/** @typedef {import('./scenario.js').Scenario} Scenario */
/** @typedef {import('../base/imported.js').Kind} Kind */

/** The fields that only select a key. */
const SELECTIONS = STILL.filter((field) => field in USER_DATA);
/** Commands and cluster output, which can repeat keys of the list. */
const OUTPUT = Object.keys(USER_DATA).filter((field) => !['keys', 'pin', 'samples'].includes(USER_DATA[field]));

/** @param {Scenario} scenario @param {string[]} kinds */
function withKinds(scenario, kinds) {
  const unmarked = hasField(linkOf(scenario), [IMPORTED]) ? without(scenario, [IMPORTED]) : scenario;
  return kinds.length > 0 ? withLinkText(unmarked, `${IMPORTED}=${[...new Set(kinds)]}`) : unmarked;
}

/** The scenario has new data, which is imported if its kind is given. It no longer waits for withheld data. @param {Scenario} scenario @param {Kind} [kind] */
export const withNewData = (scenario, kind) =>
  withKinds(scenario, [...importedIn(linkOf(scenario)), ...(kind ? [kind] : [])]);

/** No imported key is left in the list. What may repeat one stays imported. @param {Scenario} scenario */
export function withoutImportedKeys(scenario) {
  const link = linkOf(scenario);
  const kinds = importedIn(link);
  if (!kinds.includes('keys') || scenario.data.recording) return scenario;
  const output = OUTPUT.some((field) => valueOf(link, field) !== '') ? ['output'] : [];
  return withKinds(without(scenario, SELECTIONS), [...kinds.filter((kind) => kind !== 'keys'), ...output]);
}
