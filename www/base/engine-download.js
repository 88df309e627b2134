// The engine's download and its progress. The loader starts it for the element: unlike a failed `<link rel="preload">`, a failed
// one is requested again.

/** The two are bundled apart, so they share the download through this global. */
const SHARED = Symbol.for('copartition.engine');

/** @typedef {{early?: Promise<Response | null>, fraction: number, bars: Set<HTMLProgressElement>}} Download */

/** @returns {Download} */
function download() {
  if (!(SHARED in globalThis)) Reflect.set(globalThis, SHARED, { fraction: 0, bars: new Set() });
  return Reflect.get(globalThis, SHARED);
}

/** @param {number} fraction */
function setProgress(fraction) {
  download().fraction = fraction;
  for (const bar of download().bars) bar.value = fraction;
}

/** @param {Response} response a copy, so that the browser can still compile the original as it arrives */
async function countBytes({ body, headers }) {
  // The body is counted decompressed, while a host that compresses it states another length, or none. The bundler knows the size.
  const total = /** @type {any} */ (globalThis).COPARTITION_ENGINE_BYTES ?? Number(headers.get('content-length'));
  const reader = body?.getReader();
  let received = 0;
  for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
    received += chunk.value.length;
    setProgress(total > 0 ? Math.min(received / total, 1) : 0);
  }
}

/** @param {URL} address */
async function start(address) {
  setProgress(0);
  const response = await fetch(address);
  // Whoever reads the original reports a failure.
  if (response.ok) countBytes(response.clone()).catch(() => {});
  return response;
}

/** Starts the download, unless one is under way or complete. @param {URL} address */
export function fetchEngineEarly(address) {
  download().early ??= start(address).catch(() => {
    download().early = undefined;
    return null;
  });
}

/** Takes the early download, or else starts one. @param {URL} address */
export async function fetchEngine(address) {
  const { early } = download();
  download().early = undefined;
  const response = await early;
  return response?.ok ? response : start(address);
}

/** Has a bar follow the download, or no longer. @param {HTMLProgressElement} bar @param {boolean} follows */
export function followDownload(bar, follows) {
  bar.value = download().fraction;
  download().bars[follows ? 'add' : 'delete'](bar);
}
