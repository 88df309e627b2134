// The Load panel with generated keys.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { says, shown } from './said.mjs';

const ORDERS = 'v1:a=3&a.name=orders&b=3&b.name=payments&workload=orders&panel=load';

test('orders have a hot key until they are keyed by order', () => {
  says(ORDERS, { sentence: 'Hot key: jakarta has' });
  const link = `${ORDERS}&a.key=order&b.key=order`;
  says(link, { sentence: 'No hot partition' });
  assert.equal(shown(link).column('load', 'expected')[0], '≈ 40');
});
