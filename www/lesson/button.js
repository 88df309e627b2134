// A lesson's buttons name their action in `data-do`, and one listener handles them all.

import { el } from '../ui/dom.js';

/** @param {string} action @param {Record<string, string | number | boolean | null>} attributes @param {...(Node | string)} children */
export const button = (action, attributes, ...children) =>
  el('button', { type: 'button', 'data-do': action, ...attributes }, ...children);
