// Yields a file's chunks in order. Once a second worker, the helper, is ready, it reads the rest and parses what it has time for.

/** @typedef {Uint8Array<ArrayBuffer>} Bytes */
/** @typedef {{chunk: Bytes, parsed?: Bytes}} Chunk `parsed` is the helper's result */
/** @typedef {{chunk?: ArrayBuffer, parsed?: ArrayBuffer}} Request asks for one chunk, and returns the buffers of an earlier one */

/** The most bytes that are taken from a file at a time. */
const CHUNK_BYTES = 1 << 19;
/** An unparsed chunk is yielded in pieces of this size, which take a few milliseconds on a phone. */
const PIECE_BYTES = 1 << 16;
/** The most chunks that the helper is ahead. */
const MAX_AHEAD = 8;
/** With a smaller lead, the helper sends chunks unparsed, so that both workers stay busy. */
const MIN_AHEAD = 2;

/** Lets other tasks run. A timer would wait for four milliseconds. */
export const rest = () =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve(undefined);
    };
    port2.postMessage(null);
  });

/**
 * Reads a file into spare buffers, which is quicker than a new one for each chunk.
 * @param {Blob} blob
 * @returns {{read: (spare?: ArrayBuffer) => Promise<{done: boolean, value?: Bytes}>, cancel: () => Promise<void>}}
 */
function streamOf(blob) {
  if (typeof ReadableStreamBYOBReader === 'undefined') return blob.stream().getReader();
  try {
    const reader = blob.stream().getReader({ mode: 'byob' });
    return {
      read: (spare = new ArrayBuffer(Math.min(blob.size + 1, CHUNK_BYTES))) => reader.read(new Uint8Array(spare)),
      cancel: () => reader.cancel(),
    };
  } catch {
    // In Safari, a file is no byte stream.
    return blob.stream().getReader();
  }
}

/** The messages that have arrived at a port. @template Message */
class Inbox {
  /** @type {Message[]} */
  waiting = [];
  #wake = () => {};
  #signal;

  /** @param {MessagePort} port @param {AbortSignal} [signal] */
  constructor(port, signal) {
    this.#signal = signal;
    signal?.addEventListener('abort', () => this.#wake());
    port.onmessage = ({ data }) => {
      this.waiting.push(data);
      this.#wake();
    };
  }

  async next() {
    while (this.waiting.length === 0) {
      this.#signal?.throwIfAborted();
      await new Promise((resolve) => (this.#wake = () => resolve(undefined)));
    }
    return /** @type {Message} */ (this.waiting.shift());
  }
}

/** @param {(ArrayBuffer | undefined)[]} buffers */
const transferable = (buffers) => buffers.filter((buffer) => buffer !== undefined);

/**
 * The helper's work. It sends `ready`, is told where to start, and answers each request with a chunk, an error, or `null` at the end.
 * @param {Blob} blob @param {MessagePort} port @param {(chunk: Bytes, spare?: ArrayBuffer) => Bytes} parse
 */
export async function sendChunks(blob, port, parse) {
  /** @type {Inbox<number | Request>} */
  const inbox = new Inbox(port);
  port.postMessage('ready');
  const stream = streamOf(blob.slice(/** @type {number} */ (await inbox.next())));
  /** @type {ArrayBuffer[]} */
  const spares = [];
  try {
    for (;;) {
      const request = /** @type {Request} */ (await inbox.next());
      if (request.parsed) spares.push(request.parsed);
      const { done, value: chunk } = await stream.read(request.chunk);
      if (done || !chunk) return port.postMessage(null);
      await rest();
      const ahead = MAX_AHEAD - 1 - inbox.waiting.length;
      const parsed = ahead < MIN_AHEAD ? undefined : parse(chunk, spares.pop());
      port.postMessage({ chunk, parsed }, transferable([chunk.buffer, parsed?.buffer]));
    }
  } catch (error) {
    port.postMessage(String(error));
  }
}

/** @param {Chunk} whole @returns {Generator<Chunk>} */
function* piecesOf({ chunk, parsed }) {
  if (parsed) yield { chunk, parsed };
  else for (let at = 0; at < chunk.length; at += PIECE_BYTES) yield { chunk: chunk.subarray(at, at + PIECE_BYTES) };
}

/** Reads until the file ends or the helper is ready, and returns the number of bytes. @param {Blob} blob @param {() => Promise<boolean>} isHelperReady */
async function* ownChunks(blob, isHelperReady) {
  const stream = streamOf(blob);
  let [bytes, spare] = [0, /** @type {ArrayBuffer | undefined} */ (undefined)];
  try {
    while (!(await isHelperReady())) {
      const { done, value: chunk } = await stream.read(spare);
      if (done || !chunk) break;
      yield* piecesOf({ chunk });
      [bytes, spare] = [bytes + chunk.length, chunk.buffer];
    }
    return bytes;
  } finally {
    stream.cancel();
  }
}

/**
 * A chunk is valid until the next is asked for.
 * @param {Blob} blob
 * @param {MessagePort} [port] to the helper
 * @param {AbortSignal} [signal] ends the wait for a helper that has been ended
 * @returns {AsyncGenerator<Chunk, unknown>}
 */
export async function* chunksOf(blob, port, signal) {
  if (!port) return yield* ownChunks(blob, async () => false);
  /** @type {Inbox<Chunk | string | null>} */
  const inbox = new Inbox(port, signal);
  try {
    const offset = yield* ownChunks(blob, () => rest().then(() => inbox.waiting.length > 0));
    if (inbox.waiting.shift() !== 'ready') return;
    port.postMessage(offset);
    for (let request = 0; request < MAX_AHEAD; request++) port.postMessage({});
    for (let next; (next = await inbox.next());) {
      if (typeof next === 'string') throw new Error(next);
      yield* piecesOf(next);
      const [chunk, parsed] = [next.chunk.buffer, next.parsed?.buffer];
      port.postMessage({ chunk, parsed }, transferable([chunk, parsed]));
    }
  } finally {
    port.close();
  }
}
