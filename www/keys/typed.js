// Classifies typed lines as pasted text is classified, so that a command or a credential does not become a key.

/** @typedef {(text: string) => Promise<{kind: string, extracted?: unknown}>} Detect */

/** Spaces, a command, an assignment, a label or a URL with credentials. Anything else is a key, and needs no reader. */
const MAY_BE_OTHER = /(\S+ +){2}\S|^([A-Z]{3,}|auth) \S|[^=]=[^=]|: |":|:\/\/\S*[@:]|CROSSSLOT/;
/** A directive with a password, such as `requirepass`, in any case and with any spacing. */
const PASSWORD = /(pass|auth)["']?\s+\S/i;
/** A command or directive with one argument, a call, or a command without arguments. In a list, these are keys. */
const MAY_BE_REDIS = /^\s*([a-z][a-z.-]+|[A-Z][A-Z.]+)\s+\S|\d> |\.\w+\(["'[]|^(FLUSH(ALL|DB)|DBSIZE)$/;
/** Only this many characters are tested. */
const TESTED = 2000;

/** @param {string} text */
export const isNoListItem = (text) => [MAY_BE_OTHER, PASSWORD].some((pattern) => pattern.test(text.slice(0, TESTED)));

/** @param {string} text */
export const needsClassifying = (text) => isNoListItem(text) || MAY_BE_REDIS.test(text.slice(0, TESTED));

/** The keys of a line such as `maple, birch, cedar`; empty if it is one key, perhaps with a weight. @param {string} line */
export function listedKeys(line) {
  const keys = line
    .split(/[,;]/)
    .map((key) => key.trim())
    .filter(Boolean);
  const hasWeight = keys.length === 2 && /, *[\d.]+ *$/.test(line);
  const isList = keys.length > 1 && !hasWeight && !/["[\]=]|\('/.test(line) && !keys.some(isNoListItem);
  return isList ? keys : [];
}

/**
 * Whether a text is keys. If the reader cannot be loaded, it is not taken for any.
 * @param {string} text @param {Detect} detect
 */
export async function isKeys(text, detect) {
  const found = await detect(text).catch(() => null);
  return found !== null && ['keys', 'redis-keys', 'records'].includes(found.kind) && found.extracted === undefined;
}
