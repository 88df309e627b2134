// The figure of a lesson: before the guess a drawing of what people suppose, after it a figure like any other, which is only then made.

import { el, setAttribute, setText } from '../ui/dom.js';
import { isAboutTraffic, topicHeadings, weights } from './givens.js';
import { supposed, supposition } from './supposed.js';

/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../base/words.js').Words} Words */

export class Side {
  #host;
  /** @type {import('../co-partition.js').CoPartition | null} */
  #figure = null;
  /** what is drawn, to be drawn anew in another size @type {{report: Report, words: Words} | null} */
  #question = null;

  /** @param {import('../co-partition.js').CoPartition} host @param {AbortSignal} signal */
  constructor(host, signal) {
    this.#host = host;
    this.heads = el('div', { class: 'heads' });
    this.weights = el('p', { class: 'key-weights' });
    this.drawn = el('div', { class: 'drawn' });
    this.caption = el('p', { class: 'caption' });
    this.element = el('div', { class: 'shows' }, this.heads, this.weights, this.drawn, this.caption);
    const resized = new ResizeObserver(() => this.#draw());
    resized.observe(this.drawn);
    signal.addEventListener('abort', () => resized.disconnect());
  }

  clear() {
    this.#question = null;
    this.#figure = null;
    for (const part of [this.heads, this.weights, this.drawn]) part.replaceChildren();
    setText(this.caption, '');
  }

  /** @param {Report} report @param {Words} words */
  ask(report, words) {
    // What stood there may be the answer to what is asked now.
    this.clear();
    this.#question = { report, words };
    setText(this.caption, supposition(report, words));
    this.#draw();
  }

  /** @param {import('./course.js').Step} step @param {Report} report @param {Words} words @param {import('../base/engine.js').Offers} offers */
  showGivens(step, report, words, offers) {
    // A replay names its topics itself.
    const isReplay = this.#figure !== null && this.drawn.dataset.panel === 'records';
    this.heads.replaceChildren(...(isReplay ? [] : topicHeadings(report, words, offers)));
    this.weights.replaceChildren(...(isAboutTraffic(step) ? weights(report, words) : []));
  }

  /** An element of the host's class, whatever its tag. */
  newFigure() {
    return new (/** @type {typeof import('../co-partition.js').CoPartition} */ (this.#host.constructor))();
  }

  #draw() {
    const { clientWidth: width, clientHeight: height } = this.drawn;
    if (this.#question && width > 0 && height > 0) this.drawn.replaceChildren(supposed(this.#question.report, { width, height }, this.#question.words));
  }

  /** @param {Report} report @param {string} link @param {Words} words @param {string} theme @param {number} [goal] a puzzle's load limit, as a multiple of the mean */
  answer(report, link, words, theme, goal) {
    const { panel } = report.settings;
    // A figure keeps the hidden charts of its earlier panels, and `data-first` would count them.
    if (this.#figure && this.drawn.dataset.panel !== panel) this.clear();
    setAttribute(this.drawn, 'data-panel', panel);
    const isNew = this.#figure === null;
    const figure = (this.#figure ??= this.newFigure());
    figure.controls = 'none';
    // Of a change one picture is enough; the other has the answer to every count.
    setAttribute(figure, 'data-first', panel === 'change');
    setAttribute(figure, 'data-load-goal', goal ?? null);
    setAttribute(figure, 'lang', words.lang);
    figure.theme = theme;
    figure.link = link;
    if (!isNew) return;
    // The drawing stays until the figure is there, so that nothing flickers.
    const before = [...this.drawn.childNodes];
    figure.addEventListener('cp-ready', () => {
      for (const node of before) node.remove();
      setText(this.caption, '');
      // Each key runs to where it goes.
      if (matchMedia('(prefers-reduced-motion: no-preference)').matches) figure.animate({ clipPath: ['inset(0 100% 0 0)', 'inset(0)'] }, { duration: 700, easing: 'ease-out' });
    }, { once: true });
    this.#question = null;
    this.drawn.append(figure);
  }

  /** Resolves once the figure is at rest. */
  get settled() {
    return this.#figure?.settled ?? Promise.resolve();
  }
}
