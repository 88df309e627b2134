import assert from 'node:assert/strict';
import { test } from 'node:test';

import { classify } from '../../www/keys/enter.js';
import { detect } from '../../www/keys/read.js';
import { listedKeys, needsClassifying } from '../../www/keys/typed.js';
import { Page } from './page.mjs';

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

test('the page and the playground make the same key of a line', async () => {
  const names = ['ACME Corp', 'Compass Group', 'New York City', 'Time Warner', 'Bank of New York Mellon', 'red oak'];
  for (const line of [...names, 'tenant=7', 'auth:42', 'author=ann', 'bypass 9', 'https://shop.example:8443/a'])
    for (const controls of ['all', 'playground']) {
      const page = new Page('v1:', { controls });
      if (classify(page.actions, line).kind === 'unread') {
        const { kind, extracted } = await detect(new Blob([line]));
        assert.deepEqual([kind, extracted], ['keys', undefined], line);
      }
      assert.ok(page.type(line).keyNames.includes(line), `${controls}: ${line}`);
    }
});

test('the playground leaves out JSON, rows, commands and credentials, and the page has them read', async () => {
  const [playground, page] = [new Page('v1:', { controls: 'playground' }), new Page()];
  const credentials = ['REDIS_PASSWORD=x', 'Authorization: Bearer x', 'requirepass x', 'clientSecret = x', 'APIKey=x'];
  const commands = ['MGET a b', 'hgetall cart', 'AUTH x', 'redis-cli -a x', '127.0.0.1:6379> get a'];
  for (const line of [...credentials, ...commands, 'redis://:x@cache', '{"id":1}']) {
    assert.deepEqual(
      [playground, page].map(({ actions }) => classify(actions, line).kind),
      ['refused', 'unread'],
      line,
    );
    assert.equal((await playground.paste(`${line}\n1,eu,paid\n`)).report.link, 'v1:', line);
  }
});
