// What a shared link contains, and the link without any of it.

import { USER_DATA } from '../base/field-table.js';
import { encodeValue, fieldsIn, replaceFields, topicOf, withoutFields } from '../base/fields.js';
import { givenAway } from '../base/link.js';

/** @typedef {Pick<import('./share.js').Shown, 'report' | 'words' | 'presets'>} Shown */

/** Fields that only refer to user data. */
const ABOUT_DATA = /^(data|rejected|records\.step|observed\..+)$/;

/** The table of fields names a topic's by topic A. @param {string} name */
const holdsUserData = (name) => (topicOf(name) ? `a${name.slice(topicOf(name).length)}` : name) in USER_DATA;

/** The scenario with empty rows and no other user data. Topic and column names remain. @param {Shown['report']} report */
export function settingsLink({ link, settings }) {
  const rest = withoutFields(link, (name) => holdsUserData(name) || ABOUT_DATA.test(name));
  // A link that is too small for the rows lacks their columns too.
  const columns = settings.columns.map(encodeValue).join('+');
  return replaceFields(rest, [...(columns ? [`columns=${columns}`] : []), 'rows=']);
}

/** Counts the keys in a link itself: a report also counts salt buckets and the keys of patterns. @param {Shown} shown */
function keyCounts({ report, words }) {
  const fields = fieldsIn(report.link);
  const entries = (/** @type {string} */ name) =>
    (fields.get(name) ?? '')
      .split(';')
      .filter(Boolean)
      .map((entry) => entry.split(',')[0]);
  const keys = new Set([...entries('rows'), ...entries('shares')].filter((key) => key !== '!null')).size;
  const count = (/** @type {string} */ id, /** @type {number} */ n) => (n > 0 ? [words.text(id, { n }, n)] : []);
  return [
    ...count(report.settings.columns.length > 1 ? 'gives.rows' : 'gives.keyCount', keys),
    ...count('gives.patterns', entries('patterns').length),
  ];
}

/** Says what the link, the Markdown and the embed code contain; empty if nothing is the user's. @param {Shown} shown */
export function disclosure(shown) {
  const { report, words, presets } = shown;
  const counts = keyCounts(shown);
  const phrases = (/** @type {string} */ kind) => {
    if (counts.length > 0 && kind === 'keys') return counts;
    if (counts.length > 0 && kind === 'samples') return [`${words.text('gives.samples')} (${words.list(counts)})`];
    return [words.text(`gives.${kind}`)];
  };
  const what = words.list(givenAway(report.link, presets).flatMap(phrases));
  const beyondLink = report.linkComplete ? '' : words.text('share.beyondLink');
  return [what && words.text('share.contains', { what }), beyondLink].filter(Boolean).join(' ');
}
