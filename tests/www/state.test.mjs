// The page's state and its transitions, against the real engine and reader.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { bytesOf } from '../../www/base/fields.js';
import { detect, look, read } from '../../www/keys/read.js';
import { listedKeys } from '../../www/keys/typed.js';
import { withCandidates } from '../../www/base/table.js';
import { fromLink, linkOf } from '../../www/state/scenario.js';
import { active, update } from '../../www/state/state.js';
import { Page, evaluate, file, presets } from './page.mjs';

const presetLink = (id) => presets.find((preset) => preset.id === id).link;
const edit = (field, text) => ({ type: 'edit', field, text });
const lines = (text, keys = null) => ({ type: 'paste-lines', lines: text, keys });
const output = async (text) => ({ type: 'paste-output', text: (await detect(new Blob([text]))).value });

/** The two actions of importing records with partitions. */
async function records(text) {
  const blob = new Blob([text]);
  const { proposal, sight } = await look(blob, {});
  const { bytes, keyFormat, seen } = await read(blob, { ...proposal, sight }, Infinity, () => {});
  return [
    { type: 'paste-table', table: bytes, key: '', format: keyFormat, hasRecords: true },
    { type: 'records', topic: 'a', records: seen, name: '' },
  ];
}

const offsets = await output(file('../fixtures/observed/cases/kcat-offsets.txt'));
const group = await output(file('../fixtures/observed/cases/group-lag-1.txt'));
const sample = await records(file('../fixtures/observed/kcat-partition-0.txt'));
const FIVE = 'k1\nk2\nk3\nk4\nk5\n';

test('pasted keys inherit nothing from an example, not even an applied fix', () => {
  const page = new Page(presetLink('hot-region')).preview().do({ type: 'apply' });
  // Four regions, and the 14 buckets of the hot one.
  assert.equal(page.report.keys.distinct, 18);
  page.do(lines(FIVE, page.text));
  assert.equal(page.report.link, new Page('v1:panel=load').do(lines(FIVE)).report.link);
  assert.deepEqual([page.report.keys.distinct, page.report.missing, page.state.scenario.example], [5, ['a'], null]);
});

test('a typed key joins the example and is pinned, until the user keeps only the typed keys', () => {
  const page = new Page().type('cust-88213,5');
  const pinned = page.report.keys.rows.find(({ id }) => id === page.report.settings.pin);
  assert.deepEqual([page.report.keys.distinct, pinned.key], [11, 'cust-88213']);
  assert.equal(page.state.scenario.example.id, 'six-against-eight');
  page.do({ type: 'adopt' });
  assert.deepEqual([page.keyNames, page.report.missing], [['cust-88213'], ['a', 'b', 'a.client', 'b.client']]);
  assert.deepEqual(page.do(edit('a', '24'), edit('b', '8')).report.missing, []);
  assert.equal(page.do(edit('a', '')).report.missing[0], 'a');
});

test('plain keys keep the tab and the topics on screen, of which only what the user set is given', () => {
  const page = new Page('v1:a=12&b.client=sarama-hash&t3=4&a.salt=4&panel=alignment').do(edit('b', '9')).type('mine');
  const { settings, topics, origins } = page.do({ ...lines(FIVE, page.text), isPlain: true }).report;
  assert.deepEqual(
    [settings.panel, settings.join, settings.a.salt, settings.b.client],
    ['alignment', 'keyed', 0, 'sarama-hash'],
  );
  assert.deepEqual(topics.map(({ name, partitions }) => `${name} ${partitions}`).sort(), [
    'my-topic 12',
    'topic-2 9',
    'topic-3 4',
  ]);
  assert.deepEqual(
    ['a', 'b', 't3', 'b.client'].map((field) => origins.assumed.includes(field)),
    [true, false, true, true],
  );
  assert.deepEqual(page.keyNames, ['mine', 'k1', 'k2', 'k3', 'k4', 'k5']);
});

test('after New, keys get a join of 6 vs 8 partitions, but weights and tool output get no second topic', () => {
  const after = (action) => new Page().do({ type: 'new' }).do(action).report.settings;
  const { a, b, join } = after({ type: 'add', line: 'maple', keys: '' });
  assert.deepEqual([a.partitions, b.partitions, join], [6, 8, 'keyed']);
  const typed = () => new Page().do({ type: 'new' }).do({ type: 'add', line: 'maple', keys: '' });
  assert.equal(typed().do(lines('birch,5\n', 'maple\n')).report.settings.topics, 1);
  const unjoined = typed().do(edit('join', 'none'), { type: 'add', line: 'birch', keys: 'maple\n' });
  assert.equal(unjoined.report.settings.join, 'none');
  assert.deepEqual([after(lines('maple,5\n', '')).topics, after(offsets).topics], [1, 1]);
});

