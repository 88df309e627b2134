// Holds an element's state, and combines it with the attributes that the host page has set.

import { MAIN_PANELS, capabilitiesOf } from '../base/capabilities.js';
import { hasField, valueOf } from '../base/fields.js';
import { fromFragment, isPacked, readable } from '../base/link.js';
import { awaitsData } from '../base/origin.js';
import { hasColumns } from '../base/table.js';
import { together } from '../state/given.js';
import { EMPTY, fromLink, linkOf, typedKeys, withFields } from '../state/scenario.js';
import { INITIAL, active, update } from '../state/state.js';
import { panelOfPreset } from './preset-panels.js';

/** @typedef {Partial<import('../state/scenario.js').Snapshot>} Rest What a scenario has besides its link. */
/** @typedef {import('../state/scenario.js').Field} Field */
/** @typedef {import('../base/engine.js').Report} Report */
/** @typedef {import('../base/engine.js').View} View */

/** Attributes that override the link field of the same name. */
export const FIELDS = ['panel', 'lang', 'theme', 'step'];

export class Store {
  /** The link of the latest place in a lesson; empty before the first. */
  lastLesson = '';
  #host;
  state = INITIAL;
  /** @type {readonly import('../state/scenario.js').Preset[]} */
  presets = [];
  /** Resolves once a compressed link is restored. @type {Promise<void> | null} */
  restoring = null;
  /** The fields that the user changed since the last `cp-change`. @type {Set<string>} */
  changed = new Set();
  /** The link from before the user's first change, for Reset. @type {string | null} */
  untouched = null;

  /** The line that is being typed. It is drawn, but is no part of the state, so it reaches neither the link nor storage. */
  draft = '';

  /** @param {HTMLElement} host */
  constructor(host) {
    this.#host = host;
  }

  /** @param {import('../state/state.js').Action} action */
  dispatch(action) {
    this.state = update(this.state, { at: performance.now(), can: this.can, ...action });
    if (!['', 'new'].includes(valueOf(this.scenario.link, 'lesson'))) this.lastLesson = this.scenario.link;
  }

  get scenario() {
    return active(this.state);
  }

  get can() {
    return capabilitiesOf(this.#host);
  }

  get preview() {
    const { overlay } = this.state;
    return overlay?.kind === 'preview' ? overlay : null;
  }

  /**
   * Takes a link from outside. A compressed one is taken when it is ready, unless another has come by then.
   * @param {string} link @param {Rest | Promise<Rest>} rest @param {() => void} onRestored
   * @returns {Promise<void>}
   */
  restore(link, rest, onRestored) {
    const take = (/** @type {import('../base/link.js').Found} */ { text, issue }, /** @type {Rest} */ rest) => {
      this.restoring = null;
      this.dispatch({ type: 'restore', scenario: { ...fromLink(text), issue, ...rest } });
      onRestored();
    };
    if (!isPacked(link) && !(rest instanceof Promise)) {
      take({ text: readable(link), issue: null }, rest);
      return Promise.resolve();
    }
    /** @type {Promise<void>} */
    const restoring = Promise.all([fromFragment(link), rest]).then(([found, rest]) => {
      if (this.restoring === restoring) take(found, rest);
    });
    return (this.restoring = restoring);
  }

  /** The `preset` attribute, while no link takes its place. */
  get #preset() {
    const { link, example } = this.scenario;
    return example === undefined && link === EMPTY ? this.#host.getAttribute('preset') : null;
  }

  get #link() {
    return this.presets.find(({ id }) => id === this.#preset)?.link ?? this.scenario.link;
  }

  /** The panel that will probably be shown, before the engine has read the link. */
  get panel() {
    const named = this.#preset ?? this.scenario.link;
    return this.#host.getAttribute('panel') ?? (valueOf(this.#link, 'panel') || panelOfPreset(named));
  }

  /** The name of the open lesson; empty if there is none. */
  get lesson() {
    return valueOf(this.scenario.link, 'lesson') || (this.#host.getAttribute('lesson') ?? '');
  }

  /** The share that the load chart's scale must reach, if this is the figure of a lesson's step. */
  get lessonScale() {
    const scale = this.#host.getAttribute('data-lesson-scale');
    return scale === null ? null : Number(scale);
  }

  /** The requested language, or else that of the host page. */
  get language() {
    const inherited = this.#host.closest('[lang]')?.getAttribute('lang');
    const asked = this.#host.getAttribute('lang') ?? (valueOf(this.#link, 'lang') || inherited);
    return asked?.toLowerCase().startsWith('id') ? 'id' : 'en';
  }

  /** The reader's key in the figure that `key-from` names; empty if there is none. */
  get carriedKey() {
    const id = this.#host.getAttribute('key-from');
    const source = id && /** @type {Document | ShadowRoot} */ (this.#host.getRootNode()).getElementById?.(id);
    return source && 'link' in source ? valueOf(String(source.link), 'yours') : '';
  }

  /** The link that the engine evaluates, with attributes and edits. @param {Field[]} [fields] further edits */
  asked(fields = []) {
    const attributes = FIELDS.flatMap((name) => {
      const value = this.#host.getAttribute(name);
      return value === null ? [] : [/** @type {Field} */ ([name, name === 'lang' ? this.language : value])];
    });
    if (this.carriedKey !== '') attributes.push(['yours', this.carriedKey]);
    const link = linkOf(withFields({ ...this.scenario, link: this.#link }, fields), attributes);
    const lacksTab = !this.can.allPanels && !MAIN_PANELS.includes(valueOf(link, 'panel') || this.panel);
    return lacksTab ? `${link}&panel=mapping` : link;
  }

  /** The keys as text, as they were typed if they were. @param {View | null} view */
  text(view) {
    return new TextDecoder().decode(typedKeys(this.scenario) ?? view?.rows() ?? new Uint8Array());
  }

  /**
   * Copies keys and records that only the engine has, from a link too long to be written again, into the state.
   * @param {Report} report @param {View | null} view
   */
  secureData(report, view) {
    const { link, linkComplete, evidence, settings } = report;
    if (!view || linkComplete || this.scenario.data.rows) return;
    const hasRecords = Boolean(evidence.a ?? evidence.b);
    const hasKeys = hasField(link, ['data']) && !awaitsData(report);
    if (!hasRecords && !hasKeys) return;
    const records = Array.from({ length: settings.topics }, (_, topic) => view.encodedTable(topic) ?? null);
    const [a, b = null, ...others] = records;
    const rows = hasRecords || hasColumns(report) ? (view.encodedTable() ?? null) : view.rows();
    const keys = together([a, b, rows, ...others]);
    if (keys) this.dispatch({ type: 'secure', keys });
  }
}
