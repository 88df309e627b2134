// What a low or narrow window shows first, and what a keyboard user hears.

import { expect, field, open, settled, test } from './support.mjs';

const OWN = 'v1:origin=own&join=keyed&a=6&b=8&rows=mango;kiwi&assumed=a.client,b.client';

for (const [width, height] of [
  [844, 390],
  [640, 360],
])
  test(`at ${width} × ${height}, 150 px of the chart show while a key is typed`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, '', false);
    for (const text of ['maple', '\nbirch']) {
      await field(page, 'add').pressSequentially(text);
      await settled(page);
      expect(height - (await page.locator('.main-chart canvas').boundingBox()).y).toBeGreaterThanOrEqual(150);
    }
    await expect(page.locator('.says > span')).toBeVisible();
  });

test('a phone says what the example is, and wraps a topic name only after a separator', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, 'v1:a.name=customeraccountsandmore&b.name=payments.authorized', false);
  expect(await page.locator('.says').ariaSnapshot()).toContain('The keys are stock symbols in two Kafka topics.');
  const linesOfParts = await page.locator('.topic-name > span:not([class])').evaluateAll((names) =>
    names
      .flatMap((name) => [...name.childNodes].filter((part) => part instanceof Text))
      .map((part) => {
        const range = new Range();
        range.selectNode(part);
        return new Set([...range.getClientRects()].map(({ top }) => top)).size;
      }),
  );
  expect(linesOfParts).toEqual([1, 1, 1]);
});

test('a new key and an error are announced, and assumed values only once', async ({ page }) => {
  await open(page, OWN, false);
  const announced = page.locator('.frame > [aria-live]');
  await field(page, 'add').pressSequentially('BBCA\n');
  await expect(announced).toHaveText(/^BBCA, A: partition 0, B: partition 2, different partition\..*Assumed/);
  await field(page, 'b').fill('x');
  await expect(announced).toContainText(await page.locator('.topic-issues .issue:visible').innerText());
  await expect(announced).not.toContainText('Assumed');
});

test('a list of keys is one tab stop, and its rows name their numbers', async ({ page }) => {
  await open(page, '', false);
  await expect(page.getByRole('option', { name: 'BBCA, weight 24, A: partition 0, B: partition 2' })).toBeVisible();
  await open(page, OWN, false);
  await page.getByRole('button', { name: /^mango, A: partition 5/ }).press('Tab');
  await expect(page.locator('.described:focus-within')).toHaveCount(0);
});
