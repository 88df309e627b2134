// What the catalog knows about a client that a text mentions, with a sample key next to Java's.

import { button } from '../ui/button.js';
import { commandNode } from '../ui/command.js';
import { el } from '../ui/dom.js';

/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {import('../element/actions.js').Actions['probe']} Probe */
/** @typedef {import('../pkg/copartition.js').ClientFacts & {id: string, name: string}} Client */

const SAMPLE = { key: 'order-1', n: 12 };

/** Nothing if the client gives the key no fixed partition. @param {Client} client @param {Words} words @param {Probe} probe */
function sample({ id, name }, words, probe) {
  const [own, java] = [id, 'java'].map(
    (client) =>
      probe(`v1:topics=1&rows=${SAMPLE.key}&a=${SAMPLE.n}&a.client=${client}`)?.report.keys.rows[0]?.a ?? null,
  );
  if (own === null || java === null) return '';
  const cells = Array.from({ length: SAMPLE.n }, (_, at) =>
    el('span', { 'data-own': at === own, 'data-java': at === java }, String(at)),
  );
  return el(
    'div',
    { class: 'sample' },
    el('p', {}, words.text('unrecognised.sample', SAMPLE)),
    el('div', { 'aria-hidden': 'true' }, ...cells),
    el('p', {}, el('i', { 'data-own': true }), words.text('unrecognised.place', { client: name, n: own })),
    id === 'java'
      ? ''
      : el('p', {}, el('i', { 'data-java': true }), words.text('unrecognised.place', { client: 'Java', n: java })),
  );
}

/** @param {Client} client @param {Words} words @param {Probe} probe */
export function clientFacts(client, words, probe) {
  const rows = client.facts.map(({ label, code, text }) =>
    el('div', {}, el('dt', {}, label), el('dd', {}, code ? commandNode(code) : '', text)),
  );
  const tryIt = button('try-client', words.text('unrecognised.try', { client: client.name }), {
    class: 'link under',
    value: client.id,
  });
  return el(
    'div',
    { class: 'client-facts' },
    el('header', {}, el('h3', {}, client.title), tryIt),
    el('div', {}, el('dl', {}, ...rows), sample(client, words, probe)),
  );
}
