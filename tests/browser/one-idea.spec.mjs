// The embed dialog's default figure: how few actions it takes, and that each export works on another site.

import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

import { serve } from '../hosts/server.mjs';
import {
  act,
  axe,
  copiesOnlyAtPress,
  downloadFiles,
  expect,
  iframeAction,
  open,
  paste,
  settled,
  sideways,
  test,
} from './support.mjs';

const click = (selector) => (page) => page.locator(selector).click();
const example = (id) => [click('[data-menu="examples"]'), click(`.examples-menu [data-preset="${id}"]`)];
const foldedExample = (id) => example(id).toSpliced(1, 0, click('.examples-menu summary'));
const EMBED = [click('[data-menu="share"]'), click('[data-act="embed"]')];
const readerTypes = (page) => page.getByLabel('Readers can type a key').click();
const kafkajs = (page) => page.locator('select[data-field="assignor"]:visible').selectOption('kafkajs');

/** The clicks and selections that set up each figure of essay/figures.html. */
const FIGURES = {
  'same-key': [...example('aligned'), ...EMBED],
  'one-key': [...EMBED, readerTypes],
  'key-column': [...foldedExample('symbol-or-user'), ...EMBED],
  client: [...example('wrong-client'), ...EMBED],
  'hash-tags': [click('[role="tab"][data-panel="redis"]'), ...EMBED],
  assignor: [...example('round-robin-trap'), kafkajs, ...EMBED],
  murmur2: [...foldedExample('murmur2-steps'), ...EMBED],
  'hot-region': [...foldedExample('hot-region'), ...EMBED],
  'shop-orders': [...foldedExample('shop-orders'), ...EMBED],
};

async function perform(page, actions) {
  await copiesOnlyAtPress(page);
  for (const action of actions) {
    await action(page);
    await settled(page);
  }
}

async function shownCode(page) {
  const box = page.locator('.embed-dialog textarea');
  await expect(box).toBeVisible();
  return box.inputValue();
}

const NEED_ENGINE = ['one-key', 'murmur2'];

/** Pastes the dialog's code twice into a page on another origin, and compares each state there, with scripts off, to the live preview. */
async function expectSnippetWorks(page, browser) {
  const code = await shownCode(page);
  expect(gzipSync(code).length).toBeLessThanOrEqual(15_000);
  const blog = await serve(test.info().outputPath(), { page: `<!doctype html><meta charset="utf-8">${code}${code}` });
  const reader = await browser.newPage({ javaScriptEnabled: false, viewport: { width: 320, height: 800 } });
  const requests = [];
  reader.on('request', (request) => requests.push(request.url()));
  await reader.goto(`${blog.address}/page.html`);
  const [card, other] = await reader.locator('.cp-card').all();
  const live = page.locator('.embed-preview .result > span:not([class])').first();
  const initial = await card.locator('figcaption:visible > :first-child').textContent();
  await expect(live).toHaveText(initial);
  const results = new Set();
  for (let left = await card.getByRole('radio').count(); left > 0; left -= 1) {
    await card.locator(':checked').press('ArrowRight');
    const choice = await card.locator(':checked').evaluate(({ name, value }) => [name, value]);
    await page.locator('.embed-preview co-partition').evaluate((figure, edit) => figure.edit(...edit), choice);
    const result = await card.locator('figcaption:visible > :first-child').textContent();
    results.add(result);
    expect(result).not.toMatch(/assum|^If /i);
    await expect(live).toHaveText(result);
    await expect(card.getByRole('img')).toHaveCount(1);
    await expect(card).toHaveCSS('height', '460px');
    await expect(other.locator('figcaption:visible > :first-child')).toHaveText(initial);
  }
  expect(results.size).toBeGreaterThan(1);
  expect([requests.length, await sideways(reader)]).toEqual([1, 0]);
  await reader.close();
  await blog.close();
}

for (const [id, setup] of Object.entries(FIGURES))
  test(
    `the figure ${id} takes at most six actions`,
    { tag: ['one-key', 'client'].includes(id) ? [] : '@full' },
    async ({ page, browser }) => {
      const actions = [...setup, click('[data-act="copy-element"]')];
      expect(actions.length).toBeLessThanOrEqual(6);
      await open(page, '', false);
      await perform(page, actions);
      const code = await shownCode(page);
      const gallery = readFileSync(new URL('../../www/essay/figures.html', import.meta.url), 'utf8');
      expect(new RegExp(`<co-partition id="${id}" (.*)>`).exec(gallery)[1]).toBe(
        /<co-partition (.*)>/.exec(code)[1].replace(/ style=".*?"| data-snippet/g, ''),
      );
      if (NEED_ENGINE.includes(id)) expect(code).toMatch(/^<script .*\n<div .*\n<co-partition /);
      else await expectSnippetWorks(page, browser);
    },
  );

