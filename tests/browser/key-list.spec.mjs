// The key list with many keys: finding one, and listing those of a partition. The lists themselves are tested in Node.js.

import { axe, expect, field, open, settled, sideways, test } from './support.mjs';

const tenant = (n) => `tenant-${String(n).padStart(4, '0')}`;
const TENANTS = `key,count\n${Array.from({ length: 5000 }, (_, n) => `${tenant(n + 1)},${Math.ceil(100_000 / (n + 1))}`).join('\n')}\n`;

const input = (page) => page.getByRole('textbox', { name: 'Find or add a key' });
const keys = (page) => page.getByRole('region', { name: 'Your keys' });
const options = (page) => keys(page).getByRole('option');
const chip = (page) => page.getByRole('button', { name: 'show all keys' });
const reportOf = (page) => page.locator('co-partition').evaluate((element) => element.report);

async function openFile(page, name, text) {
  await open(page, '', false);
  await page
    .locator('.entry input[type="file"]')
    .setInputFiles({ name, mimeType: 'text/csv', buffer: Buffer.from(text) });
  await expect.poll(async () => (await reportOf(page)).settings.isOwn, { timeout: 30_000 }).toBe(true);
  await settled(page);
}

async function openTenants(page) {
  await openFile(page, 'tenants.csv', TENANTS);
  await field(page, 'a').fill('48');
  await field(page, 'b').fill('64');
  await settled(page);
}

/** Selects a partition of topic A with the arrow keys. */
async function select(page, partition) {
  const chart = page.locator('canvas[data-chart="mapping"]');
  await chart.press('Home');
  for (let step = 0; step < partition; step++) await page.keyboard.press('ArrowRight');
}

test('among 5,000 keys, one is found and pinned, and the hot partition is listed', async ({ page }) => {
  await openTenants(page);
  const before = await reportOf(page);
  await input(page).fill('tenant-203');
  await expect(keys(page)).toContainText('Found10 of 5,000');
  await input(page).pressSequentially('6');
  await page.keyboard.press('Enter');
  await expect(keys(page).getByRole('option', { selected: true })).toContainText('tenant-2036');
  expect((await reportOf(page)).keys).toMatchObject({ distinct: 5000, weight: before.keys.weight });

  const hot = before.load.a.rows.find(({ partition }) => partition === before.keys.rows[0].a);
  await select(page, hot.partition);
  await expect(chip(page)).toContainText(`Partition ${hot.partition} of`);
  await expect(keys(page)).toContainText(`${hot.keys} keys`);
  await expect(options(page).first()).toContainText('tenant-0001100,000');
  await options(page).nth(1).click();
  await expect(options(page).nth(1)).toHaveAttribute('aria-selected', 'true');
  await expect(options(page).first()).toHaveAttribute('aria-setsize', String(hot.keys));
  await axe(page, { fromShadowDom: ['co-partition', '.sheet'] });

  await page.keyboard.press('Escape');
  await expect(chip(page)).toBeHidden();
  await page.keyboard.press('Escape');
  await input(page).press('Escape');
  await keys(page).getByRole('listbox').press('End');
  await expect(options(page).last()).toContainText('tenant-5000');
  await expect(options(page).last()).toBeInViewport();
  expect(await options(page).count()).toBeLessThan(60);
});

test(
  'finding a key adds no record and keeps the column cards, and Add adds one',
  { tag: '@full' },
  async ({ page }) => {
    const rows = Array.from({ length: 900 }, (_, n) => `ord-${n % 300},cust-${n % 41},${n % 5 ? 'jakarta' : 'medan'}`);
    await openFile(page, 'orders.csv', `order_id,customer,region\n${rows.join('\n')}\n`);
    const { keys: before } = await reportOf(page);
    for (const text of [before.rows[7].key, 'absent']) {
      await input(page).fill(text);
      await page.keyboard.press('Enter');
      await settled(page);
      expect((await reportOf(page)).keys).toMatchObject({ distinct: before.distinct, weight: before.weight });
      await expect(page.locator('.key-candidates')).toBeVisible();
    }
    await page.getByRole('button', { name: 'Add absent as a new key' }).click();
    await expect.poll(async () => (await reportOf(page)).keys.distinct).toBe(before.distinct + 1);
  },
);

test('on a phone, the drawer counts the keys of the selection', { tag: '@full' }, async ({ page }) => {
  await openTenants(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await select(page, 3);
  await page.getByRole('button', { name: `${(await reportOf(page)).load.a.rows[3].keys} of 5,000 keys` }).click();
  expect(await sideways(page)).toBe(0);
  await chip(page).click();
  await expect(page.getByRole('button', { name: 'Your 5,000 keys' })).toBeVisible();
});

test('a million keys scroll to the last, and a wheel skips none', { tag: '@full' }, async ({ page }) => {
  test.slow();
  await openFile(page, 'keys.txt', Array.from({ length: 1_000_000 }, (_, n) => `user-${n}\n`).join(''));
  const list = keys(page).getByRole('listbox');
  await list.evaluate((list) => list.scrollTo(0, list.scrollHeight));
  await expect(list.getByRole('option', { name: 'user-999999' })).toBeInViewport();
  await list.evaluate((list) => list.scrollTo(0, list.scrollHeight / 2));
  // The list corrects its scrollbar 150 ms after scrolling, which can cancel a wheel's step.
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 200))));
  await settled(page);
  const row = list.getByRole('option', { name: await options(page).nth(15).locator('.name').textContent() });
  const { y } = await row.boundingBox();
  await list.hover();
  await page.mouse.wheel(0, 104);
  await expect.poll(async () => Math.round(y - (await row.boundingBox()).y)).toBe(104);
});

