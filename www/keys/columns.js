// The columns of an import: their names, and which of them are kept without asking.

/** @typedef {import('./read.js').Shape} Shape */

/** Names, without separators, that are usual for a record key. `_id` alone is not enough: `session_id` and `tax_id` are secrets. */
const KEY_NAMES = [
  /^(order|tenant|org|merchant|store|shop|warehouse|product|item|sku|device|sensor|symbol|ticker)(id|uuid)?$/,
  /^(region|country|city|zone|shard)(id|code)?$/,
  /^(user|customer|account|event|payment|transaction|shipment|trip)?(id|uuid)$/,
];
const IDENTIFIER = /^[\p{L}\d_.: -]{0,40}$/u;
/** Numbers would be off by one after a length prefix (`%K`), which is not a column. */
const KCAT_FIELDS = ['%k', '%p', '%o', '%T'];

/**
 * The candidate keys in a table of two columns, such as `order_id,region`.
 * Whatever is kept goes into the link, so a column that is not recognised is kept only if the user chooses it.
 * @param {Shape} shape @param {number[]} places the columns besides the weight
 */
export function recognisedKeys({ header, sight, columns }, places) {
  if (!header || sight || places.length !== 2) return [];
  return places.filter((place) => {
    const { name, examples } = columns[place];
    const bare = name.toLowerCase().replace(/[_. -]/g, '');
    return KEY_NAMES.some((pattern) => pattern.test(bare)) && examples.every((text) => IDENTIFIER.test(text));
  });
}

/** @param {Shape} shape @param {number} place @param {import('../base/words.js').Words} words */
export const columnName = ({ form, columns }, place, words) =>
  columns[place].name || (form.startsWith('kcat') ? KCAT_FIELDS[place] : words.text('data.column', { n: place + 1 }));

/** The position of the column that a scenario has by this name, or -1. @param {Shape | undefined} shape @param {string} key */
export const placeOf = (shape, key) =>
  shape?.columns.findIndex(({ name }, place) => (name || String(place + 1)) === key) ?? -1;
