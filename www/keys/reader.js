// The page's side of reading files: in a worker, or where those are refused on the page's own thread, in slices.

import { isAlone } from '../base/files.js';

/** @typedef {import('./read.js').Known} Known */
/** @typedef {import('./read.js').Shape} Shape */
/** @typedef {import('./read.js').Table} Table */
/** @typedef {import('./read.js').Progress} Progress */
/** @typedef {Blob | Uint8Array | string} Source a file, or what was pasted */
/** @typedef {{progress?: (progress: Progress) => void, signal?: AbortSignal}} Course */
/** @typedef {{resolve: (result: any) => void, reject: (reason: unknown) => void, progress?: (progress: Progress) => void}} Waiting */

/** So many milliseconds of the page's own thread are taken at a time: half of a picture. */
const SLICE = 8;

/** A worker that has built a table of this size is ended, since WebAssembly never returns memory. */
const LARGE_TABLE_BYTES = 1 << 24;

/** A second worker takes about as long to start as the first takes to read this much. */
const LARGE_FILE_BYTES = 1 << 24;

const closed = () => new DOMException('closed', 'AbortError');

/** @param {Source} source */
const blobOf = (source) => (source instanceof Blob ? source : new Blob([/** @type {BlobPart} */ (source)]));

/**
 * A worker that has started, or null where it is refused: in a sandboxed frame, on `file:`, for a page of another origin.
 * @returns {Promise<Worker | null>}
 */
function started() {
  return new Promise((resolve) => {
    try {
      if (isAlone()) return resolve(null);
      // Here, in a module that the worker itself does not have: some bundlers follow it for ever there.
      const worker = new Worker(new URL('../keys/worker.js', import.meta.url), { type: 'module' });
      worker.addEventListener('message', () => resolve(worker), { once: true });
      worker.addEventListener('error', () => resolve(null), { once: true });
    } catch {
      resolve(null);
    }
  });
}

/** Looks at files and reads them. Nothing is loaded before the first one. */
export class DataReader {
  /** @type {Promise<Worker | null> | null} */
  #worker = null;
  /** The tasks that the worker has. @type {Map<number, Waiting>} */
  #waiting = new Map();
  #last = 0;

  /** Starts the worker, unless it has been started. */
  start() {
    return (this.#worker ??= this.#start());
  }

  /**
   * What is in a file that comes packed, or the file itself.
   * @param {Blob} blob
   * @param {import('./unpack.js').Wanted} wanted
   * @param {AbortSignal} [signal]
   * @returns {Promise<import('./unpack.js').Inside>}
   */
  async unpack(blob, wanted, signal) {
    const inside = await this.#ask('unpack', blob, wanted, { signal });
    return inside ?? (await import('./unpack.js')).unpack(blob, wanted, signal);
  }

  /** Tells tool output from keys. @param {Source} source @param {AbortSignal} [signal] @returns {Promise<import('./read.js').Detected>} */
  async detect(source, signal) {
    const blob = blobOf(source);
    return (await this.#ask('detect', blob, {}, { signal })) ?? (await import('./read.js')).detect(blob);
  }

  /**
   * What a file is, by its beginning, and what to choose of it.
   * @param {Source} source
   * @param {Known} [known]
   * @param {AbortSignal} [signal]
   * @returns {Promise<Shape>}
   */
  async look(source, known = {}, signal) {
    const blob = blobOf(source);
    const shape = await this.#ask('look', blob, known, { signal });
    return shape ?? (await import('./read.js')).look(blob, known);
  }

  /**
   * The whole of a file. Rejects with the signal's reason once it is aborted.
   * @param {Source} source
   * @param {import('./read.js').Wanted} wanted
   * @param {Course} [course]
   * @returns {Promise<Table>}
   */
  async read(source, wanted, course = {}) {
    const blob = blobOf(source);
    const helper = blob.size >= LARGE_FILE_BYTES && navigator.hardwareConcurrency > 1 ? this.#help(blob, wanted) : null;
    const table = await this.#ask('read', blob, wanted, course, helper ? [helper.port] : []).finally(helper?.end);
    if (table?.bytes.length >= LARGE_TABLE_BYTES && this.#waiting.size === 0) this.close();
    return table ?? (await import('./read.js')).read(blob, wanted, SLICE, course.progress ?? (() => {}), course.signal);
  }

  /**
   * Starts a second worker that reads and parses a file while the first counts it. The first works alone until it is ready, or if it never is.
   * @param {Blob} blob @param {import('./read.js').Wanted} wanted
   */
  #help(blob, wanted) {
    const { port1, port2 } = new MessageChannel();
    const helper = started();
    helper.then((worker) => {
      worker?.addEventListener('error', () => this.close(new Error('the worker ended')));
      worker?.postMessage({ type: 'help', id: 0, blob, ...wanted }, [port1]);
    });
    return { port: port2, end: () => void helper.then((worker) => worker?.terminate()) };
  }

  /**
   * Ends the worker and what it does; the next file starts another.
   * @param {Error} [reason]
   */
  close(reason = closed()) {
    this.#worker?.then((worker) => worker?.terminate());
    this.#worker = null;
    for (const { reject } of this.#waiting.values()) reject(reason);
    this.#waiting.clear();
  }

  /**
   * What the worker answers; null where there is none.
   * @param {'unpack' | 'detect' | 'look' | 'read'} type
   * @param {Blob} blob
   * @param {Known | import('./read.js').Wanted | import('./unpack.js').Wanted} wanted
   * @param {Course} course
   * @param {MessagePort[]} [ports]
   */
  async #ask(type, blob, wanted, { progress, signal }, ports = []) {
    signal?.throwIfAborted();
    const starting = this.start();
    const worker = await starting;
    signal?.throwIfAborted();
    // A worker that was closed while it started never answers.
    if (starting !== this.#worker) throw closed();
    if (!worker) return null;
    const id = ++this.#last;
    return new Promise((resolve, reject) => {
      const stop = () => {
        this.#waiting.delete(id);
        worker.postMessage({ type: 'cancel', id });
        reject(signal?.reason);
      };
      this.#waiting.set(id, { resolve, reject, progress });
      signal?.addEventListener('abort', stop, { once: true });
      worker.postMessage({ type, id, blob, ...wanted }, ports);
    });
  }

  async #start() {
    const worker = await started();
    worker?.addEventListener('message', ({ data }) => this.#heard(data));
    worker?.addEventListener('error', () => this.close(new Error('the worker ended')));
    return worker;
  }

  /** @param {import('./worker.js').Answer} answer */
  #heard(answer) {
    if (answer.type === 'ready') return;
    const task = this.#waiting.get(answer.id);
    if (answer.type === 'progress') return void task?.progress?.(answer.progress);
    this.#waiting.delete(answer.id);
    if (answer.type === 'done') return void task?.resolve(answer.result);
    task?.reject(new Error(answer.message));
    // A module that has aborted cannot be used again.
    if (task) this.close();
  }
}
