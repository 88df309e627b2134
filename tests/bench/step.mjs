// The processor time of one step of a partition count, including the work that follows once input has paused.
// Runs alone after `cargo xtask dist`: node tests/bench/step.mjs [SITE...], which compares built sites in turns.

import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { serve } from './server.mjs';
import { median } from './timing.mjs';

const STEPS = 21;
/** In milliseconds. The deferred evaluation and the update of the address are done by then. */
const PAUSE = 800;
/** The page has prefetched its other files by then. */
const START_UP = 7000;

/** Runs in the page. Milliseconds until the charts are rasterized. */
async function step() {
  const element = document.querySelector('co-partition');
  const canvases = [...element.shadowRoot.querySelectorAll('canvas')].filter((canvas) => canvas.offsetParent);
  const rendered = new Promise((resolve) => element.addEventListener('cp-change', resolve, { once: true }));
  const started = performance.now();
  element.shadowRoot.querySelector('[data-topic="b"] .step:last-child').click();
  await rendered;
  for (const canvas of canvases) canvas.getContext('2d').getImageData(0, 0, 1, 1);
  return performance.now() - started;
}

/** Opens the landing page, which has ten keys, or gives it a file. Returns a function that times one step. */
async function open(context, origin, keys) {
  const page = await context.newPage();
  await page.goto(origin);
  if (keys !== 10) {
    const buffer = Buffer.from(Array.from({ length: keys }, (_, n) => `user-${n}\n`).join(''));
    await page.locator('.entry input[type="file"]').setInputFiles({ name: 'keys.txt', mimeType: 'text/plain', buffer });
  }
  await page.waitForFunction((keys) => document.querySelector('co-partition').report?.keys.distinct === keys, keys);
  await page.waitForTimeout(START_UP);
  const session = await context.newCDPSession(page);
  await session.send('Performance.enable');
  const used = async () =>
    (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime').value * 1000;
  return async () => {
    const before = await used();
    const painted = await page.evaluate(step);
    await page.waitForTimeout(PAUSE);
    return { painted, processor: (await used()) - before };
  };
}

/** The median milliseconds to the painted charts, and of the main thread's processor time, for each site with 10 and 1,000 keys. */
export async function steps(browser, sites = ['dist/site']) {
  const servers = await Promise.all(sites.map((site) => serve({}, site)));
  const results = [];
  try {
    for (const keys of [10, 1000]) {
      const contexts = await Promise.all(
        sites.map(() => browser.newContext({ viewport: { width: 1280, height: 800 } })),
      );
      const timers = await Promise.all(servers.map(({ origin }, index) => open(contexts[index], origin, keys)));
      const times = sites.map(() => []);
      for (let round = 0; round < STEPS; round++)
        for (const [index, time] of timers.entries()) times[index].push(await time());
      for (const [index, site] of sites.entries()) {
        const [painted, processor] = ['painted', 'processor'].map((name) =>
          median(times[index].map((one) => one[name])),
        );
        results.push({ site, keys, painted, processor });
        await contexts[index].close();
      }
    }
  } finally {
    await Promise.all(servers.map((server) => server.close()));
  }
  return results;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
    args: ['--disable-gpu', '--disable-background-networking'],
  });
  const sites = process.argv.length > 2 ? process.argv.slice(2) : undefined;
  console.table(await steps(browser, sites).finally(() => browser.close()));
}
