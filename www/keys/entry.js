// The one input: a key to find or add, a paste, or a file.

import { hasField } from '../base/fields.js';
import { isBare, prefixesOf } from '../base/prefixes.js';
import { IssueText } from '../ui/controls.js';
import { el, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { addRow, isDescribed } from './describe.js';
import { FEW, totalOf } from './listing.js';
import { Offer } from './offer.js';
import { columnsOf } from './places.js';
import { PlaceCells, placeTexts } from './row.js';
import { isKeys, listedKeys, needsClassifying } from './typed.js';
import { acceptUndo } from './undo.js';

/** @typedef {import('../element/now.js').Now} Now */
/** What takes any text other than a key. @typedef {Pick<import('./imports.js').Imports, 'summary' | 'importer' | 'receive' | 'run' | 'warmUp' | 'update'> & {detect: import('./typed.js').Detect}} Receiver */

/** Below this width in pixels, the input has the shorter placeholder. */
const NARROW = 240;

/** Whether pasted text is more than one typed key: several lines, JSON, or a list. @param {string} text */
export const isImport = (text) => /[\r\n]|^(\{\s*"|\[\s*["'{])|^[^",\t]*([,\t][^",\t]*){2}/.test(text.trim());

/** Whether the keys are a table with named columns, whose text is CSV. @param {Now['report'] | null} report */
export const isTable = (report) => report?.settings.columns.some((column) => column !== '') ?? false;

/** Whether a line is a whole Redis key, and not an id for key patterns. Patterns that the user wrote take any id. @param {string} line @param {Now['report']} report */
const isCompleteKey = (line, { settings, link }) =>
  settings.panel === 'redis' &&
  /[:/|{]/.test(line) &&
  (settings.exampleKeys || !hasField(link, ['redis.a', 'redis.b']));

export class Entry {
  #actions;
  #hint = el('span');
  /** On a phone, the keyboard covers the chart. */
  #partitions = el('span', { class: 'draft-places', 'aria-hidden': 'true' });
  #places = new PlaceCells(this.#partitions);
  #choose;
  #split;
  #offer;
  #issue = new IssueText();
  /** What the list last found. @type {import('./listing.js').Listing | null} */
  #listing = null;
  /** The pattern whose count takes the focus once it is listed. */
  awaitedPattern = '';
  /** @type {Now | null} */
  #now = null;
  #isStart = false;
  #isNarrow = false;
  /** Whether the text is an unknown key, which is shown where it would go. */
  hasDraft = false;
  #file = el('input', { type: 'file', class: 'hidden', tabindex: -1, 'aria-hidden': 'true' });
  /** The topic that the file being chosen is for. @type {string | undefined} */
  #topic;
  input = el('input', {
    type: 'text',
    class: 'add',
    autocomplete: 'off',
    autocapitalize: 'off',
    spellcheck: 'false',
    'data-field': 'add',
  });

  /** @param {import('../element/controller.js').Context} context @param {HTMLElement} frame where Ctrl+Z is accepted @param {Receiver} imports */
  constructor({ actions, signal }, frame, imports) {
    this.#actions = actions;
    this.imports = imports;
    this.#choose = button('link', 'file', () => this.chooseFile(), signal);
    this.#split = button('plain', 'split', () => this.#splitList(), signal);
    const type = (/** @type {string} */ text) => {
      this.input.value = text;
      this.input.focus();
      this.#draft();
    };
    this.#offer = new Offer({ accept: (pattern) => this.addMany(pattern), type }, signal);
    setAttribute(this.input, 'aria-describedby', this.#issue.element.id);
    const form = el(
      'form',
      { class: 'addform' },
      this.input,
      this.#partitions,
      el('p', {}, this.#hint, this.#choose),
      ...this.#offer.elements,
      this.#file,
    );
    this.element = el('div', { class: 'entry' }, form, this.#issue.element, this.#split, imports.summary);

    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      if (this.input.value !== '') this.enter(this.input.value);
    };
    const escape = (/** @type {KeyboardEvent} */ { key, isComposing }) => {
      if (key !== 'Escape' || isComposing) return;
      if (this.input.value === '') actions.deselect();
      else this.clear();
    };
    const resized = new ResizeObserver(([{ contentRect }]) => {
      this.#isNarrow = contentRect.width < NARROW;
      this.#showPlaceholder();
    });
    resized.observe(this.input);
    signal.addEventListener('abort', () => resized.disconnect());
    const paste = (/** @type {ClipboardEvent} */ event) => {
      const text = event.clipboardData?.getData('text/plain') ?? '';
      if (!isImport(text)) return;
      event.preventDefault();
      // Lines cannot be appended to a table with named columns.
      imports.receive(text, isTable(actions.report()) && !actions.isExample() ? {} : { into: 'list' });
    };
    const openFile = () => {
      const [file] = this.#file.files ?? [];
      if (file) imports.receive(file, { topic: this.#topic });
      this.#file.value = '';
    };
    form.addEventListener('submit', submit, { signal });
    this.input.addEventListener('input', () => this.#draft(), { signal });
    // A sandboxed iframe submits no form.
    this.input.addEventListener('keydown', (event) => event.key === 'Enter' && !event.isComposing && submit(event), {
      signal,
    });
    this.input.addEventListener('keydown', escape, { signal });
    this.input.addEventListener('paste', paste, { signal });
    this.#file.addEventListener('change', openFile, { signal });
    acceptUndo(this.input, frame, actions, signal);
  }

  /** Whether a typed key can join the keys: a generated table or an example without keys has no place for it. @param {Now['report']} report */
  #canJoin = (report, line = this.input.value) =>
    !isCompleteKey(line, report) && !isTable(report) && !report.keys.counted && report.keys.distinct > 0;

  /** The text as a pattern or a key with its share, perhaps malformed; `null` for any other text. */
  get #description() {
    const line = this.input.value === '' ? null : this.#actions.parseLine(this.input.value);
    return line && (line.kind !== 'key' || typeof line.share === 'number') ? line : null;
  }

  /** @returns {import('./listing.js').Search} */
  get search() {
    const [description, report] = [this.#description, this.#actions.report()];
    const text = description ? (description.kind === 'key' ? description.name : '') : this.input.value;
    if (!report) return { text, isKey: false, isLookup: false };
    const current = this.imports.importer?.current;
    const isFile = isTable(report) || Boolean(current?.name && current.table?.rowsRead);
    const replacesPatterns = prefixesOf(report)
      ? !isBare(text.replace(/[-_]$/, ''))
      : isCompleteKey(text, report) && !report.settings.literalKeys;
    // The key of a table's row is only a part of it.
    const isRow = isTable(report) && text.includes(',');
    return {
      text,
      isKey: !isRow && !replacesPatterns && !report.keys.counted,
      isLookup: isFile && !this.#actions.isExample() && totalOf(report) > 0,
    };
  }

  /** Draws what is typed, and filters the list. */
  #draft() {
    const { text, isKey } = this.search;
    this.#actions.draft(isKey ? text : '');
    this.#showIssue('');
    // The list follows only if the searched text has changed.
    if (this.#listing?.search === text && this.#now) this.showListing(this.#listing, this.#now);
  }

  /** @param {string} issue why the text was not added */
  #showIssue(issue) {
    this.#issue.update(issue);
    setAttribute(this.input, 'aria-invalid', issue ? 'true' : null);
    if (issue) this.#actions.announce(issue);
  }

  /** Adds a pattern or a key with its share, and clears the typed text; `false` if it is refused. @param {string} line @param {string} typed */
  #describe(line, typed) {
    const { report } = this.#actions.current();
    const parsed = this.#actions.parseLine(line);
    const further = isCompleteKey(line, report) ? ['redis.keys=literal'] : [];
    const issue = parsed?.kind === 'invalid' ? parsed.issue : addRow(this.#actions, line, further);
    if (!issue && this.input.value === typed) this.clear();
    this.#showIssue(issue);
    return !issue;
  }

  /** Adds a suggested pattern, whose count the user types next. @param {string} pattern */
  addMany(pattern) {
    const isOffered = pattern === this.#like;
    // The button goes away.
    this.input.focus();
    if (this.#describe(pattern, isOffered ? this.input.value : '')) this.awaitedPattern = pattern;
  }

  /** A pattern like the key that is being typed; empty if there is none to offer. */
  get #like() {
    const [text, report] = [this.input.value, this.#actions.report()];
    if (text === '' || !report || this.#description || needsClassifying(text) || this.#listed.length > 0) return '';
    const takesPatterns = !isTable(report) && !report.keys.counted && report.settings.workload === '';
    const isSearch = this.search.isLookup || (totalOf(report) > FEW && Boolean(this.#listing?.length));
    return (takesPatterns || this.#actions.isExample()) && !isSearch ? (this.#actions.parseLine(text)?.like ?? '') : '';
  }

  /** Pins a known key. An unknown one is added, or only looked up if the keys are a file's. @param {string} text */
  enter(text) {
    if (this.#description) return void this.#submit(text, () => this.#describe(text, text));
    const { report } = this.#actions.current();
    const found = this.#actions.keys({ text, selection: '', first: [], from: 0, to: 0, columns: text.length });
    const known = found?.known ?? null;
    if (known !== null) {
      this.#actions.keepPinned(`key:${known}`);
      // Among many keys, the filter keeps the pinned one in sight.
      if (totalOf(report) <= FEW) this.clear();
      else this.#actions.draft('');
    } else if (this.search.isLookup) {
      const lookUp = () => this.#announceUnknown(text, found?.draft ?? null);
      if (found?.length) lookUp();
      else this.#submit(text, lookUp);
    } else {
      this.#submit(text, () => this.#add(text));
      this.clear();
    }
    // The next key replaces what stays.
    this.input.select();
  }

  /** @param {string} key @param {import('../pkg/copartition.js').ListedKey | null} draft */
  #announceUnknown(key, draft) {
    const now = this.#now;
    if (!now) return;
    const places = draft && this.search.isKey ? placeTexts(draft, columnsOf(now), now).join(', ') : '';
    const { words } = now;
    this.#actions.announce(
      `${words.text('list.unknown', { key })} ${places && words.text('list.wouldGo', { places })}`,
    );
  }

  /** Adds the key that Enter only looks up. */
  addTyped() {
    const line = this.input.value;
    this.#submit(line, () => this.#add(line));
    this.clear();
    this.input.focus();
  }

  clear() {
    this.input.value = '';
    this.#draft();
  }

  /** The keys of a list that is being typed, or was just added as one key. */
  get #listed() {
    if (!this.#now || isTable(this.#now.report) || this.#description) return [];
    const [newest = ''] = this.#now.report.settings.workload ? [] : this.#now.state.scenario.typed;
    return listedKeys(this.input.value || newest);
  }

  #splitList() {
    const lines = this.#listed;
    if (this.input.value !== '') this.#add(this.input.value);
    this.#actions.send({ type: 'split', lines, keys: this.#actions.text() }, 'rows');
    this.clear();
    this.input.focus();
  }

  /** Text other than a key is imported as if it had been pasted. @param {string} line @param {() => void} onKey */
  async #submit(line, onKey) {
    const { imports } = this;
    const isUnclear = needsClassifying(line) && listedKeys(line).length === 0;
    if (!isUnclear || (await isKeys(line, (text) => imports.detect(text)))) return onKey();
    if (this.input.value === line) this.clear();
    imports.receive(line);
  }

  /** @param {string} line */
  #add(line) {
    const { send, current, isExample, text, keepCommandKeys } = this.#actions;
    const { report } = current();
    keepCommandKeys();
    if (isExample() && !this.#canJoin(report, line)) {
      send({ type: 'adopt' }, 'rows');
      send({ type: 'add', line, keys: text() }, 'rows');
    } else if (isTable(report)) this.imports.run((importer) => importer.append(line, report.settings.columns));
    else {
      if (isCompleteKey(line, report) && !report.settings.literalKeys) this.#actions.edit('redis.keys', 'literal');
      send({ type: 'add', line, keys: text() }, 'rows');
    }
  }

  /** Opens the file dialog. @param {string} [topic] the topic that the file's records belong to */
  chooseFile(topic) {
    this.#topic = topic;
    this.#file.click();
    this.imports.warmUp();
  }

  /** @param {Now} now @param {boolean} isStart */
  update(now, isStart) {
    const { words } = now;
    [this.#now, this.#isStart] = [now, isStart];
    setText(this.#choose, words.text('data.file'));
    setAttribute(this.input, 'aria-label', words.text(now.controls === 'playground' ? 'playground.input' : 'keys.add'));
    this.#showPlaceholder();
    this.imports.update(now);
  }

  #showPlaceholder() {
    if (!this.#now) return;
    const { report, words, controls } = this.#now;
    if (controls === 'playground') return setAttribute(this.input, 'placeholder', words.text('playground.input'));
    const find = this.#isNarrow ? 'page.input.short' : 'page.input.find';
    // A phone's header has no room to say what the page is for.
    const add = this.#isNarrow ? 'page.input.purpose' : 'page.input';
    const usual = totalOf(report) > FEW ? find : add;
    // A phone has no room for the hints below the input.
    const hint = totalOf(report) === 0 ? 'page.input.pattern' : isDescribed(report) ? 'page.hint.busy' : usual;
    const showsHint = report.settings.panel === 'load' && this.#isNarrow && !this.#isStart;
    setAttribute(this.input, 'placeholder', words.text(showsHint ? hint : usual));
  }

  /** What Enter does. @param {import('./listing.js').Listing} listing @param {Now} now */
  #hintId({ known, draft, total }, { state, report }) {
    const { text, isLookup } = this.search;
    if (this.#isStart) return 'page.hint.start';
    const kind = this.#description?.kind;
    if (kind === 'invalid') return 'page.hint.own';
    if (kind && state.scenario.example) return 'page.hint.replace';
    if (kind) return kind === 'key' ? 'page.hint.share' : 'page.hint.pattern';
    if (text === '' && isDescribed(report)) return 'page.hint.busy';
    if (known !== null) return known === report.settings.pin ? 'page.hint.pinned' : 'page.hint.pin';
    if (text === '' && (isLookup || (total > FEW && !state.scenario.example))) return 'page.hint.search';
    if (isLookup) return 'page.hint.unknown';
    if (state.scenario.example) return this.#canJoin(report) ? 'page.hint.example' : 'page.hint.new';
    return draft ? 'page.hint.enter' : 'page.hint.own';
  }

  /** Says what the list has found for the text. @param {import('./listing.js').Listing} listing @param {Now} now */
  showListing(listing, now) {
    const [{ draft, known, text, total }, { words }] = [listing, now];
    [this.#listing, this.hasDraft] = [listing, draft !== null];
    const [like, { example, typed }] = [this.#like, now.state.scenario];
    const hasHelp = example ? typed.length > 0 : !this.#isStart && !this.search.isLookup && !now.report.observed;
    this.#offer.update(like, hasHelp, words);
    // Tab goes from the input to the offer.
    this.#choose.hidden = like !== '' || now.controls === 'playground';
    setText(this.#hint, words.text(this.#hintId(listing, now), { n: total }));
    const key = known !== null && text ? listing.rows(0, 1)[0] : draft;
    this.#places.update(key ?? null, columnsOf(now), now);
    const n = this.#listed.length;
    this.#split.hidden = n === 0;
    setText(this.#split, words.text('page.split', { n }));
  }
}
