// All of the bench, and its table: to the terminal, and into docs/benchmarks.md.

import { readFile, writeFile } from 'node:fs/promises';
import { availableParallelism, cpus } from 'node:os';

import { browser } from './browser.mjs';
import { cliTimes } from './cli.mjs';
import { csvTimes } from './csv.mjs';
import { DUMPS } from './dumps.mjs';
import { filterTimes } from './filter.mjs';
import { inspectTimes } from './inspect.mjs';
import { memoryNow, partitionTimes, slotTimes } from './node.mjs';
import { room } from './room.mjs';
import { WIDE_HEAD, wideCells } from './wide.mjs';

const { dependencies } = JSON.parse(await readFile(new URL('package.json', import.meta.url), 'utf8'));
const named = (name) => `${name} ${dependencies[name]}`;

const KEYS = 300_000;
const COUNT = 100;

const number = (value) => value.toLocaleString('en-GB', { maximumSignificantDigits: value < 100 ? 2 : 3 });
const times = (ratio) => `${ratio.toFixed(ratio < 1 ? 2 : ratio < 100 ? 1 : 0)}×`;
const millions = (milliseconds) => number(KEYS / milliseconds / 1000);
const mebibytes = (bytes) => number(bytes / 2 ** 20);

const table = (head, rows) =>
  [head, head.map((_, nth) => (nth === 0 ? '---' : '--:')), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');

// First, because it builds the CLI, and so that a missing tool stops the run early.
console.log('Inspect ...');
const inspect = inspectTimes(3);

console.log('Keys in Node ...');
const placed = partitionTimes(KEYS, COUNT, 9);
const slots = slotTimes(KEYS, false, 11);
const tagged = slotTimes(KEYS, true, 11);

console.log('The filter ...');
const filter = filterTimes(7);

console.log('The CLI ...');
const cli = await cliTimes(5);
const exports = await csvTimes(5);
const live = await room();

const described = [];
const page = await browser();
const [here, bars, matrix, changes, paints, files] = [{}, {}, {}, [], {}, {}];
const [planner, replay, wide] = [{}, {}, {}];
const [panels, editing] = [[], {}];
try {
  console.log('Edits ...');
  Object.assign(editing, await page.editing(), { steps: await page.steps() });
  console.log('The wide benchmark ...');
  Object.assign(wide, await page.wide());
  console.log('The planner ...');
  Object.assign(planner, await page.plan());
  console.log('A replay ...');
  Object.assign(replay, await page.replay());
  console.log('The panels ...');
  panels.push(...(await page.tasks()));
  console.log('First paints ...');
  Object.assign(paints, await page.paints(15), { post: await page.post() });
  console.log('Files ...');
  Object.assign(files, await page.files(7));
  console.log('Keys in Chromium ...');
  Object.assign(here, await page.ask('keysHere', KEYS, COUNT, 11));
  console.log('Pictures ...');
  for (const count of [64, 1000]) bars[count] = await page.ask('bars', count, 60);
  Object.assign(matrix, await page.ask('matrix', 256, 15));
  console.log('Whole changes ...');
  const change = async (name, asked) => changes.push([name, await page.ask('change', asked)]);
  // What a browser has compiled in haste it compiles again while it runs: that is no part of how the times grow.
  await page.ask('change', { rows: 1000, rounds: 15 });
  for (const [rows, rounds] of [[1000, 15], [100_000, 5], [1_000_000, 3], [10_000_000, 1]]) await change(`${number(rows)} keys`, { rows, rounds });
  await change('100 keys in 100,000 rows', { rows: 100_000, distinct: 100, rounds: 5 });
  await change('9,990 partitions', { rows: 10_000, a: 9990, b: 9991, rounds: 5 });
  await change('1,000 partitions and consumers', { rows: 10_000, a: 1000, b: 1001, members: 1000, rounds: 5 });
  await change('50 topics, 100 partitions and consumers', { rows: 10_000, a: 100, b: 100, members: 100, topics: 50, rounds: 15 });
  for (const count of [100, 1000, 10_000]) described.push([count, await page.ask('describedGroup', { count, rounds: 9 })]);
} finally {
  await page.close();
}

const summary = [
  ['[Inspect a topic](#inspect)', inspect.one.milliseconds, 'kcat', inspect.kcat.milliseconds],
  ['[Load the page](#page-load) on a phone', paints.phone.live, 'a bare page', paints.bare.live],
  ...[64, 1000].map((count) => [`[Redraw](#charts) ${number(count)} partitions`, bars[count].ours.flushed, named('chart.js'), bars[count].theirs.flushed]),
  ['Redraw a 256 × 256 matrix', matrix.ours.flushed, named('echarts'), matrix.theirs.flushed],
  ['[Plan a partition count](#planner)', planner.engine, 'plain JavaScript', planner.javascript],
].map(([task, ours, peer, theirs]) => [task, number(ours), peer, number(theirs), times(theirs / ours)]);

/** Our milliseconds, the peer's and the speedup. */
const compared = (ours, theirs) => (theirs ? [number(ours), number(theirs), times(theirs / ours)] : [number(ours), '', '']);
const pageRows = Object.entries(DUMPS).map(([name, { label }]) => {
  const { columns, ours, theirs } = files[name];
  return [label, columns, ...compared(ours.taken, theirs?.taken), [ours, theirs].flatMap((one) => (one ? mebibytes(one.bytes) : [])).join(' vs ')];
});
const cliRows = cli.rows.map(({ label, columns, ours, theirs, bytes }) => [label, columns, ...compared(ours, theirs), bytes.map(mebibytes).join(' vs ')]);

const loads = Object.entries({
  site: 'the site',
  bare: 'phone: a bare page whose script fetches 300 KB',
  phone: 'phone: the site',
  frame: 'phone: `embed.html#v1:b=12`',
  essay: 'phone: the essay',
}).map(([name, label]) => [label, ...['paint', 'input', 'live', 'longest'].map((what) => (paints[name][what] ? number(paints[name][what]) : ''))]);

const hashing = Object.entries({
  copied: 'Copartition',
  resident: 'Copartition, without the copy',
  js: 'plain JavaScript, bytes',
  murmur2Partitioner: `${named('murmur2-partitioner')}, Buffer views`,
  murmur2PartitionerText: `${named('murmur2-partitioner')}, strings`,
  kafkajs: `${named('kafkajs')}, Buffer views`,
  clusterKeySlot: `${named('cluster-key-slot')}, strings`,
}).map(([name, label]) => [label, ...[placed, here, slots, tagged].map((run) => (run[name] ? millions(run[name]) : ''))]);

const editRows = Object.entries({ keystroke: 'a keystroke', add: 'adding the key', count: 'one more partition, from 9 to 29' })
  .map(([kind, label]) => [label, ...editing.edits.map((run) => `${number(run[kind].median)} (${number(run[kind].max)})`)]);

const against = (budget, { median, max }) => `${number(median)} (${number(max)})${median > budget ? ', **missed**' : ''}`;

const listRows = Object.entries({ filter: 'a keystroke that filters the list', select: 'selecting a partition' })
  .map(([kind, label]) => [label, ...editing.lists.map((run, index) => against([16, 100][index], run[kind]))]);

const { chart: charted, drag: dragged } = editing.patterns;
const patternRows = [
  ['from Enter to the chart, over five fresh pages', against(500, charted), '500'],
  ['the longest frame meanwhile', number(charted.frame), ''],
  ["repainting Load's bars while a share is dragged", against(50, dragged), '50'],
];

const toggleRows = [
  ['the first toggle', ...editing.toggles.map((run, index) => against([150, Infinity][index], run))],
  ['the longest frame during the toggle', ...editing.toggles.map((run) => number(run.frame))],
  ['the longest frame while the file opens', ...editing.toggles.map((run) => number(run.openingFrame))],
];

const updates = changes.map(([name, { evaluate, whole, memory }]) => [name, number(evaluate), number(whole), mebibytes(memory)]);
const [, million] = changes.find(([, { rows }]) => rows === 1_000_000);
const [, tenMillion] = changes.find(([, { rows }]) => rows === 10_000_000);
const longestSlice = Math.max(...panels.map(([, slice]) => slice));
const panelTotals = panels.map(([, , total]) => total);

const text = `# Benchmarks

${table(['task', 'Copartition, ms', 'peer', 'peer, ms', 'speedup'], summary)}

Generated by \`cargo xtask bench\` in a single run, with Node.js ${process.versions.node} and Chromium ${page.version} on ${availableParallelism()} cores of ${cpus()[0].model}.
Compare ratios, since times depend on the machine; on a busy one, ratios vary by a third. Times are medians of interleaved runs, and computed results are first checked against the peer's.

## Files

${table(['100 MB of', 'columns', 'page, ms', 'duckdb-wasm, ms', 'speedup', 'MiB'], pageRows)}

A fresh page is timed from the drop to the rendered charts of its candidate keys, including its workers' start. The first starts with the drag, some 50 ms earlier. ${named('@duckdb/duckdb-wasm')} is already running, is told the schema, and returns the top 1,000 keys. It cannot read JSON without downloading an extension.

${table(['100 MB of', 'columns', 'CLI, ms', 'DuckDB, ms', 'speedup', 'MiB'], cliRows)}

The CLI is timed from start to exit, with \`join\` for one column and \`load\` for three. DuckDB ${cli.version} groups the same columns in one scan and prints the top 20; with three, Copartition also counts a composite key. Both use all cores. MiB is the peak resident memory.

## CSV export

${table(['a million keys of', '`join --csv`, ms', 'DuckDB, ms', 'speedup'], Object.entries({ plain: '15 bytes', long: '75 bytes' }).map(([name, label]) => [label, ...compared(exports[name].ours, exports[name].theirs)]))}

Both read the keys, count them, and write five columns to a file, from start to exit. DuckDB's \`COPY\` runs on all cores, with its own hash in place of murmur2.

## The slowest features

\`tests/bench/wide.mjs\` runs every command, output format, tab and export once, on a million keys: plain (15 bytes, equal weights, 12 vs 16 partitions), long (75 bytes), with Zipf weights, and with those on 10,000 partitions.
These are the five worst of its ${wide.rows.length} rows, as multiples of the CLI's \`load -p 12\` on the same keys (seed ${wide.seed}).

${table(WIDE_HEAD, wide.rows.slice(0, 5).map(wideCells))}

The CLI is timed from start to exit, and the page by its main thread's processor time. Growth compares the plain keys with 100,000 of them, so 10 is linear. Tasks under 50 ms are omitted.

## Inspect

librdkafka's mock cluster has three brokers and 1,000 topics of 12 partitions. Both programs read the last 200 records per partition; \`inspect\` also reads older ones, and kcat only prints the keys.
For one topic, \`inspect\` uses ${mebibytes(inspect.one.bytes)} MiB and kcat ${mebibytes(inspect.kcat.bytes)} MiB. All topics take ${number(inspect.all.milliseconds / 1000)} s and ${mebibytes(inspect.all.bytes)} MiB.

## Page load

Milliseconds over 15 loads, with a fresh browser, no cache and a local server. The phone is 390 px wide, with 4× CPU throttling, 9 Mbit/s, 60 ms latency and gzip. Tasks under 50 ms are omitted.

${table(['page', 'first paint', 'takes input', 'interactive', 'longest task'], loads)}

The first click on Load takes ${number(paints.site.press)} ms. The essay's cumulative layout shift is ${paints.essay.shift.toFixed(3)}.

In a post whose figures [load on use](embed.md#lazy-loading-and-layout-shift), the phone draws a key ${number(paints.post.key)} ms after the first touch of its field, and loads the bare page in ${number(paints.post.bare)} ms (medians of 7, by \`tests/bench/post.mjs\`). The goal is 3 times the bare page.

## The live room

Simulated phones, 200 in one process on loopback, download the engine, wait for a slide and vote, 21 times (\`tests/bench/room.mjs\`). The last phone has a new slide after ${number(live.median)} ms, and at worst ${number(live.longest)} ms; the goal is 300. The server's peak is ${number(live.bytes / 1e6)} MB; the goal is 150.

## Charts

Charts are redrawn and painted from precomputed data at 1200 × 600 pixels, without animation. Both bar charts show two topics; Copartition adds a row for each of the busiest partitions, and groups partitions above 256 bars. The matrix has ${matrix.cells.toLocaleString('en-GB')} non-empty cells.

Over 15 seconds on the phone, Records plays at ${replay.framesPerSecond.toFixed(1)} frames/s. Its longest frame is ${number(replay.longest)} ms, since the report is updated in the pause between steps.

## Planner

Both sides hash 100,000 weighted keys once and evaluate 256 partition counts. Over five seconds with 64 partitions, the lag model plays at ${number(planner.framesPerSecond)} frames/s.

## Editing

Milliseconds from the event to the page's rasterized charts, at 1280 × 800 pixels: the median of 21 edits, and the slowest in parentheses.

${table(['edit', '1,000 keys', '100,000 keys'], editRows)}

The same for the key list, with weighted keys on 48 vs 64 partitions. The budget is 16 ms for 100,000 keys and 100 ms for a million.

${table(['action', '100,000 keys', '1,000,000 keys'], listRows)}

A pattern of a million keys, typed on the landing page:

${table(['action', 'ms', 'budget, ms'], patternRows)}

A step of the partition count, including the work after input has paused, takes ${number(editing.steps[0].processor)} ms of the main thread's processor time with ten keys, and ${number(editing.steps[1].processor)} ms with 1,000.

A step of a salt's slider beside 100,000 keys, with the whole report and both charts, has a budget of 50 ms, and takes ${against(50, editing.salt)}.

Hash tags on a file of Redis keys in ten families, over five fresh pages. The budget for the first toggle is 150 ms with 100,000 keys.

${table(['action', '100,000 keys', '1,000,000 keys'], toggleRows)}

## Updates

The engine alone: the time from adding a partition to four painted charts at 1200 × 600 pixels, and the module's final memory. Unless stated, there are 10,000 keys, 6 vs 8 partitions and 3 consumers. Up to 2,000 rows, the report also covers closed panels.

${table(['scenario', 'report, ms', 'total, ms', 'MiB'], updates)}

Typed keys are parsed beforehand, in ${number(million.give)} ms for a million and ${number(tenMillion.give)} ms for ten million.
Opening a panel on a million weighted keys with 48 vs 64 partitions takes ${number(Math.min(...panelTotals))} to ${number(Math.max(...panelTotals))} ms, in slices of at most ${number(longestSlice)} ms.

Diagnosing and charting a group description, with one consumer per 10 partitions, takes ${new Intl.ListFormat('en-GB').format(described.map(([count, taken]) => `${number(taken)} ms for ${number(count)}`))} partitions.

## Hashing

Million keys per second, in Node.js unless stated. ${number(KEYS)} keys (stock symbols, numbered users, UUIDs) are counted into ${COUNT} partitions with Java's partitioner, or by Redis slot.
Copartition copies them into WebAssembly memory (${mebibytes(memoryNow())} MiB) and runs a bulk counter with the same hashing code as reports.

${table(['', 'partitions', 'partitions in Chromium', 'slots', 'slots, 25% with hash tags'], hashing)}

## CLI filter

Million keys per second through \`copartition partitions\` on one core, for a file of 10 million lines such as \`user-1234567\`, with output discarded.

${table(['Java', 'Sarama', 'librdkafka', 'only copying lines, in Rust'], [[filter.java, filter.sarama, filter.librdkafka, filter.copy].map((taken) => number(10_000 / taken))])}
`;
await writeFile(new URL('../../docs/benchmarks.md', import.meta.url), text);
console.log(`\n${text}`);
