// Fails if the page's JavaScript uses an API that a supported browser lacks. The argument is the folder, by default `www`.

import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';

import { unsupportedUses } from './uses.mjs';

const GENERATED = /^pkg[\\/]/;

const [folder = 'www'] = process.argv.slice(2);
const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
const files = names.filter((name) => name.endsWith('.js') && !GENERATED.test(name)).map((name) => join(folder, name));
const uses = unsupportedUses(files);
for (const { file, line, api, browsers } of uses)
  console.error(`${relative('.', file)}:${line}: ${api} is missing in ${browsers.join(', ')}`);
if (uses.length > 0) {
  console.error('Replace these APIs, or guard them with a feature test or an optional call.');
  process.exitCode = 1;
}
