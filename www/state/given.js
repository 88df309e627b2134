// What comes beside a link in one piece of memory: where records were seen in topic A and in topic B, and the rows. See `Given::from_bytes`.

import { begins } from '../base/table.js';

/** @typedef {[seenA: Uint8Array | null, seenB: Uint8Array | null, rows: Uint8Array | null, ...seenOthers: (Uint8Array | null)[]]} Parts */

const MAGIC = 'CPG1';
/** The length of a part that is not there. */
const NONE = 0xffffffff;
const HEAD = 16;

/** Its parts; bytes that begin otherwise are rows. @param {Uint8Array | null} bytes @returns {Parts} */
export function partsOf(bytes) {
  if (!bytes || !begins(bytes, MAGIC)) return [null, null, bytes];
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  let at = HEAD;
  const take = (/** @type {number} */ length) => (length === NONE ? null : bytes.subarray(at, (at += length)));
  const parts = [4, 8, 12].map((place) => take(view.getUint32(place, true)));
  while (at + 4 <= bytes.length) parts.push(take(view.getUint32((at += 4) - 4, true)));
  return /** @type {Parts} */ (parts);
}

/** The parts in one piece; rows alone stay as they are. @param {Parts} parts @returns {Uint8Array | null} */
export function together(parts) {
  const [seenA, seenB, rows, ...others] = parts;
  if (![seenA, seenB, ...others].some(Boolean)) return rows;
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + (part?.length ?? 0), HEAD + 4 * others.length));
  const view = new DataView(bytes.buffer);
  for (let at = 0; at < MAGIC.length; at += 1) bytes[at] = MAGIC.charCodeAt(at);
  let at = HEAD;
  for (const [place, part] of parts.entries()) {
    // The first three lengths are in the header; each later one precedes its part.
    view.setUint32(place < 3 ? 4 + 4 * place : (at += 4) - 4, part?.length ?? NONE, true);
    if (part) bytes.set(part, at);
    at += part?.length ?? 0;
  }
  return bytes;
}
