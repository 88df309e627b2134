// co-partition-lazy.js: a static figure becomes live when a reader needs it, and nothing is lost in the swap.

import { copyFigures } from '../post.mjs';
import { article } from './article.mjs';
import { hold } from './downloads.mjs';
import { act, axe, test as base, expect, menu, open, paste, sideways } from './support.mjs';

const test = base.extend({
  codes: [
    async ({ browser }, use) => {
      const page = await browser.newPage();
      const [playground, mapping, , , snippet] = await copyFigures(page, process.env.COPARTITION_URL);
      await page.close();
      const marked = snippet.replace('<co-partition', '$& id="topics"');
      // Without its marker, a snippet is a live figure that has no key field.
      await use({ playground, mapping, marked, snippet: marked.replace(' data-snippet', '') });
    },
    { scope: 'worker' },
  ],
});

const CSS = 'body{max-width:1100px}';
const post = (page, figure, more) => article(page, { figure, script: 'co-partition-lazy.js', css: CSS, ...more });
const figure = (page) => page.locator('co-partition').first();
const key = (page) => page.locator('.cp-row input:not([type="radio"])');
const isDefined = (page) => page.evaluate(() => Boolean(customElements.get('co-partition')));
const set = (fields) => `<co-partition-set for="topics" fields="${fields}">Set ${fields}</co-partition-set>`;
const rounded = async (locator) => Object.values(await locator.boundingBox()).map(Math.round);
const titled = (code, title) =>
  code
    .replace('<co-partition', `$& heading="${title}"`)
    .replace('</style>', `$&<p class="cp-title"><b>${title}</b></p>`);

const FORMS = {
  playground: [({ playground }) => playground, '.cp-row .add', '.addform'],
  'key and choice': [({ mapping }) => titled(mapping, 'Do six partitions on one side match eight on the other side?')],
  'key alone': [
    ({ mapping }) => mapping.replace(/controls="yours[^"]*"/g, 'controls="yours"').replace(/<form[^]*<\/form>/, ''),
  ],
};

for (const [name, [markup, early = '.cp-row label > [type="text"]', live = '[data-field="yours"]']] of Object.entries(
  FORMS,
))
  for (const width of [390, 580, 720, 1280])
    test(
      `${name} at ${width} px keeps the word, the caret and its place`,
      { tag: width === 390 ? [] : '@full' },
      async ({ page, codes }) => {
        await page.setViewportSize({ width, height: 1100 });
        const release = await hold(page, '**/*.wasm');
        await post(page, markup(codes));
        const before = [await rounded(figure(page)), await rounded(page.locator(early))];
        await axe(page, 'co-partition');
        await key(page).pressSequentially('mple');
        for (let step = 0; step < 3; step += 1) await page.keyboard.press('ArrowLeft');
        await expect(page.locator('.cp-row [role="status"]')).toHaveText('Loading…');
        await expect.poll(() => isDefined(page)).toBe(true);
        expect([await rounded(figure(page)), await rounded(page.locator(early))]).toEqual(before);
        release();
        await expect(page.locator('.frame :is(.add, [data-field="yours"])')).toBeFocused();
        expect([await rounded(figure(page)), await rounded(page.locator(live))]).toEqual(before);
        await page.keyboard.type('a\n');
        await expect(page.locator('.says, .result')).toContainText('maple');
        expect(await sideways(page)).toBe(0);
      },
    );

test('pointing at a field loads only the scripts', async ({ page, codes }) => {
  const paths = [];
  page.on('request', (request) => paths.push(new URL(request.url()).pathname));
  await post(page, codes.mapping);
  await page.getByRole('radio', { name: '12' }).check();
  expect(paths).not.toContain('/co-partition.js');
  await Promise.all([page.waitForResponse('**/co-partition.js'), key(page).hover()]);
  await page.waitForLoadState('networkidle');
  expect([paths.filter((path) => path.includes('pkg/')), await isDefined(page)]).toEqual([[], false]);
  await key(page).focus();
  await expect(figure(page).locator('button[aria-pressed="true"]')).toHaveText('12');
});

