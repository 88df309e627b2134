// The controls with which an answer asks for a value. The rule and the sentences are tested natively.

import { act, expect, field, open, test, verdict, violations } from './support.mjs';

const NEW = 'v1:origin=own&topics=1&rows=&assumed=a,a.client,members,masters';
const headline = (page) => page.locator('.says strong');
const select = (page, name) => page.locator(`select[data-field="${name}"]`).filter({ visible: true });

test('a join needs both clients, and the default can be chosen too', async ({ page }) => {
  await open(page, NEW, false);
  await page.locator('[data-question="join"]').click();
  await expect(field(page, 'a')).toBeFocused();
  await page.keyboard.type('12');
  await field(page, 'b').fill('12');
  await expect(headline(page)).toContainText('Which client writes each topic?');
  await expect(select(page, 'a.client').locator('option:checked')).toHaveText('which client?');
  expect(await violations(page)).toEqual([]);
  for (const name of ['a.client', 'b.client']) {
    await expect(verdict(page)).toHaveAttribute('data-tone', 'random');
    await select(page, name).click();
    await page.getByRole('dialog').locator('[data-client="java"]').first().click();
    await expect(select(page, name)).toHaveValue('java');
    await expect(select(page, name)).toBeFocused();
  }
  await expect(headline(page)).toHaveText('The topics are co-partitioned.');
});

test('a fix waits for the assignor, which stays chosen after a reload', async ({ page }) => {
  await open(page, `${NEW}&a=4&b=4&t3=4&members=8&panel=consumers`, false);
  await expect(page.locator('.assumed')).toContainText('This assumes RangeAssignor.');
  await expect(act(page, 'preview')).toHaveCount(0);
  await select(page, 'assignor').selectOption('range');
  await expect(page).toHaveURL(/assignor=range/);
  await page.reload();
  await expect(act(page, 'preview')).toBeVisible();
});

test('formats, schema ids and key patterns are entered in the sentence', { tag: '@full' }, async ({ page }) => {
  await open(page, `${NEW}&a=8&b=8&join=keyed&a.client=java&b.client=java&a.format=avro-string&rows=acct-1`, false);
  await select(page, 'b.format').selectOption('avro-string');
  await field(page, 'a.schema').pressSequentially('41');
  await field(page, 'b.schema').pressSequentially('41');
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'aligned');

  await open(page, `${NEW}&rows=7;8&panel=redis&redis.keys=patterns`, false);
  await field(page, 'redis.a').pressSequentially('cart:<key>');
  await field(page, 'redis.b').pressSequentially('user:<key>');
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'crossslot');
});
