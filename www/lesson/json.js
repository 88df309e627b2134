// Decodes a lesson file, and finds the mistake in invalid JSON. Browsers word that differently, and Safari gives no position.

/** @typedef {import('./issues.js').Issue} Issue */

/** @param {string} text @param {number} offset */
const lineAt = (text, offset) => text.slice(0, offset).split(/\r\n|\r|\n/).length;

/** UTF-16 starts with a byte order mark, or has a zero byte in its first character. @param {Uint8Array} bytes */
function encodingOf([first, second]) {
  if (second === 0 || (first === 0xff && second === 0xfe)) return 'utf-16le';
  return first === 0 || (first === 0xfe && second === 0xff) ? 'utf-16be' : 'utf-8';
}

/** The text without its byte order mark. @param {Uint8Array} bytes @returns {{text: string, issues: Issue[]}} */
export function decode(bytes) {
  const encoding = encodingOf(bytes);
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes), issues: [] };
  } catch {
    const text = new TextDecoder(encoding).decode(bytes);
    return { text, issues: [{ code: 'not-utf8', line: lineAt(text, text.indexOf('\ufffd')), isWarning: true }] };
  }
}

/** A string, complete or up to its first mistake; another value; or any other character. */
const TOKENS =
  /"(?:[^"\\\0-\x1f]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*(?<closing>")?|(?<literal>(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)(?![\w.]))|[^ \t\r\n]/gu;

/** What an unexpected character suggests, wherever it is. @type {[RegExp, string][]} */
const SIGNS = [
  [/[/#]/, 'json-comment'],
  [/`/, 'json-fence'],
  [/['‘’“”„]/, 'json-quotes'],
  [/[\s\p{Cf}\p{Cc}]/u, 'json-invisible'],
];
/** The cause of any other, by what is expected there. */
const CAUSES = { value: 'json-value', name: 'json-name', colon: 'json-colon', comma: 'json-comma', end: 'json-extra' };

/** The first mistake in a text that `JSON.parse` has refused. @param {string} text @returns {Issue} */
export function jsonIssue(text) {
  /** The closing brackets that are still due. @type {string[]} */
  const due = [];
  /** @type {keyof typeof CAUSES} */
  let expected = 'value';
  let previous = { token: '', index: 0 };
  const issue = (/** @type {string} */ code, /** @type {number} */ at) => ({ code, line: lineAt(text, at) });
  for (const { 0: token, index, groups = {} } of text.matchAll(TOKENS)) {
    const [isString, end] = [token.startsWith('"'), index + token.length];
    const isScalar = Boolean(groups.closing || groups.literal);
    if (isString && !isScalar) return issue(text[end] === '\\' ? 'json-escape' : 'json-string', index);
    if (token === due.at(-1) && previous.token === ',') return issue('json-trailing', previous.index);
    if (token === due.at(-1) && (expected === 'comma' || /^[[{]$/.test(previous.token))) {
      due.pop();
      expected = due.length > 0 ? 'comma' : 'end';
    } else if (expected === 'value' && isScalar) expected = due.length > 0 ? 'comma' : 'end';
    else if (expected === 'value' && (token === '{' || token === '[')) {
      due.push(token === '{' ? '}' : ']');
      expected = token === '{' ? 'name' : 'value';
    } else if (expected === 'name' && isString) expected = 'colon';
    else if (expected === 'colon' && token === ':') expected = 'value';
    else if (expected === 'comma' && token === ',') expected = due.at(-1) === '}' ? 'name' : 'value';
    else if (expected === 'comma' && (token === '}' || token === ']')) return issue('json-bracket', index);
    else {
      const sign = isScalar ? undefined : SIGNS.find(([pattern]) => pattern.test(token))?.[1];
      return issue(sign ?? CAUSES[expected], !sign && expected === 'comma' ? previous.index : index);
    }
    previous = { token, index };
  }
  return previous.token === '' ? { code: 'json-empty' } : issue('json-bracket', previous.index);
}
