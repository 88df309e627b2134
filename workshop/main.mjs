// `cargo xtask workshop`, which serves `dist/site`.

import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { runWorkshop } from './command.mjs';
import { downloadSize } from './site.mjs';

/** @param {string} path */
const inProject = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));

const server = await runWorkshop({
  sources: [[inProject('dist/site'), '.']],
  catalog: inProject('www/lesson/lessons.json'),
  pkg: inProject('dist/site/pkg'),
});
if (server && !existsSync(inProject('dist/site/.published'))) {
  const megabytes = ((await downloadSize(server.folder)) / 1e6).toFixed(1);
  console.log(
    `Each phone downloads about ${megabytes} MB of this quick build. \`cargo xtask dist\` makes that smaller.`,
  );
}
