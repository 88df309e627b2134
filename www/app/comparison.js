// In a preview, the current chart next to the one with the fix.

import { ChartView, PASSIVE } from '../figure/chart-view.js';
import { el, setAttribute, setText } from '../ui/dom.js';

/** The panels whose charts are compared side by side. */
const COMPARED = ['load', 'consumers'];

export class Comparison {
  #context;
  #title = el('h3');
  /** @type {Map<string, ChartView>} */
  #views = new Map();
  element = el('div', { class: 'current', hidden: true }, this.#title);
  /** The heading of the preview's own chart. */
  after = el('h3', { hidden: true });

  /** @param {import('../element/controller.js').Context} context */
  constructor(context) {
    this.#context = context;
  }

  /** @param {import('../element/now.js').Now} now */
  update({ report, said, words, preview }) {
    const [chart] = said.charts;
    this.element.hidden = this.after.hidden = !preview || !chart || !COMPARED.includes(report.settings.panel);
    if (this.element.hidden) return;
    setText(this.#title, words.text('fix.now'));
    setText(this.after, words.text('fix.with'));
    const view = this.#views.get(chart.id) ?? this.#add(chart.id);
    view.label(`${words.text('fix.now')}: ${chart.label}`, true);
    for (const other of this.#views.values()) other.element.hidden = other !== view;
  }

  /** @param {string} id */
  #add(id) {
    const { charts, signal } = this.#context;
    /** @type {import('../figure/chart-view.js').Stage} */
    const stage = {
      height: (id, width) => charts.height(id, width),
      draw: (id, canvas, width, height, ratio) => charts.drawCurrent(id, canvas, { width, height, ratio }),
      ...PASSIVE,
    };
    const view = new ChartView(id, stage, signal);
    setAttribute(view.canvas, 'data-chart', `${id}-current`);
    this.#views.set(id, view);
    this.element.append(view.element);
    return view;
  }

  draw() {
    if (!this.element.hidden) for (const view of this.#views.values()) if (!view.element.hidden) view.draw();
  }
}
