// What npm runs when it installs this project from git: it builds the package, which then stands in place of the sources.

import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, sep } from 'node:path';

// npm clones into a folder of this name and packs what is there afterwards. Anywhere else people work, and nothing may change.
if (basename(process.cwd()).startsWith('git-clone')) {
  const { error, status } = spawnSync('cargo', 'xtask test full npm build dist'.split(' '), { stdio: ['ignore', 'ignore', 'inherit'] });
  if (error) console.error('copartition: from git it is built on the way, which needs Rust: https://rustup.rs. Without it, install the .tgz of a release.');
  if (error || status !== 0) process.exit(1);
  const files = readdirSync('target/npm', { recursive: true }).filter((file) => statSync(`target/npm/${file}`).isFile()).map((file) => file.replaceAll(sep, '/'));
  cpSync('target/npm', '.', { recursive: true });
  // Only these are to be packed, whatever else their folders have. Without the slash, a name would match in any folder.
  writeFileSync('package.json', JSON.stringify({ ...JSON.parse(readFileSync('package.json', 'utf8')), files: files.map((file) => `/${file}`) }, null, 2));
}
