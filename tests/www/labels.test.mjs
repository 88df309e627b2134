// The labels of the key list and of Records' steps, against the real engine. Those of the charts are tested natively.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { seeded } from '../seeded.mjs';
import { Page } from './page.mjs';

const TREES = ['alder', 'birch', 'cedar', 'elm', 'fir', 'hazel', 'juniper', 'larch', 'maple', 'oak'];
const TOWNS = ['jakarta-selatan', 'jakarta-utara', 'bandung', 'medan'];
const FORMS = [
  (tree, town, id) => `merchant-${tree}mart-${town}-${id % 2 ? 'prod' : 'staging'}`,
  (tree, town, id) => `acme-${town}-${tree}-${id}-subscription`,
  (tree, town, id) => `shop:${town}:customer:{${id}}:${tree}:shopping-cart`,
];

function keysOf(seed) {
  const { below, pick } = seeded(seed);
  const form = pick(FORMS);
  return [...new Set(Array.from({ length: 2 + below(30) }, () => form(pick(TREES), pick(TOWNS), 100 + below(20))))];
}

const pageOf = (keys, panel) =>
  new Page(`v1:origin=own&topics=2&join=keyed&panel=${panel}&rows=${keys.map(encodeURIComponent).join(';')}`);
const assertDistinct = (labels) => assert.equal(new Set(labels).size, labels.length, labels.join('\n'));

test('no two keys of the list have one label, and a hash tag stays visible', () => {
  for (let seed = 0; seed < 60; seed++) {
    const keys = keysOf(seed);
    for (const panel of ['mapping', 'redis']) {
      // A whole line of the sidebar.
      const { rows } = pageOf(keys, panel).actions.keys({ to: keys.length, columns: 37 });
      assertDistinct(rows.map(({ labels }) => labels[0]));
      for (const { row, labels } of rows) assert.ok(labels[0].includes(/\{\d+\}/.exec(row.key)?.[0] ?? ''), labels[0]);
    }
  }
});

test('no two steps of a replay have one label, and a step without room has none', () => {
  for (let seed = 0; seed < 60; seed++) {
    const { report, actions } = pageOf(keysOf(seed), 'records');
    const labels = (columns) => report.records.lookups.flatMap(({ key }) => actions.replayLabel(key, columns) ?? []);
    for (const columns of [9, 12, 20]) assertDistinct(labels(columns));
    assert.deepEqual([labels(7).length, labels(60).length], [0, report.records.lookups.length]);
  }
});
