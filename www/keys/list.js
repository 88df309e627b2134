// The keys: a list to look at and to pin from, a field to add one, and the same as text to type or paste into.

import { el, patch, setAttribute, setSign, setText } from '../ui/dom.js';
import { keyNode } from '../ui/said.js';
import { IssueText, freshId } from '../ui/controls.js';
import { alike } from './alike.js';
import { ImportStatus } from './import-status.js';
import { DrawBox } from './draw.js';
import { draggable } from '../figure/scrub.js';
import { Presets } from './presets.js';
import { Recipes } from './recipes.js';
import { stepped } from './weights.js';

/** @typedef {import('../element/engine.js').Pick} Pick */
/** @typedef {import('../element/engine.js').Report} Report */
/** @typedef {import('../element/words.js').Words} Words */
/**
 * @typedef {object} KeyStage
 * @property {(pick: Pick | null) => void} hover
 * @property {(pick: Pick | null) => void} pin
 * @property {(text: string) => void} type the whole text
 * @property {(line: string) => void} add one line
 * @property {(id: number, weight: number) => void} weigh gives a key another weight
 * @property {() => string} text the keys as text
 * @property {(id: number) => Uint8Array} bytes those of a key
 * @property {() => void} reset
 * @property {() => void} removeExample keeps only the keys that the user added
 * @property {(link: string) => void} open a preset
 * @property {import('../ui/controls.js').Edit} edit
 * @property {(reading: string) => import('../pkg/copartition.js').SaidReading | null} read says what was read of a file
 * @property {(bytes: Uint8Array, key: string | null, isTyped?: boolean) => void} table takes a table from a file, and the name of its key
 * @property {import('../element/imports.js').Imports} imports
 * @property {import('../element/topics.js').Topics} topics
 */

/** A list shows so many of the heaviest; the table has more. */
const SHOWN = 50;
/** Past so many characters a browser takes seconds to lay a text field out, so the text is kept and not shown. */
const MOST_TEXT = 200_000;
/** A key, a comma, a weight and a line end. */
const SHORTEST = 4;
/** Unicode's forms of a character that can be written as one or as several. */
const FORMS = ['NFC', 'NFD'];
/** So many pasted lines are many. */
const MANY_LINES = 100;
/** A table is read when a hand that types rests so long. */
const PAUSE = 250;