test('weighted keys keep what the user set in an example, and a second topic only if it was used', () => {
  const weights = lines('globex,40\nacme,10\n', '');
  const two = new Page().do(edit('b', '18'), edit('a.client', 'librdkafka')).do(weights).report;
  assert.deepEqual([two.settings.topics, two.settings.b.partitions, two.keys.distinct], [2, 18, 2]);
  assert.match(two.settings.a.client, /^librdkafka/);
  assert.deepEqual(two.settings.assumed, ['a', 'b.client', 'members', 'masters']);

  const one = new Page().do(edit('a', '12'), edit('a.salt', '4'), edit('members', '5')).do(weights).report;
  assert.deepEqual([one.settings.topics, one.settings.a.partitions, one.settings.a.salt], [1, 12, 4]);
  assert.deepEqual([one.consumers.members, one.settings.assumed], [5, ['a.client', 'masters']]);

  const added = new Page().do({ type: 'append', text: 'topics=3&t3=6' }).do(weights).report;
  assert.equal(added.settings.topics, 3);
});

test('a count that the user set stays given when its topic moves', () => {
  const page = new Page().do(edit('b', '18')).do({ type: 'rearrange', link: 'v1:a=18&b=6', order: [1, 0] });
  const { a, assumed } = page.do({ type: 'adopt' }).report.settings;
  assert.deepEqual([a.partitions, assumed.includes('a'), assumed.includes('b')], [18, false, true]);
});

test('the second topic of New gives way to weights, unless it was used', () => {
  const weighted = (...edits) =>
    new Page()
      .do({ type: 'new' })
      .do(edit('a', '4'), ...edits)
      .do(lines('globex,40\nacme,10\n', ''));
  const { report, said } = weighted();
  assert.deepEqual([report.settings.topics, report.settings.a.partitions, report.issues], [1, 4, []]);
  assert.doesNotMatch(JSON.stringify(said.sentence) + report.link, /topic-2|b\.client/);
  for (const use of ['b=8', 'b.client=java', 'b.name=payments', 'b.salt=4', 'join=keyed'])
    assert.equal(weighted(edit(...use.split('='))).report.settings.topics, 2, use);
});

test('a typed list can be split only while it is among the keys', () => {
  const replacements = [{ type: 'type', keys: 'x\ny' }, lines('x\ny\n'), edit('rows', 'x;y'), ...sample.slice(0, 1)];
  for (const replace of replacements) {
    const page = new Page().do({ type: 'new' }).type('a, b');
    assert.deepEqual(page.state.scenario.typed, ['a, b']);
    assert.deepEqual(page.do(replace).state.scenario.typed, [], replace.type);
  }
});

test('new keys never run into a last line that lacks its end', () => {
  const edited = () => new Page().do({ type: 'new' }).type('a, b').do({ type: 'type', keys: 'a, b\nx\ny' });
  const { text } = edited();
  assert.equal(edited().do({ type: 'split', lines: ['a', 'b'], keys: text }).text, 'x\ny\na\nb\n');
  assert.equal(edited().do(lines('p\nq\n', text)).text, 'a, b\nx\ny\np\nq\n');
});

test('the typed keys follow edits of the list', () => {
  const page = new Page().type('maple').type('birch');
  page.do({ type: 'type', keys: page.text.replace('maple\n', '').replace('birch', 'birch,7') }).do({ type: 'adopt' });
  assert.equal(page.text, 'birch,7\n');
});

test('a typed list is offered as keys, but a weight, JSON and settings are not', () => {
  assert.deepEqual(listedKeys('maple, birch, cedar'), ['maple', 'birch', 'cedar']);
  assert.deepEqual(listedKeys('1001,1002,1003'), ['1001', '1002', '1003']);
  for (const line of ['maple', 'maple, 12', '{"a":1,"b":2}', 'host:6379,password=x', 'AUTH a,b'])
    assert.deepEqual(listedKeys(line), [], line);
});

