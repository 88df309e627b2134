// What comes packed: the text of a .gz, which the browser unpacks, and one sheet of a workbook as CSV, by a module that is fetched for it alone.

import { isAlone, load } from '../base/files.js';

/**
 * What is in a file: itself, if it is not packed.
 * @typedef {object} Inside
 * @property {Blob} blob
 * @property {string} [sheet] the name of the workbook's sheet; empty where it has no other
 * @property {string[]} [others] the workbook's other visible sheets that have data
 * @property {'gzip' | 'damaged' | 'locked' | 'too-large'} [fault] why it stays as it is
 */

/** How packed files begin; a workbook with a password is packed as older ones are. */
const [GZIP, ZIP, OLD] = [[0x1f, 0x8b], [0x50, 0x4b, 3, 4], [0xd0, 0xcf, 0x11, 0xe0]];

/** @typedef {{sheet?: string}} Wanted the workbook's sheet to read instead of the default one */

/** @param {Blob} blob @param {Wanted} wanted @param {AbortSignal} [signal] @returns {Promise<Inside>} */
export async function unpack(blob, { sheet }, signal) {
  const head = new Uint8Array(await blob.slice(0, 4).arrayBuffer());
  const begins = (/** @type {number[]} */ bytes) => bytes.every((byte, at) => head[at] === byte);
  // A page of one file fetches nothing; the reader says what to do with a workbook.
  if (!begins(GZIP)) return !isAlone() && (begins(ZIP) || begins(OLD)) ? sheetOf(blob, sheet) : { blob };
  try {
    return { blob: await new Response(blob.stream().pipeThrough(new DecompressionStream('gzip'), { signal })).blob() };
  } catch {
    signal?.throwIfAborted();
    // A browser also refuses a file of several members.
    return { blob, fault: 'gzip' };
  }
}

/** Imported only for a workbook: after a first `serve`, the module is still being compiled. */
async function workbookReader() {
  const { default: init, Sheet } = await import('../pkg/workbook.js');
  await init({ module_or_path: load('pkg/workbook_bg.wasm') });
  return Sheet;
}

/** @type {ReturnType<typeof workbookReader> | undefined} */
let ready;

/** @param {Blob} blob @param {string} [wanted] @returns {Promise<Inside>} */
async function sheetOf(blob, wanted) {
  const Sheet = await (ready ??= workbookReader()).catch(() => null);
  if (!Sheet) {
    ready = undefined;
    return { blob };
  }
  try {
    const sheet = new Sheet(new Uint8Array(await blob.arrayBuffer()), wanted);
    const [name, others] = [sheet.name(), sheet.others()];
    return { blob: new Blob([/** @type {BlobPart} */ (sheet.csv())]), sheet: name, others };
  } catch (fault) {
    if (fault === 'other') return { blob };
    if (fault === 'damaged' || fault === 'locked' || fault === 'too-large') return { blob, fault };
    throw fault;
  }
}
