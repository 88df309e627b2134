// Random sequences of input, edits, tabs and Undo. A model keeps the expected keys, and never asks the code that decides.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { valueOf } from '../../www/base/fields.js';
import { classify, hintOf } from '../../www/keys/enter.js';
import { addTopic, topicsOf } from '../../www/panels/topic-order.js';
import { update } from '../../www/state/state.js';
import { Page, presets } from './page.mjs';

const [SEQUENCES, STEPS] = [process.env.COPARTITION_FULL ? 1000 : 200, 6];
/** Of a longer list, only the first keys are read. */
const MAX_KEYS = 60;

/** Key patterns and complete keys each have a field for the hash-tag switch. */
const hashTags = (link) => (['tags', 'redis.tags'].some((field) => valueOf(link, field) === 'on') ? 'on' : 'off');

/** How to read each field that a link or the user may choose, and a value for it. */
const FIELDS = {
  a: [({ a }) => a.partitions, '20'],
  b: [({ b }) => b.partitions, '24'],
  'a.client': [({ a }) => a.client, 'kafkajs-1'],
  'b.client': [({ b }) => b.client, 'sarama-hash'],
  'a.name': [({ a }) => a.name, 'clicks'],
  'a.format': [({ a }) => a.format, 'avro-string'],
  'a.salted': [({ a }) => a.salted, 'hot'],
  join: [({ join }) => join, 'none'],
  assignor: [({ assignor }) => assignor, 'roundrobin'],
  tags: [(_, link) => hashTags(link), 'on'],
  'redis.a': [(_, link) => valueOf(link, 'redis.a'), 'sess:<key>'],
};
const OF_SECOND_TOPIC = ['b', 'b.client', 'join'];

const linked = (chosen, rest = '', attributes = {}) => ({
  link: `v1:${chosen.map((field) => `${field}=${FIELDS[field][1]}`).join('&')}${rest}`,
  chosen,
  attributes,
});
const PLAYGROUND = { controls: 'playground' };
const STARTS = [
  presets.map(({ link }) => ({ link })),
  [
    linked(['a', 'b', 'b.client']),
    linked(['a', 'a.name', 'a.format', 'a.salted', 'assignor']),
    linked(['redis.a', 'tags'], '&panel=redis'),
    linked(['b', 'join'], '&rows=mango;kiwi'),
    linked(['a'], '', { panel: 'mapping' }),
  ],
  [{ isNew: true }],
  [
    linked([], '', PLAYGROUND),
    linked(['redis.a'], '&panel=redis', PLAYGROUND),
    linked(['a', 'b.client'], '&origin=own&rows=mango;kiwi', PLAYGROUND),
  ],
];

/** Typed lines, with the keys that each stands for. */
const LINES = [
  ...['alice', 'alice ', 'BBCA', 'user:42', 'New York City', 'tenant=7'].map((line) => ({ line, keys: [line] })),
  { line: 'birch,3', keys: ['birch'] },
  { line: '"a,b"', keys: ['a,b'] },
  { line: 't-<1..2>', keys: ['t-1', 't-2'] },
  { line: 'globex,40%', keys: ['globex'], isWeighted: true },
  { line: 'initech,140%', keys: [] },
];
const LISTS = [
  { text: 'oak\nelm\n', keys: ['oak', 'elm'] },
  { text: 'fir,70\nash,30\n', keys: ['fir', 'ash'], isWeighted: true },
  { text: 'yew, box, fig', keys: ['yew', 'box', 'fig'] },
];
const scan = [1, 2, 3, 4].flatMap((id) => [`user:${id}:cart`, `user:${id}:profile`, `session:${id}`]);
const IMPORTS = [
  ...LISTS,
  ...LISTS.map((list) => ({ ...list, isFile: true })),
  { text: 'oak,5\nu-<1..2>\nhooli,10%', keys: ['oak', 'u-1', 'u-2', 'hooli'], isWeighted: true },
  { text: '["pine","teak"]', keys: ['pine', 'teak'] },
  { text: 'key,count\nacme,9\numbrella,1\n', keys: ['acme', 'umbrella'], isTable: true, isWeighted: true },
  { text: 'ts,user_id\n2024-05-01T10:00:01Z,u1\n2024-05-01T10:00:02Z,u2\n', keys: ['u1', 'u2'], isTable: true },
  { text: scan.join('\n'), keys: scan, isScan: true },
];

