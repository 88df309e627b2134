// The package.json of the npm package: the project's own without what only its makers need, and what Cargo.toml says of the crate.

import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../', import.meta.url));

const metadata = JSON.parse(execFileSync(process.env.CARGO ?? 'cargo', ['metadata', '--no-deps', '--format-version', '1'], { cwd: root, encoding: 'utf8' }));
/** What Cargo.toml says. @type {{version: string, license: string, description: string, keywords: string[], homepage: string | null, repository: string | null}} */
export const crate = metadata.packages.find(({ name }) => name === 'copartition');

/** What only those need who make it. */
const OWN = ['private', 'scripts', 'devDependencies'];

export async function manifest() {
  // npm asks for a version before anything is built.
  const { name, version: ours, ...all } = JSON.parse(await readFile(new URL('../../package.json', import.meta.url), 'utf8'));
  const { version, description, keywords, license, homepage, repository } = crate;
  if (ours !== version) throw new Error(`package.json has version ${ours}, Cargo.toml ${version}`);
  return {
    name, version, description,
    keywords: [...keywords, 'custom-element', 'web-component'],
    license,
    ...(homepage && { homepage }),
    ...(repository && { repository: { type: 'git', url: `git+${repository.replace(/(\.git)?$/, '.git')}` }, bugs: `${repository}/issues` }),
    ...Object.fromEntries(Object.entries(all).filter(([field]) => !OWN.includes(field))),
    // Not in the project's own, where these files have other names.
    sideEffects: ['./co-partition-define.js', './co-partition-lazy.js', './copartition.js'],
  };
}
