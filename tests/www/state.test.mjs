// The page's state and its transitions, against the real engine and reader.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { doubtfulLine } from '../../www/keys/correction.js';
import { retype } from '../../www/keys/enter.js';
import { read } from '../../www/keys/read.js';
import { listedKeys } from '../../www/keys/typed.js';
import { addTopic, topicsOf } from '../../www/panels/topic-order.js';
import { BLANK } from '../../www/state/own.js';
import { fromLink, linkOf } from '../../www/state/scenario.js';
import { active, update } from '../../www/state/state.js';
import { Page, evaluate, file, presets } from './page.mjs';

const presetLink = (id) => presets.find((preset) => preset.id === id).link;
const edit = (field, text) => ({ type: 'edit', field, text });
const [offsets, group, sample] = ['cases/kcat-offsets', 'cases/group-lag-1', 'kcat-partition-0'].map((name) =>
  file(`../fixtures/observed/${name}.txt`),
);
const EDITOR = { into: 'editor' };
const TABLE = 'tenant,count\nglobex,40\nacme,10\n';
const FIVE = 'k1\nk2\nk3\nk4\nk5\n';

test("a preset's names and a fix for its keys go with those keys, and its counts stay as assumptions", async () => {
  const page = new Page(presetLink('hot-region')).do(edit('join', 'none')).preview().do({ type: 'apply' });
  // Four regions, and the 14 buckets of the hot one.
  assert.equal(page.report.keys.distinct, 18);
  const { partitions } = page.report.settings.a;
  const { keys, settings } = (await page.paste(FIVE)).report;
  assert.deepEqual([keys.distinct, settings.a.name, settings.a.partitions], [5, 'my-topic', partitions]);
  assert.deepEqual([settings.assumed.includes('a'), page.state.scenario.example], [true, null]);
});

test('rejected rows qualify a load in its link and after edits, until the keys are replaced', async () => {
  const rows = Array.from({ length: 600 }, (_, id) => `t${id},10\n`).join('');
  const isQualified = ({ said }) => JSON.stringify(said.sentence.lead).includes('omits the rejected rows');
  const opened = (header) => new Page('v1:topics=1&panel=load').paste(new File([header, rows, 'mega,1.2M\n'], 'a.csv'));
  const edits = [
    [true, (page) => new Page(page.report.link)],
    [true, (page) => new Page(page.report.link).type('extra')],
    [true, (page) => page.type('globex,1%')],
    [true, (page) => page.paste('oak\nelm\n')],
    [true, (page) => page.do({ type: 'new' }).do({ type: 'undo' })],
    [false, (page) => page.paste(new File([rows], 'b.csv'))],
    [false, (page) => page.do({ type: 'type', keys: rows })],
    [false, (page) => page.do(edit('rows', rows))],
    [false, (page) => page.importer.reread({ weight: 'none' }).then(() => page.do())],
  ];
  for (const header of ['tenant,count\n', ''])
    for (const [stays, change] of edits) {
      const page = await change(await opened(header));
      assert.deepEqual(
        [isQualified(page), page.report.link.includes('rejected')],
        [stays, stays],
        `${header}${change}`,
      );
    }
});

test('reading an added list again leaves the rejected rows of the keys before it', async () => {
  const rows = Array.from({ length: 600 }, (_, id) => `t${id},10\n`).join('');
  for (const [last, isRejected] of [
    ['mega,1.2M\n', true],
    ['', false],
  ]) {
    const opened = await new Page('v1:topics=1&panel=load').paste(new File([rows, last], 'a.csv'));
    for (const page of [new Page(opened.report.link), opened]) {
      await page.paste(rows.replaceAll('t', 'u') + 'giga,1.2G\n');
      assert.match(page.report.link, /rejected=yes/);
      await page.importer.reread({ form: 'lines' });
      assert.equal(page.do().report.keys.distinct, 1201);
      assert.equal(page.report.link.includes('rejected'), isRejected);
    }
  }
});

test('an added list that is read again as a table says that it replaced the keys before it', async () => {
  for (const [page, notice] of [
    [new Page().do({ type: 'new' }).type('mine'), 'page.replaced'],
    [new Page(), ''],
  ]) {
    await page.paste('oak,5\nelm,7\nfir,9\n');
    await page.importer.reread({ weight: 'none' });
    assert.deepEqual([page.do().keyNames, page.controller.notice], [['oak', 'elm', 'fir'], notice]);
  }
});

