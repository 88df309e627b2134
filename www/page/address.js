// The address bar and the history of the page: the link of what is shown stands in the fragment, and Back undoes a step.
//
// A step of its own (a preset, a panel, reset) makes an entry, and so does the first change after the hand has rested; the
// changes that follow it closely replace that entry, so that a hand that scrubs through a hundred values makes one.

import { forAddress } from '../base/imported.js';
import { toFragment } from '../base/link.js';
import { Kept } from './kept.js';
import { leaveForReload, takeAfterReload } from './reload.js';
import { savedKeys } from './saved.js';
import { Withheld, idsIn } from './withheld.js';

/** @typedef {import('../co-partition.js').CoPartition} CoPartition */

/** The address follows once the hand rests: browsers take only so many changes of it, and each takes its time. */
const REST = 250;
/** After so many milliseconds a change is no longer part of the one before. */
const SETTLED = 1000;
const EMPTY = 'v1:';
/** Another panel, or all at once by a preset or reset. */
const STEPS = ['panel', 'link'];

/**
 * @typedef {object} Due What the address does not say yet.
 * @property {boolean} push whether it is an entry of its own
 * @property {string} link
 * @property {string} inAddress the link without its imported data
 * @property {string | null} id of what the link cannot hold
 */
/** `copartition` is that id, and `fields` are there if the address lacks some. @typedef {{copartition: string | null, fields?: import('./withheld.js').Fields}} State */
/** @typedef {{push: boolean, address: string, state: State}} Entry */
/** @typedef {{length: number, beside: boolean, kept: boolean}} Shown how long the fragment is, whether there is data beside it, and whether that is kept */

/** Identifies the history entry that is shown. */
const currentEntry = () => `${location.hash} ${JSON.stringify(history.state)}`;

/** @param {Entry} entry */
const enter = ({ push, address, state }) => history[push ? 'pushState' : 'replaceState'](state, '', address);

export class Address {
  #element;
  #onShown;
  #kept = new Kept();
  #withheld = new Withheld();
  /** The link that the address was opened with. */
  #opened = '';
  /** @type {Due | null} */
  #due = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #rest;
  #changed = -Infinity;
  #wasStep = false;
  /** the entry that is shown, as the browser has it */
  #entry = '';
  /** and the link and the data that it stands for */
  #said = '';

  /** @param {CoPartition} element @param {(shown: Shown) => void} onShown */
  constructor(element, onShown) {
    this.#element = element;
    this.#onShown = onShown;
    element.addEventListener('cp-change', (event) => this.#change(event.detail));
    // An address that was typed tells of itself by one or both; Back to the same address with other data by the first.
    for (const event of ['popstate', 'hashchange']) addEventListener(event, () => this.arrive());
    addEventListener('pagehide', () => {
      // A reload has already taken the address.
      if (this.#due) leaveForReload(this.#entry, this.#entryFor(this.#due));
      this.#write();
    });
  }

  /** Shows what the address says. Resolves when the element has it. */
  async arrive() {
    const isFirst = this.#entry === '';
    const unwritten = isFirst && takeAfterReload(currentEntry());
    if (unwritten) enter(unwritten);
    const entry = currentEntry();
    if (entry === this.#entry) return;
    this.#entry = entry;
    this.#forget();
    /** @type {State} */
    const { copartition: id = null, fields } = history.state ?? {};
    const fragment = location.hash.slice(1);
    const whole = fields && this.#withheld.join(fields);
    // A page that the CLI has saved has its scenario in the element.
    const saved = fragment === '' && !history.state ? this.#element.getAttribute('link') : null;
    const beside = saved ? savedKeys() : id === null || whole === null ? null : this.#kept.find(id);
    if (!isFirst || history.state || fragment !== '' || saved) await this.#element.restore(whole ?? saved ?? fragment, beside);
    this.#opened = fragment === '' || fields ? '' : this.#element.link;
    // The name of a preset is its link once the engine has read it.
    if (/^[a-z]/.test(fragment) && !/^v\d/.test(fragment)) await this.#element.settled;
    if (this.#entry !== entry) return;
    this.#said = `${this.#element.link} ${id}`;
    // As long as the link that is copied, which may be shorter than the one that was opened.
    const { length } = await this.#element.shareLink();
    if (this.#entry === entry) this.#onShown({ length, beside: Boolean(whole) || (!saved && (await beside) !== null), kept: true });
  }

  #forget() {
    clearTimeout(this.#rest);
    this.#due = null;
    this.#changed = -Infinity;
  }

  /** @param {import('../events.js').ChangeDetail} detail */
  #change({ link, fields }) {
    const step = fields.some((field) => STEPS.includes(field));
    const { beside } = this.#element;
    const id = beside && this.#kept.idOf(beside);
    // What was typed and could not be taken changes no link.
    if (this.#due === null && `${link} ${id}` === this.#said) return;
    const now = performance.now();
    // Playing a replay updates the address, and adds no entries.
    const isSeek = fields.every((field) => field === 'records.step');
    const isNew = !isSeek && (step || this.#wasStep || now - this.#changed > SETTLED);
    this.#changed = now;
    this.#wasStep = step;
    if (isNew) this.#write();
    clearTimeout(this.#rest);
    this.#due = { push: isNew || this.#due?.push === true, link, inAddress: forAddress(link, this.#opened), id };
    this.#rest = setTimeout(() => this.#settle(), step ? 0 : REST);
  }

  async #settle() {
    const due = this.#due;
    if (!due) return;
    const fragment = await toFragment(due.inAddress);
    if (this.#due !== due) return;
    const kept = await this.#write(fragment);
    const { length } = due.inAddress === due.link ? fragment : await toFragment(due.link);
    if (this.#said === `${due.link} ${due.id}`) this.#onShown({ length, beside: due.id !== null || due.inAddress !== due.link, kept });
  }

  /** Without time to compress it, the link is readable whatever its length. @param {Due} due @param {string} [fragment] @returns {Entry} */
  #entryFor({ push, link, inAddress, id }, fragment) {
    const address = link === EMPTY ? location.pathname + location.search : `#${fragment ?? inAddress}`;
    return { push, address, state: { copartition: id, ...(inAddress !== link && { fields: this.#withheld.split(link, inAddress) }) } };
  }

  /** Writes what is due now. Resolves to whether a reload will find what the address lacks. @param {string} [fragment] */
  async #write(fragment) {
    const due = this.#due;
    if (!due) return true;
    clearTimeout(this.#rest);
    const entry = this.#entryFor(due, fragment);
    const { copartition: id, fields = [] } = entry.state;
    const spared = [id ?? '', ...idsIn(fields)];
    const hasFields = this.#withheld.store(fields, spared);
    try {
      enter(entry);
    } catch {
      // Too many changes in a short time for this browser: once more when it has calmed down.
      this.#rest = setTimeout(() => this.#settle(), SETTLED);
      return hasFields;
    }
    this.#due = null;
    this.#entry = currentEntry();
    this.#said = `${due.link} ${id}`;
    return (id === null || (await this.#kept.store(id, spared))) && hasFields;
  }
}
