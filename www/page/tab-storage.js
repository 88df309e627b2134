// The scenarios of the tab's history entries, in `sessionStorage`. Bytes and long texts are items of their own, which entries share.

import { trimmed } from '../state/state.js';

/** @typedef {import('../state/scenario.js').Snapshot} Snapshot */

/** No other part of the page uses this prefix, so only these items are evicted. */
const PREFIX = 'copartition-tab:';
/** Browsers allow a site 5 MiB in all. This leaves room for the rest of the scenario. */
const MAX_BYTES = 5_000_000;
/** The length from which a text is shared, field by field if it is a link. */
const LONG_TEXT = 1000;
/** The number of arguments that a function call can safely have. */
const CHUNK = 8192;

let count = 0;
/** Ids sort by age, also across loads of the page. */
export const newId = () => `${Math.round(performance.timeOrigin).toString(36)}-${String(count++).padStart(6, '0')}`;

/** One character for each byte. @param {Uint8Array} bytes */
function textOf(bytes) {
  let text = '';
  for (let at = 0; at < bytes.length; at += CHUNK)
    text += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + CHUNK));
  return text;
}

/** @param {string} text */
function bytesOf(text) {
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return bytes;
}

/** @param {string} name @param {string} text */
function tryToSet(name, text) {
  try {
    sessionStorage.setItem(name, text);
    return true;
  } catch {
    return false;
  }
}

/**
 * Stores an item, and returns whether that worked. The oldest items make room, unless even that is too little.
 * @param {string} id @param {string} text @param {string[]} spared the ids that stay
 */
function put(id, text, spared) {
  if (tryToSet(PREFIX + id, text)) return true;
  const evicted = new Map();
  for (const name of Object.keys(sessionStorage).sort()) {
    if (!name.startsWith(PREFIX) || spared.includes(name.slice(PREFIX.length))) continue;
    evicted.set(name, sessionStorage.getItem(name));
    sessionStorage.removeItem(name);
    if (tryToSet(PREFIX + id, text)) return true;
  }
  for (const [name, old] of evicted) tryToSet(name, old);
  return false;
}

export class TabStorage {
  /** Back and Forward use these, so they also work if storage is full or blocked. @type {Map<string, Snapshot>} */
  #recent = new Map();
  /** @type {WeakMap<Uint8Array, string>} */
  #byteIds = new WeakMap();
  /** The ids of the latest scenario's long texts. @type {Map<string, string>} */
  #textIds = new Map();

  /** Returns whether a reload will find all of the scenario. @param {string} id @param {Snapshot} snapshot */
  save(id, snapshot) {
    this.#remember(id, snapshot);
    const { json, parts } = this.#serialize(snapshot);
    const spared = [id, ...parts.keys()];
    const store = (/** @type {[string, string | Uint8Array]} */ [id, part]) =>
      PREFIX + id in sessionStorage ||
      (part.length <= MAX_BYTES && put(id, typeof part === 'string' ? part : textOf(part), spared));
    try {
      // The link comes first, since it is of use without the bytes.
      const bySize = [...parts].sort(([, one], [, other]) => one.length - other.length);
      return put(id, json, spared) && bySize.every(store);
    } catch {
      // Storage is blocked.
      return false;
    }
  }

  /**
   * `null` if the scenario is gone. If it is not whole, it has `null` in place of bytes.
   * @param {string} id @returns {{snapshot: Snapshot, isWhole: boolean} | null}
   */
  load(id) {
    const recent = this.#recent.get(id);
    if (recent) return { snapshot: recent, isWhole: true };
    let isWhole = true;
    /** @param {string} _name @param {any} value */
    const revive = (_name, value) => {
      if (value?.$fields) return value.$fields.join('&');
      if (value?.$text) return this.#loadText(value.$text);
      if (!value?.$bytes) return value;
      const bytes = this.#loadBytes(value.$bytes);
      isWhole &&= bytes !== null;
      return bytes;
    };
    try {
      const snapshot = JSON.parse(sessionStorage.getItem(PREFIX + id) ?? '', revive);
      return { snapshot, isWhole };
    } catch {
      return null;
    }
  }

  /** @param {string} id @param {Snapshot} snapshot */
  #remember(id, snapshot) {
    this.#recent.delete(id);
    this.#recent.set(id, snapshot);
    const excess = this.#recent.size - trimmed([...this.#recent.values()]).length;
    for (const old of [...this.#recent.keys()].slice(0, excess)) this.#recent.delete(old);
  }

  /** @param {Snapshot} snapshot */
  #serialize(snapshot) {
    /** @type {Map<string, string | Uint8Array>} */
    const parts = new Map();
    const earlier = this.#textIds;
    this.#textIds = new Map();
    /** @param {string} _name @param {unknown} value */
    const replace = (_name, value) => {
      if (value instanceof Uint8Array) {
        const id = this.#byteIds.get(value) ?? newId();
        this.#byteIds.set(value, id);
        parts.set(id, value);
        return { $bytes: id };
      }
      if (typeof value !== 'string' || value.length < LONG_TEXT) return value;
      if (value.includes('&')) return { $fields: value.split('&') };
      const id = this.#textIds.get(value) ?? earlier.get(value) ?? newId();
      this.#textIds.set(value, id);
      parts.set(id, value);
      return { $text: id };
    };
    return { json: JSON.stringify(snapshot, replace), parts };
  }

  /** @param {string} id */
  #loadText(id) {
    const text = sessionStorage.getItem(PREFIX + id);
    if (text === null) throw new Error('the text was evicted');
    this.#textIds.set(text, id);
    return text;
  }

  /** @param {string} id */
  #loadBytes(id) {
    const text = sessionStorage.getItem(PREFIX + id);
    if (text === null) return null;
    const bytes = bytesOf(text);
    this.#byteIds.set(bytes, id);
    return bytes;
  }
}
