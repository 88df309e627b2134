// Long names in a large window, and the sentence about the last change.

import { axe, expect, field, open, panel, sentence, settled, test } from './support.mjs';

const MERCHANTS = ['tokopedia,900', 'traveloka,20', 'halodoc,10'].map((row) =>
  row.replace(/(\w+),/, 'merchant-$1-jakarta-selatan-prod,'),
);
const LONG_KEYS = `v1:origin=own&topics=1&panel=load&rows=${MERCHANTS.join(';')}`;
const lastChange = (page) => page.locator('.last-change');
const mainCanvas = (page) => page.locator('.main-chart canvas').filter({ visible: true }).first();

test('a headline shortens a name only if it would need another line', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await open(page, LONG_KEYS, false);
  await expect(sentence(page)).toContainText('merchant-tokopedia-jakarta-selatan-prod has');
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(sentence(page)).toContainText(/…tokopedia-jakarta.* has/);
});

test('in a large window the sidebar grows, and a click still finds its mark', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1000 });
  await open(page, 'v1:topics=1&a=4&panel=load', false);
  expect((await page.locator('.sheet').boundingBox()).width).toBeGreaterThan(430);
  const { height } = await mainCanvas(page).boundingBox();
  await mainCanvas(page).click({ position: { x: 8, y: height - 40 } });
  await expect(page.locator('.selection-chip')).toContainText('artition 3');
});

test('a change leaves a sentence, which counts from the first step and brings the ghosts back', async ({ page }) => {
  await open(page, '', false);
  await expect(lastChange(page)).toBeHidden();
  await field(page, 'b').press('ArrowDown');
  await expect(lastChange(page)).toHaveText('With 7 instead of 8 partitions, 10 of 10 keys move');
  await field(page, 'b').press('ArrowDown');
  await expect(lastChange(page)).toHaveText('With 6 instead of 8 partitions, 9 of 10 keys move');
  expect(await page.locator('co-partition').evaluate(({ link }) => link)).toBe('v1:b=6');
  await axe(page);

  await expect(mainCanvas(page)).not.toHaveAttribute('data-before');
  await lastChange(page).hover();
  await expect(mainCanvas(page)).toHaveAttribute('data-before');
  await page.mouse.move(0, 0);
  await expect(mainCanvas(page)).not.toHaveAttribute('data-before');
  await panel(page, 'load');
  await lastChange(page).focus();
  await expect(mainCanvas(page)).toHaveAttribute('data-before');

  await field(page, 'a').press('ArrowUp');
  await expect(lastChange(page)).toContainText('With 7 instead of 6 partitions');
  await field(page, 'add').fill('oak');
  await page.keyboard.press('Enter');
  await expect(lastChange(page)).toBeHidden();
});

test('the keys of a large list are counted too', async ({ page }) => {
  await open(page, 'v1:origin=own&topics=1&a=1&patterns=k-<1..250000>', false);
  await field(page, 'a').press('ArrowUp');
  await settled(page);
  await expect(lastChange(page)).toHaveText(/^With 2 instead of 1 partitions, 12\d,\d{3} of 250,000 keys move$/);
});

test('on a phone, the small print keeps its own line beside what the last change moved', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(
    page,
    'v1:origin=own&rows=&patterns=k<1..50001>&a=48&b=48&panel=alignment&assumed=a.client,b.client',
    false,
  );
  await page.locator('[data-field="b"]').fill('64');
  await expect(lastChange(page)).toContainText('With 64 instead of 48 partitions');
  expect((await page.locator('.under-chart > .assumed').boundingBox()).width).toBeGreaterThan(200);
});
