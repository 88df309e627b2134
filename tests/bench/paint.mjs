// From the start of a navigation to the first paint, in a new process of the browser each time: the site beside an empty page.

import { randomBytes } from 'node:crypto';

import { serve } from './server.mjs';
import { median } from './timing.mjs';

/** A page that is empty but for its ground, which is painted. */
const EMPTY = '<!doctype html><html lang="en"><meta charset="utf-8"><title>Bench</title><body bgcolor="#eeeeee">';
export const OTHERS = {
  '/empty': EMPTY,
  '/bare': `${EMPTY}<script src="/bare.js"></script>`,
  '/bare.js': "fetch('/bare.bin').then((response) => response.arrayBuffer()).then(() => performance.mark('ready'));",
  // 300 KB after gzip.
  '/bare.bin': randomBytes(300_000).toString('base64'),
};

/** As long as the slowest of the pages takes: what asks a page before that holds it up. */
const SETTLED = 1500;

/** In a page, before its own scripts. */
function watch() {
  addEventListener('cp-ready', () => performance.mark('ready'));
  // The early input is there once the element is defined, and is seen a frame later. A static figure has it in its own row.
  customElements.whenDefined('co-partition').then(() => requestAnimationFrame(() => setTimeout(() => {
    const figure = document.querySelector('co-partition');
    if ((figure?.querySelector('.cp-row') ?? figure)?.shadowRoot?.querySelector('input')) performance.mark('input');
  })));
  window.longest = window.shift = 0;
  new PerformanceObserver((shifts) => {
    for (const { value } of shifts.getEntries()) window.shift += value;
  }).observe({ type: 'layout-shift' });
  new PerformanceObserver((tasks) => {
    window.longest = Math.max(window.longest, ...tasks.getEntries().map(({ duration }) => duration));
  }).observe({ type: 'longtask' });
}

/** In a page: milliseconds from a press on Load until its chart is painted. */
async function pressLoad() {
  const root = document.querySelector('co-partition').shadowRoot;
  const pressed = performance.now();
  root.querySelector('[role="tab"][data-panel="load"]').click();
  do await new Promise(requestAnimationFrame); while (!root.querySelector('canvas[data-chart="load"]')?.style.height);
  await new Promise((painted) => setTimeout(painted));
  return performance.now() - pressed;
}

/** Gives a page the processor and the network of a phone. */
export async function throttle(tab) {
  const tools = await tab.context().newCDPSession(tab);
  await tools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  await tools.send('Network.enable');
  await tools.send('Network.emulateNetworkConditions', { offline: false, latency: 60, downloadThroughput: 9e6 / 8, uploadThroughput: 9e6 / 8 });
}

/** One load in a new context: of a page without the element, of a site, or of a frame on a phone. */
export async function load(chrome, address, kind) {
  const context = await chrome.newContext({ viewport: { width: kind === 'phone' ? 390 : 1280, height: 800 } });
  try {
    const tab = await context.newPage();
    await tab.addInitScript(watch);
    if (kind === 'phone') await throttle(tab);
    // What a new window has to do is done before.
    await tab.waitForTimeout(1000);
    await tab.goto(address);
    if (kind) await tab.waitForTimeout(SETTLED);
    const names = ['first-paint', ...(kind ? ['ready'] : [])];
    await tab.waitForFunction((names) => names.every((name) => performance.getEntriesByName(name).length > 0), names, { polling: 200 });
    const [longest, shift, paint, live] = await tab.evaluate((names) => [window.longest, window.shift, ...names.map((name) => performance.getEntriesByName(name)[0].startTime)], names);
    if (kind === 'site' && await tab.locator('.fallback svg').count() === 0) throw new Error(`${address} has no chart in its first paint`);
    const engines = await tab.evaluate(() => performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.wasm')).length);
    const input = (await tab.evaluate(() => performance.getEntriesByName('input')[0]?.startTime)) ?? live;
    return { paint, input, live, longest, shift, engines, press: kind === 'site' ? await tab.evaluate(pressLoad) : undefined };
  } finally {
    await context.close();
  }
}

/** Median milliseconds of each page: to its first paint, to when it takes input, to when it can be changed, of its longest task, and of the first press on Load. Another built site can be compared on the phone. */
export async function firstPaints(chrome, rounds, earlierSite) {
  const now = await serve(OTHERS);
  const earlier = earlierSite && await serve({}, earlierSite);
  const pages = {
    empty: [`${now.origin}/empty`],
    site: [now.origin, 'site'],
    bare: [`${now.origin}/bare`, 'phone'],
    phone: [now.origin, 'phone'],
    ...(earlier && { earlier: [earlier.origin, 'phone'] }),
    essay: [`${now.origin}/essay/index.html`, 'phone'],
    frame: [`${now.origin}/embed.html#v1:b=12`, 'phone'],
  };
  const taken = Object.fromEntries(Object.keys(pages).map((name) => [name, []]));
  try {
    for (let round = -1; round < rounds; round++) {
      for (const [name, page] of Object.entries(pages)) {
        const times = await load(chrome, ...page);
        if (round >= 0) taken[name].push(times);
      }
    }
  } finally {
    await now.close();
    await earlier?.close();
  }
  const medians = (loads) => Object.fromEntries(Object.keys(loads[0]).map((what) => [what, median(loads.map((times) => times[what]))]));
  return Object.fromEntries(Object.entries(taken).map(([name, loads]) => [name, medians(loads)]));
}
