// `copartition join --csv` beside DuckDB's COPY of as many rows, as whole processes.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { times } from './timing.mjs';
import { INPUTS, writeKeys } from './wide/inputs.mjs';

const CLI = fileURLToPath(new URL('../../target/release/copartition', import.meta.url));
const JOIN = 'join a:12 b:16 --client java --keys keys --csv --lang en';
/** DuckDB has no murmur2, so it uses its own hash. */
const COPY = `COPY (
  SELECT key, hash(key) % 12 AS a, hash(key) % 16 AS b, if(a = b, 'yes', 'no') AS "lines up", count(*) AS weight
  FROM read_csv('keys', auto_detect = false, header = false, columns = {'key': 'VARCHAR'})
  GROUP BY key ORDER BY weight DESC
) TO 'theirs.csv'`;

/** Median milliseconds of both, for a million short and long keys. */
export async function csvTimes(rounds, cli = CLI) {
  const cwd = await mkdtemp(join(tmpdir(), 'copartition-'));
  const run = (program, ...args) => execFileSync(program, args, { cwd, stdio: 'pipe' });
  const ways = {
    ours: () => run('sh', '-c', `"$0" ${JOIN} > ours.csv`, cli),
    theirs: () => run(process.env.DUCKDB, '-c', COPY),
  };
  const result = {};
  try {
    for (const name of ['plain', 'long']) {
      await writeKeys(join(cwd, 'keys'), INPUTS[name], 1);
      result[name] = times(ways, rounds, () => {});
      for (const way of Object.keys(ways)) {
        const rows = (await readFile(join(cwd, `${way}.csv`), 'latin1')).trimEnd().split('\n');
        assert.equal(rows.length, 1 + INPUTS[name].count, way);
      }
    }
    return result;
  } finally {
    await rm(cwd, { recursive: true });
  }
}
