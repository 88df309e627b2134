// The legend lists the marks that were drawn, and Alignment's marks slide.

import { expect, open, settled, test } from './support.mjs';

const HOT = 'v1:origin=own&topics=2&join=keyed&a=6&b=8&rows=acme,60;globex,9;initech,8;hooli,7;stark,6;wonka,5';
const entries = (page) => page.locator('.legend .entries li');
const fewer = (page) => page.getByRole('button', { name: 'Remove a partition from topic-2' });

test('the legend follows the marks of each panel', async ({ page }) => {
  await open(page, `${HOT}&panel=load`, false);
  await expect(entries(page)).toHaveText(['hot partition: 1.5× the mean or more', 'hot key']);
  await page.getByRole('tab', { name: 'Mapping' }).click();
  await expect(entries(page)).toContainText(['different partition']);
  await fewer(page).click();
  await fewer(page).click();
  await expect(entries(page)).toHaveText(['same partition']);
});

for (const [reducedMotion, slides] of [
  ['no-preference', true],
  ['reduce', false],
])
  test(`each step in Alignment ${slides ? 'slides' : 'jumps with reduced motion'}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion });
    await page.clock.install();
    await open(page, `${HOT}&panel=alignment&by=traffic`, false);
    await settled(page);
    await page.clock.pauseAt(Date.now() + 600_000);
    const picture = () => page.locator('canvas[data-chart="matrix"]').evaluate((canvas) => canvas.toDataURL());
    for (const count of [7, 6]) {
      await fewer(page).dispatchEvent('click');
      await page.clock.runFor(60);
      const early = await picture();
      await page.clock.runFor(400);
      expect(early !== (await picture()), `to ${count} partitions`).toBe(slides);
    }
  });

test('every store of Records says that its share is of misses', async ({ page }) => {
  await open(page, `${HOT}&panel=records`, false);
  await expect(page.getByRole('button', { name: 'global table 0% miss' })).toBeVisible();
});
