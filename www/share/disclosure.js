// What a shared link contains, and the link without any of it.

import { USER_DATA } from '../base/field-table.js';
import { encodeValue, pickFields, replaceFields, topicOf, valueOf, withoutFields } from '../base/fields.js';
import { importedIn } from '../base/imported.js';
import { givenAway } from '../base/link.js';

/** @typedef {Pick<import('./share.js').Shown, 'report' | 'words' | 'presets'>} Shown */

/** Fields that only refer to user data. */
const ABOUT_DATA = /^(data|rejected|imported|records\.step|observed\..+)$/;

/** The table of fields names a topic's by topic A. @param {string} name */
const holdsUserData = (name) => (topicOf(name) ? `a${name.slice(topicOf(name).length)}` : name) in USER_DATA;

/** The scenario with empty rows and no other user data. Topic and column names remain. @param {Shown['report']} report */
export function settingsLink({ link, settings }) {
  const rest = withoutFields(link, (name) => holdsUserData(name) || ABOUT_DATA.test(name));
  // A link that is too small for the rows lacks their columns too.
  const columns = settings.columns.map(encodeValue).join('+');
  return replaceFields(rest, [...(columns ? [`columns=${columns}`] : []), 'rows=']);
}

/** The entries of a link's lists, without their weights. @param {string} link @param {import('../base/fields.js').Names} names */
const entriesOf = (link, names) =>
  pickFields(link, names)
    .flatMap((field) => field.slice(field.indexOf('=') + 1).split(';'))
    .map((entry) => entry.split(',')[0])
    .filter((entry) => entry !== '' && entry !== '!null' && !entry.startsWith('*'));

/** The keys in a link itself: a report also counts salt buckets and the keys of patterns. @param {string} link */
const keysIn = (link) => [
  ...entriesOf(link, ['rows', 'shares']),
  ...entriesOf(link, (name) => name.endsWith('.seen')).map((record) => record.split('+')[0]),
];

/** The number of distinct keys in these links, as a phrase; empty if there are none. @param {string[]} links @param {Shown['words']} words */
function keyCount(links, words) {
  const n = new Set(links.flatMap(keysIn)).size;
  const hasColumns = links.some((link) => pickFields(link, ['columns']).some((field) => field.includes('+')));
  return n > 0 ? words.text(hasColumns ? 'gives.rows' : 'gives.keyCount', { n }, n) : '';
}

/**
 * A button's text, with the imported data that it hands on.
 * @param {string} label @param {string[]} links @param {Shown['words']} words
 */
export function withImported(label, links, words) {
  const marked = links.filter((link) => importedIn(link).length > 0);
  const withKeys = marked.filter((link) => importedIn(link).includes('keys'));
  const has = (/** @type {string[]} */ ...names) => marked.some((link) => names.some((name) => valueOf(link, name)));
  const output = has('observed', 'redis.layout') ? 'gives.output' : has('redis.command') && 'gives.commands';
  const keys = keyCount(withKeys, words) || (has('pin') && !output && words.text('gives.pin'));
  const parts = [keys, output && words.text(output)].flatMap((part) => part || []);
  return parts.length > 0 ? words.text('share.with', { label, what: words.list(parts) }) : label;
}

/**
 * Says what the link, the Markdown and the embed code contain; empty if nothing is the user's.
 * @param {Shown} shown @param {string} [link] a figure's, which can have other keys than the page
 */
export function disclosure({ report, words, presets }, link = report.link) {
  const n = entriesOf(link, ['patterns']).length;
  const counts = [keyCount([link], words), n > 0 ? words.text('gives.patterns', { n }, n) : ''].filter(Boolean);
  const phrases = (/** @type {string} */ kind) => {
    if (counts.length > 0 && kind === 'keys') return counts;
    if (counts.length > 0 && kind === 'samples') return [`${words.text('gives.samples')} (${words.list(counts)})`];
    return [words.text(`gives.${kind}`)];
  };
  const what = words.list(givenAway(link, presets).flatMap(phrases));
  if (importedIn(link).length > 0)
    return [what && words.text('share.linkContains', { what }), words.text('share.onlyShown')]
      .filter(Boolean)
      .join(' ');
  const beyondLink = report.linkComplete ? '' : words.text('share.beyondLink');
  return [what && words.text('share.contains', { what }), beyondLink].filter(Boolean).join(' ');
}
