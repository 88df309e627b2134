// What a fix would come to, drawn beside what is so now, from a report of its own.

import { el, setAttribute, setText } from '../ui/dom.js';
import { ChartView } from './chart-view.js';

/** @typedef {import('../element/words.js').Words} Words */

export class Tried {
  #actions;
  #signal;
  /** one for each chart, made when it is first shown @type {Map<string, ChartView>} */
  #views = new Map();

  /** @param {import('./frame.js').Actions} actions @param {AbortSignal} signal */
  constructor(actions, signal) {
    this.#actions = actions;
    this.#signal = signal;
    this.now = el('h3', { class: 'now', hidden: true });
    this.title = el('b');
    this.answer = el('span');
    this.element = el('div', { class: 'tried', hidden: true }, el('h3', {}, this.title, ' ', this.answer));
  }

  /** @param {string} chart @param {string | null} answer @param {Words} words */
  update(chart, answer, words) {
    this.now.hidden = this.element.hidden = answer === null;
    if (answer === null) return;
    setText(this.now, words.text('fix.now'));
    setText(this.title, words.text('fix.with'));
    setText(this.answer, answer);
    let view = this.#views.get(chart);
    if (!view) {
      // It is looked at only: what can be pointed at stands beside it.
      const stage = { ...this.#actions, draw: this.#actions.drawTried, hit: () => null, step: () => null, hover: () => {}, pin: () => {} };
      view = new ChartView(chart, stage, this.#signal);
      setAttribute(view.canvas, 'data-chart', `${chart}-tried`);
      this.#views.set(chart, view);
      this.element.append(view.element);
    }
    view.label(`${words.text('fix.with')}: ${answer}`, true);
    for (const [id, other] of this.#views) other.element.hidden = id !== chart;
  }

  draw() {
    if (this.element.hidden) return;
    for (const view of this.#views.values()) if (!view.element.hidden) view.draw();
  }
}