test('a typed key replaces the example’s keys, and its counts and clients become assumptions', () => {
  const page = new Page().type('cust-88213,5');
  assert.deepEqual([page.keyNames, page.report.pending], [['cust-88213'], ['a', 'b', 'a.client', 'b.client']]);
  assert.deepEqual(page.do(edit('a', '24'), edit('b', '8')).report.pending, ['a.client', 'b.client']);
  assert.equal(page.do(edit('a', '')).report.pending[0], 'a');
});

test('a typed key replaces the keys of every preset, and Undo returns', () => {
  for (const { id, link } of presets) {
    const page = new Page(link);
    const { report } = page;
    assert.deepEqual(page.type('zed').keyNames, ['zed'], id);
    assert.deepEqual(page.do({ type: 'undo' }).report, report, id);
  }
});

test('an example’s key that was typed is pinned, and survives the others', async () => {
  const page = new Page().type('BBCA');
  assert.deepEqual([page.keyNames.length, page.report.settings.pin], [10, 0]);
  assert.deepEqual(page.type('alice').keyNames, ['BBCA', 'alice']);
  assert.equal((await new Page().type('BBCA').paste('alice\nBBCA\n')).text, 'BBCA\nalice\n');
});

test('a preset’s key formats stay only if they accept the keys', async () => {
  const { link } = presets.find((preset) => preset.link.includes('format=long'));
  const formats = ({ report: { settings } }) => [settings.a.format, settings.b.format];
  const original = formats(new Page(link));
  assert.deepEqual(formats(new Page(link).type('77')), original);
  assert.deepEqual(formats(await new Page(link).paste('77\n78\n')), original);
  assert.deepEqual(formats(new Page(link).type('alice')), ['text', 'text']);
  assert.deepEqual(formats(await new Page(link).paste('77\nalice\n')), ['text', 'text']);
});

test('an example with an edited weight is only added to, and keeps its settings', async () => {
  for (const add of [(page) => page.type('mine'), (page) => page.type('mine,9%'), (page) => page.paste('mine\n')]) {
    const page = new Page(presetLink('wrong-client'));
    const { b } = page.report.settings;
    page.actions.weigh(0, 99);
    const { keys, settings } = (await add(page.do())).report;
    assert.deepEqual([keys.distinct, settings.b.client, page.controller.notice], [11, b.client, '']);
  }
});

test('whatever replaces the user’s own keys says so, and nothing else does', async () => {
  const inputs = [[TABLE], [new File([FIVE], 'keys.txt')], [FIVE, EDITOR], [sample], ['v1:a=7&rows=x']];
  for (const input of inputs) {
    assert.equal(
      (await new Page().type('mine').paste(...input)).controller.notice,
      'page.replaced',
      String(input[0]).slice(0, 20),
    );
    assert.equal((await new Page().paste(...input)).controller.notice, '', String(input[0]).slice(0, 20));
  }
  assert.equal((await new Page().do({ type: 'type', keys: 'x' }).paste(group)).controller.notice, 'page.replaced');
  for (const text of [FIVE, group]) assert.equal((await new Page().type('mine').paste(text)).controller.notice, '');
});

test('+ Topic joins only on Mapping, Alignment and Records', () => {
  const joins = (panel) => {
    const page = new Page().do({ type: 'new', fields: [['panel', panel]] });
    addTopic(page.actions);
    return page.do().report.settings.join === 'keyed';
  };
  const panels = ['mapping', 'alignment', 'records', 'load', 'consumers', 'plan', 'producer', 'trace'];
  assert.deepEqual(panels.filter(joins), panels.slice(0, 3));
});

test('a group answers the question about a join, and replaces placeholder topics without a chosen value', async () => {
  const described = (topics) =>
    [
      'GROUP  TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST  CLIENT-ID',
      ...Object.entries(topics).flatMap(([topic, length]) =>
        Array.from({ length }, (_, at) => `app  ${topic}  ${at}  900  900  0  c${at % 2}-a  /10.0.0.1  c${at % 2}`),
      ),
    ].join('\n');
  const topics = ({ report }) => topicsOf(report).map(({ name, partitions }) => `${name} ${partitions}`);
  for (const name of ['topic-2', 'other-topic']) {
    const asked = () => new Page(`${BLANK}&topics=2&b.name=${name}&join=keyed`);
    const page = await asked().paste(described({ orders: 6, payments: 8 }));
    assert.deepEqual(topics(page), ['orders 6', 'payments 8']);
    assert.deepEqual([page.report.settings.panel, page.report.answer.tone], ['mapping', 'off']);
    assert.match(JSON.stringify(page.said.sentence), /join misses records.*payments \(8\).*orders \(6\)/);
    assert.deepEqual(topics(await asked().paste(described({ orders: 6 }))), ['orders 6']);
    assert.deepEqual(
      topics(
        await asked()
          .do(edit('b', '9'))
          .paste(described({ orders: 6 })),
      ),
      ['orders 6', `${name} 9`],
    );
  }
});

