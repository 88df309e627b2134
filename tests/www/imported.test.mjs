// What stays imported, and what Share says that a link lacks.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { valueOf } from '../../www/base/fields.js';
import { linkWarning } from '../../www/figure/notice.js';
import { withoutImported } from '../engine.mjs';
import { Page } from './page.mjs';

const FILE = new File(['key\nqzx:1:cart\nqzx:1:user\nqzx:2:cart\n'], 'keys.csv');
const words = { text: (id) => id };

/** Opens the file, sets these fields, and pastes a short list over its keys. */
async function replacedAfter(fields) {
  const page = await new Page().paste(FILE);
  for (const [field, text] of Object.entries(fields)) page.do({ type: 'edit', field, text });
  await page.paste('oak\nelm\n', { into: 'editor' });
  assert.deepEqual(
    page.report.keys.rows.map(({ key }) => key),
    ['oak', 'elm'],
  );
  return page.session.report.link;
}

test('no key of a replaced file reaches the address, whichever field named it', async () => {
  const key = 'qzx:1:cart';
  for (const field of ['pin', 'yours', 'trace.compare'])
    assert.doesNotMatch(await replacedAfter({ [field]: key }), /qzx|imported/);
  const link = await replacedAfter({ 'redis.command': `MGET ${key} qzx:1:user` });
  assert.match(valueOf(link, 'redis.command'), /qzx/);
  assert.match(withoutImported(link), /rows=oak;elm/);
  assert.doesNotMatch(withoutImported(link), /qzx/);
});

test('Share says that a link lacks the keys only if it does', async () => {
  const sample = (keys, records) =>
    Array.from({ length: records }, (_, n) => {
      const record = { topic: 'orders', partition: n % 12, offset: n, key: `customer-${n % keys}` };
      return JSON.stringify(record);
    }).join('\n');
  const warningFor = async (text) => {
    const { report } = (await new Page().paste(new File([text], 'orders.json'))).session;
    return [linkWarning({ report, words }, 16_000), valueOf(report.link, 'rows') !== ''];
  };
  assert.deepEqual(await warningFor(sample(10, 20)), ['', true]);
  assert.deepEqual(await warningFor(sample(865, 3000)), ['state.incomplete.samples', true]);
  assert.deepEqual(await warningFor(sample(5000, 5000)), ['state.incomplete', false]);
});
