// What the compact and the captioned figure have in common: a row of controls, a chart and its legend, at a fixed height.

import { basicFields } from '../base/form.js';
import { partsOf } from '../panels/panels.js';
import { el, setAttribute } from '../ui/dom.js';
import { Fields } from './fields.js';
import { Parts } from './parts.js';

/** @typedef {import('../element/now.js').Now} Now */

export class FixedHeight {
  #fields;
  #maxLinkRows;
  /** @protected */
  parts;
  /** @protected */
  figure = el('section', { class: 'compact', part: 'figure', role: 'group' });
  /** @protected */
  charts = el('div', { class: 'charts', part: 'charts' });

  /** @param {import('../element/controller.js').Context} context */
  constructor(context) {
    this.parts = new Parts(context);
    const { frame, announcer, instead, plan, records, legend, notice } = this.parts;
    this.#maxLinkRows = context.choices.maxLinkRows;
    this.#fields = new Fields(context, plan.edit);
    this.element = frame;
    this.announcer = announcer;
    this.charts.append(instead, plan.playback, records.playback);
    this.figure.append(this.#fields.element, notice.element, this.charts, legend.element);
    frame.toggleAttribute('data-compact', true);
    frame.append(this.figure, announcer.element);
  }

  get isComplete() {
    return !this.parts.plan.isLoading;
  }

  /** @param {Now} shown */
  update(shown) {
    const { parts } = this;
    const { report, words } = shown;
    // The row of fields is the only way to change anything.
    const now = { ...shown, controls: 'none' };
    parts.update(now);
    this.#fields.update(shown, shown.controls === 'basic' ? basicFields(report) : shown.fields);
    parts.area.update(now, (index) => (index === 0 ? parts.plan.playback : null));
    parts.notice.update(now, this.element, this.#maxLinkRows);
    setAttribute(this.figure, 'aria-label', words.text(`tabs.${report.settings.panel}`));
    // What takes the place of a chart can be taller than the figure, and then scrolls.
    setAttribute(parts.instead, 'tabindex', partsOf(report).figure ? 0 : null);
  }

  draw() {
    this.parts.area.draw();
  }

  // There are no tables to fill in or to mark.
  updateRest() {}
  complete() {}
  mark() {}
}