for (const [name, link, tag = '@full'] of [
  ...[6, 8].map((count) => [
    `joined keys at 6 and ${count}`,
    `v1:origin=own&join=keyed&b=${count}&assumed=a,b,a.client,b.client,members,masters&rows=maple;birch;cedar;oak`,
  ]),
  ['keys', 'v1:origin=own&a=4&b=10&assumed=b,masters&rows=maple;birch;%3Cb%3E;cedar;oak', []],
  ['hash tags', 'v1:origin=own&topics=1&panel=redis&masters=3&rows=cart:17;user:17:profile;cart:23;user:23:profile'],
])
  test(`a snippet of own ${name} works without scripts`, { tag }, async ({ page, browser }) => {
    await open(page, link, false);
    await perform(page, [...EMBED, click('[data-act="copy-element"]')]);
    await expectSnippetWorks(page, browser);
    // Only what the figure depends on is confirmed.
    const report = await page.locator('.embed-preview co-partition').evaluate((element) => element.report);
    expect([report.issues, report.link.includes('assumed=masters')]).toEqual([[], link.includes(',masters')]);
  });

test("the live figure keeps the reader's choice and focus, and loads only its own files", async ({ page }) => {
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));
  const engine = new Promise((resolve) => page.route('**/copartition_bg.wasm*', resolve));
  await page.goto('/essay/figures.html', { waitUntil: 'domcontentloaded' });
  const figure = page.locator('#same-key');
  await figure.getByRole('radio', { name: '8' }).check();
  await expect(figure.locator('.cp-card figcaption:visible')).toHaveText(/^1 of 10/);
  await axe(page, '#same-key');
  await (await engine).continue();
  await expect(figure.locator('.result')).toHaveText(/^1 of 10/);
  await expect(figure.locator('button[data-value="8"]')).toBeFocused();
  expect(requests.filter((url) => /\/(style\.css|en\.json)/.test(url))).toEqual([]);
});

for (const name of ['figures.html', 'figures.id.html'])
  test(`${name} shows nine figures, each with its own markup and fallback`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 800 });
    await page.goto(`/essay/${name}`);
    for (const id of Object.keys(FIGURES)) {
      const figure = page.locator(`#${id}`);
      await figure.scrollIntoViewIfNeeded();
      await expect(figure.locator('.result > span:not([class])')).toHaveText(
        await figure.evaluate((host) => {
          const index = [...host.querySelectorAll('input')].findIndex(({ checked }) => checked);
          return host.querySelectorAll('figcaption')[Math.max(index, 0)].firstChild.textContent;
        }),
      );
      await expect(figure).toHaveCSS('height', '460px');
      const [link, controls] = [await figure.getAttribute('link'), await figure.getAttribute('controls')];
      await expect(page.locator(`#${id} + pre`)).toContainText(
        `link="${link.replaceAll('&', '&amp;')}" compact caption legend controls="${controls}"`,
      );
    }
    expect(await sideways(page)).toBe(0);
    await axe(page);
  });

