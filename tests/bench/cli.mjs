// `copartition FILE` beside native DuckDB on the same 100 MB, as whole processes.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { DUMPS, query, writeDump } from './dumps.mjs';
import { times } from './timing.mjs';

const CLI = fileURLToPath(new URL('../../target/release/copartition', import.meta.url));

/** The record counts in a printed table: the last field of each key's row. */
const counts = (output) =>
  [...output.matchAll(/^\w+-[\da-f:-]+[, ](?:.* )?(\d+)$/gm)].map(([, count]) => Number(count));

/** Median milliseconds of both, for each dump. */
export async function cliTimes(rounds) {
  const cwd = await mkdtemp(join(tmpdir(), 'copartition-'));
  const run = (program, ...args) =>
    execFileSync(program, args, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
  try {
    const result = { version: run(process.env.DUCKDB, '--version').split(' ')[0] };
    for (const [name, dump] of Object.entries(DUMPS)) {
      await writeDump(join(cwd, 'keys'), dump);
      const ways = {
        ours: () => run(CLI, 'keys', '--a', '6', '--b', '8', '--lang', 'en'),
        theirs: () => run(process.env.DUCKDB, '-csv', '-c', query(dump, 20)),
      };
      const expected = counts(ways.theirs());
      assert.equal(expected.length, 20);
      result[name] = times(ways, rounds, (way, output) => assert.deepEqual(counts(output), expected, way));
    }
    return result;
  } finally {
    await rm(cwd, { recursive: true });
  }
}
