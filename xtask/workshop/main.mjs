// The options and output of `cargo xtask workshop`. With `--check`, it only validates them.

import { networkInterfaces, release } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

import { isLocal } from '../../www/share/address.js';
import { hostsOf } from './hosts.mjs';
import { readLesson, serve } from './server.mjs';

/** @param {string} path */
const inProject = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

async function main() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { host: { type: 'string' }, port: { type: 'string' }, check: { type: 'boolean' } },
  });
  // `cargo xtask serve` has 8080.
  const { host = '0.0.0.0', port = '8000' } = values;
  if (!/^\d+$/.test(port) || Number(port) > 65_535) throw new Error(`--port: ${port} is not 0 to 65535`);
  if (host === '') throw new Error('--host needs an address');
  if (positionals.length > 1) throw new Error('name one lesson');
  const lesson = await readLesson(positionals[0] ?? 'partitions');
  const [first, ...others] = hostsOf(host, networkInterfaces());
  if (!first) throw new Error('this computer has no network address: join the Wi-Fi of the room first');
  if (values.check) return;

  const server = await serve({
    site: inProject('dist/site'),
    folder: inProject('target/workshop'),
    lesson,
    host,
    port: Number(port),
  });
  const address = `http://${first.address}:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}/`;
  const { token, code } = server.access;
  console.log(`Presenter: ${address}?presenter=${token}#v1:lesson=${lesson.name}&view=present`);
  console.log(`Room:      ${address}join`);
  console.log(`Notes:     ${address}notes, with the code ${code}`);
  if (first.adapter) console.log(`Adapter:   ${first.adapter}`);
  const named = others.map(({ address, adapter }) => `${address} (${adapter})`);
  if (others.length > 0) console.log(`If phones cannot reach it, try --host with: ${named.join(', ')}`);
  if (/wsl2/i.test(release()))
    console.log(
      'Under WSL 2, phones need networkingMode=mirrored in .wslconfig, and the port open in the Hyper-V firewall.',
    );
  if (isLocal(address)) console.log('Only this computer can open these addresses. Omit --host for a room.');
  console.log(
    'Anyone on the network who can reach this server can join the room and read the lesson. Keep the presenter’s address to yourself. Ctrl+C stops it.',
  );
}

main().catch(({ code, syscall, message }) => {
  console.error(
    `workshop: ${message}${syscall === 'listen' && ['EADDRINUSE', 'EACCES'].includes(code) ? '. Choose another --port.' : ''}`,
  );
  process.exit(1);
});
