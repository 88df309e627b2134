// What can be wrong with a lesson, as sentences. The page, the editor and the workshop's server share them.

import { bilingual } from '../base/words.js';

/**
 * @typedef {object} Issue
 * @property {string} code the id of its message
 * @property {number} [step] from 1
 * @property {string} [field]
 * @property {number} [line]
 * @property {string} [given] the value in its message
 * @property {boolean} [isWarning] whether the lesson opens all the same
 */

/** A lesson that cannot be read, with all that is wrong with it. */
export class Unreadable extends Error {
  /** @param {Issue[]} all */
  constructor(all) {
    super(all.map((issue) => issueText(issue, 'en')).join('\n'));
    this.all = all;
  }
}

const wordsIn = bilingual({
  step: ['Step {n}', 'Langkah {n}'],
  line: ['Line {n}', 'Baris {n}'],
  field: ['Field “{name}”', 'Field “{name}”'],
  'step-field': ['Step {n}, field “{name}”', 'Langkah {n}, field “{name}”'],

  unknown: [
    'There is no lesson “{given}”. Choose one from the menu.',
    'Tidak ada pelajaran “{given}”. Pilih dari menu.',
  ],
  missing: [
    'Could not load {given}. Check that it is hosted with this page.',
    '{given} gagal dimuat. Pastikan berkasnya satu folder dengan halaman ini.',
  ],
  elsewhere: ['{given} must be a file hosted with this page.', '{given} harus berupa berkas di folder halaman ini.'],
  'no-such-step': [
    'Use step numbers of this lesson, separated by commas, not {given}.',
    'Pakai nomor langkah pelajaran ini yang dipisah koma, bukan {given}.',
  ],

  'not-utf8': [
    'Some bytes are not UTF-8 text. Save the file as UTF-8.',
    'Ada byte yang bukan teks UTF-8. Simpan berkasnya sebagai UTF-8.',
  ],
  'not-json': ['This is not valid JSON: {given}', 'Ini bukan JSON yang valid: {given}'],

  'no-steps': [
    'A lesson needs a list of at least one step. Add one.',
    'Pelajaran perlu daftar berisi minimal satu langkah. Tambahkan.',
  ],
  'too-many': [
    'A lesson can have at most {given} steps. Split it.',
    'Pelajaran paling banyak {given} langkah. Pecah pelajarannya.',
  ],
  'not-a-step': [
    'Write an object with a link and a question, not {given}.',
    'Tulis objek berisi link dan question, bukan {given}.',
  ],
  'no-question': ['A step needs a question. Add one.', 'Setiap langkah perlu pertanyaan. Tambahkan.'],
  'no-link': [
    'A step needs a link. Add the part of Copy link that starts with v1:.',
    'Setiap langkah perlu link. Tambahkan bagian dari Salin link yang diawali v1:.',
  ],
  'not-link': [
    'Use the part of Copy link that starts with v1:, not {given}.',
    'Pakai bagian dari Salin link yang diawali v1:, bukan {given}.',
  ],
  'not-text': ['Write a text in double quotes, not {given}.', 'Tulis teks dalam kutip ganda, bukan {given}.'],
  'not-texts': [
    'Write a list of texts, such as ["a", "b"], not {given}.',
    'Tulis daftar teks, misalnya ["a", "b"], bukan {given}.',
  ],
  'not-notes': ['Write a text or a list of texts, not {given}.', 'Tulis teks atau daftar teks, bukan {given}.'],
  'not-change': [
    'Write the number of a change, such as 1, not {given}.',
    'Tulis nomor perubahan, misalnya 1, bukan {given}.',
  ],
  'not-share': [
    'Write a share above 0 and up to 1, such as 0.2, not {given}.',
    'Tulis porsi di atas 0 sampai 1, misalnya 0.2, bukan {given}.',
  ],
  'not-page': [
    'Write a text, or an object with "text", not {given}.',
    'Tulis teks, atau objek berisi "text", bukan {given}.',
  ],
  'no-such-change': [
    'The step has no change {given}. Add it to "changes", or use a lower number.',
    'Langkah ini tidak punya perubahan {given}. Tambahkan ke "changes", atau pakai nomor lebih kecil.',
  ],
  misspelt: [
    'There is no such field, so it is ignored. Did you mean “{given}”?',
    'Field ini tidak dikenal, jadi diabaikan. Maksudnya “{given}”?',
  ],
  'unknown-field': [
    'There is no such field, so it is ignored. The fields here are: {given}.',
    'Field ini tidak dikenal, jadi diabaikan. Field di sini: {given}.',
  ],
  'no-figure': [
    'The report has no value “{given}”, so the step has no options. Choose a value in the lesson editor.',
    'Laporan tidak punya nilai “{given}”, jadi langkah ini tanpa pilihan. Pilih nilainya di editor pelajaran.',
  ],
  'no-total': [
    'The total in “{given}” is 0, so there is nothing to guess. Choose another value or scenario.',
    'Total pada “{given}” adalah 0, jadi tidak ada yang bisa ditebak. Pilih nilai atau skenario lain.',
  ],
  'no-options': [
    'Options cannot be generated for “{given}”. Write at least two, one of them right.',
    'Pilihan untuk “{given}” tidak bisa dibuat otomatis. Tulis minimal dua, salah satunya yang benar.',
  ],
  'none-right': [
    'No option matches the answer, {given}. Add a value or a range that does, such as 3, 1-2 or 25-50%.',
    'Tidak ada pilihan yang cocok dengan jawabannya, {given}. Tambahkan nilai atau rentang yang cocok, misalnya 3, 1-2, atau 25-50%.',
  ],
  'no-value': [
    '{given} is no number or text of the report, so it is shown as written. Use one of the paths that copartition LINK --json prints.',
    '{given} bukan angka atau teks di laporan, jadi tampil apa adanya. Pakai salah satu path yang dicetak copartition LINK --json.',
  ],
  'no-task': [
    'A goal without a task is ignored. Write what students must do.',
    'Target tanpa tugas diabaikan. Tulis apa yang harus dilakukan peserta.',
  ],
  'bare-task': [
    'A task without a text or a goal is ignored. Add "text" or "goal".',
    'Tugas tanpa teks atau target diabaikan. Tambahkan "text" atau "goal".',
  ],
  'no-control': [
    'The fix is not a task. Use a change that sets exactly one of these to a new value: a partition count, the number of consumers, a client, the key column, the assignor or the hash tags.',
    'Perbaikan ini bukan tugas. Pakai perubahan yang memberi nilai baru pada tepat satu hal: jumlah partition, jumlah consumer, client, kolom key, assignor, atau hash tag.',
  ],
  'unknown-goal': [
    'There is no such goal, so the fix is not a task. Use one of: {given}.',
    'Target ini tidak dikenal, jadi perbaikannya bukan tugas. Pakai salah satu dari: {given}.',
  ],
  'no-limit': [
    'The goal “load” has no limit, so the fix is not a task. Add a share, such as 0.2.',
    'Target “load” tidak punya batas, jadi perbaikannya bukan tugas. Tambahkan porsi, misalnya 0.2.',
  ],
  'goal-met': [
    'The goal “{given}” holds from the start, so the fix is not a task. Change the goal or the step’s link.',
    'Target “{given}” sudah tercapai sejak awal, jadi perbaikannya bukan tugas. Ubah target atau link langkah ini.',
  ],
  'goal-missed': [
    'The fix does not reach the goal “{given}”, so it is not a task. Use another change or another goal.',
    'Perbaikan ini tidak mencapai target “{given}”, jadi bukan tugas. Pakai perubahan atau target lain.',
  ],
  'in-link': ['{given}', '{given}'],
});

/** Without its place, for a message beside its field. @param {Issue} issue @param {string} lang */
export const messageOf = ({ code, given = '' }, lang) => wordsIn(lang).text(code, { given });

/** @param {Issue} issue @param {string} lang */
export function issueText(issue, lang) {
  const { step, field, line } = issue;
  const id = line ? 'line' : [step && 'step', field !== undefined && 'field'].filter(Boolean).join('-');
  const place = id && `${wordsIn(lang).text(id, { n: line ?? step ?? 0, name: field ?? '' })}: `;
  return place + messageOf(issue, lang);
}