for (const kind of ['copy-element', 'copy-frame', 'download'])
  test(
    `${kind} shows its result on another origin`,
    { tag: kind === 'copy-frame' ? [] : '@full' },
    async ({ page, browser }, info) => {
      const site = await serve(process.env.SITE ?? 'www');
      await page.goto(`${site.address}/#v1:panel=redis`);
      await perform(page, EMBED);
      const saving = kind === 'download' && page.waitForEvent('download');
      const isFramed = kind !== 'copy-element';
      if (isFramed) await iframeAction(page, kind);
      else await page.getByLabel('Add hover and animation').check();
      await act(page, kind).click();
      const file = await saving;
      if (file) await file.saveAs(info.outputPath(file.suggestedFilename()));
      else await downloadFiles(page, info.outputPath());
      // An unbundled site has no engine to put in a file.
      const isStatic = file && (await page.getByText('The file will be static').isVisible());
      const blog = await serve(info.outputPath(), { page: `<meta charset="utf-8">${await shownCode(page)}` });
      const visit = async (reader) => {
        await reader.goto(`${blog.address}/page.html`);
        return isFramed ? reader.frameLocator('iframe') : reader;
      };

      const figure = await visit(page);
      if (!isFramed) await page.getByRole('button', { name: 'Explore' }).click();
      if (!isStatic) {
        await expect(figure.locator('.result')).toContainText('0 of 10');
        await expect(figure.locator('.result')).not.toContainText('10 of 10');
        await figure.locator('button[data-value="on"]').click();
        await expect(figure.locator('.result')).toContainText('10 of 10');
      }
      await expect(page.locator(isFramed ? 'iframe' : 'co-partition')).toHaveCSS('height', '460px');
      if (isFramed) expect(await figure.locator('html').evaluate((root) => root.scrollHeight)).toBe(460);

      if (kind !== 'copy-frame') {
        const noScript = await browser.newPage({ javaScriptEnabled: false });
        const fallback = await visit(noScript);
        await expect(fallback.locator('figcaption:visible')).toHaveText(/^0 of 10/);
        await expect(fallback.getByRole('img')).toContainText('9301');
        expect((await fallback.locator('.cp-card').boundingBox()).height).toBeLessThanOrEqual(460);
        await noScript.close();
      }
      await Promise.all([site.close(), blog.close()]);
    },
  );

test('an own lesson shows its result on another origin', { tag: '@full' }, async ({ page, context }, info) => {
  const lesson = { steps: [{ link: 'v1:', question: 'How many pairs?', figure: 'redis.together of redis.pairs' }] };
  const site = await serve(process.env.SITE ?? 'www', { headers: { 'access-control-allow-origin': '*' } });
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(
    `${site.address}/#v1:lesson=own&lesson.step=2&lesson.text=${encodeURIComponent(JSON.stringify(lesson))}`,
  );
  await page.getByRole('button', { name: 'Copy for an article' }).click();
  await expect(page.locator('[data-done]')).toHaveCount(1);
  const blog = await serve(info.outputPath(), { page: await page.evaluate(() => navigator.clipboard.readText()) });
  await page.goto(`${blog.address}/page.html`);
  await page.locator('[data-guess]').first().click();
  await expect(page.locator('.outcome h2')).toHaveText('Pairs that share a slot: 0 of 10.');
  await Promise.all([site.close(), blog.close()]);
});

test('a closed dialog is garbage-collected', async ({ page }) => {
  await open(page, '', false);
  for (let round = 0; round < 3; round += 1) {
    await perform(page, EMBED);
    // A locator could hold on to the dialog.
    await page.waitForFunction(() => {
      const dialog = document.querySelector('co-partition').shadowRoot.querySelector('dialog:has(.embed-preview)');
      if (dialog) window.firstDialog ??= new WeakRef(dialog);
      return dialog !== null;
    });
    await page.keyboard.press('Escape');
  }
  const isCollected = () => page.requestGC().then(() => page.evaluate(() => window.firstDialog.deref() === undefined));
  await expect.poll(isCollected).toBe(true);
});

test('no dialog opens if the view is replaced while it loads', { tag: '@source' }, async ({ page, problems }) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route('**/share/embed-dialog.js', (route) => released.then(() => route.continue()));
  await open(page, '', false);
  await perform(page, EMBED);
  await page.locator('co-partition').evaluate((element) => element.setAttribute('controls', 'basic'));
  await settled(page);
  release();
  await page.evaluate(() => import('./share/embed-dialog.js').then(() => new Promise(requestAnimationFrame)));
  expect(problems).toEqual([]);
  await expect(page.locator('.embed-dialog')).toHaveCount(0);
});

test('a title goes into the snippet and comes back with it, and Copy is always in sight', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '', false);
  await perform(page, EMBED);
  await expect(act(page, 'copy-element')).toBeInViewport({ ratio: 1 });
  const title = 'Do <b>6</b> & 8 match?';
  await page.getByLabel('Title (optional)').fill(title);
  const figure = page.locator('.embed-preview co-partition');
  await expect(figure.locator('.figure-title')).toHaveText(title);
  await expect(figure.locator('.marks')).toContainText('different partition');
  expect((await figure.boundingBox()).height).toBe(460);
  await act(page, 'copy-element').click();
  const code = await shownCode(page);
  expect(code).toContain('<p class="cp-title"><b>Do &lt;b&gt;6&lt;/b&gt; &amp; 8 match?</b></p>');
  await page.keyboard.press('Escape');
  await paste(page, code);
  await perform(page, EMBED);
  await expect(page.getByLabel('Title (optional)')).toHaveValue(title);
});
