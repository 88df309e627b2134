// The outer form of a link: its text as it reads while that is short, the same text compressed while it is long. What both
// mean, and what holds for ever, is in docs/links.md; the text itself is parsed and written by the engine alone.

import { USER_DATA } from './field-table.js';
import { fieldNames, splitLink } from './fields.js';

/**
 * Up to so many characters a link stays readable. With the address of a site before it that is the 2,000 which a Discord
 * message holds, and a little less than the 2,049 of a Slack bookmark and the 2,083 of an old browser.
 */
export const READABLE = 1900;
/** No link unpacks to more characters than these: what is longer was made to fill a memory. */
const MOST = 1_000_000;
/** So many bytes are unpacked at a time. What was unpacked before the damage is kept, so pieces are small. */
const PIECE = 64;
/** So many bytes are compressed at a time, with a pause after each, so that the page never stands still. */
const LARGE_PIECE = 1 << 16;

const PACKED = 'v1z:';
/** zlib's form and not the bare stream: its last bytes tell a changed character from a key. */
const FORM = 'deflate';

/**
 * @typedef {object} Found What a fragment gives.
 * @property {string} text a link as the engine reads it
 * @property {'damaged' | 'lost' | 'tooLong' | null} issue what was wrong with its outer form; words begin with `link.`
 */

/**
 * The fragment for a link's text: the text itself, or its compressed form where it is long and that is shorter.
 * @param {string} text
 * @returns {Promise<string>}
 */
export async function toFragment(text) {
  if (text.length <= READABLE) return text;
  const packed = PACKED + await pack(new TextEncoder().encode(text));
  return packed.length < text.length ? packed : text;
}

/**
 * A fragment that survives being pasted into text. GitHub and chat apps take punctuation at the end of a URL for the sentence's.
 * @param {string} fragment
 */
export const linkable = (fragment) => (/[.,:;_~*!?]$/.test(fragment) ? `${fragment}&` : fragment);

/**
 * A link's text from a fragment of either form. Never fails: what could be unpacked before a damage is used, and marked as damaged.
 * @param {string} fragment
 * @returns {Promise<Found>}
 */
export async function fromFragment(fragment) {
  const link = readable(fragment);
  const [, data, more] = /^v\d+z:([^&]*)(.*)$/s.exec(link) ?? [];
  if (data === undefined) return { text: link, issue: null };
  const { bytes, end } = await unpack(data, MOST);
  const text = new TextDecoder().decode(bytes);
  if (end === 'whole') return { text: text + more, issue: null };
  const kept = cut(text);
  if (kept === '') return { text: more, issue: end === 'damaged' ? 'lost' : end };
  return { text: `${kept}&damaged=link${more}`, issue: end };
}

/** Whether a fragment has to be unpacked. @param {string} fragment */
export const isPacked = (fragment) => /^v\d+z:/.test(readable(fragment));

/**
 * A fragment without what was put around it. Some programs encode a link once more, which shows by the colon of its version:
 * all of it, or only the signs that separate rows and weights.
 * @param {string} fragment
 */
