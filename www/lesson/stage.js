// The layout of a step: a prompt, a card with a captioned figure and its outcome, controls, and navigation.

import { valueOf } from '../base/fields.js';
import { Cycle } from '../ui/cycle.js';
import { el, patch, setAttribute } from '../ui/dom.js';
import { keepFitted } from './fit.js';
import { Queues } from './queues.js';
import { Settings } from './settings.js';

/**
 * @typedef {object} Parts
 * @property {Node[]} prompt
 * @property {Node[]} outcome
 * @property {boolean} [isHeld] whether the outcome is a guess that fills the card
 * @property {Node[]} [followed] a few records, below the chart
 * @property {Node[]} controls
 * @property {import('./settings.js').Control[]} [settings]
 * @property {Node[]} navigation
 * @property {import('./queues.js').Sent | null} [records] whose queues cover the chart
 * @property {number[] | null} [cycle] two partition counts whose cycle covers the chart
 */
/**
 * @typedef {object} Chart
 * @property {string} link
 * @property {string} theme
 * @property {boolean} isConcealed
 * @property {number} scale the largest share of a partition in any state of the step
 * @property {number} [goal] a puzzle's load limit, as a multiple of the mean
 */

export class Stage {
  #newFigure;
  /** @type {import('../co-partition.js').CoPartition | null} */
  #figure = null;
  #link = '';
  #queues;
  #settings;
  #cycle = new Cycle();
  #prompt = el('div', { class: 'prompt' });
  #drawn = el('div', { class: 'drawn' }, this.#cycle.element);
  #followed = el('div', { class: 'followed' });
  #outcome = el('div', { class: 'outcome', role: 'status' });
  #controls = el('div');
  #navigation = el('div', { class: 'ways' });
  #card = el('div', { class: 'stage-card' }, this.#drawn, this.#followed, this.#outcome);
  element = el(
    'section',
    { class: 'slide' },
    this.#prompt,
    this.#card,
    el('div', { class: 'stage-controls' }, this.#controls),
    this.#navigation,
  );

  /** @param {() => import('../co-partition.js').CoPartition} newFigure @param {(index: number, value: string) => void} set @param {AbortSignal} signal */
  constructor(newFigure, set, signal) {
    this.#settings = new Settings(set);
    this.#queues = new Queues(signal);
    this.#drawn.append(this.#queues.element);
    signal.addEventListener('abort', () => this.#settings.clear());
    keepFitted(this.#prompt, signal);
    this.#newFigure = newFigure;
  }

  /** @param {Parts} parts */
  update({ prompt, outcome, isHeld = false, followed = [], controls, navigation }) {
    this.#card.toggleAttribute('data-held', isHeld);
    patch(this.#prompt, prompt);
    patch(this.#followed, followed);
    this.showOutcome(outcome);
    patch(this.#controls, controls);
    patch(this.#navigation, navigation);
  }

  /** @param {Node[]} outcome */
  showOutcome(outcome) {
    patch(this.#outcome, outcome);
  }

  /** @param {Parts} parts @param {Chart} chart @param {import('../base/words.js').Words} words */
  show(parts, { link, theme, isConcealed, scale, goal }, words) {
    this.element.hidden = false;
    this.update(parts);
    this.#settings.update(parts.settings ?? [], words);
    // The controls of the queues are a part of their card.
    const [{ element: settings }, before] = [this.#settings, parts.records ? this.#outcome : this.#controls];
    if (!parts.settings?.length) settings.remove();
    else if (before.nextSibling !== settings) before.after(settings);
    // A figure plays only its first replay by itself.
    if (valueOf(link, 'panel') === 'records' && link !== this.#link) this.#removeFigure();
    this.#link = link;
    const figure = (this.#figure ??= this.#newFigure());
    setAttribute(figure, 'data-lesson-scale', scale);
    setAttribute(figure, 'data-load-goal', goal ?? null);
    setAttribute(figure, 'lang', words.lang);
    Object.assign(figure, { compact: true, caption: true, autoplay: true, concealed: isConcealed, theme, link });
    if (!figure.parentNode) this.#drawn.append(figure);
    setAttribute(this.#drawn, 'data-panel', isConcealed ? null : valueOf(link, 'panel'));
    figure.inert = Boolean(parts.cycle || parts.records);
    this.#queues.element.hidden = !parts.records;
    if (parts.records) this.#queues.update(parts.records, words);
    this.#cycle.element.hidden = !parts.cycle;
    if (parts.cycle) this.#cycle.update(parts.cycle, words);
  }

  hide() {
    this.element.hidden = true;
    this.update({ prompt: [], outcome: [], controls: [], navigation: [] });
    this.#settings.clear();
    this.#removeFigure();
  }

  /** Discards what was typed. */
  forget() {
    this.#settings.forget();
  }

  #removeFigure() {
    this.#figure?.remove();
    this.#figure = null;
  }

  /** The replay that the figure shows, at its current frame. */
  get replay() {
    return this.#figure?.report?.records;
  }

  /** Resolves once the figure is at rest. */
  get settled() {
    return this.#figure?.settled ?? Promise.resolve();
  }
}
