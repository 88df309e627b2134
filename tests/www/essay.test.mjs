// Holds the numbers that are written in the essay to the engine. A fixed result is marked up as <data value="LINK PATH">.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { at, formatted } from '../../www/base/paths.js';
import { Words } from '../../www/base/words.js';
import { Session } from '../engine.mjs';

const read = (name) => readFileSync(new URL(`../../www/${name}`, import.meta.url));
const session = new Session();

function reportOf(link) {
  const report = session.evaluate(link, 100).report();
  assert.deepEqual(report.issues, [], link);
  return report;
}

/** The attributes and the content of each element with this tag. */
function elements(html, tag) {
  const found = [...html.matchAll(new RegExp(`<${tag}( [^>]*)?>([^]*?)</${tag}>`, 'g'))];
  assert.ok(found.length > 0, tag);
  return found.map(([, attributes = '', content]) => {
    const pairs = [...attributes.replaceAll('&amp;', '&').matchAll(/([\w-]+)(?:="([^"]*)")?/g)];
    return { ...Object.fromEntries(pairs.map(([, name, value]) => [name, value ?? true])), content };
  });
}

for (const [name, lang] of [
  ['index.html', 'en'],
  ['id.html', 'id'],
]) {
  const html = String(read(`essay/${name}`));
  const words = new Words(lang, String(read(`pkg/${lang}.json`)));
  const links = Object.fromEntries(elements(html, 'co-partition').map(({ id, link }) => [id, link]));
  const cells = (kind) => {
    const table = elements(html, 'table').find((one) => one.class === kind);
    return elements(table.content, 'tr')
      .slice(1)
      .map((row) => elements(row.content, 'td').map(({ content }) => content));
  };

  test(`${name}: fixed results are the engine's`, () => {
    for (const { value, content } of elements(html, 'data')) {
      const [link, path] = value.split(' ');
      assert.equal(content, formatted(reportOf(link), path, words), value);
    }
    const unchecked = html.replace(/<(data|co-partition) [^]*?<\/\1>|<[^>]*>/g, '');
    assert.doesNotMatch(unchecked, /\d%/);
  });

  test(`${name}: live prose is written in its figure's initial state`, () => {
    for (const { for: id, path, content } of elements(html, 'co-partition-value'))
      assert.equal(content, formatted(reportOf(links[id]), path, words), `${id} ${path}`);
    for (const { for: id, path, equals, hidden } of elements(html, 'co-partition-if'))
      assert.equal(!hidden, String(at(reportOf(links[id]), path)) === equals, `${id} ${path}`);
  });

  test(`${name}: each guess offers its answer, and the figure that states it waits for the guess`, () => {
    for (const { for: id, path, options, fields, reveals } of elements(html, 'co-partition-guess')) {
      const answer = formatted(reportOf(fields ? `${links[id]}&${fields}` : links[id]), path, words);
      assert.ok(options.split('|').includes(answer), id);
      assert.ok(elements(html, 'co-partition').find((figure) => figure.id === id).concealed, id);
      assert.equal(reveals, html.includes(`for="${id}" path="yours.`) ? `${id}-yours` : undefined);
    }
  });

  test(`${name}: the illustrations show the engine's results`, () => {
    const { alignment, consumers, settings } = reportOf(links.topics);
    const cycle = ({ partitions }) =>
      Array.from({ length: alignment.chanceOf[1] }, (_, hash) => String(hash % partitions));
    assert.deepEqual(cells('cycle'), [settings.a, settings.b].map(cycle));
    assert.deepEqual(
      cells('owners'),
      consumers.rows.map(({ a, b }) => [a.join(', '), b.join(', ')]),
    );
    const hits = [...html.matchAll(/width="(\d+%)"[^>]*#hit/g)].map(([, width]) => width);
    assert.deepEqual(
      hits,
      [1, 3].map((members) => words.share(reportOf(`v1:members=${members}`).consumers.shareWeight)),
    );
  });

  test(`${name}: round robin deals the topics in the order that the prose says`, () => {
    const { consumers, settings } = reportOf(links.group);
    const dealt = ['a', 'b'].map((topic) => [
      settings[topic].name,
      Array.from({ length: settings[topic].partitions }, (_, partition) =>
        consumers.rows.findIndex((row) => row[topic].includes(partition)),
      ),
    ]);
    const written = [...html.matchAll(/class="dealt">(\w+)([^<]*)/g)];
    assert.deepEqual(
      written.map(([, topic, rest]) => [topic, rest.match(/\d+/g).map(Number)]),
      dealt.sort(([, one], [, other]) => one[0] - other[0]),
    );
  });

  test(`${name}: has a title card`, () => {
    const card = read(`essay/${/"og:image" content="([^"]+)"/.exec(html)[1]}`);
    assert.deepEqual([card.readUInt32BE(16), card.readUInt32BE(20)], [1200, 630]);
  });
}
