// The ends of the rails in Mapping: a hand drags them to give a topic more partitions, or fewer. By keys the counts above them do the same.

import { canDragRails } from '../base/few-keys.js';
import { el } from '../ui/dom.js';
import { draggable } from './scrub.js';

/** @typedef {import('../base/engine.js').Report} Report */

/** In a narrower chart the rails are nearer to its sides. */
export const NARROW = 480;

/**
 * Where the chart has its rails and lanes, as `src/chart/mapping/lanes.rs` does: how far the rails are from the outer sides, where the first lane
 * begins, and how high each is.
 * @param {number} width
 * @param {number} height
 * @param {number[]} counts the partitions of each topic
 */
export function lanesIn(width, height, counts) {
  const [rail, top, bottom] = width < NARROW ? [Math.round(0.26 * width), 1, 1] : [124, 1, 1];
  return { rail, top, lane: Math.max(Math.floor((height - top - bottom) / Math.max(...counts)), 1) };
}

const SIDES = /** @type {const} */ (['a', 'b']);

export class Rails {
  /** The partitions of each topic. */
  #counts = [1, 1];
  /** How high a lane is. */
  #lane = 1;

  /**
   * @param {import('./chart-view.js').ChartView} chart
   * @param {number} most partitions
   * @param {import('../element/controller.js').Context} context
   */
  constructor(chart, most, { actions: { edit }, charts, signal }) {
    this.ends = SIDES.map((side, at) => {
      const end = el('span', { class: 'railend', 'data-rail': side, 'aria-hidden': 'true' });
      let [count, lane] = [1, 1];
      draggable(end, signal, () => {
        const { canvas } = chart;
        // On the screen, which may enlarge it. Lanes get lower when there are more, but a hand goes on in steps of one size.
        [count, lane] = [this.#counts[at], (this.#lane * canvas.getBoundingClientRect().height) / canvas.offsetHeight];
        return true;
      }, (_, down) => {
        const next = Math.min(Math.max(count + Math.round(down / lane), 1), most);
        if (next !== this.#counts[at]) edit(side, String((this.#counts[at] = next)));
      });
      return end;
    });
    chart.element.append(...this.ends);
    chart.onDraw = (width) => {
      const bounds = (/** @type {string} */ side, /** @type {number} */ partition) =>
        Array.from(charts.bounds('mapping', `partition:${side}:${partition}:${partition}`));
      const [, top = 0] = bounds('a', 0);
      this.ends.forEach(({ style }, at) => {
        const [, lastTop = 0, rail = 0, lastHeight = 1] = bounds(SIDES[at], this.#counts[at] - 1);
        this.#lane = (lastTop + lastHeight - top) / this.#counts[at];
        style.insetInlineStart = `${at === 0 ? rail : width - rail}px`;
        style.insetBlockStart = `${lastTop + lastHeight}px`;
      });
    };
  }

  /** @param {Report} report @param {boolean} canSet */
  update(report, canSet) {
    this.#counts = [report.settings.a.partitions, report.settings.b.partitions];
    for (const end of this.ends) end.hidden = !canSet || !canDragRails(report);
  }
}
