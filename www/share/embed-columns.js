// A table's candidate keys as a figure's control. The page counts each on its own, so the figure needs the file's rows with all of them.

import { engine } from '../base/engine.js';
import { linkField, pickFields } from '../base/fields.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** Reads the imported file again, with these columns in each row. @typedef {(names: string[]) => Promise<Uint8Array>} ReadColumns */

/**
 * The link fields of the rows with these columns; null if they do not fit in a link.
 * @param {string[]} names @param {Report} report @param {boolean} isAlone whether the figure has only topic A @param {ReadColumns} read
 */
export async function columnFields(names, { settings, topics }, isAlone, read) {
  const inFileOrder = (settings.candidates ?? []).filter((name) => names.includes(name));
  const [table, { Session }] = await Promise.all([read(inFileOrder), engine()]);
  const session = new Session();
  session.give(table);
  const view = session.evaluate('v1:origin=own&topics=1', 1);
  const joint = view.shownReport();
  view.free();
  session.free();
  if (!joint.linkComplete) return null;
  // A column without a name is known by its position, which may have changed.
  const key = joint.settings.columns[Math.max(inFileOrder.indexOf(settings.columns[0]), 0)];
  const ids = new Set(isAlone || settings.topics === 1 ? ['a'] : ['a', 'b', ...topics.map(({ id }) => id)]);
  return [...[...ids].map((id) => linkField(`${id}.key`, key)), ...pickFields(joint.link, ['columns', 'rows'])];
}

/** The column with the most distinct values. @param {string[]} names @param {Report} report */
export const largestColumn = (names, { load }) =>
  (load.candidates ?? [])
    .filter(({ column }) => names.includes(column))
    .sort((one, other) => other.distinct - one.distinct)[0]?.column ?? names[0];
