import assert from 'node:assert/strict';
import { test } from 'node:test';

import { numbersIn } from '../../www/share/embed-numbers.js';

for (const [langs, text, expected] of [
  [['en', 'id'], '6,8,12', '6|8|12'],
  [['en', 'id'], '100,200', '100|200'],
  [['en', 'id'], '50,100,200', '50|100|200'],
  [['en', 'id'], '3000,4000', '3000|4000'],
  [['en', 'id'], '4, 500, 07,', '4|500|7'],
  [['en', 'id'], '1 8 128', '1|8|128'],
  [['en', 'id'], '0.5; 2.25', '0.5|2.25'],
  [['en'], '6,8, 12', '6|8|12'],
  [['en'], '4,500, 7,500', '4500|7500'],
  [['en'], '900 100,000 1,200,300.5', '900|100000|1200300.5'],
  [['en'], '4.500, 7.500', '4.500|7.500'],
  [['id'], '4.500, 7.500', '4500|7500'],
  [['id'], '4.500,7.500', '4500|7500'],
])
  test(`${text} is ${expected} in ${langs}`, () => {
    for (const lang of langs) assert.deepEqual(numbersIn(text, lang), { values: expected.split('|') });
  });

for (const [langs, text, ambiguous] of [
  [['en', 'id'], '4,500', '4,500'],
  [['en', 'id'], '4,500,7,500', '4,500,7,500'],
  [['en', 'id'], '100,000,200,000', '100,000,200,000'],
  [['en', 'id'], '100,200, 300', '100,200'],
  [['en', 'id'], '4 500, 7 500', '4 500'],
  [['id'], '4,500, 7,500', '4,500'],
  [['id'], '1,5; 2,5', '1,5'],
])
  test(`${text} is ambiguous in ${langs}`, () => {
    for (const lang of langs) assert.deepEqual(numbersIn(text, lang), { ambiguous });
  });
