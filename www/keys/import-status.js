// What the page shows of an import: its progress, a link above the headline, warnings next to the answer, and the import view.

import { topicsOf } from '../panels/topic-order.js';
import { button } from '../ui/button.js';
import { el, patch, setAttribute } from '../ui/dom.js';
import { plain } from '../ui/said.js';
import { placeOf } from './columns.js';
import { firstWarning, noteText, notesLine, warningLine, warningValues } from './diagnostics.js';
import { Importer } from './importer.js';
import { UnrecognisedView } from './unrecognised-view.js';

/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('./import.js').Import} Import */

/** Why nothing was imported; empty if something was. @param {Import} current @param {Words} words */
function failureText({ failure, table }, words) {
  if (failure) return words.text(failure);
  if (table?.rowsRead !== 0) return '';
  return table.notes[0]
    ? `${noteText(table.notes[0], words)} ${words.text('import.unchanged')}`
    : words.text('data.nothing');
}

/** The ways to settle a warning. @param {import('./read.js').Warning} warning @param {Words} words */
function warningButtons(warning, words) {
  const [{ kind, alternative, confirm }, values] = [warning, warningValues(warning)];
  const choice = (/** @type {object[]} */ settings, /** @type {string} */ id) =>
    settings.length > 0
      ? [button('reread', words.text(id, values), { value: JSON.stringify(Object.assign({}, ...settings)) })]
      : [];
  return [
    ...choice(alternative, `warning.${kind}.action`),
    ...choice(confirm, 'warning.keep'),
    ...(alternative.length === 0 ? [button('review', words.text('import.review'))] : []),
  ];
}

/** The warning about a workbook's other sheets. It never displaces the reader's own. @param {Import} current @param {Words} words */
function sheetsLine({ workbook, unrecognised }, words) {
  if (!workbook || (workbook.isSelected && !unrecognised)) return [];
  const others = workbook.sheets.filter((name) => name !== workbook.sheet);
  const text = words.text('warning.other-sheets', { subject: workbook.sheet, other: others.join(', ') });
  // Unrecognised text has no import view.
  const choices = unrecognised
    ? others.map((name) => button('select-sheet', words.text('import.readSheet', { name }), { value: name }))
    : [
        button('review', words.text('import.selectSheet')),
        button('select-sheet', words.text('warning.keep'), { value: workbook.sheet }),
      ];
  return [el('p', { 'data-warning': 'other-sheets' }, el('span', {}, text), ...choices)];
}

/** @param {Words} words */
const redisOffer = (words) =>
  el('p', {}, el('span', {}, words.text('import.mayBeRedis')), button('open-redis', words.text('import.openRedis')));

/** @param {Words} words */
const addOffer = (words) =>
  el('p', {}, el('span', {}, words.text('page.replaced')), button('add-instead', words.text('import.addInstead')));

/** @param {Import} current @param {string} text @param {Words} words */
const failureLine = ({ shape }, text, words) =>
  el(
    'p',
    { class: 'failure' },
    el('span', {}, text),
    ...(shape ? [button('review', words.text('import.review'))] : []),
    button('close', words.text('import.dismiss')),
  );

/** @param {import('./read.js').Progress} progress @param {string} name @param {string} line @param {Words} words */
const progressParts = ({ bytes, of }, name, line, words) => [
  el('header', {}, el('b', {}, name), button('cancel', words.text('data.cancel'))),
  el('progress', { value: of ? bytes / of : 0, 'aria-label': line }),
  el('p', {}, line),
];

/** Asks which topic the records belong to. @param {Import} current @param {Now} now */
function topicQuestion({ earlier }, { report, words }) {
  const topics = topicsOf(report);
  const choices = earlier?.topic
    ? [button('combine', words.text('import.combine', { topic: earlier.topic.name }))]
    : [];
  if (topics.length > 4) choices.push(button('review', words.text('import.review')));
  else if (topics.length > 1) choices.push(...topics.map(({ id, name }) => button('assign', name, { value: id })));
  else if (topics.length > 0)
    choices.push(
      button('assign', words.text('import.replace', { topic: topics[0].name }), { value: topics[0].id }),
      button('assign-new', words.text('import.otherTopic')),
    );
  return el('p', {}, el('span', {}, words.text('import.whichTopic')), ...choices);
}

/** The key columns, if the user has selected others since the import. @param {Import} current @param {readonly string[]} key */
function changedKey({ shape, extra }, key) {
  const places = key.map((name) => placeOf(shape, name));
  if (!shape || !extra?.length || places.length === 0 || places.includes(-1)) return null;
  if (places.join() === shape.proposal.columns.join()) return null;
  return places.map((place) => ({ place, name: shape.columns[place].name }));
}

/**
 * The number of keys that the file has, if it is known. Under a salt, the report counts buckets instead.
 * @param {Import} current @param {Now} now
 */
function keysInFile(current, { state, report: { keys, settings } }) {
  if (!keys.byRow && settings.a.salt < 2) return keys.distinct;
  const isKeyAsRead = settings.candidates
    ? state.scenario.file?.column === settings.columns[0]
    : !current.extra?.length;
  return isKeyAsRead ? current.table?.distinct : undefined;
}

