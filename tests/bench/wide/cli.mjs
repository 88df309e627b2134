// Times one command line of the wide benchmark.

import { spawnSync } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';

/** A command is repeated until this many milliseconds have passed, and its fastest run counts. */
const REPEAT_FOR = 500;

/** Milliseconds from start to exit, and the peak memory. `values` replaces the capitalized words, and stdin has the keys. */
export function timeCommand(program, command, values) {
  const args = command.split(' ').map((word) => word.replace(/\b[A-Z]+\b/, (name) => values[name]));
  const runs = [];
  for (const started = performance.now(); performance.now() - started < REPEAT_FOR;) {
    const input = openSync(values.KEYS, 'r');
    const start = performance.now();
    const { status, stderr } = spawnSync('time', ['-f', '%M', program, ...args], {
      stdio: [input, 'ignore', 'pipe'],
      encoding: 'utf8',
    });
    runs.push({ milliseconds: performance.now() - start, bytes: 1024 * Number(stderr.trim().split('\n').at(-1)) });
    closeSync(input);
    if (status !== 0) throw new Error(`${command} exits with ${status}:\n${stderr}`);
  }
  return runs.reduce((fastest, run) => (run.milliseconds < fastest.milliseconds ? run : fastest));
}
