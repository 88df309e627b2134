// A table's candidate keys as a figure's control. The page counts each on its own, so the figure needs the file's rows with all of them.

import { engine } from '../base/engine.js';
import { encodeBytes, encodeValue, linkField, pickFields } from '../base/fields.js';
import { rowsIn } from '../base/table.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** Reads the imported file again, with these columns in each row. @typedef {(names: string[]) => Promise<Uint8Array>} ReadColumns */

/** The dialog renders a figure without pausing, so a larger table would freeze the page. */
const MAX_TABLE_BYTES = 4_000_000;

/** The engine writes no more rows than a link may have, but reads any number. @param {string[]} columns @param {Uint8Array} table */
export function unlimitedFields(columns, table) {
  const rows = rowsIn(table).map(
    ({ cells, weight }) => `${cells.map((cell) => (cell ? encodeBytes(cell) : '!null')).join('+')},${weight}`,
  );
  return [`columns=${columns.map(encodeValue).join('+')}`, `rows=${rows.join(';')}`];
}

/**
 * The link fields of the rows with these columns, and whether a published link may have them; null if they are too many to render.
 * @param {string[]} names @param {Report} report @param {boolean} isAlone whether the figure has only topic A @param {ReadColumns} read
 */
export async function columnFields(names, { settings, topics }, isAlone, read) {
  const inFileOrder = (settings.candidates ?? []).filter((name) => names.includes(name));
  const [table, { Session }] = await Promise.all([read(inFileOrder), engine()]);
  if (table.length > MAX_TABLE_BYTES) return null;
  const session = new Session();
  session.give(table);
  const view = session.evaluate('v1:origin=own&topics=1', 1);
  const joint = view.shownReport();
  view.free();
  session.free();
  // A column without a name is known by its position, which may have changed.
  const key = joint.settings.columns[Math.max(inFileOrder.indexOf(settings.columns[0]), 0)];
  const ids = new Set(isAlone || settings.topics === 1 ? ['a'] : ['a', 'b', ...topics.map(({ id }) => id)]);
  const fitsLink = joint.linkComplete;
  const rows = fitsLink ? pickFields(joint.link, ['columns', 'rows']) : unlimitedFields(joint.settings.columns, table);
  return { fields: [...[...ids].map((id) => linkField(`${id}.key`, key)), ...rows], fitsLink };
}

/** The column with the most distinct values. @param {string[]} names @param {Report} report */
export const largestColumn = (names, { load }) =>
  (load.candidates ?? [])
    .filter(({ column }) => names.includes(column))
    .sort((one, other) => other.distinct - one.distinct)[0]?.column ?? names[0];
