// Keys that are described with patterns and shares, and the rows in which they are edited.

import { axe, expect, field, open, settled, sheet, sideways, test, typeKeys } from './support.mjs';

const OWN = 'v1:origin=own&topics=1&a=12&a.client=java&panel=load';
const TENANTS = `${OWN}&rows=globex;acme&patterns=tenant-<1..500>&shares=globex,40;acme,10`;
const MAX_ACTIONS = 8;

const input = (page) => page.getByRole('textbox', { name: /^Find or add a key/ });
const button = (page, name) => page.getByRole('button', { name });
const share = (page, name) => page.getByRole('textbox', { name: `Share of ${name}` });
const count = (page) => page.getByRole('textbox', { name: /^Number of keys in/ });
const names = (page) => page.getByRole('list', { name: /^Your keys and patterns/ }).locator('.name');
const headline = (page) => page.locator('.says strong');

async function report(page) {
  await settled(page);
  return page.locator('co-partition').evaluate((element) => element.report);
}

async function enter(box, text) {
  await box.fill(text);
  await box.press('Enter');
}

/** A user on the landing page. An action is a click, or a text that is typed, with its Enter. */
async function newUser(page) {
  await open(page, '', false);
  const user = {
    actions: 0,
    click: (target) => (user.actions++, target.click()),
    type: (text) => (user.actions++, page.keyboard.type(text)),
  };
  return user;
}

test('"two million keys like order-1001 on 12 partitions: is it even?" takes at most eight actions', async ({
  page,
}) => {
  test.slow();
  const user = await newUser(page);
  await user.click(input(page));
  await user.type('order-1001');
  await user.click(button(page, /Many keys like this/));
  await expect(count(page)).toBeFocused();
  await user.type('2000000\n');
  await user.click(field(page, 'a'));
  await user.type('12\n');
  await user.click(page.getByRole('tab', { name: 'Load' }));
  const { keys, settings } = await report(page);
  expect([keys.distinct, settings.a.partitions, settings.topics, settings.panel]).toEqual([2_000_000, 12, 2, 'load']);
  await expect(headline(page)).toContainText('No partition is hot if the pattern’s keys are equally busy.');
  await expect(names(page)).toHaveText(['order-<1..2000000>']);
  expect(user.actions).toBeLessThanOrEqual(MAX_ACTIONS);
});

test('"one of 500 tenants has 40%: what helps?" takes at most eight actions', async ({ page }) => {
  const user = await newUser(page);
  await user.click(input(page));
  await user.type('tenant-7');
  await user.click(button(page, /Many keys like this/));
  await expect(count(page)).toBeFocused();
  await user.type('500\n');
  await user.click(input(page));
  await user.type('tenant-7,40%\n');
  await user.click(page.getByRole('tab', { name: 'Load' }));
  await expect(headline(page)).toContainText('Hot key: tenant-7 has 40%');
  await expect(page.locator('.fix')).toContainText(/salt/i);
  expect((await report(page)).keys.distinct).toBe(500);
  await user.click(button(page, 'Mark as not joined'));
  await expect(button(page, 'Apply')).toBeVisible();
  expect(user.actions).toBeLessThanOrEqual(MAX_ACTIONS);
});

test(
  'a pattern gives the same numbers as its keys in a file, which replaces it',
  { tag: '@full' },
  async ({ page }) => {
    await open(page, `${OWN}&rows=`, false);
    await enter(input(page), 'user-<0001..5000>');
    const described = await report(page);
    expect(described.keys.distinct).toBe(5000);
    const lines = Array.from({ length: 5000 }, (_, n) => `user-${String(n + 1).padStart(4, '0')}\n`);
    const file = { name: 'keys.txt', mimeType: 'text/plain', buffer: Buffer.from(lines.join('')) };
    await page.locator('.entry input[type="file"]').setInputFiles(file);
    await expect(names(page)).toHaveCount(0);
    const read = await report(page);
    expect(read.link).not.toContain('patterns=');
    expect(read.load.a).toEqual(described.load.a);
    expect(read.keys.rows).toEqual(described.keys.rows);
  },
);

