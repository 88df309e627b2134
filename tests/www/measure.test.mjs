// Weighted keys make the charts measure traffic, unless `by` is chosen.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { valueOf } from '../../www/base/fields.js';
import { editRow } from '../../www/keys/describe.js';
import { captionedEmbed } from '../../www/share/embed-idea.js';
import { Page } from './page.mjs';

const OWN = 'v1:origin=own&a=6&b=8&join=keyed&rows=mango;kiwi';
const WEIGHTS = 'acme,900\nglobex,50\n';
const PLAYGROUND = { controls: 'playground' };

const byOf = (page) => valueOf(page.session.report.link, 'by');
const file = (text) => new File([text], 'keys.csv');
const lines = (count, line) => Array.from({ length: count }, (_, index) => line(index)).join('\n');
const choose = (page, by) => (page.actions.edit('by', by), page.do());
const editText = (page, text) => (page.actions.typeKeys(text), page.do());

const WEIGHTED = {
  'a typed weight': (page) => page.type('acme,900'),
  'a typed share': (page) => page.type('acme,40%'),
  'a pattern with a share': (page) => page.type('shop-<1..9>,40%'),
  'a pasted list': (page) => page.paste(WEIGHTS),
  'a list with one weight': (page) => page.paste('acme,900\nglobex\ninitech\n'),
  'a long list': (page) => page.paste(lines(60, (n) => `shop-${n},${900 - n}`)),
  'a list with repeats': (page) => page.paste(lines(60, (n) => `shop-${n % 7}`)),
};
const WEIGHTED_FOR_READER = {
  'a table': (page) => page.paste(`tenant,count\n${WEIGHTS}`),
  'a file': (page) => page.paste(file(WEIGHTS)),
  'a file with repeats': (page) => page.paste(file('acme\nacme\nglobex\n')),
  "the editor's text": (page) => editText(page, WEIGHTS),
};

for (const [name, enter] of Object.entries({ ...WEIGHTED, ...WEIGHTED_FOR_READER }))
  test(`${name} sets by=traffic in the same undo step, unless by is chosen`, async () => {
    for (const attributes of name in WEIGHTED ? [{}, PLAYGROUND] : [{}])
      for (const link of ['v1:a=6', OWN]) {
        const page = await enter(new Page(link, attributes));
        assert.equal(byOf(page), 'traffic');
        assert.equal(byOf(page.do({ type: 'undo' })), '');
        assert.equal(byOf(await enter(new Page(`${link}&by=keys`, attributes))), 'keys');
        assert.equal(byOf(await enter(choose(new Page(link, attributes), 'keys'))), 'keys');
      }
  });

test("a share that is typed into a key's row sets it too", () => {
  const page = new Page(OWN);
  editRow(page.actions, { kind: 'share', row: 0, value: 40 });
  assert.equal(byOf(page.do()), 'traffic');
});

test('opened links and keys without weights do not set it', async () => {
  assert.equal(byOf(new Page('v1:rows=acme,900;globex,50')), '');
  assert.equal(byOf(await new Page().paste('v1:rows=acme,900;globex,50')), '');
  for (const line of ['acme', 'acme,1', '"acme,900"', 'shop-<1..9>']) assert.equal(byOf(new Page().type(line)), '');
  assert.equal(byOf(await new Page().paste(file('acme\nglobex\n'))), '');
  assert.equal(byOf(editText(new Page(OWN), 'mango,1\nkiwi,1\nfig')), '');
});

test('it stays while weighted keys do, and goes with them unless it is chosen', async () => {
  const weighted = () => new Page().paste(WEIGHTS);
  const replace = (page) => page.paste(file('oak\nelm\n'));
  assert.equal(byOf(await (await weighted()).type('fig').paste('oak\nelm\n')), 'traffic');
  assert.equal(byOf(await replace(await weighted())), '');
  assert.equal(byOf(editText(await weighted(), 'acme\nglobex')), '');
  assert.equal(byOf(editText(new Page(OWN).type('acme,40%'), 'mango\nfig')), 'traffic');
  assert.equal(byOf(await replace(choose(await weighted(), 'traffic'))), 'traffic');
  assert.equal(byOf(await replace(new Page(`${OWN}&by=traffic`))), 'traffic');
  assert.equal(byOf(await choose(await weighted(), 'keys').paste(file(WEIGHTS))), 'keys');
});

test('a captioned Mapping figure counts keys like its result, unless traffic is chosen', async () => {
  const fieldsOf = (page) => captionedEmbed('none', page, { maxPartitions: 100 }).fields;
  const page = await new Page().paste(WEIGHTS);
  assert.deepEqual(fieldsOf(page), ['by=keys']);
  assert.deepEqual(fieldsOf(choose(page, 'traffic')), []);
});
