// Runs cli/benches/inspect.rs, which times `copartition inspect` and kcat on a mock cluster.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';

import { median } from './timing.mjs';

const CARGO = process.env.CARGO ?? 'cargo';
const BENCH = 'bench --locked --package copartition-cli --features inspect --bench inspect'.split(' ');

/** Median milliseconds and peak memory of each command. */
export function inspectTimes(rounds) {
  execFileSync(CARGO, [...BENCH, '--no-run'], { stdio: 'inherit' });
  const outputs = Array.from({ length: rounds }, () => {
    const { status, stderr } = spawnSync(CARGO, BENCH, { encoding: 'utf8' });
    assert.equal(status, 0, `The inspect benchmark failed. It needs kcat and GNU time.\n${stderr}`);
    return stderr;
  });
  const result = (name) => {
    const line = new RegExp(`${name}: ([\\d.]+) s, (\\d+) KB`);
    const runs = outputs.map((output) => line.exec(output) ?? assert.fail(`No time for "${name}" in:\n${output}`));
    return {
      milliseconds: median(runs.map(([, seconds]) => seconds * 1000)),
      bytes: median(runs.map(([, , kibibytes]) => kibibytes * 1024)),
    };
  };
  return { kcat: result('one topic, kcat'), one: result('one topic, inspect'), all: result('all topics, inspect') };
}
