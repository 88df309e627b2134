// Counts the other columns of a table that could be its key, each in a pass of its own.

import { withCandidates } from '../base/table.js';

/**
 * Yields the key column's table together with one more candidate each time, encoded for the engine.
 * @param {import('./reader.js').DataReader} reader
 * @param {{blob: Blob, options: import('./read.js').Known, shape: import('./read.js').Shape, table: import('./read.js').Table}} source
 * @param {AbortSignal} signal
 */
export async function* countCandidates(reader, { blob, options, shape: { proposal }, table }, signal) {
  const [key] = proposal.columns;
  const counted = new Map([[key, table.bytes]]);
  for (const column of table.candidates.filter((other) => other !== key)) {
    const { bytes } = await reader.read(
      blob,
      { known: options, columns: [column], weight: proposal.weight },
      { signal },
    );
    counted.set(column, bytes);
    const columns = table.candidates.filter((one) => counted.has(one));
    yield withCandidates(
      columns.flatMap((one) => counted.get(one) ?? []),
      columns.indexOf(key),
    );
  }
}
