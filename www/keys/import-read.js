// Reads the source of an import. Nothing here changes the scenario.

import { fieldsOf, valueOf } from '../base/fields.js';
import { awaitsData } from '../base/origin.js';
import { placeOf } from './columns.js';
import { MAX_COLUMNS } from './import.js';

/** @typedef {import('./import.js').Import} Import */
/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('./reader.js').DataReader} DataReader */

/** This much of an unrecognised text is displayed, or searched for the end of a header. */
const HEAD_BYTES = 20_000;
const LINE_FEED = 10;
/** No line of `kafka-get-offsets` is longer. */
const MAX_OFFSET_BYTES = 300;

/** One line such as `orders:0:120` is a key, unless earlier output has that topic. @param {Blob} blob @param {Report | null} report */
export async function inContext(blob, report) {
  const topics = report?.observed?.topics ?? [];
  if (topics.length === 0 || blob.size > MAX_OFFSET_BYTES) return blob;
  const [, topic] = /^(.+):0:\d+$/.exec((await blob.text()).trim()) ?? [];
  return topics.some(({ name }) => name === topic) ? new Blob(['$ kafka-get-offsets\n', blob]) : blob;
}

/**
 * @param {Blob} blob @param {import('./read.js').Detected} found @param {Report | null} report
 * @returns {Promise<import('./import.js').Unrecognised>}
 */
export async function unrecognisedOf(blob, { value: message, clients, hasSecret }, report) {
  const isSensitive = hasSecret || message.endsWith('.configuration');
  const start = isSensitive ? '' : await blob.slice(0, HEAD_BYTES).text();
  return { message, clients, hasSecret, isSensitive, start, fields: fieldsOf(report?.link ?? '') };
}

/**
 * Selects the key column of a link that lacks its keys, if the source has that column.
 * @param {DataReader} reader @param {Import} next @param {Report | null} report @param {AbortSignal} signal
 */
export async function takeAwaitedKey(reader, next, report, signal) {
  const key = report && awaitsData(report) && valueOf(report.link, 'a.key');
  if (key && placeOf(await reader.look(next.blob, next.options, signal), key) >= 0) next.options.key = key;
}

/**
 * Reads the key, the weight and the columns that the user keeps, and stores the result in the import.
 * @param {DataReader} reader @param {Import} next @param {boolean} isRedis
 * @param {{signal: AbortSignal, progress: (progress: import('./read.js').Progress) => void}} job
 */
export async function readTable(reader, next, isRedis, job) {
  if (isRedis) next.options = { ...next.options, redis: true };
  const shape = await reader.look(next.blob, next.options, job.signal);
  const [{ columns: keys, weight }, { sight }] = [shape.proposal, shape];
  const others = [...shape.columns.keys()].filter((place) => place !== weight && place !== sight?.partition);
  const extra = others
    .filter((place) => next.extra?.includes(place) && !keys.includes(place))
    .slice(0, MAX_COLUMNS - keys.length);
  const columns = [...shape.columns.keys()].filter((place) => keys.includes(place) || extra.includes(place));
  // Since they were added, the file may have been read with another weight, or as records.
  const added = (sight ? [] : (next.added ?? [])).filter((place) => place !== weight);
  const wanted = { known: next.options, columns, weight, sight, added: columns.length === 1 ? added : undefined };
  const table = await reader.read(next.blob, wanted, job);
  job.signal.throwIfAborted();
  if (next.isSheet) table.reading = JSON.stringify({ ...JSON.parse(table.reading), form: 'workbook' });
  return Object.assign(next, { shape, table, extra });
}

/** Reads all columns of a table that is being edited; `null` if it has only weights. @param {DataReader} reader @param {Import} next @param {AbortSignal} signal */
export async function readEdited(reader, { blob, options: known }, signal) {
  const shape = await reader.look(blob, known, signal);
  const place = shape.columns.findIndex(({ name }) => name === 'weight');
  const columns = [...shape.columns.keys()].filter((at) => at !== place).slice(0, MAX_COLUMNS);
  return columns.length > 0
    ? reader.read(blob, { known, columns, weight: place < 0 ? null : place }, { signal })
    : null;
}

/** The same source with other options. @param {Import} last @param {Import['options']} changes @param {number[]} [extra] @returns {Import} */
export function withOptions(last, changes, extra) {
  // Another format has other columns.
  const isNewFormat = changes.form !== undefined && changes.form !== last.shape?.form;
  const options = { ...(!isNewFormat && last.options), ...changes };
  // Without its header a column has only its position.
  for (const role of /** @type {const} */ (['key', 'weight', 'partition'])) {
    const place = last.shape?.columns.findIndex(({ name }) => name === options[role]) ?? -1;
    if (place >= 0) options[role] = `#${place + 1}`;
  }
  return {
    ...last,
    options,
    extra: isNewFormat ? undefined : (extra ?? last.extra),
    added: isNewFormat ? undefined : last.added,
    candidates: undefined,
    earlier: undefined,
    failure: undefined,
    unrecognised: undefined,
  };
}

/** Two samples as one text, without the second header. @param {Import} earlier @param {Import} later */
export async function combined(earlier, { blob, shape }) {
  const head = new Uint8Array(await blob.slice(0, HEAD_BYTES).arrayBuffer());
  const rows = blob.slice(shape?.header ? head.indexOf(LINE_FEED) + 1 : 0);
  const lineEnd = (await earlier.blob.slice(-1).text()) === '\n' ? '' : '\n';
  return new Blob([earlier.blob, lineEnd, rows]);
}
