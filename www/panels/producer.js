// Who wrote the records that were seen: where they stand against where a rule puts them, and every rule by how much it explains.
//
// Nothing here is listened to: what is pressed or typed is heard by the frame, see `data-set` and `data-seen`.

import { el, setSign } from '../ui/dom.js';
import { keyNode, setButton } from '../ui/said.js';
import { topicsOf } from './topic-order.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {NonNullable<import('../base/engine.js').Report['evidence']['a']>} Found */
/** @typedef {Found['candidates'][number]} Candidate */
/** @typedef {Found['against'][number]} Against */
/** @typedef {NonNullable<Found['course']>} Course */

/** So many keys have a field for their partition. */
const ASKED = 8;
/** So many records that fit nobody are listed, and so many marked. */
const [LISTED, MARKED] = [4, 200];
/** So many rules stand before the fold. */
const BEST = 5;
const SVG = 'http://www.w3.org/2000/svg';
/** The drawing's own units: its width, the height of a partition, and the place for its number. */
const [WIDTH, LANE, EDGE] = [400, 26, 34];

/** What stands in place of charts. @param {Now} now */
export function producer(now) {
  const { evidence } = now.report;
  const seen = /** @type {const} */ (['a', 'b']).flatMap((side) => (evidence[side] ? [{ side, found: evidence[side] }] : []));
  if (seen.length === 0) return el('div', { class: 'producer asks' }, asked('a', now), causes(now), ...files(now));
  const sections = seen.map(({ side, found }) => topic(side, found, now));
  sections.at(-1)?.querySelector('.candidates footer > :last-child')?.before(...files(now));
  return el('div', { class: 'producer' }, ...sections);
}

/** A button per topic that opens its file of records. @param {Now} now */
function files({ report, words, can }) {
  if (!can.tools) return [];
  const label = words.text('import.openFor');
  const buttons = topicsOf(report).map(({ id, name }) => el('button', { type: 'button', class: 'plain', 'data-file-for': id, 'aria-label': `${label} ${name}` }, name));
  return [el('p', { class: 'topicfiles' }, label, ...buttons)];
}

/** @param {'a' | 'b'} side @param {Found} found @param {Now} now */
function topic(side, found, now) {
  const { name } = now.report.settings[side];
  const few = found.keys <= ASKED;
  return el('section', { 'data-topic': side, 'aria-label': name },
    found.course ? course(found, found.course, now) : el('div', { class: 'against' }, ...found.against.map((one) => lanes(one, found, name, now))),
    el('div', { class: 'lists' }, ...misfits(found, now), ...taken(found, now)),
    candidates(side, found, now),
    ...(few ? [asked(side, now)] : []));
}

/** The client's name, with what it takes to choose it. @param {string} id @param {Now} now */
const title = (id, { offers }) => offers.title(id);

/** Where records were seen at the left, where a rule puts them at the right: what is level fits. @param {Against} against @param {Found} found @param {string} topic @param {Now} now */
function lanes({ client, explained, lanes: count, flows }, found, topic, now) {
  const { words } = now;
  const node = (/** @type {string} */ tag, /** @type {Record<string, string | number>} */ attributes, /** @type {string} */ text = '') => {
    const made = document.createElementNS(SVG, tag);
    for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
    made.textContent = text;
    return made;
  };
  const middle = (/** @type {number} */ lane) => (lane + 0.5) * LANE;
  // In one partition stands no more than fills its lane.
  const heaviest = Math.max(...Array.from({ length: count }, (_, lane) => flows.reduce((sum, one) => sum + (one.seen === lane ? one.records : 0), 0)), 1);
  const widthOf = (/** @type {number} */ records) => Math.max((records / heaviest) * (LANE - 8), 1.5);
  const svg = node('svg', { viewBox: `0 0 ${WIDTH} ${count * LANE}`, 'aria-hidden': 'true' });
  const sorted = [...flows].sort((one, other) => Number(one.seen === one.computed) - Number(other.seen === other.computed));
  svg.append(
    ...Array.from({ length: count }, (_, lane) => node('path', { class: 'lane', d: `M0 ${lane * LANE}H${WIDTH}` })),
    ...sorted.flatMap(({ seen, computed, records }) => {
      const [from, to, half] = [middle(seen), middle(computed), WIDTH / 2];
      const d = `M${EDGE} ${from}C${half} ${from} ${half} ${to} ${WIDTH - EDGE} ${to}`;
      const band = node('path', { class: seen === computed ? 'fits' : 'misses', 'stroke-width': widthOf(records), d });
      // Dashes say it without colour; as wide as the records they would hide one another.
      return seen === computed ? [band] : [band, node('path', { class: 'dashes', d })];
    }),
    ...Array.from({ length: count }, (_, lane) => [EDGE / 2, WIDTH - EDGE / 2].map((x) => node('text', { x, y: middle(lane) + 5 }, String(lane)))).flat(),
  );
  const fits = explained === found.observed;
  const icon = el('span', { class: 'icon' });
  setSign(icon, fits ? 'on' : 'off');
  const share = words.text('fix.count', { n: explained, m: found.observed });
  return el('figure', {},
    el('figcaption', {}, el('b', {}, title(client, now)), el('span', { class: fits ? 'fit on' : 'fit off' }, icon, share)),
    el('p', { class: 'sides' }, el('span', {}, words.text('producer.left', { topic })), el('span', {}, words.text('producer.right'))), svg);
}

