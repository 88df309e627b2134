// What a link cannot hold, kept for Back, Forward and a reload: in this tab only, until it is closed.
//
// In sessionStorage, under an id that the history entry has in its state. The bytes in the state itself would be neater, but each
// entry would have a copy of its own, cloned at every change of the address; here many entries share one.

import { pack, unpack } from '../base/link.js';

/** @typedef {import('../state/scenario.js').Beside} Beside */

/** More bytes than these are not kept: browsers allow some five million characters a site. */
const MOST = 4_000_000;
/** What is read back is read in pieces of so many bytes. */
const PIECE = 4096;
/** So many are at hand for Back and Forward without being read again. */
const AT_HAND = 8;
/** No other part of the page uses this prefix, so only these make room. */
const NAME = 'copartition-tab:';

let count = 0;
/** Ids sort by age, also across loads of the page. */
export const newId = () => `${Math.round(performance.timeOrigin).toString(36)}-${String(count++).padStart(6, '0')}`;

/** `null` if it is gone, or storage is blocked. @param {string} id */
export function read(id) {
  try {
    return sessionStorage.getItem(NAME + id);
  } catch {
    return null;
  }
}

/** Stores a text, and returns whether that worked. The oldest make room. @param {string} id @param {string} text @param {string[]} spared ids that stay */
export function put(id, text, spared) {
  try {
    const others = Object.keys(sessionStorage).filter((name) => name.startsWith(NAME) && !spared.includes(name.slice(NAME.length)));
    for (const old of ['', ...others.sort()]) {
      if (old !== '') sessionStorage.removeItem(old);
      try {
        sessionStorage.setItem(NAME + id, text);
        return true;
      } catch {
        continue;
      }
    }
  } catch {
    // Storage is blocked.
  }
  return false;
}

export class Kept {
  /** @type {Map<string, Beside>} the latest last */
  #there = new Map();
  /** Those that are being written, or could not be. @type {Map<string, Promise<boolean>>} */
  #stored = new Map();

  /** The id of data, the same for the same. @param {Beside} beside */
  idOf(beside) {
    for (const [id, other] of this.#there)
      if (other.rows === beside.rows && other.fileName === beside.fileName && String(other.texts) === String(beside.texts)) return id;
    const id = newId();
    this.#hold(id, beside);
    return id;
  }

  /** @param {string} id @param {Beside} beside */
  #hold(id, beside) {
    this.#there.set(id, beside);
    for (const old of [...this.#there.keys()].slice(0, -AT_HAND)) this.#there.delete(old);
  }

  /** Writes data down; whether a reload will find it. @param {string} id @param {string[]} spared ids that must not make room */
  async store(id, spared) {
    if (read(id) !== null) return true;
    const storing = this.#stored.get(id) ?? this.#store(id, spared);
    this.#stored.set(id, storing);
    const isStored = await storing;
    if (isStored) this.#stored.delete(id);
    return isStored;
  }

  /** @param {string} id @param {string[]} spared */
  async #store(id, spared) {
    const beside = this.#there.get(id);
    if (!beside || (beside.rows?.length ?? 0) + String(beside.texts).length > MOST) return false;
    try {
      return put(id, JSON.stringify({ ...beside, rows: beside.rows && (await pack(beside.rows)) }), spared);
    } catch {
      // The browser cannot compress.
      return false;
    }
  }

  /** Data by its id, if it is still there. @param {string} id @returns {Promise<Beside | null>} */
  async find(id) {
    const there = this.#there.get(id);
    if (there) return there;
    try {
      const { rows, texts, fileName } = JSON.parse(read(id) ?? '');
      const unpacked = rows === null ? null : await unpack(rows, MOST, PIECE);
      if (unpacked && unpacked.end !== 'whole') return null;
      const beside = { rows: unpacked && unpacked.bytes, texts, fileName };
      this.#hold(id, beside);
      return beside;
    } catch {
      return null;
    }
  }
}
