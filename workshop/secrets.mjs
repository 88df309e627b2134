// The room's secrets, in a private file of the user, so that they survive a restart.

import { randomBytes } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';

/** The presenter's token, the paired notes view's, and the join key of a room on the internet. @typedef {{token: string, notes: string, key: string}} Secrets */

export const randomToken = (bytes = 16) => randomBytes(bytes).toString('hex');

/** @returns {Secrets} */
export const newSecrets = () => ({ token: randomToken(), notes: randomToken(), key: randomToken(10) });

/** Each address has its own file, so a token that has crossed a local network never opens it. @param {URL | null} address */
export function secretsFile(address) {
  const { XDG_STATE_HOME, LOCALAPPDATA } = process.env;
  const name = address ? `https-${address.host.replace(/[^\w.-]/g, '_')}` : 'local';
  return join(XDG_STATE_HOME || LOCALAPPDATA || join(homedir(), '.local', 'state'), 'copartition', `${name}.json`);
}

/** Any that the file lacks are new. @param {string} file @returns {Promise<Secrets>} */
export async function readSecrets(file) {
  const stored = await readFile(file, 'utf8')
    .then(JSON.parse)
    .catch(() => null);
  const keep = (/** @type {unknown} */ value) => typeof value === 'string' && /^[\da-f]{20,}$/.test(value);
  return { ...newSecrets(), ...Object.fromEntries(Object.entries(stored ?? {}).filter(([, value]) => keep(value))) };
}

/** @param {string} file @param {Secrets} secrets */
export async function writeSecrets(file, secrets) {
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await writeFile(file, JSON.stringify(secrets), { mode: 0o600 });
}
