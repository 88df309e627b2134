// The encoded tables that the file reader gives to the engine; see `Table::from_bytes`.

const TABLE = 'CPT1';
const CANDIDATES = 'CPC1';
/** The bit that marks a cell's end offset as null. */
const NULL = 2 ** 31;

/** Whether bytes begin with these letters. @param {Uint8Array} bytes @param {string} letters */
export const begins = (bytes, letters) => String.fromCharCode(...bytes.subarray(0, letters.length)) === letters;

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
