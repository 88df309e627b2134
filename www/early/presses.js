// Shows the value that a static playground's stepper, tab or switch will have in the live figure.

import { selectOnFocus } from '../ui/controls.js';
import { el } from '../ui/dom.js';

/** The engine's limits, by link field. @type {Record<string, number>} */
export const MAX_COUNTS = { a: 10_000, b: 10_000, masters: 1000 };

/** Turns the number of each stepper into a field. @param {Element} card @returns {HTMLInputElement[]} */
export const addCountFields = (card) =>
  [...card.querySelectorAll('.cp-counts span b')].map((count) => {
    const stepper = /** @type {HTMLElement} */ (count.closest('p'));
    const input = el('input', {
      name: stepper.querySelector('button')?.name ?? null,
      // A router may restore a copy of the page, which already has the field.
      value: count.querySelector('input')?.value ?? count.textContent,
      inputmode: 'numeric',
      autocomplete: 'off',
      'aria-label': `${stepper.firstChild?.textContent}${count.nextSibling?.textContent}`.trim(),
    });
    // A strict CSP allows styles that a script sets.
    input.style.cssText = 'all: unset; display: block; width: 100%; outline: revert; cursor: text';
    selectOnFocus(input);
    count.replaceChildren(input);
    return input;
  });

/** @param {HTMLButtonElement} button */
export function showPress(button) {
  const { name, value, parentElement } = button;
  const count = name in MAX_COUNTS && parentElement?.querySelector('input');
  if (count) {
    const from = Number(/^ *\d+ *$/.test(count.value) ? count.value : count.defaultValue);
    count.value = String(Math.min(Math.max(from + Number(value), 1), MAX_COUNTS[name]));
  } else if (name === 'tags') {
    button.setAttribute('aria-checked', String(button.getAttribute('aria-checked') !== 'true'));
  } else if (name === 'panel') {
    parentElement?.querySelector('[aria-current]')?.removeAttribute('aria-current');
    button.setAttribute('aria-current', 'true');
  }
}

/** The values of these controls, as one text to compare. @param {Element} card */
export const valuesIn = (card) =>
  [...card.querySelectorAll('.cp-counts input, [aria-current], [aria-checked="true"]')]
    .map((shown) => (shown instanceof HTMLInputElement ? shown.value : shown.textContent))
    .join();

/** Dims a card's results while they do not match its controls. @param {Element} card @param {boolean} isStale */
export function dimResults(card, isStale) {
  const results = card.querySelectorAll('.cp-says, .cp-names, svg, .cp-table, figcaption[data-sign]');
  for (const { style } of /** @type {NodeListOf<HTMLElement>} */ (results)) style.opacity = isStale ? '0.35' : '';
}
