// The live figure in the embed dialog, which also measures the height that an iframe needs.

import { el, setAttribute } from '../ui/dom.js';

/** The text column of a 360-pixel phone and of a typical article. @type {Record<string, number>} */
export const WIDTHS = { phone: 328, article: 640 };
/** Allows for a reader's fonts wrapping onto two more lines. */
const SPARE_HEIGHT = 40;

const nextPaint = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

export class EmbedPreview {
  /** The measured height at each width. @type {number[]} */
  heights = [];

  /** @param {Element} host the element that is being shared */
  constructor(host) {
    this.figure = new /** @type {typeof import('../co-partition.js').CoPartition} */ (host.constructor)();
    this.figure.toggleAttribute('data-preview', true);
    this.element = el('div', { class: 'embed-preview' }, this.figure);
  }

  /** @param {string} link @param {import('./embed-idea.js').Attributes} attributes */
  show(link, { compact, caption, legend, heading, controls }) {
    this.figure.link = link;
    for (const [name, value] of Object.entries({ compact, caption, legend, heading, controls }))
      setAttribute(this.figure, name, value ?? null);
  }

  /** @param {string} name a key of WIDTHS */
  resize(name) {
    this.figure.style.width = `${WIDTHS[name]}px`;
  }

  /** A height that fits the figure at every preview width. */
  async measure() {
    const { figure } = this;
    figure.style.visibility = 'hidden';
    this.heights = [];
    for (const name of Object.keys(WIDTHS)) {
      this.resize(name);
      await figure.settled;
      await nextPaint();
      this.heights.push(figure.offsetHeight);
    }
    figure.style.visibility = '';
    return Math.max(...this.heights) + (figure.compact ? 0 : SPARE_HEIGHT);
  }
}
