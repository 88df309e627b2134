// Commands and settings that are meant to be copied.

import { el } from './dom.js';

/** Lets a class name or a call that is wider than the line wrap after its punctuation. @param {string} text */
const withBreaks = (text) =>
  text
    .split(/(?<=[(=,.:/_])(?=\D)/)
    .flatMap((part) => [el('wbr'), part])
    .slice(1);

/** Text without spaces stays on one line if it fits, whatever hyphens it has. @param {string} line */
const wordsOf = (line) =>
  line.split(/(\s+)/).map((part, index) => (index % 2 === 1 ? part : el('span', {}, ...withBreaks(part))));

/** Each line is a block with a hanging indent, so that a wrapped command differs from two. @param {string} text */
export const commandNode = (text) =>
  el(
    'code',
    { class: 'command-lines' },
    ...(text.match(/[^\n]*\n|[^\n]+/g) ?? []).map((line) => el('span', {}, ...wordsOf(line))),
  );
