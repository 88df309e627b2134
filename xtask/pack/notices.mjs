// The licence notices of the project, and of the crates that `Cargo.lock` resolves for its WebAssembly modules.

import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const TARGET = 'wasm32-unknown-unknown';
const MODULES = '--package copartition --package copartition-workbook --package copartition-animation';
const root = fileURLToPath(new URL('../..', import.meta.url));

/** @typedef {{name: string, version: string, license: string, authors: string[], repository: string | null, source: string | null, manifest_path: string}} Crate */

/** @param {string} command */
const cargo = (command) =>
  execFileSync(process.env.CARGO ?? 'cargo', `${command} --locked --all-features`.split(' '), {
    cwd: root,
    encoding: 'utf8',
    maxBuffer: 1e8,
  });

/** @param {string} folder */
const licenceTexts = (folder) =>
  readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(licen[cs]e|copying|copyright|notice|unlicense)/i.test(entry.name))
    .map(({ name }) => readFileSync(join(folder, name), 'utf8').replaceAll('\r', '').trim());

/** For a crate that is published without its licence file. @param {Crate} crate */
function standardText({ name, license, authors }) {
  if (!/\bMIT\b/.test(license) || license.includes('AND'))
    throw new Error(`${name} has no text for its licence, ${license}`);
  const holders = authors.join(', ') || `the authors of ${name}`;
  return readFileSync(join(root, 'LICENSE-MIT'), 'utf8')
    .replace(/^Copyright.*/m, `Copyright (c) ${holders}`)
    .trim();
}

/** Each text appears once, below the crates that it covers. */
export function notices() {
  const tree = cargo(`tree ${MODULES} --target ${TARGET} --edges normal,no-proc-macro --prefix none`);
  const linked = new Set(tree.match(/^\S+ v\S+/gm));
  /** @type {Crate[]} */
  const crates = JSON.parse(cargo(`metadata --format-version 1 --filter-platform ${TARGET}`)).packages;
  const users = new Map(licenceTexts(root).map((text) => [text, ['Copartition (MIT OR Apache-2.0)']]));
  for (const crate of crates.filter(({ name, version, source }) => source && linked.has(`${name} v${version}`))) {
    const texts = licenceTexts(dirname(crate.manifest_path));
    const line = `${crate.name} ${crate.version} (${crate.license}) ${crate.repository ?? ''}`.trim();
    for (const text of texts.length > 0 ? texts : [standardText(crate)])
      users.set(text, [...(users.get(text) ?? []), line]);
  }
  const sections = [...users].map(([text, lines]) => `${lines.join('\n')}\n\n${text}\n`);
  const head =
    'Copartition contains the Rust standard library (MIT OR Apache-2.0, https://github.com/rust-lang/rust) and these crates.\n';
  return [head, ...sections].join(`\n${'='.repeat(80)}\n`);
}
