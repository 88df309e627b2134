// One state for every file that a page's figures are waiting for: whether the downloads have stalled, and how to restart them.

/** In milliseconds. Downloads share a connection, so they have stalled only when none has advanced for this long. */
const STALL = 15_000;

/** The loader and the element are bundled apart, so they share the state through this global. */
const SHARED = Symbol.for('copartition.downloads');

/**
 * @typedef {object} Downloads
 * @property {Set<() => void>} pending for each unfinished download, the function that restarts it
 * @property {Set<() => void>} listeners called after each change
 * @property {boolean} [isStalled]
 * @property {number} [fraction] how much of the engine has arrived, once it was requested
 * @property {Promise<WebAssembly.Module>} [engine]
 * @property {ReturnType<typeof setTimeout>} [timer]
 */

/** @type {Downloads} */
export const downloads = Reflect.get(globalThis, SHARED) ?? { pending: new Set(), listeners: new Set() };
Reflect.set(globalThis, SHARED, downloads);

/** @param {boolean} isStalled */
function publish(isStalled) {
  downloads.isStalled = isStalled;
  for (const listener of downloads.listeners) listener();
}

/** A download has started, received bytes or ended. */
export function noteProgress() {
  clearTimeout(downloads.timer);
  if (downloads.pending.size > 0) downloads.timer = setTimeout(publish, STALL, true);
  publish(false);
}

/**
 * Watches a download. `restartStalled` aborts its signal and calls `start` again; whichever attempt succeeds first gives the result.
 * @template T @param {(signal: AbortSignal) => Promise<T>} start @returns {Promise<T>}
 */
export function download(start) {
  let attempt = () => {};
  return new Promise((resolve, reject) => {
    /** @type {AbortController | undefined} */
    let request;
    attempt = () => {
      request?.abort();
      const { signal } = (request = new AbortController());
      start(signal).then(resolve, (error) => signal.aborted || reject(error));
      noteProgress();
    };
    downloads.pending.add(attempt);
    attempt();
  }).finally(() => {
    downloads.pending.delete(attempt);
    noteProgress();
  });
}

/** Downloads that are still advancing keep what they have received. */
export function restartStalled() {
  if (downloads.isStalled) for (const restart of [...downloads.pending]) restart();
}

/** Reads a copy of the body to its end; rejects for an HTTP error. @param {Response} response @param {(bytes: number) => void} [onBytes] */
async function receive(response, onBytes) {
  if (!response.ok) throw new Error(`${response.status} for ${response.url}`);
  const reader = response.clone().body?.getReader();
  let received = 0;
  for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
    onBytes?.((received += chunk.value.length));
    noteProgress();
  }
}

/** A response whose whole body has arrived. @param {URL} address @param {HeadersInit} [headers] */
export const fetchFile = (address, headers) =>
  download(async (signal) => {
    const response = await fetch(address, { signal, headers });
    await receive(response);
    return response;
  });

/** Compiles the engine as it arrives, once for the loader and the element. A failure is not cached. @param {URL} address */
export function compileEngine(address) {
  downloads.engine ??= download(async (signal) => {
    downloads.fraction = 0;
    const response = await fetch(address, { signal });
    const { headers } = response;
    // The body is counted decompressed, while a host that compresses it states another length, or none. The bundler knows the size.
    const total = /** @type {any} */ (globalThis).COPARTITION_ENGINE_BYTES ?? Number(headers.get('content-length'));
    const compile = async () =>
      headers.get('content-type') === 'application/wasm'
        ? WebAssembly.compileStreaming(response)
        : WebAssembly.compile(await response.arrayBuffer());
    const received = receive(response, (bytes) => (downloads.fraction = total > 0 ? Math.min(bytes / total, 1) : 0));
    const [, module] = await Promise.all([received, compile()]);
    return module;
  });
  downloads.engine.catch(() => (downloads.engine = undefined));
  return downloads.engine;
}
