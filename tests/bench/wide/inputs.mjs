// The key files of the wide benchmark. Each differs from the one before it, or from the plain one, in one dimension.

import { writeFile } from 'node:fs/promises';

const PLAIN = { count: 1_000_000, isLong: false, isZipf: false, a: 12, b: 16 };

export const INPUTS = {
  small: { ...PLAIN, count: 100_000 },
  plain: PLAIN,
  long: { ...PLAIN, isLong: true },
  Zipf: { ...PLAIN, isZipf: true },
  'Zipf, 10,000 partitions': { ...PLAIN, isZipf: true, a: 10_000, b: 9000 },
};

const FIELDS = ['cart', 'preferences', 'inbox', 'history'];

/** A bijection of 32-bit numbers, which the seed selects. */
function scramble(number, seed) {
  const product = Math.imul(number ^ seed ^ ((number ^ seed) >>> 16), 0x45d9f3b);
  return Math.imul(product ^ (product >>> 16), 0x45d9f3b) >>> 0;
}

/** About 75 bytes. Four keys share an id, as in a Redis scan. */
function longKey(index, seed) {
  const id = scramble(index >> 2, seed);
  const session = [1, 2, 3, 4].map((part) => scramble(id, part).toString(16).padStart(8, '0')).join('');
  return `storefront:customer:${id}:session:${session}:${FIELDS[index % FIELDS.length]}`;
}

/** Writes distinct keys. Zipf weights have an exponent of 1.2, and are not in order. */
export async function writeKeys(path, { count, isLong, isZipf }, seed) {
  const line = (_, index) => {
    const key = isLong ? longKey(index, seed) : `user-${scramble(index, seed)}`;
    const rank = 1 + ((index * 7919 + seed) % count);
    return isZipf ? `${key},${Math.ceil(1e8 / rank ** 1.2)}\n` : `${key}\n`;
  };
  await writeFile(path, (isZipf ? 'key,count\n' : '') + Array.from({ length: count }, line).join(''));
}
