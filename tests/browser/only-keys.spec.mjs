// Input changes only the keys. tests/www/input.test.mjs has the rules; these are their controls.

import { article } from './article.mjs';
import { axe, expect, open, panel, paste, sentence, test } from './support.mjs';

const input = (page) => page.getByRole('textbox', { name: /^(Find or add|Type) a key/ });
const linkOf = (page) => page.locator('co-partition').evaluate((element) => element.link);

async function type(page, key) {
  await input(page).fill(key);
  await input(page).press('Enter');
}

test('weighted keys keep the topics, the client and the tab of a link', { tag: '@smoke' }, async ({ page }) => {
  await open(page, 'v1:a=20&b=24&b.client=sarama-hash', false);
  await paste(page, 'globex,70\nacme,30\n');
  await expect.poll(() => linkOf(page)).toMatch(/a=20&.*b=24&.*b.client=sarama-hash&join=keyed&rows=globex,70;acme,30/);
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Mapping');
});

test('a paste does not wait for the workbook module', { tag: '@source' }, async ({ page, context }) => {
  await context.route(/pkg\/(workbook|animation)/, () => {});
  await open(page, '', false);
  await paste(page, 'alice\nbob\n');
  await expect(sentence(page)).toContainText('Neither key has matching partitions');
  await panel(page, 'redis');
  await page.getByRole('switch').click();
  await expect(sentence(page)).toContainText('user:{alice}');
});

test('a key with a space keeps its answer, and can be trimmed', async ({ page }) => {
  await open(page, '', false);
  await expect(input(page)).toHaveAttribute('autocorrect', 'off');
  await type(page, 'alice ');
  await expect(sentence(page)).toContainText('alice·');
  await axe(page);
  await page.getByRole('button', { name: 'Trim the key' }).click();
  await expect.poll(() => linkOf(page)).toMatch(/\d;alice&pin=alice$/);
  await expect(page.getByRole('button', { name: 'Trim the key' })).toBeHidden();
});

test("a playground says what Enter does, and keeps its tabs and the author's prefixes", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 900 });
  const link = 'v1:redis.a=order:%3Ckey%3E&amp;redis.b=stock:%3Ckey%3E';
  await article(page, { figure: `<co-partition controls="playground" link="${link}"></co-partition>` });
  await input(page).fill('New York City');
  await expect(page.getByText('Enter adds this key')).toBeVisible();
  await page.getByRole('tab', { name: 'Mapping' }).click({ trial: true });
  await input(page).press('Enter');
  await expect(sentence(page)).toContainText('New York City');
  await page.getByRole('tab', { name: 'Redis' }).click();
  await type(page, 'user:42');
  await expect(sentence(page)).toContainText('order:user:42');
  await page.getByRole('button', { name: 'Use my keys as typed' }).click();
  await expect(sentence(page)).not.toContainText('order:');
  await page.getByRole('button', { name: 'Use my keys as ids' }).click();
  await expect(sentence(page)).toContainText('order:user:42');
});

test('the switch rewrites a command whose keys are not listed, and back', async ({ page }) => {
  await open(page, 'v1:origin=own&topics=1&rows=mango;kiwi&panel=redis', false);
  await expect(page.getByRole('switch')).toHaveAccessibleDescription(/no related keys/);
  await page.getByRole('button', { name: 'Try a command' }).click();
  const command = page.locator('.command textarea');
  await command.fill('MSET cart:7 full user:7 ann');
  await expect(page.locator('.why')).toContainText(/cart:7.*user:7/);
  await page.getByRole('switch').click();
  await expect(command).toHaveValue(/cart:\{7\}.*user:\{7\}/);
  await expect(page.getByRole('switch')).toBeChecked();
  await page.getByRole('switch').click();
  await expect(command).toHaveValue('MSET cart:7 full user:7 ann');
  expect(await linkOf(page)).toContain('rows=mango;kiwi');
});
