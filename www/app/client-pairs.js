// The user's mapping under each pair of common clients. Selecting a pair sets both.

import { decisive } from '../base/origin.js';
import { el, sign } from '../ui/dom.js';

/** @typedef {import('../element/now.js').Now} Now */
/** @typedef {NonNullable<Now['report']['clientPairs']>} Pairs */

const SVG = 'http://www.w3.org/2000/svg';

/** Mapping in miniature. @param {[number, number][]} lines @param {number} lanes */
function thumbnail(lines, lanes) {
  const svg = sign('thumbnail');
  svg.setAttribute('viewBox', `0 -0.5 2 ${lanes}`);
  svg.setAttribute('preserveAspectRatio', 'none');
  for (const isMatch of [false, true]) {
    const path = svg.appendChild(document.createElementNS(SVG, 'path'));
    const curves = lines.filter(([a, b]) => (a === b) === isMatch).map(([a, b]) => `M0 ${a}C1 ${a} 1 ${b} 2 ${b}`);
    path.setAttribute('d', curves.join(''));
  }
  return svg;
}

/** @param {number | null} matching @param {number} keys */
function resultId(matching, keys) {
  if (matching === null) return 'pairs.chance';
  return matching === keys ? 'pairs.all' : matching === 0 ? 'pairs.none' : 'pairs.some';
}

/** @param {Now} now */
export function clientPairs({ report, words, offers }) {
  const { clients, keys, cells } = /** @type {Pairs} */ (report.clientPairs);
  const { a, b } = report.settings;
  const nameOf = (/** @type {string} */ id) => offers.title(id);
  /** Whether the user has chosen another client. @param {'a' | 'b'} side @param {string} id */
  const isRuledOut = (side, id) => !decisive(report).includes(`${side}.client`) && report.settings[side].client !== id;
  /** @param {string} scope @param {string} id */
  const head = (scope, id) =>
    el(
      'th',
      { scope },
      nameOf(id),
      ' ',
      el('small', {}, (scope === 'row' && offers.libraries(id).join(', ')) || offers.hash(id)),
    );
  /** @param {Pairs['cells'][number][number]} pair @param {string} ofA @param {string} ofB */
  const cell = ({ matching, lines }, ofA, ofB) => {
    const result = words.text(resultId(matching, keys), { n: matching ?? 0, m: keys }, keys);
    const attributes = {
      type: 'button',
      'aria-label': words.text('pairs.cell', {
        a: nameOf(ofA),
        b: nameOf(ofB),
        topicA: a.name,
        topicB: b.name,
        result,
      }),
      'data-set': JSON.stringify(Object.entries({ 'a.client': ofA, 'b.client': ofB })),
      'data-match': matching === keys,
      'data-ruled-out': isRuledOut('a', ofA) || isRuledOut('b', ofB),
    };
    return el('td', {}, el('button', attributes, thumbnail(lines, Math.max(a.partitions, b.partitions)), result));
  };
  const rows = clients[0].map((ofA, row) =>
    el('tr', {}, head('row', ofA), ...cells[row].map((pair, column) => cell(pair, ofA, clients[1][column]))),
  );
  const [byA, byB] = [a, b].map(({ name }) => words.text('pairs.writtenBy', { topic: name }));
  const { distinct } = report.keys;
  const title = distinct === 0 ? 'pairs.title.sample' : keys < distinct ? 'pairs.title.some' : 'pairs.title';
  const table = el(
    'table',
    {},
    el('caption', {}, words.text(title, { n: keys }, keys)),
    el(
      'tr',
      {},
      el('td', { rowspan: 2, class: 'axis' }, byA),
      el('td', { colspan: clients[1].length, class: 'axis' }, byB),
    ),
    el('tr', {}, ...clients[1].map((id) => head('col', id))),
    ...rows,
  );
  const hint = words.text('pairs.hint', { format: words.text(`format.${a.format}`) });
  return el(
    'div',
    { class: 'client-pairs' },
    table,
    el('p', { class: 'hint' }, `${words.text('pairs.select')} ${hint}`),
  );
}
