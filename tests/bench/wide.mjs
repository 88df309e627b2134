// Runs every case of wide/cases.json on every input, and compares it with `copartition load` on the same keys.
// Runs alone after `cargo xtask dist` and a release build of the CLI: node tests/bench/wide.mjs
// `--only` and `--input` take a pattern for the cases and inputs. `--cli` and `--dist` name another build.

import { randomInt } from 'node:crypto';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

import { chromium } from '@playwright/test';

import { serve } from './server.mjs';
import { timeCommand } from './wide/cli.mjs';
import { INPUTS, writeKeys } from './wide/inputs.mjs';
import { timeAction } from './wide/page.mjs';

const inProject = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const CASES = JSON.parse(await readFile(inProject('tests/bench/wide/cases.json'), 'utf8'));
const BASELINE = 'load KEYS -p 12 --client java';
const SAVE_PAGE = CASES.cli.find((command) => command.startsWith('open '));

/** The results with a million keys, worst first. `growth` compares the plain input with a tenth of its keys. */
export async function wide(chrome, options = {}) {
  const { only = '', input = '', cli = inProject('target/release/copartition'), dist = 'dist' } = options;
  const { seed = randomInt(2 ** 31) } = options;
  const folder = await mkdtemp(join(tmpdir(), 'copartition-'));
  const server = await serve({}, `${dist}/site`);
  const cases = [
    ...CASES.cli.map((command) => ({ name: command, time: (values) => timeCommand(cli, command, values) })),
    ...CASES.page.map((row) => ({
      name: `page: ${Object.values(row).join(', ')}`,
      time(values) {
        if (row.action === 'open-saved') timeCommand(cli, SAVE_PAGE, values);
        return timeAction(chrome, row, values);
      },
    })),
  ].filter(({ name }) => name.match(only));
  const results = [];
  try {
    for (const [label, keys] of Object.entries(INPUTS).filter(([label]) => label.match(input))) {
      const files = { KEYS: join(folder, 'keys.csv'), SAVED: join(folder, 'saved.html') };
      const page = { PAGE: inProject(`${dist}/copartition.html`), origin: server.origin, profiler: options.profiler };
      const values = { ...files, ...page, A: keys.a, B: keys.b, count: keys.count };
      await writeKeys(values.KEYS, keys, Number(seed));
      const baseline = timeCommand(cli, BASELINE, values).milliseconds;
      for (const { name, time } of cases) {
        const result = await time(values);
        const small = label === 'plain' && results.find((other) => other.name === name);
        const growth = small ? result.milliseconds / small.milliseconds : undefined;
        results.push({ name, input: label, ...result, ratio: result.milliseconds / baseline, growth });
        options.onResult?.(results.at(-1));
      }
    }
  } finally {
    await server.close();
    await rm(folder, { recursive: true });
  }
  const growthOf = (name) => results.find((result) => result.name === name && result.growth)?.growth;
  const rows = results.filter((result) => result.input !== 'small');
  return { seed, rows: rows.map((row) => ({ ...row, growth: growthOf(row.name) })).sort((a, b) => b.ratio - a.ratio) };
}

export const WIDE_HEAD = ['case', 'input', 'ms', '× `load`', 'growth', 'longest task, ms', 'MiB'];

/** The cells under `WIDE_HEAD`. */
export function wideCells({ name, input, milliseconds, ratio, growth, block, bytes }) {
  const whole = (value) => (value ? Math.round(value).toLocaleString('en-GB') : '');
  const label = name.startsWith('page') ? name : `\`${name.replace(' --client java', '')}\``;
  return [
    label,
    input,
    whole(milliseconds),
    ratio.toFixed(1),
    growth?.toFixed(1) ?? '',
    whole(block),
    whole(bytes / 2 ** 20),
  ];
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const names = ['only', 'input', 'cli', 'dist', 'seed'];
  const { values } = parseArgs({ options: Object.fromEntries(names.map((name) => [name, { type: 'string' }])) });
  const executablePath = process.env.CHROMIUM ?? '/usr/bin/chromium';
  const chrome = await chromium.launch({ executablePath, args: ['--disable-gpu'] });
  const onResult = (result) => console.error(wideCells(result).join(' | '));
  const { seed, rows } = await wide(chrome, { ...values, onResult }).finally(() => chrome.close());
  console.log([[`Seed ${seed}`], WIDE_HEAD, ...rows.map(wideCells)].map((cells) => cells.join(' | ')).join('\n'));
}
