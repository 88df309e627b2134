// Animated exports, decoded by a library other than their encoder.

import { readFileSync } from 'node:fs';

import { GifReader } from 'omggif';

import { act, expect, field, menu, open, settled, test } from './support.mjs';

/** Saves the GIF, checks what holds for every one, and returns each frame's delay and its composed pixels' checksums. */
async function exported(page) {
  await menu(page, 'share');
  const [download] = await Promise.all([page.waitForEvent('download'), act(page, 'save-gif').click()]);
  const bytes = readFileSync(await download.path());
  expect(download.suggestedFilename()).toMatch(/^copartition-.+\.gif$/);
  expect(bytes.length).toBeLessThanOrEqual(2_000_000);
  const gif = new GifReader(bytes);
  expect([gif.width, gif.loopCount()]).toEqual([800, 0]);
  const pixels = new Uint8Array(4 * gif.width * gif.height);
  const checksum = (from, to) =>
    new Uint32Array(pixels.buffer, 4 * gif.width * from, gif.width * (to - from)).reduce((a, b) => (a * 31 + b) | 0);
  return Array.from({ length: gif.numFrames() }, (_, index) => {
    gif.decodeAndBlitFrameRGBA(index, pixels);
    expect([...pixels.subarray(0, 4)]).toEqual([255, 255, 255, 255]);
    return { delay: gif.frameInfo(index).delay, caption: checksum(0, 56), chart: checksum(120, gif.height) };
  });
}

const distinct = (frames, part) => new Set(frames.map((frame) => frame[part])).size;

test('a replay has motion, and a caption for each step', { tag: '@full' }, async ({ page }) => {
  await open(page, 'v1:panel=records&rows=a;b', false);
  const frames = await exported(page);
  expect(frames.filter(({ delay }) => delay > 8)).toHaveLength(4);
  expect(distinct(frames, 'caption')).toBe(4);
  expect(distinct(frames, 'chart')).toBeGreaterThan(30);
});

test('the lag plays with its clock', { tag: '@full' }, async ({ page }) => {
  await open(page, 'growing-lag', false);
  const frames = await exported(page);
  expect(frames).toHaveLength(61);
  expect(distinct(frames, 'chart')).toBeGreaterThan(30);
});

for (const [name, link, change] of [
  ['6 to 8', 'v1:b=6', (page) => field(page, 'b').fill('8')],
  ['hash tags off to on', 'v1:panel=redis', () => {}],
])
  test(
    `a change of value has a caption before and after: ${name}`,
    { tag: link === 'v1:b=6' ? '@full' : [] },
    async ({ page }) => {
      await open(page, link, false);
      await change(page);
      await settled(page);
      const frames = await exported(page);
      expect([frames[0].delay, frames.at(-1).delay, distinct(frames, 'caption')]).toEqual([300, 300, 2]);
      expect(frames[0].chart).not.toBe(frames.at(-1).chart);
    },
  );

test(
  'a GIF over the limit loses its motion, and is refused if that is not enough',
  { tag: '@full' },
  async ({ page }) => {
    /** Makes the next GIFs seem too large. */
    const oversize = (files) =>
      page.evaluate((files) => {
        const get = () => (files-- > 0 ? 2_000_001 : 1);
        Object.defineProperty(Blob.prototype, 'size', { get, configurable: true });
      }, files);
    await open(page, 'v1:panel=redis', false);
    await oversize(2);
    await menu(page, 'share');
    await act(page, 'save-gif').click();
    await expect(page.locator('.hint', { hasText: 'The GIF would exceed 2 MB.' })).toBeVisible();
    await oversize(1);
    expect((await exported(page)).map(({ delay }) => delay)).toEqual([300, 300]);
  },
);

test('the encoder loads on demand, and Cancel stops an export', async ({ page }) => {
  const seen = [];
  page.on('request', (request) => request.url().includes('animation_bg') && seen.push('encoder'));
  page.on('download', () => seen.push('download'));
  await open(page, 'v1:panel=records', false);
  await menu(page, 'share');
  expect(seen).toEqual([]);
  await act(page, 'save-gif').click();
  await expect(page.getByRole('progressbar', { name: 'Creating the GIF…' })).toBeVisible();
  await act(page, 'stop').dispatchEvent('click');
  await expect(page.getByRole('progressbar')).toBeHidden();
  await Promise.all([page.waitForEvent('download'), act(page, 'save-svg').click()]);
  expect(seen).toEqual(['encoder', 'download']);
});
