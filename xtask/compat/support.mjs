// Which of the README's browsers lack an API, from MDN's compatibility data.

import { createRequire } from 'node:module';

/** @import {BrowserName, CompatData, Identifier, SimpleSupportStatement} from '@mdn/browser-compat-data' */

/** @type {CompatData} */
const { api, browsers, javascript, webassembly } = createRequire(import.meta.url)('@mdn/browser-compat-data');

/** The oldest supported version of each browser. */
export const OLDEST = { safari: '17.2', safari_ios: '17.2', chrome: '120', firefox: '126' };

/** Interfaces, namespaces and global functions by name. @type {Record<string, Identifier | undefined>} */
const GLOBALS = Object.assign(Object.create(null), api, javascript.builtins, { WebAssembly: webassembly.api });

/** @param {Identifier | undefined} owner @param {string} name */
const child = (owner, name) => (owner && Object.hasOwn(owner, name) ? owner[name] : undefined);

/** MDN's entry for a path such as `Intl.Segmenter` or `AbortSignal.any_static`. @param {string} path */
export function featureAt(path) {
  const [first, ...others] = path.split('.');
  return others.reduce(child, GLOBALS[first]);
}

/** Never true for `false` or `preview`. @param {string | boolean | null | undefined} version @param {string} oldest */
const isUpTo = (version, oldest) =>
  typeof version === 'string' &&
  version !== 'preview' &&
  version.replace('≤', '').localeCompare(oldest, 'en', { numeric: true }) <= 0;

/** @param {SimpleSupportStatement} statement */
const isStandard = ({ flags, prefix, alternative_name }) => !flags && !prefix && !alternative_name;

/** The browsers that lack a feature, such as `Safari 17.2`. Partial support counts as support. @param {Identifier} feature */
export function browsersWithout({ __compat }) {
  return Object.entries(OLDEST).flatMap(([id, oldest]) => {
    const browser = /** @type {BrowserName} */ (id);
    const statements = [__compat?.support[browser] ?? []].flat();
    const isSupported = statements
      .filter(isStandard)
      .some(({ version_added, version_removed }) => isUpTo(version_added, oldest) && !isUpTo(version_removed, oldest));
    return isSupported || statements.length === 0 ? [] : [`${browsers[browser].name} ${oldest}`];
  });
}