/** Whether pasted text is more than one typed key: several lines, JSON, or a list. @param {string} text */
const isImport = (text) => /[\r\n]|^(\{\s*"|\[\s*["'{])|^[^",\t]*([,\t][^",\t]*){2}/.test(text.trim());

export class KeyList {
  #stage;
  #listId = freshId();
  /** What reads files and tables. */
  #data;
  /** The topic that the file being chosen is for. @type {string | undefined} */
  #topic;

  /**
   * @param {KeyStage} stage
   * @param {import('../element/engine.js').Choices} choices
   * @param {AbortSignal} signal
   */
  constructor(stage, { presets, workloads }, signal) {
    this.draw = new DrawBox(workloads, stage.edit, signal);
    this.recipes = new Recipes(signal);
    this.#stage = stage;
    this.status = new ImportStatus(stage, signal);
    this.#data = this.status.importer;
    this.file = el('input', { type: 'file', class: 'hidden', tabindex: -1, 'aria-hidden': 'true' });
    this.choose = el('button', { type: 'button', 'data-act': 'file' });
    this.choose.addEventListener('click', () => this.chooseFile(), { signal });
    this.file.addEventListener('change', () => {
      const [file] = this.file.files ?? [];
      if (file) this.#data.receive(file, { topic: this.#topic });
      this.#topic = undefined;
      this.file.value = '';
    }, { signal });
    this.title = el('h2');
    this.summary = el('span', { class: 'summary' });
    this.issue = new IssueText();
    this.headKey = el('span');
    this.headWeight = el('span');
    this.headA = el('span');
    this.headB = el('span');
    this.list = el('ul', { role: 'listbox', class: 'keylist', id: this.#listId, tabindex: 0 });
    this.empty = el('p', { class: 'more' });
    this.input = el('input', { type: 'text', class: 'add', autocomplete: 'off', spellcheck: 'false', 'data-field': 'add' });
    this.toggle = el('button', { type: 'button', 'aria-expanded': 'false' });
    // The enter key adds, on phones too.
    this.form = el('form', { class: 'addform' }, this.input, this.toggle);
    this.text = el('textarea', { rows: 12, spellcheck: 'false', autocomplete: 'off', 'data-field': 'rows', 'aria-describedby': this.issue.element.id, wrap: 'off' });
    this.hint = el('p', { class: 'hint' });
    this.formsHint = el('span');
    this.forms = el('p', { class: 'forms', hidden: true }, this.formsHint, ...FORMS.map((form) => {
      const button = el('button', { type: 'button', 'data-form': form }, form);
      button.addEventListener('click', () => this.#normalize(form), { signal });
      return button;
    }));
    this.done = el('button', { type: 'button' });
    this.editor = el('div', { class: 'editor', hidden: true },
      this.text, this.forms, this.hint, el('p', { class: 'buttons' }, this.done, this.choose, this.file), this.recipes.element, this.draw.element);
    this.removeExample = el('button', { type: 'button', class: 'plain removeexample', hidden: true });
    this.removeExample.addEventListener('click', () => {
      this.input.focus();
      stage.removeExample();
    }, { signal });
    this.view = el('div', {},
      el('p', { class: 'listhead', 'aria-hidden': 'true' }, this.headKey, this.headWeight, this.headA, this.headB), this.list, this.empty, this.form, this.removeExample);
    this.presets = new Presets(presets, stage.open, signal);
    this.element = el('section', { class: 'keys', role: 'region' },
      el('header', {}, this.title, this.summary), this.status.summary, this.view, this.editor, this.issue.element, this.presets.element);

    this.toggle.addEventListener('click', () => this.#showText(true), { signal });
    this.done.addEventListener('click', () => this.#showText(false), { signal });
    this.text.addEventListener('input', () => this.#typed(), { signal });
    this.form.addEventListener('submit', (event) => {
      event.preventDefault();
      if (this.input.value === '') return;
      stage.add(this.input.value);
      this.input.value = '';
    }, { signal });
    this.input.addEventListener('paste', (event) => this.#pasteLines(event), { signal });
    this.text.addEventListener('paste', (event) => this.#pasteMuch(event), { signal });

    const pickAt = (/** @type {Event} */ event) => {
      const row = /** @type {Element} */ (event.target).closest('li[data-id]');
      return row ? `key:${row.getAttribute('data-id')}` : null;
    };
    this.list.addEventListener('pointerover', (event) => {
      if (event.pointerType !== 'touch') stage.hover(pickAt(event));
    }, { signal });
    this.list.addEventListener('pointerleave', () => stage.hover(null), { signal });
    /** @type {{id: number, weight: number, moved: boolean} | null} the key whose weight a hand holds */
    let held = null;
    draggable(this.list, signal, (event) => {
      const bar = /** @type {Element} */ (event.target).closest('.bar');
      const row = bar && this.#weighable(bar.parentElement);
      held = row ? { ...row, moved: false } : null;
      return held !== null;
    }, (steps) => {
      if (!held || (steps === 0 && !held.moved)) return;
      held.moved = true;
      stage.weigh(held.id, stepped(held.weight, steps));
      stage.hover(`key:${held.id}`);
    });
    this.list.addEventListener('click', (event) => {
      if (!held?.moved) stage.pin(held ? `key:${held.id}` : pickAt(event));
      held = null;
    }, { signal });
    this.list.addEventListener('blur', () => this.#activate(null), { signal });
    this.list.addEventListener('keydown', (event) => this.#key(event), { signal });
  }

  /** Many lines go in at once, since a browser that types them takes a minute; too many go in without being shown. @param {ClipboardEvent} event */
  #pasteMuch(event) {
    const pasted = event.clipboardData?.getData('text/plain') ?? '';
    const { value, selectionStart, selectionEnd } = this.text;
    // Lines that replace everything, or the example, are read like a file.
    const all = selectionEnd - selectionStart === value.length || (this.#stage.imports.report?.settings.exampleKeys ?? false);
    if (pasted.split('\n', MANY_LINES).length < MANY_LINES && !(all && isImport(pasted))) return;
    event.preventDefault();
    if (all) {
      this.#data.receive(pasted, { into: 'editor' });
      return;
    }
    if (value.length + pasted.length > MOST_TEXT) {
      this.#replace(value.slice(0, selectionStart) + pasted + value.slice(selectionEnd));
    } else {
      this.text.setRangeText(pasted, selectionStart, selectionEnd, 'end');
      this.#typed();
    }
  }

  /** Several pasted lines are more than one key: a table with columns takes the place of the keys, lines go in as they are. @param {ClipboardEvent} event */
  #pasteLines(event) {
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (!isImport(text)) return;
    event.preventDefault();
    // Lines cannot be appended to a table with named columns.
    this.#data.receive(text, this.#named ? {} : { into: 'list' });
  }

  /** The text was changed: lines, or a table with named columns. */
  #typed() {
    clearTimeout(this.#pause);
    // Not every browser's text has the line ends that it should.
    if (!this.#named) this.#stage.type(this.text.value.replace(/\r\n?/g, '\n'));
    else this.#pause = setTimeout(() => this.#data.retype(this.text.value), PAUSE);
  }

  /** Takes a paste or drop from outside the key fields. @param {File | string} source */
  receive(source) {
    this.#showText(false);
    return this.#data.receive(source);
  }

  /** Opens the file dialog. @param {string} [topic] the topic that the file's records belong to */
  chooseFile(topic) {
    this.#topic = topic;
    this.file.click();
    this.#data.warmUp();
  }

  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #pause;
  #measured = { data: '', isLong: false };
  /** Whether the data has columns with names, so that its text is CSV. */
  #named = false;

  /** @param {string} text */
  #replace(text) {
    this.#stage.type(text);
    if (text.length > MOST_TEXT) this.#showText(false);
    else this.text.value = text;
  }

  /** @param {boolean} show */
  #showText(show) {
    const inside = this.editor.contains(/** @type {ShadowRoot} */ (this.element.getRootNode()).activeElement);
    if (show) {
      const text = this.#textNow();
      if (text === null) {
        if (this.#words) this.issue.update(this.#words.text('keys.tooMuch'));
        return;
      }
      this.text.value = text;
    }
    this.editor.hidden = !show;
    this.view.hidden = show;
    setAttribute(this.toggle, 'aria-expanded', show ? 'true' : 'false');
    if (this.#words) this.#showForms(this.#words);
    if (show) this.text.focus();
    else if (inside) this.input.focus();
  }

  /** The keys in one of Unicode's forms, as far as the text has characters that have several. @param {string} form */
  #normalize(form) {
    this.text.value = this.text.value.normalize(form);
    this.#typed();
  }

  /** @param {Words} words */
  #showForms(words) {
    const text = this.editing ? this.text.value : '';
    this.forms.hidden = FORMS.every((form) => text === text.normalize(form));
    setText(this.formsHint, words.text('keys.forms'));
    for (const button of this.forms.querySelectorAll('button'))
      setAttribute(button, 'aria-pressed', text === text.normalize(button.dataset.form) ? 'true' : 'false');
  }

  /** @type {Words | null} */
  #words = null;
  /** What stands where a row has no key. */
  #none = '';

  /** Whether the text is open, so that its issues belong on the screen. */
  get editing() {
    return !this.editor.hidden;
  }

  /** Shows the keys as they are now, as after a preset or a link. @param {import('../element/engine.js').Report} report */
  refreshText({ keys }) {
    // Of many keys the list hears a frame later, and to write millions out only to find them too many takes seconds.
    this.#rows = keys.rows.length + keys.more;
    if (!this.editing) return;
    const text = this.#textNow();
    if (text === null) this.#showText(false);
    else this.text.value = text;
  }

  /** All keys as text; null where they are too many, which their number says sooner than the text. */
  #textNow() {
    const text = this.#rows * SHORTEST > MOST_TEXT ? null : this.#stage.text();
    return text !== null && text.length > MOST_TEXT ? null : text;
  }

  /** How many rows there are. */
  #rows = 0;

  /** What is wrong with the keys @type {string[]} */
  #said = [];

  #showIssue() {
    this.issue.update(this.#said.filter(Boolean).join(' '));
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const rows = /** @type {HTMLElement[]} */ ([...this.list.children]);
    const at = rows.findIndex((row) => row.hasAttribute('data-active'));
    /** @type {Record<string, number>} */
    const to = { ArrowDown: at + 1, ArrowUp: Math.max(at - 1, 0), Home: 0, End: rows.length - 1 };
    const [held, steps] = [this.#weighable(rows[at]), { ArrowRight: 1, ArrowLeft: -1 }[event.key]];
    if (event.key in to) this.#activate(rows[Math.min(to[event.key], rows.length - 1)] ?? null);
    else if (held && steps) {
      const weight = stepped(held.weight, steps);
      // Two presses within a frame are two steps.
      this.#weights.set(held.id, weight);
      this.#stage.weigh(held.id, weight);
    }
    else if (event.key === 'Enter' || event.key === ' ') {
      if (at >= 0) this.#stage.pin(`key:${rows[at].dataset.id}`);
    } else if (event.key === 'Escape') this.#stage.pin(null);
    else return;
    event.preventDefault();
  }

  /** The bytes of keys that look like another one, by key. @type {ReturnType<typeof alike>} */
  #alike = new Map();

  /** The weights that can be set here, by key: those that were typed. @type {Map<number, number>} */
  #weights = new Map();

  /** The key of a row, if its weight is one of them. @param {HTMLElement | null | undefined} row */
  #weighable(row) {
    const id = Number(row?.dataset.id);
    const weight = this.#weights.get(id);
    return weight ? { id, weight } : null;
  }

  /** @param {HTMLElement | null} row */
  #activate(row) {
    for (const other of this.list.children) setAttribute(other, 'data-active', other === row);
    setAttribute(this.list, 'aria-activedescendant', row?.id ?? null);
    row?.scrollIntoView({ block: 'nearest' });
    this.#stage.hover(row ? `key:${row.dataset.id}` : null);
  }

  /**
   * @param {Report} report
   * @param {Words} words
   * @param {(field: string) => string | undefined} draft
   * @param {(field: string) => string} issueOf
   */
  update(report, words, draft, issueOf) {
    const issue = issueOf('rows');
    this.draw.update(report, words, draft, issueOf);
    this.status.update(report, words);
    this.recipes.update(report.settings.a.name, words);
    setText(this.choose, words.text('data.file'));
    this.#named = report.settings.columns.some((column) => column !== '');
    this.#words = words;
    const { panel } = report.settings;
    const [redis, members] = [panel === 'redis', panel === 'consumers'];
    const { keys } = report;
    this.#rows = report.keys.rows.length + report.keys.more;
    const title = words.text(report.keys.byRow ? 'keys.title@rows' : 'keys.title');
    setText(this.title, title);
    setAttribute(this.element, 'aria-label', title);
    setText(this.summary, keys.distinct > SHOWN
      ? words.text('keys.shown', { n: keys.distinct, shown: SHOWN })
      : words.text('keys.summary', { n: keys.distinct, weight: words.number(keys.weight) }));
    setText(this.headKey, words.text('keys.key'));
    setText(this.headWeight, words.text('keys.weight'));
    setText(this.empty, words.text('keys.empty'));
    this.empty.hidden = keys.rows.length > 0;
    setAttribute(this.list, 'aria-label', words.text('keys.listLabel'));
    setAttribute(this.input, 'aria-label', words.text('keys.add'));
    setAttribute(this.input, 'placeholder', words.text('keys.addHint'));
    setText(this.toggle, words.text('keys.edit'));
    setText(this.done, words.text('keys.done'));
    const seen = /** @type {const} */ (['a', 'b']).map((side) => {
      const found = panel === 'producer' ? report.evidence[side] : null;
      return found && new Map(found.places.map(({ id, partition }) => [id, partition]));
    });
    const heads = panel === 'producer' ? seen.map((places, at) => (places ? words.text('producer.seen') : 'AB'[at])) : panel === 'change' ? ['keys.old', 'keys.new'].map((id) => words.text(id)) : redis ? [words.text('keys.slot'), words.text('keys.slot')] : ['A', 'B'];
    const isSingle = redis ? report.settings.literalKeys : report.settings.topics === 1 && panel !== 'change';
    setAttribute(this.view, 'data-one-place', isSingle);
    setText(this.removeExample, words.text('assumed.removeKeys'));
    setText(this.headA, isSingle && heads[0] === 'A' ? words.text(members ? 'table.member' : 'table.partition') : heads[0]);
    setText(this.headB, heads[1]);
    setAttribute(this.text, 'aria-label', words.text('keys.text'));
    setText(this.hint, words.text(this.#named ? 'keys.tableHint' : 'keys.textHint'));
    // About as much text as a field takes: what is too long to show is not to be opened. It is written out once for the same data.
    const data = `${keys.distinct} ${keys.weight} ${report.settings.columns}`;
    if (data !== this.#measured.data) this.#measured = { data, isLong: keys.distinct > 1000 && this.#textNow() === null };
    const tooMuch = !this.editing && this.#measured.isLong;
    setAttribute(this.toggle, 'aria-disabled', tooMuch ? 'true' : null);
    this.#said = [issue, tooMuch ? words.text('keys.tooMuch') : ''];
    this.#showIssue();
    setAttribute(this.text, 'aria-invalid', issue === '' ? null : 'true');

    this.presets.update(panel, words);
    this.#showForms(words);

    const shown = (report.change?.held ?? report).keys.rows.slice(0, SHOWN);
    const heaviest = shown[0]?.weight || 1;
    const { a, b, workload, join, assignor } = report.settings;
    // Without a join nobody needs both sides, and nobody knows who gets them in a share group.
    const isApart = members && join === 'none';
    const isShared = members && assignor === 'share';
    const typed = !this.#named && !this.#measured.isLong && workload === '' && a.salt + b.salt === 0 && !(redis && isSingle && report.settings.exampleKeys);
    // Of records that were counted by partition only the heaviest keys have names.
    this.#none = words.text(keys.counted ? 'table.otherKeys' : 'keys.none');
    this.#weights = new Map(typed ? shown.map(({ id, weight }) => [id, weight]) : []);
    setAttribute(this.list, 'data-typed', typed);
    // The key that the keyboard is on may have another place by now.
    const active = /** @type {HTMLElement | null} */ (this.list.querySelector('[data-active]'))?.dataset.id;
    while (this.list.children.length > shown.length) this.list.lastElementChild?.remove();
    this.#alike = alike(shown.filter(({ key, keyB }) => key !== null || keyB !== null).map(({ id, key, keyB }) => ({ id, text: `${key} ${keyB}` })), this.#stage.bytes);
    shown.forEach((row, place) => {
      const pair = redis ? report.redis.rows.find((one) => one.id === row.id) : undefined;
      // Where it was seen stands in place of where it belongs.
      const [a, b] = [row.a, row.b].map((at, side) => (seen[side] ? seen[side].get(row.id) ?? null : at));
      const places = pair ? pair.keys.slice(0, 2).map(({ slot }) => slot) : members ? [row.memberA, row.memberB] : [a, b];
      const on = redis ? (pair?.together ?? null) : isApart || isShared ? null : members && row.linesUp !== null ? row.memberA === row.memberB : seen[0] || seen[1] ? (a === null || b === null ? null : a === b) : row.linesUp;
      const at = places.map((one) => (one === null ? '–' : members ? `m${one}` : String(one)));
      this.#row(place, row, on, heaviest, words, at, redis ? ['keys.random', 'keys.together', 'keys.apart'] : members ? [isShared ? 'keys.anyMember' : isApart ? 'join.none' : 'keys.neither', 'keys.oneMember', 'keys.twoMembers'] : ['keys.neither', 'keys.linesUp', 'keys.doesNot'], isApart && !isShared ? '' : 'random');
    });
    const row = active === undefined ? null : /** @type {HTMLElement | null} */ (this.list.querySelector(`[data-id="${active}"]`));
    if (active !== undefined && !row?.hasAttribute('data-active')) this.#activate(row);
  }

  /**
   * @param {number} place
   * @param {import('../pkg/copartition.js').KeyRow} row
   * @param {boolean | null} on
   * @param {number} heaviest
   * @param {Words} words
   * @param {string[]} at where it is on both sides
   * @param {[neither: string, on: string, off: string]} answers the ids of the words
   * @param {string} neither the sign of the first of them
   */
  #row(place, row, on, heaviest, words, at, answers, neither) {
    let item = /** @type {HTMLElement | undefined} */ (this.list.children[place]);
    if (!item) {
      item = el('li', { role: 'option', id: `${this.#listId}-${place}` },
        el('span', { class: 'name' }), el('span', { class: 'bar', 'aria-hidden': 'true' }), el('span', { class: 'weight' }),
        el('b'), el('span', { class: 'icon' }), el('b'), el('span', { class: 'hidden' }));
      this.list.append(item);
    }
    const [name, bar, weight, a, icon, b, answer] = /** @type {HTMLElement[]} */ ([...item.children]);
    setAttribute(item, 'data-id', row.id);
    setSign(icon, on === null ? neither : on ? 'on' : 'off');
    const shown = (/** @type {string | null} */ key) => (key === null ? el('em', { class: 'nokey' }, this.#none) : keyNode(key));
    // Both where the topics are keyed in different ways.
    const bytes = this.#alike.get(row.id);
    const key = row.keyB === null ? shown(row.key) : el('span', { class: 'twokeys' }, shown(row.key), ' · ', shown(row.keyB));
    patch(name, bytes ? [key, ' ', el('small', { title: bytes.all }, bytes.part)] : [key]);
    setText(answer, words.text(answers[on === null ? 0 : on ? 1 : 2]));
    bar.style.setProperty('--share', String(row.weight / heaviest));
    setText(weight, words.number(row.weight));
    setText(a, at[0] ?? '');
    setText(b, at[1] ?? '');
  }

  /**
   * @param {Set<number>} marked
   * @param {number | null} pinned
   */
  mark(marked, pinned) {
    for (const item of /** @type {Iterable<HTMLElement>} */ (this.list.children)) {
      const id = Number(item.dataset.id);
      setAttribute(item, 'data-marked', marked.has(id) ? 'true' : null);
      setAttribute(item, 'aria-selected', id === pinned ? 'true' : 'false');
    }
  }
}
