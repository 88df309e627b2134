// Nothing of an earlier task changes a later one, and damaged keys stay without a verdict.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Page } from './page.mjs';

const OWN = 'v1:origin=own&topics=1&a=6&a.client=java&panel=load';
const lines = (count, line) => Array.from({ length: count }, (_, index) => line(index)).join('\n');
const group = (topic) =>
  'GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n' +
  lines(6, (partition) => `billing ${topic} ${partition} 50 60 10 c-1 /192.0.2.1 c`);

test('real data ends a salt, and a few more keys do not', async () => {
  const many = lines(400, (id) => `shop-${id}`);
  for (const [source, salt] of [
    [many, 0],
    [new File(['shop-1\n'], 'keys.txt'), 0],
    [group('orders'), 0],
    ['shop-1\nshop-2', 4],
  ])
    assert.equal((await new Page(`${OWN}&rows=acme,60;b;c;d&a.salt=4`).paste(source)).report.settings.a.salt, salt);
});

test("output about another topic removes a named topic's keys and rate, in one step", async () => {
  const planned = () => new Page(`${OWN}&rows=&a.name=orders&patterns=t-<1..50>&rate=900`);
  const state = ({ report }) => [report.keys.distinct, report.link.includes('rate=900')];
  assert.deepEqual(state(await planned().paste(group('orders'))), [50, true]);
  const other = await planned().paste(group('invoices'));
  assert.deepEqual(state(other), [0, false]);
  assert.deepEqual(state(other.do({ type: 'undo' })), [50, true]);
});

test('damaged keys have no verdict in their link, until they are accepted or replaced', async () => {
  const pasted = () => new Page(`${OWN}&rows=`).paste(lines(60, (id) => `${1000 + id}.0`));
  const reason = ({ report }) => report.answer.reason;
  const page = await pasted();
  assert.deepEqual([reason(page), reason(new Page(page.report.link))], ['damaged-keys', 'damaged-keys']);
  assert.notEqual(reason(await new Page(page.report.link).paste(new File(['a\nb\n'], 'keys.txt'))), 'damaged-keys');
  for (const [damaged, key] of [
    ['keep', '1000.0'],
    ['whole', '1000'],
  ]) {
    const again = await pasted();
    await again.importer.reread({ damaged });
    assert.notEqual(reason(again.do()), 'damaged-keys');
    assert.equal(again.keyNames[0], key);
  }
});
