// An element's side of the engine: the data that it was handed, what was worked out last, and what is kept to compare with.

import { Before } from './before.js';
import { engine, restart, speechOf, startsOf } from './engine.js';

/** @typedef {import('./engine.js').Engine} Engine */
/** @typedef {import('./engine.js').Report} Report */
/** @typedef {import('./engine.js').View} View */
/** @typedef {import('./engine.js').Offers} Offers */
/** @typedef {import('../state/scenario.js').Data} Data */

/** So many rows of a table are there at once; all of them, and the tables of the other panels, once the hand rests. */
export const FIRST_ROWS = 48;
export const ALL_ROWS = 1000;
/** From so many bytes of data on it takes a task of its own to hand them over. */
const MUCH = 4_000_000;
/** Before anything is worked out, what is slow of it is done for so many rows at a time, a few milliseconds each, and for so long in one task. */
export const PART = 20_000;
const SLICE = 12;

export class Session {
  /** @type {Engine | null} */
  engine = null;
  /** what it is said in @type {import('./words.js').Words | null} */
  words = null;
  /** @type {View | null} */
  #view = null;
  /** its numbers; they stay when the view is let go of @type {Report | null} */
  report = null;
  /** @type {Report | null} */
  #complete = null;
  /** how many milliseconds that takes with all that was prepared for it; the quickest time for the same input, as a busy machine may be slow once */
  cost = 0;
  #prepared = 0;
  #preparing = 0;
  /** the link that was worked out last @type {string | null} */
  #link = null;
  /** the scenario with a fix applied @type {View | null} */
  #preview = null;
  /** The scenario without the fix, if the preview is at another step of a replay. @type {View | null} */
  #unfixed = null;
  /** Whether a preview shows the scenario without its fix. */
  showsBefore = false;
  /** Whether Lag is modelled with assumed rates where the scenario has none. */
  assumesRates = false;
  /** Whether the slot chart shows the keys of a command that are not in the list. */
  chartsCommands = false;
  /** how often the engine had been started anew when this began */
  #starts = 0;
  /** @type {import('./engine.js').Session | null} */
  #session = null;
  /** the data that the engine has @type {Data | null} */
  #handed = null;

  /** @param {() => void} redraw */
  constructor(redraw) {
    this.before = new Before(() => {
      this.#renew();
      this.before.settle();
      redraw();
    });
  }

  /** Has an engine; rejects where none can be had. */
  async start() {
    if (!this.engine) this.#use(await engine());
  }

