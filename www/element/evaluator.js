// Brings the engine's report up to date with the state, in slices that keep the page responsive.

import { STILL } from '../base/field-table.js';
import { bytesOf, topicOf } from '../base/fields.js';
import { MAIN_PANELS } from '../base/capabilities.js';
import { hasFewKeys } from '../base/few-keys.js';
import { ALL_ROWS, FIRST_ROWS } from '../base/session.js';
import { betterOrder } from '../state/pairing.js';
import { STEP } from '../state/scenario.js';
import { AGAIN } from './loop.js';

/** The fields that rename Redis keys, which then slide to their new slots. */
const TAG_FIELDS = ['tags', 'redis.tags', 'redis.part', 'redis.families'];
/** A topic's partition count or client. */
const ROUTING_FIELD = /^(a|b|t\d+)(\.client)?$/;
/** Whether the open chart animates a change: Load's bars and Mapping's lines do. @param {import('../base/engine.js').Report} report */
function hasTravellingMarks(report) {
  const { panel, topics } = report.settings;
  if (panel !== 'mapping') return panel === 'load';
  return topics === 1 ? !hasFewKeys(report) : hasFewKeys(report);
}

export class Evaluator {
  #store;
  #session;
  /** The scenario that the report belongs to. @type {import('../state/scenario.js').Scenario | null} */
  #evaluated = null;
  /** Whether the user stopped the computation of the long tables. */
  #isStopped = false;
  /** Whether the scenario has replaced the evaluated one, rather than being an edit of it. */
  #isReplaced = false;
  /** The undo history when the pair last changed. Until it grows, edits continue a change whose start is gone. @type {unknown} */
  #pastAtPairing = null;
  /** The ids of the keys that the user typed, newest first. @type {number[]} */
  typed = [];

  /** @param {import('./store.js').Store} store @param {import('../base/session.js').Session} session @param {import('./working.js').Working} working */
  constructor(store, session, working) {
    this.working = working;
    this.#store = store;
    this.#session = session;
  }

