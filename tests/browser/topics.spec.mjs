// The user's own topics and Redis keys, from a fresh page.

import { act, axe, disclose, expect, field, menu, open, test, verdict } from './support.mjs';

const headline = (page) => page.locator('co-partition .says strong');
const report = (page) => page.locator('co-partition').evaluate((element) => element.report);

async function addKey(page, key) {
  await page.locator('[data-field="add"]').fill(key);
  await page.keyboard.press('Enter');
}

test('with one key in one topic, no view mentions the example or a join', { tag: '@full' }, async ({ page }) => {
  await open(page, '', false);
  await act(page, 'new').click();
  await page.locator('[data-question="key"]').click();
  await addKey(page, 'user-42');
  await field(page, 'a').fill('12');
  await expect(headline(page)).toHaveText('If my-topic is written by Java, user-42 goes to partition 4 of 12.');
  await expect(page.getByRole('option', { name: /^user-42 / })).toBeVisible();
  expect(await report(page)).toMatchObject({ settings: { b: null }, load: { b: null }, alignment: null });
  await axe(page);

  await disclose(page, 'table');
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click();
    await expect(tab).toHaveAttribute('aria-selected', 'true');
    expect(await page.locator('.stage').innerText()).not.toMatch(/market|notif|BBCA|both topics|(a|the) join/i);
  }
});

test('an added topic has an assumed count, and is joined only on request', async ({ page }) => {
  await open(page, 'v1:origin=own&topics=1&a=6&rows=ada;bo;cy', false);
  await act(page, 'add-topic').click();
  const stepper = page.locator('.topic-bar [data-topic="b"] .stepper');
  await expect(stepper).toHaveAttribute('data-assumed');
  await field(page, 'b').fill('8');
  await expect(stepper).not.toHaveAttribute('data-assumed');
  await expect(verdict(page)).not.toHaveAttribute('data-verdict', 'missing-value');
  await expect(verdict(page)).not.toHaveAttribute('data-tone', 'off');
  await page.getByRole('checkbox', { name: 'Joined by key' }).check();
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'count-differs');
});

test('topics are added, compared and removed by keyboard', async ({ page }) => {
  await open(page, 'v1:a.client=kcat&b.client=kcat&b.seen=BBCA+2', false);
  await page.getByRole('button', { name: 'Add a topic' }).press('Enter');
  await expect(headline(page)).toHaveText('notifications is not co-partitioned with the other 2 topics.');
  await axe(page);
  /** Presses an item in a topic's menu. */
  const choose = async (topic, name) => {
    await page.locator('.topic-bar [data-menu]', { hasText: topic }).press('Enter');
    await page.locator('.menu:popover-open').getByRole('button', { name }).press('Enter');
    await expect(page.locator('[data-menu="topic-a"]')).toBeFocused();
  };
  await choose('notifications', 'Compare and edit notifications as B');
  await expect(field(page, 'b')).toHaveValue('8');
  expect((await report(page)).evidence.b.observed).toBe(1);
  await choose('notifications', 'Remove notifications');
  await expect(page.locator('[data-menu^="topic-"]')).toHaveCount(2);
  await choose('market-updates', 'Remove market-updates');
  await expect(page).toHaveURL(/#v1:topics=1&a.name=topic-3&a.client=kcat$/);
});

test('the Redis panel hashes a typed key or command as it is', async ({ page }) => {
  await open(page, 'v1:panel=redis', false);
  await page.locator('[data-field="redis.command"]').fill('MGET a b');
  await expect(page.locator('.keylist .name')).toHaveText(['a', 'b']);
  await act(page, 'new').click();
  await page.locator('[data-question="redis"]').click();
  await addKey(page, 'session:9f8a');
  await expect(headline(page)).toHaveText('session:9f8a is in slot 12296, on master 2.');
  await (await menu(page, 'cluster')).getByRole('button', { name: 'pair patterns' }).click();
  await (await menu(page, 'pattern-a')).locator('[data-field="redis.a"]').fill('market:<key>');
  await (await menu(page, 'pattern-b')).locator('[data-field="redis.b"]').fill('notif:<key>');
  await expect(page.locator('.keylist b')).toHaveText(['5263', '11884']);
});