test('replaced keys take their records with them, and outlive the sources', () => {
  const page = new Page().do(offsets).do(...sample);
  assert.match(JSON.stringify(page.report.observed.findings), /hot-key/);
  assert.equal(page.report.settings.a.client, 'librdkafka-consistent-random');
  page.do(lines(FIVE));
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

test('a lesson never writes to the scenario below it, apart from its language', () => {
  const page = new Page().do(lines(FIVE));
  const { link } = page.report;
  page.do({ type: 'lesson', link: 'v1:lesson=puzzles&a.salt=4&rows=BBCA' }, edit('a', '9'));
  assert.match(linkOf(active(page.state)), /lesson=puzzles.*a=9/);
  assert.equal(page.do({ type: 'close' }).report.link, link);
  page.do({ type: 'restore', scenario: fromLink('v1:lesson=partitions&lang=id') }).do({ type: 'close' });
  assert.deepEqual([page.report.settings.lang, page.keyNames.length], ['id', 5]);
});

test('after Undo the example is an example again', () => {
  const page = new Page().type('mine').do(offsets).do({ type: 'undo' });
  assert.deepEqual([page.state.scenario.example.id, page.state.scenario.typed], ['six-against-eight', ['mine']]);
  assert.equal(page.do(offsets).report.link, new Page().do(offsets).report.link);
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

test('after random actions the report depends only on the link, and Undo restores it exactly', () => {
  for (let seed = 1; seed <= 12; seed += 1) {
    let word = seed;
    const random = (below) => (((word = (Math.imul(word, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32) * below) | 0;
    const one = (all) => all[random(all.length)];
    const page = new Page();
    const edits = ['a=3', 'a=', 'a=x', 'b=12', 'members=5', 'a.salt=4', 'a.client=sarama', 'join=keyed', 'tags=on'];
    const choose = [
      () => [edit(...one(edits).split('='))],
      () => [edit('panel', one(['mapping', 'load', 'consumers', 'plan', 'redis', 'trace']))],
      () => [{ type: 'open', link: one(presets).link }],
      () => [{ type: one(['new', 'adopt']) }],
      () => [page.report.settings.columns.some(Boolean) ? lines('k\n') : { type: 'add', line: 'k', keys: page.text }],
      () => [lines(FIVE)],
      () => [{ type: 'type', keys: bytesOf('x,3\ny\n') }],
      () => [one([offsets, group])],
      () => sample,
      () => (page.preview().state.overlay ? [{ type: 'apply' }] : [{ type: 'new' }]),
    ];
    const reports = [];
    for (let step = 0; step < 16; step += 1) {
      const before = [page.report, page.state.scenario.example];
      const actions = one(choose)();
      const where = `seed ${seed}, step ${step}, ${actions[0].type}`;
      if (random(4) === 0 && !page.state.overlay)
        page.do({ type: 'lesson', link: 'v1:lesson=puzzles&a=2' }, edit('a.salt', '8')).do({ type: 'close' });
      reports.push(before);
      page.do(...actions);
      assert.ok(page.report.linkComplete, where);
      assert.deepEqual({ ...page.report, issues: [] }, evaluate(page.report.link).report, where);
      // Keys keep what the user has set. Records and tool output bring their own topics.
      const keepsEdits = actions[0].type === 'paste-lines' && before[1]?.edited.some((field) => field !== 'panel');
      if (before[1] && actions[0].type.startsWith('paste-') && !keepsEdits) {
        const fromDefault = new Page(`v1:panel=${before[0].settings.panel}`).do(...actions);
        assert.equal(page.report.link, fromDefault.report.link, where);
      }
    }
    for (const [report, example] of reports.reverse()) {
      page.do({ type: 'undo' });
      assert.deepEqual([page.report, page.state.scenario.example], [report, example], `seed ${seed}`);
    }
    assert.deepEqual(page.state.past, []);
  }
});

test('a replay keeps its place while settings change, and starts anew for another key or story', () => {
  const page = new Page('v1:panel=records');
  const change = (field, text) => page.do({ ...edit(field, text), place: page.report.records.place }).report.records;
  assert.equal(change('b', '9').step, 3);
  assert.equal(page.do({ type: 'append', text: 'pin=UNVR' }).report.records.step, 9);
  assert.equal(page.do({ type: 'seek', step: 4 }).type('jakarta').report.records.step, 12);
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
  const [order, region] = await Promise.all(
    [0, 1].map(async (column) => (await read(blob, { columns: [column], weight: null }, Infinity, () => {})).bytes),
  );
  const page = new Page('v1:origin=own&topics=1&a=6&panel=load&rows=');
  page.do({ type: 'paste-table', table: order, key: '', format: '' }).do(edit('a', '4'));
  page.do({ type: 'extend', table: order, extended: withCandidates([order, region], 0) });
  page.do({ type: 'undo' });
  assert.deepEqual([page.report.settings.a.partitions, page.report.settings.candidates], [6, ['order', 'region']]);
  assert.deepEqual(page.do(edit('a.key', 'region')).keyNames, ['eu', 'us']);
  assert.doesNotMatch(page.report.link, /o-1/);
});
