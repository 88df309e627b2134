// What an author has chosen in the embed dialog. It lasts while the page is open, and is never stored.

/** @typedef {import('../state/scenario.js').Figure} Figure */

export class EmbedChoices {
  place = 'html';
  width = innerWidth < 700 ? 'phone' : 'article';
  isLive = false;
  loadsOnApproach = false;
  /** Whether a pasted figure used the script of a release whose files lack the loader. */
  hasOlderFiles = false;
  /** These are undefined until the author sets them. @type {string | undefined} */
  theme;
  /** @type {string | undefined} */
  folder;
  /** The folder of a pasted figure on another origin. It is only offered. @type {string | undefined} */
  offeredFolder;
  /** @type {string | undefined} */
  size;
  /** @type {boolean | undefined} */
  hasYourKey;
  /** The title and control of each panel's figure. They last until the user starts over. @type {Map<string, Figure>} */
  figures = new Map();
  #starts = 0;
  /** @type {Figure | null} */
  #pasted = null;

  /** A figure that was pasted since replaces the choices. @param {import('./share.js').Shown} shown */
  follow({ report, state }) {
    const [starts, pasted] = [state.starts, state.scenario.figure];
    if (starts !== this.#starts || pasted !== this.#pasted) {
      this.figures = new Map(pasted ? [[report.settings.panel, pasted]] : []);
    }
    if (pasted && pasted !== this.#pasted) this.#restore(pasted);
    [this.#starts, this.#pasted] = [starts, pasted];
  }

  /** @param {Figure} pasted */
  #restore({ place, files, hasChart, lacksLoader = false }) {
    this.hasOlderFiles = lacksLoader;
    this.size = this.hasYourKey = this.theme = undefined;
    this.place = place ?? this.place;
    if (place === 'html') [this.isLive, this.loadsOnApproach] = [files !== undefined, !hasChart];
    if (files?.isPath) this.folder = files.folder;
    this.offeredFolder = files?.isPath ? undefined : files?.folder;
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
