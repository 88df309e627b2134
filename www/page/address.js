// The page's history. An entry's address has the link without its imported data, and its state names the whole scenario in the tab's storage.
//
// A preset, a panel or a reset adds an entry, and so does the first change after a pause. Changes in quick succession share one entry.

import { forAddress } from '../base/imported.js';
import { linkable, toFragment } from '../base/link.js';
import { EMPTY } from '../state/scenario.js';
import { leaveForReload, takeAfterReload } from './reload.js';
import { savedKeys } from './saved.js';
import { TabStorage, newId } from './tab-storage.js';

/** @typedef {import('../co-partition.js').CoPartition} CoPartition */
/** @typedef {import('../state/scenario.js').Snapshot} Snapshot */
/**
 * @typedef {object} State A history entry's.
 * @property {string} scenario its id in the tab's storage
 * @property {boolean} isPartial whether the address lacks a part of the scenario
 * @property {boolean} isLinkComplete whether the stored link has all keys
 */
/** @typedef {{push: boolean, address: string, state: State}} Entry */
/** @typedef {{push: boolean, inAddress: string, state: State, snapshot: Snapshot}} Due A change that the address does not have yet. */
/** @typedef {{length: number, isPartial: boolean, isStored: boolean}} Shown `length` is that of the link that Share copies. */

/** The address is updated after a pause of this many milliseconds, since browsers limit the rate of updates. */
const REST = 250;
/** After this many milliseconds, a change gets an entry of its own. */
const SETTLED = 1000;
/** The fields of `cp-change` that always get an entry of their own. */
const STEPS = ['panel', 'link'];

/** Identifies the history entry that is shown. */
const currentEntry = () => `${location.hash} ${JSON.stringify(history.state)}`;

/** `null` for an address that was opened from outside. @returns {State | null} */
const currentState = () => (history.state?.scenario ? history.state : null);

/** @param {Entry} entry */
const enter = ({ push, address, state }) => history[push ? 'pushState' : 'replaceState'](state, '', address);

/** Without time to compress it, the link is readable whatever its length. @param {Due} due @returns {Entry} */
function entryFor({ push, inAddress, state }, fragment = inAddress) {
  return { push, state, address: inAddress === EMPTY ? location.pathname + location.search : `#${linkable(fragment)}` };
}

/** Whether two scenarios have the same data outside their links. @param {Snapshot} one @param {Snapshot} other */
const haveSameData = (one, other) => one.data.rows === other.data.rows && `${one.overflow}` === `${other.overflow}`;

export class Address {
  #element;
  #onShown;
  #storage = new TabStorage();
  /** The link that the address was opened with. */
  #opened = '';
  /** @type {Due | null} */
  #due = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #rest;
  #changed = -Infinity;
  #wasStep = false;
  /** The entry that is shown, as `currentEntry` identifies it. */
  #entry = '';
  /** That entry's scenario; `null` while it is being opened. @type {Snapshot | null} */
  #snapshot = null;
  /** @type {Shown} */
  #shown = { length: 0, isPartial: false, isStored: true };

