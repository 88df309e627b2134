// Compares the room's messages and states, which are plain JSON values.

/** @param {any} one @param {any} other @returns {boolean} */
export function isEqual(one, other) {
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other) return one === other;
  const keys = Object.keys(one);
  return keys.length === Object.keys(other).length && keys.every((key) => isEqual(one[key], other[key]));
}

/** The items of a list that another lacks. @template T @param {T[]} items @param {T[]} others */
export const without = (items, others) => items.filter((item) => !others.some((other) => isEqual(item, other)));
