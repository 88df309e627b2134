// The image of a captioned figure, for sites that strip HTML, and the code that shows it.

import { engine, speechOf } from '../base/engine.js';
import { el } from '../ui/dom.js';
import { attributesCode } from './address.js';

/** Device pixels in a CSS pixel. */
const SCALE = 2;

/** @typedef {{width: number, height: number, alt: string, picture: HTMLImageElement}} CardImage */

/** @param {import('../base/words.js').Words} words @param {string} link @param {import('./embed-idea.js').Attributes} attributes @returns {Promise<CardImage>} */
export async function cardImage(words, link, { controls = '', heading = '' }) {
  const { language } = speechOf(await engine(), words);
  const [svg, alt] = language.cardImage(link, controls, heading);
  // Chromium lets a canvas export HTML in an SVG only if that came from a data URL.
  const picture = el('img', { src: `data:image/svg+xml,${encodeURIComponent(svg)}`, alt });
  await picture.decode();
  return { width: picture.naturalWidth, height: picture.naturalHeight, alt, picture };
}

/** @param {CardImage} image @returns {Promise<Blob>} */
export function cardPng({ width, height, picture }) {
  const canvas = new OffscreenCanvas(width * SCALE, height * SCALE);
  canvas.getContext('2d')?.drawImage(picture, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob({ type: 'image/png' });
}

/**
 * Only tags and attributes that sanitizers keep. It has no height, so that a site can shrink it.
 * @param {CardImage} image @param {string} src @param {string | null} href the scenario in the full page, if that is public
 */
export function imageCode({ width, alt }, src, href) {
  const image = `<img${attributesCode({ src, alt, width: String(width) })}>`;
  return href ? `<a${attributesCode({ href })}>${image}</a>\n` : `${image}\n`;
}
