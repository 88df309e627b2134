// A student solves each task by its controls.

import { axe, expect, settled, sideways, test } from './support.mjs';

test.use({ reducedMotion: 'reduce', viewport: { width: 390, height: 664 } });

const taskOf = (step) => `/#v1:lesson=partitions&lesson.step=${step}&lesson.page=task`;
const press = (name) => (page) => page.getByRole('button', { name, exact: true }).click();
const enter = (key) => async (page) => {
  await page.locator('.key-field input').fill(key);
  await page.keyboard.press('Enter');
};

/** By step. Only the last move solves it. */
const MOVES = {
  3: ['BBCA', 'UNVR', 'jakarta'].map(enter),
  4: Array(2).fill(press('Increase: market-updates')),
  5: ['fnv1a_random', 'murmur2_random'].map(press),
  7: ['order id', 'customer'].map(press),
  9: ['sticky', 'range'].map(press),
  10: Array(3).fill(press('Decrease: consumers')),
  12: ['{app}', '{market}', '{BBCA}'].map(press),
};

test('every move gets a sentence and moves no control, and the recap counts the solved tasks', async ({ page }) => {
  test.setTimeout(120_000);
  const [sentence, controls] = [page.locator('.outcome h2'), page.locator('.lesson .settings')];
  for (const [step, moves] of Object.entries(MOVES)) {
    await page.goto(taskOf(step));
    await expect(page.locator('.lesson .count')).toContainText(`${step} of`);
    await settled(page);
    const box = await controls.boundingBox();
    for (const move of moves) {
      await expect(page.locator('[data-solved]')).toHaveCount(0);
      const before = await sentence.textContent();
      await move(page);
      await expect(sentence).not.toHaveText(before);
      expect(await controls.boundingBox()).toEqual(box);
    }
    await expect(page.getByText('Solved.')).toBeInViewport();
    expect(await sideways(page)).toBe(0);
  }
  await axe(page, 'co-partition');
  await press('Finish')(page);
  await expect(page.locator('.score')).toHaveText('Tasks solved without help: 7 of 7.');
});

test('values survive a reload, stay within their limits, and do not reach the next step', async ({ page }) => {
  await page.goto(taskOf(4));
  const count = page.getByLabel('notifications', { exact: true });
  await count.fill('6');
  await expect(page.getByText('Enter 8 to 16.')).toBeVisible();
  await count.fill('12');
  await expect(page).toHaveURL(/lesson.values=6%0a12/i);
  await page.reload();
  await expect(count).toHaveValue('12');
  await press('Show me')(page);
  await expect(page.locator('.outcome h2')).toHaveText('With 8 and 8, all 10 keys match.');
  await press('Next question')(page);
  await expect(page).toHaveURL(/lesson.step=5/);
  expect(page.url()).not.toMatch(/values|a=8/);
  await page.locator('[data-do="jump"]').selectOption('13');
  await expect(page.locator('.score')).toContainText('0 of 7');
});

test('Back returns to the attempt and to the records that were sent', async ({ page }) => {
  await page.goto(taskOf(3));
  await enter('mango')(page);
  await press('Next question')(page);
  await expect(page).toHaveURL(/lesson.step=4/);
  await press('Back')(page);
  await expect(page.locator('.key-field input')).toHaveValue('mango');

  await page.goto('/#v1:lesson=partitions&lesson.guess=0');
  await expect(page.locator('.queues')).toBeVisible();
  await enter('maple')(page);
  await press('Back')(page);
  await page.locator('[data-guess]').first().click();
  await expect(page.locator('.queues')).toContainText('maple');
});

test('Page Up returns to the solution that a room has seen', async ({ page }) => {
  await page.goto(`${taskOf(4)}&lesson.values=7%0a8&view=present`);
  for (const [key, place] of [
    ['PageDown', /lesson.page=solution/],
    ['PageDown', /lesson.step=5/],
    ['PageUp', /lesson.page=solution/],
  ]) {
    await expect(page.locator('.lesson')).toBeVisible();
    await page.keyboard.press(key);
    await expect(page).toHaveURL(place);
  }
});

test('a presentation shows no guess that was made before it', async ({ page }) => {
  await page.goto('/#v1:lesson=partitions&lesson.steps=7&lesson.step=7&lesson.guess=2');
  await expect(page.locator('.outcome h2')).toBeVisible();
  await page.goto('/#v1:lesson=partitions&lesson.steps=7&lesson.step=13&view=present');
  await expect(page.locator('.lesson .end')).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(page).toHaveURL(/lesson.step=7&lesson.guess=0/);
});

test('on a slide the controls work, a click beside them stays, and the last slide has no Next', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`${taskOf(12)}&view=present`);
  await page.locator('.task h2').click();
  await press('{app}')(page);
  await expect(page.locator('.outcome h2')).toContainText('every stock is in one slot');
  await page.keyboard.press('PageDown');
  await expect(page.getByText('Solved.')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.locator('.lesson .end')).toBeVisible();
  await expect(page.locator('.presenter-bar [data-do="next"]')).toBeHidden();
});

