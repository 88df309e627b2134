// Reads typed numbers, with either language's separators.

/** Groups of three digits, with the same separator between all. */
const GROUPED = /^\s*[1-9]\d{0,2}([.,_'’\s])\d{3}(\1\d{3})*\s*$/;

/** A whole number without its thousands separators. Any other text stays, so that it is reported as typed. @param {string} text */
export const ungrouped = (text) => (GROUPED.test(text) ? text.replace(/\D/g, '') : text);

/** The same for a number that may have decimals: in English, a single dot starts them. @param {string} text @param {boolean} isEnglish */
export const ungroupedDecimal = (text, isEnglish) =>
  isEnglish && text.split('.').length === 2 ? text : ungrouped(text);

/** `null` for no text, and `NaN` unless it is a number from 0 to 100. @param {string} text */
export function percentIn(text) {
  if (text.trim() === '') return null;
  const percent = Number(/^\s*(\d+|\d*[.,]\d+)\s*%?\s*$/.exec(text)?.[1].replace(',', '.'));
  return percent <= 100 ? percent : NaN;
}

/** `NaN` unless the text is a whole number above 0, perhaps in groups of three digits. @param {string} text */
export function countIn(text) {
  const digits = ungrouped(text).trim();
  return (/^\d+$/.test(digits) && Number(digits)) || NaN;
}
