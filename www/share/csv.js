// A table as a file: the engine writes it, see `src/say/csv.rs`; a long one piece by piece.

/**
 * @typedef {object} Whole A scenario worked out with all its rows.
 * @property {(id: string, from: number, to: number, forSheets: boolean) => Uint8Array | undefined} csv some rows of a table, its heads before the first; nothing past the last
 * @property {(picture: string, isCompact?: boolean) => string} figure the open panel as HTML that needs no script, with a picture as HTML in it
 * @property {(fix: string) => string} markdown the open panel for a ticket, with the fix of this id
 * @property {(fix: string) => string} previewMarkdown the same if this scenario is the preview of that fix
 * @property {() => void} free
 */

/** Rows of a table that are written at a time. */
export const AT_ONCE = 20_000;

/** The parts of a file. @param {string} id @param {Whole} whole @param {boolean} forSheets @returns {Iterable<Uint8Array>} */
export function* csv(id, whole, forSheets) {
  for (let from = 0; ; from += AT_ONCE) {
    const part = whole.csv(id, from, from + AT_ONCE, forSheets);
    if (!part) return;
    yield part;
  }
}
