// Controls that must lead somewhere, and input that must survive what the page does by itself.

import { article } from './article.mjs';
import { act, expect, open, sentence, settled, test } from './support.mjs';

const OWN = 'v1:origin=own';
const keyField = (page) => page.locator('.add').first();

test('on a phone, a note that is expanded comes into view', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, `${OWN}&join=keyed&rows=acme,70;b,5;c,5;d,5&panel=load`, false);
  await page.getByRole('button', { name: 'No salt is offered, since it would break the join.' }).click();
  await expect(page.getByText('Salt only events whose order does not matter')).toBeInViewport();
});

test('a preview does not ask for a count that it would ignore', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 1000 });
  await open(page, 'v1:panel=alignment', false);
  await expect(page.getByText('Select a count.')).toBeVisible();
  await act(page, 'preview').click();
  await expect(page.getByText('Select a count.')).toHaveCount(0);
});

test('the file for a link that lacks its keys keeps the link’s key column', async ({ page }) => {
  const rows = Array.from({ length: 300 }, (_, n) => `t-${n},r-${n % 41}`);
  await open(page, `${OWN}&topics=1&a=4&a.key=trip_id&data=300&panel=load`, false);
  const file = { name: 'trips.csv', mimeType: 'text/csv', buffer: Buffer.from(`trip_id,key\n${rows.join('\n')}`) };
  await page.locator('input[type="file"]').first().setInputFiles(file);
  await expect(sentence(page)).toContainText('trip_id');
});

test('a count that changes the compared pair while it is typed is one undo step', async ({ page }) => {
  await page.clock.setFixedTime(0);
  await open(page, `${OWN}&topics=3&a=12&b=12&t3=12&join=keyed&patterns=k-<1..500>`, false);
  const count = page.locator('input[type="text"][data-field="t3"]').filter({ visible: true });
  await count.selectText();
  for (const digit of '10') {
    await page.keyboard.press(digit);
    await settled(page);
  }
  await expect(sentence(page)).toContainText('10 partitions');
  await expect(page.locator('.last-change')).not.toContainText('instead of 1 ');
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(sentence(page)).toContainText('co-partitioned');
  await expect(sentence(page)).not.toContainText('not co-partitioned');
});

test('the key list counts what was entered, and names the prefixes that a command hides', async ({ page }) => {
  await open(page, `${OWN}&rows=alice;bob;user:42:cart&redis.keys=auto&panel=redis`, false);
  await expect(page.locator('.sheet')).toContainText(/Your keys\s*3/);
  const rows = Array.from({ length: 60 }, (_, n) => `r${n}`).join(';');
  await open(page, `${OWN}&rows=${rows}&redis.keys=auto&redis.command=MGET%20a%20b&panel=redis`, false);
  await expect(page.locator('.sheet')).toContainText(/user:\s*cart:/);
});

test('a note about one line goes when another is entered', async ({ page }) => {
  await article(page, {
    figure: '<co-partition controls="playground" link="v1:origin=own&rows=lisbon;porto"></co-partition>',
  });
  for (const [line, notes] of [
    ['1,000', 1],
    ['lisbon', 0],
  ]) {
    await keyField(page).fill(line);
    await page.keyboard.press('Enter');
    await expect(page.getByText('was read as a weight').filter({ visible: true })).toHaveCount(notes);
  }
});

test('a puzzle shows its hint beside a rejected attempt', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/#v1:lesson=puzzles&lesson.step=3');
  await page.getByLabel('command', { exact: true }).fill('MSET {order}:jakarta 1 {payment}:jakarta 2');
  await page.getByRole('button', { name: 'Hint' }).click();
  await expect(page.locator('.solution')).toContainText(/The tag must be the city.*Put braces around/);
});
