// The slots for the controls of Records, which are built when the panel is first shown.

import { el } from '../ui/dom.js';
import { Bar } from './bar.js';
import { Counts } from './counts.js';
import { Playback } from './playback.js';

/** @typedef {import('../element/now.js').Now} Now */

export class RecordsHost {
  #build;
  #autoplays;
  /** @type {{bar: Bar, counts: Counts, playback: Playback} | null} */
  #parts = null;
  /** The steppers go directly above the chart, and the player and the row of controls below it. */
  controls = el('div', { class: 'replay-controls', hidden: true });
  counts = el('div', { hidden: true });
  playback = el('div', { hidden: true });

  /** @param {import('../element/controller.js').Context} context @param {() => void} redraw */
  constructor(context, redraw) {
    const { actions, signal } = context;
    this.#autoplays = actions.autoplays;
    this.#build = () => {
      const [bar, counts] = [new Bar(actions.edit, signal), new Counts(context, actions.edit)];
      const playback = new Playback(this.playback.parentElement ?? this.playback, actions, redraw, signal);
      this.controls.append(bar.element);
      this.counts.append(counts.element);
      this.playback.append(playback.element);
      return { bar, counts, playback };
    };
  }

  /** The time to draw, in steps; the report's step if `undefined`. */
  get time() {
    return this.#parts?.playback.time;
  }

  /** @param {Now} now in a preview, with the preview's report */
  update(now) {
    const { report, said, words, controls, still, preview } = now;
    const records = report.observed?.shown ? undefined : report.records;
    const isPlayable = records !== undefined && said.charts.length > 0 && !still;
    this.controls.hidden = !records || controls === 'none' || preview !== null;
    this.counts.hidden = this.controls.hidden;
    this.playback.hidden = !isPlayable;
    // Other panels have exactly one part of this name.
    for (const row of [this.controls, this.counts]) row.part.toggle('controls', !row.hidden);
    if (records) this.#parts ??= this.#build();
    if (this.#parts) this.#parts.playback.isPlain = now.report.settings.join === 'foreign-key';
    this.#parts?.playback.update(isPlayable ? records : undefined, words, now.captioned);
    if (isPlayable && !now.concealed && this.#autoplays()) this.#parts?.playback.autoplay();
    if (!records) return;
    this.#parts?.bar.update(records, now);
    this.#parts?.counts.update(records, now);
  }
}
