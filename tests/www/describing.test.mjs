import assert from 'node:assert/strict';
import test from 'node:test';

import { splitDescribing } from '../../www/keys/typed.js';

test('a column of percentages stays whole despite stray spaces', () => {
  for (const rest of ['tenant,share\nacme,60%\nglobex,40%\n \n', 'acme,60%\r\nglobex,30% \r\ninitech,10%'])
    assert.deepEqual(splitDescribing(rest), { describing: [], rest });
});

test('patterns and shares are separated from keys and counts', () => {
  assert.deepEqual(splitDescribing('t-<1..9>\noak,3\nacme,40%\nelm'), {
    describing: ['t-<1..9>', 'acme,40%'],
    rest: 'oak,3\nelm\n',
  });
});
