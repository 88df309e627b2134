// The page, its editor and the workshop's server read a lesson file alike.

import { writeFileSync } from 'node:fs';

import { FILES } from '../lesson-files.mjs';
import { runWorkshop } from '../workshop.mjs';
import { expect, test } from './support.mjs';

/** The sentences that the server prints about a file, and whether it would start. */
function serverSays(path) {
  const { status, stdout, stderr } = runWorkshop(path, '--check');
  const lines = status === 0 ? (stdout.match(/(?<=^Warning: +)\S.*/gm) ?? []) : stderr.split('\n').slice(1);
  return { opens: status === 0, sentences: lines.filter(Boolean) };
}

test('each file gets the same verdict and sentences, and a class sees no warning', async ({ page }, info) => {
  test.setTimeout(300_000);
  const path = info.outputPath('talk.json');
  await page.route('**/talk-*.json', (route) => route.fulfill({ path }));
  page.on('dialog', (dialog) => dialog.accept());
  for (const [index, { name, bytes }] of FILES.entries()) {
    writeFileSync(path, bytes);
    const { opens, sentences } = serverSays(path);
    // Each JavaScript engine words a syntax error in its own way.
    if (/not valid JSON/.test(sentences.join())) {
      await page.goto(`/#v1:lesson=talk-${index}.json`);
      await expect(page.locator('.talk'), name).toContainText(/This is not valid JSON: \w/);
      continue;
    }
    await page.goto(`/#v1:lesson=talk-${index}.json`);
    if (opens) await expect(page.locator('.ask h2'), name).toContainText('How many');
    await expect(page.locator('.talk li'), name).toHaveText(opens ? [] : sentences);
    await page.goto('/#v1:lesson=new');
    await page.locator('.compose input[type="file"]').setInputFiles(path);
    // The editor clears its input once it has read the file, which the next case overwrites.
    await expect(page.locator('.compose input[type="file"]')).toHaveValue('');
    if (opens) await expect(page.locator('.warnings li'), name).toHaveText(sentences);
    else await expect(page.locator('.compose > .issue'), name).toHaveText(sentences.join(' '));
  }
});

test('the editor says when a chosen file cannot be read', async ({ page }) => {
  await page.addInitScript(() => (File.prototype.arrayBuffer = () => Promise.reject(new DOMException('gone'))));
  await page.goto('/#v1:lesson=new');
  const file = { name: 'talk.json', mimeType: 'application/json', buffer: Buffer.from('{}') };
  await page.locator('.compose input[type="file"]').setInputFiles(file);
  await expect(page.locator('.compose > .issue')).toHaveText('This lesson cannot be read.');
});
