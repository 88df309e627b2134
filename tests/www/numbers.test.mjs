// Typed numbers.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { countIn, percentIn, ungrouped, ungroupedDecimal } from '../../www/ui/numbers.js';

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

test('thousands separators are removed, and any other text stays as typed', () => {
  for (const text of ['1,000', '1.000', '1 000', '1\u00a0000', '1\u202f000', "1'000", '1_000', ' 1,000 '])
    assert.equal(ungrouped(text), '1000', text);
  for (const text of ['1,5', '1.5', '1,00', '1,0000', '0.500', '1000,000', '1,000.000', '1.000,000', '-1,000', '1,'])
    assert.equal(ungrouped(text), text);
});

test('in a number that may have decimals, one dot separates thousands only in Indonesian', () => {
  const texts = ['5.000', '5,000', '5.000.000', '0.125', '2.5'];
  const read = (isEnglish) => texts.map((text) => ungroupedDecimal(text, isEnglish));
  assert.deepEqual(read(true), ['5.000', '5000', '5000000', '0.125', '2.5']);
  assert.deepEqual(read(false), ['5000', '5000', '5000000', '0.125', '2.5']);
});
