// The time from an edit in the page to its painted charts.
// Runs alone after `cargo xtask dist`: node tests/bench/editing.mjs

import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { serve } from './server.mjs';
import { median } from './timing.mjs';

const ROUNDS = 21;

/** Runs in the page. Milliseconds from the event until layout is done and every visible chart is rasterized. */
async function timeEdit([kind, round]) {
  const element = document.querySelector('co-partition');
  const root = element.shadowRoot;
  const input = root.querySelector('.add');
  const canvases = [...root.querySelectorAll('canvas')].filter((canvas) => canvas.offsetParent);
  const edits = {
    keystroke: () => input.dispatchEvent(new Event('input')),
    enter: () => input.form.requestSubmit(),
    toggle: () => root.querySelector('[role="switch"]').click(),
    // Every count is new, so that no result is cached.
    count: () => root.querySelector('[data-topic="b"] .step:last-child').click(),
  };
  input.value = ['keystroke', 'enter'].includes(kind) ? `${kind}-${round}` : '';
  await element.settled;
  await new Promise((resolve) => setTimeout(resolve));
  // A keystroke needs no report, and is drawn in a microtask.
  const rendered =
    kind !== 'keystroke' && new Promise((resolve) => element.addEventListener('cp-change', resolve, { once: true }));
  const started = performance.now();
  edits[kind]();
  await rendered;
  void element.offsetHeight;
  for (const canvas of canvases) canvas.getContext('2d').getImageData(0, 0, 1, 1);
  const taken = performance.now() - started;
  if (kind === 'keystroke' && root.querySelector('.draft-key .name')?.textContent !== input.value)
    throw new Error('the key was not drawn');
  return taken;
}

/** Opens a file with this many keys in a fresh page. */
async function openKeys(page, url, count, keyOf) {
  await page.goto('about:blank');
  await page.goto(url);
  const buffer = Buffer.from(Array.from({ length: count }, (_, n) => `${keyOf(n)}\n`).join(''));
  await page.locator('.entry input[type="file"]').setInputFiles({ name: 'keys.txt', mimeType: 'text/plain', buffer });
  await page.waitForFunction((count) => document.querySelector('co-partition').report.keys.distinct === count, count);
}

const summary = (times) => ({ median: median(times), max: Math.max(...times) });

/** The first toggle of hash tags in five fresh pages, since a later one is cached, and the longest frame during any. */
async function timeToggles(page, origin, count) {
  const [times, frames] = [[], []];
  for (let round = 0; round < 5; round++) {
    await openKeys(
      page,
      `${origin}/#v1:panel=redis`,
      count,
      (n) => `shop:eu:${['cart', 'user', 'orders'][n % 3]}:${Math.floor(n / 3)}`,
    );
    await page.evaluate(async () => {
      await document.querySelector('co-partition').settled;
      window.frameTimes = [];
      const tick = () => window.frameTimes.push(performance.now()) && requestAnimationFrame(tick);
      tick();
    });
    times.push(await page.evaluate(timeEdit, ['toggle', round]));
    frames.push(
      ...(await page.evaluate(async () => {
        await document.querySelector('co-partition').settled;
        return window.frameTimes.slice(1).map((time, index) => time - window.frameTimes[index]);
      })),
    );
  }
  return { ...summary(times), frame: Math.max(...frames) };
}

/** The median and the maximum of each kind of edit, with this many keys. */
async function timeEdits(page, origin, count, kinds) {
  await openKeys(page, origin, count, (n) => `user-${n}`);
  const result = {};
  for (const kind of kinds) {
    const times = [];
    for (let round = 0; round < ROUNDS; round++) times.push(await page.evaluate(timeEdit, [kind, round]));
    result[kind] = summary(times);
  }
  return result;
}

/** Edits of 1,000 and 100,000 keys, and toggles of 100,000 and a million. */
export async function editing(browser) {
  const server = await serve({});
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  try {
    const kinds = ['keystroke', 'enter', 'count'];
    return {
      edits: [await timeEdits(page, server.origin, 1000, kinds), await timeEdits(page, server.origin, 100_000, kinds)],
      toggles: [await timeToggles(page, server.origin, 100_000), await timeToggles(page, server.origin, 1_000_000)],
    };
  } finally {
    await page.close();
    await server.close();
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
    args: ['--disable-gpu'],
  });
  console.dir(await editing(browser).finally(() => browser.close()), { depth: 3 });
}
