// What the charts of a figure ask of its element: how high they are, what is drawn in them, and what stands at a place.

import { DRAW, WORK } from './loop.js';

/** @typedef {import('./engine.js').Pick} Pick */

/** The most that the slot chart uses for its header and for each key, in pixels; see src/chart/slots.rs. */
const SLOTS_HEADER = 60;
const SLOTS_ROW = 24;

export class Charts {
  #stage;

  /** @param {import('./stage.js').Stage} stage */
  constructor(stage) {
    this.#stage = stage;
  }

  /** The engine's name of a chart. The full page draws the load of one topic, and has a switch for the other. @param {string} chart */
  #drawn(chart) {
    const { host, session: { report } } = this.#stage;
    return chart === 'load' && host.controls === 'all' && report ? `load-${report.load.of}` : chart;
  }

  /** In pixels. @param {string} chart @param {number} width */
  height(chart, width) {
    const { engine, report } = this.#stage.session;
    const height = /** @type {import('./engine.js').Engine} */ (engine).chartHeight(this.#drawn(chart), width);
    return chart === 'slots' && report ? Math.min(height, SLOTS_HEADER + SLOTS_ROW * Math.max(report.redis.drawn, 1)) : height;
  }

  /** What charts are drawn from; worked out once more where the engine was started anew for another element. */
  get #view() {
    const { session, loop } = this.#stage;
    if (session.isLost) loop.ask(WORK);
    return session.view;
  }

  /** The mark at a place. @param {string} chart @param {number} x @param {number} y */
  hit(chart, x, y) {
    return this.#view?.hit(this.#drawn(chart), x, y) ?? null;
  }

  /** The next mark on a way. @param {string} chart @param {Pick | null} from @param {string} way */
  step(chart, from, way) {
    return this.#view?.step(this.#drawn(chart), from, way) ?? null;
  }

  /**
   * @param {string} chart
   * @param {HTMLCanvasElement} canvas
   * @param {number} width
   * @param {number} height
   * @param {number} ratio
   * @param {Pick | null} focus
   */
  draw(chart, canvas, width, height, ratio, focus) {
    const { session, room, loop, person } = this.#stage;
    const { view, before } = session;
    // Far from the screen it is drawn later; a picture that keeps no engine asks for one where its width has changed.
    if (!view || loop.isStopped) return loop.ask(view ? DRAW : WORK);
    const focused = canvas.matches(':focus-visible') ? focus : null;
    const marks = { hover: person.hovered ?? undefined, pin: person.pinned ?? undefined, focus: focused ?? undefined };
    return view.draw(this.#drawn(chart), canvas, { width, height, ratio, dark: this.isDark, forced: room.forcedColours, labels: this.#labels, ...marks, ...this.#goal, gone: before.gone, time: this.#stage.frame?.plan.time });
  }

  /**
   * Draws a chart to be taken along: without what is pointed at, and in no colours that only this reader has.
   * @param {string} chart
   * @param {HTMLCanvasElement} canvas
   * @param {number} width
   * @param {number} height
   * @param {number} ratio
   * @param {boolean} [dark]
   */
  picture(chart, canvas, width, height, ratio, dark = this.isDark) {
    const { session, person } = this.#stage;
    const gone = session.before.isKept ? 1 : -1;
    this.#view?.draw(this.#drawn(chart), canvas, { width, height, ratio, dark, labels: this.#labels, pin: person.pinned ?? undefined, gone, time: this.#stage.frame?.plan.time });
  }

  /**
   * Draws what a fix would come to.
   * @param {string} chart
   * @param {HTMLCanvasElement} canvas
   * @param {number} width
   * @param {number} height
   * @param {number} ratio
   */
  drawTried(chart, canvas, width, height, ratio) {
    const { session: { tried }, room } = this.#stage;
    tried?.draw(this.#drawn(chart), canvas, { width, height, ratio, dark: this.isDark, forced: room.forcedColours, labels: this.#labels, gone: Infinity });
  }

  /** The goal line that a puzzle sets on its figure. */
  get #goal() {
    const { host, session } = this.#stage;
    const goal = Number(host.dataset.loadGoal);
    return Number.isFinite(goal) ? { goal, goalLabel: session.words?.text('lesson.puzzle.goal') } : {};
  }

  get isDark() {
    const { session, room } = this.#stage;
    const theme = session.report?.settings.theme;
    return theme === 'light' || theme === 'dark' ? theme === 'dark' : room.isDark;
  }

  get #labels() {
    const { words, report } = this.#stage.session;
    if (!words || !report) return '';
    return words.labels(!report.change && report.keys.byRow, report.change ? { now: words.text('change.new') } : {});
  }
}
