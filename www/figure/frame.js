// A figure in someone else's page: the headline, its settings, the charts, and the tables folded away.

import { partsOf } from '../panels/panels.js';
import { el, patch, setAttribute, setSign } from '../ui/dom.js';
import { nodes, plain } from '../ui/said.js';
import { Fields } from './fields.js';
import { Foot } from './foot.js';
import { Parts } from './parts.js';
import { Settings } from './settings.js';
import { showContent } from './tables.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../base/engine.js').Pick} Pick */

export class Frame {
  #parts;
  #settings;
  #fields;
  #foot;
  #maxLinkRows;
  /** The preset whose question is above the headline. */
  #asked = '';
  #assumed = el('p', { class: 'assumed', hidden: true });
  #sign = el('span', { class: 'headline-sign' });
  #below = el('div', { class: 'below' });
  #charts = el('div', { class: 'charts', part: 'charts' });
  #figure = el('section', { class: 'figure', part: 'figure', role: 'group' });

  /** @param {import('../element/controller.js').Context} context */
  constructor(context) {
    const parts = (this.#parts = new Parts(context));
    const { frame, plan, records, sentence, legend, share, tables } = parts;
    this.#maxLinkRows = context.choices.maxLinkRows;
    this.element = frame;
    this.announcer = parts.announcer;
    const settings = (this.#settings = new Settings(context, plan.edit));
    this.#fields = new Fields(context, plan.edit);
    const unfold = (/** @type {boolean} */ isOpen) => setAttribute(frame, 'data-open', isOpen);
    this.#foot = new Foot(tables.element.id, unfold, context.actions.reset, context.signal);
    settings.element.append(plan.controls);
    settings.below.append(plan.results);
    sentence.lead.prepend(this.#sign);
    sentence.element.append(this.#assumed);
    legend.element.append(legend.hint, legend.measure.element, share.button);
    this.#charts.append(parts.instead, records.counts, plan.playback, records.playback, records.controls);
    this.#charts.append(this.#below, parts.help);
    this.#figure.append(
      sentence.element,
      parts.notice.element,
      settings.element,
      this.#fields.element,
      this.#charts,
      legend.element,
      settings.below,
      share.element,
    );
    frame.append(this.#figure, this.#foot.element, tables.element, this.announcer.element);
  }

  get sentence() {
    return this.#parts.sentence.text;
  }

  /** Whether everything that loads or fills in later is there. */
  get isComplete() {
    return !this.#parts.plan.isLoading && this.#parts.tables.isComplete;
  }

  /** @param {Now} now */
  update(now) {
    const parts = this.#parts;
    const { report, said, words, controls } = now;
    const { panel } = report.settings;
    parts.update(now);
    parts.fix = [...said.verdict.fixes].sort((one, other) => one.rank - other.rank)[0] ?? null;
    setAttribute(this.#figure, 'aria-label', words.text(`tabs.${panel}`));
    this.#settings.update(now);
    this.#fields.update(now, now.fields);
    this.#foot.update(words, now.full, now.touched);
    this.#showSentence(now);
    parts.area.update(now, () => parts.plan.playback);
    // A chart of rows may become this low, see styles/figure.css.
    this.#charts.style.setProperty('--rows', String(panel === 'redis' ? report.redis.drawn : report.consumers.drawn));
    parts.share.update(words, controls !== 'none');
    parts.notice.update(now, this.element, this.#maxLinkRows);
  }

  /** A figure asks its preset's question if the article names the preset. @param {Now} now */
  #showSentence(now) {
    const { sentence } = this.#parts;
    const preset = this.#parts.preset?.id ?? '';
    // After a change the question keeps its room, so that nothing moves under the pointer.
    if (!now.touched) this.#asked = preset === now.named ? preset : '';
    setAttribute(sentence.question, 'data-past', preset !== this.#asked);
    sentence.update(now, now.said.sentence, this.#asked && now.words.text(`question.${this.#asked}`));
    setSign(this.#sign, now.sign());
    patch(this.#assumed, now.controls === 'none' ? [plain(now.said.assumed)] : nodes(now.said.assumed));
    this.#assumed.hidden = now.said.assumed.length === 0;
  }

  /** Updates what is below the charts. */
  updateRest() {
    const { now, tables } = this.#parts;
    if (!now) return;
    showContent(this.#below, partsOf(now.report).below?.(now));
    tables.update(now);
  }

  /** Input has paused. @param {Now | null} now the report with longer tables, if there is one */
  complete(now) {
    if (!now) return;
    this.#parts.now = now;
    this.updateRest();
  }

  draw() {
    this.#parts.area.draw();
  }

  /** @param {Now['report']} report @param {Pick | null} pick @param {Iterable<number>} keys those that the pick covers @param {Pick | null} pinned */
  mark(report, pick, keys, pinned) {
    this.#parts.tables.mark(report, pick, new Set(keys), pinned);
  }
}
