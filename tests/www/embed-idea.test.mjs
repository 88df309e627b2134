// The control that the embed dialog preselects, and the values that it lists.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { formOf } from '../../www/base/form.js';
import { isPublic } from '../../www/share/address.js';
import { captionedEmbed, controlChoices, withYourKey } from '../../www/share/embed-idea.js';
import { fromLink } from '../../www/state/scenario.js';
import { Session, choices } from '../engine.mjs';

const limits = choices();
const reportOf = (link) => new Session().evaluate(link, 1).report();

const sourceOf = (report) => ({ report, state: { scenario: fromLink(report.link) } });

function embedOf(link, control) {
  const report = reportOf(link);
  return captionedEmbed(control ?? controlChoices(report)[0], sourceOf(report), limits);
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

test("the reader's key joins the control in the author's panel", () => {
  const typed = (link) => withYourKey(embedOf(link), reportOf(link));
  assert.deepEqual([typed('crossslot').attributes.controls, typed('crossslot').fields], ['yours tags', []]);
  assert.deepEqual(typed('v1:rows=x;a%26b&pin=a%26b&panel=trace').fields, ['yours=a%26b']);
});

test('the part that a reader groups by becomes the hash tag', () => {
  const link = 'v1:topics=1&panel=redis&rows=driver:77:profile;driver:77:location;driver:77:earnings';
  const figure = `${link}&${embedOf(link, 'redis.part').fields.join('&')}`;
  const slots = reportOf(link).redis.tagging.parts.map(({ id }) =>
    reportOf(`${figure}&redis.part=${id}`).redis.tagging.rows.flatMap(({ members }) => members.map(({ slot }) => slot)),
  );
  assert.equal(new Set(slots.map(String)).size, 3);
});

test('a scenario without keys has no control for a client', () => {
  const hasClient = (rows) => controlChoices(reportOf(`v1:topics=1&panel=lag&rows=${rows}`)).includes('a.client');
  assert.deepEqual(['', 'x'].map(hasClient), [false, true]);
});

test('only an address that readers can reach is public', () => {
  const hosts = [
    '127.0.0.1',
    '[::1]',
    'localhost',
    '10.0.0.5',
    '172.31.0.1',
    '192.168.1.2',
    '[fd00::1]',
    'laptop',
    'laptop.local',
  ];
  const reachable = ['example.org', '10.example.org', '172.32.0.1', '[2001:db8::1]'];
  assert.deepEqual(
    [...hosts, ...reachable].filter((host) => isPublic(`http://${host}:8080/`)),
    reachable,
  );
});

test('the element has every offered control, and the engine accepts the preselected values', () => {
  for (const { id, link } of limits.presets) {
    const report = reportOf(link);
    const forms = controlChoices(report).map((control) =>
      formOf(captionedEmbed(control, sourceOf(report), limits).attributes),
    );
    for (const { unknown } of forms) assert.deepEqual(unknown, [], id);
    for (const [field, values] of Object.entries(forms[0].options))
      for (const value of values) assert.deepEqual(reportOf(`${link}&${field}=${value}`).issues, [], id);
  }
});
