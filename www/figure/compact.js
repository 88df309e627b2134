// A compact figure: one chart and its legend at a fixed height, with a row of controls if the page asks for any.

import { basicFields } from '../base/form.js';
import { partsOf } from '../panels/panels.js';
import { el, setAttribute } from '../ui/dom.js';
import { Fields } from './fields.js';
import { Parts } from './parts.js';

/** @typedef {import('../element/now.js').Now} Now */

export class Compact {
  #parts;
  #fields;
  #maxLinkRows;
  #figure = el('section', { class: 'compact', part: 'figure', role: 'group' });

  /** @param {import('../element/controller.js').Context} context */
  constructor(context) {
    const parts = (this.#parts = new Parts(context, true));
    const { frame, plan, records, sentence, legend, notice } = parts;
    this.#maxLinkRows = context.choices.maxLinkRows;
    this.#fields = new Fields(context, plan.edit);
    this.element = frame;
    this.announcer = parts.announcer;
    const charts = el('div', { class: 'charts', part: 'charts' }, parts.instead, plan.playback, records.playback);
    this.#figure.append(sentence.element, this.#fields.element, notice.element, charts, legend.element);
    frame.toggleAttribute('data-compact', true);
    frame.append(this.#figure, this.announcer.element);
  }

  get sentence() {
    return this.#parts.sentence.text;
  }

  get isComplete() {
    return !this.#parts.plan.isLoading;
  }

  /** @param {Now} shown */
  update(shown) {
    const parts = this.#parts;
    // The row of fields is the only way to change anything.
    const now = { ...shown, controls: 'none' };
    const { report, said, words } = now;
    const hasFigure = said.charts.length > 0 || Boolean(partsOf(report).figure);
    parts.update(now);
    // The small print has no line of its own here.
    const rest = said.assumed.length > 0 ? [...said.sentence.rest, ' ', ...said.assumed] : said.sentence.rest;
    parts.sentence.update({ ...now, said: { ...said, assumed: [] } }, { ...said.sentence, counts: [], rest });
    // Screen readers always get the headline. It is visible where it narrates a replay, or there is no chart.
    parts.sentence.element.classList.toggle('hidden', hasFigure && !report.records);
    setAttribute(this.#figure, 'aria-label', words.text(`tabs.${report.settings.panel}`));
    // What takes the place of a chart can be taller than the figure, and then scrolls.
    setAttribute(parts.instead, 'tabindex', partsOf(report).figure ? 0 : null);
    this.#fields.update(shown, shown.controls === 'basic' ? basicFields(report) : shown.fields);
    parts.area.update(now, (index) => (index === 0 ? parts.plan.playback : null));
    parts.notice.update(now, this.element, this.#maxLinkRows);
  }

  draw() {
    this.#parts.area.draw();
  }

  // There are no tables to fill in or to mark.
  updateRest() {}
  complete() {}
  mark() {}
}
