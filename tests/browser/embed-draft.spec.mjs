// What the embed dialog keeps and offers, and how its snippet looks where the preview does not run.

import { act, expect, field, menu, open, preset, settled, test } from './support.mjs';

async function embed(page) {
  await menu(page, 'share');
  await act(page, 'embed').click();
  await page.locator('.embed-preview .frame').waitFor();
  return page.getByRole('dialog');
}

test('the draft outlasts a change of the scenario, but not an example', async ({ page }) => {
  await open(page, '', false);
  const dialog = await embed(page);
  const [title, close] = [dialog.getByLabel('Title'), dialog.getByRole('button', { name: 'Close' })];
  await title.fill('Six vs eight');
  await dialog.locator('input[type="radio"][value="a"]').check();
  await dialog.locator('form .embed-values input').fill('6, 9, 24');
  await expect(page.locator('.embed-preview > *')).toHaveAttribute('controls', 'a=6|9|24');
  await close.click();
  await field(page, 'b').fill('9');
  await settled(page);
  await embed(page);
  await expect(title).toHaveValue('Six vs eight');
  await expect(page.locator('.embed-preview > *')).toHaveAttribute('controls', 'a=6|9|24');
  await close.click();
  await preset(page, 'six-against-eight');
  await embed(page);
  await expect(title).toHaveValue('');
});

test('a playground is offered only its own charts, in whole words', async ({ page }) => {
  await open(page, 'v1:panel=consumers&lang=id', false);
  const dialog = await embed(page);
  const charts = dialog.locator('[data-field="embed.panel"]');
  await expect(charts).toHaveCount(5);
  expect(await charts.evaluateAll((all) => all.filter((one) => one.scrollHeight > 30).length)).toBe(0);
  await dialog.locator('[data-value="playground"]').click();
  await expect(charts).toHaveCount(4);
  await expect(charts.first()).toHaveAttribute('aria-pressed', 'true');
});

test('a snippet wraps its title on a phone, and marks its value without light-dark()', async ({ page }) => {
  await open(page, '', false);
  const dialog = await embed(page);
  await dialog.getByLabel('Title').fill('Why a join of six and eight partitions misses records');
  await act(page, 'copy-element').click();
  await expect(dialog.locator('textarea')).toHaveValue(/cp-title/);
  const code = await dialog.locator('textarea').inputValue();
  await page.goto('about:blank');
  await page.setViewportSize({ width: 390, height: 664 });
  await page.setContent(code.replaceAll('light-dark(', 'unknown('));
  expect(await page.locator('.cp-title').evaluate((one) => [one.clientHeight, one.scrollHeight])).toEqual([40, 40]);
  await expect(page.locator('label:has(:checked)')).toHaveCSS('border-top-color', 'rgb(135, 143, 152)');
});
