// An export is what the screen shows, also in a preview.

import { readFile } from 'node:fs/promises';

import { act, closeMenu, expect, menu, open, test } from './support.mjs';

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), act(page, name).click()]);
  return readFile(await download.path(), 'utf8');
}

async function copied(page, name) {
  await page.evaluate(() => {
    window.copied = null;
    navigator.clipboard.write = async ([item]) => (window.copied = await (await item.getType('text/plain')).text());
  });
  await act(page, name).click();
  await expect.poll(() => page.evaluate(() => window.copied)).not.toBeNull();
  return page.evaluate(() => window.copied);
}

async function exports(page) {
  await menu(page, 'share');
  const svg = await saved(page, 'save-svg');
  const found = {
    title: /<title>(.*)<\/title>/.exec(svg)[1],
    chart: svg.slice(svg.indexOf('<g transform')),
    csv: await saved(page, 'save-csv'),
    markdown: await copied(page, 'copy-markdown'),
    link: await copied(page, 'copy-link'),
  };
  await closeMenu(page);
  return found;
}

test('images, CSV and Markdown have the side of a preview that is shown, and the link has neither', async ({
  page,
}) => {
  await open(page, '', false);
  const plain = await exports(page);
  await page.getByRole('button', { name: 'Preview', exact: true }).click();
  const after = await exports(page);
  expect(after.title).toBe('With this fix, all 10 keys would match.');
  expect(after.chart).not.toBe(plain.chart);
  expect([after.csv.match(/,yes,/g).length, plain.csv.match(/,yes,/g).length]).toEqual([10, 1]);
  expect(after.markdown).toMatch(/^\*\*With this fix.*market-updates: 8 partitions.*\*\*Fix: Repartition/s);
  expect(after.markdown).not.toContain('| no |');
  expect(after.link).toBe(plain.link);

  await page.getByRole('button', { name: 'Before 1 of 10' }).click();
  const before = await exports(page);
  expect([before.title, before.csv, before.markdown]).toEqual([plain.title, plain.csv, plain.markdown]);
});

for (const link of ['v1:', 'v1:topics=1&panel=load', 'v1:panel=redis', 'v1:panel=consumers'])
  test(`an image of ${link} has the legend of the screen`, { tag: link === 'v1:' ? [] : '@full' }, async ({ page }) => {
    await open(page, link, false);
    const entries = await page.locator('.legend li:has(.swatch path)').allTextContents();
    const symbols = await page
      .locator('.legend .swatch path')
      .evaluateAll((all) => all.map((path) => path.getAttribute('d')));
    await menu(page, 'share');
    const svg = await saved(page, 'save-svg');
    expect(entries.length).toBeGreaterThan(0);
    for (const text of entries) expect(svg).toContain(`>${text}</text>`);
    for (const d of symbols) expect(svg).toContain(` d="${d}"`);
  });

test('the Markdown of a plan has its rates, and the fix that works', async ({ page }) => {
  const group = 'patterns=s-<1..2000>&change=24&rate=14000&capacity=2000&members=6';
  await open(page, `v1:origin=own&topics=1&a=12&${group}&panel=plan`, false);
  await menu(page, 'share');
  const markdown = await copied(page, 'copy-markdown');
  expect(markdown).toMatch(/overloaded.*Rate: 14,000 records\/s\. Capacity: 2,000.*\*\*Fix: Run 12 consumers/s);
  expect(markdown).not.toContain('--alter');
});
