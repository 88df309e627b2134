// Pasted samples get the verdict that the CLI gives for the same files. The kinds of fault are tested natively.

import { readFileSync } from 'node:fs';

import { act, expect, open, panel, sentence, test } from './support.mjs';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

async function paste(page, name) {
  const text = readFileSync(new URL(`../fixtures/observed/samples/${name}.txt`, import.meta.url), 'utf8');
  await page.evaluate((value) => navigator.clipboard.writeText(value), text);
  await page.keyboard.press('ControlOrMeta+V');
}

for (const [first, second, width] of [
  ['orders', 'join-judges-1', 1280],
  ['join-judges-1', 'orders', 390],
]) {
  test(`a changed producer breaks the join if ${first} is pasted first`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    await open(page, 'v1:origin=own&join=keyed&assumed=a,b,a.client,b.client', false);
    await paste(page, first);
    await expect(page.locator('.producer section')).toBeVisible();
    await paste(page, second);
    await act(page, 'assign').last().click();
    await expect(sentence(page)).toContainText('changed from murmur2 (as in Java) to crc32 (as in librdkafka)');
    await expect(page.getByText('A join misses 53 of 60 keys').first()).toBeVisible();
    await panel(page, 'mapping');
    const { answer, verdict } = await page.locator('co-partition').evaluate(({ report }) => report);
    expect([answer.tone, verdict.id]).toEqual(['off', 'hash-differs']);
  });
}
