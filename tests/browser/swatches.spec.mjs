// A legend's symbols look the same in the page and in a snippet, whose styles an image has too.

import { readFileSync } from 'node:fs';

import { SWATCHES, SWATCH_HEIGHT, pathAttributes } from '../../www/ui/swatches.js';
import { expect, test } from './support.mjs';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
const STYLES = ['www/styles/colours.css', 'src/snippet/card.css', 'src/snippet/swatches.css']
  .map((path) => read(`../../${path}`))
  .join('');
const [STORED_STYLES] = /(?<=<style>)[^]*?(?=<\/style>)/.exec(read('../fixtures/figures/beba79d2-snippet.html'));
const [WIDTH, ROW] = [40, 16];

function pageSymbol({ width, paths }) {
  const attributes = paths.map((path) => Object.entries(pathAttributes(path, (name) => `var(--cp-${name})`)));
  const parts = attributes.map((all) => `<path ${all.map(([name, value]) => `${name}="${value}"`).join(' ')}/>`);
  return `<svg width="${width}" height="${SWATCH_HEIGHT}" style="display: block; padding: 2px 0">${parts.join('')}</svg>`;
}

/** For each row, the number of pixels that differ by more than antialiasing. */
async function differences([images, width, row]) {
  const [one, other] = await Promise.all(
    images.map(async (html) => {
      const image = new Image();
      image.src = `data:image/svg+xml,${encodeURIComponent(html)}`;
      await image.decode();
      const context = new OffscreenCanvas(4 * width, 4 * image.height).getContext('2d');
      context.drawImage(image, 0, 0, 4 * image.width, 4 * image.height);
      return context.getImageData(0, 0, 4 * width, 4 * image.height).data;
    }),
  );
  const counts = Array.from({ length: one.length / (64 * width * row) }, () => 0);
  for (let at = 0; at < one.length; at += 4)
    if ([0, 1, 2].some((channel) => Math.abs(one[at + channel] - other[at + channel]) > 8))
      counts[Math.floor(at / (64 * width * row))] += 1 / 16;
  return counts;
}

for (const theme of ['light', 'dark'])
  test(`every symbol of a ${theme} snippet is the page's, also beside an older snippet`, async ({ page }) => {
    const ids = Object.keys(SWATCHES);
    const height = ROW * ids.length;
    const image = (attributes, content) =>
      `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}"><foreignObject width="100%" height="100%">
      <div xmlns="http://www.w3.org/1999/xhtml" ${attributes} style="height: ${height}px; padding: 0; border: 0; border-radius: 0; background: var(--cp-surface)">
      <style><![CDATA[${STYLES}${STORED_STYLES}]]></style>${content}</div></foreignObject></svg>`;
    const symbols = Object.values(SWATCHES).map(pageSymbol).join('');
    const images = [
      image(
        `class="frame" ${theme === 'dark' ? 'data-dark=""' : ''}`,
        symbols.replaceAll('<svg', '<svg xmlns="http://www.w3.org/2000/svg"'),
      ),
      image(
        `class="cp-card" data-cp-theme="${theme}"`,
        ids.map((id) => `<span data-swatch="${id}">&#160;</span>`).join(''),
      ),
    ];
    const counts = await page.evaluate(differences, [images, WIDTH, ROW]);
    expect(ids.map((id, index) => [id, counts[index]]).filter(([, count]) => count > 4)).toEqual([]);
  });
