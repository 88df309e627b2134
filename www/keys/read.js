// The only module that knows the reader's wasm: a file in, its shape or its table out. It needs no page, so a worker can load it.

import { load } from '../base/files.js';
import init, { Classified, Reader, RecordingReader, headLength } from '../pkg/reader.js';
import { chunksOf, rest, sendChunks } from './chunks.js';

/**
 * What a person knows better about a file than can be found out.
 * @typedef {object} Known
 * @property {string} [form] an id of a form, such as `comma`
 * @property {boolean | string} [header] whether the first row has the names of the columns
 * @property {boolean} [redis] whether the keys are for Redis
 * @property {string} [key] a column, by name or as `#2`
 * @property {string} [weight] a column, or `none`
 * @property {string} [partition] a column, or `none`
 * @property {boolean | string} [base64]
 * @property {'keep' | 'whole'} [damaged] what to do with keys that an export has changed
 */

/** @typedef {{name: string, examples: string[], isNumber: boolean, isWeight: boolean}} Column */
/** @typedef {{columns: number[], weight: number | null}} Choice columns by their places from 0, eight at most */
/** @typedef {{key: number, partition: number, offset: number | null, time: number | null}} Sight the columns that say where records stand */
/** @typedef {{encoding: string, form: string, header: boolean, columns: Column[], proposal: Choice, sight?: Sight}} Shape */
/** @typedef {Choice & {known?: Known, sight?: Sight, added?: number[], extended?: number[]}} Wanted with `added`, those columns and the candidate keys are counted too; each of `extended` also gives a composite key */
/** @typedef {{kind: string, subject: string, count: number, alternative: Record<string, string>[], confirm: Record<string, string>[]}} Warning */
/** @typedef {{warnings: Warning[], preview: {cells: (string | null)[]}[], banners: number, bannerLines: number[], base64: boolean, keyFormat: string, repeatingIds: number[], candidates: number[], compared: number[], isKeyGuessed: boolean}} Review */
/** @typedef {{code: string, count: number, lines: number[]}} Note so many lines, and the numbers of the first twenty */
/** @typedef {{bytes: number, of: number, rows: number}} Progress */

/**
 * What a file has. The bytes are for the site's module; their form is described in `src/data/table.rs`.
 * `reading` is what was read, for `Language.reading`, and `seen` where the records stand, if that was asked for.
 * @typedef {{rowsRead: number, rowsUnread: number, distinct: number, notes: Note[], bytes: Uint8Array, seen?: Uint8Array, reading: string} & Review} Table
 */

/** So many milliseconds lie between two reports of progress. */
const TELL = 100;

/** @type {Promise<unknown> | undefined} */
let ready;
/** Loads the module. After a failure, the next call tries again. */
export const start = () => (ready ??= init({ module_or_path: load('pkg/reader_bg.wasm') }).catch((error) => {
  ready = undefined;
  throw error;
}));

/** The reader of the last head that was sniffed, since each step of an import opens the file. @type {Reader | undefined} */
let sniffed;

/**
 * @param {Blob} blob
 * @param {Known} known
 */
async function opened(blob, known) {
  await start();
  const head = new Uint8Array(await blob.slice(0, headLength()).arrayBuffer());
  const settings = Object.entries(known).map((setting) => setting.join('=')).join('\0');
  if (!sniffed?.isSniffedFrom(head, settings)) {
    const reader = Reader.sniff(head, settings);
    if (!reader) throw new Error('unknown column');
    sniffed?.free();
    sniffed = reader;
  }
  return sniffed.fresh();
}

/**
 * Looks at the beginning of a file.
 * @param {Blob} blob
 * @param {Known} known
 * @returns {Promise<Shape>}
 */
export async function look(blob, known) {
  const reader = await opened(blob, known);
  const shape = JSON.parse(reader.shape());
  reader.free();
  return shape;
}

