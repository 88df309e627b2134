// The names above the two rails of the Mapping chart, each with the setting in which the topics differ.

import { hasFewKeys } from '../base/few-keys.js';
import { shownIn } from '../base/pointer.js';
import { badge, el } from '../ui/dom.js';

/** Nothing if the first chart has no two rails. @param {import('../element/now.js').Now} now */
export function railNames({ report, labels, fields, concealed }) {
  // Many concealed keys are drawn as columns, which have titles.
  if (concealed && !hasFewKeys(shownIn(report))) return [];
  const { a, b } = shownIn(report).settings;
  const names = labels
    .rails(fields.find((field) => field !== 'yours') ?? '')
    .map((detail, side) =>
      el('p', {}, report.change ? '' : badge('AB'[side]), el('b', {}, [a, b][side].name), el('span', {}, detail)),
    );
  return names.length > 0 ? [el('div', { class: 'rail-names' }, ...names)] : [];
}
