// Controls are visible, labelled and stay in place.

import { expect, open, test } from './support.mjs';

test('a phone shows every tab and the key field at once, and a stepper stays under the finger', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '', false);
  for (const control of [...(await page.getByRole('tab').all()), page.locator('[data-field="add"]')]) {
    await expect(control).toBeInViewport({ ratio: 0.99 });
  }
  const plus = page.locator('.topic.a .step').last();
  const { y } = await plus.boundingBox();
  for (const count of ['7', '8', '9']) {
    await plus.click();
    await expect(page).toHaveURL(new RegExp(`a=${count}`));
    expect((await plus.boundingBox()).y).toBe(y);
  }
});

test('selectors have captions, and the picker opens on the most used languages', async ({ page }) => {
  await open(page, '', false);
  await expect(page.locator('.topic.a .captioned > span')).toHaveText(['client', 'serializer']);
  await page.locator('select[data-field="a.client"]').click();
  for (const [index, language] of ['Java', 'Python', 'Go', 'JavaScript', '.NET'].entries()) {
    await expect(page.locator('.clients h3').nth(index)).toContainText(language);
    await expect(page.locator('.clients h3').nth(index)).toBeInViewport();
  }
  await page.getByRole('searchbox').fill('python');
  await expect(page.getByText('These libraries use different partitioners')).toBeVisible();
  await expect(page.locator('[data-client="confluent-kafka-python"]')).toContainText(/crc/i);
});

test('all presets come into view, and the Redis chart precedes the command options', async ({ page }) => {
  await open(page, 'v1:panel=redis', false);
  await page.locator('.allpresets').click();
  await expect(page.locator('[data-preset]').nth(6)).toBeInViewport();
  const top = async (selector) => (await page.locator(selector).boundingBox()).y;
  expect(await top('canvas[data-chart="slots"]')).toBeLessThan(await top('.commands'));
  await expect(page.locator('[data-field="redis.server"]')).toBeHidden();
});
