// What the strokes and tints of a chart mean, with the choice of what they count.

import { canDragRails, hasFewKeys } from '../base/few-keys.js';
import { Choice } from '../ui/controls.js';
import { drawing, el, patch, setAttribute, setText } from '../ui/dom.js';
import { SWATCHES, SWATCH_HEIGHT, pathAttributes } from '../ui/swatches.js';

/** Panels in which widths or tints can count keys or traffic. */
const MEASURED = ['mapping', 'alignment', 'consumers', 'change'];

/** Up to this many keys, a change often adds or removes a kind of mark. */
const MAX_PREDICTED_KEYS = 20;

/** @param {string} id */
function symbol(id) {
  const { width, paths } = SWATCHES[id] ?? { width: 0, paths: [] };
  const parts = paths.map((path) => /** @type {const} */ (['path', pathAttributes(path, (name) => `var(--cp-${name})`)]));
  return drawing({ class: `swatch ${id}`, width, height: SWATCH_HEIGHT }, parts);
}

/** @param {'li' | 'span'} tag @param {import('../pkg/copartition.js').LegendEntry[]} legend */
export const legendEntries = (tag, legend) =>
  legend.map(({ swatch, text }) => el(tag, {}, ...(swatch === '' ? [] : [symbol(swatch)]), text));

export class Legend {
  #charts;
  #listed = '';
  /** @type {{charts: string[], remarks: import('../pkg/copartition.js').LegendEntry[]}} */
  #source = { charts: [], remarks: [] };
  /** The kinds of mark that the entries explain; `null` if they are outdated. @type {number | null} */
  #meanings = null;
  /** Renders the entries. @type {(entries: import('../pkg/copartition.js').LegendEntry[]) => void} */
  show = (entries) => {
    const listed = JSON.stringify(entries);
    if (listed !== this.#listed) patch(this.list, legendEntries('li', entries));
    this.#listed = listed;
  };

  /**
   * @param {import('../element/charts.js').Charts} charts
   * @param {readonly string[]} measures
   * @param {import('../ui/controls.js').Edit} edit
   * @param {AbortSignal} signal
   */
  constructor(charts, measures, edit, signal) {
    this.#charts = charts;
    this.list = el('ul', { class: 'entries' });
    this.hint = el('span', { class: 'pinhint' });
    this.measure = new Choice('by', measures, edit, signal);
    /** Shown while a canvas has `data-before`. */
    this.earlier = el('span', { class: 'earlier' });
    this.element = el('div', { class: 'legend', part: 'legend' }, this.list, this.earlier);
  }

  /** @param {import('../element/now.js').Now} now */
  update({ said, report, words, controls, still, preview }) {
    const isObserved = report.observed?.shown ?? false;
    const { panel, by, join, topics } = report.settings;
    const cards = panel === 'load' && !preview ? (report.load.candidates ?? []).map((_, index) => `candidate-${index}`) : [];
    this.#source = { charts: [...said.charts.slice(0, 1).map(({ id }) => id), ...cards], remarks: said.legend };
    this.#meanings = null;
    if (report.keys.distinct <= MAX_PREDICTED_KEYS && said.charts.length > 0) this.#charts.predictMarks(said.charts[0].id);
    this.followCharts();
    setText(this.earlier, words.text('page.earlier'));
    setText(this.hint, words.text('legend.drag'));
    this.hint.hidden = still || isObserved || !canDragRails(report);
    // Of records that were counted by partition no keys are known, and the load of members is traffic.
    this.measure.element.hidden = controls === 'none' || isObserved || !MEASURED.includes(panel) || report.keys.counted || (panel === 'consumers' && join === 'none') || (panel === 'alignment' && topics === 1) || (panel === 'mapping' && topics === 1 && !hasFewKeys(report));
    this.measure.update(by, words.text('measure.label'), (id) => words.text(id === 'keys' && report.keys.byRow ? 'measure.keys@rows' : `measure.${id}`));
    setAttribute(this.element, 'data-panel', panel);
  }

  /** Gives each kind of mark that was drawn an entry. Returns whether the entries have changed. */
  followCharts() {
    const meanings = this.#charts.meanings(this.#source.charts);
    if (meanings === this.#meanings) return false;
    this.#meanings = meanings;
    this.show([...this.#charts.entries(meanings), ...this.#source.remarks]);
    return true;
  }
}
