// Keeps the height of the Redis chart while only the hash-tag switch changes, although the text around it does.

import { withoutFields } from '../base/fields.js';
import { tagSwitch } from '../base/form.js';

/** @typedef {import('../element/now.js').Now} Now */

/** The link without the switch and the pinned key. @param {Now} now */
const otherSettings = ({ report }) => withoutFields(report.link, ['tags', 'redis.tags', 'pin']);

export class SteadyChart {
  #charts;

  /** @param {HTMLElement} charts @param {AbortSignal} signal */
  constructor(charts, signal) {
    this.#charts = charts;
    addEventListener('resize', () => this.#release(), { signal });
  }

  /** Call it before the view changes. @param {Now | null} previous @param {Now} now */
  update(previous, now) {
    const isSame =
      previous?.report.settings.panel === 'redis' &&
      !previous.preview &&
      !now.preview &&
      previous.report.keys.distinct === now.report.keys.distinct &&
      otherSettings(previous) === otherSettings(now);
    if (!isSame) return this.#release();
    if (tagSwitch(previous.report).isOn === tagSwitch(now.report).isOn || !this.#charts.offsetParent) return;
    this.#charts.style.height = getComputedStyle(this.#charts).height;
    this.#charts.toggleAttribute('data-steady', true);
  }

  #release() {
    this.#charts.style.height = '';
    this.#charts.removeAttribute('data-steady');
  }
}