export class ImportStatus {
  #imports;
  #actions;
  #signal;
  /** @type {Now | null} */
  #now = null;
  /** @type {import('./import-view.js').ImportView | null} */
  #view = null;

  /** @param {import('./imports.js').Imports} imports has the elements to fill @param {import('./importer.js').Actions} actions @param {AbortSignal} signal */
  constructor(imports, actions, signal) {
    this.#imports = imports;
    this.#actions = actions;
    this.#signal = signal;
    this.summary = imports.summary;
    this.source = imports.source;
    this.warnings = imports.warnings;
    this.review = imports.review;
    this.unrecognised = new UnrecognisedView(imports.unrecognised, actions.probe);
    const onChange = () => {
      this.#render();
      imports.onChange();
    };
    this.importer = new Importer(actions, imports.reader, onChange, signal);
    for (const part of [this.summary, this.source, this.warnings, this.review, this.unrecognised.element])
      part.addEventListener('click', (event) => this.#click(event), { signal });
    this.review.addEventListener('keydown', ({ key }) => key === 'Escape' && this.#closeReview(), { signal });
  }

  /** @param {Now} now */
  update(now) {
    this.#now = now;
    this.importer.follow(now.report);
    this.#render();
  }

  /** @param {Event} event */
  #click({ target }) {
    const pressed = /** @type {Element} */ (target).closest('button');
    if (!pressed) return;
    const { act } = pressed.dataset;
    if (act === 'lines') this.importer.reread({ form: 'raw' });
    else if (act === 'reread') this.importer.reread(JSON.parse(pressed.value));
    else if (act === 'select-sheet') this.importer.selectSheet(pressed.value);
    else if (act === 'assign') this.importer.assign(pressed.value);
    else if (act === 'assign-new') this.importer.assignToNewTopic();
    else if (act === 'add-instead') this.importer.addInstead();
    else if (act === 'combine') this.importer.combine();
    else if (act === 'open-redis') this.#actions.edit('panel', 'redis');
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
      patch(this.warnings, [
        el('p', {}, this.#now?.words.text('state.missing', { file: 'keys/import-view.js' }) ?? ''),
      ]);
      return;
    }
    this.review.hidden = false;
    this.#render();
    this.review.focus();
  }

  #closeReview() {
    this.review.hidden = true;
    (this.source.querySelector('button') ?? this.warnings).focus({ preventScroll: true });
  }

  #render() {
    const [now, { current, progress }] = [this.#now, this.importer];
    const sheets = () => (current && now && !progress ? sheetsLine(current, now.words) : []);
    if (now) this.unrecognised.update(current?.unrecognised, now.words, now.offers, sheets());
    if (current?.unrecognised) this.review.hidden = true;
    if (!current || !now) {
      this.summary.hidden = this.review.hidden = true;
      patch(this.summary, []);
      this.#imports.showEarlier();
      return;
    }
    const [{ table }, { report, words }] = [current, now];
    const name = current.name || words.text('data.pasted');
    const failure = failureText(current, words);
    const key = changedKey(current, report.settings[report.load.of].key);
    const reading = table && key ? JSON.stringify({ ...JSON.parse(table.reading), key }) : table?.reading;
    const warning = table && firstWarning(table, key !== null || report.load.candidates !== undefined);
    const line = progress
      ? words.text('data.reading', { n: progress.rows })
      : plain((reading && this.#actions.read(reading)?.line) || []);
    const failed = () => (failure && !progress ? [failureLine(current, `${name}: ${failure}`, words)] : []);
    this.summary.hidden = !progress && !failure;
    setAttribute(this.summary, 'aria-label', words.text('data.label', { name }));
    patch(
      this.summary,
      progress ? progressParts(progress, name, line, words) : [...failed(), ...(failure ? sheets() : [])],
    );
    patch(this.source, this.#sourceParts(current, name, progress ? '' : line, now));
    patch(this.warnings, [
      ...failed(),
      ...(current.replacement ? [addOffer(words)] : []),
      ...sheets(),
      // If no row was read, the first note is the failure.
      ...notesLine(table?.notes.slice(table.rowsRead === 0 ? 1 : 0) ?? [], words),
      ...(current.mayBeRedis && !progress ? [redisOffer(words)] : []),
      ...(warning ? [warningLine(warning, words, warningButtons(warning, words))] : []),
      ...(table?.seen && !current.topic ? [topicQuestion(current, now)] : []),
    ]);
    if (!this.review.hidden) this.#view?.update({ ...now, current, name, line });
  }

  /** @param {Import} current @param {string} name @param {string} line how the file was read @param {Now} now */
  #sourceParts(current, name, line, now) {
    const [{ shape, table, joined }, { words }] = [current, now];
    const isRead = Boolean(shape && table?.rowsRead);
    const status = el('span', { class: 'said hidden', role: 'status' }, isRead ? line : '');
    if (!isRead) return [status];
    const title = `${words.text('import.review')}. ${line}`;
    const n = joined?.length ? undefined : keysInFile(current, now);
    const count = n === undefined ? '' : words.text('import.keys', { n }, n);
    return [
      status,
      button('review', name, { class: 'link under', title }),
      el('span', {}, this.importer.isCounting ? words.text('import.counting') : count),
    ];
  }
}
