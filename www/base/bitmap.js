// The backing store of a chart's canvas. Its id tells the engine that the chart it rendered there is still intact.

/** @type {WeakMap<HTMLCanvasElement, {id: number, size: string}>} */
const bitmaps = new WeakMap();
let lastId = 0;
/** WebKitGTK 2.50 shows an accelerated canvas as blank once its layer is rebuilt, as after a change of tab. */
const needsSoftwareCanvas = () => navigator.vendor.startsWith('Apple') && navigator.platform.startsWith('Linux');

/** Setting the size clears a canvas, so only a new one is set. @param {HTMLCanvasElement} canvas @param {number} width @param {number} height @param {number} ratio */
export function sizeBitmap(canvas, width, height, ratio) {
  const size = `${width} ${height} ${ratio}`;
  if (bitmaps.get(canvas)?.size === size) return;
  if (needsSoftwareCanvas()) canvas.getContext('2d', { willReadFrequently: true });
  bitmaps.set(canvas, { id: (lastId += 1), size });
  Object.assign(canvas, { width: Math.round(width * ratio), height: Math.round(height * ratio) });
  Object.assign(canvas.style, { width: `${width}px`, height: `${height}px` });
}

/** @param {HTMLCanvasElement} canvas */
export const bitmapOf = (canvas) => bitmaps.get(canvas)?.id;

/** @param {HTMLCanvasElement} canvas */
export const discardBitmap = (canvas) => bitmaps.delete(canvas);
