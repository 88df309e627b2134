// The essay, and with it compact figures and the elements that bind prose to them.

import { axe, expect, settled, sideways, test } from './support.mjs';

const heights = (page) => page.locator('main > co-partition').evaluateAll((all) => all.map((one) => one.offsetHeight));
const values = (page) => page.locator('co-partition-value').allTextContents();

/** Scrolls to every figure, since each loads only near the screen. */
async function readThrough(page) {
  for (const figure of await page.locator('main > co-partition').all()) {
    await figure.scrollIntoViewIfNeeded();
    await expect(figure.locator('.frame')).toBeVisible();
  }
  await settled(page);
}

for (const [name, width, colorScheme, tag] of [
  ['index', 390, 'light', []],
  ['id', 1280, 'dark', '@full'],
  ['id', 390, 'dark', '@full'],
  ['index', 1280, 'light', '@full'],
])
  test(
    `${name}.html at ${width} px, ${colorScheme}: the prose is true and nothing moves`,
    { tag },
    async ({ page }) => {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      const engines = [];
      page.on('request', (request) => request.url().endsWith('.wasm') && engines.push(request.url()));
      const source = await (await page.goto(`/essay/${name}.html`)).text();
      const reserved = await heights(page);
      await readThrough(page);
      const written = [...source.matchAll(/>([^<]*)<\/co-partition-value>/g)].map(([, text]) => text);
      expect(await values(page)).toEqual(written);
      expect(await heights(page)).toEqual(reserved);
      expect(reserved.filter((height) => height > 420)).toHaveLength(3);
      expect(Math.max(...reserved)).toBeLessThanOrEqual(600);
      expect([await sideways(page), engines.length]).toEqual([0, 1]);
      await axe(page);
      for (const button of await page.locator('co-partition-set').all()) await button.click();
      await settled(page);
      expect(await heights(page)).toEqual(reserved);
    },
  );

test('a button in the prose sets the figure, and a value follows its controls', async ({ page }) => {
  await page.goto('/essay/index.html');
  const value = page.locator('co-partition-value[for="topics"]').first();
  await page.getByRole('button', { name: 'Give both topics 6 partitions' }).press('Enter');
  await expect(value).toHaveText('10 of 10');
  await page.locator('#topics input[data-field="b"]').fill('7');
  await expect(value).toHaveText('2 of 10');
});

test('a wrong id, field or path is named in the console', async ({ page, problems }) => {
  const body = `<!doctype html><html lang="en"><title>Post</title><script type="module" src="./co-partition-define.js"></script>
    <co-partition id="f" compact controls="a bee"></co-partition>
    <co-partition-set for="g" fields="b=6">a</co-partition-set> <co-partition-set for="f" fields="bee=6">b</co-partition-set>
    <co-partition-value for="f" path="no.such">kept</co-partition-value>`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/post.html');
  await expect.poll(() => problems.length).toBe(4);
  const logged = problems.splice(0).join('\n');
  for (const part of ['cannot show bee', 'has the id "g"', '"bee" is not a link field', 'at the path "no.such"'])
    expect(logged).toContain(part);
  await expect(page.locator('co-partition-value')).toHaveText('kept');
});

test('an iframe takes compact and a list of controls', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto('/embed.html?compact&controls=tags#v1:panel=redis');
  await expect(page.locator('[data-control]')).toHaveCount(1);
  expect((await page.locator('co-partition').boundingBox()).height).toBe(420);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the essay has its pictures, and its buttons and values are text', async ({ page }) => {
    await page.goto('/essay/index.html');
    await expect(page.getByRole('img')).toHaveCount(8);
    await expect(page.getByRole('button')).toHaveCount(0);
    await expect(page.locator('main')).toContainText('that holds for 1 of 10 keys');
  });
});
