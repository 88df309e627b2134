// The one input: a typed key, a paste, or a file.

import { hasField } from '../base/fields.js';
import { el, patch, setAttribute, setText } from '../ui/dom.js';
import { button } from '../ui/menu.js';
import { acceptInFields } from './any-field.js';
import { acceptAnywhere } from './anywhere.js';
import { ImportStatus } from './import-status.js';
import { columnsOf } from './places.js';
import { placeCells } from './row.js';
import { isKeys, listedKeys, needsClassifying } from './typed.js';

/** @typedef {import('../element/now.js').Now} Now */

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
  #choose;
  #split;
  /** @type {Now | null} */
  #now = null;
  #isStart = false;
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

  /** @param {import('../element/controller.js').Context} context @param {HTMLElement} frame where pastes and drops are accepted */
  constructor({ actions, signal }, frame) {
    this.#actions = actions;
    const { importer, summary } = (this.status = new ImportStatus(actions, signal));
    this.#choose = button('link', 'file', () => this.chooseFile(), signal);
    this.#split = button('plain', 'split', () => this.#splitList(), signal);
    const form = el(
      'form',
      { class: 'addform' },
      this.input,
      this.#partitions,
      el('p', {}, this.#hint, this.#choose),
      this.#file,
    );
    this.element = el('div', { class: 'entry' }, form, this.#split, summary);

    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      if (this.input.value !== '') this.#submit(this.input.value);
      this.#clear();
    };
    const paste = (/** @type {ClipboardEvent} */ event) => {
      const text = event.clipboardData?.getData('text/plain') ?? '';
      if (!isImport(text)) return;
      event.preventDefault();
      // Lines cannot be appended to a table with named columns.
      importer.receive(text, isTable(actions.report()) && !actions.isExample() ? {} : { into: 'list' });
    };
    const openFile = () => {
      const [file] = this.#file.files ?? [];
      if (file) importer.receive(file, { topic: this.#topic });
      this.#file.value = '';
    };
    form.addEventListener('submit', submit, { signal });
    this.input.addEventListener('input', () => this.#draft(), { signal });
    this.input.addEventListener('paste', paste, { signal });
    this.#file.addEventListener('change', openFile, { signal });
    const receive = (/** @type {File | string} */ source) => importer.receive(source);
    acceptAnywhere(frame, actions.isPage(), receive, signal);
    acceptInFields(frame, (text) => importer.detect(text), receive, signal);
  }

  /** Whether a typed key can join the keys: a generated table or an example without keys has no place for it. @param {Now['report']} report */
  #canJoin = (report, line = this.input.value) =>
    !isCompleteKey(line, report) && !isTable(report) && !report.keys.counted && report.keys.distinct > 0;

  /** Draws what is typed, unless it is a row of a table, whose key is only a part of it. */
  #draft() {
    const { value } = this.input;
    this.#actions.draft(isTable(this.#actions.report()) && value.includes(',') ? '' : value);
  }

  #clear() {
    this.input.value = '';
    this.#draft();
  }

  /** The keys of a list that is being typed, or was just added as one key. */
  get #listed() {
    if (!this.#now || isTable(this.#now.report)) return [];
    return listedKeys(this.input.value || (this.#now.state.scenario.typed[0] ?? ''));
  }

  #splitList() {
    const lines = this.#listed;
    if (this.input.value !== '') this.#add(this.input.value);
    this.#actions.send({ type: 'split', lines, keys: this.#actions.text() }, 'rows');
    this.#clear();
    this.input.focus();
  }

  /** Adds a key. Any other text is imported as if it had been pasted. @param {string} line */
  async #submit(line) {
    const { importer } = this.status;
    const isUnclear = needsClassifying(line) && listedKeys(line).length === 0;
    if (isUnclear && !(await isKeys(line, (text) => importer.detect(text)))) importer.receive(line);
    else this.#add(line);
  }

  /** @param {string} line */
  #add(line) {
    const { send, current, isExample, text } = this.#actions;
    const { report } = current();
    if (isExample() && !this.#canJoin(report, line)) {
      send({ type: 'adopt' }, 'rows');
      send({ type: 'add', line, keys: text() }, 'rows');
    } else if (isTable(report)) this.status.importer.append(line, report.settings.columns);
    else {
      if (isCompleteKey(line, report) && !report.settings.literalKeys) this.#actions.edit('redis.keys', 'literal');
      send({ type: 'add', line, keys: text() }, 'rows');
    }
  }

  /** Opens the file dialog. @param {string} [topic] the topic that the file's records belong to */
  chooseFile(topic) {
    this.#topic = topic;
    this.#file.click();
    this.status.importer.warmUp();
  }

  /** @param {Now} now @param {boolean} isStart */
  update(now, isStart) {
    const { report, words, offers } = now;
    [this.#now, this.#isStart] = [now, isStart];
    setText(this.#choose, words.text('data.file'));
    setAttribute(this.input, 'aria-label', words.text('keys.add'));
    setAttribute(this.input, 'placeholder', words.text('page.input'));
    this.status.update(report, words, offers);
  }

  /** @param {import('../pkg/copartition.js').KeyRow | null} row the key that is being typed @param {Now} now */
  showDraft(row, now) {
    const { state, report, words } = now;
    const inExample = this.#canJoin(report) ? 'example' : 'new';
    const hint = this.#isStart ? 'start' : state.scenario.example ? inExample : row ? 'enter' : 'own';
    setText(this.#hint, words.text(`page.hint.${hint}`));
    patch(this.#partitions, row ? placeCells(row, columnsOf(now), now) : []);
    const n = this.#listed.length;
    this.#split.hidden = n === 0;
    setText(this.#split, words.text('page.split', { n }));
  }
}
