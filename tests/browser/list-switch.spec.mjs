// The hash-tag switch on the first screen, and Plan's rates.

import { act, expect, field, open, sentence, test } from './support.mjs';

for (const topics of [1, 2])
  test(`with many keys in ${topics} topics, the hash-tag switch is on screen and opens its result`, async ({
    page,
  }) => {
    await open(page, `v1:origin=own&topics=${topics}&redis.keys=auto&patterns=k-<1..5000>`, false);
    const toggle = page.getByRole('switch', { name: 'Hash tags' });
    await expect(toggle).toBeInViewport();
    await expect(toggle).not.toBeChecked();
    await toggle.click();
    await expect(page.getByRole('tab', { name: 'Redis' })).toHaveAttribute('aria-selected', 'true');
    await expect(act(page, 'tags')).toBeChecked();
    await page.getByRole('tab', { name: 'Mapping' }).click();
    await expect(act(page, 'list-tags')).toBeChecked();
  });

test('Plan takes the rate and the capacity without a menu', async ({ page }) => {
  await open(page, 'how-many-partitions', false);
  await field(page, 'rate').fill('2000');
  await field(page, 'capacity').fill('1000');
  await expect(sentence(page)).toContainText('1.20× its capacity');
  await expect(page.locator('select[data-field="assignor"]').filter({ visible: true })).toHaveCount(0);
});
