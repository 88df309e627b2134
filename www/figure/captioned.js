// A figure of one idea, at a fixed height: a control, a chart, and a line with the result.

import { basicFields } from '../base/form.js';
import { shownIn } from '../base/pointer.js';
import { partsOf } from '../panels/panels.js';
import { el, patch, setAttribute, sign } from '../ui/dom.js';
import { nodes, plain } from '../ui/said.js';
import { signOfAnswer } from './answer-sign.js';
import { Fields } from './fields.js';
import { Parts } from './parts.js';

/** @typedef {import('../element/now.js').Now} Now */

export class Captioned {
  #parts;
  #fields;
  #maxLinkRows;
  #figure = el('section', { class: 'compact', part: 'figure', role: 'group' });
  #charts = el('div', { class: 'charts', part: 'charts' });
  #result = el('p', { class: 'result', part: 'caption' });
  sentence = '';

  /** @param {import('../element/controller.js').Context} context */
  constructor(context) {
    const parts = (this.#parts = new Parts(context, true));
    const { frame, plan, records, legend, notice } = parts;
    this.#maxLinkRows = context.choices.maxLinkRows;
    this.#fields = new Fields(context, plan.edit);
    this.element = frame;
    this.announcer = parts.announcer;
    this.#charts.append(parts.instead, plan.playback, records.playback);
    this.#figure.append(this.#fields.element, notice.element, this.#charts, legend.element, this.#result);
    frame.toggleAttribute('data-compact', true);
    frame.toggleAttribute('data-caption', true);
    frame.append(this.#figure, this.announcer.element);
  }

  get isComplete() {
    return !this.#parts.plan.isLoading;
  }

  /** @param {Now} shown */
  update(shown) {
    const parts = this.#parts;
    const { report, said, words, caption, concealed } = shown;
    if (!caption) return;
    const charts = caption.chart ? [caption.chart] : [];
    const now = { ...shown, controls: 'none', said: { ...said, charts, legend: caption.legend } };
    parts.update(now);
    this.#fields.update(shown, shown.controls === 'basic' ? basicFields(report) : shown.fields);
    parts.area.update(now, () => parts.plan.playback);
    parts.notice.update(now, this.element, this.#maxLinkRows);
    setAttribute(this.#figure, 'aria-label', words.text(`tabs.${report.settings.panel}`));
    // What takes the place of a chart can be taller than the figure, and then scrolls.
    setAttribute(parts.instead, 'tabindex', partsOf(report).figure ? 0 : null);

    // Only a chart with a line for each key can be drawn without its answer.
    const hasLines =
      caption.chart?.id === 'mapping' && shownIn(report).mapping.form === 'lines' && shownIn(report).alignment.keys > 0;
    setAttribute(this.element, 'data-concealed', concealed && (hasLines ? 'answer' : 'chart'));
    this.#charts.inert = concealed;

    const line = concealed ? [words.text('figure.guess')] : caption.line;
    const mark = concealed ? '' : signOfAnswer(said.verdict.id, caption.tone);
    patch(this.#result, [...(mark ? [sign(mark)] : []), el('span', {}, ...nodes(line))]);
    this.sentence = plain(line);
  }

  draw() {
    this.#parts.area.draw();
  }

  // There are no tables to fill in or to mark.
  updateRest() {}
  complete() {}
  mark() {}
}
