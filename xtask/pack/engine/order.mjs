// Orders functions so that similar code is within gzip's 32 KB window.

import { encodeCode } from './module.mjs';

/** Length in bytes of the sequences that are compared. */
const GRAM = 5;

/** A sequence in more functions than this is in every window, and says nothing about the order. */
const COMMON = 200;

/** Bytes of preceding code that the next function is compared with. */
const WINDOW = 30_000;

/** Divides a score by nearly the size of its function: at 1, tiny functions would always come first. */
const SIZE_EXPONENT = 0.75;

/** The distinct sequences in some bytes. @param {Buffer} bytes */
function gramsOf(bytes) {
  const grams = new Set();
  for (let at = 0; at + GRAM <= bytes.length; at += 1) grams.add(bytes.readUIntLE(at, GRAM));
  return grams;
}

/** Greedy: next is the function with the largest share of its sequences in the window. @param {import('./module.mjs').Func[]} functions */
export function bySimilarity(functions) {
  const grams = new Map();
  const items = functions.map((func) => {
    const bytes = encodeCode(func.code);
    const item = { func, size: bytes.length, weight: bytes.length ** -SIZE_EXPONENT, grams: [], score: 0 };
    for (const key of gramsOf(bytes)) {
      if (!grams.has(key)) grams.set(key, { items: [], inWindow: 0 });
      grams.get(key).items.push(item);
      item.grams.push(grams.get(key));
    }
    return item;
  });

  /** Counts a function into the window (1) or out of it (-1). Rare sequences weigh more. */
  const count = (item, change) => {
    for (const gram of item.grams) {
      const wasIn = gram.inWindow > 0;
      gram.inWindow += change;
      if (wasIn === gram.inWindow > 0 || gram.items.length > COMMON) continue;
      const score = change / Math.sqrt(gram.items.length);
      for (const other of gram.items) other.score += score * other.weight;
    }
  };

  const [left, ordered, window] = [new Set(items), [], []];
  let bytes = 0;
  while (left.size > 0) {
    let next;
    for (const item of left) if (!next || item.score > next.score) next = item;
    left.delete(next);
    ordered.push(next.func);
    window.push(next);
    count(next, 1);
    for (bytes += next.size; bytes - window[0].size > WINDOW;) {
      bytes -= window[0].size;
      count(window.shift(), -1);
    }
  }
  return ordered;
}
