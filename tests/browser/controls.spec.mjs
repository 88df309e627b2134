// Controls are visible, labelled and stay in place.

import { choices } from '../engine.mjs';
import { act, expect, menu, open, test } from './support.mjs';

test('a phone shows its tabs, the menu of the others and the key field at once, and a stepper stays under the finger', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '', false);
  for (const control of [
    ...(await page.getByRole('tab').all()),
    page.locator('[data-menu="more"]'),
    page.locator('[data-field="add"]'),
  ]) {
    await expect(control).toBeInViewport({ ratio: 0.99 });
  }
  const plus = page.locator('.topic-bar [data-topic="a"] .step').last();
  const { y } = await plus.boundingBox();
  for (const count of ['7', '8', '9']) {
    await plus.click();
    await expect(page).toHaveURL(new RegExp(`a=${count}`));
    expect((await plus.boundingBox()).y).toBe(y);
  }
  await menu(page, 'more');
  await act(page, 'open-consumers').click();
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Consumers');
});

test('selectors have captions, and the picker opens on the most used languages', { tag: '@full' }, async ({ page }) => {
  await open(page, '', false);
  await expect((await menu(page, 'topic-a')).locator('.setting:has(select) > span')).toHaveText([
    'All clients',
    'Serializer',
  ]);
  await page.locator('select[data-field="a.client"]').click();
  for (const [index, language] of ['Java', 'Python', 'Go', 'JavaScript', '.NET'].entries()) {
    await expect(page.locator('.clients h3').nth(index)).toContainText(language);
    await expect(page.locator('.clients h3').nth(index)).toBeInViewport();
  }
  await page.getByRole('searchbox').fill('python');
  await expect(page.getByText('These libraries use different partitioners')).toBeVisible();
  await expect(page.locator('[data-client="confluent-kafka-python"]')).toContainText(/crc/i);
});

test('the Examples menu shows the essay and ten examples at once, and folds the others', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, '', false);
  const examples = await menu(page, 'examples');
  await expect(examples.locator('[data-preset]')).toHaveCount(choices().presets.length);
  await expect(examples.locator('[data-preset]:visible')).toHaveCount(10);
  await expect(page.getByRole('link', { name: /^Essay:/ })).toBeVisible();
  await expect(examples).toBeInViewport({ ratio: 1 });
  expect(await examples.evaluate((menu) => menu.scrollHeight - menu.clientHeight)).toBe(0);
});