/** A reader that has begun with the wanted columns. @param {Blob} blob @param {Wanted} wanted */
async function begun(blob, { columns, weight, sight, added, extended = [], known = {} }) {
  const reader = await opened(blob, known);
  // Keys that collide on purpose would make it crawl, were it known how they are hashed.
  reader.seed(crypto.getRandomValues(new BigUint64Array(1))[0]);
  if (sight) reader.see(sight.key, sight.partition, sight.offset, sight.time);
  if (added) reader.compare(columns[0], Uint32Array.from(added));
  for (const column of extended) reader.addComposite(column);
  reader.begin(columns, weight, blob.size);
  return reader;
}

/** Reads and parses chunks for the worker that counts this file. @param {Blob} blob @param {Wanted} wanted @param {MessagePort} port */
export async function help(blob, wanted, port) {
  const reader = await begun(blob, wanted);
  await sendChunks(blob, port, (chunk, spare) => /** @type {import('./chunks.js').Bytes} */ (reader.parseAhead(chunk, spare)));
  reader.free();
}

/**
 * Reads the whole of a file, and lets others do something every so many milliseconds.
 * @param {Blob} blob
 * @param {Wanted} wanted
 * @param {number} slice
 * @param {(progress: Progress) => void} progress
 * @param {AbortSignal} [signal]
 * @param {MessagePort} [port] to a worker that helps
 * @returns {Promise<Table>}
 */
export async function read(blob, wanted, slice, progress, signal, port) {
  const reader = await begun(blob, wanted);
  let [bytes, rested, told] = [0, performance.now(), performance.now()];
  try {
    for await (const { chunk, parsed } of chunksOf(blob, port, signal)) {
      if (parsed) reader.feedParsed(chunk, parsed);
      else reader.feed(chunk);
      bytes += chunk.length;
      if (performance.now() - told >= TELL) {
        progress({ bytes, of: blob.size, rows: reader.rows() });
        told = performance.now();
      }
      if (performance.now() - rested >= slice) {
        await rest();
        rested = performance.now();
      }
      signal?.throwIfAborted();
    }
    const said = JSON.parse(reader.finish());
    const seen = reader.seen();
    return { ...said, ...JSON.parse(reader.review()), ...(seen && { seen }), reading: reader.reading(), bytes: reader.table() };
  } finally {
    reader.free();
  }
}

/**
 * @typedef {object} Detected
 * @property {{bytes: Uint8Array, needsChanges: boolean, output?: string}} [recording] for the output of `MONITOR`
 * @property {string} kind `keys`, `redis-keys`, `records`, `cluster-output`, `configuration`, `redis-command` or `unrecognised`
 * @property {string} value the link fields, the topic of records, or the id of the message about unrecognised text
 * @property {string} [extracted] the text to read in place of the input
 * @property {string[]} clients the ids of the clients that unrecognised text names
 * @property {string} clientIds those of the consumers in cluster output, for the engine
 * @property {boolean} hasSecret
 * @property {boolean} mayBeRedis whether keys could be for Kafka or for Redis
 */

/** Classifies an input. @param {Blob} blob @returns {Promise<Detected>} */
export async function detect(blob) {
  await start();
  const classify = async (/** @type {number} */ size) => new Classified(new Uint8Array(await blob.slice(0, size).arrayBuffer()));
  let input = await classify(Classified.headBytes());
  const recording = await readRecording(blob);
  if (blob.size > Classified.headBytes() && input.needsRest() && !recording) {
    input.free();
    input = await classify(Classified.maxBytes() + 1);
  }
  const detected = { kind: input.kind(), value: input.value(), extracted: input.extracted(), clients: input.clients(), clientIds: input.clientIds, hasSecret: input.hasSecret(), mayBeRedis: input.mayBeRedis(), recording };
  input.free();
  return detected;
}

/** The keys that commands use together, if the text is the output of `MONITOR`. @param {Blob} blob */
async function readRecording(blob) {
  const reader = RecordingReader.start(new Uint8Array(await blob.slice(0, Classified.headBytes()).arrayBuffer()));
  if (!reader) return undefined;
  const pieces = blob.stream().getReader();
  for (let piece = await pieces.read(); !piece.done; piece = await pieces.read()) reader.feed(piece.value);
  const recorded = reader.finish();
  const { bytes, needsChanges, output } = recorded;
  recorded.free();
  return { bytes, needsChanges, output };
}
