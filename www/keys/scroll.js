// The scroll position of a list that may be higher than a browser lets an element be. Lengths are in pixels.

/** Browsers limit an element to between 8 and 33 million pixels, depending on the zoom. */
export const MAX_HEIGHT = 4_000_000;
/** Within this distance of either end, the element and the list move alike, so that they reach it together. */
const EDGE = 100_000;
/** A longer move comes from the scrollbar, and not from a wheel or a finger. */
const JUMP = 2000;

/** Maps an offset from one range, starting at 0, to another. @param {number} offset @param {number} from @param {number} to */
function mapped(offset, from, to) {
  if (from === to || offset <= EDGE) return offset;
  if (offset >= from - EDGE) return to - (from - offset);
  return EDGE + ((offset - EDGE) * (to - 2 * EDGE)) / (from - 2 * EDGE);
}

export class Scroll {
  /** The height of all rows. */
  content = 0;
  /** The visible height. */
  viewport = 0;
  /** How far the rows are scrolled. */
  position = 0;
  /** How far the element is scrolled. */
  top = 0;

  /** The height to give the element's content. */
  get height() {
    return Math.min(this.content, MAX_HEIGHT);
  }

  get #ranges() {
    return [this.height, this.content].map((height) => Math.max(height - this.viewport, 0));
  }

  /** Follows the element. A short move shifts the rows by the same distance, so that none is skipped. @param {number} top */
  follow(top) {
    const [tops, positions] = this.#ranges;
    const isStep = tops < positions && Math.abs(top - this.top) < JUMP && top > 0 && top < tops - 1;
    const position = isStep ? this.position + top - this.top : mapped(top, tops, positions);
    this.position = Math.max(Math.min(position, positions), 0);
    this.top = top;
  }

  /** Scrolls the rows, and returns where the element belongs. @param {number} position */
  moveTo(position) {
    const [tops, positions] = this.#ranges;
    this.position = Math.max(Math.min(position, positions), 0);
    return (this.top = Math.round(mapped(this.position, positions, tops)));
  }
}