test('plain keys keep the tab and the topics on screen, and a link’s counts are assumed', async () => {
  const page = new Page('v1:a=12&b.client=sarama-hash&t3=4&a.salt=4&panel=alignment').do(edit('b', '9')).type('mine');
  const { settings, topics, origins } = (await page.paste(FIVE)).report;
  assert.deepEqual(
    [settings.panel, settings.join, settings.a.salt, settings.b.client],
    ['alignment', 'keyed', 4, 'sarama-hash'],
  );
  assert.deepEqual(topics.map(({ name, partitions }) => `${name} ${partitions}`).sort(), [
    'my-topic 12',
    'topic-2 9',
    'topic-3 4',
  ]);
  assert.deepEqual(
    ['a', 'b', 't3', 'b.client'].map((field) => origins.assumed.includes(field)),
    [true, false, true, false],
  );
  assert.equal(page.text, `mine\n${FIVE}`);
});

test('New has one topic, and a second one has 8 partitions beside an assumed 6', () => {
  const added = (...edits) => {
    const page = new Page().do({ type: 'new' }, ...edits).type('maple');
    assert.equal(page.report.settings.topics, 1);
    addTopic(page.actions);
    const { b, join, assumed } = page.do().report.settings;
    return [b.partitions, join, assumed.includes('b')];
  };
  assert.deepEqual(added(), [8, 'keyed', true]);
  assert.deepEqual(added(edit('a', '6')), [6, 'keyed', true]);
});

test('several key columns keep what the user set in an example, and a second topic only if it was used', async () => {
  const table = 'order_id,tenant\no1,acme\no2,globex\n';
  const two = (await new Page().do(edit('b', '18'), edit('a.client', 'librdkafka')).paste(table)).report;
  assert.deepEqual([two.settings.topics, two.settings.b.partitions, two.keys.distinct], [2, 18, 2]);
  assert.match(two.settings.a.client, /^librdkafka/);
  assert.deepEqual(two.settings.assumed, ['a', 'b.client', 'members', 'masters']);

  const one = (await new Page().do(edit('a', '12'), edit('a.salt', '4'), edit('members', '5')).paste(table)).report;
  assert.deepEqual([one.settings.topics, one.settings.a.partitions, one.settings.a.salt], [1, 12, 4]);
  assert.deepEqual([one.consumers.members, one.settings.assumed], [5, ['a.client', 'masters']]);

  const added = (await new Page().do({ type: 'append', text: 'topics=3&t3=6' }).paste(table)).report;
  assert.equal(added.settings.topics, 3);
});

test('a count that the user set stays given when its topic moves', () => {
  const page = new Page().do(edit('b', '18')).do({ type: 'rearrange', link: 'v1:a=18&b=6', order: [1, 0] });
  const { a, assumed } = page.type('mine').report.settings;
  assert.deepEqual([a.partitions, assumed.includes('a'), assumed.includes('b')], [18, false, true]);
});

test('a typed list can be split only while it is among the keys', async () => {
  for (const replace of [
    (page) => page.do({ type: 'type', keys: 'x\ny' }),
    (page) => page.do(edit('rows', 'x;y')),
    (page) => page.paste('x\ny\n', EDITOR),
    (page) => page.paste(sample),
  ]) {
    const page = new Page().do({ type: 'new' }).type('a, b');
    assert.equal(doubtfulLine(page.actions, 1), 'a, b');
    assert.equal(doubtfulLine((await replace(page)).actions, 1), '', String(replace));
  }
});

test('new keys never run into a last line that lacks its end', async () => {
  const page = new Page().do({ type: 'new' }).type('a, b').do({ type: 'type', keys: 'a, b\nx\ny' });
  retype(page.actions, ['a, b'], ['a', 'b']);
  assert.equal(page.do().text, 'x\ny\na\nb\n');
  assert.equal((await page.do({ type: 'undo' }).paste('p\nq\n')).text, 'a, b\nx\ny\np\nq\n');
});

