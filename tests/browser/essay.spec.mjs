// The essay, and with it compact figures and the elements that bind prose to them.

import { axe, expect, settled, sideways, test } from './support.mjs';

const boxes = (page) =>
  page.locator('main > section, .stage, co-partition').evaluateAll((all) => all.map((one) => one.offsetHeight));
const guessOf = (page, id) => page.locator(`co-partition-guess[for="${id}"]`);
const yoursOf = (page, id) => page.locator(`co-partition-if[for="${id}"]:visible`);

/** Scrolls to a figure, since it loads only near the screen. */
async function visit(figure) {
  await figure.evaluate((one) => one.parentElement.scrollIntoView());
  await expect(figure.locator('.frame')).toBeVisible();
  await figure.evaluate((one) => one.settled);
}

async function post(page, markup) {
  const body = `<!doctype html><html lang="en"><title>Post</title><script type="module" src="./co-partition-define.js"></script>${markup}`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/post.html');
}

/** What a phone's browser leaves for the page. */
const SCREEN_HEIGHT = 720;

for (const [name, width, colorScheme, tag] of [
  ['index', 390, 'light', []],
  ['id', 1280, 'dark', '@full'],
  ['id', 320, 'dark', '@full'],
])
  test(
    `${name}.html at ${width} px, ${colorScheme}: nothing moves, and a control is on screen with its effect`,
    { tag },
    async ({ page }) => {
      await page.setViewportSize({ width, height: SCREEN_HEIGHT });
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      const engines = [];
      page.on('request', (request) => request.url().endsWith('.wasm') && engines.push(request.url()));
      const script = new Promise((resolve) => page.route('**/co-partition-define.js', resolve));
      await page.goto(`/essay/${name}.html`, { waitUntil: 'commit' });
      await expect(page.locator('body > footer')).toHaveCSS('padding-top', '32px');
      const reserved = await boxes(page);
      await (await script).continue();
      for (const figure of await page.locator('co-partition').all()) await visit(figure);
      expect(await boxes(page)).toEqual(reserved);
      await axe(page, 'co-partition-guess');
      for (const guess of await page.locator('co-partition-guess').all())
        await guess.getByRole('button').last().click();
      await settled(page);
      expect(await boxes(page)).toEqual(reserved);
      expect([await sideways(page), engines.length]).toEqual([0, 1]);
      // Whatever sets or follows a figure is in its stage.
      await expect(page.locator('.prose [for]')).toHaveCount(0);
      // The playground has a fixed height of its own, which its spec checks.
      const stages = await page
        .locator('.stage:not(:has(#playground))')
        .evaluateAll((all) => all.map((one) => one.offsetHeight));
      expect(Math.max(...stages)).toBeLessThanOrEqual(SCREEN_HEIGHT);
      await axe(page);
    },
  );

test("a result waits for the guess, its explanation does not, and the reader's key carries through", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/essay/index.html');
  await visit(page.locator('#hash'));
  await page.getByRole('button', { name: 'jakarta' }).press('Enter');
  await expect(page.locator('#hash .frame input')).toHaveValue('jakarta');
  const guess = guessOf(page, 'topics');
  await visit(page.locator('#topics'));
  await expect(guess.getByRole('button', { pressed: true })).toHaveCount(0);
  await guess.getByRole('button', { name: '3' }).click();
  await expect(page.getByText('The same hash, divided by different counts')).toBeVisible();
  await expect(page.locator('#topics .result')).not.toContainText('jakarta');
  await guess.getByRole('button', { name: 'Lock in 3' }).press('Enter');
  await expect(guess.getByRole('status')).toBeFocused();
  await expect(page.locator('#topics .result')).toHaveText(/^jakarta goes to partition 1 of prices and 1 of/);
  await expect(page.locator('#topics .result .sign')).toHaveClass([/luck/, /off/]);
  await page.locator('#topics .segments button').first().click();
  await expect(page.locator('#topics .result')).toContainText(/All 10|10 of 10/);
  await expect(guess.getByRole('status')).toHaveText('Chance predicts 2 or 3, but with so few keys, luck gave 1.');
});

test('the reader scrubs the cycle of 24', async ({ page }) => {
  await page.goto('/essay/index.html');
  await page.locator('co-partition-cycle').getByRole('slider').fill('25');
  await expect(page.locator('co-partition-cycle')).toContainText('Hash 25: partition 1 in both topics.');
  await expect(page.locator('table.cycle')).toBeHidden();
});

test("the route's last arrow points at the key's partition", async ({ page }) => {
  await page.goto('/essay/index.html');
  await visit(page.locator('#hash'));
  const offset = await page.locator('#hash [data-state="partition"] .step-drawing').evaluate((drawing) => {
    const cell = drawing.querySelector('[data-traced]');
    return parseFloat(getComputedStyle(drawing, '::before').left) - cell.offsetLeft - cell.offsetWidth / 2;
  });
  expect(Math.abs(offset)).toBeLessThan(3);
});

test("a captioned figure shows Kafka's test vector as a signed hash", async ({ page }) => {
  await post(page, '<co-partition preset="kafka-vectors" compact caption></co-partition>');
  await expect(page.locator('[data-state="hash"] code').first()).toHaveText('-973932308');
});

