// Why two partition counts disagree: the remainders of consecutive hashes over one cycle, with a slider that picks a hash.

import { el, patch, setAttribute, setText } from './dom.js';

/** @typedef {import('../base/words.js').Words} Words */

const MAX_LENGTH = 48;
const COLUMNS = 12;
/** The slider goes on into further cycles, which repeat the first. */
const CYCLES = 3;

export const CYCLE_STYLE = `
.cycle { --on: var(--cp-on, light-dark(#08669a, #63b6e8)); display: grid; align-content: center; gap: 10px; font-variant-numeric: tabular-nums; }
.cycle > div { display: grid; gap: 10px; }
.cycle table { width: 100%; table-layout: fixed; border-collapse: separate; border-spacing: 2px; font-size: 13px; line-height: 24px; }
.cycle tr > * { height: auto; padding: 0; border: 0; text-align: center; }
.cycle th { font-weight: 400; }
.cycle th[scope='row'] { width: 48px; text-align: start; white-space: nowrap; }
.cycle td { border-radius: 3px; background: color-mix(in srgb, currentColor 9%, transparent); }
.cycle td[data-same] { background: var(--on); color: var(--cp-text-on-on, light-dark(#fff, #04141f)); font-weight: 700; }
@supports not (color: light-dark(#fff, #000)) {
  .cycle { --on: var(--cp-on, #08669a); }
  .cycle td[data-same] { color: var(--cp-text-on-on, #fff); }
}
.cycle [data-hash] { cursor: pointer; }
.cycle th[data-current] { font-weight: 700; }
.cycle td[data-current] { outline: 2px solid var(--cp-ink, CanvasText); }
.cycle input { width: 100%; height: 28px; margin: 0; accent-color: var(--on); }
.cycle p { margin: 0; font-size: 14px; line-height: 20px; font-weight: 600; text-align: center; }
`;

/** The number of hashes after which the remainders repeat; `null` if there are too many to show. @param {number[]} counts */
export function cycleLength([a, b]) {
  if (![a, b].every((count) => Number.isInteger(count) && count > 0)) return null;
  for (let length = a; length <= MAX_LENGTH; length += a) if (length % b === 0) return length;
  return null;
}

/** How many hashes of a cycle have the same remainder. @param {number[]} counts @param {Words} words */
export const cycleSummary = (counts, words) =>
  words.text('cycle.summary', { n: Math.min(...counts), m: cycleLength(counts) ?? 0 });

export class Cycle {
  #tables = el('div');
  #slider = el('input', { type: 'range', min: 0, value: 0 });
  #reading = el('p', { 'aria-hidden': 'true' });
  element = el('div', { class: 'cycle' }, this.#tables, this.#slider, this.#reading);
  #render = () => {};

  constructor() {
    this.#slider.addEventListener('input', () => this.#render());
    this.#tables.addEventListener('click', ({ target }) => {
      this.#slider.value = /** @type {HTMLElement} */ (target).dataset.hash ?? this.#slider.value;
      this.#render();
    });
  }

  /** @param {number[]} counts two partition counts that have a `cycleLength` @param {Words} words */
  update(counts, words) {
    const length = cycleLength(counts) ?? 1;
    setAttribute(this.#slider, 'max', length * CYCLES - 1);
    setAttribute(this.#slider, 'aria-label', words.text('cycle.label'));
    this.#render = () => {
      const hash = Number(this.#slider.value);
      const hashes = Array.from({ length }, (_, index) => hash - (hash % length) + index);
      const rows = Array.from({ length: Math.ceil(length / COLUMNS) }, (_, row) =>
        table(hashes.slice(row * COLUMNS, (row + 1) * COLUMNS), hash, counts, words),
      );
      patch(this.#tables, rows);
      const [a, b] = counts.map((count) => hash % count);
      const reading = words.text(a === b ? 'cycle.same' : 'cycle.differs', { hash, a, b });
      setText(this.#reading, reading);
      setAttribute(this.#slider, 'aria-valuetext', reading);
    };
    this.#render();
  }
}

/** @param {number[]} hashes @param {number} current @param {number[]} counts @param {Words} words */
function table(hashes, current, counts, words) {
  const marks = (/** @type {number} */ hash) => ({ 'data-hash': hash, 'data-current': hash === current });
  const row = (/** @type {string} */ name, /** @type {HTMLElement[]} */ cells) =>
    el('tr', {}, el('th', { scope: 'row' }, name), ...cells);
  const remainders = (/** @type {number} */ n) =>
    hashes.map((hash) =>
      el('td', { ...marks(hash), 'data-same': hash % counts[0] === hash % counts[1] }, String(hash % n)),
    );
  const headings = hashes.map((hash) => el('th', { scope: 'col', ...marks(hash) }, String(hash)));
  const rows = counts.map((n) => row(words.text('cycle.modulo', { n }), remainders(n)));
  return el('table', {}, el('tbody', {}, row(words.text('cycle.hash'), headings), ...rows));
}
