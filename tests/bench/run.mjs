// All of the bench, and its table: to the terminal, and into docs/benchmarks.md.

import { readFile, writeFile } from 'node:fs/promises';
import { availableParallelism, cpus } from 'node:os';

import { browser } from './browser.mjs';
import { cliTimes } from './cli.mjs';
import { filterTimes } from './filter.mjs';
import { memoryNow, partitionTimes, slotTimes } from './node.mjs';

const { dependencies } = JSON.parse(await readFile(new URL('package.json', import.meta.url), 'utf8'));
const named = (name) => `${name} ${dependencies[name]}`;

const KEYS = 300_000;
const COUNT = 100;

const number = (value) => value.toLocaleString('en-GB', { maximumSignificantDigits: value < 100 ? 2 : 3 });
const times = (ratio) => `${ratio < 100 ? ratio.toFixed(1) : ratio.toFixed(0)} ×`;
const millions = (milliseconds) => number(KEYS / milliseconds / 1000);
const mebibytes = (bytes) => number(bytes / 2 ** 20);

const table = (head, rows) =>
  [head, head.map((_, nth) => (nth === 0 ? '---' : '--:')), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');

/** The measured and met cells. A miss that would round to its bound is shown as below or above it. */
function outcome(ratio, bound, met) {
  const hidden = !met && Math.sign(parseFloat(times(ratio)) - bound) !== Math.sign(ratio - bound);
  return [hidden ? `${ratio < bound ? '<' : '>'} ${bound} ×` : times(ratio), met ? 'yes' : 'no'];
}

/** A goal with what was reached; the tables say yes or no. */
const goals = [];
function goal(what, least, theirs, ours, resident) {
  const [ratio, without] = [theirs / ours, resident && theirs / resident];
  goals.push([what, `${least} ×`, ...outcome(ratio, least, ratio >= least), without ? times(without) : '']);
}

function keysTable(rows, ours) {
  const line = ([name, milliseconds]) => [name, millions(milliseconds), times(milliseconds / ours.resident), times(milliseconds / ours.copied)];
  return table(['', 'million keys/s', 'ours, without copy', 'ours, with copy'], rows.map(line));
}

console.log('Keys in Node ...');
const placed = partitionTimes(KEYS, COUNT, 9);
const slots = slotTimes(KEYS, false, 11);
const tagged = slotTimes(KEYS, true, 11);

console.log('The filter ...');
const filter = filterTimes(7);

console.log('The CLI ...');
const cli = await cliTimes(5);

const described = [];
const page = await browser();
const [here, bars, matrix, changes, paints, files] = [{}, {}, {}, { rows: [], keys: [], partitions: [], members: [], topics: [] }, {}, {}];
const [planner, replay] = [{}, {}];
const panels = [];
try {
  console.log('The planner ...');
  Object.assign(planner, await page.plan());
  console.log('A replay ...');
  Object.assign(replay, await page.replay());
  console.log('The panels ...');
  panels.push(...(await page.tasks()));
  console.log('First paints ...');
  Object.assign(paints, await page.paints(15));
  console.log('Files ...');
  Object.assign(files, await page.files(7));
  console.log('Keys in Chromium ...');
  Object.assign(here, await page.ask('keysHere', KEYS, COUNT, 11));
  console.log('Pictures ...');
  for (const count of [64, 1000]) bars[count] = await page.ask('bars', count, 60);
  Object.assign(matrix, await page.ask('matrix', 256, 15));
  console.log('Whole changes ...');
  const change = async (into, asked) => into.push(await page.ask('change', asked));
  // What a browser has compiled in haste it compiles again while it runs: that is no part of how the times grow.
  await page.ask('change', { rows: 1000, rounds: 15 });
  for (const [rows, rounds] of [[1000, 15], [10_000, 9], [100_000, 5], [1_000_000, 3], [10_000_000, 1]]) await change(changes.rows, { rows, rounds });
  for (const distinct of [100, 10_000, 100_000]) await change(changes.keys, { rows: 100_000, distinct, rounds: 5 });
  for (const count of [10, 100, 1000, 9990]) await change(changes.partitions, { rows: 10_000, a: count, b: count + 1, rounds: 5 });
  for (const members of [10, 100, 1000]) await change(changes.members, { rows: 10_000, a: 1000, b: 1001, members, rounds: 5 });
  for (const count of [100, 1000, 10_000]) described.push([count, await page.ask('describedGroup', { count, rounds: 9 })]);
  for (const topics of [2, 50]) await change(changes.topics, { rows: 10_000, a: 100, b: 100, members: 100, topics, rounds: 15 });
} finally {
  await page.close();
}

goal('partitions vs kafkajs', 150, placed.kafkajs, placed.copied, placed.resident);
goal('partitions vs murmur2-partitioner with strings', 10, placed.murmur2PartitionerText, placed.copied, placed.resident);
goal('partitions vs murmur2-partitioner with Buffers', 10, placed.murmur2Partitioner, placed.copied, placed.resident);
goal('partitions vs plain JavaScript in Node', 4, placed.js, placed.copied, placed.resident);
goal('partitions vs plain JavaScript in Chromium', 4, here.js, here.copied, here.resident);
goal('slots vs cluster-key-slot', 12, slots.clusterKeySlot, slots.copied, slots.resident);
goal('slots with hash tags vs cluster-key-slot', 12, tagged.clusterKeySlot, tagged.copied, tagged.resident);
goal('CLI filter vs copying lines', 0.67, filter.copy, filter.java);
goal('CLI filter, librdkafka vs Java', 0.67, filter.java, filter.librdkafka);
for (const count of [64, 1000]) goal(`bars of ${count} partitions vs Chart.js, painted`, 10, bars[count].theirs.flushed, bars[count].ours.flushed);
goal('planner sweep vs plain JavaScript', 3, planner.javascript, planner.engine);
goal('256 × 256 matrix vs ECharts, painted', 40, matrix.theirs.flushed, matrix.ours.flushed);
for (const [name, keys, least] of [['few', '100,000 distinct keys', 3], ['many', '6.3 million distinct keys', 1.5]]) {
  goal(`a file with ${keys} vs duckdb-wasm`, least, files[name].theirs, files[name].ours);
  goal('the same file, dropped', least, files[name].theirs, files[name].dropped);
}

const limits = [
  ['page interactive on a phone vs a bare page', 2.5, paints.phone.live / paints.bare.live],
  ['`embed.html#v1:b=12` interactive on a phone vs a bare page', 3, paints.frame.live / paints.bare.live],
  ['the essay\'s first figure on a phone vs `embed.html`', 1, paints.essay.live / paints.frame.live],
  ['a full update with 50 topics vs 2', 5, changes.topics[1].whole / changes.topics[0].whole],
].map(([what, most, ratio]) => [what, `${most} ×`, ...outcome(ratio, most, ratio <= most)]);

const picture = (what, theirs, { ours, theirs: taken }) => [
  what,
  theirs,
  `${number(ours.flushed)} (${number(ours.sync)})`,
  `${number(taken.flushed)} (${number(taken.sync)})`,
  `${times(taken.flushed / ours.flushed)} (${times(taken.sync / ours.sync)})`,
];

const changeTable = (rows) =>
  table(
    ['rows', 'distinct keys', 'partitions', 'consumers', 'scenario to report', 'report to objects', 'four charts', 'painted', 'total', 'µs/row', 'MiB'],
    rows.map(({ rows, distinct, a, b, members, evaluate, report, draw, paint, whole, memory }) => [
      rows.toLocaleString('en-GB'),
      distinct.toLocaleString('en-GB'),
      `${a}, ${b}`,
      members.toLocaleString('en-GB'),
      ...[evaluate, report, draw, paint, whole, (whole * 1000) / rows].map(number),
      mebibytes(memory),
    ]),
  );

const givingTable = (rows) =>
  table(
    ['rows', 'distinct keys', 'parse', 'first report', 'both, µs/row'],
    rows.map(({ rows, distinct, give, first }) => [
      rows.toLocaleString('en-GB'),
      distinct.toLocaleString('en-GB'),
      ...[give, first, ((give + first) * 1000) / rows].map(number),
    ]),
  );

const paintsTable = table(
  ['', 'first paint', 'interactive', 'longest task', 'first click on Load'],
  Object.entries({
    empty: 'an empty page',
    site: 'the site, including the default chart',
    bare: 'phone: a bare page whose script fetches 300 KB',
    phone: 'phone: the site',
    frame: 'phone: `embed.html#v1:b=12`',
    essay: 'phone: the essay',
  }).map(([name, said]) => [said, ...['paint', 'live', 'longest', 'press'].map((what) => (paints[name][what] ? number(paints[name][what]) : ''))]),
);

const [hundredThousand, million, tenMillion] = changes.rows.slice(2);
const perRow = ({ whole, rows }) => whole / rows;

const text = `# Benchmarks

Generated by \`cargo xtask bench\` in a single run, with Node.js ${process.versions.node} and Chromium ${page.version} on ${availableParallelism()} cores of ${cpus()[0].model}.
Compare ratios, since absolute times depend on the machine. On a busy machine, ratios vary by a third. Implementations run interleaved,
and the tables show medians. Their results are checked against each other before timing.

## Targets

Speedup over each baseline. Targets include copying the input into WebAssembly memory; the last column excludes it.

${table(['', 'target', 'measured', 'met', 'without the copy'], goals)}

Time relative to a baseline:

${table(['', 'limit', 'measured', 'met'], limits)}

## Keys to partitions

${KEYS.toLocaleString('en-GB')} keys (stock symbols, numbered users, UUIDs), as newline-separated bytes, are counted into ${COUNT} partitions with the Java
client's partitioner. Ratios are our throughput divided by the row's. “Ours” is the bulk counter in the site's WebAssembly module; reports use the same hashing code.

${keysTable(
  [
    ['ours, without copy', placed.resident],
    ['ours, with copy', placed.copied],
    ['plain JavaScript, bytes', placed.js],
    [`${named('murmur2-partitioner')}, Buffer views`, placed.murmur2Partitioner],
    [`${named('murmur2-partitioner')}, existing strings`, placed.murmur2PartitionerText],
    [`${named('kafkajs')}, default partitioner hash, Buffer views`, placed.kafkajs],
  ],
  placed,
)}

In Chromium, on the main thread:

${keysTable(
  [
    ['ours, without copy', here.resident],
    ['ours, with copy', here.copied],
    ['plain JavaScript, bytes', here.js],
  ],
  here,
)}

## Keys to slots

The same keys are counted by Redis Cluster slot.

${keysTable(
  [
    ['ours, without copy', slots.resident],
    ['ours, with copy', slots.copied],
    ['plain JavaScript, bytes', slots.js],
    [`${named('cluster-key-slot')}, existing strings`, slots.clusterKeySlot],
  ],
  slots,
)}

With a hash tag in one of four keys:

${keysTable(
  [
    ['ours, without copy', tagged.resident],
    ['ours, with copy', tagged.copied],
    ['plain JavaScript, bytes', tagged.js],
    [`${named('cluster-key-slot')}, existing strings`, tagged.clusterKeySlot],
  ],
  tagged,
)}

## CLI filter

Seconds for 10 million lines such as \`user-1234567\` on one core, read from a file with output discarded: \`copartition partitions\` (release build) vs a Rust program that copies lines.

${table(
  ['', 'seconds', 'million keys/s'],
  [['copy the lines', filter.copy], ['Java', filter.java], ['Sarama', filter.sarama], ['librdkafka', filter.librdkafka]].map(([name, taken]) => [name, number(taken / 1000), number(10_000 / taken)]),
)}

## Charts

Milliseconds to redraw with new data at 1200 × 600 pixels, without animation. Times include painting; values in parentheses are the drawing calls alone.
Ours renders a precomputed report (timed under Full updates). Both bar charts show the load of both topics; ours stacks each
bar by key and groups partitions above 256 bars. The matrix has ${matrix.cells.toLocaleString('en-GB')} non-empty cells.

${table(
  ['', 'baseline', 'ours', 'theirs', 'ratio'],
  [
    ...[64, 1000].map((count) => picture(`bars, ${count.toLocaleString('en-GB')} partitions`, named('chart.js'), bars[count])),
    picture('matrix, 256 × 256', named('echarts'), matrix),
  ],
)}

## First paint

Milliseconds from navigation start, with a fresh browser process, no cache and a local server; 15 loads each. The phone is 390 px wide, with 4× CPU throttling, 9 Mbit/s, 60 ms latency and gzip.

${paintsTable}

While it loads, the essay has a cumulative layout shift of ${paints.essay.shift.toFixed(3)}. Engine downloads: ${paints.essay.engines}.

## Files

Milliseconds from opening a 100 MB topic dump (one key per line) to the rendered chart, on a page that has not yet read a file. The baseline is the time ${named('@duckdb/duckdb-wasm')}
takes in the same browser to group it by key and return the top 1,000, with its module precompiled. In both cases the file dialog is first open for 1.5 s, during which ours starts its worker. A dropped file has no such head start.

${table(
  ['distinct keys', 'ours, to chart', 'theirs, to query result', 'ratio', 'ours, dropped', 'ratio'],
  [['100,000', files.few], ['6.3 million', files.many]].map(([keys, { ours, dropped, theirs }]) => [keys, number(ours), number(theirs), times(theirs / ours), number(dropped), times(theirs / dropped)]),
)}

## Files in the CLI

Milliseconds from process start to exit on the same 100 MB files. \`copartition FILE\` counts the keys on one core, partitions them for two topics and prints its answer.
Native DuckDB ${cli.version} groups them on all cores and prints the 20 most frequent. A ratio above 1 means that the CLI is faster.

${table(
  ['distinct keys', 'copartition', 'DuckDB', 'ratio'],
  [['100,000', cli.few], ['6.3 million', cli.many]].map(([keys, { ours, theirs }]) => [keys, number(ours), number(theirs), times(theirs / ours)]),
)}

## Cluster output

From the text of a consumer group description to its diagnosis and chart, with one consumer per 10 partitions. The limit for 10,000 partitions is 200 ms.

${table(['partitions', 'ms'], described.map(([count, taken]) => [count.toLocaleString('en'), number(taken)]))}

## Planner

The sweep evaluates 256 partition counts for 100,000 weighted keys; both sides hash each key once. The page runs it in steps.
Play is timed for five seconds with 64 partitions.

${table(['ours, ms', 'plain JavaScript, ms', 'longest step, ms', 'Play, frames/s'], [[planner.engine, planner.javascript, planner.longestStep, planner.framesPerSecond].map(number)])}

## Records

The default join is played for 15 seconds on the phone of *First paint*. The target is 60 frames a second.
Each step ends by updating the report, the headline and the link. That takes several frames, and falls in the pause before the next record moves.

${table(['frames/s', 'longest frame, ms'], [[replay.framesPerSecond.toFixed(1), number(replay.longest)]])}

## Longest task

Each panel is opened on 1 million weighted keys that are already parsed, with 48 and 64 partitions, and computed in slices as on the page. The limit for one slice is 50 ms.

${table(['panel', 'longest slice, ms', 'all slices, ms'], panels.map(([panel, ...taken]) => [panel, ...taken.map(number)]))}

## Full updates

Milliseconds from a scenario change to four painted charts (mapping, matrix, alignment by count, load), and the final memory size of the site's module.
Each change adds one partition to topic B. The phases are: compute the report, convert it to JavaScript objects, render the charts and wait for paint.
The data is loaded beforehand (see below). The report lists 1,000 rows. It covers all panels for up to 2,000 input rows, and only the open panel above that.
The page renders a shorter report first, then requests this one.

By row count:

${changeTable(changes.rows)}

The per-row cost at 1 million rows is ${times(perRow(million) / perRow(hundredThousand))} that at 100,000. At 10 million rows it is ${times(perRow(tenMillion) / perRow(million))} that at 1 million.

By distinct keys:

${changeTable(changes.keys)}

By partition count:

${changeTable(changes.partitions)}

By consumer group size:

${changeTable(changes.members)}

With 2 topics, then with 50:

${changeTable(changes.topics)}

## Loading data

One-time cost, in milliseconds, of parsing typed lines and computing the first report.

${givingTable([...changes.rows, ...changes.keys.slice(0, 2)])}

In the Node.js key benchmarks, the module used ${mebibytes(memoryNow())} MiB.
`;
await writeFile(new URL('../../docs/benchmarks.md', import.meta.url), text);
console.log(`\n${text}`);
