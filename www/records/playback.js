// Plays a replay. The step is in the link; only the time between two steps is kept here.
// A step goes into the link when it starts, so that the headline is about the record that is moving.

import { el, patch, setAttribute, sign } from '../ui/dom.js';
import { Player } from '../ui/player.js';
import { cells } from './timeline.js';
import { STILL, durationOf, eventOf, holdOf, pinnedStep } from './timing.js';

/** @typedef {import('../pkg/copartition.js').RecordsReport} Records */

/** @param {string} act @param {string} icon */
const iconButton = (act, icon) => el('button', { type: 'button', class: 'plain', 'data-act': act }, sign(icon));

export class Playback {
  /** The time in steps while it differs from the report's step. @type {number | undefined} */
  time;
  /** @type {Records | undefined} */
  #records;
  /** @type {import('../base/words.js').Words | undefined} */
  #words;
  /** Whether the join is by foreign key, so that no hit or miss of the replay holds for it. */
  isPlain = false;
  /** The milliseconds until the next step starts. */
  #wait = 0;
  /** The step at which to stop. */
  #last = Infinity;
  /** The step of the only lookup that Play shows, if it follows one key. @type {number | undefined} */
  #followed;
  #mayAutoplay = true;
  /** The width in pixels of the row of steps. */
  #width = 0;
  #commit;
  #labelOf;
  #redraw;
  /** @type {Player} */
  #player;
  #back = iconButton('previous-step', 'left');
  #forward = iconButton('next-step', 'right');
  #cells = el('div', { class: 'replay-steps', role: 'group' });

  /** @param {Element} charts @param {import('../element/actions.js').Actions} actions @param {() => void} redraw @param {AbortSignal} signal */
  constructor(charts, { seek, replayLabel }, redraw, signal) {
    this.#commit = seek;
    this.#labelOf = replayLabel;
    this.#redraw = redraw;
    const { button, slider, clock } = (this.#player = new Player(this, charts, signal));
    const timeline = el('div', { class: 'timeline' }, this.#cells, clock, slider);
    this.element = el('div', { class: 'player replay' }, this.#back, button, this.#forward, timeline);
    const jump = (/** @type {Event} */ { target }) => {
      const step = /** @type {Element} */ (target).closest('[data-step]')?.getAttribute('data-step');
      if (step) this.seek(Number(step));
    };
    this.#back.addEventListener('click', () => this.seek(Math.ceil(this.#position) - 1), { signal });
    this.#forward.addEventListener('click', () => this.#advance(), { signal });
    this.#cells.addEventListener('click', jump, { signal });
    const resized = new ResizeObserver(([{ contentRect }]) => {
      this.#width = contentRect.width;
      this.render();
    });
    resized.observe(this.#cells);
    signal.addEventListener('abort', () => resized.disconnect());
  }

  get #position() {
    return this.time ?? this.#records?.step ?? 0;
  }

  /** The step at which Play ends. */
  get #end() {
    const followed = this.#followed ?? Infinity;
    return this.#position <= followed ? Math.min(followed, this.#records?.steps ?? 0) : (this.#records?.steps ?? 0);
  }

  /** @param {Records | undefined} records @param {import('../base/words.js').Words} words @param {boolean} followsKey whether Play skips the lookups of keys other than the pinned one */
  update(records, words, followsKey) {
    this.#followed = records && followsKey ? pinnedStep(records) : undefined;
    // The step was changed from elsewhere: by Undo, a link, or another key or story.
    const hasJumped = records?.step !== this.#records?.step && records?.step !== Math.ceil(this.#position);
    const isOther = hasJumped || records?.story !== this.#records?.story;
    [this.#records, this.#words] = [records, words];
    if (isOther || records?.step === this.time) this.time = undefined;
    if (isOther) this.#player.setPlaying(false);
    this.render();
  }

  /** Rewinds, and plays once the chart is in view. Only the first call has an effect, and none with reduced motion. */
  autoplay() {
    if (!this.#mayAutoplay) return;
    this.#mayAutoplay = false;
    if (this.#player.reducesMotion) return;
    this.#arrive(0, true);
    [this.#wait, this.#last] = [STILL / 3, Infinity];
    this.#player.setPlaying(true, true);
  }

  /** The step that playing leads to next. */
  get #next() {
    const next = Math.floor(this.#position) + 1;
    const skipsOthers = this.#last === Infinity && this.#records && eventOf(this.#records, next)?.kind === 'lookup';
    return skipsOthers ? Math.max(next, this.#followed ?? 0) : next;
  }

  /** Plays one step. During a step, it completes that one at once. */
  #advance() {
    const next = Math.floor(this.#position) + 1;
    if (this.#player.reducesMotion || this.#player.isPlaying) return this.seek(next);
    [this.#wait, this.#last] = [0, next];
    this.#player.setPlaying(next <= (this.#records?.steps ?? 0));
  }

  start() {
    const isAtEnd = this.#position === this.#end;
    if (isAtEnd) this.#arrive(0);
    [this.#wait, this.#last] = [isAtEnd ? STILL / 3 : 0, Infinity];
    return true;
  }

  /** @param {number} milliseconds */
  tick(milliseconds) {
    const [records, { reducesMotion, isAutomatic }] = [this.#records, this.#player];
    const step = this.#next;
    if (!records || step > records.steps) return false;
    this.#wait -= milliseconds;
    if (this.#wait > 0 || milliseconds === 0) return true;
    const before = Math.max(this.#position, step - 1);
    this.time = reducesMotion ? step : Math.min(before + milliseconds / durationOf(records, step), step);
    if (Math.ceil(this.time) > Math.ceil(before)) this.#commit(step, isAutomatic);
    else this.#redraw();
    if (this.time < step) return true;
    if (records.step === step) this.time = undefined;
    this.render();
    this.#wait = reducesMotion ? STILL : holdOf(records, step);
    return step < Math.min(this.#last, this.#end);
  }

  /** @param {number} step */
  seek(step) {
    this.#arrive(Math.min(Math.max(step, 0), this.#records?.steps ?? 0));
    this.#player.setPlaying(false);
  }

  /** @param {number} step @param {boolean} [isAutomatic] */
  #arrive(step, isAutomatic = false) {
    this.time = step;
    this.#commit(step, isAutomatic);
  }

  render() {
    const [records, words, player] = [this.#records, this.#words, this.#player];
    if (!records || !words) return;
    const [step, { steps }] = [Math.ceil(this.#position), records];
    const isAtEnd = this.#position === steps;
    patch(
      this.#cells,
      cells(records, this.#position, words, { width: this.#width, labelOf: this.#labelOf }, this.isPlain),
    );
    const start = this.#position === this.#end ? 'player.replay' : 'plan.play';
    player.show({
      action: words.text(player.isPlaying ? 'plan.pause' : start),
      label: words.text('records.steps'),
      value: step,
      max: steps,
      clock: words.text('records.step', { n: step, m: steps }),
    });
    setAttribute(this.#cells, 'aria-label', words.text('records.steps'));
    setAttribute(this.#back, 'aria-label', words.text('player.back'));
    setAttribute(this.#forward, 'aria-label', words.text('player.forward'));
    setAttribute(this.#back, 'aria-disabled', this.#position === 0 && 'true');
    setAttribute(this.#forward, 'aria-disabled', isAtEnd && 'true');
  }
}
