// The Plan tab: from a file to a recommendation, and playing the lag model.

import { act, axe, closeMenu, expect, field, menu, open, panel, sentence, settled, test } from './support.mjs';

test('a file leads to a recommendation, and a selected count has its command', async ({ page }) => {
  await open(page, 'v1:topics=1', false);
  await page.locator('input[type="file"]').first().setInputFiles('tests/fixtures/workloads/tenants.csv');
  await expect(page.locator('.keyview')).toContainText('tenant-01');
  await field(page, 'a').fill('6');
  await panel(page, 'plan');
  await field(page, 'members').fill('8');
  await (await menu(page, 'topic-a')).locator('[data-common="java"]').click();
  await (await menu(page, 'rates')).locator('[data-field="plan.keys"][data-value="stable"]').click();
  await closeMenu(page);
  await expect(sentence(page)).toContainText('Increase to 23 partitions.');

  await page.locator('[data-chart="plan"]').press('End');
  await page.keyboard.press('Enter');
  await expect(page.locator('.fix .title')).toContainText('48 partitions');
  await act(page, 'preview').click();
  await expect(page.locator('.fix code')).toContainText('--partitions 48');
  await act(page, 'back').click();
  await field(page, 'rate').fill('-5');
  await expect(field(page, 'rate')).toHaveAccessibleDescription(/positive number/);
  await settled(page);
  await axe(page);
});

test('a change applies from the current second, and Play pauses off screen', async ({ page }) => {
  await page.clock.install();
  await page.setViewportSize({ width: 390, height: 260 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, 'growing-lag', false);
  const [play, time] = [page.locator('[data-act="play"]'), page.locator('.player input')];
  await expect(play).toHaveText('First 10 s');
  await play.click();
  await expect(play).toHaveText('Advance 10 s');
  await field(page, 'members').fill('12');
  await expect(sentence(page)).toContainText('Lag grows by 216 records/s.');
  await expect(time).toHaveValue('10');
  await play.click();
  await (await menu(page, 'rates')).locator('[data-field="a.key"]').selectOption('customer');
  await closeMenu(page);
  await expect(sentence(page)).toContainText('The lag drains');
  await expect(page).toHaveURL(/lag\.history=10,12,4,[^;]*;20,12,12,/);
  await axe(page);

  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await expect(play).toHaveText('Play');
  await play.click();
  await expect(time).not.toHaveValue('20');
  await page.evaluate(() => scrollTo(0, 0));
  await expect(page.locator('.charts')).not.toBeInViewport();
  await settled(page);
  const paused = await time.inputValue();
  await page.clock.runFor(2000);
  expect(await time.inputValue()).toBe(paused);
});

test('Lag opens on a chart of assumed rates, which confirming does not change', async ({ page }) => {
  await open(page, 'v1:panel=lag', false);
  await settled(page);
  const [rate, capacity] = [/^Rate/, /^Capacity/].map((name) => page.getByRole('textbox', { name }));
  const picture = () => page.locator('.main-chart canvas').evaluate((canvas) => canvas.toDataURL());
  const link = () => page.locator('co-partition').evaluate((element) => element.link);
  const line = page.locator('.answer .assumed-line');
  await expect(line).toHaveText('Assumed: 1,000 records/s and 500 records/s per consumer.');
  await expect(rate).toHaveAccessibleDescription(/Assumed/);
  expect(await link()).toBe('v1:panel=lag');
  const assumed = await picture();

  await rate.press('Enter');
  await expect(line).toHaveText('Assumed: 500 records/s per consumer.');
  await capacity.press('Enter');
  await expect(line).toBeHidden();
  await settled(page);
  expect(await link()).toBe('v1:rate=1000&capacity=500&panel=lag');
  expect(await picture()).toBe(assumed);
});
