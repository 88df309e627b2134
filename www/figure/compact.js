// A compact figure: one chart and its legend at a fixed height, with a row of controls if the page asks for any.

import { partsOf } from '../panels/panels.js';
import { FixedHeight } from './fixed-height.js';

export class Compact extends FixedHeight {
  /** @param {import('../element/controller.js').Context} context */
  constructor(context) {
    super(context);
    this.figure.prepend(this.parts.sentence.element);
  }

  get sentence() {
    return this.parts.sentence.text;
  }

  /** @override @param {import('../element/now.js').Now} shown */
  update(shown) {
    const { sentence } = this.parts;
    const { report, said } = shown;
    // The small print has no line of its own here.
    const rest = said.assumed.length > 0 ? [...said.sentence.rest, ' ', ...said.assumed] : said.sentence.rest;
    const now = { ...shown, controls: 'none', said: { ...said, assumed: [] } };
    sentence.update(now, { ...said.sentence, counts: [], rest });
    // Screen readers always get the headline. It is visible where it narrates a replay, or there is no chart.
    const hasFigure = said.charts.length > 0 || Boolean(partsOf(report).figure);
    sentence.element.classList.toggle('hidden', hasFigure && !report.records);
    super.update(shown);
  }
}
