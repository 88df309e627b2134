// Clients, key formats and kinds of join: the checks, the fixes and the trace of a key.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { says, shown } from './said.mjs';

const MIXED = 'v1:b.client=kcat&b.format=json';
const NUMBERS = 'v1:b=6&a.format=long&rows=1,3;2;abc,4;99999999999999999999';

for (const [link, expected] of [
  [
    MIXED,
    {
      lights: ['key off: text and JSON string', 'count off', 'partitioner off'],
      fixes: ['a key serializer that writes text, UTF-8', 'Still different: partition count, partitioner.'],
    },
  ],
  [`${MIXED}&join=global`, { verdict: 'bytes-differ' }],
  ['v1:b.client=kcat&join=global', { verdict: 'not-needed' }],
  ['v1:b.client=kcat&join=foreign-key', { verdict: 'hash-differs', fixes: '-X partitioner=murmur2_random' }],
  ['v1:b=6&b.client=kcat', { verdict: 'hash-differs', sentence: 'Java hashes keys with murmur2 and kcat with crc32' }],
  [
    NUMBERS,
    {
      issues: ['Skipped “abc”: not a valid number for this format.', 'out of range for this format.'],
      sentence: '2 keys were skipped',
    },
  ],
  ['v1:a.format=schema-registry&a.schema=0', { issues: '0 is below the minimum. Using 1.' }],
  [
    'v1:b=6&a.format=schema-registry&b.format=schema-registry&b.schema=2',
    { verdict: 'bytes-differ', lights: 'Schema Registry, bytes, schema 1 and Schema Registry, bytes, schema 2' },
  ],
])
  test(link, () => says(link, expected));

test('a key that its format rejects is skipped in both topics', () => {
  const row = shown(NUMBERS)
    .table('mapping')
    .find(({ key }) => key === 'abc');
  assert.deepEqual([row.a, row.b, row['lines-up']], ['skipped', 'skipped', 'skipped']);
});

for (const [fields, bytes] of [
  ['pin=BBCA', '42 42 43 41'],
  ['a.format=schema-registry&pin=BBCA', '00 00 00 00 01 42 42 43 41'],
  ['a.format=schema-registry&a.schema=258&pin=BBCA', '00 00 00 01 02 42 42 43 41'],
  ['rows=cafe%CC%81', '63 61 66 65 cc 81'],
  ['rows=caf%C3%A9', '63 61 66 c3 a9'],
])
  test(`the bytes of a key: ${fields}`, () => {
    const cells = shown(`v1:panel=trace&${fields}`).column('trace', 'a');
    assert.ok(cells.includes(bytes), cells.join('\n'));
  });

test('Kinesis shards are read as the AWS CLI prints them, and a gap is named', () => {
  const half = 2n ** 127n;
  const shards = [
    [0n, half - 1n],
    [half, 2n * half - 1n, '2'],
    [half, half + 9n],
    [half + 10n, 2n * half - 1n],
  ].map(([first, last, end], at) => ({
    ShardId: `shardId-00000000000${at}`,
    HashKeyRange: { StartingHashKey: String(first), EndingHashKey: String(last) },
    SequenceNumberRange: { StartingSequenceNumber: '1', EndingSequenceNumber: end },
  }));
  const link = (Shards) => `v1:panel=trace&a.client=kinesis&a.shards=${encodeURIComponent(JSON.stringify({ Shards }))}`;
  assert.ok(shown(link(shards)).column('trace', 'a').includes('2 (shardId-000000000003)'));
  says(link(shards.slice(0, 3)), { issues: 'gap or overlap at shardId-000000000002' });
});
