// The code and files that put the embed dialog's figure on another page.

import { engine } from '../base/engine.js';
import { splitLink, valueOf, withoutFields } from '../base/fields.js';
import { CAPTIONED, PLAYGROUND, roomOf } from '../base/heights.js';
import { withoutImported } from '../base/imported.js';
import { toFragment } from '../base/link.js';
import {
  NO_SITE,
  RESIZE_SCRIPT,
  figureCode,
  frameCode,
  iframeTag,
  isPublic,
  resultCode,
  scriptCode,
  siteOf,
  staticCode,
} from './address.js';
import { needsEngine } from './embed-idea.js';
import { captionedFallback, panelFallback } from './embed-static.js';
import { NARROW } from './figure.js';
import { fileName, fingerprint } from './files.js';
import { standalonePage } from './standalone.js';
import { inLine } from './strip.js';

const CHART_WIDTHS = { narrow: NARROW, wide: 608 };

const titleOf = (/** @type {string} */ lead) => `Copartition: ${inLine(lead)}`;

/** The dialog keeps the public fields up to date. */
export class EmbedCode {
  #stage;
  #choices;
  /** The page's scenario, on the panel that the dialog has chosen. */
  shown;
  /** The scenario as the figure has it. */
  scenario;
  /** @type {import('./embed-idea.js').Attributes} */
  attributes = {};
  /** The message if the scenario's keys are too many for code that contains them. */
  linkIssue = '';
  /** @type {string} */
  theme;
  /** A height that fits the figure at every width, and its height in an article. @type {Promise<{max: number, article: number}>} */
  heights;
  site;
  /** The site, if readers can reach it. */
  publicSite;

  /** @param {import('./share.js').Sharing} stage @param {import('./embed-choices.js').EmbedChoices} choices */
  constructor(stage, choices) {
    this.#stage = stage;
    this.#choices = choices;
    const { report, state } = (this.shown = stage.shown());
    this.scenario = report.link;
    this.theme = choices.theme ?? state.scenario.figure?.theme ?? report.settings.theme;
    const height = roomOf(report.settings.panel);
    this.heights = Promise.resolve({ max: height, article: height });
    this.site = siteOf(stage.full());
    this.publicSite = isPublic(this.site) ? this.site : null;
  }

  /** The height of a figure that has the same one at every width; otherwise 0. */
  get fixedHeight() {
    return this.attributes.controls === 'playground' ? PLAYGROUND : 'caption' in this.attributes ? CAPTIONED : 0;
  }

  get needsEngine() {
    return needsEngine(this.attributes, this.shown.report);
  }

  /** Whether the code loads the element's files. */
  get isLive() {
    const { place, isLive } = this.#choices;
    return (
      this.shown.report.linkComplete && (place === 'iframes' || (place === 'html' && (isLive || this.needsEngine)))
    );
  }

  /** Whether the code has all data, so that it can go live. MDX leaves the loading to its site. */
  get hasData() {
    return this.isLive || (this.shown.report.linkComplete && this.#choices.place === 'mdx' && this.needsEngine);
  }

  /** The address of the element's files. */
  get folder() {
    return this.#choices.folder ?? this.publicSite ?? NO_SITE;
  }

  /** The address of the full page, if it is public. */
  get full() {
    return this.publicSite ? (this.#stage.full()?.split('#')[0] ?? null) : null;
  }

  /** The scenario with the chosen theme, in the language that the author sees. */
  get link() {
    const { words } = this.shown;
    const fields = splitLink(withoutFields(this.scenario, ['theme']));
    if (words.lang !== 'en') fields.push(`lang=${words.lang}`);
    if (this.theme !== 'auto') fields.push(`theme=${this.theme}`);
    return `v1:${[...new Set(fields)].join('&')}`;
  }

  /** @param {string} ending @param {string} [kind] tells files of one figure with the same ending apart */
  fileName(ending, kind) {
    const { report, preset, text } = this.shown;
    // A link may lack its keys, which the result then stands for.
    const id = fingerprint(JSON.stringify([this.link, this.attributes, report.linkComplete || text]));
    return fileName([valueOf(this.link, 'panel') || report.settings.panel, preset?.id, id, kind], ending);
  }

  async frame() {
    const [link, title] = [await toFragment(this.link), titleOf((await this.#fallback()).lead)];
    const { max: height } = await this.heights;
    return frameCode({ site: this.folder, link, attributes: this.attributes, title, height }) + this.#resizeScript;
  }

  /** A snippet, or a live figure with its script. */
  async element() {
    const { dark, report } = this.shown;
    const { article } = await this.heights;
    const isDark = this.theme === 'auto' ? dark : this.theme === 'dark';
    const isShort = this.isLive && this.#choices.loadsOnApproach;
    const { lead, html } = await this.#fallback((svg) => svg(NARROW, isDark));
    const figure = isShort ? resultCode(inLine(lead)) : html();
    const link = this.hasData ? this.link : withoutImported(this.link);
    if (!report.linkComplete || link !== this.link) return staticCode(await toFragment(link), this.attributes, figure);
    const attributes = {
      ...this.attributes,
      ...(this.full && { full: this.full }),
      // A static form has its own height.
      ...(!isShort && !this.fixedHeight && { style: `display: flow-root; min-height: ${article}px` }),
      ...(this.#choices.place === 'html' && !this.isLive && { 'data-snippet': '' }),
    };
    const script = this.isLive ? scriptCode(this.folder) : '';
    return script + figureCode(await toFragment(link), attributes, figure, !isShort);
  }

  async mdx() {
    return (await engine()).toMdx(await this.element());
  }

  /** A self-contained page, and the iframe that shows it. @param {import('./standalone.js').Runtime | null} runtime null for a static one */
  async standalone(runtime) {
    const { attributes, theme, full } = this;
    const link = runtime ? this.link : withoutImported(this.link);
    const schemes = theme === 'auto' ? ['light', 'dark'] : [theme];
    const { lead, html } = await this.#fallback(
      (svg) =>
        schemes
          .flatMap((scheme) =>
            Object.entries(CHART_WIDTHS).map(
              ([size, width]) => `<div class="${size} ${scheme}">${svg(width, scheme === 'dark')}</div>`,
            ),
          )
          .join(''),
      runtime !== null,
    );
    const [name, title, lang] = [this.fileName('html'), titleOf(lead), this.shown.words.lang];
    const page = standalonePage({ link, attributes, title, lang, theme, full, figure: html() }, runtime);
    const frame = iframeTag(name, title, (await this.heights).max) + (runtime ? this.#resizeScript : '');
    return { name, page, frame };
  }

  get #resizeScript() {
    return this.fixedHeight ? '' : RESIZE_SCRIPT;
  }

  /** @param {import('./embed-static.js').Charts} charts */
  async #fallback(charts = () => '', isLive = this.hasData) {
    return this.fixedHeight
      ? captionedFallback(this.#stage, this.link, this.attributes, this.full ?? '', isLive)
      : panelFallback(this.#stage, 'compact' in this.attributes, charts);
  }
}
