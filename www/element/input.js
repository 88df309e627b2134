// What an element was given and what was typed since: its attributes, its link, rows that take the place of the link's own, and texts that
// could not be taken as they stood.

import { linkField } from './engine.js';
import { begins, partsOf, together } from './given.js';
import { fromFragment, isPacked, readable, valueOf } from './link.js';
import { panelOfPreset } from './preset-panels.js';

/** @typedef {import('./engine.js').Report} Report */
/** @typedef {import('./engine.js').View} View */
/**
 * @typedef {object} Beside What a scenario has and its link cannot hold, each null or empty where the link does.
 * @property {Uint8Array | null} rows
 * @property {[field: string, text: string][]} texts
 */
/** @typedef {{rows: Uint8Array | null}} Data rows as typed, or a table from a file; nothing where those of the link hold */

export const EMPTY = 'v1:';
/** Attributes that stand for a field of the link, and win over it. */
export const FIELDS = ['panel', 'lang', 'theme', 'step'];

const decoder = new TextDecoder();

export class Input {
  #host;
  link = EMPTY;
  /** Another object whenever the rows may be others, even from none to none: the engine may have kept some of a long link. @type {Data} */
  data = { rows: null };
  /** What was typed and could not be taken as it stood, by field. @type {Map<string, string>} */
  drafts = new Map();
  /** What was wrong with the outer form of the link. @type {import('./link.js').Found['issue']} */
  linkIssue = null;
  /** A link that is being unpacked. @type {Promise<void> | null} */
  coming = null;
  /** @type {import('./engine.js').Choices['presets']} */
  presets = [];
  /** whether the engine has answered with a link of its own, which no preset takes the place of */
  #isRead = false;
  /** the rows that a draw has taken the place of @type {Uint8Array | null} */
  #aside = null;

  /** @param {HTMLElement} host */
  constructor(host) {
    this.#host = host;
  }

  /**
   * Takes a link with what it could not hold. What must be unpacked first is taken when it is ready, unless another link came meanwhile.
   * @param {string} link
   * @param {Beside | null | Promise<Beside | null>} beside
   * @param {() => void} taken
   * @returns {Promise<void>}
   */
  restore(link, beside, taken) {
    const take = (/** @type {import('./link.js').Found} */ { text, issue }, /** @type {Beside | null} */ beside) => {
      this.coming = null;
      this.linkIssue = issue;
      this.take(text, beside);
      taken();
    };
    if (!isPacked(link) && !(beside instanceof Promise)) {
      take({ text: readable(link), issue: null }, beside);
      return Promise.resolve();
    }
    /** @type {Promise<void>} */
    const coming = Promise.all([fromFragment(link), beside]).then(([found, beside]) => {
      if (this.coming === coming) take(found, beside);
    });
    this.coming = coming;
    return coming;
  }

  /** @param {string} link as the engine reads it @param {Beside | null} beside */
  take(link, beside) {
    this.link = link || EMPTY;
    this.#isRead = false;
    this.data = { rows: beside?.rows ?? null };
    this.#aside = null;
    this.drafts = new Map(beside?.texts);
  }

  /** Rows, or those of the link, take the place of those there were, and of what was drawn. @param {Uint8Array | null} rows @param {Report | null} report */
  replace(rows, report) {
    const [seenA, seenB, , ...others] = partsOf(this.data.rows);
    this.data = { rows: together([seenA, seenB, rows, ...others]) };
    if (report?.settings.workload !== '') this.drafts.set('workload', '');
  }

  /** Where the records of a topic stand, as the reader of files says it. @param {'a' | 'b'} side @param {Uint8Array | null} seen */
  see(side, seen) {
    const [seenA, seenB, rows, ...others] = partsOf(this.data.rows);
    this.data = { rows: together(side === 'a' ? [seen, seenB, rows, ...others] : [seenA, seen, rows, ...others]) };
  }

