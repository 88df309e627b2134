// Downloads that the loader starts for the element. Unlike a failed `<link rel="preload">`, a failed one is requested again.

/** The two are bundled apart, so they share the downloads through this global. */
const SHARED = Symbol.for('copartition.downloads');

/** @returns {Map<string, Promise<Response | null>>} */
function downloads() {
  if (!(SHARED in globalThis)) Reflect.set(globalThis, SHARED, new Map());
  return Reflect.get(globalThis, SHARED);
}

/** @param {URL} address */
export function fetchEarly(address) {
  if (downloads().has(address.href)) return;
  const response = fetch(address).catch(() => null);
  downloads().set(address.href, response);
}

/** Takes the early download of an address, or else starts one. @param {URL} address */
export async function fetchOnce(address) {
  const early = downloads().get(address.href);
  downloads().delete(address.href);
  const response = early && (await early);
  return response?.ok ? response : fetch(address);
}
