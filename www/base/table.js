// The encoded tables that the file reader gives to the engine; see `Table::from_bytes`.

const TABLE = 'CPT1';
const CANDIDATES = 'CPC1';
/** The bit that marks a cell's end offset as null. */
const NULL = 2 ** 31;

/** Whether bytes begin with these letters. @param {Uint8Array} bytes @param {string} letters */
export const begins = (bytes, letters) => String.fromCharCode(...bytes.subarray(0, letters.length)) === letters;

/** Candidate key columns as one table. @param {Uint8Array[]} tables @param {number} key the index of the chosen one */
export function withCandidates(tables, key) {
  const bytes = new Uint8Array(tables.reduce((sum, table) => sum + 4 + table.length, 8));
  const view = new DataView(bytes.buffer);
  new TextEncoder().encodeInto(CANDIDATES, bytes);
  view.setUint32(4, key, true);
  let at = 8;
  for (const table of tables) {
    view.setUint32(at, table.length, true);
    bytes.set(table, at + 4);
    at += 4 + table.length;
  }
  return bytes;
}

/** The tables in bytes from `withCandidates`, without copying them. @param {Uint8Array} bytes */
export function candidatesIn(bytes) {
  if (!begins(bytes, CANDIDATES)) return [bytes];
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const tables = [];
  for (let at = 8; at < bytes.length; at += 4 + view.getUint32(at, true))
    tables.push(bytes.subarray(at + 4, at + 4 + view.getUint32(at, true)));
  return tables;
}

/** The rows of one table. A null key's cell is `null`. @param {Uint8Array} bytes */
export function rowsIn(bytes) {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const word = (/** @type {number} */ at) => view.getUint32(at, true);
  const [columns, length] = [word(4), word(8)];
  let weights = 12;
  for (let column = 0; column < columns; column += 1) weights += 4 + word(weights);
  const ends = weights + 8 * length;
  const cells = bytes.subarray(ends + 4 * length * columns);
  const cell = (/** @type {number} */ index) => {
    const [start, end] = [index === 0 ? 0 : word(ends + 4 * (index - 1)) % NULL, word(ends + 4 * index)];
    return end >= NULL ? null : cells.subarray(start, end);
  };
  return Array.from({ length }, (_, row) => ({
    cells: Array.from({ length: columns }, (_, column) => cell(row * columns + column)),
    weight: Number(view.getBigUint64(weights + 8 * row, true)) / 1000,
  }));
}

/** Whether rows come from the file reader, and were not typed. @param {Uint8Array} rows */
export const isTable = (rows) => begins(rows, TABLE) || begins(rows, CANDIDATES);

/** Whether the keys have named columns, so that their text is CSV. @param {import('./engine.js').Report | null} report */
export const hasColumns = (report) => report?.settings.columns.some((column) => column !== '') ?? false;
