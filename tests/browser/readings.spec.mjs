// A paste mixes no two jobs, and a line with two readings offers the other.

import { expect, open, paste, sentence, settled, test, typeKeys } from './support.mjs';

const lines = (count, line) => Array.from({ length: count }, (_, index) => line(index)).join('\n');
const report = (page) => page.locator('co-partition').evaluate((element) => element.report);
const expectKeys = (page, count) => expect.poll(async () => (await report(page)).keys.distinct).toBe(count);
const scan = (from) => lines(30, (id) => `user:${from + id}:cart\nuser:${from + id}:profile`);
const ORDERS = `customer_id,region,amount\n${lines(300, (row) => `c${row % 90},r${row % 4},${row}.5`)}`;

async function openFile(page, text, keys) {
  await open(page, '', false);
  const file = { name: 'mine.csv', mimeType: 'text/csv', buffer: Buffer.from(text) };
  await page.locator('.entry input[type="file"]').setInputFiles(file);
  await expectKeys(page, keys);
  await settled(page);
}

for (const [name, text] of [
  ['scan', scan(100)],
  ['long list', lines(60, (id) => `shop-${id}`)],
])
  test(`a pasted ${name} replaces a table, and can be added instead`, async ({ page }) => {
    await openFile(page, ORDERS, 90);
    await paste(page, text, page.locator('.add'));
    await expectKeys(page, 60);
    await page.getByRole('button', { name: 'Add instead' }).click();
    await expectKeys(page, 150);
    await expect(page.getByText('This replaced your keys')).toBeHidden();
  });

test('a pasted scan joins the scan of a file', async ({ page }) => {
  await openFile(page, scan(100), 60);
  await paste(page, scan(200));
  await expectKeys(page, 120);
});

test('a pasted command keeps the file, and renaming its keys is a what-if', async ({ page }) => {
  await openFile(page, ORDERS, 90);
  await paste(page, 'RENAME a:1 b:1');
  await page.getByRole('switch').click();
  await expect(page.getByText('What if: only the command’s keys are renamed, not the listed ones.')).toBeVisible();
  await page.getByRole('tab', { name: 'Load' }).click();
  await expect(page.getByRole('button', { name: 'mine.csv' })).toBeVisible();
  expect((await report(page)).settings.candidates).toContain('region');
});

test('a command gives the switch something to tag', async ({ page }) => {
  await open(page, '', false);
  await paste(page, 'BLPOP urgent routine 5');
  await expect(sentence(page)).toContainText('CROSSSLOT');
  await expect(page.getByText('Nothing to tag')).toBeHidden();
});

test('Edit reads a pattern, and follows its changes', async ({ page }) => {
  await open(page, '', false);
  for (const [text, keys] of [
    ['bigcorp,1250\ncus-<1..5000>', 5001],
    ['bigcorp,1250\ncus-<1..500>', 501],
    ['bigcorp,1250', 1],
  ]) {
    await typeKeys(page, text);
    await expectKeys(page, keys);
    await expect(page.locator('textarea[data-field="rows"]')).toHaveValue(text);
  }
});

for (const [typed, button, rows] of [
  [['ann', 'null'], 'Make it the null key', 'ann;!null'],
  [['jakarta 70', 'medan 30'], 'Read such numbers as weights', 'jakarta,70;medan,30'],
  [['Rp1.500,50'], 'Use the whole line as the key', 'Rp1.500%2C50'],
])
  test(`${typed.at(-1)} offers its other reading`, async ({ page }) => {
    await open(page, '', false);
    for (const line of typed) {
      await page.locator('.add').fill(line);
      await page.keyboard.press('Enter');
      await settled(page);
    }
    await page.getByRole('button', { name: button }).click();
    await expect.poll(async () => (await report(page)).link).toContain(`rows=${rows}`);
  });

test('quotes around a listed key get their note while they are typed', async ({ page }) => {
  await open(page, 'v1:origin=own&rows=00417', false);
  await page.locator('.add').fill('"00417"');
  await expect(page.getByText('The quotes are not read')).toBeVisible();
  await page.getByRole('button', { name: 'Use the whole line as the key' }).click();
  await expect.poll(async () => (await report(page)).link).toContain('%2200417%22');
});

test('a count that is out of range opens no answer', async ({ page }) => {
  await open(page, '', false);
  await paste(page, 'Why is one of my Kafka consumers idle all the time? I have many topics.');
  const topics = page.getByRole('group', { name: 'Why is a consumer idle?' }).getByLabel('Topics');
  await topics.fill('30');
  await page.keyboard.press('Enter');
  await settled(page);
  await expect(topics).toBeFocused();
  await expect(topics).toHaveAttribute('aria-invalid', 'true');
});
