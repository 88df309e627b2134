// Every way of advancing walks the same pages, each of which fits its screen. A saved lesson returns to the editor.

import { readFileSync } from 'node:fs';

import { expect, settled, test } from './support.mjs';

test.use({ reducedMotion: 'reduce' });

const ELEMENT = 'main > co-partition';
const linkOf = (page) => page.locator(ELEMENT).evaluate(({ link }) => link);
const byButton = (page) => page.locator('.slide .ways :is(.first, .skip)').click();
const byKey = (page) => page.keyboard.press('PageDown');

async function show(page, link) {
  await page.locator(ELEMENT).evaluate((element, link) => element.restore(link), link);
  await settled(page);
}

/** The parts that would scroll. */
const overflowing = (page, parts) =>
  page
    .locator(parts)
    .evaluateAll((all) => all.filter((one) => one.scrollHeight > one.clientHeight + 1).map((one) => one.className));

async function walk(page, link, advance) {
  const pages = [];
  await show(page, link);
  while (!(await page.locator('.lesson .end').isVisible())) {
    pages.push((await linkOf(page)).replace('&view=present', ''));
    expect
      .soft(
        await overflowing(page, 'html, .prompt, .outcome, .drawn > :not([inert]) .instead, .stage-controls'),
        pages.at(-1),
      )
      .toEqual([]);
    await advance(page);
    await settled(page);
  }
  return pages;
}

for (const [lesson, lang, tag] of [
  ['six-against-eight', 'en', []],
  ...['partitions', 'sizing'].flatMap((lesson) => ['en', 'id'].map((lang) => [lesson, lang, '@full'])),
])
  test(`${lesson} in ${lang} has the same pages on a phone and on a slide`, { tag }, async ({ page }) => {
    test.setTimeout(400_000);
    const link = `v1:lesson=${lesson}&lesson.page=intro&lang=${lang}`;
    await page.setViewportSize({ width: 390, height: 664 });
    await page.goto(`/#${link}`);
    await page.locator('.ask').waitFor();
    const pages = await walk(page, link, byButton);
    expect(pages.filter((one) => one.includes('page=why'))).toHaveLength(lesson === 'partitions' ? 12 : 3);
    await page.setViewportSize({ width: 1024, height: 768 });
    expect(await walk(page, `${link}&view=present`, byKey)).toEqual(pages);
    expect(await overflowing(page, '.talk')).toEqual([]);
    await page.setViewportSize({ width: 1920, height: 1080 });
    await walk(page, `${link}&view=present`, byKey);
  });

const SCREENS = [
  [390, 664, ''],
  [1024, 768, '&view=present'],
  [1920, 1080, '&view=present'],
];

for (const lang of ['en', 'id'])
  test(
    `the keys show each puzzle's solution, which fits and does not count, in ${lang}`,
    { tag: lang === 'en' ? [] : '@full' },
    async ({ page }) => {
      test.setTimeout(200_000);
      await page.goto('/#v1:lesson=puzzles');
      await page.locator('.ask').waitFor();
      for (const [width, height, view] of SCREENS) {
        await page.setViewportSize({ width, height });
        const pages = await walk(page, `v1:lesson=puzzles&lesson.step=1&lang=${lang}${view}`, byKey);
        expect(pages.map((link) => link.includes('page=solution'))).toEqual(Array(4).fill([false, true]).flat());
        if (!view) await expect(page.locator('.score')).toContainText(/ 0 \w+ 4/);
      }
      await show(page, 'v1:lesson=puzzles&lesson.page=solution&lang=en');
      await expect(page.getByLabel('key column')).toHaveValue('customer');
      await page.keyboard.press('PageUp');
      await expect(page.getByLabel('key column')).toHaveValue('region');
    },
  );

test('an own step with four options of 40 characters fits every screen', async ({ page }) => {
  const guesses = ['0-2', '3-5', '6-8', '9-10'].map((range) => `${range} = Somewhere between these numbers of keys.`);
  const question = 'How many of our shops have the same partition in both topics?';
  const steps = [
    { link: 'v1:', lead: 'Orders has 6 partitions, and payments 8.', question, take: 'Match the counts.', guesses },
  ];
  const link = `v1:lesson=own&lesson.step=1&lesson.text=${encodeURIComponent(JSON.stringify({ steps }))}`;
  await page.goto(`/#${link}`);
  await page.locator('.ask').waitFor();
  for (const [width, height, view] of SCREENS) {
    await page.setViewportSize({ width, height });
    expect(await walk(page, link + view, byKey)).toHaveLength(2);
  }
});

