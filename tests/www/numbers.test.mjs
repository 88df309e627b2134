// The numbers that are typed into a row of the key list.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { countIn, percentIn } from '../../www/keys/numbers.js';

test('a share is a percentage with either decimal mark, or nothing', () => {
  assert.deepEqual(['40', ' 40 % ', '12.5%', '12,5', '.5', '0', '100', ' '].map(percentIn), [
    40,
    40,
    12.5,
    12.5,
    0.5,
    0,
    100,
    null,
  ]);
  for (const text of ['101', '-1', 'half', '%', '1e1', '4 0']) assert.equal(percentIn(text), NaN, text);
});

test('a count may have separators only between groups of three digits', () => {
  for (const text of ['2000000', '2,000,000', '2.000.000', ' 2 000 000 ']) assert.equal(countIn(text), 2_000_000, text);
  for (const text of ['', '0', '2.5', '20,00', '-5', '2m']) assert.equal(countIn(text), NaN, text);
});
