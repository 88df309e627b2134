// Input changes only the keys. tests/www/input.test.mjs has the rules; these are their controls.

import { article } from './article.mjs';
import { act, axe, expect, menu, open, panel, paste, sentence, settled, test } from './support.mjs';

const input = (page) => page.getByRole('textbox', { name: /^(Find or add|Type) a key/ });
const linkOf = (page) => page.locator('co-partition').evaluate((element) => element.link);

async function type(page, key) {
  await input(page).fill(key);
  await input(page).press('Enter');
}

test('weighted keys keep the topics, the client and the tab of a link', async ({ page }) => {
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
  await type(page, 'order:7');
  await expect(page.locator('.keylist .name').last()).toHaveText('order:7');
});

test('a key with a space keeps its answer, and can be trimmed', async ({ page }) => {
  await open(page, '', false);
  await expect(input(page)).toHaveAttribute('autocorrect', 'off');
  await type(page, 'alice ');
  await expect(sentence(page)).toContainText('alice·');
  await axe(page);
  await page.getByRole('button', { name: 'Trim the key' }).click();
  await expect.poll(() => linkOf(page)).toMatch(/&rows=alice&/);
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
  await expect(sentence(page)).toContainText('0 of 11 pairs');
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

test('a line that was cut at a comma or left out can become one key', async ({ page }) => {
  await article(page, { figure: '<co-partition controls data-controls="playground"></co-partition>' });
  const whole = page.getByRole('button', { name: 'Use the whole line as the key' });
  for (const key of ['1,000', 'Main Street, 24', '38.72,-9.14', '"hi"', '{"id":42}']) {
    await type(page, key);
    await whole.click();
    await expect(sentence(page)).toContainText(`${key} goes`);
    await expect(page.getByText(/left out|Line \d/)).toBeHidden();
  }
  for (const line of ['acme,70', '{"password":"x"}']) {
    await type(page, line);
    await settled(page);
    await expect(whole).toBeHidden();
  }
});

test('a pasted pattern or share acts as typed, and a table says that it replaces the keys', async ({ page }) => {
  await open(page, '', false);
  await paste(page, 't-<1..500>\nglobex,40%\n');
  await expect.poll(() => linkOf(page)).toMatch(/patterns=t-.*shares=globex,40/);
  await paste(page, 'maple,3\nbirch,2\nacme,10% \n');
  await expect.poll(() => linkOf(page)).toMatch(/maple,3;birch,2.*shares=globex,40;acme,10/);
  await paste(page, 'oak\nelm\ninitech,150%\n');
  await expect(page.getByText('initech,150%:')).toBeVisible();
  await paste(page, 'order_id,tenant,country\no1,acme,de\no2,acme,fr\no3,initech,de\n');
  await expect(page.getByText('This replaced your keys.')).toBeVisible();
});

test('the embed dialog offers hash tags only where they change something', async ({ page }) => {
  await open(page, '', false);
  await paste(page, 'lisbon\nporto\n');
  const dialog = page.getByRole('dialog');
  const embedRedis = async () => {
    await menu(page, 'share');
    await act(page, 'embed').click();
    await dialog.getByRole('button', { name: 'Redis', exact: true }).click();
  };
  await embedRedis();
  await dialog.getByRole('button', { name: 'on', exact: true }).click();
  await expect(dialog.locator('.result')).toContainText('2 of 2 pairs');
  await page.keyboard.press('Escape');
  await panel(page, 'redis');
  await page.getByRole('button', { name: 'Use my keys as typed' }).click();
  await embedRedis();
  await expect(dialog.getByRole('radio', { name: 'Number of masters' })).toBeChecked();
});