  /** The next scenario is another one, so its charts get no earlier positions. */
  startOver() {
    this.#isReplaced = true;
    if (!this.#session.isLost) this.#session.before.settle();
  }

  /** Evaluates the scenario and any preview; `AGAIN` if that needs another slice. @param {() => void} stop called if the user gives up */
  step(stop) {
    const [store, session] = [this.#store, this.#session];
    const { preview } = store;
    this.#isStopped = false;
    session.assumesRates = session.chartsCommands = store.can.keyList;
    if (!preview || !this.#isCurrent) {
      if (!this.#prepare(store.asked(), FIRST_ROWS, stop)) return AGAIN;
      const { detect } = store.scenario;
      this.#evaluate(FIRST_ROWS);
      // New records change settings, which is a part of the same undo step.
      if (detect || this.#selectPair()) return AGAIN;
    }
    const link = preview ? store.asked(preview.fields) : '';
    if (preview && !this.#prepare(link, FIRST_ROWS, stop)) return AGAIN;
    const step = preview?.fields.filter(([field]) => field === STEP) ?? [];
    session.setPreview(link, step.length > 0 ? store.asked(step) : '');
    this.#isReplaced = false;
    return undefined;
  }

  /** The full page compares two topics that differ, if there are any. Returns whether the pair has changed. */
  #selectPair() {
    const [store, { report, view }] = [this.#store, this.#session];
    const { pairing, transient } = store.scenario;
    const { drafts } = transient;
    // A new order would drop what was typed into a topic's field and rejected.
    if (!store.can.keyList || store.preview || !report || !view || drafts.some(([field]) => topicOf(field)))
      return false;
    const order = betterOrder(pairing, report);
    if (!order) return false;
    store.dispatch({ type: 'pair', link: view.rearranged(Uint32Array.from(order)), order });
    this.startOver();
    this.#pastAtPairing = store.state.past;
    return true;
  }

  /** Adds the long tables and late comparisons; whether the report has changed, or `AGAIN`. */
  complete() {
    const { report } = this.#session;
    if (!report || this.#isStopped || this.#store.preview) return false;
    if (this.#session.view && this.#session.view.lastChange(this.#session.speech.language) === undefined) return AGAIN;
    const { keys, alignment, load, consumers, redis, settings } = report;
    const isLate =
      (settings.panel === 'consumers' && consumers.strip.length === 0) ||
      (settings.panel === 'load' && load.choices.length === 0);
    if (!isLate && ![keys, alignment, load, consumers, redis].some(({ more }) => more)) return false;
    if (!this.#prepare(this.#store.asked(), ALL_ROWS, () => (this.#isStopped = true))) return AGAIN;
    // The views of the main panels get their long lists from the engine, and none from the report.
    if (isLate || !MAIN_PANELS.includes(settings.panel)) this.#evaluate(ALL_ROWS);
    else this.#session.lengthen((view) => this.#adjust(view), this.#store.asked());
    return true;
  }

  /** @param {boolean} on */
  keepBefore(on) {
    const { link, data } = this.#store.scenario;
    // Every panel is compared with it, so it needs the sections of closed panels too.
    if (on) this.#session.lengthen((view) => this.#adjust(view));
    this.#session.keepBefore(on, link, data);
  }

  /** The report and view with every edit applied, including those not yet painted. */
  current() {
    if (!this.#isCurrent) this.#evaluate(FIRST_ROWS);
    const { report, view } = this.#session;
    return /** @type {{report: import('../base/engine.js').Report, view: import('../base/engine.js').View}} */ ({
      report,
      view,
    });
  }

  get #isCurrent() {
    return this.#session.view !== null && this.#evaluated === this.#store.scenario;
  }

  /** @param {string} link @param {number} listed rows per table @param {() => void} stop */
  #prepare(link, listed, stop) {
    const { words } = this.#session;
    const isReady = this.#session.prepare(link, this.#store.scenario.data, listed);
    if (isReady) this.working.end();
    else if (words) this.working.goesOn(words, words.text('state.working'), stop);
    return isReady;
  }

  /**
   * Adds what the link does not say.
   * @param {import('../base/engine.js').View} view @param {string[]} [changed] the fields that may have moved keys
   */
  #adjust(view, changed = []) {
    const [store, previous] = [this.#store, this.#session.view];
    const [field] = changed;
    // A client can bring its key format with it.
    const isOneControl = changed.every((one) => one === field || one === field.replace('.client', '.format'));
    const hasStart = !this.#isReplaced && store.state.past !== this.#pastAtPairing;
    if (previous && store.can.keyList && hasStart && isOneControl && (!field || ROUTING_FIELD.test(field)))
      view.followChange(previous, field);
    this.typed = [...view.select(bytesOf(store.scenario.typed.join('\n')))];
    if (store.can.keyList || store.lessonScale !== null) view.omitDefaultComparison();
    if (store.lessonScale !== null) view.setLoadScale(store.lessonScale);
  }

  /** @param {number} listed rows per table */
  #evaluate(listed) {
    const store = this.#store;
    const [asked, { data, detect }] = [store.asked(), store.scenario];
    const changed = [...store.changed].filter((field) => !STILL.includes(field));
    const moves = !this.#isReplaced && changed.length > 0;
    const shown = this.#session.report;
    const hasKeyMarks = shown?.settings.panel === 'alignment' && hasFewKeys(shown);
    const slides = moves && (hasKeyMarks || TAG_FIELDS.some((field) => store.changed.has(field)));
    // Each toggle, and each step in Alignment, has its own slide, however soon it follows another change.
    if (slides) this.#session.before.settle();
    const motion = (/** @type {import('../base/engine.js').Report} */ report) =>
      !moves ? null : slides || hasTravellingMarks(report) ? 'travels' : 'moves';
    const report = this.#session.evaluate(asked, data, listed, motion, (view) => this.#adjust(view, changed));
    const implied = detect ? this.#session.view?.editsForRecords(detect.side, detect.name) : undefined;
    store.dispatch({ type: 'settle', asked, report, implied, presets: store.presets });
    store.secureData(report, this.#session.view);
    this.#evaluated = detect ? null : store.scenario;
  }
}
