// Each file of a figure stalls or fails while a reader types. After "Try again", the figure has all that was typed.

import { readFileSync } from 'node:fs';

import { serve } from '../hosts/server.mjs';
import { copyFigures, postOf } from '../post.mjs';
import { test as base, expect } from './support.mjs';

const { SITE } = process.env;
const TYPES = { js: 'text/javascript', wasm: 'application/wasm', html: 'text/html', css: 'text/css' };
const NOTICES = { stalls: 'Loading stalled.', fails: 'Loading failed.' };
const iframe = (attributes) =>
  `<iframe src="embed.html#controls=playground" name="figure" width="1000" height="780" ${attributes}></iframe>`;

const test = base.extend({
  playground: [
    async ({ browser }, use) => {
      const page = await browser.newPage();
      const [playground] = await copyFigures(page, process.env.COPARTITION_URL);
      await page.close();
      await use(postOf([playground]));
    },
    { scope: 'worker' },
  ],
});
test.skip(!SITE, 'Only the bundled site has the script for a retry, and an iframe of one file.');

const keyList = {
  typed: ['maple\nbir', 'ch\ne', 'l'],
  async expectKeys(figure) {
    await expect(figure.locator('.frame .add')).toHaveValue('el');
    for (const key of ['maple', 'birch']) await expect(figure.locator('.keylist').first()).toContainText(key);
  },
};

/** `typed` is what the reader types while the file is coming, once it has stopped, and after the notice. */
const PLACES = {
  'a playground': { ...keyList, path: '/page.html', markup: (playground) => playground },
  'an iframe': { ...keyList, path: '/page.html', markup: () => iframe(''), isFrame: true },
  'a sandboxed iframe': {
    ...keyList,
    path: '/page.html',
    markup: () => iframe('sandbox="allow-scripts"'),
    isFrame: true,
  },
  'the essay': {
    path: '/essay/index.html',
    typed: ['ma', 'pl', 'e'],
    async expectKeys(page) {
      await expect(page.locator('#hash .result')).toContainText('maple');
      await page.locator('#clients').scrollIntoViewIfNeeded();
      await expect(page.locator('#clients .result')).toContainText('maple');
    },
  },
};

const earlyField = (figure) => figure.locator(':is(.cp-row, .early) input[type="text"]').first();

/** Serves the site, with a file that stops at a byte until `repair` is called. A response that has stopped never resumes. */
async function faultyHost(markup, { path, at } = {}) {
  const stopped = [];
  let state = 'stalls';
  const send = (asked, response) => {
    if (asked !== path || state === 'repaired') return false;
    const file = readFileSync(SITE + path);
    const type = TYPES[path.split('.').at(-1)] ?? 'application/json';
    response.writeHead(200, { 'content-type': type, 'content-length': file.length }).write(file.subarray(0, at));
    if (state === 'fails') response.socket.end();
    else stopped.push(response);
    return true;
  };
  return {
    ...(await serve(SITE, { page: markup, send })),
    isStopped: () => stopped.length > 0,
    fail() {
      state = 'fails';
      for (const { socket } of stopped) socket?.end();
    },
    repair: () => (state = 'repaired'),
  };
}

/** Opens a place with an empty cache, and lets a reader use it. */
async function visit(browser, place, host, read) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  const [errors, requests] = [[], []];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('request', (request) => requests.push(request));
  try {
    await page.clock.install();
    await page.goto(host.address + place.path, { waitUntil: 'commit' });
    await read(page, place.isFrame ? page.frameLocator('iframe') : page);
    expect(errors).toEqual([]);
    return requests;
  } finally {
    await page.close();
    await host.close();
  }
}

/** The middle of each script and fetched file that follows the loader in a real load. An iframe has them in its own file. */
async function faultsOf(browser, place, markup) {
  const requests = await visit(browser, place, await faultyHost(markup), async (page, figure) => {
    if (place === PLACES['a playground']) await earlyField(figure).focus();
    await expect(figure.locator('.frame').first()).toBeVisible();
  });
  const isOfFigure = (request) => !['stylesheet', 'image'].includes(request.resourceType());
  const paths = new Set(requests.filter(isOfFigure).map((request) => new URL(request.url()).pathname));
  // The whole browser also requests the tab's icon, and not as an image.
  for (const path of [place.path, '/co-partition-lazy.js', '/logo.svg']) paths.delete(path);
  return [...paths].flatMap((path) => {
    const text = readFileSync(SITE + path, 'latin1');
    if (!place.isFrame) return [{ name: path, path, at: text.length >> 1 }];
    const body = text.indexOf('<body');
    return [...text.slice(body).matchAll(/<script(?: [^>]*data-file="([^"]+)"[^>]*)?>[^]*?<\/script>/g)].map(
      ({ 0: block, 1: name = 'script.js', index }) => ({ name, path, at: body + index + (block.length >> 1) }),
    );
  });
}

/** Moves the clock past the limit for a stall, again if other files were still arriving. */
const whenStalled = (page, act) =>
  expect(async () => {
    await page.clock.fastForward(16_000);
    await act({ timeout: 2000 });
  }).toPass({ timeout: 30_000 });