test('every optional tab continues to the why, by either way', { tag: '@full' }, async ({ page }) => {
  test.setTimeout(400_000);
  await page.goto('/#v1:lesson=partitions');
  await page.locator('.ask').waitFor();
  for (let step = 2; step <= 12; step++) {
    const [answer, reached] = [`v1:lesson=partitions&lesson.step=${step}&lesson.guess=0`, new Set()];
    await show(page, answer);
    for (const tab of [null, ...(await page.locator('.states [aria-pressed="false"]').all())])
      for (const advance of [byButton, byKey]) {
        await show(page, answer);
        await tab?.click();
        await settled(page);
        await advance(page);
        await settled(page);
        reached.add((await linkOf(page)).split('&').sort().join('&'));
      }
    expect([...reached]).toEqual([expect.stringContaining('page=why')]);
  }
});

test('a typed name continues to the why', async ({ page }) => {
  const answer = 'v1:lesson=partitions&lesson.guess=0';
  await page.goto(`/#${answer}`);
  for (const keys of [[], ['PageDown'], ['Enter', 'PageDown'], ['Escape', 'Space']]) {
    await page.getByLabel('Your name').fill('budi');
    await settled(page);
    for (const key of keys) await page.keyboard.press(key);
    if (keys.length === 0) await byButton(page);
    await expect(page.locator('.told')).toContainText('Why.');
    await show(page, answer);
  }
});

test('a saved lesson opens in the editor, and saves again without loss', async ({ page }) => {
  const first = {
    link: 'v1:b=7',
    question: 'First?',
    intro: { title: 'Terms', text: 'A **key**.' },
    changes: ['b=6', 'b=12'],
    texts: ['Six', 'Twelve'],
    why: { text: 'Because.', change: 2 },
    fix: 'Use six.',
    notes: ['Pause.'],
    shows: 'by=keys',
    answer: 'Few.',
    proof: 1,
  };
  const second = { link: 'v1:', question: 'Second?' };
  const lesson = { title: 'Ours', version: 3, steps: [first, second] };
  const choose = (text) =>
    page
      .locator('.compose input[type="file"]')
      .setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  const saved = async () => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save as a file' }).click(),
    ]);
    return JSON.parse(readFileSync(await file.path(), 'utf8'));
  };
  await page.goto('/#v1:lesson=new');
  await choose(JSON.stringify(lesson));
  await expect(page.getByLabel('Lesson title')).toHaveValue('Ours');
  await expect(page.getByText('too long for a QR code')).toBeVisible();
  await expect(page.locator('.warnings')).toHaveText(/^Field “version”: There is no such field/);
  expect(await saved()).toEqual(lesson);

  await page.getByLabel('Why (').first().fill('So.');
  await page.getByRole('button', { name: 'Move down' }).click();
  await expect(page.getByRole('button', { name: 'Move up' })).toBeFocused();
  await settled(page);
  await Promise.all([page.waitForEvent('dialog').then((dialog) => dialog.dismiss()), choose(JSON.stringify(lesson))]);
  await choose('{');
  await expect(page.locator('.compose > .issue')).toContainText('JSON');
  expect((await saved()).steps).toEqual([second, { ...first, why: { text: 'So.', change: 2 } }]);
});

test('a solved puzzle and a typed name are kept, until the lesson starts over', async ({ page }) => {
  await page.goto('/#v1:lesson=puzzles');
  const jump = async (step) => {
    await page.locator('[data-do="jump"]').selectOption(step);
    await settled(page);
  };
  await page.getByLabel('key column').selectOption('customer');
  await expect(page.getByText('Solved.')).toBeVisible();
  for (const step of ['2', '1']) await jump(step);
  await expect(page.getByText('Solved.')).toBeVisible();
  await jump('5');
  await page.getByRole('button', { name: 'Puzzles', exact: true }).click();
  await expect(page.getByText('Solved.')).toBeVisible();

  await show(page, 'v1:lesson=partitions&lesson.guess=2');
  await page.getByLabel('Your name').fill('budi');
  await page.keyboard.press('Enter');
  await settled(page);
  await byButton(page);
  await expect(page.locator('.told')).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(page.locator('.queues')).toContainText('budi');

  await jump('13');
  await expect(page.locator('.lesson .end')).toContainText('Your guess');
  await page.getByRole('button', { name: 'Start over' }).click();
  await jump('13');
  await expect(page.locator('.lesson .end')).not.toContainText('Your guess');
});

