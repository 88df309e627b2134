// The hash-tag switch, the key list and the What-if label agree, whatever is entered and pressed.

import { slotOf } from '../redis-slot.mjs';
import { seeded } from '../seeded.mjs';
import { expect, open, paste, settled, test } from './support.mjs';

const EMPTY = 'v1:origin=own&topics=1&panel=redis&rows=';
const SHAPES = [
  '*',
  'shop-*',
  'user:*:cart',
  'user:*:profile',
  'order:*',
  '{user:*}:cart',
  '{user:*}:name',
  'cart:{*}',
];

const bare = (name) => name.replace(/[{}]/g, '');
const toggle = (page) => page.locator('.redis-bar').getByRole('switch');

async function enter(page, ...keys) {
  for (const key of keys) {
    await page.locator('.add').fill(key);
    await page.keyboard.press('Enter');
    await settled(page);
  }
}

async function press(page) {
  await toggle(page).dispatchEvent('click');
  await settled(page);
}

const position = (page) =>
  toggle(page).evaluate((one) => (one.hasAttribute('data-half') ? 'half' : one.ariaChecked === 'true' ? 'on' : 'off'));

async function rows(page) {
  const labels = await page
    .locator('.keylist [aria-label*="slot "]')
    .evaluateAll((all) => all.map((one) => one.ariaLabel));
  return labels.map((label) => ({
    name: label.split(', ')[0],
    slots: [...label.matchAll(/slot (\d+)/g)].map(([, slot]) => Number(slot)),
  }));
}

async function check(page, typed, story) {
  const listed = await rows(page);
  expect(listed.map(({ name }) => bare(name)).sort(), story).toEqual(typed.map(bare).sort());
  const keys = listed.map(({ name, slots }) => {
    const isId = slots.length === 2;
    const isTagged = isId ? slots[0] === slots[1] : name.includes('{');
    const names = isId ? ['user:', 'cart:'].map((prefix) => prefix + (isTagged ? `{${name}}` : name)) : [name];
    expect(slots, `${name} after ${story}`).toEqual(names.map(slotOf));
    return { isId, isTagged };
  });
  // A key whose new name is taken keeps its own, whatever the switch says. The headline names it.
  const reason = await page.locator('co-partition').evaluate(({ report }) => report.answer.reason);
  if (reason === 'colliding-name') return expect(page.getByText(/would overwrite/).first(), story).toBeVisible();
  const tagged = keys.filter(({ isTagged }) => isTagged).length;
  const isLost = (key) => !listed.some(({ name }) => name === key);
  const isRenamed = typed.some(isLost) || keys.some(({ isId, isTagged }) => isId && isTagged);
  const shown = await position(page);
  expect(shown === 'off', story).toBe(tagged === 0);
  if (shown === 'half') {
    expect(isRenamed, story).toBe(false);
    await expect(toggle(page), story).toHaveAccessibleDescription(new RegExp(`^${tagged} of ${typed.length} keys ha`));
  }
  expect(await page.locator('.what-if').count(), story).toBe(Number(isRenamed));
}

for (let seed = 0; seed < 24; seed++)
  test(`keys and presses in random order ${seed}${seed < 3 ? '' : ' @full'}`, async ({ page }) => {
    const { below, pick } = seeded(seed);
    const [typed, actions] = [[], []];
    await open(page, EMPTY, false);
    while (actions.length < 16) {
      const key = typed.length === 0 || below(5) < 3 ? pick(SHAPES).replace('*', pick(['17', '23'])) : null;
      if (typed.includes(key)) continue;
      actions.push(key ?? 'press');
      if (key === null) await press(page);
      else {
        typed.push(key);
        await enter(page, key);
      }
      await check(page, typed, actions.join(' '));
      if (key?.includes('{'))
        expect(
          (await rows(page)).map(({ name }) => name),
          actions.join(' '),
        ).toContain(key);
    }
  });

test('the switch goes half way, adds the missing tags, and returns to the keys as typed', async ({ page }) => {
  await open(page, EMPTY, false);
  await enter(page, '{user:1}:cart', '{user:1}:profile');
  expect(await position(page)).toBe('on');
  await press(page);
  await expect(toggle(page)).toHaveAccessibleDescription(/without your braces/);
  await press(page);
  await enter(page, 'user:2:cart', 'user:2:profile');
  const positions = [await position(page)];
  for (let presses = 0; presses < 2; presses++) {
    await press(page);
    positions.push(await position(page));
  }
  expect(positions).toEqual(['half', 'on', 'half']);
});

test('a scan that is pasted after a command was tagged gets the tags too', async ({ page }) => {
  const scan = Array.from({ length: 50 }, (_, id) => `user:${100 + id}:cart\nuser:${100 + id}:profile`).join('\n');
  await open(page, '', false);
  const file = { name: 'mine.csv', mimeType: 'text/csv', buffer: Buffer.from('customer,region\nc1,north\nc2,south') };
  await page.locator('.entry input[type="file"]').setInputFiles(file);
  await expect(page.getByRole('button', { name: 'mine.csv' })).toBeVisible();
  await paste(page, 'MSET user:100:cart a user:100:profile b');
  await toggle(page).click();
  await settled(page);
  await paste(page, scan);
  const redis = () => page.locator('co-partition').evaluate(({ report }) => report.redis);
  await expect.poll(async () => (await redis()).tagging?.renamed).toBe(100);
  expect(await position(page)).toBe('on');
  expect((await redis()).command.text).not.toContain('{');
});