/** A time of UTC, as the sentences have it. @param {number} time */
const minute = (time) => new Date(time).toISOString().slice(0, 16).replace('T', ' ');

/** How much each writer explains in the course of time, and where one took over. @param {Found} found @param {Course} course @param {Now} now */
function course({ candidates, misfits, byChance, observed }, { from, step, slices }, now) {
  const { words } = now;
  const length = slices.length * step;
  const marked = (/** @type {string} */ name, /** @type {number} */ time, /** @type {string} */ text = '') => {
    const mark = el('span', { class: name }, text);
    mark.style.setProperty('--at', String((time - from) / length));
    return mark;
  };
  const writers = candidates.filter(({ certain }) => certain);
  const begin = writers.find((one) => one.from)?.from?.time;
  const cut = () => (typeof begin === 'number' ? [marked('cut', begin)] : []);
  const strips = writers.flatMap((one, nth) => {
    const bars = slices.map(({ records, explained }) => {
      const bar = el('i', { class: explained[nth] > 0 && explained[nth] === Math.max(...explained) ? 'most' : '' });
      bar.style.setProperty('--share', String(explained[nth] / Math.max(records, 1)));
      return bar;
    });
    const icon = el('span', { class: 'icon' });
    setSign(icon, one.asOther ? 'on' : 'off');
    const [until, since] = [one.to?.time, one.from?.time];
    const when = until ? words.text('producer.until', { time: minute(until) }) : since ? words.text('producer.from', { time: minute(since) }) : '';
    const strip = el('div', { class: `strip ${one.asOther ? 'on' : 'off'}`, 'aria-hidden': 'true' }, ...bars, ...cut());
    strip.style.setProperty('--chance', String(byChance / Math.max(observed, 1)));
    return [el('p', { class: 'writer' }, el('b', {}, title(one.client, now)), el('span', {}, when), el('span', { class: `fit ${one.asOther ? 'on' : 'off'}` }, icon, words.share(one.share ?? 0))), strip];
  });
  const odd = misfits.filter(({ time }) => time !== null).slice(0, MARKED);
  return el('figure', { class: 'course' }, ...strips,
    ...(odd.length > 0 ? [el('div', { class: 'odd', 'aria-hidden': 'true' }, words.text('producer.neither'), ...odd.map(({ time }) => marked('at', Number(time), '×')))] : []),
    el('p', { class: 'ends' }, el('span', {}, minute(from)), el('span', {}, words.text('producer.course')), el('span', {}, minute(from + length))));
}

/** A short table of numbers with its name. @param {string} name @param {string[]} heads @param {(string | Node)[][]} rows @param {string} [rest] */
function list(name, heads, rows, rest = '') {
  const cell = (/** @type {'th' | 'td'} */ tag) => (/** @type {string | Node} */ text) => el(tag, tag === 'th' ? { scope: 'col' } : {}, text);
  return el('table', { class: 'taken' }, el('caption', {}, el('b', {}, name), ...(rest ? [' ', rest] : [])),
    el('thead', {}, el('tr', {}, ...heads.map(cell('th')))), el('tbody', {}, ...rows.map((row) => el('tr', {}, ...row.map(cell('td'))))));
}

/** The first of the records that nobody who was found has written. @param {Found} found @param {Now} now */
function misfits({ misfits, unexplained, candidates }, now) {
  const { words } = now;
  if (misfits.length === 0) return [];
  const writers = candidates.filter(({ certain }) => certain).map(({ client }) => title(client, now));
  const rows = misfits.slice(0, LISTED).map(({ key, partition, expected }) => [keyNode(key), String(partition), ...expected.map((place) => String(place ?? '–'))]);
  const more = misfits.length - rows.length;
  return [list(words.text('producer.misfits', { n: unexplained }, unexplained), [words.text('table.key'), words.text('table.seen'), ...writers], rows, more > 0 ? words.text('producer.moreInTable') : '')];
}

/** Where one client took over from another, partition by partition. @param {Found} found @param {Now} now */
function taken({ candidates }, now) {
  const { words } = now;
  const [before, after] = [candidates.find(({ to }) => to), candidates.find(({ from }) => from)];
  const offsets = after?.from?.offsets ?? [];
  if (!before?.to || !after || offsets.length === 0) return [];
  // Both have the same partitions, in the same order.
  const ends = before.to.offsets;
  const heads = ['table.partition', 'table.lastOffset', 'table.firstOffset'].map((id) => words.text(id));
  return [list(words.text('producer.begins', { client: title(after.client, now) }), heads, offsets.map(({ partition, offset }, at) => [partition, ends[at].offset, offset].map(String)))];
}

