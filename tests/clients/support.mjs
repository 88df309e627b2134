// What the Node.js runners share: the task, the installed libraries, and a way to evaluate a printed fix.

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';

export const task = JSON.parse(process.argv[2]);
export const folder = join(process.env.COPARTITION_CLIENTS, 'node');
export const load = createRequire(join(folder, 'package.json'));

export const evaluate = (code, scope) => runInThisContext(`async ({ ${Object.keys(scope)} }) => (${code})`)(scope);

/** Prints the result and exits without waiting for connections to close. */
export const finish = (result) => process.stdout.write(JSON.stringify(result), () => process.exit(0));

setTimeout(() => {
  throw new Error('no result within two minutes');
}, 120_000);
