// The first screen of a phone: the chart gets the height that the answer leaves, and all else follows the chart.

import { hasField } from '../base/fields.js';
import { el } from '../ui/dom.js';

/** The phone breakpoint of the style sheets. */
export const PHONE_WIDTH = 600;

/**
 * What the example's keys are, for a phone, which has no room for its question. Mapping says so first, and other panels below the chart.
 * @param {import('../element/now.js').Now} now
 */
export function aboutSymbols({ state, report: { link, settings }, words, preview }) {
  if (!state.scenario.example || hasField(link, ['rows', 'data', 'workload', 'observed', 'redis.command'])) return {};
  const isFirst = settings.panel === 'mapping' && settings.topics === 2 && !preview;
  return isFirst ? { intro: words.text('page.symbolsInTopics') } : { footnote: words.text('page.symbols') };
}

export class FirstScreen {
  #frame;
  #charts;
  #controls;
  /** What follows the chart on a phone, each with a marker of its place on a wide screen. */
  #secondary;
  /** What follows the chart and its legend. It is moved here, so that the tab order matches the layout. */
  further = el('div', { class: 'further' });

  /**
   * @param {{frame: HTMLElement, charts: HTMLElement, controls: import('./controls.js').Controls, secondary: HTMLElement[]}} parts
   * @param {AbortSignal} signal
   */
  constructor({ frame, charts, controls, secondary }, signal) {
    this.#frame = frame;
    this.#charts = charts;
    this.#controls = controls;
    this.#secondary = secondary.map((element) => ({ element, home: new Comment() }));
    this.further.append(controls.further);
    addEventListener('resize', () => this.fit(), { signal });
  }

  /** Fits again whenever one of these messages above the chart comes or goes. @param {Element[]} messages @param {AbortSignal} signal */
  follow(messages, signal) {
    const resized = new ResizeObserver(() => this.#measure());
    for (const message of messages) resized.observe(message);
    signal.addEventListener('abort', () => resized.disconnect());
  }

  fit() {
    if (!this.#charts.offsetParent) return;
    const isPhone = this.#frame.clientWidth < PHONE_WIDTH;
    this.#controls.split(isPhone);
    this.#placeSecondary(isPhone);
    this.#measure();
  }

  #measure() {
    if (!this.#charts.offsetParent || this.#frame.clientWidth >= PHONE_WIDTH) return;
    const above = this.#charts.getBoundingClientRect().top - this.#frame.getBoundingClientRect().top;
    this.#charts.style.setProperty('--above', `${Math.ceil(above)}px`);
  }

  /** @param {boolean} isPhone */
  #placeSecondary(isPhone) {
    for (const { element, home } of this.#secondary) {
      if (isPhone === (element.parentNode === this.further)) continue;
      if (isPhone) {
        element.replaceWith(home);
        this.further.append(element);
      } else home.replaceWith(element);
    }
  }
}
