// What the page shows of an import: a summary above the keys, warnings next to the answer, and the import view on request.

import { topicsOf } from '../panels/topic-order.js';
import { el, patch, setAttribute } from '../ui/dom.js';
import { plain } from '../ui/said.js';
import { columnName, placeOf } from './columns.js';
import { Importer } from './importer.js';
import { UnrecognisedView } from './unrecognised-view.js';

/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {import('../base/engine.js').Offers} Offers */
/** @typedef {import('./importer.js').Import} Import */

/** This many line numbers are listed per diagnostic. */
const LISTED_LINES = 5;

/** @param {string} act @param {string} text @param {string | null} [value] */
const button = (act, text, value = null) =>
  el('button', { type: 'button', class: 'plain', 'data-act': act, value }, text);

/** A diagnostic with its first line numbers. @param {import('./read.js').Note} note @param {Words} words */
function noteText({ code, count, lines }, words) {
  const text = words.text(`unread.${code}`, { n: count }, count);
  if (lines.length === 0 || code.startsWith('file-')) return text;
  const listed = lines
    .slice(0, LISTED_LINES)
    .map((line) => words.number(line))
    .join(', ');
  return `${text} ${words.text(count > LISTED_LINES ? 'data.linesMore' : 'data.lines', { lines: listed }, count)}`;
}

/** Why nothing was imported; empty if something was. @param {Import} current @param {Words} words */
function failureText({ failure, table }, words) {
  if (failure) return words.text(failure);
  if (table?.rowsRead !== 0) return '';
  return table.notes[0]
    ? `${noteText(table.notes[0], words)} ${words.text('import.unchanged')}`
    : words.text('data.nothing');
}

/** @param {import('./read.js').Warning} warning @param {Words} words */
function warningLine({ kind, subject, count, alternative, confirm }, words) {
  const values = { subject, n: count, other: Object.values(alternative[0] ?? {})[0] ?? '' };
  const choice = (/** @type {object[]} */ settings, /** @type {string} */ id) =>
    settings.length > 0
      ? [
          button(
            settings === confirm ? 'confirm' : 'reread',
            words.text(id, values),
            JSON.stringify(Object.assign({}, ...settings)),
          ),
        ]
      : [];
  return el(
    'p',
    { 'data-warning': kind },
    el('span', {}, words.text(`warning.${kind}`, values, count)),
    ...choice(alternative, `warning.${kind}.action`),
    ...choice(confirm, 'warning.keep'),
    ...(alternative.length === 0 ? [button('review', words.text('import.review'))] : []),
  );
}

/** Names the columns that a shared link can hold. @param {Import} current @param {Words} words */
function keptColumns({ shape, table, extra = [] }, words) {
  if (!shape || !table?.rowsRead || shape.columns.length < 2) return [];
  const kept = [...shape.proposal.columns, shape.proposal.weight, ...extra, ...Object.values(shape.sight ?? {})];
  const names = shape.columns.flatMap((_, place) => (kept.includes(place) ? [columnName(shape, place, words)] : []));
  return [el('p', { class: 'hint', 'data-kept': true }, words.text('import.kept', { names: names.join(', ') }))];
}

/** The key columns, if the user has selected others since the import. @param {Import} current @param {readonly string[]} key */
function changedKey({ shape, extra }, key) {
  const places = key.map((name) => placeOf(shape, name));
  if (!shape || !extra?.length || places.length === 0 || places.includes(-1)) return null;
  if (places.join() === shape.proposal.columns.join()) return null;
  return places.map((place) => ({ place, name: shape.columns[place].name }));
}

export class ImportStatus {
  #actions;
  #signal;
  /** @type {Words | null} */
  #words = null;
  /** @type {{id: string, name: string}[]} */
  #topics = [];
  /** The key columns of the topic that Load shows. @type {readonly string[]} */
  #key = [];
  #showsCandidates = false;
  /** @type {import('./import-view.js').ImportView | null} */
  #view = null;
  /** @type {Offers | null} */
  #offers = null;
  summary = el('section', { class: 'datain', hidden: true, role: 'group' });
  warnings = el('div', { class: 'inputwarnings', role: 'status' });
  review = el('section', { class: 'import', hidden: true, tabindex: -1 });
  unrecognised = new UnrecognisedView();

