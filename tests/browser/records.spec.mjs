// Records in the browser: its controls and its player. The replays themselves are tested natively.

import { act, axe, column, disclose, expect, field, open, sentence, settled, test } from './support.mjs';

const slider = (page) => page.getByRole('slider', { name: 'Steps' });
const chart = (page) => page.locator('canvas[data-chart="records"]');
const picture = (page) => chart(page).evaluate((canvas) => canvas.toDataURL());

test('a join opens on the first miss, and every step has a link and an announcement', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, 'v1:panel=records', false);
  await expect(sentence(page)).toContainText('BBRI’s price is on consumer 0, but its notification went to consumer 2.');
  await expect(page.locator('[data-field="lookup"]')).toHaveText([/72% miss/, /96%/, / 0%/]);
  await expect(page.locator('.replay-bar')).toBeInViewport({ ratio: 1 });
  const [box, entries] = [await chart(page).boundingBox(), await page.evaluate(() => history.length)];
  expect(box.height).toBeGreaterThanOrEqual(252);
  await expect(page.locator('[part=fix]')).toBeInViewport({ ratio: 1 });

  await act(page, 'next-step').click();
  await expect(page).toHaveURL(/records\.step=4/);
  await expect(page.locator('[aria-live="polite"].hidden')).toContainText('TLKM’s price is on consumer 2');
  await act(page, 'previous-step').click();
  await slider(page).press('ArrowLeft');
  await expect(sentence(page)).toContainText('BBCA’s notification finds its price');
  await page.locator('[data-step="9"]').click();
  await expect(page).toHaveURL(/records\.step=9/);
  expect(await chart(page).boundingBox()).toEqual(box);
  expect(await page.evaluate(() => history.length)).toBe(entries);

  await field(page, 'members').fill('8');
  await expect(sentence(page)).toContainText('UNVR’s notification finds its price on consumer 3');
  await disclose(page, 'table');
  expect((await column(page, 'replay', 'result')).slice(10, 12)).toEqual(['miss', 'miss']);
});

test('the reader follows a key, sends their own, and previews the fix at the same step', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, 'v1:panel=records&records.step=1', false);
  await chart(page).press('ArrowRight');
  await chart(page).press('Enter');
  await expect(sentence(page)).toContainText('BBCA’s notification finds its price');
  await page.getByRole('textbox', { name: 'Send your key' }).fill('<b>');
  await page.keyboard.press('Enter');
  await expect(sentence(page).locator('bdi')).toHaveText('<b>');
  await expect(slider(page)).toHaveValue('12');

  await page.locator('[data-step="3"]').click();
  await act(page, 'preview').click();
  await expect(sentence(page)).toContainText('The lookup of BBRI would find its value.');
  await act(page, 'next-step').click();
  await expect(sentence(page)).toContainText('The lookup of TLKM would find its value.');
  await act(page, 'back').click();
  await expect(sentence(page)).toContainText('BBRI’s price is on consumer 0');
});

test('Play moves records, shows only finished steps with reduced motion, and pauses off screen', async ({ page }) => {
  await page.clock.install();
  await page.setViewportSize({ width: 390, height: 300 });
  await open(page, 'v1:panel=records', false);
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
  await act(page, 'play').click();
  // Whether the chart is on screen is known only after a real frame.
  await page.screenshot();
  await page.clock.runFor(100);
  const before = await picture(page);
  await page.clock.runFor(100);
  expect(await picture(page)).not.toBe(before);
  await page.clock.resume();
  await expect(slider(page)).toHaveValue('4');

  await page.evaluate(() => scrollTo(0, 0));
  await expect(page.locator('.charts')).not.toBeInViewport();
  await settled(page);
  const paused = Number(await slider(page).inputValue());
  await page.clock.runFor(4000);
  expect(Number(await slider(page).inputValue())).toBe(paused);

  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(act(page, 'play')).toHaveText('Play');
  await slider(page).fill('3');
  await settled(page);
  const still = await picture(page);
  await slider(page).fill('2');
  await act(page, 'play').click();
  await expect(slider(page)).toHaveValue('3');
  expect(await picture(page)).toBe(still);
});

test(
  'a resize compares three rollouts, and a topic that does not grow keeps its stepper',
  { tag: '@full' },
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await open(page, 'resize-order', false);
    await expect(sentence(page)).toContainText('BBCA v3 overtook v2');
    await expect(chart(page)).toHaveAccessibleName(/^Diagram: the unread records/);
    await axe(page);
    for (const name of ['drain first', 'new topic']) {
      await page.getByRole('button', { name }).click();
      await expect(page.getByRole('button', { name })).toHaveAttribute('aria-pressed', 'true');
      await expect(sentence(page)).toContainText('BBCA v3 is read last');
    }
    await field(page, 'change').fill('1');
    await expect(sentence(page)).toContainText('A topic can only gain partitions.');
    await page.keyboard.type('2');
    await expect(chart(page)).toBeVisible();
    await expect(page).toHaveURL(/change=12/);
  },
);

test('while a record moves, the headline is about it and its cell has no result yet', async ({ page }) => {
  await page.clock.install();
  await open(page, 'v1:panel=records', false);
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
  await act(page, 'play').click();
  await page.screenshot();
  await page.clock.runFor(500);
  await expect(sentence(page)).toContainText('TLKM’s price');
  await expect(page.locator('[data-step="4"]')).not.toHaveAttribute('data-played');
  await page.clock.runFor(1700);
  await expect(sentence(page)).toContainText('BMRI');
  await expect(page.locator('[data-step="4"]')).toHaveAttribute('data-played');
  await page.clock.resume();
  await page.locator('[data-step="5"]').click();
  await expect(page.locator('[data-step="5"]')).toHaveAttribute('data-played');
});
