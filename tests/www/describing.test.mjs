// A short list means the same pasted as typed.

import assert from 'node:assert/strict';
import test from 'node:test';

import { Page } from './page.mjs';

const LINES = [
  ...['alice', 'bob,5', 'carol\t2.5', 'dave ', 'user-7', '1001', 'New York', 'tenant=7', 'a<b', '50%off', 'null'],
  ...['"x,y"', '"q",3', '"t-<1..3>"', 'eu:1', 'globex,40%', 'initech=10%', 'hooli 5%', 'acme,140%'],
  ...['Room 12', 'Suite 14', 'eu|acme', 'us|globex', 'user-8', 'user-9'],
  ...['t-<1..3>', '<uuid:20>', 'p-<01..12>,15%', 'r-<9..1>'],
];

/** Each key with its weight and share, and the patterns. */
const rowsOf = ({ actions }) =>
  actions
    .describedRows()
    .rows.map(({ name, isPattern, count, share }) => [name, isPattern, count, share.toFixed(6)].join())
    .sort();

test('a few lines give the same keys and shares pasted as typed, in any order and in one undo step', async () => {
  let seed = 1;
  const random = () => (seed = (seed * 48271) % 0x7fffffff) / 0x7fffffff;
  const shuffled = (all) =>
    all
      .map((one) => [random(), one])
      .sort(([one], [other]) => one - other)
      .map(([, one]) => one);
  const starts = [() => new Page(), () => new Page().do({ type: 'new' }), () => new Page().type('alice')];
  for (let round = 0; round < 120; round += 1) {
    const lines = shuffled(LINES).slice(0, 2 + (round % 7));
    if (lines.every((line) => line.endsWith('%'))) continue;
    const start = starts[round % starts.length];
    const typed = shuffled(lines).reduce((page, line) => page.type(line), start());
    const page = start();
    const { report } = page;
    assert.deepEqual(rowsOf(await page.paste(lines.join('\n'), { into: 'list' })), rowsOf(typed), lines.join(' | '));
    if (page.report.link !== report.link) assert.deepEqual(page.do({ type: 'undo' }).report, report, lines.join(' | '));
  }
});

test('a share beside a count is a share, in either order', async () => {
  for (const text of ['alice,5\nglobex,40%', 'globex,40%\nalice,5'])
    assert.deepEqual(rowsOf(await new Page().paste(text)), ['alice,false,1,0.600000', 'globex,false,1,0.400000']);
});

test('a guessed header or column gives way to the typed reading, and a certain one does not', async () => {
  for (const [text, keys] of [
    ['alice\nuser-1\nuser-2\nuser-3', ['alice', 'user-1', 'user-2', 'user-3']],
    ['Room 12\nSuite 14', ['Room 12', 'Suite 14']],
    ['user_id\nu-1\nu-2', ['u-1', 'u-2']],
    ['     24 oak\n      3 elm', ['oak', 'elm']],
    ['oak\nnull\nnull', ['oak', null]],
  ])
    assert.deepEqual((await new Page().paste(text)).keyNames, keys);
});

test('repeats count, also for a key that is listed', async () => {
  const page = await new Page().type('a').paste('a\nb\na\n');
  assert.deepEqual(rowsOf(page), ['a,false,1,0.750000', 'b,false,1,0.250000']);
});

test('a whole column of percentages is weights, despite stray spaces', async () => {
  for (const text of [
    'tenant,share\nacme,30%\nglobex,10%\n \n',
    'acme,30%\r\nglobex,10% \r\n',
    'acme\t30%\nglobex\t10%',
  ]) {
    const { keys, link } = (await new Page().paste(text)).report;
    assert.deepEqual(
      keys.rows.map(({ key, share }) => [key, share]),
      [
        ['acme', 0.75],
        ['globex', 0.25],
      ],
      text,
    );
    assert.doesNotMatch(link, /shares=/);
  }
});

test('a refused line is named, and the others are added', async () => {
  const page = await new Page().paste('oak\nacme,140%\nelm');
  assert.deepEqual(page.keyNames, ['oak', 'elm']);
  assert.match(page.controller.notice, /^acme,140%: /);
});

test('a salt for hot keys goes with them, and one for all keys stays', async () => {
  const saltAfterTable = async (scope) => {
    const page = new Page(`v1:origin=own&topics=1&rows=megacorp,90;oak,5&a.salt=12&a.salted=${scope}`);
    return (await page.paste('key,count\nbigco,90\nelm,5\n')).report.settings.a.salt;
  };
  assert.deepEqual([await saltAfterTable('hot'), await saltAfterTable('all')], [0, 12]);
});
