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

/** The median and the maximum of each kind of edit, with this many keys. */
async function timeEdits(page, origin, count, kinds) {
  await page.goto('about:blank');
  await page.goto(origin);
  const buffer = Buffer.from(Array.from({ length: count }, (_, n) => `user-${n}\n`).join(''));
  await page.locator('.entry input[type="file"]').setInputFiles({ name: 'keys.txt', mimeType: 'text/plain', buffer });
  await page.waitForFunction((count) => document.querySelector('co-partition').report.keys.distinct === count, count);
  const result = {};
  for (const kind of kinds) {
    const times = [];
    for (let round = 0; round < ROUNDS; round++) times.push(await page.evaluate(timeEdit, [kind, round]));
    result[kind] = { median: median(times), max: Math.max(...times) };
  }
  return result;
}

/** The times with 1,000 keys and with 100,000. */
export async function editing(browser) {
  const server = await serve({});
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  try {
    const kinds = ['keystroke', 'enter', 'count'];
    return [await timeEdits(page, server.origin, 1000, kinds), await timeEdits(page, server.origin, 100_000, kinds)];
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
  console.log(await editing(browser).finally(() => browser.close()));
}
