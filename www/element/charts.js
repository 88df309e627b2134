// What charts ask of their element: their height, their drawing, and the mark at a position.

import { bitmapOf } from '../base/bitmap.js';
import { keyOf } from '../base/pointer.js';
import { DRAW, WORK } from './loop.js';
import { Pairs } from './pairs.js';

/** @typedef {import('../base/engine.js').Pick} Pick */
/** @typedef {{width: number, height: number, ratio: number, time?: number}} Size in CSS pixels; `time` is the second of the lag model */
/**
 * @typedef {object} Context What charts need from their element.
 * @property {{controls: string | null, caption: boolean, dataset: DOMStringMap}} host
 * @property {import('../base/session.js').Session} session
 * @property {{isStopped: boolean, ask: (what: number) => void}} loop
 * @property {{isDark: boolean, forcedColours: import('./room.js').Room['forcedColours']}} room
 * @property {import('../base/pointer.js').Pointer} pointer
 * @property {{can: {keyList: boolean, document: boolean}, preview: import('../state/state.js').Preview | null, draft: string, scenario: import('../state/scenario.js').Scenario}} store
 * @property {{typed: number[]}} evaluator
 */

/** In the page, charts grow by up to a quarter between these sizes of the window, in CSS pixels. */
const GROWTH = { most: 0.25, widths: [1600, 1900], heights: [720, 900] };

/** @param {number} length @param {number[]} range */
const fractionOf = (length, [from, to]) => Math.min(Math.max((length - from) / (to - from), 0), 1);

export class Charts {
  #context;
  /** The key that the why strip follows while none is selected. @type {number | undefined} */
  #explained;
  /** The kinds of mark that each chart has, its size, and the view whose marks have arrived. @type {Map<string, {meanings: number, size: Size, settled: object | null}>} */
  #drawn = new Map();
  #isLegendStale = false;

  /** @param {Context} context */
  constructor(context) {
    this.#context = context;
    this.pairs = new Pairs(context);
  }

