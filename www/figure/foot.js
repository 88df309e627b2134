// What stands under a figure in a page of others.

import { el, setAttribute, setText } from '../ui/dom.js';

/** @typedef {import('../base/words.js').Words} Words */

/** Its numbers, folded away, the way back to what was given, and that to the full page. */
export class Foot {
  /** @param {string} tables @param {(open: boolean) => void} show @param {() => void} reset @param {AbortSignal} signal */
  constructor(tables, show, reset, signal) {
    this.numbers = el('button', { type: 'button', class: 'numbers', 'aria-expanded': 'false', 'aria-controls': tables });
    this.numbers.addEventListener('click', () => {
      const open = this.numbers.getAttribute('aria-expanded') !== 'true';
      setAttribute(this.numbers, 'aria-expanded', open ? 'true' : 'false');
      show(open);
    }, { signal });
    this.full = el('a', { class: 'full', part: 'full', target: '_blank', rel: 'noopener' });
    this.reset = el('button', { type: 'button', class: 'reset' });
    this.reset.addEventListener('click', () => {
      this.numbers.focus();
      reset();
    }, { signal });
    this.element = el('div', { class: 'foot', part: 'footer' }, this.numbers, this.reset, this.full);
  }

  /** @param {Words} words @param {string | null} full @param {boolean} touched @param {string} [label] the id of the first button's text */
  update(words, full, touched, label = 'foot.numbers') {
    setText(this.reset, words.text('keys.reset'));
    this.reset.hidden = !touched;
    setText(this.numbers, words.text(label));
    setText(this.full, words.text('foot.full'));
    setAttribute(this.full, 'href', full);
    this.full.hidden = full === null;
  }
}
