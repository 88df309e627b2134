// Live figures as the embed dialog of 86e51403 wrote them, with their script. They are input, and are never generated again.

import { readFileSync } from 'node:fs';

import { hold } from './downloads.mjs';
import { expect, test } from './support.mjs';

test.use({ deviceScaleFactor: 1, viewport: { width: 1000, height: 900 } });

/** Opens a post with only the stored markup, after a gap of so many pixels. */
async function post(page, name, gap = 0) {
  const markup = readFileSync(new URL(`../fixtures/lazy/86e51403-${name}.html`, import.meta.url), 'utf8');
  const body = `<!doctype html><html lang="en"><title>A post</title><div style="height:${gap}px"></div>${markup}`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html; charset=utf-8', body }));
  await page.goto('/post.html');
  expect(await page.evaluate(() => Boolean(customElements.get('co-partition'))), 'defined before use').toBe(false);
  return page.locator('co-partition');
}

const reportOf = (figure) => expect.poll(() => figure.evaluate((element) => element.report ?? {}));

test('a stored playground goes live with the key and the presses that came first', async ({ page }) => {
  const figure = await post(page, 'playground');
  await expect(figure).toHaveCSS('height', '780px');
  const release = await hold(page, '**/*.wasm');
  await figure.getByRole('textbox', { name: 'Type a key' }).pressSequentially('mango\n');
  await figure.getByRole('button', { name: 'Remove a partition from notifications' }).click();
  await figure.getByRole('button', { name: 'Alignment' }).click();
  release();
  await reportOf(figure).toMatchObject({ settings: { panel: 'alignment', b: { partitions: 7 } } });
  await expect(figure).toHaveJSProperty('controls', 'playground');
  expect(await figure.evaluate((element) => element.link)).toMatch(/rows=[^&]*mango/);
  await expect(figure).toHaveCSS('height', '780px');
});

test("a stored figure goes live with the reader's value and key", async ({ page }) => {
  const figure = await post(page, 'key');
  await figure.getByRole('radio', { name: '12', exact: true }).check();
  await figure.getByRole('textbox').fill('BBCA');
  await reportOf(figure).toMatchObject({ settings: { b: { partitions: 12 } }, yours: { key: 'BBCA', a: 0, b: 6 } });
});

test('a stored figure without a key field goes live by its button', async ({ page }) => {
  const figure = await post(page, 'values');
  await figure.getByRole('radio', { name: '6', exact: true }).check();
  await figure.getByRole('button', { name: 'Explore' }).click();
  await reportOf(figure).toMatchObject({ settings: { b: { partitions: 6 } }, alignment: { keysTogether: 10 } });
});

test('a stored figure with only its result goes live on approach', async ({ page }) => {
  const figure = await post(page, 'approach', 3000);
  await figure.scrollIntoViewIfNeeded();
  await reportOf(figure).toMatchObject({ settings: { b: { partitions: 8 } }, alignment: { keysTogether: 1 } });
});
