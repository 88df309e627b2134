// Typed ids in the Redis tab, and the keys of a command. Which keys are ids is tested natively.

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

test('typed ids have editable prefixes beside Redis keys, until the user declines', async ({ page }) => {
  await typeIds(page);
  await add(page, 'user:1:cart', 'user:1:profile');
  await page.getByRole('switch', { name: 'Hash tags' }).click();
  await expect(sentence(page)).toContainText('With tags, 3 of 3 groups share a slot.');
  await page.getByRole('textbox', { name: 'Prefix 1' }).fill('sess:');
  await expect(sentence(page)).toContainText('sess:{alice} cart:{alice}');
  await expect(listed(page)).toHaveText(['alice', 'bob', 'user:{1}:cart', 'user:{1}:profile']);
  await expect(button(page, 'Save as CSV')).toBeHidden();
  await button(page, 'Use my keys as typed').click();
  await add(page, 'carol');
  await expect(listed(page)).toHaveText(['alice', 'bob', 'user:{1}:cart', 'user:{1}:profile', 'carol']);
  await button(page, 'Use my keys as ids').click();
  await expect(sentence(page)).toContainText('With tags, 4 of 4 groups share a slot.');
});

test("beside other keys, the footer says that an id's keys divide its traffic", async ({ page }) => {
  await typeIds(page);
  const divided = page.getByText('Each id has two keys, which divide its traffic');
  await expect(divided).toBeHidden();
  await add(page, 'user:1:cart');
  await expect(divided).toBeVisible();
});

test('long prefixes show where they differ', async ({ page }) => {
  await typeIds(page);
  for (const [index, prefix] of ['settlement-ledger:balance:', 'settlement-ledger:pending-payouts:'].entries())
    await page.getByRole('textbox', { name: `Prefix ${index + 1}` }).fill(prefix);
  await expect(page.locator('.listhead')).toContainText(/:bal….*:pen…/);
  await expect(page.getByRole('textbox', { name: 'Prefix 1' })).toHaveCSS('text-indent', /^-1\d\d/);
  await expect(page.getByRole('textbox', { name: 'Prefix 2' })).toHaveCSS('text-indent', '0px');
});

test('the list loses its tags when a command with other keys takes the switch', async ({ page }) => {
  await typeIds(page);
  await page.getByRole('switch', { name: 'Hash tags' }).click();
  await add(page, 'MGET ship:991:eta ship:991:route');
  await expect(page.getByRole('switch', { name: 'Hash tags' })).not.toBeChecked();
  await expect(page.locator('.keylist:visible')).toContainText(/alice.*4489.*14512/);
});

test('the first screen has the switch, and its small chart shows what the Redis tab would', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 860 });
  await open(page, '', false);
  const [redis, tags] = [page.getByRole('button', { name: /^Redis/ }), page.getByRole('switch', { name: 'Hash tags' })];
  await expect(redis).toHaveText(/0 of 10 pairs share a slot$/);
  await add(page, 'alice', 'bob');
  await expect(redis).toContainText('0 of 2 pairs share a slot Assumed prefixes user: and cart:');
  const untagged = await redis.locator('canvas').screenshot();
  await tags.press('Space');
  await expect(redis).toContainText('2 of 2 pairs share a slot');
  await expect.poll(async () => untagged.equals(await redis.locator('canvas').screenshot())).toBe(false);
  await axe(page);
  await page.setViewportSize({ width: 1280, height: 640 });
  await expect(redis.locator('canvas')).toBeHidden();
  await expect(tags).toBeInViewport({ ratio: 1 });
  await redis.click();
  await expect(sentence(page)).toContainText('With tags, 2 of 2 pairs share a slot.');
});

test('a file has no small chart of Redis', async ({ page }) => {
  await open(page, '', false);
  const file = { name: 'ids.txt', mimeType: 'text/plain', buffer: Buffer.from('alice\nbob\n') };
  await page.locator('.entry input[type="file"]').setInputFiles(file);
  await expect(listed(page)).toHaveText(['alice', 'bob']);
  await expect(page.locator('[data-of="redis"]')).toBeHidden();
  await expect(page.getByRole('switch')).toHaveAttribute('data-act', 'list-tags');
});

test('the prefixes fit a phone and pass axe', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await typeIds(page);
  await add(page, 'user:1:cart', 'user:1:profile');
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
