// A button without a listener of its own, so that `patch` can reuse it. An ancestor handles the click by its `data-act`.

import { el } from './dom.js';

/** @param {string} act @param {string} text @param {Record<string, string>} [attributes] */
export const button = (act, text, attributes = {}) =>
  el('button', { type: 'button', class: 'plain', 'data-act': act, ...attributes }, text);