/** Every rule that was listed, by how many records it explains. @param {'a' | 'b'} side @param {Found} found @param {Now} now */
function candidates(side, found, now) {
  const { report: { settings }, words } = now;
  const set = settings[side];
  const rows = found.candidates.map((one) => {
    const isSet = one.client === set.client && one.format === set.format && one.partitions === set.partitions;
    const values = { topic: set.name, client: title(one.client, now), format: words.text(`format.${one.format}`), n: one.partitions };
    const take = isSet
      ? el('span', { class: 'summary' }, words.text('producer.taken'))
      : setButton({ set: [[side, String(one.partitions)], [`${side}.client`, one.client], [`${side}.format`, one.format]], text: words.text('producer.take'), title: words.text('producer.takeLabel', values) });
    const bar = el('span', { class: 'bar', 'aria-hidden': 'true' });
    bar.style.setProperty('--share', String(one.explained / Math.max(found.observed, 1)));
    bar.style.setProperty('--chance', String(found.byChance / Math.max(found.observed, 1)));
    const details = [one.format === 'text' ? '' : values.format, one.partitions === set.partitions ? '' : words.text('producer.count', { n: one.partitions }, one.partitions)].filter(Boolean).join(', ');
    const others = one.alike.filter((id) => id !== one.client).map((id) => title(id, now));
    return el('li', { 'data-client': one.client, 'data-certain': one.certain },
      el('span', { class: 'who' }, el('b', {}, values.client), ...(details ? [' ', details] : []),
        ...(others.length > 0 ? [' ', el('small', { title: others.join(', ') }, words.text('producer.alike', { n: others.length }, others.length))] : [])),
      el('span', { class: 'number' }, words.number(one.explained)), bar, take);
  });
  const open = Math.max(BEST, found.candidates.map(({ certain }) => certain).lastIndexOf(true) + 1);
  return el('div', { class: 'candidates' },
    el('p', { class: 'heads' }, el('b', {}, words.text('producer.list')), el('span', {}, words.text('producer.of', { n: found.observed }, found.observed)),
      el('span', { class: 'chance' }, words.text('producer.chance', { n: words.number(Math.round(found.byChance)) }))),
    el('ol', {}, ...rows.slice(0, open)),
    el('footer', {},
      ...(rows.length > open ? [el('details', {}, el('summary', {}, words.text('clients.more', { n: rows.length - open })), el('ol', {}, ...rows.slice(open)))] : []),
      el('button', { type: 'button', class: 'plain', 'data-set': JSON.stringify([[`${side}.seen`, '']]) }, words.text('producer.forget'))));
}

/** One number beside a key: where somebody saw it. @param {'a' | 'b'} side @param {Now} now */
function asked(side, { report, said, words }) {
  const { name, partitions } = report.settings[side];
  const rows = report.keys.rows.filter(({ key }) => key !== null && key !== '').slice(0, ASKED);
  if (rows.length === 0 || report.keys.byRow) return el('div');
  const wrong = said.issues.filter(({ field }) => field === `${side}.seen`).map(({ text }) => text).join(' ');
  return el('div', { class: 'where' }, el('p', {}, el('b', {}, words.text('producer.where'))),
    el('ul', {}, ...rows.map(({ id, key }) => el('li', {}, el('label', {}, keyNode(key ?? ''), ' ',
      el('input', { inputmode: 'numeric', autocomplete: 'off', size: 4, placeholder: `0–${partitions - 1}`, 'data-seen': `${side}:${id}`, 'aria-label': words.text('producer.seenOn', { topic: name, key: key ?? '' }) }))))),
    ...(wrong ? [el('p', { class: 'issue', role: 'status' }, wrong)] : []));
}

/** From how much is missing to what leaves that much out. @param {Now} now */
function causes({ report, words, offers }) {
  const { causes } = report.evidence;
  if (causes.length === 0) return el('div');
  const losses = [...new Set(causes.map(({ missing }) => missing))].filter((missing) => missing !== 'none');
  const named = (/** @type {string} */ kind, /** @type {string} */ value) => (kind === 'client' ? offers.title(value) : kind === 'format' ? words.text(`format.${value}`) : value);
  return el('div', { class: 'causes' }, el('p', {}, el('b', {}, words.text('producer.missing'))), el('p', { class: 'hint' }, words.text('producer.causes', { topic: report.settings.a.name })),
    ...losses.map((missing) => el('details', { 'data-missing': missing }, el('summary', {}, words.text(`missing.${missing}`)),
      el('dl', {}, ...causes.filter((cause) => cause.missing === missing).flatMap(({ kind, share, values }) => [
        el('dt', {}, words.text(`cause.${kind}`), ' ', el('small', {}, words.share(share))), el('dd', {}, values.map((value) => named(kind, value)).join(', '))])))));
}
