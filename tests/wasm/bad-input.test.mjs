// Invalid values, odd keys and damaged links: the message, and the value that is used instead.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { says, shown } from './said.mjs';

for (const [link, expected] of [
  ['v1:a=0', { issues: '0 is below the minimum. Using 1.', sentence: 'market-updates has 1 partition' }],
  ['v1:a=-1', { issues: '-1 is below the minimum. Using 1.', sentence: 'market-updates has 1 partition' }],
  ['v1:a=1.5', { issues: '“1.5” is not a whole number. Using 1.', sentence: 'market-updates has 1 partition' }],
  ['v1:a=10001', { issues: '10,001 is above the maximum. Using 10,000.', sentence: 'has 10,000 partitions' }],
  ['v1:a=10000&a=abc', { issues: '“abc” is not a number. Still using 10,000.', sentence: 'has 10,000 partitions' }],
  ['v1:rows=a;!null,3', { sentence: 'Records with a null key (weight 3) go to a random partition.' }],
  ...['mapping', 'alignment', 'load', 'redis'].map((panel) => [
    `v1:rows=&panel=${panel}`,
    { sentence: 'No keys to route.' },
  ]),
])
  test(link, () => says(link, expected));

for (const [link, issues] of [
  ['v1:a=6&b=%zz&rows=BBCA,x&%00=1', 'unknown link field'],
  ['v7:a=6&b=8', 'version v7 is unknown. Reading it as v1'],
  ['v1:a=6&ro', 'unknown link field'],
  ['v1:lang=xx&panel=foo&masters=abc', '“foo” is not a valid option'],
])
  test(`a damaged link still has keys: ${link}`, () => {
    says(link, { issues });
    assert.ok(shown(link).table('mapping').length > 0);
  });

test('odd keys are escaped for display, and duplicates are summed', () => {
  const keys = ['nul\0key', '😀', '\u202eabc', 'BBCA ', 'x'.repeat(2000)];
  const rows = shown(`v1:rows=dup,1;dup,2.5;${keys.map(encodeURIComponent).join(';')};!null,3`).table('mapping');
  assert.deepEqual(
    rows.map(({ key }) => key),
    ['dup', 'nul␀key', '😀', '\\u{202e}abc', 'BBCA·', `${'x'.repeat(120)}…`, 'null key'],
  );
  assert.equal(rows[0].weight, '3.5');
  assert.deepEqual(rows.at(-1), { key: 'null key', a: 'random', b: 'random', 'lines-up': 'random', weight: '3' });
});
