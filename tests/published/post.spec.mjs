// What a post costs a reader who never needs the engine.

import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

import { expect, test } from '../browser/support.mjs';
import { serve } from '../hosts/server.mjs';
import { copyFigures, postOf } from '../post.mjs';

const size = (content) => gzipSync(content, { level: 9 }).length;

test('a post loads less than 7 KB of our files, and has at most 55 KB of markup', async ({ page, baseURL }) => {
  const markup = postOf(await copyFigures(page, baseURL));
  const blog = await serve('dist/site', { page: markup });
  const paths = [];
  await page.goto('about:blank');
  page.on('request', (request) => paths.push(new URL(request.url()).pathname));
  await page.goto(`${blog.address}/page.html`);
  await expect(page.locator('.cp-row [type="text"]')).toHaveCount(4);
  const values = await page.getByRole('radio').all();
  expect(values.length).toBeGreaterThan(10);
  for (const value of values) {
    // The pointer moves only to the value, so it crosses no key field.
    await value.scrollIntoViewIfNeeded();
    await value.check();
  }
  await page.keyboard.press('End');
  await page.waitForLoadState('networkidle');
  expect(paths).toEqual(['/page.html', '/co-partition-lazy.js']);
  const sizes = [size(readFileSync('dist/site/co-partition-lazy.js')), size(markup)];
  console.log(`The loader has ${sizes[0]} bytes, and the markup ${sizes[1]}.`);
  expect(sizes[0]).toBeLessThan(7000);
  expect(sizes[1]).toBeLessThanOrEqual(55_000);
  await blog.close();
});
