// Adds the room to the npm package: its server as one script, and the site that it serves.

import { cp, readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { build } from 'esbuild';

import { OMITTED, SHARED } from '../../workshop/package-files.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The notice of an npm package that was bundled. @param {string} folder */
async function noticeOf(folder) {
  const { name, version, license, author } = JSON.parse(await readFile(join(folder, 'package.json'), 'utf8'));
  const file = (await readdir(folder)).find((one) => /^licen[cs]e/i.test(one));
  if (!file && license !== 'MIT') throw new Error(`${name} has no text for its licence, ${license}`);
  const text = await readFile(file ? join(folder, file) : join(root, 'LICENSE-MIT'), 'utf8');
  const own = file ? text : text.replace(/^Copyright.*/m, `Copyright (c) ${author.name}`);
  return `\n${'='.repeat(80)}\n${name} ${version} (${license}), in workshop/bin.mjs\n\n${own.trim()}\n`;
}

/** Returns the notices of the server's libraries. @param {string} site @param {string} npm the package's folder */
export async function addWorkshop(site, npm) {
  const skipped = [...OMITTED, ...SHARED.map(([, path]) => path)].map((path) => join(site, path));
  await cp(site, join(npm, 'workshop/site'), { recursive: true, filter: (path) => !skipped.includes(join(path)) });
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: ['workshop/bin.mjs'],
    outfile: join(npm, 'workshop/bin.mjs'),
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    metafile: true,
  });
  const folders = Object.keys(metafile.inputs).flatMap(
    (path) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? [],
  );
  const notices = await Promise.all([...new Set(folders)].map((folder) => noticeOf(join(root, folder))));
  return notices.join('');
}
