// The user's own topics and Redis keys, from a fresh page.

import { act, applyFix, axe, disclose, expect, field, menu, open, test, verdict } from './support.mjs';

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
  await expect(headline(page)).toHaveText('user-42 goes to partition 4 of 12.');
  await expect(page.getByRole('button', { name: /^user-42, partition 4/ })).toBeVisible();
  expect(await report(page)).toMatchObject({ settings: { b: null }, load: { b: null }, alignment: null });
  await axe(page);

  await disclose(page, 'table');
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click();
    await expect(tab).toHaveAttribute('aria-selected', 'true');
    expect(await page.locator('.stage').innerText()).not.toMatch(/market|notif|BBCA|both topics|(a|the) join/i);
  }
});

test('an added topic has an assumed count, and is joined', async ({ page }) => {
  await open(page, 'v1:origin=own&topics=1&a=6&rows=ada;bo;cy', false);
  await act(page, 'add-topic').click();
  const stepper = page.locator('.topic-bar [data-topic="b"] .stepper');
  await expect(stepper).toHaveAttribute('data-assumed');
  await field(page, 'b').fill('8');
  await expect(stepper).not.toHaveAttribute('data-assumed');
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'count-differs');
  await page.getByRole('combobox', { name: 'Join type' }).selectOption('Not joined');
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'placed');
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
  // The broken pair stays selected.
  await expect(field(page, 'b')).toHaveValue('8');
  await choose('topic-3', 'Compare and edit topic-3 as B');
  await choose('notifications', 'Compare and edit notifications as B');
  await expect(field(page, 'b')).toHaveValue('8');
  expect((await report(page)).evidence.b.observed).toBe(1);
  await choose('notifications', 'Remove notifications');
  await expect(page.locator('[data-menu^="topic-"]')).toHaveCount(2);
  await choose('market-updates', 'Remove market-updates');
  await expect(page).toHaveURL(/#v1:topics=1&a.name=topic-3&a.client=kcat$/);
});

const FOUR = `v1:a=12&b=12&t3=8&t4=12&t4.client=kcat&${['a', 'b', 't3', 't4']
  .map((id, index) => `${id}.name=prod.commerce.${['orders', 'payments', 'refunds', 'shipments'][index]}.v1`)
  .join('&')}`;
const card = (page, topic) => page.getByRole('radio', { name: `Compare orders with ${topic}` });

test('four topics open on a card that differs, and cards stay in place during an edit', async ({ page }) => {
  await open(page, FOUR, false);
  await expect(headline(page)).toHaveText('refunds and shipments are not co-partitioned with the other 2 topics.');
  await expect(page.getByText('4 topics named prod.commerce.*.v1')).toBeVisible();
  await expect(card(page, 'refunds')).toBeChecked();
  await expect(card(page, 'shipments')).toHaveAccessibleDescription(/of 10 match.* murmur2 vs crc32/);
  await expect(page.getByRole('button', { name: 'Undo' })).toBeDisabled();
  await axe(page);

  await card(page, 'refunds').press('ArrowLeft');
  await expect.poll(async () => (await report(page)).settings.b.name).toBe('prod.commerce.payments.v1');
  await card(page, 'payments').press('ArrowRight');
  const count = page.getByRole('textbox', { name: /refunds/ });
  await expect(count).toHaveAttribute('data-field', 'b');
  const { x } = await count.boundingBox();
  await count.fill('12');
  await expect(card(page, 'shipments')).toBeChecked();
  await expect(card(page, 'refunds')).toHaveAccessibleDescription('10 of 10 match co-partitioned');
  await page.keyboard.type('0');
  await expect(card(page, 'refunds')).toHaveAccessibleDescription(/12 vs 120 partitions/);
  expect((await count.boundingBox()).x).toBe(x);
});

test('on a phone, each fix leads to the next card that differs', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, FOUR, false);
  for (const topic of ['refunds', 'shipments']) {
    await expect(card(page, topic)).toBeChecked();
    for (const part of [
      headline(page),
      page.locator('[data-chart="mapping"]'),
      card(page, topic),
      act(page, 'preview'),
    ])
      await expect(part).toBeInViewport({ ratio: 0.99 });
    await applyFix(page);
  }
  await expect(headline(page)).toHaveText('All 4 topics are co-partitioned.');
});

test('beyond three cards, each stands for a class of topics', { tag: '@full' }, async ({ page }) => {
  await open(page, 'v1:topics=200&a.name=orders&b=6&t7=48&t9=48', false);
  await expect(page.getByRole('radio', { name: /^Compare/ })).toHaveCount(2);
  await page.getByRole('combobox', { name: '2 topics like this' }).selectOption('topic-9');
  await expect(card(page, 'topic-9')).toBeChecked();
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

test('a card shows its salt, whether or not its topic is compared', async ({ page }) => {
  const salts = 'a.salt=8&a.salted=hot&t3.salt=8&t3.salted=hot';
  await open(page, `v1:origin=own&join=keyed&topics=3&a=12&b=12&t3=12&patterns=k-<1..900>&${salts}`, false);
  await expect(page.getByRole('button', { name: /3 Java.*salt 8/ })).toBeVisible();
  await expect(page.getByText('salt differs')).toBeVisible();
  await expect(page.locator('.fix')).toContainText('Remove the salt');
});