  /** Begins with an engine; what there was of it before is gone. @param {Engine} engine */
  #use(engine) {
    this.engine = engine;
    this.#starts = startsOf(engine);
    this.before.lost();
    this.#view = null;
    this.#preview = this.#unfixed = null;
    this.#session = null;
    this.#handed = null;
  }

  /** What the engine says things in, and what can be chosen; there must be both an engine and words. */
  get speech() {
    return speechOf(/** @type {Engine} */ (this.engine), /** @type {import('./words.js').Words} */ (this.words));
  }

  /** The report with the whole sections of its closed panels. Those are computed on first use. */
  get complete() {
    return (this.#complete ??= this.view?.report() ?? this.report);
  }

  /** A copy of that for the host page. With one topic, the parts about topic B are `null`. */
  get exported() {
    const report = this.report && structuredClone(this.complete);
    if (report?.settings.topics === 1) for (const path of this.engine?.secondTopic().split('\n') ?? []) clear(report, path.split('.'));
    return report;
  }

  /** What a mark means, in words. @param {import('./engine.js').Pick} pick */
  describe(pick) {
    return this.drawn?.mark(this.speech.language, pick) ?? '';
  }

  /** Whether the engine was started anew, for this element or another: what this one had of it is gone. */
  get isLost() {
    return this.engine !== null && startsOf(this.engine) !== this.#starts;
  }

  /** What was worked out last, as long as the engine has it. */
  get view() {
    return this.isLost ? null : this.#view;
  }

  /** The engine aborted: it is started anew once, for all elements of the page. */
  restart() {
    if (this.engine) restart(this.engine, this.#starts);
  }

  /** Forgets what the engine no longer has; in its new memory something else stands there. */
  #renew() {
    if (this.engine && this.isLost) this.#use(this.engine);
  }

  /** @param {Data} data */
  #hand(data) {
    this.#renew();
    this.#session ??= new (/** @type {Engine} */ (this.engine)).Session();
    this.#session.assumesRates = this.assumesRates;
    this.#session.chartsCommands = this.chartsCommands;
    if (this.#handed !== data) {
      this.#session.give(data.rows);
      this.#session.giveRecording(data.recording);
    }
    this.#handed = data;
    return this.#session;
  }

  /**
   * Does a part of what much data or a large group needs before it can be worked out, so that the page never stands still; whether it can
   * be now.
   * @param {string} link @param {Data} data @param {number} listed so many rows of each table
   */
  prepare(link, data, listed) {
    const begun = performance.now();
    const isHanded = this.#handed === data;
    const session = this.#hand(data);
    if (!isHanded && data.rows && data.rows.length >= MUCH) return false;
    let isReady;
    do isReady = session.prepare(link, PART, listed); while (!isReady && performance.now() - begun < SLICE);
    this.#preparing += performance.now() - begun;
    return isReady;
  }

  /**
   * Works a scenario out.
   * @param {string} link
   * @param {Data} data
   * @param {number} listed so many rows of each table
   * @param {(report: Report) => 'travels' | 'moves' | null} how whether something moved, and can be seen on its way
   * @param {(view: View) => void} [adjust] runs before the report is read
   * @returns {Report}
   */
  evaluate(link, data, listed, how, adjust) {
    const begun = performance.now();
    const isSame = link === this.#link && data === this.#handed;
    const session = this.#hand(data);
    const view = session.evaluate(link, listed);
    adjust?.(view);
    const report = view.shownReport();
    this.#complete = null;
    this.before.follow(view, this.#view, how(report));
    this.#view = view;
    this.report = report;
    const cost = performance.now() - begun;
    if (!isSame) this.#prepared = this.#preparing;
    this.cost = isSame ? Math.min(cost + this.#prepared, this.cost) : cost + this.#prepared;
    this.#preparing = 0;
    this.#link = link;
    return report;
  }

  /**
   * Gives tables, charts and text the long lists of the evaluated scenario. `report` keeps its short ones, since converting the rows takes
   * longer than computing them.
   * @param {(view: View) => void} adjust
   */
  lengthen(adjust, link = this.#link) {
    const view = this.view && link !== null && this.#session?.evaluate(link, ALL_ROWS);
    if (!view) return;
    adjust(view);
    this.before.follow(view, this.#view, null);
    this.#view = view;
    this.#complete = null;
  }

  /** Evaluates a preview next to the scenario; an empty link ends it. @param {string} link @param {string} [unfixed] what Before shows, if not the scenario */
  setPreview(link, unfixed = '') {
    if (!this.isLost) for (const view of [this.#preview, this.#unfixed]) view?.free();
    [this.#preview, this.#unfixed] = [link, unfixed].map((one) => (one === '' ? null : this.viewOf(one)));
    if (this.#preview) (this.#unfixed ?? this.#view)?.anchorPreview(this.#preview);
  }

  /** What the charts and the key list show: the scenario, or a side of its preview. */
  get drawn() {
    if (!this.preview) return this.view;
    return this.showsBefore ? (this.#unfixed ?? this.#view) : this.#preview;
  }

  /** Evaluates another scenario over the same keys. The caller frees it. @param {string} link */
  viewOf(link) {
    return this.isLost ? null : (this.#session?.evaluate(link, FIRST_ROWS) ?? null);
  }

  /** The partition of the heaviest key in a scenario that is only asked about. @param {string} link @param {'a' | 'b'} side */
  firstPlace(link, side) {
    const view = this.isLost ? null : this.#session?.evaluate(link, 1);
    const row = view?.shownReport().keys.rows.find(({ key }) => key !== null);
    view?.free();
    return row?.[side] ?? null;
  }

  /** The preview, as long as the engine has it. */
  get preview() {
    return this.isLost ? null : this.#preview;
  }

  /** Everything with all rows, for those who take it along; they free it. @param {string} link @param {boolean} [isPage] @returns {import('../share/csv.js').Whole | null} */
  whole(link, isPage) {
    const view = this.#session?.whole(link);
    if (!view || !this.report) return null;
    const { language } = this.speech;
    // The page's Trace compares only on request. A figure is for an embed, which always does.
    const shown = () => (isPage && view.omitDefaultComparison(), view);
    return {
      csv: (id, from, to, forSheets) => shown().csv(language, id, from, to, forSheets),
      figure: (picture, isCompact) => (isCompact ? view.compactFigure(language, picture) : view.figure(language, picture)),
      markdown: (fix) => shown().markdown(language, fix),
      previewMarkdown: (fix) => this.view?.previewMarkdown(language, shown(), fix) ?? '',
      free: () => view.free(),
    };
  }

  /** Keeps what is shown to compare with, or lets go of that. @param {boolean} on @param {string} link @param {Data} data */
  keepBefore(on, link, { rows }) {
    this.#renew();
    const { view, report } = this;
    // By an engine that was started anew it is worked out once more.
    const again = () => {
      // Rows that came by neither way went with the old one, and very many would hold up the page.
      if (!this.engine || (rows === null ? !report?.linkComplete : rows.length >= MUCH)) return null;
      const session = new this.engine.Session();
      if (rows) session.give(rows);
      const view = session.evaluate(link, FIRST_ROWS);
      session.free();
      return view;
    };
    this.before.keep(on && view ? { view, again } : null);
  }

  /** Lets go of the engine's memory; the numbers stay. */
  release() {
    this.#renew();
    this.#complete = this.complete;
    this.before.release();
    this.#view?.free();
    this.#view = null;
    this.setPreview('');
    this.#session?.free();
    this.#session = null;
    this.#handed = null;
  }
}

/** Sets the value at a path to `null`; `*` is every item of a list. @param {any} value @param {string[]} path */
function clear(value, [name, ...rest]) {
  if (!value) return;
  if (rest.length === 0) value[name] = null;
  else for (const item of name === '*' ? value : [value[name]]) clear(item, rest);
}
