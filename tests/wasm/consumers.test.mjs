// The Consumers panel: verdicts, fixes and the comparison of assignors.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { says, shown } from './said.mjs';

const GROUP = 'v1:b=6&panel=consumers';

for (const [fields, expected] of [
  [
    'members=4&assignor=roundrobin',
    {
      verdict: 'pairs-parted',
      lights: 'consumers off: 0 of 10',
      fixes: 'partition.assignment.strategy=org.apache.kafka.clients.consumer.RangeAssignor',
    },
  ],
  ['members=4&assignor=range', { verdict: 'pairs-together', lights: 'consumers on' }],
  ['members=9', { verdict: 'idle-members' }],
  [
    'members=9&join=none',
    { sentence: '3 of 9 consumers are idle,', fixes: 'Use CooperativeStickyAssignor in the whole group' },
  ],
  ['join=none&panel=alignment', { sentence: 'The topics are not joined, so partitions need not match.' }],
  ['assignor=share', { verdict: 'pairs-shared', sentence: 'No consumer is guaranteed to get a key from both topics.' }],
  ['assignor=share&join=none', { verdict: 'members-share' }],
])
  test(fields, () => says(`${GROUP}&${fields}`, expected));

test('the consumers of a share group read any partition', () => {
  const rows = shown(`${GROUP}&assignor=share`).table('consumers');
  assert.deepEqual(rows.map(({ a, b }) => [a, b]).flat(), Array(6).fill('any'));
});

test('without a join the table has no columns about matches', () => {
  assert.deepEqual(Object.keys(shown(`${GROUP}&join=none`).table('consumers')[0]), [
    'member',
    'a',
    'b',
    'weight',
    'share',
  ]);
});
