// A figure of one idea, at a fixed height: a control, a chart, and a line with the result.

import { shownIn } from '../base/pointer.js';
import { el, patch, setAttribute, sign } from '../ui/dom.js';
import { nodes, plain } from '../ui/said.js';
import { FixedHeight } from './fixed-height.js';

export class Captioned extends FixedHeight {
  #result = el('p', { class: 'result', part: 'caption' });
  sentence = '';

  /** @param {import('../element/controller.js').Context} context */
  constructor(context) {
    super(context);
    this.figure.append(this.#result);
    this.element.toggleAttribute('data-caption', true);
  }

  /** @override @param {import('../element/now.js').Now} shown */
  update(shown) {
    const { report, said, words, caption, concealed } = shown;
    if (!caption) return;
    const charts = caption.chart ? [caption.chart] : [];
    super.update({ ...shown, said: { ...said, charts, legend: caption.legend } });

    // Only a chart with a line for each key can be drawn without its answer.
    const hasLines =
      caption.chart?.id === 'mapping' && shownIn(report).mapping.form === 'lines' && shownIn(report).alignment.keys > 0;
    setAttribute(this.element, 'data-concealed', concealed && (hasLines ? 'answer' : 'chart'));
    this.charts.inert = concealed;

    const line = concealed ? [words.text('figure.guess')] : caption.line;
    const mark = concealed ? '' : caption.sign;
    const title = words.text('foot.full');
    const link =
      shown.fullLink && !concealed
        ? [
            el('a', {
              href: shown.fullLink,
              part: 'full',
              target: '_blank',
              rel: 'noopener',
              title,
              'aria-label': title,
            }),
          ]
        : [];
    patch(this.#result, [...(mark ? [sign(mark)] : []), el('span', {}, ...nodes(line)), ...link]);
    this.sentence = plain(line);
  }
}
