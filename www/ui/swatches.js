// The symbols of a legend as paths, for the page and for exported images.

/**
 * @typedef {object} Path Colours are the names of `--cp-` properties.
 * @property {string} d
 * @property {string} [fill]
 * @property {string} [stroke]
 * @property {number} [width] of the stroke
 * @property {number[]} [dash]
 */
/** @typedef {{width: number, paths: Path[]}} Swatch */

/** In CSS pixels. */
export const SWATCH_HEIGHT = 12;

/** @param {number} width @param {...Path} paths @returns {Swatch} */
const swatch = (width, ...paths) => ({ width, paths });
/** @param {number} length @param {string} stroke @param {number} width @param {number[]} [dash] @returns {Path} */
const line = (length, stroke, width, dash) => ({ d: `M0 6h${length}`, stroke, width, dash });
/** @param {number} x @param {number} radius @returns {Path} */
const dot = (x, radius) => ({
  d: `M${x - radius} 6a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`,
  fill: 'on',
});
/** @param {number} x @returns {Path} */
const diamond = (x) => ({ d: `M${x} 1l5 5-5 5-5-5z`, fill: 'off' });
/** A box whose outline lies within its width. @param {number} width @param {Omit<Path, 'd'>} paint @param {...Path} marks */
function box(width, paint, ...marks) {
  const inset = (paint.width ?? 0) / 2;
  const d = `M${inset} ${inset}H${width - inset}V${SWATCH_HEIGHT - inset}H${inset}z`;
  return swatch(width, { d, ...paint }, ...marks);
}

const DASHED = line(26, 'off', 1.5, [6, 3]);

/** By the ids of `Swatch` in `src/say/legend.rs`. Any other entry is only text. @type {Record<string, Swatch | undefined>} */
export const SWATCHES = {
  'level flat': swatch(26, line(26, 'on', 2.5)),
  level: swatch(26, line(22, 'on', 2.5), dot(22, 4)),
  thin: swatch(26, line(26, 'off', 1.5)),
  dashed: swatch(26, DASHED),
  target: swatch(26, line(26, 'ink3', 1.5, [6, 3])),
  crosses: swatch(26, DASHED, diamond(21)),
  same: box(20, { fill: 'on-mid', stroke: 'on', width: 1.5 }),
  diagonal: box(14, { fill: 'chrome' }, { d: 'M0 0l14 12', stroke: 'on-mid', width: 3 }),
  other: box(20, { fill: 'off-mid' }),
  much: box(20, { fill: 'sunken' }),
  'on solid': box(12, { fill: 'on' }),
  'off solid': box(12, { fill: 'off' }),
  chance: swatch(20, line(20, 'ink', 2)),
  fair: swatch(22, line(22, 'ink', 1.5, [2, 3])),
  tick: swatch(8, { d: 'M4 0v12', stroke: 'ink', width: 2 }),
  hot: box(14, { fill: 'off' }),
  'hot key': box(14, { fill: 'off' }, { d: 'M2 2h10v8H2z', fill: 'off-strong' }),
  bucket: box(14, { fill: 'ink3' }),
  warning: swatch(12, { d: 'M6 1l6 10H0z', fill: 'off' }),
  drawn: box(
    16,
    { stroke: 'edge', width: 1, dash: [3, 2] },
    { d: 'M3 4h10M3 8h10', stroke: 'edge', width: 1.5, dash: [1.5, 2.5] },
  ),
  observed: box(14, { fill: 'edge' }),
  computed: box(14, { stroke: 'ink', width: 1, dash: [3, 2] }),
  squarea: box(12, { fill: 'ink' }),
  'squarea b': box(12, { stroke: 'ink', width: 1.5 }),
  'squarea ghost': box(12, { fill: 'line2' }),
  'ring full': swatch(10, dot(5, 5)),
  diamond: swatch(12, diamond(6)),
  consumer: box(26, { fill: 'on-mid' }),
  otherkeys: swatch(9, { d: 'M0 .5h9M0 11.5h9M4.5 0v12', stroke: 'edge', width: 1 }),
  records: swatch(4, { d: 'M0 4h4v4H0z', fill: 'on' }),
  backlog: box(10, { fill: 'off' }),
};

/** A path as SVG attributes. @param {Path} path @param {(name: string) => string} colour */
export const pathAttributes = ({ d, fill, stroke, width, dash }, colour) => ({
  d,
  fill: fill ? colour(fill) : 'none',
  ...(stroke && { stroke: colour(stroke), 'stroke-width': String(width) }),
  ...(dash && { 'stroke-dasharray': dash.join(' ') }),
});
