// The wording of serializer fixes, which depends on the producer's client.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { Language, Session } from '../engine.mjs';

const english = new Language('en', readFileSync(new URL('../../www/pkg/en.json', import.meta.url), 'utf8'));

/** The commands of a scenario's fixes, the best first. @param {string} link */
function commands(link) {
  const { fixes } = new Session().evaluate(link, 48).say(english).verdict;
  return fixes.sort((one, other) => one.rank - other.rank).map(({ command }) => command);
}

test("the Java client's serializer is a setting", () => {
  assert.deepEqual(commands('v1:b=6&a.format=long&rows=1;2;3'), [
    'key.serializer=org.apache.kafka.common.serialization.StringSerializer',
    'key.serializer=org.apache.kafka.common.serialization.LongSerializer',
  ]);
});

test('a program that is built on the Java client is not given its setting', () => {
  assert.equal(
    commands('v1:b=6&b.format=json&b.client=kafka-connect')[0],
    'Give the producer of notifications a key serializer that writes text, UTF-8.',
  );
});
