// Which keys are bare, and when the page gives them prefixes, against the real engine.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { isBare } from '../../www/base/prefixes.js';
import { classify, hintOf } from '../../www/keys/enter.js';
import { Page } from './page.mjs';

const edit = (field, text) => ({ type: 'edit', field, text });
const REDIS = edit('panel', 'redis');
const retype = (keys) => ({ type: 'type', keys });
const typed = (...keys) => keys.reduce((page, key) => page.type(key), new Page().do({ type: 'new' }));
const redisKeys = ({ report }) =>
  report.redis.rows.flatMap(({ keys }) => keys.map(({ before, hashed, after }) => before + hashed + after));

test('a word, a UUID and an id are bare, and a key with a namespace or a tag is complete', () => {
  const uuid = '12de992a-aab4-4cd3-bed5-d205d68734d5';
  const bare = [
    'alice',
    'Zoë',
    '08:45',
    '2027-01-02T08:45:00Z',
    'New York',
    'alice ',
    '東京',
    '42',
    'order-1001',
    'user_7',
    'ORD-2024-001',
    'ann@example.com',
  ];
  const complete = ['user:1', 'user:1:cart', '{alice}', 'a}b', 'user/1', 'a|b', 'user.1', 'user_1_cart', ''];
  for (const key of [...bare, uuid, uuid.toUpperCase(), `order-${uuid}`]) assert.ok(isBare(key), key);
  for (const key of [...complete, `${uuid}-cart`]) assert.ok(!isBare(key), key);
});

test('typed ids get prefixes once the Redis panel is open, and a link about Kafka has none', () => {
  const page = typed('alice', 'bob,1');
  assert.doesNotMatch(page.report.link, /redis/);
  assert.deepEqual(redisKeys(page.do(REDIS)), ['user:alice', 'cart:alice', 'user:bob', 'cart:bob']);
  assert.doesNotMatch(page.do({ type: 'undo' }).report.link, /redis/);
});

test('a complete key removes all prefixes in any panel, as one undo step', () => {
  for (const panel of ['redis', 'mapping']) {
    const page = typed('alice').do(REDIS).do(edit('panel', panel)).type('user:1:cart');
    assert.deepEqual(redisKeys(page), ['alice', 'user:1:cart']);
    assert.doesNotMatch(page.report.link, /redis\./);
    assert.deepEqual(redisKeys(page.do({ type: 'undo' })), ['user:alice', 'cart:alice']);
  }
  assert.deepEqual(redisKeys(typed('{a}', 'bob').do(REDIS)), ['{a}', 'bob']);
});

test('a pattern counts as the keys that it describes', () => {
  const described = (pattern) => typed().do({ type: 'describe', text: `patterns=${pattern}`, keys: null }, REDIS);
  assert.equal(redisKeys(described('tenant-<1..2>'))[0], 'user:tenant-1');
  assert.equal(redisKeys(described('tenant:<1..2>'))[0], 'tenant:1');
});

test('an edited prefix stays, also after a reload', () => {
  const edited = typed('alice').do(REDIS).do(edit('redis.a', 'sess:<key>'));
  for (const page of [new Page(edited.report.link), edited]) {
    assert.deepEqual(redisKeys(page.type('a:b')), ['sess:alice', 'cart:alice', 'sess:a:b', 'cart:a:b']);
    assert.deepEqual(redisKeys(page.do(retype('bob\n'))), ['sess:bob', 'cart:bob']);
  }
});

test('keys stay as typed once the user has asked for that', () => {
  const page = typed('alice').do(REDIS).do(edit('redis.keys', 'literal'));
  page.type('a:b').do(retype('')).type('bob').do(edit('panel', 'load')).do(REDIS);
  assert.deepEqual(redisKeys(page), ['bob']);
});

test('files, links and figures stay literal', async () => {
  const file = new File(['ann\nbob\n'], 'ids.txt');
  assert.deepEqual(redisKeys(await typed('alice').do(REDIS).paste(file)), ['ann', 'bob']);
  assert.deepEqual(redisKeys(new Page('v1:origin=own&rows=ann').do(REDIS).type('bob')), ['ann', 'bob']);
  assert.deepEqual(redisKeys(new Page('v1:', { controls: 'basic' }).do({ type: 'new' }, REDIS).type('ann')), ['ann']);
});

