// An export is what the screen shows, also in a preview.

import { readFile } from 'node:fs/promises';

import { act, axe, closeMenu, expect, menu, open, test } from './support.mjs';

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

/** Imports more keys than a link holds. */
async function importManyKeys(page) {
  const rows = Array.from({ length: 30_000 }, (_, n) => `${(n * 2654435761).toString(36)}-${n},${(n % 90) + 10}\n`);
  const buffer = Buffer.from(`key,count\n${rows.join('')}`);
  await page.locator('input[type="file"]').setInputFiles({ name: 'keys.csv', mimeType: 'text/csv', buffer });
  await expect(page.locator('co-partition')).toHaveJSProperty('report.linkComplete', false);
}

async function embedInPreview(page) {
  await page.getByRole('button', { name: 'Preview', exact: true }).click();
  await menu(page, 'share');
  await act(page, 'embed').click();
  await expect(page.getByRole('dialog')).toContainText('You are previewing a fix');
}

for (const [choice, headline] of [
  ['Apply the fix', /All [\d,]+ keys/],
  ['Leave it out', /Only 1 of 10 keys|join misses 74.8% of the traffic/],
]) {
  test(`after "${choice}", the page, the snippet and the image agree`, async ({ page }) => {
    await open(page, '', false);
    await embedInPreview(page);
    await page.getByRole('button', { name: choice }).click();
    const matches = choice === 'Apply the fix' ? '10 of 10' : '1 of 10';
    await expect(page.locator('.embed-preview .result')).toContainText(matches);
    await expect(page.locator('.says')).toContainText(headline);
    expect(await copied(page, 'copy-element')).toMatch(new RegExp(`aria-description="${matches}[^"]*" checked`));
    await page.locator('.embed-options button[data-value="images"]').click();
    expect(await copied(page, 'copy-alt')).toContain(matches);
  });

  test(`after "${choice}" with many keys, the snippet and the PNG agree with the page`, async ({ page }) => {
    await open(page, '', false);
    await importManyKeys(page);
    await page.getByRole('tab', { name: 'Mapping' }).click();
    await embedInPreview(page);
    await page.getByRole('button', { name: choice }).click();
    expect(await copied(page, 'copy-element')).toMatch(headline);
    await page.locator('.embed-options button[data-value="images"]').click();
    const image = await saved(page, 'save-image');
    await page.getByRole('button', { name: 'Close' }).click();
    await expect(page.locator('.says')).toContainText(headline);
    await menu(page, 'share');
    expect(image === (await saved(page, 'save-png')), 'the PNG is that of the page').toBe(true);
  });
}

test('closing the question keeps the preview', async ({ page }) => {
  await open(page, '', false);
  await embedInPreview(page);
  await axe(page, 'co-partition');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(act(page, 'apply')).toBeVisible();
});

test("the table in the snippet of a large file has spaced columns, also under a site's reset", async ({ page }) => {
  await open(page, '', false);
  await importManyKeys(page);
  await menu(page, 'share');
  await act(page, 'embed').click();
  const snippet = await copied(page, 'copy-element');
  await page.goto('about:blank');
  await page.setContent(`<style>* { padding: 0 } table { border-collapse: collapse }</style>${snippet}`);
  const gaps = await page.locator('tr > * + *').evaluateAll((cells) => {
    const textOf = (cell) => {
      const range = new Range();
      range.selectNodeContents(cell);
      return range.getBoundingClientRect();
    };
    const pairs = cells.map((cell) => [textOf(cell.previousElementSibling), textOf(cell)]);
    return pairs.filter((pair) => pair.every(({ width }) => width > 0)).map(([left, right]) => right.left - left.right);
  });
  expect(gaps.length).toBeGreaterThan(10);
  expect(Math.min(...gaps)).toBeGreaterThan(10);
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
