// One canvas: its size, pixel ratio, pointer and keyboard. What is drawn and what is hit is the engine's to know.

import { discardBitmap, sizeBitmap } from '../base/bitmap.js';
import { onPixelRatioChange, pixelRatioOf } from '../base/pixel-ratio.js';
import { el, setAttribute } from '../ui/dom.js';

/** @typedef {import('../base/engine.js').Pick} Pick */
/**
 * @typedef {object} Stage What a chart asks of the element around it.
 * @property {(chart: string, width: number) => number} height
 * @property {(chart: string, canvas: HTMLCanvasElement, width: number, height: number, ratio: number, focus: Pick | null) => void} draw
 * @property {(chart: string, x: number, y: number) => Pick | null} hit
 * @property {(chart: string, from: Pick | null, step: string) => Pick | null} step
 * @property {(pick: Pick | null) => void} hover
 * @property {(pick: Pick | null) => void} pin
 * @property {(pick: Pick | null) => boolean} [select] lists a mark's keys, if it can
 */

/** @type {Record<string, string>} */
const STEPS = {
  ArrowRight: 'next',
  ArrowLeft: 'previous',
  ArrowDown: 'down',
  ArrowUp: 'up',
  Home: 'first',
  End: 'last',
};

/** The parts of a stage for a chart that is only looked at. */
export const PASSIVE = { hit: () => null, step: () => null, hover() {}, pin() {} };

export class ChartView {
  #stage;
  #id;
  #width = 0;
  /** the room that it was given, which may be more or less than it wants */
  #height = 0;
  /** @type {Pick | null} */
  #focus = null;
  /** Called when it was drawn. @type {(width: number, height: number) => void} */
  onDraw = () => {};

  /**
   * @param {string} id
   * @param {Stage} stage
   * @param {AbortSignal} signal
   */
  constructor(id, stage, signal) {
    this.#id = id;
    this.#stage = stage;
    this.canvas = el('canvas', { role: 'img', tabindex: 0, 'data-chart': id });
    this.element = el('div', { class: 'chart' }, this.canvas);

    const resized = new ResizeObserver(() => {
      // Under a host page's `zoom`, Firefox 126 to 140 gives the observer zoomed sizes.
      const { clientWidth: width, clientHeight: height } = this.element;
      if (width === this.#width && height === this.#height) return;
      [this.#width, this.#height] = [width, height];
      // What is still to come is drawn when it does.
      if (!this.element.closest('.coming')) this.draw();
    });
    resized.observe(this.element);
    signal.addEventListener('abort', () => resized.disconnect());
    onPixelRatioChange(() => this.draw(), signal);

    const at = (/** @type {MouseEvent} */ event) => {
      const box = this.canvas.getBoundingClientRect();
      // On a slide, which is scaled as a whole, a pixel of the screen is none of the chart.
      const scale = this.canvas.offsetWidth / box.width;
      return stage.hit(id, scale * (event.clientX - box.left), scale * (event.clientY - box.top));
    };
    const canvas = this.canvas;
    canvas.addEventListener('pointermove', (event) => {
      if (event.pointerType === 'touch') return;
      const pick = at(event);
      canvas.classList.toggle('pointing', pick !== null);
      stage.hover(pick);
    }, { signal });
    canvas.addEventListener('pointerleave', () => stage.hover(null), { signal });
    // The arrow keys go on from a mark that was clicked.
    canvas.addEventListener('click', (event) => stage.pin((this.#focus = at(event))), { signal });
    canvas.addEventListener('contextrestored', () => {
      discardBitmap(canvas);
      this.draw();
    }, { signal });
    canvas.addEventListener('blur', () => this.#focusOn(null), { signal });
    canvas.addEventListener('keydown', (event) => this.#key(event), { signal });
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const step = STEPS[event.key];
    if (step) {
      this.#focusOn(this.#stage.step(this.#id, this.#focus, step));
      this.#stage.select?.(this.#focus);
    } else if ((event.key === 'Enter' || event.key === ' ') && this.#focus) {
      if (!this.#stage.select?.(this.#focus)) this.#stage.pin(this.#focus);
    } else if (event.key === 'Escape') this.#stage.pin(null);
    else return;
    event.preventDefault();
  }

  /** @param {Pick | null} pick */
  #focusOn(pick) {
    this.#focus = pick;
    this.#stage.hover(pick);
  }

  /**
   * @param {string} label
   * @param {boolean} [still] whether there is nothing to walk through
   */
  label(label, still = false) {
    setAttribute(this.canvas, 'aria-label', label);
    setAttribute(this.canvas, 'tabindex', still ? null : 0);
  }

  /** Whether its height has changed since it was drawn. */
  get hasOtherHeight() {
    return this.element.clientHeight !== this.#height;
  }

  /** Draws, once its room is known and if there is any. */
  draw() {
    // The first picture does not wait to be told its width, so that nothing moves below it.
    if (this.#width === 0) this.#width = Math.floor(this.element.clientWidth);
    const width = this.#width;
    if (width === 0) return;
    const wanted = this.#stage.height(this.#id, width);
    this.element.style.setProperty('--wanted', `${wanted}px`);
    // The canvas takes no room itself, so what it is given does not hang on what it has.
    this.#height = Math.floor(this.element.clientHeight);
    const height = this.#height || wanted;
    const ratio = pixelRatioOf(this.canvas);
    const canvas = this.canvas;
    sizeBitmap(canvas, width, height, ratio);
    this.#stage.draw(this.#id, canvas, width, height, ratio, this.#focus);
    this.onDraw(width, height);
  }
}