test("a link's own patterns take any id", () => {
  const page = new Page('v1:origin=own&panel=redis&rows=eu:1&redis.keys=patterns&redis.a=a:<key>&redis.b=b:<key>');
  assert.deepEqual(redisKeys(page.type('eu:2')), ['a:eu:1', 'b:eu:1', 'a:eu:2', 'b:eu:2']);
});

test("a complete key that joined an example gets none of the example's patterns", () => {
  const page = new Page().do(retype('alice\nuser:1:cart\n')).do(REDIS);
  assert.ok(redisKeys(page).includes('user:1:cart'));
  assert.ok(redisKeys(page.do(retype('alice\n'))).includes('market:alice'));
  assert.deepEqual(redisKeys(new Page().type('alice').do(REDIS)), ['user:alice', 'cart:alice']);
});

test('the headline compares the pairs with and without tags, and gives a single id its own slot', () => {
  const page = typed('foo').do(REDIS);
  assert.match(JSON.stringify(page.said.sentence), /Without tags, the two keys would be in different slots.*12182/);
  page.type('bar').do(edit('tags', 'on'));
  assert.match(JSON.stringify(page.said.sentence), /both keys of each id would share a slot.*2 of 2 pairs fail/);
});

test('the switch and the why strip follow a command whose keys are not listed', () => {
  const strip = ({ session }) => JSON.stringify(session.view.why(session.speech.language, '', 0).branches);
  const page = typed('order:1', 'stock:1').do(REDIS).do(edit('redis.command', 'MGET cart:7 user:7'));
  assert.deepEqual(page.actions.tagTarget(), {
    isCommand: true,
    guessed: [true],
    tagged: 'MGET cart:{7} user:{7}',
    untagged: null,
    note: '',
    transaction: null,
    family: null,
  });
  assert.match(strip(page), /cart:7.*user:7/);
  page.do(edit('redis.command', page.report.redis.command.mended));
  assert.deepEqual([page.actions.tagTarget().untagged, page.keyNames], ['MGET cart:7 user:7', ['order:1', 'stock:1']]);
  assert.equal(page.do(edit('redis.command', 'MGET order:1 stock:1')).actions.tagTarget().isCommand, false);
  assert.match(strip(page), /order:1/);
});

test('a switch that can rename nothing says why', () => {
  const note = (page) => page.do(REDIS).actions.tagTarget().note;
  assert.match(note(typed('ann', 'bob').do(edit('redis.keys', 'literal'))), /no related keys/);
  assert.match(note(typed('ann').do(edit('redis.command', 'GET cart:7'))), /in one slot/);
  assert.match(note(typed('ann').do(edit('redis.command', 'MGET cart:7 user:8'))), /No tag was found/);
  for (const keys of [['ann'], ['cart:1', 'user:1'], ['cart:{1}', 'user:{1}']]) assert.equal(note(typed(...keys)), '');
});

test('the only key is not described twice when it is pinned', () => {
  const { report, said } = new Page('v1:panel=redis', { controls: 'playground' }).type('user:42');
  assert.deepEqual([report.keys.distinct, report.settings.pin], [1, 0]);
  assert.match(JSON.stringify(said.sentence.rest), /no hash tag/);
});

test('the hash-tag switch stays as it is when the keys get another reading', () => {
  const page = typed('alice').do(REDIS).do(edit('tags', 'on')).type('ship:42').type('ship:42:crew');
  assert.ok(page.report.redis.tagging.isOn);
  assert.ok(page.do(edit('redis.keys', 'patterns')).report.settings.tags);
  assert.ok(!page.do(edit('tags', 'off')).do(edit('redis.keys', 'literal')).report.redis.tagging.isOn);
});

test('complete keys do not switch hash tags on for a command that was shown without', () => {
  const page = typed('alice').do(REDIS).do(edit('tags', 'on')).do(edit('redis.command', 'MGET a:7:x a:7:y'));
  assert.doesNotMatch(page.do(edit('redis.keys', 'literal')).report.link, /redis\.tags=on/);
});

test('with hash tags on, the hint says that a new key may get one', () => {
  const hint = ({ actions }) => hintOf(actions, classify(actions, 'ship:43', true));
  const page = typed('ship:42', 'ship:42:crew').do(REDIS);
  assert.equal(hint(page), 'page.hint.enter');
  assert.equal(hint(page.do(edit('redis.tags', 'on'))), 'page.hint.mayTag');
});
