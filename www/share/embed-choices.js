// What an author has chosen in the embed dialog. It lasts while the page is open, and is never stored.

import { withoutFields } from '../base/fields.js';

/** @typedef {import('../state/scenario.js').Figure} Figure */

export class EmbedChoices {
  place = 'html';
  width = innerWidth < 700 ? 'phone' : 'article';
  isLive = false;
  hasStaticChart = false;
  /** These are undefined until the author sets them. @type {string | undefined} */
  theme;
  /** @type {string | undefined} */
  folder;
  /** @type {string | undefined} */
  size;
  /** @type {boolean | undefined} */
  hasYourKey;
  /** The title and control of each panel's figure. They belong to one scenario. @type {Map<string, Figure>} */
  figures = new Map();
  #link = '';
  /** @type {Figure | null} */
  #pasted = null;

  /** A figure that was pasted since replaces the choices. @param {import('./share.js').Shown} shown */
  follow({ report, state }) {
    const [link, pasted] = [withoutFields(report.link, ['panel', 'pin']), state.scenario.figure];
    if (link !== this.#link || pasted !== this.#pasted) {
      this.figures = new Map(pasted ? [[report.settings.panel, pasted]] : []);
    }
    if (pasted && pasted !== this.#pasted) this.size = this.hasYourKey = this.theme = undefined;
    [this.#link, this.#pasted] = [link, pasted];
  }
}

/** @type {WeakMap<Element, EmbedChoices>} */
const ofElements = new WeakMap();

/** @param {Element} host @param {import('./share.js').Shown} shown */
export function choicesFor(host, shown) {
  const chosen = ofElements.get(host) ?? new EmbedChoices();
  ofElements.set(host, chosen);
  chosen.follow(shown);
  return chosen;
}
