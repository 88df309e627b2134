// Commands and settings that are meant to be copied.

import { el } from './dom.js';

/** A word stays on one line, whatever hyphens it has, unless it is wider than the line. @param {string} line */
const wordsOf = (line) => line.split(/(\s+)/).map((part, index) => (index % 2 === 1 ? part : el('span', {}, part)));

/** Each line is a block with a hanging indent, so that a wrapped command differs from two. @param {string} text */
export const commandNode = (text) =>
  el(
    'code',
    { class: 'command-lines' },
    ...(text.match(/[^\n]*\n|[^\n]+/g) ?? []).map((line) => el('span', {}, ...wordsOf(line))),
  );
