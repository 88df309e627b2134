// The styles that draw the page's legend symbols in a snippet, which may load no image. Each has two clipped layers.

import { SWATCHES } from '../www/ui/swatches.js';

/** The colours that have another name in `card.css`. */
const CARD_COLOURS = { line2: 'line' };

/** The polylines of a path that has only straight lines. A closed one ends at its start. */
function polylines(d) {
  const lines = [];
  for (const [, command, text] of d.matchAll(/([a-z])([^a-z]*)/gi)) {
    const [first, second] = (text.match(/-?[\d.]+/g) ?? []).map(Number);
    const points = lines.at(-1);
    const [x, y] = points?.at(-1) ?? [];
    const ends = { H: [first, y], h: [x + first, y], V: [x, first], v: [x, y + first], l: [x + first, y + second] };
    if (command === 'M') lines.push([[first, second]]);
    else points.push(command === 'z' ? points[0] : ends[command]);
  }
  return lines;
}

/** The outline of a stroke: a rectangle for each dash of each side. */
function outline({ d, width, dash }) {
  const rectangles = polylines(d).flatMap((points) => {
    const corner = !dash && points[0] === points.at(-1) ? width / 2 : 0;
    let travelled = 0;
    return points.slice(1).flatMap(([toX, toY], index) => {
      const [x, y] = points[index];
      const length = Math.hypot(toX - x, toY - y);
      const [dx, dy] = [(toX - x) / length, (toY - y) / length];
      const spans = dash ? [] : [[-corner, length + corner]];
      const period = dash && dash[0] + dash[1];
      for (let at = -(travelled % period); dash && at < length; at += period)
        if (at + dash[0] > 0) spans.push([Math.max(at, 0), Math.min(at + dash[0], length)]);
      travelled += length;
      const point = (along, side) => [
        x + along * dx - (side * width * dy) / 2,
        y + along * dy + (side * width * dx) / 2,
      ];
      return spans.map(([from, to]) => [point(from, -1), point(to, -1), point(to, 1), point(from, 1)].flat());
    });
  });
  return rectangles.map((numbers) => `M${numbers.map((number) => Number(number.toFixed(2))).join(' ')}z`).join('');
}

function rule([id, { width, paths }]) {
  const layers = paths.flatMap((path) => [
    ...(path.fill ? [[path.fill, path.d]] : []),
    ...(path.stroke ? [[path.stroke, outline(path)]] : []),
  ]);
  if (layers.length > 2) throw new Error(`The swatch "${id}" has more than two fills and strokes.`);
  const declarations = layers.flatMap(([colour, d], index) => [
    `--cp-fill${index}: var(--cp-${CARD_COLOURS[colour] ?? colour})`,
    `--cp-clip${index}: path('${d}')`,
  ]);
  return `.cp-card [data-swatch='${id}'] {\n${[`--cp-swatch: ${width}px`, ...declarations].map((one) => `  ${one};\n`).join('')}}\n`;
}

/** The content of `src/snippet/swatches.css`. */
export const swatchStyles = () => Object.entries(SWATCHES).map(rule).join('');