  /** @param {import('./importer.js').Actions} actions @param {AbortSignal} signal */
  constructor(actions, signal) {
    this.#actions = actions;
    this.#signal = signal;
    this.importer = new Importer(actions, () => this.#render(), signal);
    for (const part of [this.summary, this.warnings, this.review, this.unrecognised.element])
      part.addEventListener('click', (event) => this.#click(event), { signal });
    this.review.addEventListener('keydown', ({ key }) => key === 'Escape' && this.#closeReview(), { signal });
  }

  /** @param {import('../base/engine.js').Report} report @param {Words} words @param {Offers} offers */
  update(report, words, offers) {
    this.#offers = offers;
    this.#words = words;
    this.#topics = topicsOf(report);
    this.#key = report.settings[report.load.of].key;
    this.#showsCandidates = report.load.candidates !== undefined;
    this.importer.follow(report);
    this.#render();
  }

  /** @param {Event} event */
  #click({ target }) {
    const pressed = /** @type {Element} */ (target).closest('button');
    if (!pressed) return;
    const { act } = pressed.dataset;
    if (act === 'lines') this.importer.reread({ form: 'raw' });
    else if (act === 'reread') this.importer.reread(JSON.parse(pressed.value));
    else if (act === 'confirm') this.importer.confirm(JSON.parse(pressed.value));
    else if (act === 'assign') this.importer.assign(pressed.value);
    else if (act === 'review') this.#openReview();
    else if (act === 'done') this.#closeReview();
    else this.importer.clear();
    // The pressed button may have gone away.
    if (act !== 'done') Object.assign(this.warnings, { tabIndex: -1 }).focus({ preventScroll: true });
  }

  async #openReview() {
    try {
      const { ImportView } = await import('./import-view.js');
      this.#view ??= new ImportView(this.review, this.importer, this.#signal);
    } catch {
      patch(this.warnings, [el('p', {}, this.#words?.text('state.missing', { file: 'keys/import-view.js' }) ?? '')]);
      return;
    }
    this.review.hidden = false;
    this.#render();
    this.review.focus();
  }

  #closeReview() {
    this.review.hidden = true;
    /** @type {HTMLElement | null} */ (this.summary.querySelector('[data-act="review"]'))?.focus({
      preventScroll: true,
    });
  }

  #render() {
    const [words, { current, progress }] = [this.#words, this.importer];
    this.summary.hidden = !current;
    if (words && this.#offers) this.unrecognised.update(current?.unrecognised, words, this.#offers);
    if (!current || !words) {
      this.review.hidden = true;
      patch(this.warnings, []);
      return;
    }
    const { table, shape } = current;
    const name = current.name || words.text('data.pasted');
    const failure = failureText(current, words);
    const key = changedKey(current, this.#key);
    const reading = table && key ? JSON.stringify({ ...JSON.parse(table.reading), key }) : table?.reading;
    // Only the first notice is shown. The cards of Load already ask which column is the key.
    const isKeySettled = key !== null || this.#showsCandidates;
    const warning = table?.warnings.find(({ kind }) => !isKeySettled || kind !== 'key-column');
    const line = progress
      ? words.text('data.reading', { n: progress.rows })
      : plain((reading && this.#actions.read(reading)?.line) || []);
    setAttribute(this.summary, 'aria-label', words.text('data.label', { name }));
    patch(this.summary, [
      el(
        'header',
        {},
        el('b', {}, name),
        progress ? button('cancel', words.text('data.cancel')) : button('close', words.text('data.close')),
      ),
      el('progress', { hidden: !progress, value: progress?.of ? progress.bytes / progress.of : 0, 'aria-label': line }),
      el('p', { class: 'said', role: 'status', 'aria-busy': String(progress !== null) }, line),
      el(
        'ul',
        { class: 'unread' },
        ...(table?.notes ?? []).map((note) => el('li', { 'data-code': note.code }, noteText(note, words))),
      ),
      ...(current.failure ? [el('p', { class: 'issue' }, failure)] : []),
      ...(this.importer.isCounting ? [el('p', { class: 'hint' }, words.text('import.counting'))] : []),
      ...(shape ? [button('review', words.text('import.review'))] : []),
      ...keptColumns(current, words),
    ]);
    patch(this.warnings, [
      ...(failure
        ? [el('p', {}, el('span', {}, `${name}: ${failure}`), button('close', words.text('import.dismiss')))]
        : []),
      ...(warning ? [warningLine(warning, words)] : []),
      ...(table?.seen && !current.topic ? [this.#topicQuestion(words)] : []),
    ]);
    if (!this.review.hidden) this.#view?.update({ current, name, line, topics: this.#topics, words });
  }

  /** @param {Words} words */
  #topicQuestion(words) {
    const choices =
      this.#topics.length > 4
        ? [button('review', words.text('import.review'))]
        : this.#topics.map(({ id, name }) => button('assign', name, id));
    return el('p', {}, el('span', {}, words.text('import.whichTopic')), ...choices);
  }
}
