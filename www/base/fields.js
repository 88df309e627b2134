// Reads and edits the fields of a link's text. Only the engine knows what they mean; docs/links.md has the grammar.

/** @typedef {Map<string, string>} Fields a link's values by field name, still encoded */
/** @typedef {readonly string[] | ((name: string) => boolean)} Names field names, or a test for them */

const VERSION = /^#*v\d+:/;
const TOPIC = /^(a|b|t\d+)(?=\.|$)/;

/** The `name=value` fields of a link, still encoded. The version may be omitted. @param {string} link */
export const splitLink = (link) => link.replace(VERSION, '').split('&').filter(Boolean);

/** @param {string} field `name=value` */
const nameOf = (field) => field.split('=', 1)[0];

/** @param {string} field `name=value` @param {Names} names */
const isAmong = (field, names) => (typeof names === 'function' ? names(nameOf(field)) : names.includes(nameOf(field)));

/** The names of the fields that a link sets. @param {string} link */
export const fieldNames = (link) => splitLink(link).map(nameOf);

/** The `name=value` fields with these names, still encoded and in link order. @param {string} link @param {Names} names */
export const pickFields = (link, names) => splitLink(link).filter((field) => isAmong(field, names));

/** Whether a link sets any of these fields, even to an empty value. @param {string} link @param {Names} names */
export const hasField = (link, names) => pickFields(link, names).length > 0;

/** A link without these fields. It keeps its version or preset name. @param {string} link @param {Names} names */
export function withoutFields(link, names) {
  const others = splitLink(link).filter((field) => !isAmong(field, names));
  return (VERSION.exec(link)?.[0] ?? '') + others.join('&');
}

/** A link with these encoded fields in place of those with the same names. @param {string} link @param {string[]} fields */
export const replaceFields = (link, fields) =>
  `v1:${[...splitLink(withoutFields(link, fields.map(nameOf))), ...fields].join('&')}`;

/** A field's decoded value; empty if the link lacks it. The last value wins. @param {string} link @param {string} name */
export function valueOf(link, name) {
  const field = pickFields(link, [name]).at(-1) ?? '';
  return field.slice(name.length + 1).replace(/(?:%[0-9a-f]{2})+/gi, (run) => new TextDecoder().decode(decoded(run)));
}

/** The items of a comma-separated field, such as `assumed`. @param {string} link @param {string} name */
export const listOf = (link, name) => valueOf(link, name).split(',').filter(Boolean);

/** Each field's last value. A link that repeats `observed` loses the earlier ones. @param {string} link @returns {Fields} */
export const fieldsIn = (link) =>
  new Map(splitLink(link).map((field) => [nameOf(field), field.slice(nameOf(field).length + 1)]));

/** The link with these fields. @param {Fields} fields */
export const linkWith = (fields) => `v1:${[...fields].map(([name, value]) => `${name}=${value}`).join('&')}`;

/** The position of a topic in the link. @param {string} id */
export const topicIndex = (id) => (id.startsWith('t') ? Number(id.slice(1)) - 1 : Number(id === 'b'));

/** The id of the topic that a field belongs to, such as `t3` for `t3.client`; empty for other fields. @param {string} name */
export const topicOf = (name) => TOPIC.exec(name)?.[0] ?? '';

/** The ids of the topics for which a link sets a field, in link order. @param {string} link */
export const topicIds = (link) => [...new Set(fieldNames(link).map(topicOf))].filter(Boolean);

/** The id of the topic at a position in the link. @param {number} index */
export const topicId = (index) => ['a', 'b'][index] ?? `t${index + 1}`;

/** The ids of all topics of a canonical link. @param {string} link */
export const topicsIn = (link) =>
  Array.from({ length: Number(valueOf(link, 'topics') || 2) }, (_, index) => topicId(index));

/** A text that two links share if they differ only in field order, language, theme, pin or measure. @param {string} link */
export function fieldsOf(link) {
  const fields = splitLink(withoutFields(link, ['lang', 'theme', 'pin', 'by']))
    .sort()
    .join('&');
  try {
    return decodeURIComponent(fields);
  } catch {
    return fields;
  }
}

/** The bytes of the key that a `pin=…` field names. @param {string} field */
export const pinnedBytes = (field) => decoded(field.slice('pin='.length));

/** @param {string} value percent-encoded ASCII */
function decoded(value) {
  const bytes = value.match(/%[0-9a-f]{2}|[^%]/gi) ?? [];
  return Uint8Array.from(bytes, (byte) => (byte.length === 3 ? parseInt(byte.slice(1), 16) : byte.charCodeAt(0)));
}

const encoder = new TextEncoder();
const LONE_SURROGATE = /\p{Surrogate}/u;

/**
 * The bytes of a text: UTF-8, and half of a surrogate pair as its own three bytes, so that nothing typed is lost.
 * @param {string} text
 * @returns {Uint8Array}
 */
export function bytesOf(text) {
  if (!LONE_SURROGATE.test(text)) return encoder.encode(text);
  /** @type {number[]} */
  const bytes = [];
  for (const character of text) {
    const unit = character.charCodeAt(0);
    if (character.length === 1 && unit >= 0xd800 && unit <= 0xdfff) {
      bytes.push(0xe0 | (unit >> 12), 0x80 | ((unit >> 6) & 0x3f), 0x80 | (unit & 0x3f));
    } else {
      for (const byte of encoder.encode(character)) bytes.push(byte);
    }
  }
  return Uint8Array.from(bytes);
}

/** Separates the names of several key columns in one text. */
export const BETWEEN_NAMES = '\n';

/** A `name=value` field for typed text. @param {string} name @param {string} text */
export function linkField(name, text) {
  const parts = name.endsWith('.key') ? text.split(BETWEEN_NAMES) : [text];
  return `${name}=${parts.map(encodeValue).join('+')}`;
}

/** Percent-encodes any text as a field's value. @param {string} text */
export const encodeValue = (text) => encodeBytes(bytesOf(text));

/** @param {Uint8Array} bytes */
export function encodeBytes(bytes) {
  let value = '';
  for (const byte of bytes) {
    const character = String.fromCharCode(byte);
    value += /[A-Za-z0-9._~-]/.test(character) ? character : `%${byte.toString(16).padStart(2, '0')}`;
  }
  return value;
}

/** The link field that says that the keys lack rejected rows. */
export const REJECTED = 'rejected';
/** The fields that say what is wrong with the keys of a file, and go with them. */
export const KEY_FAULTS = [REJECTED, 'damaged'];
/** The link fields that describe keys on top of the literal ones. */
export const DESCRIPTION = ['patterns', 'shares'];
