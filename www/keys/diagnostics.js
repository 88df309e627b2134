// What the reader has noted about a file, as lines beside the answer.

import { el } from '../ui/dom.js';

/** @typedef {import('../base/words.js').Words} Words */
/** @typedef {import('./read.js').Note} Note */
/** @typedef {import('./read.js').Warning} Warning */

/** This many line numbers are listed per diagnostic. */
const LISTED_LINES = 5;

/** A diagnostic with its first line numbers. @param {Note} note @param {Words} words */
export function noteText({ code, count, lines }, words) {
  const text = words.text(`unread.${code}`, { n: count }, count);
  if (lines.length === 0 || code.startsWith('file-')) return text;
  const listed = lines
    .slice(0, LISTED_LINES)
    .map((line) => words.number(line))
    .join(', ');
  return `${text} ${words.text(count > LISTED_LINES ? 'data.linesMore' : 'data.lines', { lines: listed }, count)}`;
}

/** All notes in one paragraph, if there are any. @param {Note[]} notes @param {Words} words */
export function notesLine(notes, words) {
  const items = notes.flatMap((note) => [el('span', { 'data-code': note.code }, noteText(note, words)), ' ']);
  return notes.length > 0 ? [el('p', { class: 'unread' }, ...items)] : [];
}

/**
 * The first warning that the page does not already show in another way.
 * @param {{notes: Note[], warnings: Warning[]}} diagnostics @param {boolean} isKeySettled whether the user or Load's cards decide the key column
 */
export function firstWarning({ notes, warnings }, isKeySettled) {
  // The notes name the rejected rows.
  const shown = [isKeySettled && 'key-column', notes.length > 0 && 'rejected'];
  return warnings.find(({ kind }) => !shown.includes(kind));
}

/** The values of a warning's messages. @param {Warning} warning */
export const warningValues = ({ subject, count, alternative }) => ({
  subject,
  n: count,
  other: Object.values(alternative[0] ?? {})[0] ?? '',
});

/** @param {Warning} warning @param {Words} words @param {Node[]} [buttons] */
export const warningLine = (warning, words, buttons = []) =>
  el(
    'p',
    { 'data-warning': warning.kind },
    el('span', {}, words.text(`warning.${warning.kind}`, warningValues(warning), warning.count)),
    ...buttons,
  );
