// The code that leads a phone to a step: made by the engine, and only where the page knows an address that others can open.

import { isLocal, siteOf } from '../share/address.js';

const SVG = 'http://www.w3.org/2000/svg';
/** Light modules around the code, as readers need them. */
const MARGIN = 4;
/** From so many characters on a code is too fine to be read across a room. */
export const MAX_CODE_LENGTH = 420;

/** @param {string} name */
export const metaContent = (name) => document.querySelector(`meta[name="copartition-${name}"]`)?.getAttribute('content')?.trim() ?? '';

/** The address in `<meta name="copartition-address">`, or else that of the full page unless only this computer can open it. @param {boolean} isPage */
export function publicAddress(isPage) {
  const address = metaContent('address');
  if (/^https?:\/\//.test(address) && URL.canParse(address)) return address.replace(/#.*/s, '');
  const own = location.href.replace(/(index\.html)?([?#].*)?$/s, '');
  return isPage && siteOf(own) !== null && !isLocal(own) ? own : null;
}

/**
 * @param {import('../base/engine.js').Engine | null} engine
 * @param {string} text an address
 * @param {string} label
 */
export function codeOf(engine, text, label) {
  if (!engine || text.length > MAX_CODE_LENGTH) return null;
  const modules = engine.qrCode(text);
  const width = Math.sqrt(modules.length);
  if (width === 0) return null;
  const svg = document.createElementNS(SVG, 'svg');
  const all = width + 2 * MARGIN;
  for (const [name, value] of Object.entries({ viewBox: `0 0 ${all} ${all}`, class: 'code', role: 'img', 'aria-label': label, 'shape-rendering': 'crispEdges' })) svg.setAttribute(name, value);
  const path = document.createElementNS(SVG, 'path');
  path.setAttribute('d', Array.from(modules, (dark, at) => (dark ? `M${MARGIN + (at % width)} ${MARGIN + Math.floor(at / width)}h1v1h-1z` : '')).join(''));
  svg.append(path);
  return svg;
}
