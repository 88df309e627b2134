// On the throttled phone: the time from the first touch of a static figure's key field to the drawn key.
// Runs alone after `cargo xtask dist`: node tests/bench/post.mjs

import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { copyFigures, postOf } from '../post.mjs';
import { OTHERS, load, throttle } from './paint.mjs';
import { serve } from './server.mjs';
import { median } from './timing.mjs';

/** Runs in the page. */
function watch() {
  addEventListener('pointerdown', () => performance.mark('touched'), { once: true });
  addEventListener('cp-render', ({ target }) => {
    if (target.sentence.includes('maple')) requestAnimationFrame(() => setTimeout(() => performance.mark('drawn')));
  });
}

async function touchToKey(chrome, address) {
  const context = await chrome.newContext({ viewport: { width: 390, height: 800 }, hasTouch: true });
  const tab = await context.newPage();
  await tab.addInitScript(watch);
  await throttle(tab);
  await tab.goto(address);
  await tab.locator('.cp-row [type="text"]').nth(1).tap();
  await tab.keyboard.type('maple');
  await tab.waitForFunction(() => performance.getEntriesByName('drawn').length > 0, null, { polling: 500 });
  const taken = await tab.evaluate(() => {
    const [touched, drawn] = ['touched', 'drawn'].map((name) => performance.getEntriesByName(name)[0].startTime);
    return drawn - touched;
  });
  await context.close();
  return taken;
}

/** Median milliseconds for the first figure after the playground, and for the bare page. */
export async function post(chrome, rounds = 7) {
  const [site, author] = [await serve({}), await chrome.newPage()];
  const markup = `<!doctype html>${postOf(await copyFigures(author, `${site.origin}/`))}`;
  await Promise.all([author.close(), site.close()]);
  const blog = await serve({ ...OTHERS, '/post': markup });
  const [key, bare] = [[], []];
  // The first round fills the server's cache.
  for (let round = 0; round <= rounds; round += 1) {
    key.push(await touchToKey(chrome, `${blog.origin}/post`));
    bare.push((await load(chrome, `${blog.origin}/bare`, 'phone')).live);
  }
  await blog.close();
  return { key: median(key.slice(1)), bare: median(bare.slice(1)) };
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const args = ['--disable-gpu', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])];
  const chrome = await chromium.launch({ executablePath: process.env.CHROMIUM, args });
  console.log(await post(chrome));
  await chrome.close();
}
