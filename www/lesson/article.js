// The code that puts a lesson into an article.

import { linkField } from '../base/fields.js';
import { el } from '../ui/dom.js';
import { OWN } from './course.js';

/**
 * Without scripts it asks the first question, and has the answer in a disclosure.
 * @param {import('./course.js').Course} course @param {import('../base/words.js').Words} words
 * @param {{site: string | null, question: string, answer: string}} what
 */
export function articleCode({ name, text }, words, { site, question, answer }) {
  // The article's site has neither the author's link nor their file, so the code holds the whole lesson.
  const source = text ? `link="v1:lesson=${OWN}&amp;${linkField('lesson.text', text)}"` : `lesson="${name}"`;
  const disclosure = el('details', {}, el('summary', {}, words.text('lesson.skip')), el('p', {}, answer));
  return [
    `<script type="module" src="${site?.replaceAll('&', '&amp;') ?? 'copartition/'}co-partition-define.js"></script>`,
    `<co-partition ${source} lang="${words.lang}">`,
    `  ${el('p', {}, question).outerHTML}`,
    `  ${disclosure.outerHTML}`,
    '</co-partition>',
    '',
  ].join('\n');
}
