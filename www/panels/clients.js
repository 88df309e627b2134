// The key of Trace on every client: the usual answers a line each, and as tables all of them and where any two clients agree.

import { badge, el, setSign } from '../ui/dom.js';
import { place } from './trace/marks.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {import('../pkg/copartition.js').ClientRow} ClientRow */
/** @typedef {import('../pkg/copartition.js').TraceReport} Trace */

/** So much of a key stands in a caption. */
const MOST_OF_A_KEY = 24;
/** So many answers have a line under the steps, each with the names of clients that fill about so many letters. */
const [LINES, LETTERS] = [6, 90];

/** What most clients answer; a figure in an article has no room for it. @param {Now} now */
export function answers(now) {
  const { trace } = now.report;
  return trace && !trace.slot && trace.clients.length > 0 && now.can.tools ? clientTable(trace, now, true) : null;
}

/** The same key on every client, and where any two of them agree. @param {Now} now */
export function clientTables(now) {
  const { trace, agreement } = now.report;
  if (!trace || trace.slot) return null;
  return el('div', {}, ...(trace.clients.length > 0 ? [clientTable(trace, now, false)] : []), ...(agreement.keys > 0 ? [agreementTable(now)] : []));
}

/**
 * The same key on every client, those together that send it to the same partitions; the answers of both topics' clients first, then by how many they are.
 * @param {Trace} trace @param {Now} now @param {boolean} isShort whether the first answers get a line each, and the others none
 */
function clientTable(trace, now, isShort) {
  const { report, said, words } = now;
  /** @type {Map<string, ClientRow[]>} */
  const groups = new Map();
  for (const client of trace.clients) {
    const id = [client.a, client.b, client.a === null || client.b === null ? words.text(`way.${client.way}`) : ''].join(' ');
    const group = groups.get(id);
    if (group) group.push(client);
    else groups.set(id, [client]);
  }
  const own = said.topics[0].row;
  const tone = (/** @type {ClientRow[]} */ group) =>
    group[0].a === null || group[0].b === null ? 'random' : group.some(({ row }) => row === own) ? 'on' : group[0].a === trace.a.partition ? 'luck' : 'off';
  const rank = (/** @type {ClientRow[]} */ group) => ({ on: 1e6, random: -1e6 }[/** @type {string} */ (tone(group))] ?? 0) + (group.some(({ row }) => row === said.topics[1]?.row) ? 1e3 : 0) + group.length;
  const sorted = [...groups.values()].sort((one, other) => rank(other) - rank(one));
  const { settings } = report;
  /** @type {('a' | 'b')[]} */
  const sides = (isShort || settings.topics === 1) && settings.a.partitions === settings.b.partitions && trace.clients.every(({ a, b }) => a === b) ? ['a'] : ['a', 'b'];
  const rows = sorted.slice(0, isShort ? LINES : undefined).map((group) => {
    const [{ way }] = group;
    const icon = el('span', { class: 'icon' });
    setSign(icon, tone(group));
    const answer = tone(group) === 'random' ? words.text(`way.${way}`) : words.text(`clients.${tone(group)}`);
    return el('tr', { 'data-rows': isShort ? null : group.map(({ row }) => row).join(' ') },
      el('td', { 'data-col': 'answer' }, icon, el('span', { class: 'hidden' }, answer)),
      ...sides.map((side) => el('td', { class: 'number', 'data-col': side }, place(group[0][side], way, words))),
      el('td', { 'data-col': 'clients' }, ...(isShort ? firstNames : clientNames)(group.map(({ row }) => row), now)));
  });
  const head = el('tr', {}, el('td', {}),
    ...sides.map((side) => el('th', { scope: 'col', class: 'number', 'data-col': side }, words.text('clients.count', { n: settings[side].partitions }))),
    el('th', { scope: 'col', 'data-col': 'clients' }, words.text('clients.head')));
  const caption = el('caption', {}, el('b', {}, words.text('clients.title', { key: trace.key.length > MOST_OF_A_KEY ? `${trace.key.slice(0, MOST_OF_A_KEY - 1)}…` : trace.key })), ' ', words.text(rows.length < sorted.length ? 'clients.inTable' : 'clients.groups', { n: sorted.length }, sorted.length));
  return el('table', { class: 'answers', 'data-table': isShort ? 'answers' : 'clients' }, caption, el('thead', {}, head), el('tbody', {}, ...rows));
}

/**
 * The first clients with one answer, those of the topics before all, and the others behind a fold.
 * @param {string[]} rows @param {Now} now @returns {(Node | string)[]}
 */
function firstNames(rows, { said, words, offers }) {
  const isOwn = (/** @type {string} */ id) => said.topics.some(({ row }) => row === id);
  // A client as it comes goes before one that was told otherwise.
  const rank = (/** @type {import('../pkg/copartition.js').ClientName} */ { id, title, client }) => (isOwn(id) ? 0 : title === client ? 1 : 2);
  const all = rows.flatMap((id) => offers.clientNames.get(id) ?? []).sort((one, other) => rank(one) - rank(other));
  const names = [...all.map(({ id, title }) => ({ title, own: isOwn(id) })), ...all.flatMap(({ runBy }) => runBy.map((title) => ({ title, own: false })))];
  const leading = new Set(offers.leadingClients);
  names.sort((one, other) => Number(other.own) - Number(one.own) || Number(leading.has(other.title)) - Number(leading.has(one.title)));
  let letters = 0;
  const first = names.filter(({ title }, at) => (letters += title.length + 2) <= LETTERS || at === 0);
  const listed = (/** @type {typeof names} */ some) => some.flatMap(({ title, own }, at) => [at > 0 ? ' · ' : '', own ? el('b', {}, title) : title]);
  const rest = names.slice(first.length);
  const more = el('details', {}, el('summary', {}, words.text('clients.more', { n: rest.length })), ...listed(rest));
  return [...listed(first), ...(rest.length > 0 ? [' ', more] : [])];
}

