import assert from 'node:assert/strict';
import { test } from 'node:test';

import { listedKeys, needsClassifying } from '../../www/keys/typed.js';

test('a typed Redis directive, command or call is classified before it can become a key', () => {
  for (const line of ['requirepass a,b', 'MasterAuth\tx', 'hgetall cart', 'FLUSHALL', "redis.call('GET','a')"]) {
    assert.ok(needsClassifying(line), line);
    assert.deepEqual(listedKeys(line), [], line);
  }
});

test('plain keys and lists of names need no reader', () => {
  for (const line of ['user:17', 'New York', 'maple,3']) assert.ok(!needsClassifying(line), line);
  assert.deepEqual(listedKeys('red oak, birch'), ['red oak', 'birch']);
});
