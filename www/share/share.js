// The way out of the page: a button, and behind it what is loaded only once somebody wants to take something along.

import { freshId } from '../ui/controls.js';
import { el, setAttribute, setText, sign } from '../ui/dom.js';

/** @typedef {import('../base/words.js').Words} Words */
/**
 * @typedef {object} ShareStage What sharing asks of the element around it.
 * @property {() => string | null} full the address of the full page, if it is known
 * @property {(chart: string, width: number) => number} height of a chart, in pixels
 * @property {(chart: string, canvas: HTMLCanvasElement, width: number, height: number, ratio: number) => void} picture draws without what is pointed at
 * @property {(chart: string, width: number, height: number) => string} svg the same as an SVG document
 * @property {(chart: string, width: number, height: number, dark: boolean) => string} embedSvg the same in a theme of its own
 * @property {(chart: string, width: number, height: number) => import('../pkg/copartition.js').LegendEntry[]} entries the legend of that picture's marks
 * @property {(link: string) => import('./gif.js').Scene} scene
 * @property {(field: string, text: string) => void} edit
 * @property {() => void} apply applies the previewed fix
 * @property {() => void} closePreview
 * @property {(name: string, text?: string) => void} openLesson
 * @property {() => Promise<void>} loadAllWords
 * @property {() => string} link
 * @property {(edits?: import('../state/scenario.js').Field[], fields?: string) => import('./csv.js').Whole | null} whole everything with all rows, until it is freed
 * @property {import('./embed-assumed.js').Peek} peek
 * @property {() => import('./embed-columns.js').ReadColumns | null} columnReader
 * @property {() => import('../element/working.js').Working} working says that something takes long
 */
/**
 * @typedef {object} More What can be shared beside what is shown.
 * @property {string} lead the outcome in words, without a preview
 * @property {string} text the whole sentence
 * @property {{id: string, title: string, width: number, height: number}[]} charts
 * @property {{id: string, link: string} | null} preset
 * @property {{id: string, link: string}[]} presets
 * @property {import('../base/engine.js').Said['verdict']['fixes'][number] | null} fix the one that is shown
 * @property {string} linkWarning empty if the link has the keys
 * @property {HTMLElement} frame
 */
/** @typedef {import('../element/now.js').Now & More} Shown */
/** @typedef {ShareStage & {shown: () => Shown, say: (text: string) => void}} Sharing */

export class Share {
  #stage;
  #signal;
  /** @type {Promise<import('./box.js').ShareBox> | null} */
  #loading = null;

  /**
   * @param {Sharing} stage
   * @param {AbortSignal} signal
   */
  constructor(stage, signal) {
    this.#stage = stage;
    this.#signal = signal;
    this.element = el('section', { class: 'share', id: freshId(), hidden: true });
    this.failure = el('p', { class: 'issue', hidden: true });
    this.name = el('span');
    this.button = el('button', { type: 'button', class: 'plain sharing', 'aria-expanded': 'false', 'aria-controls': this.element.id }, sign('out'), this.name);
    this.element.append(this.failure);
    this.button.addEventListener('click', () => this.toggle(), { signal });
    this.element.addEventListener('keydown', (event) => {
      if (event.key !== 'Escape' || !this.button.isConnected) return;
      this.toggle(false);
      this.button.focus();
    }, { signal });
  }

  /** The box, loaded once; `null` where it cannot be. */
  async #box() {
    this.#loading ??= Promise.all([import('./box.js'), this.#stage.loadAllWords()]).then(([{ ShareBox }]) => {
      const box = new ShareBox(this.#stage, this.#signal);
      this.element.append(box.element);
      return box;
    });
    try {
      const box = await this.#loading;
      this.failure.hidden = true;
      return box;
    } catch {
      // The network may be there the next time.
      this.#loading = null;
      const { words } = this.#stage.shown();
      setText(this.failure, words.text('share.failed'));
      this.failure.hidden = false;
      this.#show(true);
      this.#stage.say(words.text('share.failed'));
      return null;
    }
  }

  /** @param {boolean} open */
  #show(open) {
    this.element.hidden = !open;
    setAttribute(this.button, 'aria-expanded', open ? 'true' : 'false');
    if (open && this.button.isConnected) this.element.scrollIntoView({ block: 'nearest' });
  }

  /** Called when the box has to be seen, because a table could not be saved. */
  onFailure = () => {};

  /** @param {boolean} [open] */
  async toggle(open = Boolean(this.element.hidden)) {
    if (open) (await this.#box())?.update(this.#stage.shown());
    this.#show(open);
  }

  /** @param {Words} words @param {boolean} offered */
  async update(words, offered) {
    this.button.hidden = !offered;
    if (!offered) this.element.hidden = true;
    setText(this.name, words.text('share.title'));
    setAttribute(this.button, 'title', words.text('share.title'));
    setAttribute(this.element, 'aria-label', words.text('share.title'));
    // What could not be loaded is not asked for at every change.
    if (!this.element.hidden && this.#loading) (await this.#box())?.update(this.#stage.shown());
  }

  /** Saves a table with all its rows. @param {string} name */
  async saveTable(name) {
    const box = await this.#box();
    if (await box?.saveTable(name, this.#stage.shown())) return;
    this.#show(true);
    this.onFailure();
    box?.focusAnswer();
  }
}