test('the editor refuses choices of which none is correct', async ({ page }) => {
  await page.goto('/#v1:lesson=new');
  await page.getByText('More options').click();
  await page.getByLabel('Answer choices').fill('None\nOne');
  await page.getByRole('button', { name: 'Start lesson' }).click();
  await expect(page.getByText('No choice matches the answer, 1 of 10.')).toBeVisible();
  await page.getByLabel('Answer choices').fill('0 = None\n1 = One');
  await page.keyboard.press('Tab');
  await expect(page.getByText('No choice matches')).toBeHidden();
});

test('a lesson does not start while a change in the chart is undecided', async ({ page }) => {
  await page.goto('/#v1:lesson=new');
  await page.locator('.compose input[data-field="b"]').fill('6');
  await expect(page.getByText('not in the lesson yet')).toBeVisible();
  await page.getByRole('button', { name: 'Start lesson' }).click();
  await expect(page.getByRole('button', { name: 'Add as a change to try' })).toBeFocused();
  // The editor leaves a presenter's keys to the browser.
  const press = () => document.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', cancelable: true }));
  expect(await page.evaluate(press)).toBe(true);
});

test('the recap counts right guesses and marks missed ones, and Lessons resumes there', async ({ page }) => {
  await page.goto('/#v1:lesson=partitions&lesson.steps=3,6');
  await page.locator('.intro').waitFor();
  for (const step of [3, 6])
    await show(page, `v1:lesson=partitions&lesson.steps=3,6&lesson.step=${step}&lesson.guess=1&lesson.choice=1`);
  await page.locator('[data-do="jump"]').selectOption('13');
  await expect(page.locator('.score')).toContainText('Right guesses: 1 of 2.');
  await expect(page.locator('.end li').filter({ has: page.locator('.missed') })).toHaveText(/co-partitioned/);
  await expect(page.locator('.end')).not.toContainText('How many');
  await page.getByRole('button', { name: 'Try your own keys' }).click();
  await page.getByRole('button', { name: 'Lessons' }).click();
  await expect(page.locator('.score')).toContainText('Right guesses: 1 of 2.');
  await show(page, 'v1:lesson=sizing&lesson.step=1');
  await page.locator('[data-guess]').first().click();
  await show(page, 'v1:lesson=partitions&lesson.steps=3,6&lesson.step=13');
  await expect(page.locator('.score')).toContainText('Right guesses: 1 of 2.');
});

test('the editor copies a running lesson, keeps the chart of its fix, and restores a question', async ({ page }) => {
  const steps = [{ link: 'v1:', question: 'Ours?', changes: ['b=6'], fix: 'Use six.' }];
  await page.goto(`/#v1:lesson=own&lesson.text=${encodeURIComponent(JSON.stringify({ steps }))}`);
  await page.locator('[data-do="choose"]').selectOption('new');
  await page.getByText('More options').click();
  await page.getByLabel('Changes to try').fill('b=6\nb=12');
  await page.getByRole('button', { name: 'Remove', exact: true }).click();
  await expect(page.locator('.compose fieldset')).toHaveCount(0);
  await page.getByRole('button', { name: 'Restore the removed question' }).click();
  await expect(page.getByLabel('Question', { exact: true })).toHaveValue('Ours?');
  await expect.poll(async () => decodeURIComponent(await linkOf(page))).toContain('{"text":"Use six.","change":1}');
  await page.getByLabel('The chart that shows the fix').selectOption('2');
  await expect.poll(async () => decodeURIComponent(await linkOf(page))).toContain('{"text":"Use six.","change":2}');
});

test('an own step names its topic and its salt, and the recap has its answer', async ({ page }) => {
  const step = { link: 'v1:panel=load', question: 'Ours?', figure: 'load.a.busiestShare', changes: ['a.salt=7'] };
  const text = encodeURIComponent(JSON.stringify({ steps: [step] }));
  await page.goto(`/#v1:lesson=own&lesson.text=${text}&lesson.step=1&lesson.guess=0`);
  await expect(page.getByRole('button', { name: 'market-updates: 7 salt buckets' })).toBeVisible();
  await expect(page.getByText('Ours?').filter({ visible: true })).toHaveCount(1);
  await page.locator('[data-do="jump"]').selectOption('2');
  await expect(page.locator('.end li')).toContainText('The busiest partition of market-updates gets 54%');
});
