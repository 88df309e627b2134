// A chart as a file: the drawn picture with a strip that says what it shows and where it comes from.

import { pathAttributes } from '../ui/swatches.js';
import { el } from '../ui/dom.js';
import { fontAttributes, xml } from './svg.js';
import { layOut } from './strip.js';

/** @typedef {import('./strip.js').Layout} Layout */
/**
 * @typedef {object} Subject
 * @property {number} width of the picture, in CSS pixels
 * @property {number} height
 * @property {(canvas: HTMLCanvasElement, ratio: number) => void} draw
 * @property {import('./strip.js').Texts} said
 * @property {string} description the whole sentence
 * @property {(name: string) => string} colour the value of a `--cp-` property
 */

/** Chromium and Firefox make no canvas that is longer than the first or has more pixels than the second; others less, and say so. */
const MOST_ACROSS = 16384;
const MOST_PIXELS = 2 ** 28;

/** Whether a browser can make a canvas of a size. @param {number} width @param {number} height */
export const fits = (width, height) => Math.max(width, height) <= MOST_ACROSS && width * height <= MOST_PIXELS;

/** @param {Pick<Subject, 'said' | 'width' | 'height'>} subject @param {number} [minTop] */
export function laidOut({ said, width, height }, minTop) {
  const context = /** @type {CanvasRenderingContext2D} */ (el('canvas').getContext('2d'));
  return layOut(said, width, height, (text, font) => {
    context.font = font;
    return context.measureText(text).width;
  }, minTop);
}

/** The picture as SVG. @param {Subject} subject @param {string} chart as the engine writes it */
export function svgText(subject, chart) {
  const { width, height, left, top, lines, symbols } = laidOut(subject);
  const { said, description, colour } = subject;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" xml:space="preserve">`,
    `<title>${xml(said.title)}</title>`,
    `<desc>${xml([description, said.caption, said.source].filter(Boolean).join('\n'))}</desc>`,
    `<rect width="${width}" height="${height}" fill="${xml(colour('surface'))}"/>`,
    ...lines.map(({ text, x, y, font, tone }) => `<text x="${x}" y="${y}" ${fontAttributes(font)} fill="${xml(colour(tone))}">${xml(text)}</text>`),
    ...symbols.flatMap(({ x, y, paths }) => paths.map((path) => {
      const attributes = Object.entries(pathAttributes(path, colour)).map(([name, value]) => ` ${name}="${xml(value)}"`);
      return `<path transform="translate(${x} ${y})"${attributes.join('')}/>`;
    })),
    `<g transform="translate(${left} ${top})">`,
    chart,
    '</g>',
    '</svg>',
    '',
  ].join('\n');
}

/**
 * The picture as PNG, or `null` where it would be larger than the browser makes them.
 * @param {Subject} subject
 * @param {number} scale device pixels in a CSS pixel, 1 to 4
 * @returns {Promise<Blob | null>}
 */
export async function pngBlob(subject, scale) {
  const layout = laidOut(subject);
  const canvas = fits(layout.width * scale, layout.height * scale) ? painted(subject, layout, scale)?.canvas : null;
  return canvas ? new Promise((resolve) => canvas.toBlob(resolve, 'image/png')) : null;
}

/** Draws the chart and its texts on a new canvas. @param {Subject} subject @param {Layout} layout @param {number} scale */
export function painted(subject, { width, height, left, top, lines, symbols }, scale) {
  const { colour } = subject;
  const drawn = el('canvas', { width: Math.round(subject.width * scale), height: Math.round(subject.height * scale) });
  subject.draw(drawn, scale);
  const canvas = el('canvas', { width: Math.round(width * scale), height: Math.round(height * scale) });
  const context = canvas.getContext('2d');
  if (!context) return null;
  context.fillStyle = colour('surface');
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(drawn, left * scale, top * scale);
  context.scale(scale, scale);
  for (const { text, x, y, font, tone } of lines) {
    context.font = font;
    context.fillStyle = colour(tone);
    context.fillText(text, x, y);
  }
  for (const { x, y, paths } of symbols) {
    context.setTransform(scale, 0, 0, scale, x * scale, y * scale);
    for (const { d, fill, stroke, width: lineWidth = 1, dash = [] } of paths) {
      Object.assign(context, { fillStyle: fill ? colour(fill) : 'transparent', strokeStyle: stroke ? colour(stroke) : 'transparent', lineWidth });
      context.setLineDash(dash);
      context.fill(new Path2D(d));
      context.stroke(new Path2D(d));
    }
  }
  return context;
}
