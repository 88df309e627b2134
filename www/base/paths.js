// The values of a report by their paths, such as `load.a.busiestShare`. Lessons and <co-partition-value> name them alike.

/** @typedef {import('./words.js').Words} Words */
/** @typedef {'count' | 'share' | 'ratio' | 'other'} Kind */

/** The paths of shares of a whole, and of multiples of the mean. */
const SHARES =
  /(share|shareKeys|shareWeight|chance|busiestSlot|busiestMaster|movedKeys|movedWeight|gini|missShare\.\w+)$/i;
const RATIOS = /(maxOverMean|ratioA|ratioB)$/;
/** Slots are identifiers, without a thousands separator. */
const SLOTS = /slot[AB]?$/;

/** The value at a path; `undefined` if the report has no such path. @param {unknown} report @param {string} path */
export function at(report, path) {
  /** @type {any} */
  let found = report;
  for (const name of path.trim().split('.')) {
    if (found === null || found === undefined || !Object.hasOwn(Object(found), name)) return undefined;
    found = found[name];
  }
  return found;
}

/** @param {string} path @returns {Kind} */
export const kindOf = (path) => (SHARES.test(path.trim()) ? 'share' : RATIOS.test(path.trim()) ? 'ratio' : 'count');

/** A number, formatted for its kind. @param {number} value @param {Kind} kind @param {Words} words */
export function written(value, kind, words) {
  if (kind === 'share') return words.share(value, 1);
  return kind === 'ratio' ? words.ratio(value) : words.number(value);
}

/**
 * The formatted value of a path, or of `PATH of PATH`; `undefined` unless each is a value or a list of values.
 * @param {unknown} report @param {string} name @param {Words} words
 */
export function formatted(report, name, words) {
  const format = (/** @type {unknown} */ value, /** @type {string} */ path) => {
    if (typeof value === 'number') return SLOTS.test(path.trim()) ? String(value) : written(value, kindOf(path), words);
    if (typeof value === 'boolean') return words.text(value ? 'table.yes' : 'table.no');
    return typeof value === 'string' ? value : value === null ? '–' : undefined;
  };
  const texts = name.split(' of ', 2).map((path) => {
    const items = [at(report, path)].flat().map((value) => format(value, path));
    return items.includes(undefined) ? undefined : words.list(/** @type {string[]} */ (items));
  });
  if (texts.includes(undefined)) return undefined;
  const [n = '', m] = texts;
  return m === undefined ? n : words.text('prose.of', { n, m });
}
