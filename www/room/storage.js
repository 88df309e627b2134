// JSON in web storage. Where that is blocked, a room works until the page is reloaded.

/** @param {'localStorage' | 'sessionStorage'} area @param {string} name @returns {any} `null` if there is nothing */
export function stored(area, name) {
  try {
    return JSON.parse(window[area].getItem(`copartition:${name}`) ?? 'null');
  } catch {
    return null;
  }
}

/** @param {'localStorage' | 'sessionStorage'} area @param {string} name @param {unknown} value */
export function store(area, name, value) {
  try {
    window[area].setItem(`copartition:${name}`, JSON.stringify(value));
  } catch {
    // The caller keeps the value in memory.
  }
}

/** Passes on what another tab stores in local storage. @param {string} name @param {(value: any) => void} listener @param {AbortSignal} signal */
export function onStored(name, listener, signal) {
  const take = (/** @type {StorageEvent} */ { key, newValue }) =>
    key === `copartition:${name}` && newValue && listener(JSON.parse(newValue));
  addEventListener('storage', take, { signal });
}
