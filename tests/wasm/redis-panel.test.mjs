// The Redis panel: replies to commands, key patterns and fixes.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { says, shown } from './said.mjs';

const command = (text) => `v1:panel=redis&redis.command=${encodeURIComponent(text)}`;
const MORE = `v1:panel=redis&redis.more=${encodeURIComponent('audit:<key>;log:<key>')}`;

for (const [link, expected] of [
  ['v1:panel=redis', { fixes: ["MGET 'market:{BBCA}' 'notif:{BBCA}'", 'Migrate stored keys to the new names first.'] }],
  ['v1:panel=redis&tags=on', { verdict: 'one-slot' }],
  [
    command('MGET user:1001:profile user:1001:cart'),
    { sentence: 'CROSSSLOT: the two keys are in different slots.', fixes: 'MGET {user:1001}:profile {user:1001}:cart' },
  ],
  [command('MGET {user:1001}:profile {user:1001}:cart'), { sentence: 'The command runs.' }],
  [command('MGET user:1 user:2'), { fixes: 'Send one command per slot' }],
  [MORE, { sentence: 'CROSSSLOT: the keys are in different slots.' }],
  [`${MORE}&tags=on`, { sentence: 'Every set of keys can be used in one command.' }],
  ['v1:panel=redis&redis.more=log:', { issues: 'Skipped “log:”: a pattern must contain <key>' }],
])
  test(link, () => says(link, expected));

test('each line is answered by the master that is asked, a transaction at its end', () => {
  const link = command('MULTI\nSET market:BBCA 1\nSET notif:BBCA 2\nEXEC\nGET market:BBRI\n');
  assert.deepEqual(shown(link).column('redis-command', 'answer'), ['ok', 'QUEUED', 'QUEUED', 'CROSSSLOT', 'ok']);
  const rows = shown(`${link}&redis.node=0`).table('redis-command');
  assert.deepEqual(
    rows.map(({ answer }) => answer),
    ['ok', 'MOVED', 'MOVED', 'EXECABORT', 'ok'],
  );
  assert.match(rows[1].reason, /MOVED 9301 127\.0\.0\.1:7001.*Slot 9301 is on master 1, not 0\./s);
});

test('each further pattern has its slot', () => {
  const [row] = shown(MORE).table('redis');
  assert.deepEqual(
    ['a', 'b', 'c', 'd'].map((side) => row[`slot-${side}`]),
    ['9301', '7647', '7032', '2214'],
  );
});
