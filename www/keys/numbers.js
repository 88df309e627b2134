// Reads the numbers that are typed into a row, with either language's separators.

/** `null` for no text, and `NaN` unless it is a number from 0 to 100. @param {string} text */
export function percentIn(text) {
  if (text.trim() === '') return null;
  const percent = Number(/^\s*(\d+|\d*[.,]\d+)\s*%?\s*$/.exec(text)?.[1].replace(',', '.'));
  return percent <= 100 ? percent : NaN;
}

/** `NaN` unless the text is a whole number above 0, perhaps in groups of three digits. @param {string} text */
export function countIn(text) {
  const isCount = /^(\d+|\d{1,3}([.,_\s]\d{3})+)$/.test(text.trim());
  return (isCount && Number(text.replace(/\D/g, ''))) || NaN;
}
