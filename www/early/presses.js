// Shows the value that a static playground's stepper, tab or switch will have once the live figure has replayed the press.

/** The engine's limits, by link field. @type {Record<string, number>} */
export const MAX_COUNTS = { a: 10_000, b: 10_000, masters: 1000 };

/** @param {HTMLButtonElement} button */
export function showPress(button) {
  const { name, value, parentElement } = button;
  const count = name in MAX_COUNTS && parentElement?.querySelector('b');
  if (count) {
    count.textContent = String(Math.min(Math.max(Number(count.textContent) + Number(value), 1), MAX_COUNTS[name]));
  } else if (name === 'tags') {
    button.setAttribute('aria-checked', String(button.getAttribute('aria-checked') !== 'true'));
  } else if (name === 'panel') {
    parentElement?.querySelector('[aria-current]')?.removeAttribute('aria-current');
    button.setAttribute('aria-current', 'true');
  }
}

/** The values of these controls, as one text to compare. @param {Element} card */
export const valuesIn = (card) =>
  [...card.querySelectorAll('.cp-counts span b, [aria-current], [aria-checked="true"]')]
    .map((shown) => shown.textContent)
    .join();

/** Dims a card's results while they do not match its controls. @param {Element} card @param {boolean} isStale */
export function dimResults(card, isStale) {
  const results = card.querySelectorAll('.cp-says, .cp-names, svg, .cp-table, figcaption[data-sign]');
  // A strict CSP allows styles that a script sets.
  for (const { style } of /** @type {NodeListOf<HTMLElement>} */ (results)) style.opacity = isStale ? '0.35' : '';
}
