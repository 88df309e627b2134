// The main job with keys of one's own: type them, step from 8 to 6, and watch three charts. The sentences are tested natively.

import { act, axe, expect, field, menu, open, panel, settled, sheet, sideways, test, verdict } from './support.mjs';

const KEYS = ['maple', 'birch', 'cedar', 'willow', 'aspen'];
const OWN = `v1:origin=own&join=keyed&rows=${KEYS.join(';')}&assumed=a,b,a.client,b.client,members`;
const headline = (page) => page.locator('.says strong');
const names = (page) => page.locator('.keylist .name');
const linkOf = (page) => page.locator('co-partition').evaluate((element) => element.link);
const steppers = (page) =>
  page.locator('.topic-bar .stepper').evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

/** The three charts as data URLs. Each is on screen, and none is blank. */
async function charts(page) {
  await settled(page);
  const canvases = page.locator('canvas').filter({ visible: true });
  await expect(canvases).toHaveCount(3);
  for (const canvas of await canvases.all()) await expect(canvas).toBeInViewport({ ratio: 0.9 });
  const drawn = await canvases.evaluateAll((all) =>
    all.map((canvas) => {
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d');
      copy.drawImage(canvas, 0, 0);
      const pixels = new Uint32Array(copy.getImageData(0, 0, canvas.width, canvas.height).data.buffer);
      return { colours: new Set(pixels).size, url: canvas.toDataURL() };
    }),
  );
  for (const { colours } of drawn) expect(colours).toBeGreaterThan(10);
  return drawn.map(({ url }) => url);
}

const differing = (before, after) => after.filter((chart, index) => chart !== before[index]).length;

async function add(page, key) {
  await page.keyboard.type(key);
  await page.keyboard.press('Enter');
}

const chooseJava = async (page, topic) => (await menu(page, `topic-${topic}`)).locator('[data-common="java"]').click();

for (const [width, height, tag] of [
  [390, 844, '@full'],
  [1280, 800, []],
])
  test(`five typed keys reach the all-clear at ${width} px, and steppers never move`, { tag }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, '', false);
    await charts(page);
    const places = await steppers(page);
    const shows = async (text, tone) => {
      await expect(headline(page)).toContainText(text);
      await expect(verdict(page)).toHaveAttribute('data-tone', tone);
      await charts(page);
      expect(await steppers(page)).toEqual(places);
    };
    await field(page, 'add').click();
    for (const key of KEYS) {
      await add(page, key);
      await shows(`${key} goes to partition`, 'off');
    }
    await sheet(page);
    await act(page, 'adopt').click();
    await shows('Assuming 6 vs 8 partitions and Java, only 1 of 5 keys matches.', 'random');
    await expect(names(page)).toHaveText(KEYS);
    await expect(page.locator('.topic-bar [data-assumed]')).toHaveCount(4);
    await expect(act(page, 'preview')).toHaveCount(0);
    await axe(page);
    for (const text of ['Assuming', 'all 5 keys match.']) {
      await page.locator('[data-topic="b"] .step').first().click();
      await shows(text, 'random');
    }
    await expect(await menu(page, 'topic-a')).toContainText('my-topic has 6 partitions and is written by');
    await chooseJava(page, 'a');
    await shows('If topic-2 is written by Java, all 5 keys match.', 'random');
    await chooseJava(page, 'b');
    await shows('All 5 keys have matching partitions.', 'on');
    expect(await sideways(page)).toBe(0);
    await act(page, 'new').click();
    await expect(page.locator('.start-head')).toBeVisible();
    await expect(act(page, 'undo')).toBeInViewport();
  });

test('clients alone confirm no count, and confirming changes no chart', async ({ page }) => {
  await open(page, OWN, false);
  const assumed = await charts(page);
  for (const topic of ['a', 'b']) await chooseJava(page, topic);
  await expect(headline(page)).toHaveText('Assuming 6 vs 8 partitions, only 1 of 5 keys matches.');
  await field(page, 'a').press('Enter');
  await expect(act(page, 'preview')).toHaveCount(0);
  await page.mouse.move(0, 0);
  expect(differing(assumed, await charts(page))).toBe(0);
  await act(page, 'confirm').click();
  await act(page, 'preview').click();
  await expect(await menu(page, 'share')).toContainText('The link does not include the previewed fix.');
});

test('a keystroke is drawn in all three charts, and is not counted or stored before Enter', async ({ page }) => {
  await open(page, OWN, false);
  const [before, link] = [await charts(page), await linkOf(page)];
  await field(page, 'add').pressSequentially('cypr');
  expect(differing(before, await charts(page))).toBe(3);
  await expect(page.locator('.draft-key b')).toHaveText(['2', '6']);
  expect(await linkOf(page)).toBe(link);
  expect(
    await page.evaluate(() => JSON.stringify([location.href, history.state, sessionStorage, localStorage])),
  ).not.toContain('cypr');
  await field(page, 'add').fill('');
  expect(differing(before, await charts(page))).toBe(0);
  await names(page).first().hover();
  expect(differing(before, await charts(page))).toBe(3);
});

test('among thousands of keys, a typed one is listed first and drawn when selected', async ({ page }) => {
  await open(page, `${OWN}&rows=${Array.from({ length: 2500 }, (_, n) => `k${n},2`).join(';')}`, false);
  await field(page, 'add').click();
  await add(page, 'maple');
  await expect(names(page).first()).toHaveText('maple');
  const before = await charts(page);
  await names(page).first().click();
  await page.mouse.move(0, 0);
  expect(differing(before, await charts(page))).toBe(3);
});

test('the focus stays in the input after New, and a list offers to become keys', async ({ page }) => {
  await open(page, '', false);
  await act(page, 'new').click();
  await page.keyboard.type('1');
  await charts(page);
  for (const text of ['001', '1002', 'maple, birch, cedar']) await add(page, text);
  await expect(field(page, 'a')).toHaveValue('6');
  await page.getByRole('button', { name: 'Split into 3 keys' }).click();
  await expect(names(page)).toHaveText(['1001', '1002', 'maple', 'birch', 'cedar']);
  await expect(field(page, 'add')).toBeFocused();
});

test('the topic bar is in the same place in every Kafka tab, and arrows step its counts', async ({ page }) => {
  await open(page, `${OWN}&members=3`, false);
  const places = await steppers(page);
  for (const [index, id] of ['records', 'alignment', 'load', 'plan', 'consumers'].entries()) {
    await panel(page, id);
    await field(page, 'b').press('ArrowUp');
    await expect(page).toHaveURL(new RegExp(`b=${9 + index}&`));
    expect(await steppers(page)).toEqual(places);
  }
  await expect(page.locator('.listhead')).toContainText('consumer');
});

test('Spring Kafka is the first client for "spring" and "spring boot"', async ({ page }) => {
  await open(page, OWN, false);
  await (await menu(page, 'topic-a')).locator('[data-field="a.client"]').click();
  for (const text of ['spring', 'spring boot']) {
    await page.getByRole('searchbox').fill(text);
    await expect(page.locator('[data-client]').first()).toHaveAttribute('data-client', 'spring-kafka');
  }
});
