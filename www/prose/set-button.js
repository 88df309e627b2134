// The button of a <co-partition-set>. The loader adds it before the element is defined, and the element keeps it.

import { adopt, el } from '../ui/dom.js';

const STYLE = `
button { margin: 0; padding: 0 0.4em; border: 1px solid color-mix(in srgb, currentColor 55%, transparent); border-radius: 0.35em;
  background: color-mix(in srgb, currentColor 6%, transparent); color: inherit; font: inherit; line-height: 1.3; text-align: start; cursor: pointer; }
button:hover { border-color: currentColor; }
`;

/** @param {Element} host */
export function addButton(host) {
  if (host.shadowRoot) return;
  const root = host.attachShadow({ mode: 'open' });
  adopt(root, STYLE);
  root.append(el('button', { type: 'button', part: 'button' }, el('slot')));
}
