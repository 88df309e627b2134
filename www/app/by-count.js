// The place of Alignment's matches by partition count: below the matrix if that keeps its room, and otherwise after the why strip.

import { el, setText } from '../ui/dom.js';

/** @typedef {import('../element/now.js').Now} Now */

const MIN_MATRIX_HEIGHT = 200;
/** A matrix of up to `MAX_TEXT_ROWS` needs rows with text, below its headings. */
const [MAX_TEXT_ROWS, ROW_HEIGHT, HEADINGS_HEIGHT] = [20, 15, 46];

export class ByCount {
  /** The chart is inserted before it. */
  anchor = el('span', { class: 'hint' });
  element = el('div', { class: 'by-count', hidden: true }, this.anchor);
  #rows = 0;

  /** @param {Now} now */
  update({ report, said, words, preview }) {
    this.element.hidden =
      report.settings.panel !== 'alignment' || said.charts[1]?.id !== 'by-count' || Boolean(report.observed?.shown);
    this.#rows = report.settings.a.partitions;
    setText(this.anchor, preview ? '' : words.text('page.selectCount'));
  }

  /** @param {HTMLElement} why the strip, in the column of the matrix @param {(element: HTMLElement) => void} placeAfter */
  fit(why, placeAfter) {
    const { element } = this;
    const matrix = why.parentNode?.querySelector('[data-chart="matrix"]')?.parentElement;
    if (element.hidden || !matrix?.offsetParent) return;
    const focused = element.querySelector('canvas:focus');
    if (!element.parentNode) placeAfter(element);
    const room = matrix.offsetHeight - (element.nextSibling === why ? 0 : element.offsetHeight);
    const forRows = this.#rows <= MAX_TEXT_ROWS ? HEADINGS_HEIGHT + ROW_HEIGHT * this.#rows : 0;
    if (room < Math.max(MIN_MATRIX_HEIGHT, forRows)) placeAfter(element);
    else if (element.nextSibling !== why) why.before(element);
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  }
}
