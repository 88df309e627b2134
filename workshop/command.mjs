// Starts a room, and prints its addresses. `main.mjs` and `bin.mjs` say where the site is.

import { readFile } from 'node:fs/promises';
import { constants, networkInterfaces, release } from 'node:os';
import { createInterface } from 'node:readline';

import { isLocal } from '../www/share/address.js';
import { hostsOf } from './hosts.mjs';
import { inLink } from './lesson.mjs';
import { HELP, parseOptions } from './options.mjs';
import { readSecrets, secretsFile, writeSecrets } from './secrets.mjs';
import { serve } from './server.mjs';
import { warningsOf } from './warnings.mjs';

/** @typedef {Awaited<ReturnType<typeof serve>>} Server */
/** `catalog` is the path of `lessons.json`, and `pkg` the engine's folder. @typedef {{sources: import('./site.mjs').Sources, catalog: string, pkg: string}} Site */

/** @param {string} root @param {import('./hosts.mjs').Host[]} hosts */
function localAdvice(root, [first, ...others]) {
  const named = others.map(({ address, adapter }) => `${address} (${adapter})`);
  return [
    first.adapter && `Adapter:   ${first.adapter}`,
    others.length > 0 && `If phones cannot reach it, try --host with: ${named.join(', ')}`,
    /wsl2/i.test(release()) &&
      'Under WSL 2, phones need networkingMode=mirrored in .wslconfig, and the port open in the Hyper-V firewall.',
    isLocal(root)
      ? 'Only this computer can open these addresses. Omit --host for a room.'
      : 'Anyone on the network who can reach this server can join the room and read the lesson.',
  ].filter(Boolean);
}

/** @param {Site} site @returns {Promise<Server | void>} */
async function start({ sources, catalog, pkg }) {
  const options = await parseOptions(process.argv.slice(2), JSON.parse(await readFile(catalog, 'utf8')));
  if (options.help) return console.log(HELP);
  const { address, lesson } = options;
  const hosts = hostsOf(options.host, networkInterfaces());
  if (hosts.length === 0) throw new Error('this computer has no network address: join the Wi-Fi of the room first');
  for (const warning of await warningsOf(lesson, pkg)) console.log(`Warning:   ${warning}`);
  if (options.check) return;

  const file = secretsFile(address);
  const server = await serve({ ...options, sources, secrets: await readSecrets(file) });
  const { access } = server;
  const save = () =>
    writeSecrets(file, access.secrets).catch(({ message }) =>
      console.error(
        `workshop: the addresses will change after a restart, since the secrets cannot be saved: ${message}`,
      ),
    );
  await save();

  const local = `http://${hosts[0].address}:${server.port}/`;
  const [root, key] = address ? [address.href, `?key=${access.secrets.key}`] : [local, ''];
  const printNotes = () => console.log(`Notes:     ${root}notes${key}, with the code ${access.code}`);
  const forwarding = [`Forward ${root} to ${local}`, 'Anyone who has the room’s link can join it and read the lesson.'];
  console.log(`Presenter: ${root}?presenter=${access.token}#v1:lesson=${inLink(lesson)}&view=present`);
  console.log(`Room:      ${root}join${key}`);
  printNotes();
  for (const line of address ? forwarding : localAdvice(root, hosts)) console.log(line);
  console.log(`Keep the presenter’s address to yourself. For new secrets, delete ${file} and restart.`);
  console.log('Enter unpairs the notes view and prints a new code. Ctrl+C stops the room.');

  createInterface({ input: process.stdin })
    .on('error', () => {})
    .on('line', async () => {
      access.unpair();
      await save();
      printNotes();
    });
  return server;
}

/** Exits with 1 after an error. Resolves to the server, if the arguments start one. @param {Site} site */
export function runWorkshop(site) {
  // Unlike a signal's default action, this removes the copy of the site.
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']))
    process.once(signal, () => process.exit(128 + constants.signals[signal]));
  return start(site).catch(({ code, syscall, message }) => {
    const isPortTaken = syscall === 'listen' && ['EADDRINUSE', 'EACCES'].includes(code);
    console.error(`workshop: ${message}${isPortTaken ? '. Choose another --port.' : ''}`);
    process.exit(1);
  });
}
