// The mark that the user points at, and the one that is pinned.

/** @typedef {import('./engine.js').Pick} Pick */
/** @typedef {import('./engine.js').Report} Report */

/** The id of the key that a pick is, if it is one. @param {Pick | null} pick */
export const keyOf = (pick) => (pick?.startsWith('key:') ? Number(pick.slice('key:'.length)) : null);

/** Whether the key list can show the keys of a mark. @param {Pick | null} pick */
export const hasKeyList = (pick) => /^(partition|pair|master):/.test(pick ?? '');

/** The report that the charts draw: in Change, that of the topic compared with itself. @param {Report} report @returns {Report} */
export const shownIn = (report) => report.change?.held ?? report;

export class Pointer {
  /** @type {Pick | null} */
  hovered = null;
  /** A pinned mark other than a key; keys are pinned in the link. @type {Pick | null} */
  held = null;
  /** The mark whose keys the page lists. It stays while one of them is pinned. @type {Pick | null} */
  selection = null;
  /** Whether the user points at the sentence about the last change, or has focused it. */
  isOnLastChange = false;
  #isInRedis = false;

  release() {
    this.held = this.selection = null;
  }

  /** Kafka's panels share their marks, but Redis has others. @param {Report | null} report */
  follow(report) {
    const isInRedis = report?.settings.panel === 'redis';
    if (isInRedis !== this.#isInRedis) this.release();
    this.#isInRedis = isInRedis;
  }

  /** The ids of the hovered and the pinned key. @param {Report | null} report */
  keysIn(report) {
    return Uint32Array.from([this.hovered, this.pinnedIn(report)].flatMap((pick) => keyOf(pick) ?? []));
  }

  /** @param {Report | null} report @returns {Pick | null} */
  pinnedIn(report) {
    const pin = report?.settings.pin ?? null;
    return this.held ?? (pin === null ? null : `key:${pin}`);
  }
}