test('Tab and Enter take the offer, and one Undo returns to the example', { tag: '@full' }, async ({ page }) => {
  await open(page, '', false);
  await enter(field(page, 'b'), '18');
  const before = (await report(page)).link;
  await input(page).fill('order-1001');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(count(page)).toBeFocused();
  const { settings } = await report(page);
  expect([settings.topics, settings.b.partitions, settings.panel]).toEqual([2, 18, 'mapping']);
  await button(page, 'Undo').click();
  expect((await report(page)).link).toBe(before);
});

test('refused text stays with its reason, and quotes are literal also in Edit', { tag: '@full' }, async ({ page }) => {
  await open(page, TENANTS, false);
  for (const [box, text, reason] of [
    [input(page), 'a-<9..1>', /range/],
    [input(page), 'a-<1..10000001>', /million|10,000,000/],
    [count(page), '20000000', /million|10,000,000/],
    [share(page, 'acme'), 'half', /not a share/],
  ]) {
    await enter(box, text);
    await expect(box).toHaveAccessibleDescription(reason);
    await expect(box).toHaveValue(text);
    await box.press('Escape');
    expect((await report(page)).keys.distinct).toBe(502);
  }
  await enter(input(page), '"a-<1..5>"');
  expect((await report(page)).keys.distinct).toBe(503);
  await typeKeys(page, 'globex\nacme\nb-<1..5>\n"c-<1..5>"\n');
  expect((await report(page)).keys.distinct).toBe(508);
});

test('rows are edited by keyboard, and stay in their order', { tag: '@full' }, async ({ page }) => {
  await open(page, TENANTS, false);
  await input(page).focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
  await expect(share(page, 'acme')).toHaveValue('12%');
  await expect(share(page, 'tenant-')).toHaveAttribute('placeholder', '48%');
  await page.keyboard.press('F2');
  await page.keyboard.type('initech\n');
  await enter(share(page, 'initech'), '55');
  await expect(headline(page)).toContainText('initech has 55%');
  await expect(names(page)).toHaveText(['globex', 'initech', 'tenant-<1..500>']);
  await axe(page, { fromShadowDom: ['co-partition', '.sheet'] });
  await enter(share(page, 'initech'), '');
  await expect(share(page, 'tenant-')).toHaveAttribute('placeholder', '59.9%');
  for (const key of ['ArrowUp', 'Delete']) await page.keyboard.press(key);
  await expect(names(page)).toHaveText(['initech', 'tenant-<1..500>']);
  await expect(button(page, /^initech/)).toBeFocused();
});

for (const keys of [500, 500_000])
  test(
    `the bars follow a drag beside ${keys} keys, and Undo reverses all of it`,
    { tag: '@full' },
    async ({ page }) => {
      await open(page, TENANTS.replace('500', keys), false);
      const before = (await report(page)).link;
      const bars = () => page.locator('.main-chart canvas').evaluate((canvas) => canvas.toDataURL());
      const { x, y, width, height } = await page.getByRole('slider', { name: 'Share of globex' }).boundingBox();
      await page.mouse.move(x + width * 0.4, y + height / 2);
      await page.mouse.down();
      for (const part of [0.6, 0.97, 0.5]) {
        const drawn = await bars();
        await page.mouse.move(x + width * part, y + height / 2, { steps: 3 });
        await settled(page);
        expect(await bars()).not.toBe(drawn);
      }
      await page.mouse.up();
      await expect(headline(page)).toContainText('globex has 50%');
      await expect(share(page, 'acme')).toHaveValue('10%');
      await button(page, 'Undo').click();
      expect((await report(page)).link).toBe(before);
    },
  );

test.describe('on a phone', { tag: '@full' }, () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a few keys are renamed, removed and made many by touch', async ({ page }) => {
    await open(page, `${OWN}&rows=order-17;order-18;other;order-42`, false);
    await sheet(page);
    await button(page, 'Remove order-18').tap();
    await button(page, 'Rename other').tap();
    await page.keyboard.type('order-5\n');
    await expect(names(page)).toHaveText(['order-17', 'order-5', 'order-42']);
    await button(page, 'Add many keys').tap();
    await expect(count(page)).toBeFocused();
    await expect(names(page)).toHaveText(['order-<1..100000>']);
    await expect(page.locator('.fix')).toContainText('type it with its share');
    expect(await sideways(page)).toBe(0);
    await button(page, /^Remove order-/).tap();
    expect((await report(page)).keys.distinct).toBe(0);
  });
});
