// Reads a list of numbers, in which a comma may separate two values, thousands or, in Indonesian, decimals.

const GROUPED = { en: /^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/, id: /^[1-9]\d{0,2}(\.\d{3})+$/ };
/** A control's next value is rarely more than this many times the one before it. */
const MAX_STEP = 10;

/** Whether two neighbours look like the digit groups of one number: `4,500` and `100,000` do, but `50,100` does not. @param {string[]} parts */
const hasDigitGroups = (parts) =>
  parts.slice(1).some((part, index) => {
    const isPair = /^[1-9]\d{0,2}$/.test(parts[index]) && /^\d{3}(\.|$)/.test(part);
    return isPair && (part.startsWith('0') || Number(part) > MAX_STEP * Number(parts[index]));
  });

/** The numbers in text without spaces; `null` if it is ambiguous. @param {string} item @param {boolean} isAlone @param {string} lang */
function numbersOf(item, isAlone, lang) {
  const parts = item.split(',').filter(Boolean);
  // Where something else separates the values, a comma may belong to a number.
  if (!isAlone && lang === 'en' && GROUPED.en.test(item)) return hasDigitGroups(parts) ? [parts.join('')] : null;
  if (hasDigitGroups(parts) || (!isAlone && lang === 'id' && parts.length > 1)) return null;
  return parts.map((part) => (lang === 'id' && GROUPED.id.test(part) ? part.replaceAll('.', '') : part));
}

/**
 * The values as a link has them, or the text that has several readings. The engine checks that they are numbers.
 * @param {string} text @param {string} lang @returns {{values: string[]} | {ambiguous: string}}
 */
export function numbersIn(text, lang) {
  const phrases = text.split(/[,;|]/).map((phrase) => phrase.trim());
  const spaced = phrases.length > 1 && phrases.find((phrase) => hasDigitGroups(phrase.split(/\s+/)));
  if (spaced) return { ambiguous: spaced };
  const items = text.match(/[^\s,;|]+(,+[^\s,;|]+)*/g) ?? [];
  const values = [];
  for (const item of items) {
    const numbers = numbersOf(item, items.length === 1, lang);
    if (!numbers) return { ambiguous: item };
    values.push(...numbers.map((number) => number.replace(/^0+(?=\d)/, '')));
  }
  return { values };
}
