// The embed dialog's forms for sites that do not take a snippet.

import { readFileSync } from 'node:fs';

import { axe, copiesOnlyAtPress, expect, open, test } from './support.mjs';

async function choose(page, link, place) {
  await open(page, link, false);
  await copiesOnlyAtPress(page);
  await page.locator('[data-menu="share"]').click();
  await page.locator('[data-act="embed"]').click();
  await page.getByRole('dialog').getByRole('button', { name: place }).click();
  return page.getByRole('dialog');
}

test('a site that strips HTML gets an image of the card with its alt text', async ({ page }) => {
  const dialog = await choose(page, 'v1:rows=BBCA;%3Cb%3E%26;UNVR', /^WordPress/);
  const alt = /^Partitions of notifications: 8\. Chart: .* of 3 keys/;
  await expect(dialog.getByRole('img', { name: alt })).toBeVisible();
  await expect(dialog.getByText('To edit the figure later')).toBeHidden();
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Download PNG' }).click();
  const png = readFileSync(await (await download).path());
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1300, 920]);
  // An empty image of that size has a third of this.
  expect(png.length).toBeGreaterThan(60_000);
  await expect(dialog.getByRole('textbox', { name: 'Embed code' })).toHaveValue(
    /^<img src="copartition-mapping-\w{6}\.png" alt="Partitions of/,
  );
  await dialog.getByRole('button', { name: 'Copy alt text' }).click();
  await expect(dialog.getByRole('textbox', { name: 'Embed code' })).toHaveValue(alt);
  await axe(page);
});

test("an image shows the page's scenario, whatever the hidden rows of the form have", async ({ page }) => {
  const dialog = await choose(page, 'v1:topics=1&a=12&rows=&rate=9000&capacity=1400&members=5&panel=lag', /^WordPress/);
  const click = (name) => dialog.getByRole('button', { name }).click();
  const image = dialog.locator('.embed-image img');
  const alt = await image.getAttribute('alt');
  for (const edit of [
    () => dialog.getByRole('radio', { name: /^Rate/ }).check(),
    () => dialog.getByRole('textbox', { name: 'Values' }).fill('3000, 4000'),
    () => dialog.getByRole('textbox', { name: 'Values' }).fill('3000, x'),
    () => click('Playground'),
  ]) {
    await click(/^HTML/);
    await edit();
    await click(/^WordPress/);
    await click('Copy alt text');
    await expect(dialog.getByRole('textbox', { name: 'Embed code' })).toHaveValue(alt);
    await expect(dialog.getByLabel('Title')).toBeVisible();
  }
});

test('MDX gets the snippet as one expression', async ({ page }) => {
  const dialog = await choose(page, '', /^MDX/);
  await expect(dialog.getByText('To edit the figure later')).toBeVisible();
  await dialog.getByRole('button', { name: 'Copy MDX' }).click();
  await expect(dialog.getByRole('textbox', { name: 'Embed code' })).toHaveValue(
    /^\{\(.*"<div .*<co-partition link=.*cp-card.*"\)\}\n$/,
  );
});
