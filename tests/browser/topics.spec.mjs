// The user's own topics and Redis keys, from a fresh page.

import { axe, expect, open, test } from './support.mjs';

const headline = (page) => page.locator('co-partition .says strong');
const report = (page) => page.locator('co-partition').evaluate((element) => element.report);

async function addKey(page, key) {
  await page.locator('[data-field="add"]').fill(key);
  await page.keyboard.press('Enter');
}

test('one key in one topic takes four actions, and what is assumed is named', async ({ page }) => {
  await open(page, '', false);
  await addKey(page, 'user-42');
  await page.getByRole('button', { name: 'Remove the example keys' }).click();
  await expect(page.locator('.assumed')).toContainText(
    'two topics; market-updates (6 partitions, Java); notifications',
  );
  await expect(page.locator('#name')).toBeEmpty();
  await page.getByRole('button', { name: 'I have only one topic' }).click();
  await page.locator('input[data-field="a"]').fill('12');
  await expect(headline(page)).toHaveText('user-42 goes to partition 4.');
  await expect(page.locator('.assumed span')).toHaveText('Assumed from the example: my-topic (Java).');
  await expect(page.getByRole('option', { name: /^user-42 / })).toBeVisible();
  expect(await report(page)).toMatchObject({ settings: { b: null }, load: { b: null }, alignment: null });
  await axe(page);

  await page.locator('.tablebutton').click();
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click();
    await expect(tab).toHaveAttribute('aria-selected', 'true');
    for (const part of ['section.answer', '.fix', '.figure', '.side']) {
      expect(await page.locator(part).innerText()).not.toMatch(/market|notif|BBCA|both topics|(a|the) join/i);
    }
  }
});

test('Confirm accepts the values that the open panel names, and no others', async ({ page }) => {
  await open(page, 'v1:rows=ada;bo&panel=plan&assumed=topics,a,b.client,members,masters', false);
  await expect(page.locator('.assumed span')).toContainText('consumers');
  await page.getByRole('button', { name: 'Confirm' }).click();
  await expect(page.locator('.assumed')).toBeHidden();
  expect((await report(page)).settings.assumed).toEqual(['topics', 'b.client', 'masters']);
});

test('topics are added, compared and removed by keyboard', async ({ page }) => {
  await open(page, 'v1:a.client=kcat&b.client=kcat&b.seen=BBCA+2', false);
  await page.getByRole('button', { name: 'Add a topic' }).press('Enter');
  await expect(headline(page)).toHaveText('notifications is not co-partitioned with the other 2 topics.');
  await axe(page);
  const compare = page.getByRole('button', { name: 'Compare and edit notifications as B' });
  await compare.press('Enter');
  await expect(page.locator('input[data-field="b"]')).toHaveValue('8');
  await expect(compare).toBeFocused();
  expect((await report(page)).evidence.b.observed).toBe(1);
  await page.locator('.overview').getByRole('button', { name: 'Remove notifications' }).press('Enter');
  await expect(page.locator('.overview')).toBeHidden();
  await page.getByRole('button', { name: 'Remove market-updates' }).press('Enter');
  await expect(page).toHaveURL(/#v1:topics=1&a.name=topic-3&a.client=kcat$/);
});

test('the Redis panel hashes a typed key or command as it is', async ({ page }) => {
  await open(page, 'v1:panel=redis', false);
  await page.locator('[data-field="redis.command"]').fill('MGET a b');
  await expect(page.locator('.keylist .name')).toHaveText(['a', 'b']);
  await open(page, 'v1:panel=redis', false);
  await addKey(page, 'session:9f8a');
  await expect(headline(page)).toHaveText('session:9f8a is in slot 12296, on master 2.');
  await page.getByRole('button', { name: 'pair patterns' }).click();
  await expect(page.locator('.keylist b')).toHaveText(['5263', '11884']);
});
