// The main job by each path that a visitor can take, and what a link then shares.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { USER_DATA } from '../../www/base/field-table.js';
import { pickFields } from '../../www/base/fields.js';
import { Words } from '../../www/base/words.js';
import { disclosure, settingsLink, withImported } from '../../www/share/disclosure.js';
import { Page, evaluate, file, presets } from './page.mjs';

const KEYS = ['alice', 'bob', 'carol', 'dave', 'erin'];
const TABS = ['mapping', 'alignment', 'load', 'redis', 'consumers', 'records', 'plan'];

const typeAll = (page) => KEYS.reduce((next, key) => next.type(key), page);
const paste = (page) => page.paste(KEYS.join('\n'));
const PATHS = {
  'the landing page': typeAll,
  New: (page) => typeAll(page.do({ type: 'new' })),
  'a paste': paste,
  'a paste after New': (page) => paste(page.do({ type: 'new' })),
};

for (const [name, path] of Object.entries(PATHS))
  test(`by way of ${name}, a tab has the same topics, keys and headline after any other tabs`, async () => {
    const start = () => path(new Page());
    const visit = (page, tab) => {
      const { report, said, keyNames } = page.do({ type: 'edit', field: 'panel', text: tab });
      const { topics, a, b, join } = report.settings;
      return { topics, a, b, join, keyNames, sentence: said.sentence };
    };
    const expected = await Promise.all(TABS.map(async (tab) => visit(await start(), tab)));
    for (const { topics, keyNames } of expected)
      assert.deepEqual([topics, keyNames], [name.includes('New') ? 1 : 2, KEYS]);
    const page = await start();
    for (let [seed, step] = [name.length, 0]; step < 40; step++) {
      seed = (seed * 48271) % 0x7fffffff;
      const index = seed % TABS.length;
      assert.deepEqual(visit(page, TABS[index]), expected[index], `${TABS[index]} in step ${step}`);
    }
  });

test('Share counts the keys that the link itself has', () => {
  const words = new Words('en', file('../../www/pkg/en.json'));
  const contents = (fields) => disclosure({ report: evaluate(`v1:${fields}`).report, words, presets });
  const ids = Array.from({ length: 2996 }, (_, n) => `c${n}`).join(';');
  for (const [fields, expected] of [
    [`rows=${ids}`, '2,996 keys'],
    ['rows=x,9;y%3Bz;!null&a.salt=8', '2 keys'],
    ['rows=x&shares=x,10;y,20&patterns=k<1..500>', '2 keys and 1 key pattern'],
    ['columns=city+id&rows=bali+1;bali+2;medan+3', '3 rows of keys'],
  ])
    assert.equal(contents(fields), `The link, the Markdown and the embed code contain ${expected}.`);
  assert.equal(contents('a=7'), '');
});

test('a button and the line below it have the same count', () => {
  const words = new Words('en', file('../../www/pkg/en.json'));
  for (const [fields, count] of [
    ['columns=city+id&rows=bali+1;bali+2;medan+3', '3 rows of keys'],
    ['rows=x;y&a.seen=x+0;y+1&b.seen=z+2', '3 keys'],
  ]) {
    const link = `v1:imported=keys&${fields}`;
    assert.equal(withImported('Copy', [link], words), `Copy with ${count}`);
    assert.ok(disclosure({ report: evaluate('v1:rows=x').report, words, presets }, link).includes(count), fields);
  }
});

test('a link of settings has no key in any field, and keeps the names of topics and columns', () => {
  const everywhere = [
    'rows=secret1;secret2&pin=secret1&yours=secret3&trace.compare=secret4&patterns=secret<5..6>&shares=secret7,5',
    'topics=3&a.seen=secret1+0&b.seen=secret2+1&t3.seen=secret3+2',
    'panel=redis&redis.command=GET%20secret&redis.families=secret:{<id>}&redis.linked=secret:{<id>}',
    'observed=source+group;group+secret;end+orders+9,9;lag+orders+4,0&observed.group=secret',
    'columns=city+id&a.key=id&rows=secret1+secret2',
    `columns=city+id&a.key=id&rows=${Array.from({ length: 9000 }, (_, n) => `secret+secret${n}`).join(';')}&pin=secret1`,
  ];
  for (const fields of everywhere) {
    const { report } = evaluate(`v1:origin=own&a.name=orders&a=12&${fields}`);
    assert.match(report.link, /secret/);
    const link = settingsLink(report);
    assert.doesNotMatch(link, /secret/);
    const { settings, keys, issues } = evaluate(link).report;
    assert.deepEqual(
      [settings.a, settings.columns, keys.distinct, issues],
      [report.settings.a, report.settings.columns, 0, []],
    );
  }
  for (const { link } of presets)
    assert.deepEqual(pickFields(settingsLink(evaluate(link).report), Object.keys(USER_DATA)), ['rows='], link);
});
