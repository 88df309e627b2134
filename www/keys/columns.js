// The names of an import's columns.

/** @typedef {import('./read.js').Shape} Shape */

/** Numbers would be off by one after a length prefix (`%K`), which is not a column. */
const KCAT_FIELDS = ['%k', '%p', '%o', '%T'];

/** @param {Shape} shape @param {number} place @param {import('../base/words.js').Words} words */
export const columnName = ({ form, columns }, place, words) =>
  columns[place].name || (form.startsWith('kcat') ? KCAT_FIELDS[place] : words.text('data.column', { n: place + 1 }));

/** The position of the column that a scenario has by this name, or -1. @param {Shape | undefined} shape @param {string} key */
export const placeOf = (shape, key) =>
  shape?.columns.findIndex(({ name }, place) => (name || String(place + 1)) === key) ?? -1;