test("a playground's keys and presses are replayed in order", async ({ page, codes }) => {
  const release = await hold(page, '**/co-partition-define.js');
  await post(page, codes.playground);
  await key(page).pressSequentially('<b>oak\n');
  await expect(page.locator('.cp-row [role="status"]')).toHaveText('Loading… 1 entered');
  await page.getByRole('button', { name: 'Remove a partition from notifications' }).click({ clickCount: 2 });
  await page.getByRole('button', { name: 'Alignment' }).press('Enter');
  release();
  await expect(page.getByRole('tab', { name: 'Alignment', selected: true })).toBeFocused();
  await expect(page.locator('.says')).toContainText('<b>oak');
  await expect(page.locator('[data-field="b"]')).toHaveValue('6');
  await page.locator('.frame .add').pressSequentially('acme,40%\n');
  await expect(page.locator('.says')).toContainText('acme');
});

test('a click that spans the arrival of the engine counts', async ({ page, codes }) => {
  await post(page, codes.playground);
  await page.getByRole('button', { name: 'Load' }).hover();
  const loaded = page.waitForResponse('**/*.wasm');
  await page.mouse.down();
  await (await loaded).finished();
  await page.evaluate(() => import('./pkg/copartition.js').then(() => new Promise((later) => setTimeout(later, 1000))));
  await page.mouse.up();
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Load');
});

for (const [last, value] of [
  ['button', '6'],
  ['value', '12'],
])
  test(`the ${last} that was chosen last holds`, async ({ page, codes }) => {
    const release = await hold(page, '**/*.wasm');
    await post(page, codes.snippet + set('b=6'));
    const steps = [
      () => page.getByRole('radio', { name: '12' }).check(),
      () => page.getByRole('button', { name: 'Set b=6' }).press('Enter'),
    ];
    for (const step of last === 'button' ? steps : steps.reverse()) await step();
    release();
    await expect(figure(page).locator('button[aria-pressed="true"]')).toHaveText(value);
    if (last === 'button') await expect(page.getByRole('button', { name: 'Set b=6' })).toBeFocused();
  });

test('a value loads the engine if prose is bound to it', async ({ page, codes }) => {
  await post(
    page,
    `${codes.snippet}<co-partition-value for="topics" path="alignment.keysTogether">1</co-partition-value>`,
  );
  await page.getByRole('radio', { name: '6' }).check();
  await expect(page.locator('co-partition-value')).toHaveText('10');
});

test('a figure that a router inserts gets its button, in its language', async ({ page, codes }) => {
  await post(page, '');
  const html = codes.snippet.replace('lang="en"', 'lang="id"');
  await page.locator('#next').evaluate((next, html) => next.insertAdjacentHTML('beforebegin', html), html);
  await page.getByRole('button', { name: 'Jelajahi' }).press('Enter');
  await expect(figure(page).locator('button[aria-pressed="true"]')).toBeFocused();
});

test('a figure without a static form loads on approach', async ({ page }) => {
  await post(page, '<co-partition compact caption concealed></co-partition>', { before: 60 });
  await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => setTimeout(painted, 100))));
  expect(await isDefined(page)).toBe(false);
  await page.locator('#next').scrollIntoViewIfNeeded();
  await expect(page.locator('.frame')).toBeVisible();
});

test('a snippet has no button, and goes live with another figure', async ({ page, codes }) => {
  await post(page, codes.marked + codes.mapping);
  await expect(key(page)).toBeVisible();
  await expect(page.getByRole('button')).toHaveCount(0);
  await key(page).focus();
  await expect(figure(page).locator('.frame')).toBeVisible();
});

