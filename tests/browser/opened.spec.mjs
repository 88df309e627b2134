// The offline page that `open` and `inspect --open` write. It needs the CLI of the native tests, and dist.

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import { expect, menu, open, panel, sentence, test } from './support.mjs';

const cli = (args, input) =>
  execFileSync('target/debug/copartition', [...args, '--lang', 'en'], { input, encoding: 'utf8', stdio: 'pipe' });

test('the page says what the terminal said, and keeps samples that do not fit in a link', async ({ page }, info) => {
  mkdirSync(info.outputDir, { recursive: true });
  const files = [0, 1].map((shift) => {
    const file = info.outputPath(`${shift}.csv`);
    const rows = Array.from({ length: 9000 }, (_, id) => `customer-${id},${((id % 11) + shift) % 6}\n`);
    writeFileSync(file, `key,partition\n${rows.join('')}`);
    return file;
  });
  const args = [...files, '--a', '6', '--b', '6', 'panel=producer'];
  const [headline] = cli(args).split('\n');
  expect(headline).toContain('not co-partitioned');
  cli(['open', ...args, '--page', 'dist/copartition.html', '--to', info.outputPath('page.html')]);

  await page.goto(pathToFileURL(info.outputPath('page.html')).href);
  await expect(sentence(page)).toContainText(headline);
  for (const id of ['load', 'mapping', 'producer']) await panel(page, id);
  await expect(sentence(page)).toContainText(headline);
  const { linkComplete, issues, evidence } = await page.locator('co-partition').evaluate(({ report }) => report);
  expect([linkComplete, issues, evidence.join.apart]).toEqual([false, [], 9000]);
});

test('Share says when the link holds sampled keys', async ({ page }) => {
  await open(page, 'v1:origin=own&b.seen=maple+1', false);
  await expect(await menu(page, 'share')).toContainText('contain sampled keys');
});

test('the findings and the address of inspect are in the page, and Share names the address', async ({ page }) => {
  const facts = 'source+offsets;end+orders+900,9000,950;address+kafka-1:9093;inspect+bytes%20orders+2,4100000';
  await open(page, `v1:origin=own&topics=1&observed.add=${facts}`, false);
  await expect(sentence(page)).toContainText('orders: By bytes, partition 2 has about 4.10× the mean');
  await expect(page.locator('co-partition')).toContainText('kcat -b kafka-1:9093');
  await expect(page.locator('co-partition')).not.toContainText('localhost:9092');
  await expect(await menu(page, 'share')).toContainText('cluster addresses');
});
