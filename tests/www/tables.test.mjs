// What a table does to the topics and the tab.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { valueOf } from '../../www/base/fields.js';
import { Page } from './page.mjs';

const WEIGHTED = 'tenant,requests\nacme,900\nglobex,50\ninitech,20\n';
const EVENTS = 'ts,user_id\n2024-05-01T10:00:01Z,u1\n2024-05-01T10:00:02Z,u2\n2024-05-01T10:00:03Z,u3\n';
const UNUSED_NUMBERS = 'name,score\nacme,900\nglobex,50\ninitech,20\n';
const TWO_IDS = 'order_id,customer_id\no1,c1\no2,c1\no3,c2\no4,c3\n';
const OWN = 'v1:origin=own&a=6&b=8&join=keyed&rows=mango;kiwi';

const sourcesOf = (text) => [text, new File([text], 'keys.csv')];
const layoutOf = ({ session: { report } }) => [report.settings.topics, report.settings.panel];

test('a table with one key column keeps 6 vs 8 and the tab, is imported, and replaces own keys', async () => {
  for (const source of [WEIGHTED, EVENTS, UNUSED_NUMBERS].flatMap(sourcesOf))
    for (const link of ['v1:', OWN]) {
      const page = await new Page(link).paste(source);
      const { settings, keys, link: after } = page.session.report;
      assert.deepEqual(layoutOf(page), [2, 'mapping']);
      assert.deepEqual([settings.a.partitions, settings.b.partitions, keys.distinct], [6, 8, 3]);
      assert.equal(valueOf(after, 'imported'), 'keys');
    }
});

test('after New, such a table opens Load only if it has weights', async () => {
  assert.deepEqual(layoutOf(await new Page().do({ type: 'new' }).paste(WEIGHTED)), [1, 'load']);
  assert.deepEqual(layoutOf(await new Page().do({ type: 'new' }).paste(EVENTS)), [1, 'mapping']);
});

test('a key that is guessed among more columns is shown in Load, and the topics stay', async () => {
  const rows = Array.from({ length: 90 }, (_, n) => `2026-03-04,${n % 3 ? 410 : 500 + n},${n}.5`);
  assert.deepEqual(layoutOf(await new Page().paste(`at,room,co2\n${rows.join('\n')}`)), [2, 'load']);
});

test('several key columns open Load, with one topic unless a value of another is chosen', async () => {
  for (const source of sourcesOf(TWO_IDS)) {
    assert.deepEqual(layoutOf(await new Page().paste(source)), [1, 'load']);
    assert.deepEqual(layoutOf(await new Page('v1:b=24').paste(source)), [2, 'load']);
    assert.deepEqual(layoutOf(await new Page(OWN).paste(source)), [2, 'load']);
  }
});
