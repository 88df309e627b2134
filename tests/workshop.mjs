// Runs the workshop's command on loopback. It serves `dist/site`.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const SCRIPT = fileURLToPath(new URL('../xtask/workshop/main.mjs', import.meta.url));
const COMMAND = [SCRIPT, '--host', '127.0.0.1', '--port', '0'];
/** Where the server copies the site, in a folder for each port. */
const COPIES = new URL('../target/workshop/', import.meta.url);

/** The `status` and `stderr` of a command that should fail. */
export const runWorkshop = (...args) =>
  spawnSync(process.execPath, [...COMMAND, ...args], { encoding: 'utf8', timeout: 60_000 });

/** Resolves once it serves. `presenter`, `room` and `notes` are the printed lines, without their labels. */
export async function startWorkshop(...args) {
  const server = spawn(process.execPath, [...COMMAND, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(server, 'exit');
  const printed = {};
  async function stop() {
    server.kill();
    await exited;
    await rm(new URL(new URL(printed.room).port, COPIES), { recursive: true, force: true });
  }
  for await (const line of createInterface(server.stdout)) {
    const [, label, rest] = /^(Presenter|Room|Notes): +(.*)/.exec(line) ?? [];
    if (label) printed[label.toLowerCase()] = rest;
    if (Object.keys(printed).length === 3) return { ...printed, stop };
  }
  throw new Error(`the workshop ended with the exit code ${(await exited)[0]}`);
}