test('without scripts, a playground has its result, counts and chart, and no control', async ({ browser, codes }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.setContent(codes.playground);
  await expect(page.locator('button:visible, input')).toHaveCount(0);
  await expect(page.locator('.cp-play')).toContainText(/Only 1 of 10 keys.*6 partitions.*8 partitions/s);
  await expect(page.getByRole('img')).toBeVisible();
  expect((await figure(page).boundingBox()).height).toBe(780);
  await page.close();
});

test('both forms honour the four custom properties', async ({ page, codes }) => {
  const css = 'co-partition{--cp-font:serif;--cp-border-color:rgb(1,2,3);--cp-border-width:3px;--cp-radius:2px}';
  const look = (one) =>
    ['fontFamily', 'borderColor', 'borderWidth', 'borderRadius'].map((name) => getComputedStyle(one)[name]);
  await post(page, codes.snippet, { css });
  const expected = ['serif', 'rgb(1, 2, 3)', '3px', '2px'];
  expect(await page.locator('.cp-card').evaluate(look)).toEqual(expected);
  await page.getByRole('button', { name: 'Explore' }).click();
  await expect(page.locator('.frame')).toBeVisible();
  expect(await page.locator('.frame').evaluate(look)).toEqual(expected);
});

test('the loader works under the documented policy', async ({ page, codes }) => {
  const [style, css] = /<style>([^]*)<\/style>/.exec(codes.mapping);
  const policy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; style-src 'self'";
  const markup = codes.mapping.replace(style, '').replace(/ style="[^"]*"/, '');
  await page.route('**/card.css', (route) => route.fulfill({ contentType: 'text/css', body: css }));
  await page.route('**/post.html', (route) =>
    route.fulfill({
      headers: { 'content-type': 'text/html; charset=utf-8', 'content-security-policy': policy },
      body: `<!doctype html><link rel="stylesheet" href="card.css">${markup}`,
    }),
  );
  await page.goto('/post.html');
  await key(page).fill('maple');
  await expect(page.locator('.result')).toContainText('maple');
});

async function reopen(page, code) {
  await open(page, '', false);
  await paste(page, code);
  await expect(act(page, 'undo')).toBeEnabled();
  // The dialog downloads the engine to weigh it. A test build's warning would add a line whenever that ends.
  await page.route('**/copartition_bg.wasm', (route) => route.fulfill({ body: '' }));
  await menu(page, 'share');
  await act(page, 'embed').click();
}

test('a pasted figure keeps its form and its path, and the dialog stays in place', async ({ page }) => {
  const element = '<co-partition link="v1:b=9" compact caption controls="b=6|9"><p>A result</p></co-partition>';
  await reopen(page, `<script type="module" src="/blog/copartition/co-partition-define.js"></script>${element}`);
  await expect(page.getByLabel('Files are at')).toHaveValue('/blog/copartition/');
  await expect(page.getByLabel('Load on approach')).toBeChecked();
  await expect(page.getByText('from an older version')).toBeVisible();
  await act(page, 'copy-element').click({ trial: true });
  const boxes = () => Promise.all([page.getByRole('dialog'), act(page, 'copy-element')].map(rounded));
  const before = await boxes();
  await act(page, 'copy-element').click();
  const code = page.locator('.embed-dialog footer > textarea');
  await expect(code).toHaveValue(/^<script type="module" src="\/blog\/copartition\/co-partition-lazy.js">/);
  await expect(code).not.toHaveValue(/style/);
  expect(await boxes()).toEqual(before);
});

test("another origin's script is offered by name, and not adopted", async ({ page }) => {
  await reopen(
    page,
    '<script src="//cdn.example/x/co-partition-lazy.js"></script><co-partition link="v1:b=9" compact caption>',
  );
  await expect(page.getByLabel('Files are at')).toHaveValue('/copartition/');
  await expect(page.getByText('from an older version')).toHaveCount(0);
  await page.getByRole('button', { name: 'Use https://cdn.example/x/' }).click();
  await expect(page.getByLabel('Files are at')).toHaveValue('https://cdn.example/x/');
});
