// The time from an edit in the page to its painted charts.
// Runs alone after `cargo xtask dist`: node tests/bench/editing.mjs
// With the argument `list`, it times only the key list, with `patterns` only a pattern and a share, with `salt` only
// a salt's slider, and with `tags` only hash tags.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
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
    // With a file open, Enter only looks a key up.
    add: () => root.querySelector('[data-act="add-key"]').click(),
    toggle: () => root.querySelector('[data-act="tags"]').click(),
    // Every count is new, so that no result is cached.
    count: () => root.querySelector('[data-topic="b"] .step:last-child').click(),
  };
  input.value = ['keystroke', 'add'].includes(kind) ? `${kind}-${round}` : '';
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

/** Runs in the page. The same for a search of the key list, or for an arrow key that selects the next partition. */
async function timeListing([kind, round]) {
  const element = document.querySelector('co-partition');
  const root = element.shadowRoot;
  const input = root.querySelector('.add');
  const canvases = [...root.querySelectorAll('canvas')].filter((canvas) => canvas.offsetParent);
  const header = () => root.querySelector('.keys > header').textContent;
  // Every text and partition is new, so that no result is cached. The texts match from all keys to a few.
  const texts = ['u', 'us', 'use', 'user', 'user-', 'user-7', 'user-73', 'user-735', 'user-7351', 'r-', '0', '00'];
  const press = (key) => canvases[0].dispatchEvent(new KeyboardEvent('keydown', { key }));
  input.value = '';
  input.dispatchEvent(new Event('input'));
  await element.settled;
  await new Promise((resolve) => setTimeout(resolve));
  const before = header();
  const started = performance.now();
  if (kind === 'select') press('ArrowRight');
  else {
    input.value = texts[round] ?? String(round);
    input.dispatchEvent(new Event('input'));
  }
  // Neither needs a report, so both are painted in a microtask.
  await undefined;
  void element.offsetHeight;
  for (const canvas of canvases) canvas.getContext('2d').getImageData(0, 0, 1, 1);
  const taken = performance.now() - started;
  if (header() === before || !header().includes(kind === 'select' ? 'Partition' : 'Found'))
    throw new Error(`the list did not follow: ${header()}`);
  return taken;
}

/** Opens a file with this many keys in a fresh page. `prepare` runs in the page just before that. */
async function openKeys(page, url, count, keyOf, prepare = () => {}) {
  await page.goto('about:blank');
  await page.goto(url);
  const buffer = Buffer.from(Array.from({ length: count }, (_, n) => `${keyOf(n)}\n`).join(''));
  // From a path, since Playwright would decode a buffer on the page's main thread.
  const folder = await mkdtemp(join(tmpdir(), 'copartition-'));
  try {
    const [path, input] = [join(folder, 'keys.txt'), page.locator('.entry input[type="file"]')];
    await writeFile(path, buffer);
    await input.waitFor({ state: 'attached' });
    await page.evaluate(prepare);
    await input.setInputFiles(path);
    await page.waitForFunction(
      (count) => document.querySelector('co-partition').report?.keys.distinct === count,
      count,
    );
  } finally {
    await rm(folder, { recursive: true });
  }
}

const summary = (times) => ({ median: median(times), max: Math.max(...times) });

/** Redis key families: three of a user, three of an order, two with tags, and two that share no id. */
const FAMILIES = [
  ...['cart', 'prefs', 'inbox'].map((name) => (n) => `org:${100 + (n % 40)}:user:${1_000_000 + n}:${name}`),
  (n) => `order:${5_000_000 + n}`,
  (n) => `order:${5_000_000 + n}:items`,
  (n) => `invoice:${5_000_000 + n}`,
  ...['left', 'reset'].map((name) => (n) => `limit:{10.${n >> 16}.${(n >> 8) & 255}.${n & 255}}:${name}`),
  (n) => `sess:${(Math.imul(n + 1, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0')}4f0c9a1e`,
  (n) => `page:${9_000_000 + n}:html`,
];
const familyKey = (n) => FAMILIES[n % FAMILIES.length](Math.floor(n / FAMILIES.length));