function snapshot({ session: { report }, state: { scenario }, actions }) {
  const { rows } = actions.keys({ text: '', selection: '', first: [], from: 0, to: MAX_KEYS, columns: 0 });
  const keys = new Map(rows.map(({ row }) => [row.key?.replaceAll('·', ' ').replace(/[{}]/g, ''), row.id]));
  return { report, settings: report.settings, scenario, keys, isExample: Boolean(scenario.example) };
}

/** Rule 1, with the exceptions of the guide's table. No input here has several key columns. */
function assertOnlyKeysChanged(before, after, input, { chosen, isPanelFixed, hasExampleKeys }) {
  const topics = ({ report }) => topicsOf(report).map(({ partitions, client }) => [partitions, client]);
  assert.deepEqual(topics(after), topics(before));
  if (after.settings.topics > 1) assert.equal(after.settings.join, before.settings.join);
  const others = ({ report, settings }) => [
    report.consumers.members,
    report.redis.masters.length,
    settings.assignor,
    hashTags(report.link),
  ];
  assert.deepEqual(others(after), others(before));
  const isFirst = hasExampleKeys || before.keys.size === 0;
  const isNew = isFirst && !before.isExample && before.settings.topics === 1;
  let { panel } = before.settings;
  if (!isPanelFixed && input.isScan) panel = 'redis';
  if (!isPanelFixed && input.isWeighted && isNew && panel === 'mapping') panel = 'load';
  assert.equal(after.settings.panel, panel);
  if (chosen.has('redis.a') && !input.isScan) assert.equal(after.settings.literalKeys, before.settings.literalKeys);
}

/** Rule 2. */
function assertChosenStay({ settings, report }, { chosen, edited, hadExampleKeys }) {
  for (const [field, [read, value]] of Object.entries(FIELDS))
    if (chosen.has(field)) assert.equal(String(read(settings, report.link)), value, field);
  if (settings.isOwn && hadExampleKeys) assert.equal(settings.assumed.includes('a'), !edited.has('a'));
}

function assertKeys({ keys, settings }, model) {
  // A salt gives keys other names.
  if (settings.a.salt === 0 && model.keys.size < MAX_KEYS) assert.deepEqual(new Set(keys.keys()), model.keys);
}

function add(model, keys, text) {
  // A share edits a file's keys, which are then a list like any other.
  model.isFile &&= !text.includes('%');
  for (const key of keys) model.keys.add(key);
}

/** Of an example, the typed keys stay. */
function replace(model, keys, facts = {}) {
  model.keys = new Set([...(model.hasExampleKeys && !facts.isTable ? model.typed : []), ...keys]);
  Object.assign(model, { hasExampleKeys: false, isFile: false, isTable: false, canJoin: true }, facts);
}

/** Updates the model for a typed line, and returns the hints that describe that. */
function enterLine(model, { line, keys }, hint) {
  const isKey = !/[<%]/.test(line);
  const isPinned = keys.length === 1 && line !== 'birch,3' && isKey && model.keys.has(keys[0]);
  if (model.hasExampleKeys && isKey) model.typed.push(...keys);
  if (keys.length === 0) return ['refused'];
  if (isPinned) return ['pin', 'pinned'];
  const joins = model.isPlayground && isKey;
  if (model.hasExampleKeys && !joins) return (replace(model, keys), ['replace']);
  if (isKey && (model.isFile || model.isTable)) return ['unknown'];
  // Whether keys from a file or a workload take a description is the engine's rule.
  if (!isKey && hint === 'refused' && (model.isTable || !model.canJoin)) return ['refused'];
  const isListed = model.keys.has(keys[0]);
  add(model, keys, line);
  return isKey ? ['enter', isListed ? 'weight' : 'part'] : ['pattern', 'share'];
}

