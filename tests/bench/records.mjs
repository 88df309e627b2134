// The frame rate of a replay on the throttled phone.
// Runs alone after `cargo xtask dist`: node tests/bench/records.mjs

import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { serve } from './server.mjs';

const SECONDS = 15;

/** Runs in the page. The milliseconds between frames. */
async function frameTimes(seconds) {
  const times = [await new Promise(requestAnimationFrame)];
  while (times.at(-1) - times[0] < seconds * 1000) times.push(await new Promise(requestAnimationFrame));
  return times.slice(1).map((time, index) => time - times[index]);
}

/** The default join is played from its start: frames per second, and the longest frame in milliseconds. */
export async function replay(browser) {
  const server = await serve({});
  const context = await browser.newContext({ viewport: { width: 390, height: 800 } });
  try {
    const page = await context.newPage();
    await page.goto(`${server.origin}/#v1:records.step=0&panel=records`);
    await page.locator('[data-act="play"]').waitFor();
    await (await context.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 4 });
    await page.locator('[data-act="play"]').click();
    const times = await page.evaluate(frameTimes, SECONDS);
    const total = times.reduce((sum, time) => sum + time);
    return { framesPerSecond: (1000 * times.length) / total, longest: Math.max(...times) };
  } finally {
    await context.close();
    await server.close();
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium' });
  console.log(await replay(browser).finally(() => browser.close()));
}