/** Runs in the page. Records the time of every frame, once the page is at rest. */
async function recordFrames() {
  await document.querySelector('co-partition').settled;
  window.frameTimes = [];
  const tick = () => window.frameTimes.push(performance.now()) && requestAnimationFrame(tick);
  tick();
}

/** Runs in the page. The longest frame since the last call, up to the first frame at rest. */
async function longestFrame() {
  await document.querySelector('co-partition').settled;
  await new Promise((resolve) => requestAnimationFrame(resolve));
  const times = window.frameTimes;
  window.frameTimes = times.slice(-1);
  return Math.max(...times.slice(1).map((time, index) => time - times[index]));
}

/**
 * The first toggle of hash tags in five fresh pages, since a later one is cached.
 * Also the longest frame while the file opens on the Redis tab, and during the toggle.
 */
async function timeToggles(page, origin, count) {
  const [times, opening, toggling] = [[], [], []];
  const listed = () => page.locator('.keys').textContent();
  for (let round = 0; round < 5; round++) {
    await openKeys(page, `${origin}/#v1:panel=redis`, count, familyKey, recordFrames);
    opening.push(await page.evaluate(longestFrame));
    const before = await listed();
    times.push(await page.evaluate(timeEdit, ['toggle', round]));
    toggling.push(await page.evaluate(longestFrame));
    if ((await listed()) === before) throw new Error('no key was renamed');
  }
  return { ...summary(times), openingFrame: Math.max(...opening), frame: Math.max(...toggling) };
}

/** Hash tags on 100,000 keys and a million. */
const toggles = async (page, origin) => [
  await timeToggles(page, origin, 100_000),
  await timeToggles(page, origin, 1_000_000),
];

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

/** Searches and selections among this many weighted keys, on 48 vs 64 partitions. */
async function timeLists(page, origin, count) {
  await openKeys(page, origin, count, (n) => `user-${n},${1 + ((n * 7919) % 1000)}`);
  await page.evaluate(async () => {
    const element = document.querySelector('co-partition');
    for (const [field, text] of Object.entries({ topics: '2', a: '48', b: '64', join: 'keyed', panel: 'mapping' }))
      element.edit(field, text);
    await element.settled;
  });
  const result = {};
  for (const kind of ['filter', 'select']) {
    const times = [];
    for (let round = 0; round < ROUNDS; round++) times.push(await page.evaluate(timeListing, [kind, round]));
    result[kind] = summary(times);
  }
  return result;
}

/** The key list with 100,000 keys and a million. */
const lists = async (page, origin) => [
  await timeLists(page, origin, 100_000),
  await timeLists(page, origin, 1_000_000),
];

/** Runs in the page. Milliseconds from Enter on a pattern until its keys are charted, and the longest frame until the page is at rest. */
async function timePattern([pattern, count]) {
  const element = document.querySelector('co-partition');
  const input = element.shadowRoot.querySelector('.add');
  input.value = pattern;
  input.dispatchEvent(new Event('input'));
  await element.settled;
  const frames = [];
  const tick = () => frames.push(performance.now()) && requestAnimationFrame(tick);
  const rendered = new Promise((resolve) => element.addEventListener('cp-change', resolve, { once: true }));
  tick();
  input.form.requestSubmit();
  await rendered;
  void element.offsetHeight;
  for (const canvas of element.shadowRoot.querySelectorAll('canvas'))
    if (canvas.offsetParent) canvas.getContext('2d').getImageData(0, 0, 1, 1);
  const taken = performance.now() - frames[0];
  if (element.report.keys.distinct !== count) throw new Error('the keys were not generated');
  await element.settled;
  return [taken, Math.max(...frames.slice(1).map((time, index) => time - frames[index]))];
}