test('a list that is read again stays beside the keys that it joined', async () => {
  const page = await new Page().do({ type: 'new' }).type('mine').paste('x,3\ny,4\n');
  await page.importer.reread({ form: 'raw' });
  assert.deepEqual(page.do().keyNames, ['mine', 'x,3', 'y,4']);
});

test('a typed list is offered as keys, but a weight, JSON and settings are not', () => {
  assert.deepEqual(listedKeys('maple, birch, cedar'), ['maple', 'birch', 'cedar']);
  assert.deepEqual(listedKeys('1001,1002,1003'), ['1001', '1002', '1003']);
  for (const line of ['maple', 'maple, 12', '{"a":1,"b":2}', 'host:6379,password=x', 'AUTH a,b'])
    assert.deepEqual(listedKeys(line), [], line);
});

test('replaced keys take their records with them, and outlive the sources', async () => {
  const page = await new Page().paste(offsets);
  await page.paste(sample);
  assert.match(JSON.stringify(page.report.observed.findings), /hot-key/);
  assert.equal(page.report.settings.a.client, 'librdkafka-consistent-random');
  await page.paste(FIVE, EDITOR);
  assert.equal(page.report.evidence.a, null);
  assert.doesNotMatch(JSON.stringify([page.said, page.report.link]), /merchant/);
  page.do({ type: 'append', text: 'observed.remove=0' });
  assert.deepEqual([page.report.observed, page.keyNames], [undefined, ['k1', 'k2', 'k3', 'k4', 'k5']]);
});

test("a library's name selects its default partitioner, unless it has none", () => {
  const page = new Page().do(edit('b.client', 'sarama'));
  assert.deepEqual([page.report.link, page.report.issues], ['v1:b.client=sarama-hash', []]);
  page.do(edit('b.client', 'kafka-node'));
  assert.equal(page.report.settings.b.client, 'sarama-hash');
  assert.match(page.said.issues[0].text, /Choose one of: kafka-node-first, /);
});

test('a lesson never writes to the scenario below it, apart from its language', async () => {
  const page = await new Page().paste(FIVE);
  const { link } = page.report;
  page.do({ type: 'lesson', link: 'v1:lesson=puzzles&a.salt=4&rows=BBCA' }, edit('a', '9'));
  assert.match(linkOf(active(page.state)), /lesson=puzzles.*a=9/);
  assert.equal(page.do({ type: 'close' }).report.link, link);
  page.do({ type: 'restore', scenario: fromLink('v1:lesson=partitions&lang=id') }).do({ type: 'close' });
  assert.deepEqual([page.report.settings.lang, page.keyNames.length], ['id', 5]);
});

test('tool output opens its own panel, wherever the example was', async () => {
  const { panel } = (await new Page().do({ type: 'new' }).paste(group)).report.settings;
  assert.notEqual(panel, 'mapping');
  for (const link of ['v1:', 'v1:panel=redis'])
    assert.equal((await new Page(link).paste(group)).report.settings.panel, panel);
});

test("a key is looked up in a file's keys until their text is edited", async () => {
  const page = await new Page().paste(new File([FIVE], 'keys.txt'));
  assert.equal(page.type('mine').keyNames.length, 5);
  assert.deepEqual(page.do({ type: 'type', keys: 'k1' }).type('mine').keyNames, ['k1', 'mine']);
});

test('the key format of binary keys goes with them, and a chosen one stays', async () => {
  const formatAfterText = async (page) =>
    (await page.paste(new File(['ab\ncd\n'], 'keys.txt'))).report.settings.a.format;
  const page = new Page();
  page.actions.take({ kind: 'list', bytes: new TextEncoder().encode('00ff'), format: 'hex' });
  assert.deepEqual([page.do().report.settings.a.format, await formatAfterText(page)], ['hex', 'text']);
  assert.equal(await formatAfterText(new Page('v1:a.format=hex&rows=00ff')), 'hex');
});

test('after Undo the example is an example again', async () => {
  const page = (await new Page().type('BBCA').paste(offsets)).do({ type: 'undo' });
  assert.deepEqual([page.state.scenario.example.id, page.state.scenario.typed], ['six-against-eight', ['BBCA']]);
  assert.equal((await page.paste(offsets)).report.link, (await new Page().paste(offsets)).report.link);
  assert.deepEqual(page.keyNames, []);
});

