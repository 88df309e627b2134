// What a phone shows without scrolling: the headline, the whole chart and one line of the fix.

import { axe, expect, field, menu, open, panel, paste, settled, sideways, test } from './support.mjs';

const [WIDTH, HEIGHT] = [390, 664];
const PANELS = ['mapping', 'alignment', 'load', 'redis'];
const NEW = 'origin=own&topics=1&rows=&assumed=a,a.client,members,masters';

const lines = (length, line) => Array.from({ length }, (_, index) => line(index + 1)).join('\n');
const TENANTS = `key,count\n${lines(5000, (n) => `tenant-${String(n).padStart(4, '0')},${Math.ceil(100_000 / n ** 0.8)}`)}`;
const MERCHANTS = lines(25, (n) => `merchant-${n}-north-harbour-eu-west-1-prod,${Math.ceil(9000 / n ** 1.2)}`);
const SCAN = lines(
  1600,
  (n) => `org:${100 + (n % 7)}:user:${5000 + (n >> 2)}:${['cart', 'profile', 'likes', 'seen'][n % 4]}`,
);

test.use({ viewport: { width: WIDTH, height: HEIGHT } });

async function give(page, name, text) {
  await page.locator('input[type="file"]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  await expect(page.getByRole('button', { name, exact: true })).toBeVisible();
  await settled(page);
}

async function edit(page, fields) {
  await page.locator('co-partition').evaluate((element, fields) => {
    for (const [name, text] of Object.entries(fields)) element.edit(name, text);
  }, fields);
  await settled(page);
}

/** Checks the open panel, and returns the top of its first stepper. */
async function fits(page, name) {
  await settled(page);
  const boxes = await page.locator('.stage').evaluate((stage) => {
    scrollTo(0, 0);
    const box = (selector) =>
      [...stage.querySelectorAll(selector)]
        .find((one) => one.checkVisibility())
        ?.getBoundingClientRect()
        .toJSON();
    const selectors = {
      says: '.says',
      stepper: '.stepper',
      chart: '.main-chart canvas',
      fix: '.fix',
      text: '.fix p',
    };
    return Object.fromEntries(Object.entries(selectors).map(([part, selector]) => [part, box(selector)]));
  });
  const { says, stepper, chart, fix, text } = boxes;
  expect.soft(says.bottom, `${name}: headline`).toBeLessThanOrEqual(stepper.top);
  expect.soft(chart.height, `${name}: chart height`).toBeGreaterThanOrEqual(300);
  expect.soft(chart.bottom, `${name}: whole chart`).toBeLessThanOrEqual(fix?.top ?? HEIGHT);
  if (fix) {
    expect.soft(fix.bottom, `${name}: fix`).toBeLessThanOrEqual(HEIGHT);
    expect.soft(text.height, `${name}: at most two lines`).toBeLessThanOrEqual(36);
  }
  expect.soft(await sideways(page), name).toBe(0);
  return stepper.top;
}

/** Checks each panel, and returns the top of the steppers in the Kafka panels. */
async function allFit(page, panels = PANELS) {
  const tops = [];
  for (const id of panels) {
    await panel(page, id);
    const top = await fits(page, id);
    if (id !== 'redis') tops.push(top);
  }
  return tops;
}

/** Gives the assumed values one after another. No headline on the way moves the steppers. */
async function fitsWhileConfirming(page, counts) {
  const tops = await allFit(page, ['mapping', 'load', 'redis']);
  for (const fields of [{ topics: '2', join: 'keyed' }, counts, { 'a.client': 'java', 'b.client': 'java' }]) {
    await edit(page, fields);
    tops.push(...(await allFit(page, PANELS.slice(0, 3))));
  }
  expect(tops).toEqual(tops.map(() => tops[0]));
}

test('a file is one link, its assumptions are said once, and Share warns of the link', async ({ page }) => {
  await open(page, '', false);
  await give(page, 'tenants.csv', TENANTS);
  await allFit(page, ['load', 'mapping']);
  await expect(page.locator('.source')).toContainText('5,000 keys');
  await expect(page.locator('.under-chart')).toContainText('Assumed: 6 vs 8 partitions, the Java client');
  // Screen readers, which do not get the dashes, also hear it in the client's button.
  const client = page.getByRole('button', { name: /Java ?, assumed/ }).first();
  const [all, unseen] = [await page.locator('.stage').innerText(), await client.locator('i').innerText()];
  expect(all.replaceAll(unseen, '').match(/assum/gi)).toHaveLength(1);
  await expect(field(page, 'a')).toHaveAccessibleDescription(/^Assumed/);
  await expect(page.locator('.topic-bar .stepper').first()).toHaveAttribute('data-unit', 'partitions');
  await axe(page);

  await expect(page.locator('.stage')).not.toContainText('The link does not include');
  const share = await menu(page, 'share');
  await expect(share.getByText('The link does not include the keys')).toBeInViewport();
  await expect(share.getByRole('button', { name: 'Copy link' })).toHaveAccessibleDescription(/not include the keys/);
  await page.keyboard.press('Escape');

  const link = page.getByRole('button', { name: 'tenants.csv' });
  await link.click();
  await expect(page.getByLabel('Role of count')).toHaveValue('weight');
  await page.keyboard.press('Escape');
  await expect(link).toBeFocused();
});

test('the why strip is on the first screen only if it fits below a chart of 300 px', async ({ page }) => {
  await open(page, '', false);
  const [why, fix] = [page.getByRole('group', { name: 'Why' }), page.locator('.fix')];
  const gap = async () => (await fix.boundingBox()).y - (await why.boundingBox()).y;
  for (const height of [HEIGHT, 690]) {
    await page.setViewportSize({ width: WIDTH, height });
    await expect.poll(gap).toBeLessThanOrEqual(0);
  }
  await page.setViewportSize({ width: WIDTH, height: 700 });
  await expect.poll(gap).toBeGreaterThanOrEqual((await why.boundingBox()).height);
});

for (const lang of ['en', 'id']) {
  test(`25 long weighted keys fit in ${lang}, with both clients and whole touch targets`, async ({ page }) => {
    await open(page, `v1:lang=${lang}`, false);
    await paste(page, lang === 'en' ? MERCHANTS : `key,count\n${MERCHANTS}`);
    await expect(page.locator('.topic-producer')).toHaveText([/^Java/, /^Java/]);
    for (const [selector, least] of Object.entries({ '.step': 44, '.topic-producer': 24 }))
      for (const target of await page.locator(`.topic-bar ${selector}`).all()) {
        await expect(target).toBeInViewport({ ratio: 1 });
        const { width, height } = await target.boundingBox();
        // A stepper's border is a part of its target.
        expect(Math.min(width, height + 2), selector).toBeGreaterThanOrEqual(least);
      }
    expect(new Set(await allFit(page)).size).toBe(1);
    await page.getByRole('switch').click();
    await fits(page, 'redis with tags');
  });

  test(`the example fits in ${lang}`, { tag: '@full' }, async ({ page }) => {
    await open(page, `v1:lang=${lang}`, false);
    expect(new Set(await allFit(page)).size).toBe(1);
  });

  test(`five typed keys fit in ${lang}`, { tag: '@full' }, async ({ page }) => {
    await open(page, `v1:${NEW}&lang=${lang}`, false);
    for (const key of ['maple', 'birch', 'cedar', 'willow', 'aspen']) {
      await field(page, 'add').fill(key);
      await page.keyboard.press('Enter');
      await settled(page);
    }
    await fitsWhileConfirming(page, { a: '6', b: '8' });
  });

  test(`files of thousands of keys fit in ${lang}`, { tag: '@full' }, async ({ page }) => {
    await open(page, `v1:lang=${lang}`, false);
    await give(page, 'tenants.csv', TENANTS);
    await fitsWhileConfirming(page, { a: '48', b: '64' });
    await open(page, `v1:lang=${lang}`, false);
    await give(page, 'scan.txt', SCAN);
    await allFit(page, ['redis']);
    await edit(page, { masters: '3' });
    await fits(page, 'redis with given masters');
  });
}

test('further controls follow the chart, and return on a wide screen', { tag: '@full' }, async ({ page }) => {
  await open(page, 'v1:panel=redis', false);
  const top = async (locator) => (await locator.boundingBox()).y;
  const [chart, command] = [page.locator('.main-chart canvas'), page.locator('textarea[data-field="redis.command"]')];
  expect(await top(command)).toBeGreaterThan(await top(chart));
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect.poll(async () => (await top(command)) < (await top(chart))).toBe(true);
  await panel(page, 'mapping');
  await expect(page.locator('.charts .companion')).toHaveCount(3);
});

test('the key families follow the chart, and precede it on a wide screen', async ({ page }) => {
  const rows = Array.from({ length: 20 }, (_, n) => `cart:${100 + n};user:${100 + n}`).join(';');
  await open(page, `v1:origin=own&topics=1&panel=redis&rows=${rows}`, false);
  await fits(page, 'redis');
  const top = async (locator) => (await locator.boundingBox()).y;
  const [chart, table] = [page.locator('.main-chart canvas'), page.getByRole('table', { name: 'Key families' })];
  expect(await top(table)).toBeGreaterThan(await top(chart));
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect.poll(async () => (await top(table)) < (await top(chart))).toBe(true);
});

test('a file that cannot be read says so on the start screen', { tag: '@full' }, async ({ page }) => {
  await open(page, `v1:${NEW}`, false);
  await page.locator('input[type="file"]').setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer: Buffer.of() });
  await expect(page.getByRole('group', { name: 'File: a.csv' })).toContainText('The file is empty');
  await page.getByRole('button', { name: 'Dismiss' }).click();
  await expect(page.getByText('The file is empty')).toHaveCount(0);
});