/** Each takes a step, and returns its input if it has one. */
const ACTS = {
  type({ page, one, log, hints, model }) {
    const input = log(one(LINES));
    const line = classify(page.actions, input.line, page.actions.can().reader);
    const hint = hintOf(page.actions, line).replace('page.hint.', '').replace('mayTag', 'enter');
    hints.add(hint);
    assert.ok(enterLine(model, input, hint).includes(hint), hint);
    const after = snapshot(page.type(input.line));
    if (hint.startsWith('pin'))
      assert.equal(
        after.report.keys.rows.find(({ id }) => id === after.settings.pin).key.replace('·', ' '),
        input.keys[0],
      );
    return input;
  },
  async paste({ page, one, log, model }, { settings }) {
    const input = log(one(model.isPlayground ? LISTS : IMPORTS));
    const { text, keys, isFile = false, isTable = false } = input;
    await page.paste(isFile ? new File([text], 'keys.txt') : text, one([{}, { into: 'list' }]));
    if (model.isPlayground) model.typed.push(...keys);
    const withColons = [...model.keys].filter((key) => key?.includes(':'));
    const hasRedisKeys = (settings.panel === 'redis' && !model.isTable) || 2 * withColons.length > model.keys.size;
    const isOtherJob = input.isScan && !hasRedisKeys;
    if (model.isPlayground || !(model.hasExampleKeys || isOtherJob || isFile || isTable || !model.canJoin))
      add(model, keys, text);
    else replace(model, keys, { isFile, isTable });
    return input;
  },
  weigh({ page, log, model }, { settings }) {
    if (!model.hasExampleKeys || !model.canJoin || model.isTable || model.keys.size === 0 || settings.a.salt > 0)
      return;
    page.actions.weigh(0, log(77));
    model.hasExampleKeys = false;
  },
  edit({ page, one, log, model }, { settings }) {
    const field = log(
      one(Object.keys(FIELDS).filter((name) => settings.topics > 1 || !OF_SECOND_TOPIC.includes(name))),
    );
    page.actions.edit(field, FIELDS[field][1]);
    for (const fields of [model.chosen, model.edited]) fields.add(field);
  },
  tab({ page, one, log, model }) {
    if (!model.isPanelFixed) page.actions.edit('panel', log(one(['mapping', 'alignment', 'load', 'redis'])));
  },
  addTopic({ page, log, model }, { settings }) {
    if (settings.topics > 1) return;
    addTopic(page.actions);
    model.chosen.add(log('topics'));
  },
};

async function play(run) {
  const { page, one, log } = run;
  const history = [];
  for (let step = 0; step < STEPS; step += 1) {
    const [before, model, depth] = [snapshot(page), structuredClone(run.model), page.state.past.length];
    const input = await ACTS[one(['type', 'type', 'paste', ...Object.keys(ACTS)])](run, before);
    const after = snapshot(input ? page : page.do());
    if (input) assertOnlyKeysChanged(before, after, input, model);
    assertKeys(after, run.model);
    assertChosenStay(after, run.model);
    if (page.state.past.length === depth) {
      assert.deepEqual(after.scenario, before.scenario);
      continue;
    }
    history.push({ before, model });
    assert.deepEqual(update(page.state, { type: 'undo' }).scenario, before.scenario);
    while (history.length > 0 && one([true, false, false, false, false])) {
      const earlier = history.pop();
      assert.deepEqual(snapshot(page.do({ type: log('undo') })), earlier.before);
      run.model = earlier.model;
    }
  }
}

test('input changes only the keys, as its hint says, and Undo takes it back', async () => {
  let word = 1;
  const one = (all) => all[(((word = (Math.imul(word, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32) * all.length) | 0];
  const hints = new Set();
  for (let sequence = 0; sequence < SEQUENCES; sequence += 1) {
    const starts = STARTS[sequence % STARTS.length];
    const start = starts[Math.floor(sequence / STARTS.length) % starts.length];
    const page = new Page(start.link, start.attributes);
    if (start.isNew) page.do({ type: 'new' });
    const { keys, settings, isExample } = snapshot(page);
    const model = {
      keys: new Set(keys.keys()),
      typed: [],
      hasExampleKeys: isExample,
      isPlayground: start.attributes?.controls === 'playground',
      isFile: false,
      isTable: settings.columns.some(Boolean),
      canJoin: settings.columns.length <= 1 && !settings.workload,
      chosen: new Set(start.chosen),
      edited: new Set(),
      isPanelFixed: Boolean(start.attributes?.panel),
      hadExampleKeys: isExample,
    };
    const steps = [start];
    const log = (step) => (steps.push(step), step);
    await play({ page, one, log, model, hints }).catch((cause) => {
      throw new Error(`sequence ${sequence}: ${JSON.stringify(steps)}`, { cause });
    });
    page.session.release();
  }
  assert.deepEqual([...hints].sort(), [
    'enter',
    'part',
    'pattern',
    'pin',
    'pinned',
    'refused',
    'replace',
    'share',
    'unknown',
    'weight',
  ]);
});
