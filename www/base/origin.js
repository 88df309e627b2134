// Which values of a report are only assumed.

/** @typedef {import('./engine.js').Report} Report */

/** Whether a field's value is neither given nor observed. @param {Report} report @param {string} field */
export const isAssumed = ({ origins }, field) => Boolean(origins?.assumed.includes(field));

/** The assumed fields that the verdict or a fix about a real cluster waits for. @param {Report} report */
export const awaited = ({ missing, unconfirmed = [] }) => [...missing, ...unconfirmed];

/** The assumed fields that could change the verdict or a fix, whether or not those wait for them. @param {Report} report */
export const decisive = (report) => [...awaited(report), ...(report.pending ?? [])];

/** A value's text with the word "assumed"; empty unless it is. @param {Pick<import('../element/now.js').Now, 'report' | 'words'>} now @param {string} field @param {string} value */
export const asAssumed = ({ report, words }, field, value) =>
  isAssumed(report, field) ? words.text('assumed.marked', { value }) : '';

/** Whether the scenario had data that its link lacks. @param {Report} report */
export const awaitsData = ({ answer, issues }) =>
  answer.id === 'missing-data' || issues.some(({ code }) => code === 'rows-not-in-link');

/** Whether nothing has been entered or chosen yet. @param {Report} report */
export const isBlank = (report) => {
  const [{ settings, keys, observed }, open] = [report, decisive(report)];
  const hasNoTopics = open.includes('a') && (settings.topics === 1 || (settings.join === 'none' && open.includes('b')));
  return settings.panel === 'mapping' && hasNoTopics && keys.rows.length === 0 && !observed && !awaitsData(report);
};
