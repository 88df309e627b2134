// Tells keys from other typed text, so that a command or a credential does not become a key.

/** Spaces, a command, an assignment, a label or a URL with credentials. Anything else is a key, and needs no reader. */
const MAY_BE_OTHER = /(\S+ +){2}\S|^([A-Z]{3,}|auth) \S|[^=]=[^=]|: |":|:\/\/\S*[@:]|CROSSSLOT/;
/** A command or directive with one argument, a call, or a command without arguments. In a list, these are keys. */
const MAY_BE_REDIS = /^\s*([a-z][a-z.-]+|[A-Z][A-Z.]+)\s+\S|\d> |\.\w+\(["'[]|^(FLUSH(ALL|DB)|DBSIZE)$/;
/** Only this many characters are tested. */
const TESTED = 2000;

/** A tool with its arguments, a command after a prompt, or a URL with a password. */
const TOOL_OR_URL = /^\W*(\S*\/)?((redis|valkey)-cli|kcat|kafkacat|rpk|kafka-[\w.-]+) +\S|\d\]?> \S|:\/\/[^\s/]*:\S*@/;
/** The name in `name=value`, `name: value` or `--name value`, and the first of several words. */
const NAME = /[\w.-]+(?=["']?\s*(=|:\s|:["'])\s*\S)|(^[\s"']*|\s--)[\w.-]+(?=["']?\s+\S)/g;
const CREDENTIAL =
  /\b((require)?pass|(pg)?password|passwd|passphrase|pwd|(master|primary)?auth|authorization|bearer|secret|token|credentials?|jaas|(api|access|private) ?key)\b/i;

/** Whether a value's name has a credential's word in it. Names are split at punctuation and case. @param {string} text */
const hasCredential = (text) =>
  (text.slice(0, TESTED).match(NAME) ?? []).some((name) =>
    CREDENTIAL.test(name.replace(/([a-z])(?=[A-Z])|([A-Z])(?=[A-Z][a-z])/g, '$& ').replace(/[^a-z]+/gi, ' ')),
  );

/** Whether text is more than one typed key: several lines, JSON, or several columns. @param {string} text */
export const isImport = (text) => /[\r\n]|^(\{\s*"|\[\s*["'{])|^[^",\t]*([,\t][^",\t]*){2}/.test(text.trim());

/** Whether a line is a credential or a call of a tool. @param {string} line */
export const isSensitive = (line) => hasCredential(line) || TOOL_OR_URL.test(line.slice(0, TESTED));

/** @param {string} text */
const isNoListItem = (text) => MAY_BE_OTHER.test(text.slice(0, TESTED)) || isSensitive(text);

/** @param {string} text */
export const needsClassifying = (text) => isNoListItem(text) || MAY_BE_REDIS.test(text.slice(0, TESTED));

/** Whether the reader found a text to be keys as it stands. @param {import('./read.js').Detected} found */
export const areKeys = ({ kind, extracted }) =>
  ['keys', 'redis-keys', 'records'].includes(kind) && extracted === undefined;

/** The keys of a line such as `maple, birch, cedar`; empty if it is one key, perhaps with a weight. @param {string} line */
export function listedKeys(line) {
  const keys = line
    .split(/[,;]/)
    .map((key) => key.trim())
    .filter(Boolean);
  const hasWeight = keys.length === 2 && /, *-?[\d.]+ *$/.test(line);
  const isList = keys.length > 1 && !hasWeight && !/["[\]=]|\('/.test(line) && !keys.some(isNoListItem);
  return isList ? keys : [];
}

/** A weight other than 1 at the end of a line. */
const WEIGHT = /[,\t] *(?!1 *$)[\d.]+(e\d+)? *$/i;

/** Whether any line has a weight of its own, or repeats. @param {string[]} lines */
export const hasTraffic = (lines) => lines.some((line) => WEIGHT.test(line)) || new Set(lines).size < lines.length;

/** The lines of a text that are not blank. @param {string} text */
export const linesOf = (text) => text.split(/[\r\n]+/).filter((line) => line.trim() !== '');