  /** The engine's name of a chart. A preview compares the load of one topic, now and with the fix. @param {string} chart */
  #name(chart) {
    const { preview, report } = this.#context.session;
    return chart === 'load' && preview && report ? `load-${report.load.of}` : chart;
  }

  /** The view that is drawn. It is evaluated again if another element has restarted the engine. */
  get #view() {
    const { session, loop } = this.#context;
    if (session.isLost) loop.ask(WORK);
    return session.drawn;
  }

  /** CSS pixels for each pixel of a chart's layout. */
  get #scale() {
    if (!this.#context.store.can.document) return 1;
    return 1 + GROWTH.most * Math.min(fractionOf(innerWidth, GROWTH.widths), fractionOf(innerHeight, GROWTH.heights));
  }

  /** In CSS pixels. @param {string} chart @param {number} cssWidth */
  height(chart, cssWidth) {
    const { session, store } = this.#context;
    const width = cssWidth / this.#scale;
    const engine = /** @type {import('../base/engine.js').Engine} */ (session.engine);
    const height = engine.chartHeight(this.#name(chart), width);
    const ofRows = chart === 'slots' && !session.isLost ? session.drawn?.slotsHeight(width) : undefined;
    // A figure has a documented height, while the page gives the rows what room it has.
    return store.can.keyList ? Math.ceil((ofRows ?? height) * this.#scale) : Math.min(ofRows ?? height, height);
  }

  /**
   * The why strip, whose key the charts then highlight; `null` if the view has none.
   * @param {import('./now.js').Now} now @param {number} [keyColumns] shortens its keys
   */
  explain({ said, preview }, keyColumns) {
    const { session, store, pointer } = this.#context;
    const pinned = pointer.pinnedIn(session.report);
    const selected = keyOf(pointer.hovered) ?? keyOf(pinned);
    const hasStrip = said.charts.length > 0 && !preview;
    const { language } = session.speech;
    const why = hasStrip ? session.view?.why(language, store.draft, selected, keyColumns, pinned) : undefined;
    this.#explained = (pointer.hovered ?? pinned) === null ? (why?.key ?? undefined) : undefined;
    return why ?? null;
  }

  /** The mark at a position. @param {string} chart @param {number} x @param {number} y */
  hit(chart, x, y) {
    return this.#view?.hit(this.#name(chart), x / this.#scale, y / this.#scale) ?? null;
  }

  /** The next mark in a direction. @param {string} chart @param {Pick | null} from @param {string} direction */
  step(chart, from, direction) {
    return this.#view?.step(this.#name(chart), from, direction) ?? null;
  }

  /** A mark's left, top, width and height. @param {string} chart @param {Pick} pick */
  bounds(chart, pick) {
    return Array.from(this.#view?.bounds(chart, pick) ?? [], (length) => length * this.#scale);
  }

  /** @param {string} chart @param {HTMLCanvasElement} canvas @param {Size} size @param {Pick | null} focus */
  draw(chart, canvas, size, focus) {
    const { host, session, room, loop, pointer, store } = this.#context;
    const view = session.drawn;
    // Far from the screen it is drawn later. A static figure asks for its engine again when its width changes.
    if (!view || loop.isStopped) return loop.ask(view ? DRAW : WORK);
    const { gone, isKept } = session.before;
    const showsOneState = host.caption || ((this.#hasCompanions || chart === 'slots') && !isKept);
    const scale = this.#scale;
    const layout = { ...size, width: size.width / scale, height: size.height / scale, ratio: size.ratio * scale };
    const { meanings, hasEarlier } = view.draw(this.#name(chart), canvas, {
      ...layout,
      ...this.#look,
      ...this.#goal,
      ...this.#userKeys,
      bitmap: bitmapOf(canvas),
      explained: this.#explained,
      forced: room.forcedColours,
      hover: pointer.hovered ?? undefined,
      focus: (canvas.matches(':focus-visible') && focus) || undefined,
      // Once the marks have arrived, their earlier positions go.
      gone: session.preview || (showsOneState && gone >= 1) ? -1 : gone,
      traceless: showsOneState,
      ...(pointer.isOnLastChange && { lastChange: true, gone: 1, traceless: false }),
      clientIds: store.scenario.transient.clientIds,
    });
    canvas.toggleAttribute('data-before', hasEarlier);
    // A legend's height can decide which rows fit, so one view's entries only accumulate.
    const last = this.#drawn.get(chart);
    const all = last?.settled === view ? last.meanings | meanings : meanings;
    this.#drawn.set(chart, { meanings: all, size: layout, settled: gone >= 1 ? view : null });
    if (all === (last?.meanings ?? 0) || chart.endsWith('-small')) return;
    // The legend usually asks in this task. It cannot while a resize is being reported, and then needs a frame.
    this.#isLegendStale = true;
    queueMicrotask(() => this.#isLegendStale && loop.ask(DRAW));
  }

  /** Takes the marks that a chart will have at its last size, so that its legend need not change after the layout. @param {string} chart */
  predictMarks(chart) {
    const [last, view] = [this.#drawn.get(chart), this.#view];
    if (!last || !view || last.settled === view) return;
    const meanings = view.meanings(this.#name(chart), { ...last.size, ...this.#look, gone: -1 });
    this.#drawn.set(chart, { ...last, meanings, settled: null });
  }

  /** The kinds of mark that these charts have drawn, as bits. @param {string[]} charts */
  meanings(charts) {
    this.#isLegendStale = false;
    return charts.reduce((all, chart) => all | (this.#drawn.get(chart)?.meanings ?? 0), 0);
  }

  /** The legend's entries for some kinds of mark. @param {number} meanings */
  entries(meanings) {
    const { session } = this.#context;
    return (meanings && this.#view?.explain(session.speech.language, meanings)) || [];
  }

  /** Those for an exported chart. @param {string} chart @param {Size} size */
  exportedEntries(chart, size) {
    return this.entries(this.#view?.meanings(this.#name(chart), this.#exported(size)) ?? 0);
  }

  /** Draws the pair of a card that is not selected. @param {object} card @param {string} chart @param {HTMLCanvasElement} canvas @param {Size} size */
  drawPair(card, chart, canvas, size) {
    const look = { ...this.#look, pin: undefined, forced: this.#context.room.forcedColours };
    this.pairs.view(card)?.draw(chart, canvas, { ...size, ...look, bitmap: bitmapOf(canvas), gone: -1 });
  }

  /** Draws the previewed salt's load for each number of buckets. @param {number} count @param {HTMLCanvasElement} canvas @param {Size} size */
  drawSalt(count, canvas, size) {
    const { session, room } = this.#context;
    session.preview?.draw(`salt-${count}`, canvas, { ...size, ...this.#look, forced: room.forcedColours, gone: -1 });
  }

  /** Draws for export: without hover or forced colours. @param {string} chart @param {HTMLCanvasElement} canvas @param {Size} size */
  picture(chart, canvas, size) {
    this.#context.session.drawn?.draw(this.#name(chart), canvas, this.#exported(size));
  }

  /** Like `picture`, as an SVG document. @param {string} chart @param {Size} size */
  svg(chart, size) {
    return this.#context.session.drawn?.svg(this.#name(chart), this.#exported(size)) ?? '';
  }

  /** The same for an embed, which has no preview. @param {string} chart @param {Size} size @param {boolean} dark */
  embedSvg(chart, size, dark) {
    return this.#context.session.view?.svg(this.#name(chart), { ...this.#exported(size), ...this.#look, dark }) ?? '';
  }

  /** @param {Size} size */
  #exported(size) {
    const { preview, before } = this.#context.session;
    return { ...size, ...this.#look, ...(preview && { pin: undefined }), gone: before.isKept && !preview ? 1 : -1 };
  }

  /**
   * Another scenario, for an animation. The caller frees its view.
   * @param {string} link @returns {import('../share/gif.js').Scene}
   */
  scene(link) {
    const { session } = this.#context;
    const view = session.viewOf(link);
    if (!view) throw new Error('the engine was restarted');
    const look = this.#look;
    return {
      view,
      report: view.shownReport(),
      sentence: view.say(session.speech.language).sentence,
      draw: (chart, canvas, size, gone) =>
        view.draw(this.#name(chart), canvas, { ...size, ...look, gone, traceless: chart === 'slots' }),
    };
  }

  get isDark() {
    const { session, room } = this.#context;
    const theme = session.report?.settings.theme;
    return theme === 'light' || theme === 'dark' ? theme === 'dark' : room.isDark;
  }

  /** The key that is being typed. */
  get #userKeys() {
    const { session, store, evaluator } = this.#context;
    // A fix can change the keys, and so the id of the pinned one.
    if (session.preview) return { pin: undefined };
    if (!this.#hasCompanions) return {};
    const typed = store.scenario.example ? evaluator.typed : [];
    // The newest is pinned for its headline. It is already bold, and a tooltip would cover other keys.
    const isNewestPinned = this.#look.pin === `key:${typed[0]}`;
    return { draft: store.draft, ...(isNewestPinned && { pin: undefined }) };
  }

  get #hasCompanions() {
    const { store, session } = this.#context;
    return store.can.keyList && ['mapping', 'alignment', 'load'].includes(session.report?.settings.panel ?? '');
  }

  /** The goal line that a puzzle sets on its figure. */
  get #goal() {
    const { host, session } = this.#context;
    const goal = Number(host.dataset.loadGoal);
    return Number.isFinite(goal) ? { goal, goalLabel: session.words?.text('lesson.puzzle.goal') } : {};
  }

  get #look() {
    const { host, session, pointer } = this.#context;
    const { words, report } = session;
    const pin = pointer.pinnedIn(report) ?? undefined;
    return { dark: this.isDark, labels: words?.labels(report) ?? '', pin, captioned: host.caption };
  }
}