test('a player starts when it comes into view, follows its key and fires no cp-change', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('/essay/index.html');
  const figure = page.locator('#join');
  const play = figure.locator('.replay [data-act="play"]');
  await figure.evaluate((one) => {
    Object.assign(window, { steps: new Set(), changes: 0 });
    one.addEventListener('cp-render', () => window.steps.add(one.report.records.step));
    one.addEventListener('cp-change', () => (window.changes += 1));
    scrollBy(0, one.getBoundingClientRect().top - innerHeight + 100);
  });
  await expect(play).toHaveText('Pause');
  await page.waitForTimeout(800);
  expect(await page.evaluate(() => [...window.steps])).toEqual([0]);
  await visit(figure);
  await expect(play).toHaveText('Replay', { timeout: 15_000 });
  expect(await page.evaluate(() => [[...window.steps], window.changes])).toEqual([[0, 1, 3], 0]);
  expect(await figure.evaluate((one) => one.report.records.events.find(({ step }) => step === 3).key)).toBe('BBRI');

  await visit(page.locator('#resize'));
  await page.locator('#resize').getByRole('button', { name: 'Pause' }).click();
  await expect(page.locator('#resize .replay [data-act="play"]')).toHaveText('Play');
});

for (const [reducedMotion, attribute] of [
  ['reduce', 'autoplay'],
  ['no-preference', ''],
])
  test(`a player stays at its result with ${attribute ? 'reduced motion' : 'no autoplay'}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion });
    await post(page, `<co-partition preset="resize-order" compact caption ${attribute}></co-partition>`);
    const play = page.locator('.replay [data-act="play"]');
    await expect(play).toBeVisible();
    await expect(play).toHaveText('Replay', { timeout: 3000 });
  });

test('a guess with fields takes its answer from the changed figure', async ({ page }) => {
  const guess =
    '<co-partition-guess for="f" path="alignment.keysTogether" options="1|10" fields="b=6">?</co-partition-guess>';
  await post(page, `${guess}${guess}<co-partition id="f" compact caption></co-partition>`);
  // The second guess finds its fields applied already.
  for (const one of await guessOf(page, 'f').all()) {
    await one.getByRole('button', { name: 'Just show me' }).click();
    await expect(one.getByRole('status')).toHaveText('The answer is 10.');
  }
});

/** For each condition, the two values that it says are equal or not. */
const COMPARED = {
  sameConsumer: ['consumerA', 'consumerB'],
  moves: ['a', 'resized'],
};

for (const [name, key] of [
  ['index', 'BBRI'],
  ['index', 'jakarta'],
  ['id', `}&é ${'long'.repeat(20)}`],
])
  test(
    `${name}.html: the prose about ${key.slice(0, 8)} is true in every state`,
    { tag: '@full' },
    async ({ page }) => {
      await page.setViewportSize({ width: 390, height: SCREEN_HEIGHT });
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto(`/essay/${name}.html`);
      const reserved = await boxes(page);
      await visit(page.locator('#hash'));
      await page.locator('#hash .frame input').fill(key);
      await expect.poll(() => page.locator('#hash').evaluate((one) => one.report.yours.key)).toBe(key);
      for (const figure of await page.locator('co-partition[controls*="="]:has(+ .yours)').all()) {
        await visit(figure);
        const { id, controls, concealed } = await figure.evaluate((one) => ({
          id: one.id,
          controls: one.controls,
          concealed: one.concealed,
        }));
        if (concealed) await guessOf(page, id).getByRole('button').last().click();
        const [field, values] = controls.split(' ')[0].split('=');
        for (const value of values.split('|')) {
          await figure.evaluate((one, fields) => (one.apply(fields), one.settled), `${field}=${value}`);
          const yours = await figure.evaluate((one) => one.report.yours);
          const prose = yoursOf(page, id);
          const compared = COMPARED[(await prose.getAttribute('path')).replace('yours.', '')];
          const numbers = new Set(compared.map((one) => String(yours[one])));
          await expect(prose.locator('co-partition-value')).toHaveText([key, ...numbers]);
          expect(await boxes(page)).toEqual(reserved);
        }
      }
    },
  );

test('a wrong id, field or path is named in the console', async ({ page, problems }) => {
  await post(
    page,
    `<co-partition id="f" compact controls="a bee"></co-partition>
    <co-partition-set for="g" fields="b=6">a</co-partition-set> <co-partition-set for="f" fields="bee=6">b</co-partition-set>
    <co-partition-value for="f" path="no.such">kept</co-partition-value>
    <co-partition-if for="f" path="nor.this">c</co-partition-if> <co-partition-guess for="f" reveals="h">d</co-partition-guess>`,
  );
  await expect.poll(() => problems.length).toBe(6);
  const logged = problems.splice(0).join('\n');
  for (const part of [
    'cannot show bee',
    'has the id "g"',
    '"bee" is not a link field',
    'at the path "no.such"',
    '"nor.this"',
    'has the id "h"',
  ])
    expect(logged).toContain(part);
  await expect(page.locator('co-partition-value')).toHaveText('kept');
});

test('an iframe takes compact and a list of controls', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto('/embed.html?compact&controls=tags#v1:panel=redis');
  await expect(page.locator('[data-control]')).toHaveCount(1);
  await expect.poll(async () => (await page.locator('co-partition').boundingBox()).height).toBe(420);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the essay has its figures and its answers', async ({ page }) => {
    await page.goto('/essay/index.html');
    await expect(page.locator('co-partition figure:visible')).toHaveCount(11);
    await expect(page.getByRole('button')).toHaveCount(0);
    await expect(page.locator('[id$="-answer"]:visible')).toHaveCount(3);
    await expect(page.locator('#topics figcaption:visible')).toContainText('partition 3 of prices and 7 of');
  });
});
