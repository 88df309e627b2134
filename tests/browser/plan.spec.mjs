// The Plan tab: from a file to a recommendation, and playing the lag model.

import { axe, expect, field, open, panel, sentence, settled, test } from './support.mjs';

test('four actions lead from a file to a recommendation, and a count can be applied', async ({ page }) => {
  await open(page, '', false);
  await page.locator('input[type="file"]').first().setInputFiles('tests/workloads/tenants.csv');
  await expect(page.locator('.keylist')).toContainText('tenant-01');
  await panel(page, 'plan');
  await field(page, 'members').fill('8');
  await page.locator('[data-value="stable"]').click();
  await expect(sentence(page)).toContainText('Increase to 23 partitions.');

  await page.locator('[data-chart="plan"]').press('End');
  await page.keyboard.press('Enter');
  await expect(page.locator('.fix code')).toContainText('--partitions 48');
  await field(page, 'rate').fill('-5');
  await expect(field(page, 'rate')).toHaveAccessibleDescription(/positive number/);
  await settled(page);
  await axe(page);
});

test('a change applies from the current second, and Play pauses off screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 400 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, 'growing-lag', false);
  const [play, time] = [page.locator('[data-act="play"]'), page.locator('.player input')];
  await play.click();
  await field(page, 'members').fill('12');
  await expect(sentence(page)).toContainText('Lag grows by 216 records/s.');
  await expect(time).toHaveValue('10');
  await play.click();
  await page.locator('.planner [data-field="a.key"]').selectOption('customer');
  await expect(sentence(page)).toContainText('The backlog drains');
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
  await page.waitForTimeout(700);
  expect(await time.inputValue()).toBe(paused);
});
