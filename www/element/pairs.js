// Evaluates topic A against the topic of each card, in slices, and again only if one of the two or the keys change.

import { startsOf } from '../base/engine.js';
import { FIRST_ROWS, PART } from '../base/session.js';
import { DRAW } from './loop.js';

/** @typedef {import('../base/engine.js').View} View */
/**
 * @typedef {object} Entry
 * @property {import('../pkg/copartition.js').Pair} pair
 * @property {View} source the scenario's view that the pair was last checked against
 * @property {View | null} view of an earlier pair, until this one is evaluated
 * @property {boolean} isCurrent
 */

/** The milliseconds of a frame that all cards may take. */
const SLICE = 6;

export class Pairs {
  #session;
  #loop;
  /** How often the engine had been restarted when the entries were made. */
  #starts = 0;
  /** @type {Map<object, Entry>} */
  #entries = new Map();

  /** @param {{session: import('../base/session.js').Session, loop: {ask: (what: number) => void}}} context */
  constructor({ session, loop }) {
    this.#session = session;
    this.#loop = loop;
  }

  /** The entries that the engine still has. */
  get #live() {
    const starts = this.#session.engine ? startsOf(this.#session.engine) : 0;
    if (starts !== this.#starts) this.#entries.clear();
    this.#starts = starts;
    return this.#entries;
  }

  /** Works on these cards in order, and asks for another frame if work remains. @param {{id: string}[]} cards */
  evaluate(cards) {
    const source = this.#session.drawn;
    if (!source) return;
    const entries = cards.map((card) => this.#entry(card, source));
    const end = performance.now() + SLICE;
    for (const entry of entries) {
      while (!entry.isCurrent) {
        if (performance.now() > end) return this.#loop.ask(DRAW);
        const view = entry.pair.evaluate(PART, FIRST_ROWS);
        if (!view) continue;
        entry.view?.free();
        Object.assign(entry, { view, isCurrent: true });
      }
    }
  }

  /** @param {{id: string}} card @param {View} source */
  #entry(card, source) {
    const known = this.#live.get(card);
    if (known && (known.source === source || known.pair.isOf(source, card.id))) return Object.assign(known, { source });
    known?.pair.free();
    const entry = { pair: source.pair(card.id), source, view: known?.view ?? null, isCurrent: false };
    this.#entries.set(card, entry);
    return entry;
  }

  /** A card's latest view, which may be out of date. @param {object} card */
  view(card) {
    return this.#live.get(card)?.view ?? null;
  }

  /** Its text; `null` until the view is up to date. @param {object} card */
  text(card) {
    const entry = this.#live.get(card);
    const isCurrent = entry?.isCurrent && entry.source === this.#session.drawn;
    return (isCurrent && entry.view?.topicCard(this.#session.speech.language)) || null;
  }

  /** @param {object} card */
  release(card) {
    const entry = this.#live.get(card);
    entry?.pair.free();
    entry?.view?.free();
    this.#entries.delete(card);
  }
}
