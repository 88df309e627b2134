// What is known about one paste, drop or file.

import { FEW } from './listing.js';
import { linesOf } from './typed.js';

/** @typedef {import('./read.js').Known} Options */
/** @typedef {import('./read.js').Shape} Shape */
/** @typedef {import('./read.js').Table} Table */
/** @typedef {import('../base/engine.js').Report} Report */
/**
 * @typedef {object} Unrecognised
 * @property {boolean} hasSecret
 * @property {string} message the id of the message that says what the text seems to be
 * @property {string[]} clients the ids of the clients that it names
 * @property {boolean} isSensitive whether the text must not be displayed
 * @property {string} start the part of it that is displayed
 * @property {string} fields those of the scenario that it covers
 */
/**
 * @typedef {object} Workbook A workbook that has data on several sheets.
 * @property {Blob} file
 * @property {string[]} sheets those with data, starting with the default one
 * @property {string} sheet the one that is read
 * @property {boolean} isSelected whether the user has selected or confirmed it
 */
/**
 * @typedef {object} Import
 * @property {Blob} blob
 * @property {string} name empty for pasted text
 * @property {Options} options what the user specified
 * @property {boolean} [isSheet]
 * @property {Workbook} [workbook]
 * @property {boolean} [mayBeRedis] whether to offer the Redis tab for them
 * @property {boolean} [isRedis] whether the keys look like Redis keys
 * @property {'add' | 'replace'} [asked] by *Add instead*, or by a paste over the editor's text
 * @property {string} [text] as it was pasted
 * @property {{link?: string}} [replacement] set if it replaced keys that it can be added to, while the scenario keeps this link
 * @property {string[]} [describing] the patterns and shares that were pasted among the keys
 * @property {Uint8Array | null} [joined] the keys that it was added to
 * @property {boolean} [hadRejected] whether the keys before it lacked rejected rows
 * @property {number[]} [extra] the columns that the user keeps in the same rows as the key
 * @property {number[]} [added] the columns that the user added to the candidate keys
 * @property {import('./candidates.js').CandidateColumns} [candidates] absent if the rows keep further columns
 * @property {Shape} [shape]
 * @property {Table} [table]
 * @property {string} [topicName] the topic that the records name
 * @property {string} [key] the key column that the topics were given
 * @property {{id: string, name: string}} [topic] the topic that the records belong to
 * @property {Import} [earlier] the sample before this one, while the two can be read as one text
 * @property {string} [failure] the id of a message
 * @property {Unrecognised} [unrecognised]
 * @property {Report | null} [previous] the report from before the rows were applied
 * @property {string} [fingerprint] of the scenario's keys once the rows were applied
 */

/** The reader keeps at most this many columns. */
export const MAX_COLUMNS = 8;
/** Longer text is handed over as a table, which is quicker than as typed lines. */
const MAX_TYPED = 2_000_000;

/** Whether the reader only guessed at a few lines, which then mean what they do when typed. @param {string} text @param {Shape} shape @param {Table} table */
export function overrulesReader(text, { form, header, columns }, { banners, notes, warnings: [warning] }) {
  const lines = text.length > MAX_TYPED ? [] : linesOf(text);
  if (lines.length === 0 || new Set(lines).size > FEW || form === 'list' || banners > 0 || columns.length > 2)
    return false;
  const hasHeader = header && !/, *[\d.]+$/.test(lines[0]);
  // Several `null`s are records without a key.
  const nulls = notes.find(({ code }) => code === 'null-text')?.count ?? 0;
  if (nulls > 1 || (hasHeader && /[,;|]/.test(lines[0])) || /\t *[^\d ]/.test(text)) return false;
  return ['whole-line', 'header-skipped'].includes(warning?.kind) || (!hasHeader && (nulls > 0 || /^"/m.test(text)));
}

/** The reader's guess as an offer, once the lines were taken as typed instead. @param {Table} table @returns {import('./read.js').Warning | null} */
export function overruledGuess({ warnings: [warning] }) {
  const offer = (/** @type {typeof warning.kind} */ kind) => ({
    ...warning,
    kind,
    alternative: warning.confirm,
    confirm: [],
  });
  if (warning?.kind === 'header-skipped') return offer('header-kept');
  return warning?.kind === 'whole-line' && /\d$/.test(warning.subject) ? offer('trailing-number') : null;
}

/** Whether a text is in the key list's own syntax: `key` or `key,weight`. @param {string} text @param {Shape} shape @param {Table} table */
export function isTyped(text, { form, header, columns, proposal }, { banners, notes }) {
  if (header || banners > 0 || text.length > MAX_TYPED || text.includes('"')) return false;
  if (notes.some(({ code }) => code === 'null-text')) return false;
  // Anything but one number after a separator makes the separator part of a key.
  if (/[,\t](?! *[\d.]+ *$)/m.test(text)) return false;
  return form === 'lines' || (['comma', 'tab'].includes(form) && columns.length === 2 && proposal.weight === 1);
}

/** Whether two samples have the same layout, with one record on each line. @param {Import} one @param {Import} other */
export function canCombine(one, other) {
  const layout = (/** @type {Import} */ { shape }) =>
    [shape?.form, shape?.header, ...(shape?.columns.map(({ name }) => name) ?? [])].join();
  const isPlainText = (/** @type {Import} */ { isSheet, options }) => !isSheet && Object.keys(options).length === 0;
  return (
    layout(one) === layout(other) && [one, other].every(isPlainText) && !/array|map|grid/.test(one.shape?.form ?? '')
  );
}
