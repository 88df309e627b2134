// The pair that the full page compares, and the cards of three or more topics, against the real engine.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { slotsOf } from '../../www/app/card-slots.js';
import { betterOrder, settledPairing } from '../../www/state/pairing.js';
import { fromLink } from '../../www/state/scenario.js';
import { Language, Session } from '../engine.mjs';

const english = new Language('en', readFileSync(new URL('../../www/pkg/en.json', import.meta.url), 'utf8'));
const viewOf = (fields) => new Session().evaluate(`v1:a.name=a&b.name=b&${fields}`, 48);
const reportOf = (fields) => viewOf(fields).report();

test('the page opens on the largest class and the first topic that differs', () => {
  for (const [fields, order] of [
    ['b=6&t3=8', [0, 2, 1]],
    ['a=8&b=6&t3=6', [1, 0, 2]],
    ['a=3&b=4&t3=6&t4=6', [2, 0, 1, 3]],
    ['b=6&t3=8&t3.name=z&t4=9', [0, 3, 1, 2]],
    ['b=8&t3=6', null],
    ['a=9&b=8&t3=6&a.name=z', null],
    ['b=6&t3=6', null],
    ['b=6&t3=8&join=none', null],
    ['b=6&t3=8&panel=load', null],
    ['origin=own&join=keyed&a=6&b=6&t3=8&assumed=t3', [0, 2, 1]],
  ])
    assert.deepEqual(betterOrder('open', reportOf(fields)), order, fields);
});

test('an edit keeps topic A, and a chosen pair stays until it differs', () => {
  assert.equal(betterOrder('following', reportOf('a=8&b=6&t3=6')), null);
  assert.equal(fromLink('v1:b=6&t3=8&pair=a,b').pairing, 'chosen');
  assert.equal(betterOrder('chosen', reportOf('b=6&t3=8')), null);
  assert.equal(settledPairing('chosen', reportOf('b=6&t3=8')), 'chosen');
  assert.equal(settledPairing('chosen', reportOf('b=7&t3=8')), 'following');
});

test('a card keeps its place when its topic is selected, renamed or joins another class', () => {
  const names = (slots) => slots.map(({ topic, members }) => `${topic.name} ${members.length}`).join();
  const first = slotsOf(reportOf('t3.name=c&t4.name=d'), [], false);
  const selected = slotsOf(reportOf('b.name=d&t3.name=c&t4.name=b'), first, false);
  const renamed = slotsOf(reportOf('b.name=aa&t3.name=c&t4.name=b'), selected, false);
  assert.equal(names(renamed), 'b 1,c 1,aa 1');
  assert.ok(renamed.every(({ key }, index) => key === first[index].key));

  const classes = slotsOf(reportOf('topics=9&b=8&t5=4&t6=4'), [], false);
  assert.equal(names(classes), 'topic-3 5,topic-5 2,b 1');
  const merged = reportOf('topics=9&b=4&t5=4&t6=4');
  assert.equal(names(slotsOf(merged, classes, true)), 'topic-3 5,topic-5 2,b 1');
  assert.equal(names(slotsOf(merged, classes, false)), 'topic-3 5,b 3');
});

test('a card names the cause, and gives no all-clear that rests on an assumed value', () => {
  const own = 'origin=own&join=keyed&a=6&b=6&rows=x;y&t3=6';
  for (const [fields, cause, isCoPartitioned] of [
    ['t3=6', 'co-partitioned', true],
    ['t3=12', '6 vs 12 partitions', false],
    ['t3.client=kcat', 'murmur2 vs crc32', false],
    ['t3.salt=4', 'salt differs', false],
    ['t3.client=flink-fixed', 'not known to match', null],
    [`${own}&assumed=t3.client`, 'co-partitioned', true],
    [`${own}&a.format=avro-string&t3.format=avro-string`, 'same settings (assumed)', null],
    ['a.salt=4&t3=6&t3.salt=4', 'salted: copy one topic to every bucket', null],
    [`${own}&t3=8&assumed=t3`, '6 vs 8 partitions', false],
    [`${own}&t3=8&a.seen=x+0&assumed=t3`, '6 vs 8 partitions (assumed)', null],
  ]) {
    const card = viewOf(fields).pair('t3').evaluate(1e9, 48).topicCard(english);
    assert.deepEqual([card.cause, card.isCoPartitioned], [cause, isCoPartitioned], fields);
  }
});

test('a pair has the numbers of its own link, and outlives an edit of another topic', () => {
  const session = new Session();
  const pair = session.evaluate('v1:t3=12', 48).pair('t3');
  assert.deepEqual(pair.evaluate(1e9, 48).report().alignment, reportOf('b=12').alignment);
  const isOf = (link) => pair.isOf(session.evaluate(link, 48), 't3');
  assert.deepEqual(['v1:t3=12&b=9', 'v1:t3=13', 'v1:t3=12&a=7', 'v1:t3=12&rows=x'].map(isOf), [
    true,
    false,
    false,
    false,
  ]);
});
