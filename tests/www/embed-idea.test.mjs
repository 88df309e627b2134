// The control that the embed dialog preselects, and the values that it lists.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { formOf } from '../../www/base/form.js';
import { captionedEmbed, controlChoices } from '../../www/share/embed-idea.js';
import { Session, choices } from '../engine.mjs';

const limits = choices();
const reportOf = (link) => new Session().evaluate(link, 1).report();

function embedOf(link, control) {
  const report = reportOf(link);
  return captionedEmbed(control ?? controlChoices(report)[0], report, limits);
}

for (const [link, controls] of [
  ['v1:', 'b=6|8|12'],
  ['v1:a=1&b=1', 'b=1|2|3'],
  ['v1:a=10000&b=10000', 'b=9999|10000'],
  ['other-key', 'b.key'],
  ['wrong-client', 'b.client=java|confluent-kafka-python|confluent-kafka-python/librdkafka-murmur2-random'],
  ['long-against-text', 'b.format=long|text'],
  ['crossslot', 'tags'],
  ['v1:panel=trace&trace.view=slot', 'tags'],
  ['round-robin-trap', 'assignor=roundrobin|range'],
  ['round-robin-trap&assignor=kafkajs', 'assignor=kafkajs|copartition'],
  ['too-many-consumers', 'members'],
  ['murmur2-steps', 'trace.compare'],
  ['hot-region', 'a=3|5|6'],
  ['salting', 'a.salt=0|4'],
  ['shop-orders', 'a.key'],
  ['shop-orders&a.key=order', 'b.key'],
  ['observed-hot-partition', undefined],
])
  test(`${link} gets the control ${controls ?? 'none'}`, () =>
    assert.equal(embedOf(link).attributes.controls, controls));

test('Load shows only the topic that the reader changes', () => {
  const { settings, load, issues } = reportOf(`shop-orders&${embedOf('shop-orders').fields.join('&')}&a.key=order`);
  assert.deepEqual([settings.topics, load.of, issues], [1, 'a', []]);
});

test("the reader's key starts as the selected one, and goes to a slot in Redis", () => {
  assert.deepEqual(embedOf('v1:rows=x;a%26b&pin=a%26b', 'yours').fields, [
    'panel=trace',
    'trace.view=route',
    'yours=a%26b',
  ]);
  assert.ok(embedOf('crossslot', 'yours').fields.includes('trace.view=slot'));
});

test('the element has every offered control, and the engine accepts the preselected values', () => {
  for (const { id, link } of limits.presets) {
    const report = reportOf(link);
    const forms = controlChoices(report).map((control) => formOf(captionedEmbed(control, report, limits).attributes));
    for (const { unknown } of forms) assert.deepEqual(unknown, [], id);
    for (const [field, values] of Object.entries(forms[0].options))
      for (const value of values) assert.deepEqual(reportOf(`${link}&${field}=${value}`).issues, [], id);
  }
});
