// The import view: the first rows with a role selector above each column, and the skipped rows with their reasons. Loaded on demand.

import { topicsOf } from '../panels/topic-order.js';
import { button } from '../ui/button.js';
import { el, patch, setAttribute } from '../ui/dom.js';
import { columnName } from './columns.js';
import { MAX_COLUMNS } from './import.js';

/** @typedef {import('./import.js').Import} Import */
/** @typedef {import('../element/now.js').Now & {current: Import, name: string, line: string}} State */

const FORMATS =
  'raw lines comma semicolon tab bar kcat kcat-length record consumer-record json json-values json-array json-array-values json-map grid spaces gaps count-first count-last named list replies'.split(
    ' ',
  );
const FORMATS_WITH_HEADER = new Set('raw lines comma semicolon tab bar other record spaces gaps count-last'.split(' '));
const ROLES = ['key', 'weight', 'partition', 'extra', 'ignore'];
/** Skipped lines are quoted if they are within this many bytes of the start. */
const QUOTED_BYTES = 1 << 20;
const QUOTED_LINES = 5;
const QUOTED_LENGTH = 160;

/** @param {Import} current @param {number} place */
function roleOf({ shape, extra }, place) {
  if (shape?.proposal.columns.includes(place)) return 'key';
  if (shape?.proposal.weight === place) return 'weight';
  if (shape?.sight?.partition === place) return 'partition';
  if (extra?.includes(place)) return 'extra';
  if (shape?.sight?.offset === place) return 'offset';
  return shape?.sight?.time === place ? 'time' : 'ignore';
}

/** @param {Record<string, string | number | boolean>} attributes @param {string} value @param {string[][]} options values with their labels */
const select = (attributes, value, options) =>
  el(
    'select',
    { ...attributes, 'data-value': value },
    ...options.map(([id, text]) => el('option', { value: id }, text)),
  );

/** @param {string} name @param {boolean} checked @param {string} text */
const checkbox = (name, checked, text) => el('label', {}, el('input', { type: 'checkbox', name, checked }), text);

/** Offered even if the sheet could not be read. @param {State} state */
function sheetSelect({ current: { workbook }, words }) {
  if (!workbook) return [];
  const sheets = workbook.sheets.map((name) => [name, name]);
  return [el('label', {}, words.text('import.sheet'), select({ name: 'sheet' }, workbook.sheet, sheets))];
}

/** @param {State} state */
function settings({ current: { shape, table, isSheet, topic }, report, words }) {
  if (!shape || !table) return [];
  const topics = topicsOf(report).map(({ id, name }) => [id, name]);
  const formats = FORMATS.map((id) => [id, words.text(`data.form.${id}`)]);
  if (!FORMATS.includes(shape.form)) formats.unshift([shape.form, words.text(`reading.${shape.form}`)]);
  return [
    ...(isSheet ? [] : [el('label', {}, words.text('data.form'), select({ name: 'form' }, shape.form, formats))]),
    ...(FORMATS_WITH_HEADER.has(shape.form) ? [checkbox('header', shape.header, words.text('data.header'))] : []),
    checkbox('base64', table.base64, words.text('import.base64')),
    ...(table.seen && topics.length > 1
      ? [el('label', {}, words.text('import.topic'), select({ name: 'topic' }, topic?.id ?? '', topics))]
      : []),
  ];
}

/** @param {State} state */
function preview({ current, words }) {
  const columns = current.shape?.columns ?? [];
  const roles = columns.map((_, place) => roleOf(current, place));
  const isFull = roles.filter((role) => role === 'key' || role === 'extra').length >= MAX_COLUMNS;
  const heads = roles.map((role, place) => {
    const name = current.shape ? columnName(current.shape, place, words) : '';
    // There is always a key: it moves when another column is made the key.
    const offered =
      role === 'key' ? [] : ROLES.filter((id) => (id === 'extra' ? !isFull : id !== 'ignore' || ROLES.includes(role)));
    const options = [...new Set([...offered, role])].map((id) => [id, words.text(`import.role.${id}`)]);
    return el(
      'th',
      { scope: 'col', 'data-role': role },
      select({ 'data-column': place, 'aria-label': words.text('import.role', { name }) }, role, options),
      el('bdi', {}, name),
    );
  });
  const rows = (current.table?.preview ?? []).map(({ cells }) =>
    el(
      'tr',
      {},
      ...roles.map((role, place) => {
        const text = cells[place] ?? null;
        return el('td', { 'data-role': role }, text === null ? el('em', {}, 'null') : el('bdi', {}, text || '""'));
      }),
    ),
  );
  return el(
    'div',
    {
      class: 'preview',
      role: 'group',
      tabindex: 0,
      hidden: columns.length === 0,
      'aria-label': words.text('import.firstRows'),
    },
    el('table', {}, el('thead', {}, el('tr', {}, ...heads)), el('tbody', {}, ...rows)),
  );
}

