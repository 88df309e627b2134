// The controls and marks around a headline say nothing that it contradicts.

import { expect, open, sentence, test } from './support.mjs';

const FOREIGN =
  'v1:origin=own&a=12&b=12&a.client=librdkafka&b.client=librdkafka&join=foreign-key&patterns=sku-<1..400>';

test("a foreign-key join's fix is about its lookups, and not about matching keys", async ({ page }) => {
  await open(page, FOREIGN, false);
  await page.getByRole('button', { name: 'Preview' }).click();
  await expect(sentence(page)).toContainText('would let the foreign-key lookups succeed');
  await expect(page.getByRole('heading', { name: 'Give topic-2 Java’s partitioner' })).toBeVisible();
  await expect(page.getByText('succeed once the table is rewritten')).toBeVisible();
  await expect(page.getByText(/of 400|% match/).filter({ visible: true })).toHaveCount(0);
});

test('Records shows no rate and no blue step for a foreign-key join', async ({ page }) => {
  await open(page, `${FOREIGN}&panel=records`, false);
  await expect(page.locator('[data-step][data-sign="neutral"]')).toHaveCount(10);
  await expect(page.getByText('% miss').filter({ visible: true })).toHaveCount(0);
});

test('an overloaded group leads to Plan', async ({ page }) => {
  const rate = 'patterns=ord-<1..5000>&rate=20000&capacity=1000&members=4';
  await open(page, `v1:origin=own&topics=1&a=12&${rate}&panel=consumers`, false);
  await page.getByRole('button', { name: 'Size the group in Plan' }).click();
  await expect(sentence(page)).toContainText('No partition count is enough for 4 consumers.');
});