  /** Takes a link whose topics are in a new order; their records follow them. @param {string} link @param {number[]} order the old position of each topic */
  rearrange(link, order) {
    const [seenA, seenB, rows, ...others] = partsOf(this.data.rows);
    const seen = [seenA, seenB, ...others];
    const [a, b = null, ...rest] = order.map((index) => seen[index] ?? null);
    if (seen.some(Boolean)) this.data = { rows: together([a, b, rows, ...rest]) };
    this.link = link;
    for (const field of this.drafts.keys()) if (/^(a|b|t\d+)(\.|$)/.test(field)) this.drafts.delete(field);
  }

  /**
   * What is drawn takes the place of rows; they are kept aside, and come back when nothing is drawn any more.
   * @param {boolean} draws
   * @param {Report | null} report
   * @param {View | null} view
   */
  drawInstead(draws, report, view) {
    if (draws === (report?.settings.workload !== '')) return;
    const named = report?.settings.columns.some((column) => column !== '');
    const rows = this.data.rows ?? (named ? null : view?.rows() ?? null);
    this.data = { rows: draws ? null : this.#aside };
    this.#aside = draws ? rows : null;
  }

  /** The rows as text, as they were typed if they were. @param {View | null} view */
  text(view) {
    const rows = partsOf(this.data.rows)[2];
    const typed = rows && !begins(rows, TABLE) ? rows : view?.rows();
    return decoder.decode(typed ?? new Uint8Array());
  }

  /**
   * What the link cannot hold; the same bytes as long as the rows are the same.
   * @param {Report} report
   * @param {View | null} view
   * @returns {Beside | null}
   */
  beside(report, view) {
    // Rows that came in a link longer than a link is written: as text, unless they have columns, whose text is not as it is typed.
    // Of a link that was set since then the report knows nothing yet.
    const isOfLink = report.link === this.link;
    if (isOfLink && !report.linkComplete && this.data.rows === null && report.settings.columns.every((column) => column === '')) this.data = { rows: view?.rows() ?? null };
    const rows = report.linkComplete ? null : this.data.rows;
    const texts = report.issues.filter(({ code }) => code === 'not-in-link').map(({ field }) => /** @type {[string, string]} */ ([field, this.drafts.get(field) ?? '']));
    return rows === null && texts.length === 0 ? null : { rows, texts };
  }

  /** The link, or that of the preset where none was given. */
  get #given() {
    const preset = this.#host.getAttribute('preset');
    return (!this.#isRead && this.link === EMPTY && this.presets.find(({ id }) => id === preset)?.link) || this.link;
  }

  /** The panel that is likely to be shown; what this gets wrong is mended once the engine has read the link. */
  get panel() {
    const preset = !this.#isRead && this.link === EMPTY ? this.#host.getAttribute('preset') : this.link;
    return this.#host.getAttribute('panel') ?? (valueOf(this.#given, 'panel') || panelOfPreset(preset ?? ''));
  }

  /** The lesson that takes the figure's place, by its name; empty where there is none. */
  get lesson() {
    return valueOf(this.link, 'lesson') || (this.#host.getAttribute('lesson') ?? '');
  }

  /** The language that is asked for, or else that of the page around. */
  get language() {
    const asked = this.#host.getAttribute('lang') ?? (valueOf(this.#given, 'lang') || this.#host.closest('[lang]')?.getAttribute('lang'));
    return asked?.toLowerCase().startsWith('id') ? 'id' : 'en';
  }

  /** What is asked of the engine: the link, the attributes that hold over it, and all that was typed since. */
  get asked() {
    const set = FIELDS.flatMap((name) => {
      const value = this.#host.getAttribute(name);
      return value === null ? [] : [linkField(name, name === 'lang' ? this.language : value)];
    });
    return [this.#given, ...set, ...[...this.drafts].map(([field, text]) => linkField(field, text))].join('&');
  }

  /** The engine has answered: what it could take is in its link now. @param {string} asked @param {Report} report */
  settle(asked, report) {
    this.link = report.link;
    this.#isRead = true;
    // Texts that are too long for the link are kept beside it.
    for (const { field, code } of report.issues) if (code === 'not-in-link' && !this.drafts.has(field)) this.drafts.set(field, valueOf(asked, field));
    for (const field of this.drafts.keys()) if (!report.issues.some((issue) => issue.field === field)) this.drafts.delete(field);
  }
}

/** How a table from the reader of files begins, and no typed lines do. */
const TABLE = 'CPT1';
