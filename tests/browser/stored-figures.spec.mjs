// Figure files and playgrounds as the embed dialog of the release in their name wrote them. They are input, and are never generated again.

import { readFileSync } from 'node:fs';

import { act, expect, menu, open, test } from './support.mjs';

test.use({ deviceScaleFactor: 1, viewport: { width: 1000, height: 900 } });

const stored = (name) => readFileSync(new URL(`../fixtures/figures/${name}`, import.meta.url));

const PLAYGROUNDS = ['beba79d2-playground.html', 'c682689c-playground.html'];
const TITLE = 'Six & nine <partitions>';
const ROWS = Object.entries({ oak: 5, elm: 3, 東京: 1, 'a&b': 1 }).map(([key, weight]) => ({ key, weight }));
/** The scenario of every file with typed keys. */
const SCENARIO = {
  issues: [],
  settings: { a: { name: 'my-topic', partitions: 6 }, b: { name: 'topic-2', partitions: 9 }, join: 'keyed' },
  keys: { rows: ROWS },
  alignment: { keysTogether: 1 },
};

const reportOf = (figure) => expect.poll(() => figure.evaluate((element) => element.report ?? {}));
const pressed = (dialog, name) => dialog.getByRole('button', { name, pressed: true });

const openFile = (page, name, buffer) =>
  page.locator('input[type="file"]').setInputFiles({ name, mimeType: 'text/plain', buffer });

/** Opens a stored file in the page, checks its scenario, and returns the embed dialog. */
async function reopen(page, name) {
  await open(page, '', false);
  await openFile(page, name, stored(name));
  await reportOf(page.locator('co-partition')).toMatchObject(SCENARIO);
  await menu(page, 'share');
  await act(page, 'embed').click();
  return page.getByRole('dialog');
}

for (const { name, place, hasKeyField = false, loadsOnApproach } of [
  { name: 'beba79d2-snippet.html', place: /^HTML/ },
  { name: 'beba79d2-snippet.mdx', place: /^MDX/ },
  { name: 'beba79d2-live.html', place: /^HTML/, hasKeyField: true, loadsOnApproach: false },
  { name: 'beba79d2-approach.html', place: /^HTML/, loadsOnApproach: true },
  { name: 'c682689c-snippet.html', place: /^HTML/ },
])
  test(`the stored ${name} reopens with its scenario and its form`, async ({ page }) => {
    const dialog = await reopen(page, name);
    await expect(pressed(dialog, place)).toBeVisible();
    await expect(pressed(dialog, 'Dark')).toBeVisible();
    await expect(dialog.getByLabel('Title')).toHaveValue(TITLE);
    await expect(dialog.getByRole('textbox', { name: 'Values' })).toHaveValue('6, 9, 12');
    await expect(dialog.getByLabel('Readers can type a key')).toBeChecked({ checked: hasKeyField });
    if (loadsOnApproach === undefined) return expect(dialog.getByLabel('Files are at')).toBeHidden();
    await expect(dialog.getByLabel('Files are at')).toHaveValue('/blog/copartition/');
    await expect(dialog.locator('[name="loadsOnApproach"]')).toBeChecked({ checked: loadsOnApproach });
  });

for (const name of PLAYGROUNDS)
  test(`the stored ${name} reopens as a playground`, async ({ page }) => {
    await expect(pressed(await reopen(page, name), 'Playground')).toBeVisible();
  });

test('the stored snippet of imported keys reopens with its settings, and gives its result with the keys', async ({
  page,
}) => {
  const [name, element] = ['c682689c-imported.html', page.locator('co-partition')];
  await open(page, '', false);
  await openFile(page, name, stored(name));
  const { settings } = SCENARIO;
  await reportOf(element).toMatchObject({ issues: [], settings, answer: { id: 'missing-data' } });
  const keys = 'customer_id,count\nacme,900\nglobex,40\ninitech,30\numbrella,20\nhooli,10\n';
  await openFile(page, 'keys.csv', Buffer.from(keys));
  await reportOf(element).toMatchObject({ settings, keys: { distinct: 5 }, alignment: { keysTogether: 2 } });
});

/** Opens a post with only the stored markup. The folder that its script names has the current files. */
async function post(page, name) {
  const body = `<!doctype html><html lang="en"><title>A post</title>${stored(name)}`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html; charset=utf-8', body }));
  await page.route('**/copartition/**', async (route) => {
    const url = route
      .request()
      .url()
      .replace(/(\/blog)?\/copartition\//, '/');
    await route.fulfill({ response: await route.fetch({ url }) });
  });
  await page.goto('/post.html');
  return page.locator('co-partition');
}

for (const name of PLAYGROUNDS)
  test(`the stored ${name} is static until it is used, and goes live with its scenario`, async ({ page }) => {
    const figure = await post(page, name);
    const addPartition = figure.getByRole('button', { name: 'Add a partition to my-topic' });
    await expect(addPartition).toBeVisible();
    await expect(figure.getByText('Only 1 of 4 keys has matching partitions.')).toBeVisible();
    await expect(figure.locator('.cp-charts svg:visible')).toHaveCount(1);
    expect(await page.evaluate(() => Boolean(customElements.get('co-partition'))), 'defined before use').toBe(false);
    await figure.getByRole('button', { name: 'Alignment' }).click();
    await reportOf(figure).toMatchObject({ ...SCENARIO, settings: { ...SCENARIO.settings, panel: 'alignment' } });
    await expect(figure).toHaveJSProperty('controls', 'playground');
    await expect(figure).toHaveCSS('height', '780px');
  });

test("the stored live figure takes the reader's value and key", async ({ page }) => {
  const figure = await post(page, 'beba79d2-live.html');
  await figure.getByRole('radio', { name: '12', exact: true }).check();
  await figure.getByRole('textbox').pressSequentially('BBCA');
  await reportOf(figure).toMatchObject({ settings: { b: { partitions: 12 } }, yours: { key: 'BBCA', a: 0, b: 6 } });
});

test('the stored figure with only its result goes live with its scenario and title', async ({ page }) => {
  const figure = await post(page, 'beba79d2-approach.html');
  await reportOf(figure).toMatchObject(SCENARIO);
  await expect(figure.getByText(TITLE)).toBeVisible();
});

test('the stored snippet is static, and goes live in a post that loads the element', async ({ page }) => {
  const figure = await post(page, 'c682689c-snippet.html');
  await figure.getByRole('radio', { name: '12', exact: true }).check();
  await expect(figure.locator('figure:visible')).toContainText('topic-2 12 partitions');
  await figure.getByRole('radio', { name: '9', exact: true }).check();
  await page.addScriptTag({ type: 'module', url: '/copartition/co-partition-define.js' });
  await reportOf(figure).toMatchObject(SCENARIO);
});

test('the stored snippet of imported keys keeps its chart in a post that loads the element', async ({ page }) => {
  await post(page, 'c682689c-imported.html');
  await page.addScriptTag({ type: 'module', url: '/copartition/co-partition-define.js' });
  await page.waitForFunction(() => customElements.get('co-partition'));
  await expect(page.getByText('2 of 5 keys have matching partitions.')).toBeVisible();
});
