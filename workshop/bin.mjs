#!/usr/bin/env node
// `copartition-workshop`, the npm package's command. It runs only as the bundle in that package.

import { fileURLToPath } from 'node:url';

import { runWorkshop } from './command.mjs';
import { SHARED } from './package-files.mjs';

/** @param {string} path */
const inPackage = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));

/** @type {import('./site.mjs').Sources} */
const files = [['workshop/site', '.'], ...SHARED];
await runWorkshop({
  sources: files.map(([source, path]) => [inPackage(source), path]),
  catalog: inPackage('lesson/lessons.json'),
  pkg: inPackage('pkg'),
});