  /** @param {CoPartition} element @param {(shown: Shown) => void} onShown */
  constructor(element, onShown) {
    this.#element = element;
    this.#onShown = onShown;
    element.addEventListener('cp-change', (event) => this.#change(event.detail));
    element.addEventListener('cp-render', () => this.#amend());
    // An edited address fires one or both. Back to the same address with other data fires only the first.
    for (const event of ['popstate', 'hashchange']) addEventListener(event, () => this.arrive());
    addEventListener('beforeunload', (event) => {
      const [state, snapshot] = this.#due ? [this.#due.state, this.#due.snapshot] : [currentState(), this.#snapshot];
      if (state?.isPartial && snapshot && !this.#storage.save(state.scenario, snapshot)) event.preventDefault();
    });
    addEventListener('pagehide', () => {
      if (!this.#due) return;
      // A reload has already taken the address.
      leaveForReload(this.#entry, entryFor(this.#due));
      this.#write();
    });
  }

  /** Shows the scenario of the current entry. Resolves when the element has it. */
  async arrive() {
    const isFirst = this.#entry === '';
    const unwritten = isFirst && takeAfterReload(currentEntry());
    if (unwritten) enter(unwritten);
    if (currentEntry() === this.#entry) return;
    clearTimeout(this.#rest);
    [this.#due, this.#snapshot, this.#changed] = [null, null, -Infinity];
    const fragment = location.hash.slice(1);
    const { link, rest } = this.#scenarioOf(fragment);
    const entry = (this.#entry = currentEntry());
    if (!isFirst || link !== '') await this.#element.restore(link, rest);
    const isPartial = currentState()?.isPartial ?? false;
    this.#opened = fragment === '' || isPartial ? '' : this.#element.link;
    // The name of a preset is its link once the engine has read it.
    if (/^[a-z]/.test(link) && !/^v\d/.test(link)) await this.#element.settled;
    if (this.#entry !== entry) return;
    this.#snapshot = { ...this.#element.snapshot, ...(rest instanceof Promise ? {} : rest), link: this.#element.link };
    const { length } = await this.#element.shareLink();
    if (this.#entry === entry) this.#show({ length, isPartial, isStored: this.#saveCurrent() });
  }

  /**
   * The current entry's scenario, or as much of it as is left.
   * @param {string} fragment @returns {{link: string, rest?: Partial<Snapshot> | ReturnType<typeof savedKeys>}}
   */
  #scenarioOf(fragment) {
    const state = currentState();
    if (!state) {
      // A page that the CLI has saved has its scenario in the element.
      const saved = fragment === '' && this.#element.getAttribute('link');
      return saved ? { link: saved, rest: savedKeys() } : { link: fragment };
    }
    const { snapshot, isWhole } = this.#storage.load(state.scenario) ?? {};
    if (snapshot && isWhole) return { link: snapshot.link, rest: snapshot };
    if (snapshot && state.isLinkComplete) return { link: snapshot.link, rest: { ...snapshot, issue: 'notStored' } };
    history.replaceState(null, '');
    return { link: fragment || EMPTY, rest: state.isPartial ? { issue: 'notStored' } : {} };
  }

  /** @param {import('../events.js').ChangeDetail} detail */
  #change({ link, complete, fields }) {
    const [snapshot, last] = [{ ...this.#element.snapshot, link }, this.#snapshot];
    // Text that was rejected changes no link.
    if (!this.#due && link === last?.link && (complete || haveSameData(snapshot, last))) return;
    const [now, isStep] = [performance.now(), fields.some((field) => STEPS.includes(field))];
    // Playing a replay updates the address, and adds no entries.
    const isSeek = fields.every((field) => field === 'records.step');
    const isNew = !isSeek && (isStep || this.#wasStep || now - this.#changed > SETTLED);
    [this.#changed, this.#wasStep] = [now, isStep];
    if (isNew) this.#write();
    clearTimeout(this.#rest);
    const inAddress = forAddress(link, this.#opened);
    const id = (!isNew && (this.#due?.state ?? currentState())?.scenario) || newId();
    const state = { scenario: id, isPartial: inAddress !== link || !complete, isLinkComplete: complete };
    this.#due = { push: isNew || this.#due?.push === true, inAddress, state, snapshot };
    this.#rest = setTimeout(() => this.#settle(), isStep ? 0 : REST);
  }

  /** Stores what has changed without changing the link, such as a further candidate column. */
  #amend() {
    const { snapshot } = this.#element;
    if (snapshot.link !== (this.#due?.snapshot ?? this.#snapshot)?.link) return;
    if (this.#due) {
      this.#due.snapshot = snapshot;
      return;
    }
    this.#snapshot = snapshot;
    const isStored = this.#saveCurrent();
    if (isStored !== this.#shown.isStored) this.#show({ ...this.#shown, isStored });
  }

  /** Returns whether a reload will find the current entry's scenario. */
  #saveCurrent() {
    const state = currentState();
    return !state || !this.#snapshot || this.#storage.save(state.scenario, this.#snapshot);
  }

  async #settle() {
    const due = this.#due;
    if (!due) return;
    const fragment = await toFragment(due.inAddress);
    if (this.#due !== due) return;
    const [{ link }, isStored] = [due.snapshot, this.#write(fragment)];
    this.#show({ ...this.#shown, isPartial: due.state.isPartial, isStored });
    const { length } = due.inAddress === link ? fragment : await toFragment(link);
    if (this.#snapshot?.link === link) this.#show({ ...this.#shown, length });
  }

  /** Writes the change that is due, and returns whether a reload will find its scenario. @param {string} [fragment] */
  #write(fragment) {
    const due = this.#due;
    if (!due) return true;
    clearTimeout(this.#rest);
    const isStored = this.#storage.save(due.state.scenario, due.snapshot);
    try {
      enter(entryFor(due, fragment));
      [this.#due, this.#snapshot, this.#entry] = [null, due.snapshot, currentEntry()];
    } catch {
      // The browser has limited the rate of updates.
      this.#rest = setTimeout(() => this.#settle(), SETTLED);
    }
    return isStored;
  }

  /** @param {Shown} shown */
  #show(shown) {
    this.#shown = shown;
    this.#onShown(shown);
  }
}
