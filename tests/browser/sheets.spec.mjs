// Workbooks with data on several sheets: the warning, and the selection of a sheet.

import { readFileSync } from 'node:fs';

import { strToU8, unzipSync, zipSync } from 'fflate';

import { axe, expect, open, sentence, sideways, test } from './support.mjs';

const fixture = (name) => readFileSync(new URL(`../fixtures/data/workbooks/${name}`, import.meta.url));
/** The sheets EU and US have 200 keys each, and only US has a hot one. */
const SHEETS = fixture('sheets.xlsx');
const WARNING = 'Only the sheet EU was read. The workbook also has data in US.';

const cell = (text) => `<c t="inlineStr"><is><t>${text}</t></is></c>`;
const row = (line) => `<row>${line.split(',').map(cell).join('')}</row>`;

/** That workbook with other rows, given as lines of CSV, on the sheets that are named. */
function workbook({ EU, US }) {
  const files = unzipSync(SHEETS);
  for (const [place, lines] of [EU, US].entries()) {
    const xml = `<worksheet><sheetData>${lines?.map(row).join('')}</sheetData></worksheet>`;
    if (lines) files[`xl/worksheets/sheet${place + 1}.xml`] = strToU8(xml);
  }
  return Buffer.from(zipSync(files));
}

async function openWorkbook(page, buffer, link = '') {
  await open(page, link, false);
  await page.locator('input[type="file"]').setInputFiles({ name: 'sheets.xlsx', mimeType: '', buffer });
}

const button = (page, name) => page.getByRole('button', { name, exact: true });
const select = (page, name) => page.getByRole('combobox', { name, exact: true });
const warning = (page) => page.getByText(/^Only the sheet/).filter({ visible: true });

for (const width of [390, 1280])
  test(`another sheet with data gets a warning, and can be selected at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    await openWorkbook(page, SHEETS, 'v1:panel=load');
    await expect(warning(page)).toHaveText(WARNING);
    await button(page, 'Select a sheet').click();
    const sheet = select(page, 'Sheet');
    await expect(sheet.getByRole('option')).toHaveText(['EU', 'US']);
    await sheet.focus();
    await page.keyboard.press('ArrowDown');
    await expect(page.getByRole('cell', { name: 'us-0' })).toBeVisible();
    await expect(page.getByRole('heading', { name: 'sheets.xlsx: US' })).toBeVisible();
    await expect(sheet).toBeFocused();
    await expect(sheet).toHaveValue('US');
    expect(await sideways(page)).toBe(0);
    await axe(page);
    await button(page, 'Back to the charts').click();
    await expect(sentence(page)).toContainText('Hot key: us-0');
    await expect(warning(page)).toHaveCount(0);
  });

test('the warning is in Indonesian too', async ({ page }) => {
  await openWorkbook(page, SHEETS, 'v1:lang=id');
  await expect(page.getByText('Hanya sheet EU yang dibaca. Workbook ini juga berisi data di US.')).toBeVisible();
});

test("keeping the sheet ends its warning, and leaves the reader's own", async ({ page }) => {
  await openWorkbook(page, workbook({ EU: ['id,count', '1001.0,9', '1002.0,4', '1003.0,3'] }));
  await expect(button(page, 'Drop the .0')).toBeVisible();
  await page.getByRole('paragraph').filter({ hasText: WARNING }).getByRole('button', { name: 'Keep as is' }).click();
  await expect(warning(page)).toHaveCount(0);
  await expect(button(page, 'Drop the .0')).toBeVisible();
});

test('column choices keep the warning, and do not carry over to another sheet', async ({ page }) => {
  await openWorkbook(page, workbook({ EU: ['tenant,region,count', 'a,north,9', 'b,south,4', 'c,south,3'] }));
  await button(page, 'Select a sheet').click();
  await select(page, 'Role of region').selectOption('key');
  await expect(page.getByText('Columns kept for the link: region, count.')).toBeVisible();
  await select(page, 'Role of tenant').selectOption('extra');
  await expect(page.getByText('Columns kept for the link: tenant, region, count.')).toBeVisible();
  await button(page, 'Back to the charts').click();
  await button(page, 'Select a sheet').click();
  await select(page, 'Sheet').selectOption('US');
  await expect(select(page, 'Role of count')).toHaveValue('weight');
  await expect(select(page, 'Role of tenant')).toHaveValue('key');
  await expect
    .poll(() => page.locator('co-partition').evaluate(({ report }) => report))
    .toMatchObject({ issues: [], settings: { columns: ['tenant'], a: { key: ['tenant'] } }, keys: { distinct: 200 } });
});

test('a first sheet without rows still leads to the others', async ({ page }) => {
  await openWorkbook(page, workbook({ EU: ['key,count'] }), 'v1:origin=own&topics=1&rows=');
  await expect(warning(page)).toHaveText(WARNING);
  await button(page, 'Select a sheet').click();
  await select(page, 'Sheet').selectOption('US');
  await button(page, 'Back to the charts').click();
  await expect(sentence(page)).toContainText('us-0');
});

test('a first sheet that is not recognised offers the others', async ({ page }) => {
  const prose = [
    'This workbook lists the tenants of each region, with the records that they sent last week.',
    'Please ask the platform team before you change it, since the capacity plan depends on it.',
    'The numbers come from the billing system, and they are updated on every Monday morning.',
  ];
  await openWorkbook(page, workbook({ EU: prose }), 'v1:panel=load');
  await expect(page.getByRole('heading', { name: 'This text was not read as keys.' })).toBeVisible();
  await expect(warning(page)).toHaveText(WARNING);
  await button(page, 'Read US').click();
  await expect(sentence(page)).toContainText('Hot key: us-0');
});

test('a first sheet with a Redis command gets the warning too', async ({ page }) => {
  await openWorkbook(page, workbook({ EU: ['MGET user:17:cart user:17:profile'], US: ['maple', 'birch'] }));
  await expect(sentence(page)).toContainText('CROSSSLOT');
  await button(page, 'Select a sheet').click();
  await select(page, 'Sheet').selectOption('US');
  await expect(page.getByRole('cell', { name: 'maple' })).toBeVisible();
});

test('an empty sheet gets no warning and no selector', async ({ page }) => {
  await openWorkbook(page, workbook({ US: [] }));
  await button(page, 'sheets.xlsx: EU').click();
  await expect(page.getByRole('cell', { name: 'eu-0' })).toBeVisible();
  await expect(select(page, 'Sheet')).toHaveCount(0);
  await expect(page.getByText(/^Only the sheet/)).toHaveCount(0);
});