test('a preview changes nothing until it is applied, which is one undo step', () => {
  const page = new Page(presetLink('crossslot')).preview();
  assert.deepEqual([page.state.overlay.kind, page.report.settings.tags], ['preview', false]);
  assert.equal(page.do(edit('panel', 'load')).state.overlay, null);
  page.do({ type: 'undo' }).preview().do({ type: 'apply' });
  assert.equal(page.report.settings.tags, true);
  assert.equal(page.do({ type: 'undo' }).report.link, presetLink('crossslot'));
});

test('quick edits of one field are one undo step, and the language is none', () => {
  const page = new Page();
  for (const at of [0, 500, 1000]) page.do({ ...edit('a', String(7 + at / 500)), at });
  page.do(edit('lang', 'id'));
  assert.equal(page.state.past.length, 1);
  assert.equal(page.do({ type: 'undo' }).report.link, 'v1:lang=id');
  assert.equal(page.do({ type: 'redo' }).report.link, 'v1:a=9&lang=id');
});

test('the history keeps only a few large key lists', () => {
  let { state } = new Page();
  for (let step = 0; step < 20; step += 1)
    state = update({ ...state, step: null }, { type: 'type', keys: new Uint8Array(2_000_000) });
  assert.equal(state.past.length, 8);
});

test('after tool output, records and fixes, the report depends only on the link, and Undo restores it', async () => {
  const steps = [
    ...[offsets, group, sample, FIVE].map((text) => (page) => page.paste(text)),
    (page) => page.do(page.preview().state.overlay ? { type: 'apply' } : { type: 'new' }),
    (page) => page.do({ type: 'open', link: presetLink('salting') }),
  ];
  for (const pair of steps.flatMap((first) => steps.map((second) => [first, second]))) {
    const [page, reports] = [new Page(), []];
    for (const step of pair) {
      reports.unshift(page.report);
      await step(page);
      assert.deepEqual({ ...page.report, issues: [] }, evaluate(page.report.link).report);
    }
    for (const report of reports) assert.deepEqual(page.do({ type: 'undo' }).report, report);
  }
});

test('a replay keeps its place while settings change, and starts anew for another key or story', () => {
  const page = new Page('v1:panel=records');
  const change = (field, text) => page.do({ ...edit(field, text), place: page.report.records.place }).report.records;
  assert.equal(change('b', '9').step, 3);
  assert.equal(page.do({ type: 'append', text: 'pin=UNVR' }).report.records.step, 9);
  assert.equal(page.do({ type: 'seek', step: 4 }).type('jakarta').report.records.step, 2);
  page.do({ type: 'open', link: 'v1:records.step=2&panel=records' });
  assert.equal(change('story', 'resize').step, 6);
  const { key } = page.report.records.resize;
  assert.equal(change('change', '7').resize.key, key);
});

test('moving through a replay is no undo step, and stays inside a preview', () => {
  const page = new Page('v1:panel=records').do({ type: 'seek', step: 5 });
  assert.deepEqual([page.report.records.step, page.state.past], [5, []]);
  page.preview().do({ type: 'seek', step: 6 }, { type: 'seek', step: 7 });
  assert.deepEqual([page.report.records.step, page.state.overlay.fields.slice(1)], [5, [['records.step', '7']]]);
});

test('candidates that are counted later reach every step of the history, and add none', async () => {
  const blob = new Blob(['order,region\no-1,eu\no-2,eu\no-3,us\n']);
  const [order, both] = await Promise.all(
    [undefined, [1]].map(
      async (added) => (await read(blob, { columns: [0], weight: null, added }, Infinity, () => {})).bytes,
    ),
  );
  const page = new Page('v1:origin=own&topics=1&a=6&panel=load&rows=');
  page.actions.take({ kind: 'table', bytes: order });
  page.do().do(edit('a', '4'));
  page.do({ type: 'extend', table: order, extended: both });
  page.do({ type: 'undo' });
  assert.deepEqual([page.report.settings.a.partitions, page.report.settings.candidates], [6, ['order', 'region']]);
  assert.deepEqual(page.do(edit('a.key', 'region')).keyNames, ['eu', 'us']);
  assert.doesNotMatch(page.report.link, /o-1/);
});

test('a paste is not offered for reading again once a key follows it, even if the link lacks the keys', async () => {
  for (const length of [3, 5000]) {
    const page = await new Page().paste(Array.from({ length }, (_, id) => `customer-${id}`).join('\n'));
    assert.ok(page.importer.current);
    assert.ok(!page.type('mine').importer.current, `${length} keys`);
  }
});
