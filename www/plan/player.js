// Plays the lag model. It owns only the clock: every number comes from the report.

import { el, setAttribute, setText } from '../ui/dom.js';

/** Model seconds per real second. */
const SPEED = 3;
/** With reduced motion, the button advances the model by this many seconds instead of animating it. */
const STEP = 10;
/** A longer gap between frames, in milliseconds, counts as a pause. */
const MAX_FRAME = 250;
/** The link fields that take effect at the current second. Any other field applies to the whole run. */
const TIMED = /^(change|members|rate|capacity|[ab](\.(key|salt|salted))?)$/;
const COUNTS = ['change', 'a', 'b'];

export class Player {
  /** The current second; `undefined` before playing, when the charts show the end. @type {number | undefined} */
  time;
  /** @type {import('../element/now.js').Now | null} */
  #now = null;
  #isPlaying = false;
  #isVisible = false;
  #playsOnOpen = false;
  #frame = 0;
  #redraw;
  #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  #button = el('button', { type: 'button', class: 'plain', 'data-act': 'play' });
  #restart = el('button', { type: 'button', class: 'plain', 'data-act': 'replay' });
  #slider = el('input', { type: 'range', min: 0, step: 1 });
  #clock = el('span', { class: 'clock', 'aria-hidden': 'true' });
  element = el('div', { class: 'player' }, this.#button, this.#restart, this.#slider, this.#clock);

  /**
   * @param {Element} charts the clock runs only while this element is on screen
   * @param {import('../ui/controls.js').Edit} edit
   * @param {() => void} redraw
   * @param {AbortSignal} signal
   */
  constructor(charts, edit, redraw, signal) {
    this.#redraw = redraw;
    const restart = () => {
      edit('lag.history', '');
      this.#seek(0);
    };
    this.#button.addEventListener('click', () => this.#toggle(), { signal });
    this.#restart.addEventListener('click', restart, { signal });
    this.#slider.addEventListener('input', () => this.#seek(this.#slider.valueAsNumber), { signal });
    this.#reducedMotion.addEventListener('change', () => this.#setPlaying(false), { signal });
    const observer = new IntersectionObserver((entries) => {
      this.#isVisible = entries.at(-1)?.isIntersecting ?? false;
      this.#schedule();
    });
    observer.observe(charts);
    signal.addEventListener('abort', () => {
      observer.disconnect();
      cancelAnimationFrame(this.#frame);
    });
  }

  get #lag() {
    return this.#now?.report.plan?.lag;
  }

  get #end() {
    return this.#lag?.phases.at(-1)?.until ?? 0;
  }

  /** Starts as soon as the lag panel is shown. */
  playOnOpen() {
    this.#playsOnOpen = true;
  }

  /**
   * The value of `lag.history` that makes an edit take effect now, or `undefined` to leave it unchanged.
   * @param {string} field
   * @param {string} text
   */
  historyFor(field, text) {
    const lag = this.#lag;
    if (!lag || this.time === undefined || !TIMED.test(field)) return undefined;
    // A topic cannot shrink, so fewer partitions start a new run, as does a full history.
    const shrinks = COUNTS.includes(field) && text !== '' && Number(text) < lag.byPartition.length;
    if (shrinks || this.time > lag.lastChange) this.time = 0;
    const second = Math.floor(this.time);
    const started = lag.phases.filter((_, index) => (lag.phases[index - 1]?.until ?? 0) < second);
    return started.map(({ until, settings }) => `${Math.min(until, second)},${settings}`).join(';');
  }

  /** @param {import('../element/now.js').Now} now */
  update(now) {
    this.#now = now;
    this.element.hidden = !this.#lag || now.still;
    if (now.report.settings.panel !== 'lag') {
      this.time = undefined;
      this.#isPlaying = false;
    } else if (this.#playsOnOpen) {
      this.#playsOnOpen = false;
      this.#toggle();
      this.#button.focus();
    }
    this.#setPlaying(this.#isPlaying);
  }

  #toggle() {
    if (this.time === undefined || this.time >= this.#end) this.time = 0;
    if (this.#reducedMotion.matches) this.#seek(this.time + STEP);
    else this.#setPlaying(!this.#isPlaying);
  }

  /** @param {boolean} isPlaying */
  #setPlaying(isPlaying) {
    this.#isPlaying = isPlaying;
    this.#render();
    this.#schedule();
  }

  /** @param {number} [previous] the time of the previous frame */
  #schedule(previous) {
    cancelAnimationFrame(this.#frame);
    if (!this.#isPlaying || !this.#isVisible || this.element.hidden) return;
    this.#frame = requestAnimationFrame((now) => {
      this.#seek((this.time ?? 0) + (SPEED * Math.min(now - (previous ?? now), MAX_FRAME)) / 1000);
      this.#schedule(now);
    });
  }

  /** @param {number} time */
  #seek(time) {
    this.time = Math.min(time, this.#end);
    if (time >= this.#end) this.#isPlaying = false;
    this.#redraw();
    this.#render();
  }

  #render() {
    const [lag, words] = [this.#lag, this.#now?.words];
    if (!lag || !words) return;
    const second = Math.floor(Math.min(this.time ?? Infinity, this.#end));
    const clock = words.text('plan.clock', { second, lag: Math.round(lag.bySecond[second]) });
    const start = this.#reducedMotion.matches ? 'plan.step' : 'plan.play';
    setText(this.#button, words.text(this.#isPlaying ? 'plan.pause' : start, { n: STEP }));
    setText(this.#restart, words.text('plan.restart'));
    this.#restart.hidden = this.#now?.controls === 'none';
    setText(this.#clock, clock);
    setAttribute(this.#slider, 'max', this.#end);
    setAttribute(this.#slider, 'aria-label', words.text('plan.time'));
    setAttribute(this.#slider, 'aria-valuetext', clock);
    if (this.#slider.valueAsNumber !== second) this.#slider.valueAsNumber = second;
  }
}
