// A figure of one idea, at a fixed height: a title, a control, a chart, and a line with the result.

import { el, patch, setAttribute, setText, sign } from '../ui/dom.js';
import { nodes, plain } from '../ui/said.js';
import { FixedHeight } from './fixed-height.js';
import { legendEntries } from './legend.js';

const MAX_SPOKEN_KEYS = 10;

/** The text alternative of the concealed chart. @param {import('../element/now.js').Now} now */
function givens({ report, words }) {
  const rows = report.keys.rows.filter(({ key }) => key !== null).slice(0, MAX_SPOKEN_KEYS);
  const keys = rows.map(({ key, share }) => `${key} (${words.share(share ?? 0, 0)})`);
  return words.text('figure.givens', { keys: keys.join(', ') });
}

/** @param {string} name the sign's, or empty @param {import('../ui/said.js').Text} text */
const signed = (name, text) => [...(name ? [sign(name)] : []), el('span', {}, ...nodes(text))];

export class Captioned extends FixedHeight {
  #heading = el('p', { class: 'figure-title', part: 'heading' });
  #result = el('p', { class: 'result', part: 'caption' });
  /** @type {import('../element/now.js').Now | null} */
  #shown = null;
  sentence = '';

  /** @param {import('../element/controller.js').Context} context */
  constructor(context) {
    super(context);
    this.figure.prepend(this.#heading);
    this.figure.append(this.#result);
    this.element.toggleAttribute('data-caption', true);
    this.parts.legend.show = (entries) => this.#showResult(entries);
  }

  /** @override @param {import('../element/now.js').Now} shown */
  update(shown) {
    const { said, caption, concealed } = shown;
    if (!caption) return;
    this.#shown = shown;
    const chart = concealed ? { id: 'concealed', title: null, label: givens(shown) } : caption.chart;
    const still = shown.still || concealed;
    super.update({ ...shown, still, said: { ...said, charts: chart ? [chart] : [], legend: caption.legend } });
    setAttribute(this.element, 'data-concealed', concealed);

    setText(this.#heading, shown.heading);
    setAttribute(this.#heading, 'hidden', shown.heading === '');
  }

  /** Shows the result, and the legend beside it or under the chart. @param {import('../pkg/copartition.js').LegendEntry[]} legend */
  #showResult(legend) {
    const shown = this.#shown;
    if (!shown?.caption) return;
    const { words, caption, concealed } = shown;
    patch(this.parts.legend.list, legendEntries('li', caption.needsLegend ? legend : []));
    const entries = legendEntries('span', shown.hasLegend && !concealed && !caption.needsLegend ? legend : []);
    const marks = entries.length > 0 ? [el('span', { class: 'marks' }, ...entries)] : [];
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
    const yours = concealed ? [] : caption.yours;
    const lines =
      yours.length > 0
        ? [el('span', { class: 'results' }, ...signed(caption.yourSign, yours), ' ', ...signed(mark, line))]
        : signed(mark, line);
    patch(this.#result, [...lines, ...marks, ...link]);
    this.sentence = `${plain(yours)} ${plain(line)}`.trim();
  }
}
