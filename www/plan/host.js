// The Plan tab: a switch between its three panels, and a slot for the planner, which loads on demand.

import { Choice } from '../ui/controls.js';
import { el, setText } from '../ui/dom.js';

/** @typedef {import('../figure/frame.js').Now} Now */
/** @typedef {import('../ui/controls.js').Edit} Edit */

const VIEWS = ['plan', 'change', 'lag'];

/** The tab that a panel belongs to. @param {string} panel */
export const tabOfPanel = (panel) => (VIEWS.includes(panel) ? 'plan' : panel);

export class PlanHost {
  /** @type {import('./planner.js').Planner | null} */
  #planner = null;
  #create;
  #render = () => {};
  isLoading = false;
  controls = el('div', { class: 'planner' });
  playback = el('div', { class: 'planner' });
  results = el('div', { class: 'planner' });

  /**
   * @param {import('../element/engine.js').Choices} choices
   * @param {Edit} edit
   * @param {() => void} redraw
   * @param {AbortSignal} signal
   */
  constructor(choices, edit, redraw, signal) {
    /** Sets a field. While the lag model plays, the change applies from the current second. @type {Edit} */
    this.edit = (field, text) => {
      const history = this.#planner?.player.historyFor(field, text);
      if (history !== undefined) edit('lag.history', history);
      edit(field, text);
    };
    this.views = new Choice('panel', VIEWS, edit, signal);
    this.views.element.classList.add('planviews');
    this.#create = async () => {
      const { Planner } = await import('./planner.js');
      if (!signal.aborted) this.#planner = new Planner(this, choices, redraw, signal);
    };
  }

  /** The second of the lag model to draw; its end if `undefined`. */
  get time() {
    return this.#planner?.player.time;
  }

  /** @param {Now} now @param {(field: string) => string} issue */
  update(now, issue) {
    const { report, words, controls } = now;
    const { panel } = report.settings;
    this.views.element.hidden = controls !== 'all' || !VIEWS.includes(panel);
    this.views.update(panel, words.text('plan.views'), (id) => words.text(`plan.view.${id}`));
    this.controls.hidden = this.playback.hidden = this.results.hidden = !report.plan;
    this.#render = () => this.#planner?.update(now, issue);
    this.#render();
    if (!report.plan || this.#planner || this.isLoading) return;
    this.isLoading = true;
    this.#create()
      .then(
        () => this.#render(),
        () => setText(this.results, words.text('state.missing', { file: 'planner.js' })),
      )
      .finally(() => (this.isLoading = false));
  }
}