test('each sent record joins its queue, and a full queue counts the rest', async ({ page }) => {
  await page.goto('/#v1:lesson=partitions&lesson.guess=0');
  for (let sent = 3; sent < 10; sent++) await press('Send BBCA')(page);
  await expect(page.locator('.outcome h2')).toContainText('The 10 records of BBCA');
  const queue = page.locator('.queues [data-newest]');
  await expect(queue.locator('small')).toHaveText(`+${10 - (await queue.locator('.record:visible').count())}`);
  await enter('a, 7 & <b>')(page);
  await expect(page.locator('.outcome h2')).toContainText('The record of a, 7 & <b> is in partition');
  await expect(page.getByLabel('Your name')).toBeFocused();
  await axe(page, 'co-partition');
});

test('the editor makes a task of a fix, or says why it cannot', async ({ page }) => {
  const steps = [{ link: 'v1:', question: 'Ours?', changes: ['b=6', 'a=9&b=9'], fix: 'Use six.' }];
  await page.goto(`/#v1:lesson=new&lesson.text=${encodeURIComponent(JSON.stringify({ steps }))}`);
  await page.getByLabel('A task that leads').fill('Match them.');
  await page.keyboard.press('Tab');
  await expect(page.getByText('This stays a plain fix.')).toBeVisible();
  await page.getByLabel('The chart that shows the fix').selectOption('1');
  await expect(page.getByText('This stays a plain fix.')).toBeHidden();
  await press('Start lesson')(page);
  await page.locator('[data-guess]').first().click();
  await press('Your turn')(page);
  await page.locator('.lesson .settings input').fill('6');
  await expect(page.locator('[data-solved]')).toHaveText('Solved. Use six.');
});

test('the editor writes the goal, and says when a change no longer reaches it', async ({ page }) => {
  const steps = [{ link: 'v1:', question: 'Ours?', changes: ['b=6'] }];
  await page.goto(`/#v1:lesson=new&lesson.text=${encodeURIComponent(JSON.stringify({ steps }))}`);
  await page.getByLabel('A task that leads').fill('Match them.');
  await page.keyboard.press('Tab');
  await expect.poll(() => decodeURIComponent(page.url())).toContain('"goal":"match"');
  await page.locator('fieldset input[data-field="a"]').fill('4');
  await press('Ask about this instead')(page);
  await expect(page.getByText('does not reach the goal')).toBeVisible();
  await page.getByLabel('The task is solved when').selectOption('load');
  await page.getByLabel('Limit, in percent').fill('99');
  await page.keyboard.press('Tab');
  await expect(page.getByText('holds from the start')).toBeVisible();
  await axe(page, 'co-partition');
});

test('on a slide, Enter leaves the field, and a solved task counts the later tries', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`${taskOf(3)}&view=present`);
  await enter('jakarta')(page);
  await enter('BBCA')(page);
  await expect(page.locator('[data-solved]')).toContainText('Solved. 1 of your 2 keys matches.');
  await page.keyboard.press('ArrowRight');
  await expect(page).toHaveURL(/lesson.step=4/);
});

test('a lowered count gets its sentence, and a refused one moves no control', async ({ page }) => {
  await page.goto(taskOf(4));
  for (const name of ['Increase: notifications', 'Decrease: notifications']) await press(name)(page);
  await expect(page.locator('.outcome h2')).toContainText('A real topic could not go back.');
  const more = page.getByRole('button', { name: 'Increase: notifications' });
  const box = await more.boundingBox();
  await page.getByLabel('notifications', { exact: true }).fill('6');
  await expect(page.getByText('Enter 8 to 16.')).toBeVisible();
  expect(await more.boundingBox()).toEqual(box);
});

test('the worksheet has each introduction’s title, and each task’s condition and choices', async ({ page }) => {
  await page.goto('/#v1:lesson=partitions&lesson.steps=1,3,4,7,12');
  await expect(page.locator('.intro')).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect(page.locator('.worksheet > ol > li')).toHaveText([
    /^Your app sends stock pricesIt is a producer/,
    /^Each notification needs a price.*Any word can be a key/,
    /Now you cannot recreate a topic.*Make all keys match.market-updatesnotifications/,
    /^A shop with one big city.*must stay in sequence.*key:cityorder idcustomer/,
    /^The same puzzle in Redis.*a part in braces.*{app}{market}{BBCA}/,
  ]);
});

test('the worksheet has each puzzle’s settings, with their values and choices', async ({ page }) => {
  await page.goto('/#v1:lesson=puzzles');
  await expect(page.getByLabel('key column')).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect(page.locator('.worksheet .exercise-task')).toHaveText([
    /^Change one setting.key column \(now region\):statuscustomersalt suffixes \(now 0\)/,
    /^Change one setting.partitions \(now 6\)assignor \(now round robin\):sticky/,
    'command (now MSET order:jakarta 1 payment:jakarta 2)',
    /^Change up to 3 settings.partitions of orders \(now 6\).*\(now Python, own formula\):Python, Java’s formulaJava$/,
  ]);
});
