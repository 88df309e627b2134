// The sign in front of an answer.

/** The problems in which something differs. All others get the warning sign. */
const MISMATCH = /differ|apart|parted|crossslot|several-writers|mismatch|lookups-miss|stale/;
/** Answers that look something up rather than judge it. */
const LOOKUPS = ['placed', 'one-topic', 'no-keys', 'needs-keys', 'nothing-seen'];

/** The sign's name; empty if there is none. @param {string} id the answer's @param {string} tone */
export function signOfAnswer(id, tone) {
  if (LOOKUPS.includes(id)) return '';
  return tone === 'off' && !MISMATCH.test(id) ? 'hot' : tone;
}
