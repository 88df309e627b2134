// The chart as a part of an article: SVG in the HTML itself, for readers without scripts.

import { SANS } from './strip.js';
import { families, recordingCanvas, xml } from './svg.js';

/** It cannot give way to another picture where there is less room, and so is one that can be read on a phone; in pixels. */
export const NARROW = 328;

/**
 * It shrinks with its room and never grows. Its size is in attributes, since a page's policy may refuse a style.
 * @param {{width?: number, height: number, draw: (canvas: HTMLCanvasElement) => void, label: string, surface: string}} what
 */
export function inlined({ width = NARROW, height, draw, label, surface }) {
  const { canvas, recorder } = recordingCanvas(width, height, SANS);
  draw(canvas);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="100%" preserveAspectRatio="xMinYMin" height="${height}" viewBox="0 0 ${width} ${height}" font-family="${xml(families(SANS))}" stroke-linejoin="round" role="img" aria-label="${xml(label)}">`,
    `<rect width="${width}" height="${height}" fill="${xml(surface)}"/>`,
    recorder.marks,
    '</svg>',
    '',
  ].join('\n');
}
