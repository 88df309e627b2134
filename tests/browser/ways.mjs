// The ways in which data is imported into the full page.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import { strToU8, unzipSync, zipSync } from 'fflate';

import { act, field, paste, settled } from './support.mjs';

export const lines = (items) => `${items.join('\n')}\n`;
/** Keys that no other text contains. */
export const marksOf = (random) => Array.from({ length: 300 }, (_, n) => `qzx${1000 + n * 29 + random.below(29)}`);

function workbook(rows) {
  const files = unzipSync(readFileSync('tests/fixtures/data/workbooks/orders.xlsx'));
  const cells = (row) => row.map((text) => `<c t="inlineStr"><is><t>${text}</t></is></c>`).join('');
  const data = rows.map((row) => `<row>${cells(row)}</row>`).join('');
  const sheet = strToU8(`<worksheet><sheetData>${data}</sheetData></worksheet>`);
  return Buffer.from(zipSync({ ...files, 'xl/worksheets/sheet1.xml': sheet, 'xl/worksheets/sheet2.xml': sheet }));
}

export const table = (marks) => [['customer', 'count'], ...marks.map((mark, n) => [mark, Math.ceil(3000 / (n + 1))])];
export const openFile = (page, name, content) =>
  page.locator('.entry input[type="file"]').setInputFiles({ name, mimeType: '', buffer: Buffer.from(content) });

export async function pasteInto(page, target, text) {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate((text) => navigator.clipboard.writeText(text), text);
  await target.click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+v');
}

/** Each gets the full page with the example, and 300 marks. */
export const WAYS = {
  'a CSV': (page, marks) => openFile(page, 'keys.csv', lines(table(marks))),
  'a CSV with three id columns': (page, marks) => {
    const row = (_, n) => [`order-${70_000 + n}`, marks[(n * n) % 211], `shop-${n % 5 ? n % 40 : 7}`];
    return openFile(
      page,
      'orders.csv',
      lines([['order_id', 'customer_id', 'shop_id'], ...Array.from({ length: 1200 }, row)]),
    );
  },
  'a CSV with rejected rows': (page, marks) =>
    openFile(page, 'keys.csv', lines([...table(marks), ['torn'], ['uncounted', 'many']])),
  'a workbook': (page, marks) => openFile(page, 'keys.xlsx', workbook(table(marks))),
  'a file of five keys': (page, marks) => openFile(page, 'keys.txt', lines(marks.slice(0, 5))),
  'a file that is too large for a link': (page, marks) =>
    openFile(page, 'keys.txt', lines(Array.from({ length: 20_000 }, (_, n) => `${marks[n % 300]}-${n}`))),
  'a scan': (page, marks) => paste(page, lines(marks.flatMap((id) => [`user:${id}:cart`, `user:${id}:profile`]))),
  'a kcat export': (page, marks) =>
    paste(page, lines(marks.map((key, n) => JSON.stringify({ topic: 'orders', partition: n % 6, offset: n, key })))),
  'a recording': (page, marks) =>
    paste(
      page,
      lines(marks.map((id, n) => `1700000000.000${100 + n} [0 192.0.2.1:1] "RENAME" "draft:${id}" "post:${id}"`)),
    ),
  'a command': (page, [id]) => paste(page, `MGET user:${id} cart:${id}`),
  async 'a command in the input'(page, [id]) {
    await pasteInto(page, field(page, 'add'), `MGET user:${id} cart:${id}`);
    await page.keyboard.press('Enter');
  },
  async 'a command in its own field'(page, [id]) {
    await page.getByRole('tab', { name: 'Redis' }).click();
    await pasteInto(page, page.locator('[data-field="redis.command"]'), `MGET user:${id} cart:${id}`);
  },
  'cluster output': (page, marks) =>
    paste(
      page,
      lines([
        '-------- summary -------\n\nSampled 2453 keys in the keyspace!',
        ...marks.slice(0, 16).map((id, n) => `hot key found with counter: ${200 - n * 12}\tkeyname: "session:${id}"`),
      ]),
    ),
  'a long paste': (page, marks) => paste(page, lines(marks)),
  async 'a long paste among typed keys'(page, marks) {
    await field(page, 'add').pressSequentially('maple\n');
    await act(page, 'edit').click();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.evaluate((text) => navigator.clipboard.writeText(text), lines(marks.slice(0, 60)));
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.press('ControlOrMeta+v');
    await settled(page);
    await act(page, 'edit').click();
  },
  async 'a page from `open --to`'(page, marks, info) {
    mkdirSync(info.outputDir, { recursive: true });
    const [keys, saved] = ['keys.csv', 'page.html'].map((name) => info.outputPath(name));
    writeFileSync(keys, lines(table(marks)));
    const args = ['open', keys, '--a', '6', '--b', '8', '--page', 'dist/copartition.html', '--to', saved];
    execFileSync('target/debug/copartition', args, { stdio: 'pipe' });
    await page.goto(pathToFileURL(saved).href);
  },
};
