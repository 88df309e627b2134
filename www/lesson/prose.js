// The texts of introductions, whys and fixes, which mark **terms** and `code`.

import { el } from '../ui/dom.js';

/** @param {string} text */
export const marked = (text) =>
  text.split(/(\*\*.+?\*\*|`.+?`)/).map((part, index) => {
    if (index % 2 === 0) return part;
    return part.startsWith('`') ? el('code', {}, part.slice(1, -1)) : el('b', {}, part.slice(2, -2));
  });

/** One for each line. @param {string} text */
export const paragraphs = (text) => text.split('\n').map((line) => el('p', {}, ...marked(line)));

/** A page's text; a why or a fix after its name. @param {import('./states.js').State} state @param {import('../base/words.js').Words} words */
export const explanation = ({ page, text }, words) =>
  page === 'why' || page === 'fix' ? [el('b', {}, words.text(`lesson.${page}`)), ' ', ...marked(text)] : marked(text);
