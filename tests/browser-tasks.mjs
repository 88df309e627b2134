// What a user does in Firefox and WebKit, with real key and pointer events in a window of 1920 pixels. `browsers.mjs` runs it.

import assert from 'node:assert/strict';

const ENTER = '\uE007';

/** Runs in the page: the report, and the first match of a selector in the element or in a lesson's figure. */
async function inspect(selector) {
  await customElements.whenDefined('co-partition');
  const element = document.querySelector('co-partition');
  await element.settled;
  const root = element.shadowRoot;
  const found = root.querySelector(selector) ?? root.querySelector('co-partition').shadowRoot.querySelector(selector);
  const { x, y, width, height } = found.getBoundingClientRect();
  const { backgroundColor: background } = getComputedStyle(found);
  const [{ report, sentence }, screen] = [element, { width: innerWidth, height: innerHeight }];
  return JSON.stringify({ x, y, width, height, background, pixels: found.width, report, sentence, screen });
}

export function userOf(driver, url) {
  const see = (selector = '.frame') => driver.run(inspect, selector);
  return {
    see,
    async open(link) {
      await driver.go('about:blank');
      await driver.go(`${url}#${link}`);
    },
    /** `down` is a fraction of the element's height. */
    async click(selector, down = 0.5) {
      const { x, y, width, height } = await see(selector);
      const move = { type: 'pointerMove', x: Math.round(x + width / 2), y: Math.round(y + height * down) };
      const press = ['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 }));
      await driver.perform({ type: 'pointer', id: 'mouse', actions: [move, ...press] });
    },
    type(text) {
      const actions = [...text].flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })));
      return driver.perform({ type: 'key', id: 'keyboard', actions });
    },
  };
}

async function mainJob({ open, see, click, type }) {
  await open('v1:');
  await click('.add');
  await type(`maple${ENTER}birch${ENTER}`);
  const keys = (await see()).report.keys.rows.map(({ key }) => key);
  assert.ok(keys.includes('maple') && keys.includes('birch'), String(keys));
  for (const partitions of [7, 6]) {
    await click('[data-topic="b"] .step');
    assert.equal((await see()).report.settings.b.partitions, partitions);
  }
  assert.equal((await see()).report.alignment.keysApart, 0);
  await click('[role="tab"][data-panel="redis"]');
  await click('[role="switch"]');
  assert.equal((await see()).report.settings.tags, true);
}

async function clickOnLargeScreen({ open, see, click }) {
  // UNVR is in partition 3 of both topics, so its line runs along the fourth of eight lanes.
  await open('v1:rows=UNVR;GOTO');
  await click('[data-chart="mapping"]', 3.5 / 8);
  const { report, screen, y, height } = await see();
  assert.ok(screen.width >= 1900 && screen.height >= 960, JSON.stringify(screen));
  assert.match(report.link, /pin=UNVR/);
  assert.ok(Math.abs(y + height - screen.height) < 2, 'the page fills the window');
  await click('[data-menu="share"]');
  const [button, menu] = [await see('[data-menu="share"]'), await see('.share-menu')];
  assert.ok(Math.abs(button.x + button.width - menu.x - menu.width) < 2, 'the menu opens at its button');
}

async function heldGuess({ open, see, click }) {
  await open('v1:lesson=partitions&lesson.step=2&view=room');
  await click('[data-guess="2"]');
  const held = await see('.outcome:has(.held)');
  await click('.ways .first');
  const shown = await see('.outcome:not(:has(.held))');
  assert.notEqual(shown.background, held.background);
  assert.ok(shown.height >= 50, `the result is ${shown.height} pixels tall`);
}

async function sharpSlide({ open, see }) {
  await open('v1:lesson=partitions&lesson.step=2&lesson.guess=2&view=present');
  const { pixels } = await see('.chart:not([hidden]) canvas');
  assert.ok(pixels > 900, `the chart has ${pixels} pixels`);
}

export const TASKS = [mainJob, clickOnLargeScreen, heldGuess, sharpSlide];