async function typeAndRetry(page, figure, place, host, how) {
  // Chromium does not tell a document that its own connection broke.
  const problem = place.isFrame ? 'stalls' : how;
  const field = earlyField(figure);
  // Other figures of the page can fail first.
  const notice = figure.locator('co-partition').first().getByText(NOTICES[problem]);
  const withNotice = (act) => (problem === 'stalls' ? whenStalled(page, act) : act({ timeout: 15_000 }));
  await field.pressSequentially(place.typed[0]);
  await expect.poll(host.isStopped).toBe(true);
  await page.keyboard.type(place.typed[1]);
  if (how === 'fails') host.fail();
  await withNotice(async (options) => {
    const [line, input] = [await notice.boundingBox(options), await field.boundingBox()];
    expect(line.y + line.height, 'the notice is above the field').toBeLessThanOrEqual(input.y);
  });
  await page.keyboard.type(place.typed[2]);
  host.repair();
  await withNotice((options) =>
    notice.getByRole('button', { name: 'Try again' }).click({ ...options, noWaitAfter: true }),
  );
  await place.expectKeys(figure);
}

/** An iframe has no field before its script, and its last files are not needed for a figure. */
async function typeAroundFault(page, figure, place, host, how, isNeeded) {
  await figure.locator(isNeeded ? 'co-partition' : '.frame').waitFor({ state: 'attached' });
  if (how === 'fails') host.fail();
  if (isNeeded) {
    await whenStalled(page, (options) => expect(figure.getByText(NOTICES.stalls)).toBeInViewport(options));
    host.repair();
    await figure.getByRole('button', { name: 'Try again' }).click();
  }
  await figure.locator('.frame .add').pressSequentially(place.typed.join(''));
  await page.clock.fastForward(60_000);
  await place.expectKeys(figure);
}

const isEngine = ({ name }) => name.endsWith('copartition_bg.wasm');
const isScript = ({ name }) => name.endsWith('.js');

for (const [name, place] of Object.entries(PLACES))
  for (const how of Object.keys(NOTICES))
    for (const [files, tag] of [
      ['the engine or a script', []],
      ['any file', '@full'],
    ])
      test(`${name} keeps what was typed if ${files} ${how}`, { tag }, async ({ browser, playground }) => {
        test.slow(tag === '@full');
        const markup = place.markup?.(playground);
        const all = await faultsOf(browser, place, markup);
        const [engine, script] = [all.find(isEngine), all.findLast(isScript)];
        for (const fault of tag === '@full' ? all : [engine, script])
          await test.step(fault.name, async () => {
            const host = await faultyHost(markup, fault);
            const requests = await visit(browser, place, host, async (page, figure) => {
              if (!place.isFrame || fault === engine) await typeAndRetry(page, figure, place, host, how);
              else await typeAroundFault(page, figure, place, host, how, fault.at < engine.at);
              await expect(figure.getByRole('button', { name: 'Try again' })).toHaveCount(0);
              for (const frame of page.frames())
                expect(await frame.evaluate(() => JSON.stringify([location.href, history.state, name]))).not.toContain(
                  'maple',
                );
            });
            expect(requests.map((request) => request.url()).join()).not.toContain('maple');
          });
      });

test('an iframe whose engine trickles in has not stalled', async ({ browser }) => {
  const place = PLACES['an iframe'];
  const file = readFileSync(`${SITE}/embed.html`);
  let sent = file.indexOf('data-file="pkg/copartition_bg.wasm"') + 100_000;
  let response;
  const send = (path, answer) => {
    if (path === '/embed.html')
      (response = answer.writeHead(200, { 'content-type': TYPES.html })).write(file.subarray(0, sent));
    return path === '/embed.html';
  };
  await visit(browser, place, await serve(SITE, { page: place.markup(), send }), async (page, figure) => {
    await earlyField(figure).pressSequentially(place.typed.join(''));
    const received = () =>
      figure
        .locator('script')
        .last()
        .evaluate(({ text }) => text.length);
    for (let step = 0; step < 4; step += 1) {
      const before = await received();
      // The parser may hold text back until more arrives.
      await expect(async () => {
        response.write(file.subarray(sent, (sent += 20_000)));
        expect(await received()).toBeGreaterThan(before);
      }).toPass();
      await page.clock.fastForward(5000);
      expect(await figure.getByText(NOTICES.stalls).count()).toBe(0);
    }
    response.end(file.subarray(sent));
    await place.expectKeys(figure);
  });
});

test('an iframe that is offline does not reload, and keeps its keys for the next try', async ({ browser }) => {
  const place = PLACES['an iframe'];
  const host = await faultyHost(place.markup(), (await faultsOf(browser, place, place.markup())).find(isEngine));
  await visit(browser, place, host, async (page, figure) => {
    await earlyField(figure).pressSequentially(place.typed.join(''));
    host.fail();
    await whenStalled(page, (options) => figure.getByText(NOTICES.stalls).waitFor(options));
    await page.context().setOffline(true);
    await figure.getByRole('button', { name: 'Try again' }).click();
    await expect(earlyField(figure)).toBeFocused();
    await page.context().setOffline(false);
    host.repair();
    await whenStalled(page, (options) =>
      figure.getByRole('button', { name: 'Try again' }).click({ ...options, noWaitAfter: true }),
    );
    await place.expectKeys(figure);
  });
});
