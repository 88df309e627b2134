// The warnings about a lesson file, with those that need the site's engine.

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

import { FIRST_ROWS } from '../www/base/session.js';
import { checkSteps } from '../www/lesson/check.js';
import { issueText } from '../www/lesson/issues.js';

/** @param {string} pkg the engine's folder @returns {Promise<import('../www/lesson/check.js').Engine>} */
async function loadEngine(pkg) {
  const read = (/** @type {string} */ name) => readFile(join(pkg, name));
  // By its path, it would be a module only below a package.json that says so.
  const script = (await read('copartition.js')).toString('base64');
  /** @type {typeof import('../www/pkg/copartition.js')} */
  const { Language, Session, initSync } = await import(`data:text/javascript;base64,${script}`);
  initSync({ module: await read('copartition_bg.wasm') });
  const [session, language] = [new Session(), new Language('en', String(await read('en.json')))];
  /** @template T @param {string} link @param {(view: import('../www/pkg/copartition.js').View) => T} use */
  const withView = (link, use) => {
    const view = session.evaluate(link, FIRST_ROWS);
    const result = use(view);
    view.free();
    return result;
  };
  return {
    evaluate: (link) => withView(link, (view) => view.report()),
    describe: (link) => withView(link, (view) => ({ issues: view.say(language).issues.map(({ text }) => text) })),
  };
}

/** Before the first build, there is no engine. @param {import('./lesson.mjs').Lesson} lesson @param {string} pkg */
export async function warningsOf({ course }, pkg) {
  if (!course) return [];
  const checked = existsSync(pkg) ? checkSteps(course.steps, await loadEngine(pkg)) : [];
  return [...(course.warnings ?? []), ...checked].map((issue) => issueText(issue, 'en'));
}