/** Runs in the page. Milliseconds from a move of the first row's slider until Load's bars are rasterized. */
async function timeDrag(percent) {
  const element = document.querySelector('co-partition');
  const [slider, canvas] = ['.described [type="range"]', '.main-chart .chart:not([hidden]) canvas'].map((selector) =>
    element.shadowRoot.querySelector(selector),
  );
  await element.settled;
  await new Promise((resolve) => setTimeout(resolve));
  const before = canvas.toDataURL();
  const started = performance.now();
  slider.value = percent;
  slider.dispatchEvent(new Event('input', { bubbles: true }));
  // The bars are painted in a microtask.
  await undefined;
  void element.offsetHeight;
  canvas.getContext('2d').getImageData(0, 0, 1, 1);
  const taken = performance.now() - started;
  if (canvas.toDataURL() === before) throw new Error('the bars did not follow');
  return taken;
}

/** A pattern of a million keys in five fresh pages, and then one drag of a share beside it. */
async function patterns(page, origin) {
  const [runs, drags] = [[], []];
  for (let round = 0; round < 5; round++) {
    await page.goto('about:blank');
    await page.goto(origin);
    await page.locator('.add').waitFor();
    runs.push(await page.evaluate(timePattern, ['order-<1..1000000>', 1_000_000]));
  }
  await page.getByRole('tab', { name: 'Load' }).click();
  await page.locator('.add').fill('globex,10%');
  await page.keyboard.press('Enter');
  await page.getByRole('slider', { name: 'Share of globex' }).waitFor();
  for (let round = 0; round < ROUNDS; round++) drags.push(await page.evaluate(timeDrag, 20 + round));
  const frame = Math.max(...runs.map(([, longest]) => longest));
  return { chart: { ...summary(runs.map(([taken]) => taken)), frame }, drag: summary(drags) };
}

/** Runs in the page. Milliseconds from a step of the salt's slider until its numbers have changed and the charts are rasterized. */
async function timeSaltStep(buckets) {
  const element = document.querySelector('co-partition');
  const root = element.shadowRoot;
  const [slider, fix] = ['.salt-slider input', '.way[data-chosen]'].map((selector) => root.querySelector(selector));
  await element.settled;
  await new Promise((resolve) => setTimeout(resolve));
  const rendered = new Promise((resolve) => {
    const observer = new MutationObserver(() => resolve(observer.disconnect()));
    observer.observe(fix, { subtree: true, characterData: true });
  });
  const started = performance.now();
  slider.value = buckets;
  slider.dispatchEvent(new Event('input', { bubbles: true }));
  await rendered;
  void element.offsetHeight;
  for (const canvas of root.querySelectorAll('canvas'))
    if (canvas.offsetParent) canvas.getContext('2d').getImageData(0, 0, 1, 1);
  const taken = performance.now() - started;
  if (!fix.textContent.includes(`into ${buckets} buckets`)) throw new Error('the preview did not follow');
  return taken;
}

/** Steps of the slider for one hot key beside 100,000 keys, on 12 partitions. */
async function salts(page, origin) {
  const keyOf = (n) => (n === 0 ? 'globex,70000' : `user-${n},1`);
  await openKeys(page, `${origin}/#v1:origin=own&topics=1&a=12&panel=load`, 100_001, keyOf);
  await page.getByRole('button', { name: 'Preview', exact: true }).click();
  await page.getByRole('slider', { name: 'Salt buckets' }).fill('2');
  const times = [];
  for (let round = 0; round < ROUNDS; round++) times.push(await page.evaluate(timeSaltStep, 3 + round));
  return summary(times);
}

/** Edits of 1,000 and 100,000 keys, and toggles and lists of 100,000 and a million, and a pattern. */
export async function editing(browser, only = '') {
  const server = await serve({});
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  try {
    if (only === 'list') return { lists: await lists(page, server.origin) };
    if (only === 'patterns') return { patterns: await patterns(page, server.origin) };
    if (only === 'salt') return { salt: await salts(page, server.origin) };
    if (only === 'tags') return { toggles: await toggles(page, server.origin) };
    const kinds = ['keystroke', 'add', 'count'];
    return {
      edits: [await timeEdits(page, server.origin, 1000, kinds), await timeEdits(page, server.origin, 100_000, kinds)],
      lists: await lists(page, server.origin),
      patterns: await patterns(page, server.origin),
      salt: await salts(page, server.origin),
      toggles: await toggles(page, server.origin),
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
  console.dir(await editing(browser, process.argv[2]).finally(() => browser.close()), { depth: 3 });
}
