// Trace: the states of a hash, in the page and in captioned figures.

import { article, drawn } from './article.mjs';
import { act, axe, expect, open, settled, test } from './support.mjs';

test('the flipped bits follow the comparison key', async ({ page }) => {
  await open(page, 'v1:topics=1&a=3&rows=jakarta&panel=trace', false);
  const hash = page.locator('[data-state=hash]');
  await expect(hash.locator('.bits').first()).toHaveText((0xcd1ad179).toString(2));
  await expect(page.locator('[data-bit=flipped]')).toHaveCount(0);
  await page.getByLabel('Compare with').fill('Jakarta');
  await expect(hash.locator('[data-bit=flipped]')).toHaveCount(22);
  await axe(page);
  await page.getByLabel('Compare with').fill('jakarta');
  await expect(page.locator('[data-bit=flipped]')).toHaveCount(0);
  await expect(page.locator('.trace-bar output')).toHaveText('0 of 32 hash bits flip.');
});

test('Redis opens the trace of a slot', async ({ page }) => {
  await open(page, 'v1:panel=redis&tags=on', false);
  await act(page, 'trace').click();
  await expect(page.locator('.crc-line > :last-child')).toHaveText(['0x0000', '0x6886', '0x0328', '0x60c4', '0xf043']);
  await axe(page);
  await page.getByRole('button', { name: 'Every step' }).click();
  await expect(page.locator('[data-state=seed]')).toBeVisible();
});

const SETTINGS = ['topics=1', 'tags=on', 'a=12&b=1000', 'b.format=avro-string', 'a.client=kinesis&b.client=kafka-go'];

for (const [width, tag] of [
  [320, []],
  [700, '@full'],
])
  test(`a captioned trace of a long key does not scroll at a width of ${width}`, { tag }, async ({ page }) => {
    await page.setViewportSize({ width, height: 900 });
    await article(page, { figure: '<co-partition compact caption controls="yours" lang="id"></co-partition>' });
    const figure = page.locator('co-partition');
    await drawn(figure);
    for (const view of ['hash', 'route', 'slot'])
      for (const settings of SETTINGS) {
        const link = `v1:panel=trace&trace.view=${view}&${settings}&yours=${'order'.repeat(51)}`;
        await figure.evaluate((element, value) => void (element.link = value), link);
        await settled(page);
        const overflow = await figure
          .locator('.instead')
          .evaluate((part) => [part.scrollWidth - part.clientWidth, part.scrollHeight - part.clientHeight]);
        expect.soft(overflow, `${view} ${settings}`).toEqual([0, 0]);
      }
  });
