// Gives the browser of the tests the same fonts on every machine that uses Fontconfig.

import { execFileSync } from 'node:child_process';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));

const pathTag = (name, path) => `<${name}>${path.replaceAll('&', '&amp;')}</${name}>`;

/** The folders that have an installed font family. */
function foldersOf(family) {
  const files = execFileSync('fc-list', ['--format=%{file}\n', family], { encoding: 'utf8' })
    .split('\n')
    .filter(Boolean);
  if (files.length === 0) throw new Error(`FONT: ${family} is not installed`);
  return [...new Set(files.map(dirname))];
}

/** The environment of a browser that has only DejaVu, from npm. `FONT` names an installed family to use as the system font instead. */
export function fontEnvironment() {
  const { FONT } = process.env;
  const family = FONT ?? 'DejaVu Sans';
  const folders = [join(root, 'node_modules/dejavu-fonts-ttf/ttf'), ...(FONT ? foldersOf(FONT) : [])];
  const cache = join(root, 'target/fonts');
  const alias = (generic, name) =>
    `<alias binding="strong"><family>${generic}</family><prefer><family>${name}</family></prefer></alias>`;
  const settings = [
    ...folders.map((folder) => pathTag('dir', folder)),
    pathTag('cachedir', cache),
    ...['system-ui', 'sans-serif', 'sans'].map((generic) => alias(generic, family)),
    alias('serif', 'DejaVu Serif'),
    alias('monospace', 'DejaVu Sans Mono'),
    // For `system-ui`, the whole browser asks for GTK's font by name. Without a fallback, it gets an arbitrary one.
    `<match><edit name="family" mode="append_last"><string>${family}</string></edit></match>`,
  ];
  const file = join(cache, `${family}.conf`);
  mkdirSync(cache, { recursive: true });
  // Every worker writes the file, while the browser of another may be reading it.
  writeFileSync(`${file}.${process.pid}`, `<fontconfig>${settings.join('')}</fontconfig>`);
  renameSync(`${file}.${process.pid}`, file);
  return { ...process.env, FONTCONFIG_FILE: file };
}
