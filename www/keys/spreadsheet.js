// Recognizes the page's own export for spreadsheets, whose formula escaping is undone on import.

import { engine } from '../base/engine.js';

/** Its file name, also as a browser numbers a second download. */
const EXPORT_NAME = /^copartition-.*-spreadsheet\b.*\.csv$/;
const MARK_BYTES = 3;

/** Stored exports can have a second byte order mark, and are recognized under any name. @param {Blob} blob @param {string} name */
export async function unescaped(blob, name) {
  const head = new TextDecoder('utf-8', { ignoreBOM: true }).decode(await blob.slice(0, 2 * MARK_BYTES).arrayBuffer());
  const marks = /^\ufeff*/.exec(head)?.[0].length ?? 0;
  if (marks < (EXPORT_NAME.test(name) ? 1 : 2)) return blob;
  const { unescapeFormulas } = await engine();
  const exact = unescapeFormulas(new Uint8Array(await blob.slice(marks * MARK_BYTES).arrayBuffer()));
  return new Blob([/** @type {BlobPart} */ (exact)]);
}
