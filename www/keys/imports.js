// The entry point for all pasted text, drops and files. The importer, its views and its messages load with the first of them.

import { fromFragment } from '../base/link.js';
import { siteOf } from '../share/address.js';
import { el, patch } from '../ui/dom.js';
import { firstWarning, notesLine, warningLine } from './diagnostics.js';
import { mayBeFigure, pastedFigure, textOf } from './pasted-figure.js';
import { DataReader } from './reader.js';
import { areKeys } from './typed.js';

/** @typedef {import('./importer.js').Importer} Importer */

export class Imports {
  #actions;
  #signal;
  /** @type {import('./import-status.js').ImportStatus | null} */
  #status = null;
  /** @type {import('../element/now.js').Now | null} */
  #now = null;
  /** Counts the calls of `clear`, which cancels the requests that are still waiting. */
  #turn = 0;
  /** The last paste that has not been applied yet. @type {Promise<void> | null} */
  #pasting = null;
  reader = new DataReader();
  /** Below the input: the progress, or a failure while there is no answer to show it beside. */
  summary = el('section', { class: 'datain', hidden: true, role: 'group' });
  /** The file's name, which opens the import view. */
  source = el('p', { class: 'source' });
  warnings = el('div', { class: 'inputwarnings', role: 'status' });
  review = el('section', { class: 'import', hidden: true, tabindex: -1 });
  unrecognised = el('section', { class: 'unrecognised', hidden: true, tabindex: -1 });
  /** Called when the import changes without a new report. */
  onChange = () => {};

  /** @param {import('../element/actions.js').Actions} actions @param {AbortSignal} signal */
  constructor(actions, signal) {
    this.#actions = actions;
    this.#signal = signal;
    signal.addEventListener('abort', () => this.reader.close());
  }

  /** `undefined` until the first import. */
  get importer() {
    return this.#status?.importer;
  }

  /** Rejects if a file cannot be loaded; the next call tries again. */
  async #load() {
    if (this.#status) return this.#status.importer;
    // The worker compiles its module while the importer loads.
    this.reader.start();
    const loading = Promise.all([import('./import-status.js'), this.#actions.loadAllWords()]);
    // If the network is down, the next call tries the worker again too.
    loading.catch(() => this.reader.close());
    const [{ ImportStatus }] = await this.#actions.pending(loading);
    this.#status ??= new ImportStatus(this, this.#actions, this.#signal);
    if (this.#now) this.#status.update(this.#now);
    return this.#status.importer;
  }

  /** Uses the importer once it has loaded, or says that it has not. @param {(importer: Importer) => unknown} use */
  async run(use) {
    const turn = this.#turn;
    const importer = this.importer ?? (await this.#load().catch(() => null));
    if (turn !== this.#turn) return;
    if (importer) await use(importer);
    else this.#showFailure(this.#now?.words.text('data.failed'));
  }

  /** @param {string} [text] */
  #showFailure(text) {
    this.summary.hidden = !text;
    for (const part of [this.summary, this.warnings]) patch(part, text ? [el('p', { class: 'failure' }, text)] : []);
  }

  /** Starts the reader while the user looks for a file. A failure is reported when the file arrives. */
  warmUp() {
    this.detect('').catch(() => {});
  }

  /** Tells tool output from keys, without importing either. @param {string} text */
  async detect(text) {
    await this.#load();
    return this.#actions.pending(this.reader.detect(text));
  }

  /** Whether a text is keys. If the reader cannot be loaded, it is not taken for any. @param {string} text */
  isKeys(text) {
    return this.detect(text).then(areKeys, () => false);
  }

  /** The link or figure that a text is, if any. @param {string} text */
  figureIn(text) {
    const { presets, full } = this.#actions;
    return pastedFigure(text, { presets: presets().map(({ id }) => id), site: siteOf(full()) });
  }

  /** Opens a link or figure, and imports anything else. @param {Parameters<Importer['receive']>} input */
  async receive(...input) {
    const [source] = input;
    const text = typeof source === 'string' ? source : mayBeFigure(source) && (await textOf(source));
    const pasted = text && this.figureIn(text);
    if (!pasted && typeof source !== 'string') return this.run((importer) => importer.receive(...input));
    if (!pasted) return this.#enqueue(() => this.run((importer) => importer.receive(...input)));
    this.clear();
    const turn = this.#turn;
    const unpacked = await this.#actions.pending(fromFragment(pasted.link));
    if (turn === this.#turn) this.#actions.openPasted(unpacked, pasted.figure);
  }

  /** Reads a paste after the one before it, which a new read would cancel. @param {() => Promise<void>} read */
  async #enqueue(read) {
    const turn = this.#turn;
    const resume = async () => {
      if (turn !== this.#turn || this.#signal.aborted) return;
      // How a paste is read depends on the report of the previous one.
      this.#actions.current();
      await read();
    };
    const pasting = (this.#pasting = this.#actions.pending(this.#pasting?.then(resume, resume) ?? read()));
    await pasting;
    if (this.#pasting === pasting) this.#pasting = null;
  }

  /** Stops reading and forgets the source. The scenario keeps its keys. */
  clear() {
    this.#turn += 1;
    if (this.importer) this.importer.clear();
    else this.#showFailure();
  }

  /** @param {import('../element/now.js').Now} now */
  update(now) {
    this.#now = now;
    if (this.#status) this.#status.update(now);
    else if (this.summary.hidden) this.showEarlier();
  }

  /** After a reload or an undo, the file's bytes are gone, but the scenario has its name and diagnostics. */
  showEarlier() {
    if (!this.#now) return;
    const { state, report, words } = this.#now;
    const file = state.scenario.file ?? { name: '', column: '', notes: [], warnings: [] };
    const text = file.name && words.text('page.reopenFile', { name: file.name });
    patch(this.source, text ? [el('span', { class: 'earlier-file', title: text }, text)] : []);
    const warning = firstWarning(
      file,
      report.load.candidates !== undefined || file.column !== report.settings.columns[0],
    );
    patch(this.warnings, [...notesLine(file.notes, words), ...(warning ? [warningLine(warning, words)] : [])]);
  }
}
