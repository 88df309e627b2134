// Typed ids in the Redis tab, and the keys of a command. The rule for bare keys is tested in Node.js.

import { axe, expect, open, sentence, sideways, test } from './support.mjs';

const listed = (page) => page.locator('.keylist .name .key');
const button = (page, name) => page.getByRole('button', { name, exact: true });

async function add(page, ...keys) {
  for (const key of keys) {
    await page.locator('[data-field="add"]').fill(key);
    await page.keyboard.press('Enter');
  }
}

async function typeIds(page) {
  await open(page, 'v1:origin=own&rows=&assumed=a,a.client,b,b.client,members,masters', false);
  await add(page, 'alice', 'bob');
  await page.getByRole('tab', { name: 'Redis' }).click();
  await expect(sentence(page)).toContainText('MGET user:alice cart:alice would fail with CROSSSLOT.');
}

test('typed ids get editable prefixes until a key is complete, or the user declines', async ({ page }) => {
  await typeIds(page);
  await add(page, 'user:1:cart');
  await expect(listed(page)).toHaveText(['alice', 'bob', 'user:1:cart']);
  await button(page, 'Undo').click();
  await page.getByRole('switch', { name: 'Hash tags' }).click();
  await page.getByRole('textbox', { name: 'Prefix 1' }).fill('sess:');
  const pairs = ['sess:{alice}', 'cart:{alice}', 'sess:{bob}', 'cart:{bob}'];
  await expect(listed(page)).toHaveText(pairs);
  await button(page, 'Use my keys as typed').click();
  await add(page, 'carol');
  await expect(listed(page)).toHaveText(['alice', 'bob', 'carol']);
});

test('the prefixes fit a phone and pass axe', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await typeIds(page);
  await page.getByRole('textbox', { name: 'Prefix 2' }).fill('a-very-long-namespace:of:carts:');
  expect(await sideways(page)).toBe(0);
  await axe(page);
});

for (const [name, link] of Object.entries({ own: 'origin=own&topics=1&rows=', example: 'redis.keys=literal' }))
  test(`a command's keys stay when another key is added to an ${name} scenario`, async ({ page }) => {
    await open(page, `v1:${link}&panel=redis&redis.command=MGET%20a:1%20%22b,2%22`, false);
    await add(page, 'c');
    await expect(listed(page)).toHaveText(['a:1', 'b,2', 'c']);
    await expect(sentence(page)).toContainText('CROSSSLOT');
    await button(page, 'Undo').click();
    await expect(listed(page)).toHaveText(['a:1', 'b,2']);
  });
