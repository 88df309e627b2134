// The columns of a table that are compared as its key. Each is counted in a pass of its own.

import { candidatesIn, withCandidates } from '../base/table.js';
import { placeOf } from './columns.js';

/** @typedef {{blob: Blob, options: import('./read.js').Known, shape: import('./read.js').Shape, table: import('./read.js').Table, added?: number[]}} Source */

/** Makes the candidate of this name the import's key, without reading it again. @param {import('./import.js').Import} current @param {string} name */
export function selectCandidate(current, name) {
  const { shape, table } = current;
  const place = placeOf(shape, name);
  if (!shape || !table || place < 0 || shape.proposal.columns.includes(place)) return;
  const reading = JSON.stringify({ ...JSON.parse(table.reading), key: [{ place, name }] });
  current.options = { ...current.options, key: `#${place + 1}` };
  current.shape = { ...shape, proposal: { ...shape.proposal, columns: [place] } };
  current.table = { ...table, reading, warnings: table.warnings.filter(({ kind }) => kind !== 'key-column') };
}

export class CandidateColumns {
  #source;
  /** The columns in `bytes`, in file order. @type {number[]} */
  #counted;
  /** The columns that are still to be counted. @type {Set<number>} */
  #pending;

  /** @param {Source} source `table` is that of the key column */
  constructor(source) {
    const { shape, table, added = [] } = (this.#source = source);
    const { columns, weight } = shape.proposal;
    // Since they were added, the file may have been read with another weight, or as records.
    const kept = shape.sight ? [] : added.filter((place) => place !== weight && place < shape.columns.length);
    this.#counted = columns;
    this.#pending = new Set([...table.candidates, ...kept].filter((place) => !columns.includes(place)));
    /** The counted columns, encoded for the engine. */
    this.bytes = table.bytes;
  }

  get isPending() {
    return this.#pending.size > 0;
  }

  /** Whether a column is counted, or will be. @param {number} place */
  has(place) {
    return this.#counted.includes(place) || this.#pending.has(place);
  }

  /** @param {number} place */
  add(place) {
    if (!this.has(place)) this.#pending.add(place);
  }

  /** Adds a pending column to `bytes`. After a failure, none is pending. @param {import('./reader.js').DataReader} reader @param {AbortSignal} signal */
  async countNext(reader, signal) {
    const { blob, options, shape } = this.#source;
    const [[place], { columns, weight }] = [this.#pending, shape.proposal];
    try {
      const { bytes } = await reader.read(blob, { known: options, columns: [place], weight }, { signal });
      signal.throwIfAborted();
      const tables = candidatesIn(this.bytes);
      this.#counted = [...this.#counted, place].sort((one, other) => one - other);
      tables.splice(this.#counted.indexOf(place), 0, bytes);
      this.bytes = withCandidates(tables, this.#counted.indexOf(columns[0]));
      this.#pending.delete(place);
    } catch (error) {
      this.#pending.clear();
      throw error;
    }
  }
}
