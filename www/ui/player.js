// The Play button, slider and clock that Lag and Records share. What moves is up to the track.

import { el, setAttribute, setText } from './dom.js';

/**
 * @typedef {object} Track
 * @property {() => boolean} start Play was pressed; whether the clock should run
 * @property {(milliseconds: number) => boolean} tick advances; `false` once there is nothing left to play
 * @property {(value: number) => void} seek the slider was moved
 * @property {() => void} render playback has started or stopped
 */

/** A longer gap between frames, in milliseconds, counts as a pause. */
const MAX_FRAME = 250;
/** The fraction of the chart that must be on screen before it plays by itself. */
const IN_VIEW = 0.6;

export class Player {
  #track;
  #isVisible = false;
  #isInView = false;
  /** Whether it plays without the user having asked. */
  isAutomatic = false;
  #frame = 0;
  #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  isPlaying = false;
  button = el('button', { type: 'button', class: 'plain', 'data-act': 'play' });
  slider = el('input', { type: 'range', min: 0, step: 1 });
  clock = el('span', { class: 'clock', 'aria-hidden': 'true' });

  /** @param {Track} track @param {Element} charts the clock runs only while this element is on screen @param {AbortSignal} signal */
  constructor(track, charts, signal) {
    this.#track = track;
    this.button.addEventListener('click', () => this.setPlaying(!this.isPlaying && track.start()), { signal });
    this.slider.addEventListener('input', () => track.seek(this.slider.valueAsNumber), { signal });
    this.#reducedMotion.addEventListener('change', () => this.setPlaying(false), { signal });
    const observer = new IntersectionObserver(
      (entries) => {
        const entry = entries.at(-1);
        this.#isVisible = entry?.isIntersecting ?? false;
        this.#isInView = (entry?.intersectionRatio ?? 0) >= IN_VIEW;
        this.#schedule();
      },
      { threshold: [0, IN_VIEW] },
    );
    observer.observe(charts);
    signal.addEventListener('abort', () => {
      observer.disconnect();
      cancelAnimationFrame(this.#frame);
    });
  }

  get reducesMotion() {
    return this.#reducedMotion.matches;
  }

  /** @param {boolean} isPlaying @param {boolean} [isAutomatic] */
  setPlaying(isPlaying, isAutomatic = false) {
    this.isPlaying = isPlaying;
    this.isAutomatic = isAutomatic;
    this.#track.render();
    this.#schedule();
  }

  /** @param {number} [previous] the time of the previous frame */
  #schedule(previous) {
    cancelAnimationFrame(this.#frame);
    if (!this.isPlaying || !(this.isAutomatic ? this.#isInView : this.#isVisible)) return;
    this.#frame = requestAnimationFrame((now) => {
      if (this.#track.tick(Math.min(now - (previous ?? now), MAX_FRAME))) this.#schedule(now);
      else this.setPlaying(false);
    });
  }

  /** @param {{action: string, label: string, value: number, max: number, clock: string}} shown the button's text, and the slider's */
  show({ action, label, value, max, clock }) {
    setText(this.button, action);
    setText(this.clock, clock);
    setAttribute(this.slider, 'max', max);
    setAttribute(this.slider, 'aria-label', label);
    setAttribute(this.slider, 'aria-valuetext', clock);
    if (this.slider.valueAsNumber !== value) this.slider.valueAsNumber = value;
  }
}
