// What the page requests, for the tests of start-up and of download sizes.

import { expect, settled } from './support.mjs';

/** The paths that a page requests from now on. Its clock can then be moved past the page's prefetch delay. */
export async function recordRequests(page) {
  const paths = new Set();
  page.context().on('request', (request) => paths.add(new URL(request.url()).pathname));
  await page.clock.install();
  return paths;
}

/** Lets the time pass after which the page prefetches, and waits for the requests that this starts. */
export async function idle(page) {
  await settled(page);
  await page.clock.fastForward(60_000);
  await settled(page);
}

/** Advances the open lesson through every state to its summary. */
export async function finishLesson(page) {
  while (!(await page.locator('.lesson .end').isVisible())) {
    const before = await page.locator('co-partition[controls="all"]').evaluate((element) => element.link);
    await page.keyboard.press('PageDown');
    await expect(page.locator('co-partition[controls="all"]')).not.toHaveJSProperty('link', before);
    await settled(page);
    await expect(page.locator('.failed')).toHaveCount(0);
  }
}

/** Holds back the files that match, until the returned function is called. */
export async function hold(page, files) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(files, (route) => released.then(() => route.continue()));
  return release;
}
