// The code that puts a lesson into an article.

import { linkField } from '../base/fields.js';
import { xml } from '../share/svg.js';
import { OWN } from './course.js';

/**
 * Without scripts it asks the first question, and has the answer in a disclosure.
 * @param {import('./course.js').Course} course @param {import('../base/words.js').Words} words
 * @param {{site: string | null, question: string, answer: string}} what
 */
export function articleCode({ name, text }, words, { site, question, answer }) {
  // The article's site has neither the author's link nor their file, so the code holds the whole lesson.
  const source = text ? `link="v1:lesson=${OWN}&amp;${linkField('lesson.text', text)}"` : `lesson="${name}"`;
  return [
    `<script type="module" src="${xml(site ?? '/copartition/')}co-partition-define.js"></script>`,
    `<co-partition ${source} lang="${words.lang}">`,
    `  <p>${xml(question)}</p>`,
    `  <details><summary>${xml(words.text('lesson.skip'))}</summary><p>${xml(answer)}</p></details>`,
    '</co-partition>',
    '',
  ].join('\n');
}