/** Names the columns that a shared link can hold. @param {State} state */
function keptColumns({ current: { shape, table, extra = [] }, words }) {
  if (!shape || !table?.rowsRead || shape.columns.length < 2) return [];
  const kept = [...shape.proposal.columns, shape.proposal.weight, ...extra, ...Object.values(shape.sight ?? {})];
  const names = shape.columns.flatMap((_, place) => (kept.includes(place) ? [columnName(shape, place, words)] : []));
  return [el('p', { class: 'hint', 'data-kept': true }, words.text('import.kept', { names: names.join(', ') }))];
}

/** @param {State} state @param {string[]} source the first lines of the input */
function skipped({ current: { table }, words }, source) {
  if (!table) return [];
  const groups = table.notes.map(({ code, count, lines }) => ({
    reason: words.text(`unread.${code}`, { n: count }, count),
    lines: code.startsWith('file-') ? [] : lines,
  }));
  if (table.banners > 0)
    groups.push({
      reason: words.text('import.banners', { n: table.banners }, table.banners),
      lines: table.bannerLines,
    });
  const quote = (/** @type {number} */ line) =>
    el(
      'dd',
      {},
      el('span', {}, words.text('import.line', { n: line })),
      el('code', {}, source[line - 1]?.slice(0, QUOTED_LENGTH) ?? ''),
    );
  const items = groups.flatMap(({ reason, lines }) => [
    el('dt', {}, reason),
    ...(lines.length > 0 ? [...new Set(lines)].slice(0, QUOTED_LINES).map(quote) : [el('dd')]),
  ]);
  return groups.length > 0 ? [el('h3', {}, words.text('import.skipped')), el('dl', {}, ...items)] : [];
}

export class ImportView {
  #element;
  #importer;
  /** @type {State | null} */
  #state = null;
  /** @type {string[]} */
  #source = [];

  /** @param {HTMLElement} element @param {import('./importer.js').Importer} importer @param {AbortSignal} signal */
  constructor(element, importer, signal) {
    this.#element = element;
    this.#importer = importer;
    element.addEventListener('change', ({ target }) => this.#change(/** @type {HTMLInputElement} */ (target)), {
      signal,
    });
  }

  /** @param {State} state */
  update(state) {
    const { current, name, line, notice, words } = state;
    const isBusy = this.#importer.progress !== null;
    if (!isBusy) {
      // Without the source, skipped rows are still listed by number.
      if (current.blob !== this.#state?.current.blob) this.#loadSource(current).catch(() => {});
      this.#state = state;
    }
    setAttribute(this.#element, 'aria-label', words.text('import.review'));
    patch(this.#element, [
      el('header', {}, el('h2', {}, name), button('done', words.text('import.done'))),
      el('p', { role: 'status', 'aria-busy': String(isBusy) }, line),
      el('p', { class: 'issue', role: 'status', hidden: !notice }, notice),
      el('div', { class: 'options' }, ...sheetSelect(state), ...settings(state)),
      el('h3', {}, words.text('import.firstRows')),
      preview(state),
      el('p', { class: 'hint' }, words.text('import.hint')),
      ...keptColumns(state),
      ...skipped(state, this.#source),
      button('close', words.text('data.close')),
    ]);
    if (isBusy) return;
    // A control that was used no longer follows its attributes.
    for (const control of this.#element.querySelectorAll('select')) control.value = control.dataset.value ?? '';
    for (const control of this.#element.querySelectorAll('input')) control.checked = control.defaultChecked;
  }

  /** @param {Import} current */
  async #loadSource({ blob, shape }) {
    this.#source = [];
    const bytes = await blob.slice(0, QUOTED_BYTES).arrayBuffer();
    if (blob !== this.#state?.current.blob) return;
    this.#source = new TextDecoder(shape?.encoding.startsWith('utf') ? shape.encoding : 'utf-8')
      .decode(bytes)
      .split(/\r\n?|\n/);
    this.update(this.#state);
  }

  /** @param {HTMLInputElement} control */
  #change({ name, value, checked, dataset }) {
    if (dataset.column) this.#setRole(Number(dataset.column), value);
    else if (name === 'sheet') this.#importer.selectSheet(value);
    else if (name === 'topic') this.#importer.assign(value);
    else this.#importer.reread({ [name]: name === 'form' ? value : checked });
  }

  /** @param {number} place @param {string} role */
  #setRole(place, role) {
    const { current } = this.#importer;
    if (!current?.shape) return;
    const [key] = current.shape.proposal.columns;
    const extra = (current.extra ?? []).filter((other) => other !== place);
    /** @type {Record<string, string>} */
    const changes = { key: `#${key + 1}` };
    const previous = roleOf(current, place);
    if (previous === 'weight' || previous === 'partition') changes[previous] = 'none';
    if (role === 'extra') extra.push(place);
    else if (role !== 'ignore') changes[role] = `#${place + 1}`;
    this.#importer.reread(changes, extra);
  }
}
