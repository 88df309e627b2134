// Reads files beside the page, so that it stays quick.

import { detect, help, look, read, start } from './read.js';
import { unpack } from './unpack.js';

/** @typedef {import('./read.js').Known} Known */
/** @typedef {import('./unpack.js').Wanted} WantedSheet */
/** @typedef {{type: 'unpack' | 'detect', id: number, blob: Blob} & WantedSheet} Unpack */
/** @typedef {{type: 'look', id: number, blob: Blob} & Known} Look */
/** @typedef {{type: 'read' | 'help', id: number, blob: Blob} & import('./read.js').Wanted} Read */
/** @typedef {{type: 'cancel', id: number}} Cancel */

/**
 * What it answers: `ready` once, and to each task some progress and then one of the others.
 * @typedef {{type: 'ready'}
 *   | {type: 'progress', id: number, progress: import('./read.js').Progress}
 *   | {type: 'done', id: number, result: unknown}
 *   | {type: 'failed', id: number, message: string}} Answer
 */

/** So many milliseconds may pass before it hears that its task is cancelled. */
const SLICE = 50;

/** The tasks that can be cancelled. @type {Map<number, AbortController>} */
const running = new Map();

/** @param {Answer} answer @param {Transferable[]} [transfer] */
const say = (answer, transfer = []) => self.postMessage(answer, { transfer });

/** @param {Unpack | Look | Read} task @param {MessagePort} port between the worker that reads and one that helps, if there is one */
async function work({ type, id, blob, ...wanted }, port) {
  const stop = new AbortController();
  running.set(id, stop);
  try {
    if (type === 'unpack') {
      say({ type: 'done', id, result: await unpack(blob, /** @type {WantedSheet} */ (wanted), stop.signal) });
    } else if (type === 'detect') {
      say({ type: 'done', id, result: await detect(blob) });
    } else if (type === 'look') {
      say({ type: 'done', id, result: await look(blob, /** @type {Known} */ (wanted)) });
    } else if (type === 'help') {
      await help(blob, /** @type {import('./read.js').Wanted} */ (wanted), port);
    } else {
      const told = (/** @type {import('./read.js').Progress} */ progress) => say({ type: 'progress', id, progress });
      const table = await read(blob, /** @type {import('./read.js').Wanted} */ (wanted), SLICE, told, stop.signal, port);
      say({ type: 'done', id, result: table }, [table.bytes, table.seen].flatMap((part) => (part ? [part.buffer] : [])));
    }
  } catch (error) {
    say({ type: 'failed', id, message: String(error) });
  } finally {
    running.delete(id);
  }
}

self.addEventListener('message', ({ data, ports }) => {
  /** @type {Unpack | Look | Read | Cancel} */
  const message = data;
  if (message.type === 'cancel') running.get(message.id)?.abort();
  else work(message, ports[0]);
});

say({ type: 'ready' });
// Every file needs the module. The task that waits for it reports a failure.
start().catch(() => {});
