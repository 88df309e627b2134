// What an embedded figure shows without scripts: its result as text, and as HTML with a chart.

import { engine, speechOf } from '../base/engine.js';
import { plain } from '../ui/said.js';
import { inlined } from './figure.js';

/** @typedef {import('./share.js').Sharing} Sharing */
/** Lays out one or more renderings of the chart as HTML. @typedef {(svg: (width: number, dark: boolean) => string) => string} Charts */
/** @typedef {{lead: string,  html: () => string}} Fallback */

/** A browser's default styles, and a site's reset, leave no room between a table's columns. */
const TABLE_STYLE =
  '<style>:is(co-partition, [data-co-partition]) figure :is(caption, th, td) { padding: 2px 12px 2px 0; text-align: start; }</style>\n';

/** The open panel's summary and first chart, and its table unless it is compact. @param {Sharing} stage @param {boolean} isCompact @param {Charts} charts @returns {Fallback} */
export function panelFallback(stage, isCompact, charts) {
  const { lead, said } = stage.shown();
  const [chart] = said.charts;
  const picture = charts((width, dark) => {
    if (!chart) return '';
    const height = stage.height(chart.id, width);
    return inlined(stage.embedSvg(chart.id, width, height, dark), chart.label);
  });
  // Listing every row is slow, so it waits until the HTML is needed.
  const html = () => {
    const whole = stage.whole();
    const figure = whole?.figure(picture, isCompact) ?? '';
    whole?.free();
    return figure.includes('<table>') ? TABLE_STYLE + figure : figure;
  };
  return { lead, html };
}

/** The snippet of a link, which can differ from the scenario that is shown. @param {Sharing} stage @param {string} link @param {import('./embed-idea.js').Attributes} attributes @param {string} full @param {boolean} isLive @returns {Promise<Fallback>} */
export async function captionedFallback(stage, link, { controls = '', heading = '' }, full, isLive) {
  const { language } = speechOf(await engine(), stage.shown().words);
  const { view } = stage.scene(link);
  const lead = plain(view.caption(language).line);
  view.free();
  const html = () =>
    controls === 'playground'
      ? language.playground(link, isLive ? full : '')
      : language.snippet(link, controls, full, heading, isLive);
  return { lead, html };
}
