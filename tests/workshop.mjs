// Runs the workshop's command on loopback. Its secrets are in a temporary folder.

import { spawn, spawnSync } from 'node:child_process';
import { on, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** It serves `dist/site`. */
const SCRIPT = fileURLToPath(new URL('../workshop/main.mjs', import.meta.url));
export const LOOPBACK = ['--host', '127.0.0.1', '--port', '0'];

export const STATE = mkdtempSync(join(tmpdir(), 'copartition-state-'));
process.once('exit', () => rmSync(STATE, { recursive: true }));
const env = { ...process.env, XDG_STATE_HOME: STATE };

/** The `status` and `stderr` of a command that should fail. */
export const runWorkshop = (...args) =>
  spawnSync(process.execPath, [SCRIPT, ...LOOPBACK, ...args], { encoding: 'utf8', timeout: 60_000, env });

export const startWorkshop = (...args) => startCommand(process.execPath, [SCRIPT, ...LOOPBACK, ...args]);

/** Resolves once it serves. `presenter`, `room` and `notes` are the printed lines, without their labels. */
export async function startCommand(program, args, options = {}) {
  const server = spawn(program, args, {
    ...options,
    env: { ...env, ...options.env },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exited = once(server, 'exit');
  const lines = on(createInterface(server.stdout), 'line');
  /** The rest of the next line that starts so. */
  async function line(start) {
    for (;;) {
      const { value } = await Promise.race([lines.next(), exited]);
      if (!value) throw new Error(`the workshop ended with the exit code ${server.exitCode}`);
      if (value[0].startsWith(start)) return value[0].slice(start.length).trim();
    }
  }
  return {
    presenter: await line('Presenter:'),
    room: await line('Room:'),
    notes: await line('Notes:'),
    line,
    pressEnter: () => server.stdin.write('\n'),
    stop: () => server.kill() && exited,
  };
}