test('long keys get a line of their own in every tab, also while a filter finds only a short one', async ({ page }) => {
  const keys = Array.from({ length: 100 }, (_, index) => `merchant-jakarta-selatan-${1000 + index}-prod`);
  await open(page, `v1:origin=own&topics=2&join=keyed&rows=eko,9;${keys.join(';')}`, false);
  const rows = page.getByRole('listbox').getByRole('option');
  const heights = () => rows.evaluateAll((all) => [...new Set(all.map((row) => row.offsetHeight))]);
  await expect(rows.nth(1)).toContainText('merchant-jakarta-selatan-1000-prod');
  const [first, second] = await Promise.all([0, 1].map((at) => rows.nth(at).boundingBox()));
  expect(second.y - first.y).toBe(42);
  for (const tab of ['Load', 'Redis', 'Mapping']) {
    await page.getByRole('tab', { name: tab }).click();
    await expect.poll(heights).toEqual([42]);
  }
  await page.locator('.add').fill('eko');
  await expect(rows).toHaveCount(1);
  expect(await heights()).toEqual([42]);
  await axe(page);
});

test('a salted key is found under its first bucket', async ({ page }) => {
  await open(page, 'v1:origin=own&topics=1&rows=org,90;org-a;b;c&a.salt=4&a.salted=hot&panel=load', false);
  await page.locator('[data-field="add"]').fill('org');
  await expect(page.getByText('Enter pins this key')).toBeVisible();
  await page.keyboard.press('Enter');
  await expect.poll(() => page.url()).toContain('pin=org-0');
});

test('a search lists what it found first, and names the partition of the text as such', async ({ page }) => {
  await openFile(page, 'tenants.csv', TENANTS);
  await input(page).pressSequentially('ANT-004');
  await expect(options(page).first().locator('mark')).toHaveText('ant-004');
  const [found, caption, draft] = [
    options(page).last(),
    page.getByText('Your text as a new key'),
    page.locator('.draft-key'),
  ];
  const tops = await Promise.all([found, caption, draft].map(async (one) => (await one.boundingBox()).y));
  expect(tops).toEqual(tops.toSorted((a, b) => a - b));
  const partitions = await options(page).first().locator('b').allTextContents();
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.locator('.place-of')).toHaveText(tenant(40));
  await expect(page.locator('.draft-places b')).toHaveText(partitions);
  await input(page).pressSequentially('x');
  await expect(page.getByText('Not found. As a new key:')).toBeVisible();
  await expect(page.locator('.draft-places b')).toHaveText(await draft.locator('b').allTextContents());
});

test('a row that is reused shows only the sign of its new key', async ({ page }) => {
  await openTenants(page);
  const seen = new Set();
  for (const text of ['tenant-1', 'tenant-2', 'tenant-3']) {
    await input(page).fill(text);
    await expect(options(page).first()).toContainText(text);
    const rows = await options(page).evaluateAll((items) =>
      items.map((item) => ({
        partitions: [...item.querySelectorAll('b')].map((cell) => cell.textContent),
        signs: [...item.querySelectorAll('.sign')]
          .filter((sign) => sign.checkVisibility({ visibilityProperty: true }))
          .map((sign) => sign.classList[1]),
      })),
    );
    for (const { partitions, signs } of rows) {
      expect(signs).toEqual([partitions[0] === partitions[1] ? 'on' : 'off']);
      seen.add(signs[0]);
    }
  }
  expect(seen).toEqual(new Set(['on', 'off']));
});

test('a search result that is clicked is the key of both the sentence and the why strip', async ({ page }) => {
  await openFile(page, 'tenants.csv', TENANTS);
  const [why, legend] = [page.getByRole('group', { name: 'Why' }).locator('.why-key'), page.locator('.legend')];
  await input(page).fill('ant-203');
  await expect(why).toHaveText('ant-203');
  const withDraft = await legend.innerText();
  await options(page).filter({ hasText: 'tenant-2036' }).click();
  await expect(page.locator('.says')).toContainText('tenant-2036');
  await expect(why).toHaveText('tenant-2036');
  await expect(legend).not.toHaveText(withDraft, { useInnerText: true });
  await expect(options(page)).toHaveCount(10);
  await input(page).fill('ant-204');
  await expect(why).toHaveText('ant-204');
});
