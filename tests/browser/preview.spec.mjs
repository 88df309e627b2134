// The preview of a fix: one screen, with a switch between Before and After.

import { axe, expect, go, open, sentence, settled, test } from './support.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' });
const chart = (page) => page.locator('.charts canvas:visible').first();
const picture = (page) => chart(page).evaluate((canvas) => canvas.toDataURL());
const link = (page) => page.locator('co-partition').evaluate((element) => element.link);

async function press(page, name) {
  await button(page, name).click();
  await settled(page);
}

const MANY = 'workload=uniform&keys=5000&events=50000';
const HOT_KEY = 'v1:origin=own&topics=1&a=12&patterns=tenant-<1..500>&shares=globex,40&panel=load';
const LINKS = [
  'v1:',
  'v1:panel=alignment',
  'v1:panel=load',
  'v1:b=6&members=4&assignor=roundrobin&panel=consumers',
  'v1:join=none&panel=plan&members=8',
  'growing-lag',
  'v1:panel=records',
  'crossslot',
  'v1:topics=3&a=12&b=12&b.client=librdkafka&t3=8',
  `v1:a=48&b=36&${MANY}`,
  'v1:topics=1&a=48&workload=orders&keys=5000&events=50000&panel=load',
];

async function expectOneScreen(page, name) {
  const fix = page.locator('.fix');
  const parts = {
    chart: chart(page),
    name: fix.getByRole('heading', { level: 2 }),
    risk: fix.locator('[data-chosen] .main-cost'),
    control: fix
      .getByRole('slider')
      .or(fix.getByRole('group', { name: 'Command or steps' }))
      .first(),
    apply: button(page, 'Apply'),
    back: button(page, 'Back'),
  };
  for (const [part, locator] of Object.entries(parts))
    await expect.soft(locator, `${name}: ${part}`).toBeInViewport({ ratio: 0.99, timeout: 2000 });
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await expect(page.getByRole('spinbutton')).toHaveCount(0);
}

for (const viewport of [
  { width: 390, height: 664 },
  { width: 1280, height: 720 },
])
  test.describe(`at ${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport });

    test('a preview needs no scrolling, and a double click on Preview applies nothing', async ({ page }) => {
      await open(page, '', false);
      const [before, box] = [await link(page), await button(page, 'Preview').boundingBox()];
      const point = [box.x + box.width / 2, box.y + box.height / 2];
      await page.mouse.click(...point);
      await settled(page);
      await expectOneScreen(page, 'the example');
      await page.mouse.down({ clickCount: 2 });
      await page.mouse.up({ clickCount: 2 });
      await expect(button(page, 'Preview')).toBeVisible();
      expect(await link(page)).toBe(before);
    });

    test("a salt's slider fits the same screen", async ({ page }) => {
      await open(page, HOT_KEY, false);
      await press(page, 'Preview');
      await expect(page.getByRole('slider', { name: 'Salt buckets' })).toBeVisible();
      await expectOneScreen(page, 'the salt');
    });

    test('the preview of every panel is one screen', { tag: '@full' }, async ({ page }) => {
      test.slow();
      await open(page, '', false);
      for (const one of LINKS) {
        await go(page, one);
        await press(page, 'Preview');
        await expectOneScreen(page, one);
        await press(page, /^Before/);
        await expectOneScreen(page, `${one}, before`);
      }
    });
  });

test('Before and After switch the chart, the counts and the key list', async ({ page }) => {
  await open(page, '', false);
  const [places, counts] = [page.getByRole('option', { name: /^BBRI/ }), page.locator('.preview-bar')];
  const today = await places.getAttribute('aria-label');
  await press(page, 'Preview');
  await expect(button(page, 'After 10 of 10')).toHaveAttribute('aria-pressed', 'true');
  await expect(counts).toContainText('8 partitions instead of 6');
  await expect(places).toHaveAccessibleName(/A: partition 6, B: partition 6, same partition$/);
  const after = await picture(page);

  await press(page, 'Before 1 of 10');
  await expect(counts).toContainText('market-updates 6 partitions');
  await expect(places).toHaveAccessibleName(today);
  expect(await picture(page)).not.toBe(after);
  await press(page, 'Apply');
  await expect(sentence(page)).toContainText('All 10 keys have matching partitions.');
});

test('the footer names the goal, and the preview lists the ways to it', async ({ page }) => {
  const [fix, goal] = [page.locator('.fix'), 'Give both topics the same partition count'];
  await open(page, 'v1:panel=plan', false);
  await expect(fix).toContainText(goal);
  await go(page, 'v1:');
  await expect(fix).toContainText(`${goal} 3 ways`);
  await press(page, 'Preview');
  await expect(fix.getByRole('heading')).toHaveText(goal);
  await fix.getByRole('radio', { name: /^Repartition/, checked: true }).press('ArrowDown');
  await expect(fix.getByRole('radio', { name: /^Recreate.*busiest partition 54%/, checked: true })).toBeFocused();
  await expect(fix.locator('code')).toContainText('--create');
  await press(page, 'Apply');
  expect(await link(page)).toContain('b=6');
});

test("the chart, the numbers and Apply follow the salt's slider", async ({ page }) => {
  await open(page, HOT_KEY, false);
  await press(page, 'Preview');
  const [slider, fix] = [page.getByRole('slider', { name: 'Salt buckets' }), page.locator('.fix')];
  await expect(slider).toHaveAttribute('aria-valuetext', '10 buckets, busiest partition 12.4%');
  const recommended = await picture(page);
  await slider.press('Home');
  await expect(fix).toContainText('Salt globex into 2 buckets');
  await expect(sentence(page)).toContainText('A problem would remain.');
  await expect(slider).toBeFocused();
  expect(await picture(page)).not.toBe(recommended);
  await axe(page);

  await press(page, 'recommended: 10');
  await expect(slider).toHaveValue('10');
  for (const key of ['End', 'ArrowRight']) await slider.press(key);
  await expect(fix).toContainText('one of 33 suffixes');
  await expect(slider).toHaveAttribute('max', '64');
  await press(page, 'Apply');
  expect(await link(page)).toContain('a.salt=33');
});

test('a phone folds the other ways and risks, which pass axe', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '', false);
  await press(page, 'Preview');
  await press(page, '2 other ways');
  await axe(page);
  await page.getByRole('radio', { name: /^Increase/ }).check();
  await expect(page.locator('.fix code')).toContainText('--alter');
  const risks = page.locator('.fix').getByRole('listitem');
  await expect(risks).toHaveCount(0);
  await press(page, /more risk/);
  await expect(risks.first()).toBeInViewport();
});

test('only a scenario with sampled records has values to confirm', async ({ page }) => {
  const link = 'v1:origin=own&topics=1&a=6&rows=a,60;b,9;c,8;d,7;e,6&panel=load&assumed=a.client';
  await open(page, link, false);
  await expect(button(page, 'Preview')).toBeVisible();
  await expect(button(page, /^Confirm/)).toHaveCount(0);
  await open(page, `${link}&a.seen=a+4`, false);
  await press(page, 'Confirm Java');
  await expect(page.locator('.topic-producer')).not.toHaveAttribute('data-assumed');
  await expect(button(page, 'Preview')).toBeFocused();
});