/**
 * Clients with one answer, first those that agree with the first for every key; the others only do for this one.
 * @param {string[]} rows @param {Now} now @returns {(Node | string)[]}
 */
function clientNames(rows, { report, words, offers }) {
  const classOf = new Map(report.agreement.classes.flatMap((rows, at) => rows.map((row) => [row, at])));
  const first = classOf.get(rows[0]);
  const names = rows.flatMap((id) => offers.clientNames.get(id) ?? []);
  const [always, luck] = [true, false].map((same) => names.filter(({ id }) => (classOf.get(id) === first) === same));
  const one = (/** @type {string} */ client, /** @type {string} */ chosen) => el('span', { class: 'who' }, client, ...(chosen ? [' ', el('i', {}, chosen)] : []));
  const all = (/** @type {import('../pkg/copartition.js').ClientName[]} */ some) => some.flatMap(({ client, title, chosen, runBy }) => [one(client || title, chosen), ...runBy.map((client) => one(client, ''))]);
  const listed = (/** @type {Node[]} */ nodes) => nodes.flatMap((node, at) => (at > 0 ? [', ', node] : [node]));
  const lucky = luck.length > 0 && first !== undefined ? [' ', el('span', { class: 'lucky' }, words.text('clients.byLuck')), ' '] : [];
  const most = fold(all(always), words, listed);
  return luck.length > 0 && first === undefined ? fold(all([...always, ...luck]), words, listed) : [...most, ...lucky, ...fold(all(luck), words, listed)];
}

/** So many clients of one answer are named at once. */
const NAMED = 14;

/**
 * The first of many names, the others behind a fold.
 * @param {Node[]} names @param {Words} words @param {(nodes: Node[]) => (Node | string)[]} listed @returns {(Node | string)[]}
 */
function fold(names, words, listed) {
  if (names.length <= NAMED + 2) return listed(names);
  const rest = names.slice(NAMED);
  return [...listed(names.slice(0, NAMED)), ', ', el('details', {}, el('summary', {}, words.text('clients.more', { n: rest.length })), ...listed(rest))];
}

/**
 * Clients × clients: per cent of the keys that land elsewhere, below the diagonal with topic A's count, above it with topic B's.
 * Only the two clients at hand are coloured by their answer; of the others agreement is, since nearly everything else differs.
 * @param {Now} now
 */
function agreementTable({ report, said, words, offers }) {
  const { classes, elsewhere, keys } = report.agreement;
  const { a, b } = report.settings;
  const letters = classes.map((rows) => said.topics.map(({ row }, at) => (rows.includes(row) ? 'AB'[at] : '')).join(''));
  const name = (/** @type {number} */ at) => offers.clientNames.get(classes[at][0])?.className ?? '';
  const tone = (/** @type {number} */ row, /** @type {number} */ column) => {
    const share = elsewhere[row * classes.length + column];
    if (row === column) return 'self';
    if (share === null) return '';
    if (share === 0) return 'agree';
    return `${letters[row] || letters[column] ? 'hand' : 'rest'}${share >= 0.5 ? ' much' : ''}`;
  };
  const cell = (/** @type {number} */ row, /** @type {number} */ column) => {
    const share = elsewhere[row * classes.length + column];
    const title = row === column ? '' : words.text('pick.clients', { row: name(row), column: name(column), n: (row > column ? a : b).partitions, share: share === null ? '–' : words.share(share) });
    return el('td', { class: tone(row, column), 'data-col': classes[column][0], title }, row === column ? '' : share === null ? '–' : words.percent(share));
  };
  const head = el('tr', {}, el('td', {}), ...classes.map((_, at) => el('th', { scope: 'col', class: letters[at] ? 'hand' : '', title: name(at) }, String(at + 1), el('span', { class: 'hidden' }, ` ${name(at)}`))));
  const body = classes.map((rows, row) => el('tr', { 'data-rows': rows.join(' ') },
    el('th', { scope: 'row', 'data-col': 'client', class: letters[row] ? 'hand' : '', title: rows.map((id) => offers.title(id)).join(', ') },
      el('span', { class: 'place' }, String(row + 1)), ...[...letters[row]].map((letter) => badge(letter === 'A' ? 'A' : 'B')), name(row)),
    ...classes.map((_, column) => cell(row, column))));
  const caption = el('caption', {}, el('b', {}, words.text('table.agreement', { n: keys }, keys)), ' ',
    words.text('agreement.where', { a: a.name, b: b.name, n: a.partitions, m: b.partitions }));
  return el('div', { class: 'matrixbox', tabindex: 0, role: 'region', 'aria-label': words.text('table.agreement', { n: keys }, keys) },
    el('table', { 'data-table': 'agreement' }, caption, el('thead', {}, head), el('tbody', {}, ...body)));
}