export function readable(fragment) {
  const link = withoutSecret(fragment).trim().replace(/^#+/, '');
  if (!/^v\d+z?%3a/i.test(link)) return link;
  const all = !link.includes('=');
  return link.replace(/%([2-7][0-9a-f])/gi, (sign, digits) => {
    const decoded = String.fromCharCode(parseInt(digits, 16));
    return all || ':;,+/@'.includes(decoded) ? decoded : sign;
  });
}

/** Up to the last field that is whole; of rows, up to the last row. @param {string} text */
function cut(text) {
  const field = text.lastIndexOf('&');
  const rows = fieldNames(text).at(-1) === 'rows' ? text.lastIndexOf(';') : -1;
  return text.slice(0, Math.max(field, rows, 0));
}

/**
 * What a link gives away to whoever has it; what a preset says is nobody's. Each kind has a message `gives.KIND`.
 * @param {string} text a link's
 * @param {readonly {link: string}[]} presets
 */
export function givenAway(text, presets) {
  const known = new Set(presets.flatMap(({ link }) => splitLink(link)));
  const own = splitLink(text).filter((field) => !known.has(field) && !field.endsWith('='));
  const has = (/** @type {string} */ name) => own.some((field) => field.startsWith(`${name}=`));
  const kinds = Object.entries(USER_DATA)
    .filter(([, what]) => what !== 'samples')
    // A pinned key tells more than the other keys only where these are not in the link, which then has their number.
    .filter(([name]) => has(name) && (name !== 'pin' || has('data')))
    .map(([, what]) => what);
  // `*` stands for records that are not in the link.
  const hasSamples = own.some((field) => /^\w+\.seen=(?!\*\d*$)/.test(field));
  const hasHosts = own.some((field) => /^observed=.*;(address\+(?!rediss:)|inspect\+consumer)/.test(field));
  if (hasHosts) kinds.push('addresses');
  const isSampled = own.some((field) => /^\w+\.seen=/.test(field));
  return [...new Set([...kinds.map((kind) => (kind === 'keys' && isSampled ? 'samples' : kind)), ...(hasSamples ? ['samples'] : [])])];
}

/** Compressed bytes in the letters of base64url. @param {Uint8Array} bytes */
async function pack(bytes) {
  const { bytes: packed } = await through(new CompressionStream(FORM), bytes, LARGE_PIECE, Infinity);
  let letters = '';
  for (let at = 0; at < packed.length; at += 1 << 13) letters += String.fromCharCode(...packed.subarray(at, at + (1 << 13)));
  return btoa(letters).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/**
 * The bytes again, as far as they can be had, and how it ended. White space that a mail has put in is passed over.
 * @param {string} letters
 * @param {number} most bytes
 */
async function unpack(letters, most) {
  const [clean] = /^[\w-]*/.exec(letters.replace(/\s|%20|%0[ad]/gi, '').replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '')) ?? [''];
  // One letter alone at the end is no byte.
  const whole = clean.length % 4 === 1 ? clean.slice(0, -1) : clean;
  const bytes = Uint8Array.from(atob(whole.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));
  try {
    return await through(new DecompressionStream(FORM), bytes, PIECE, most);
  } catch {
    return { bytes: new Uint8Array(), end: /** @type {const} */ ('damaged') };
  }
}

/**
 * Bytes through a stream that changes them, piece by piece: what came out, and whether that is all.
 * @param {CompressionStream | DecompressionStream} stream
 * @param {Uint8Array} bytes
 * @param {number} piece
 * @param {number} most
 * @returns {Promise<{bytes: Uint8Array, end: 'whole' | 'damaged' | 'tooLong'}>}
 */
async function through(stream, bytes, piece, most) {
  const writer = stream.writable.getWriter();
  const reader = stream.readable.getReader();
  (async () => {
    for (let at = 0; at < bytes.length; at += piece) {
      await writer.write(/** @type {Uint8Array<ArrayBuffer>} */ (bytes.subarray(at, at + piece)));
      if (piece === LARGE_PIECE) await new Promise((resume) => setTimeout(resume));
    }
    await writer.close();
  })().catch(() => {});
  /** @type {Uint8Array[]} */
  const parts = [];
  let length = 0;
  let end = /** @type {'whole' | 'damaged' | 'tooLong'} */ ('whole');
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      parts.push(part.value.subarray(0, most - length));
      length += part.value.length;
      if (length <= most) continue;
      end = 'tooLong';
      reader.cancel().catch(() => {});
      break;
    }
  } catch {
    end = 'damaged';
  }
  const all = new Uint8Array(Math.min(length, most));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return { bytes: all, end };
}

/** A fragment without what WordPress appends to an embedded address. @param {string} fragment */
export const withoutSecret = (fragment) => fragment.replace(/(^|#)\?secret=.*/s, '');
