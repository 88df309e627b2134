// In any browser: the engine arrives in the middle of a word that a reader types into a static figure.

import assert from 'node:assert/strict';

import { serve } from './hosts/server.mjs';
import { postOf } from './post.mjs';

/** Runs in the page. Waits for a stage of the swap, and describes the figure and its key field. */
async function inspect(stage) {
  const figure = document.querySelector('co-partition');
  const until = async (find) => {
    for (const deadline = Date.now() + 30_000; !find() && Date.now() < deadline;)
      await new Promise(requestAnimationFrame);
    return find();
  };
  if (stage !== 'static') await until(() => figure.shadowRoot);
  if (stage === 'live') await until(() => figure.sentence).then(() => figure.settled);
  const root = stage === 'live' ? figure.shadowRoot : await until(() => figure.querySelector('.cp-row')?.shadowRoot);
  const input = root.querySelector(stage === 'live' ? '.add, [data-field="yours"]' : 'input');
  const boxes = [figure, input.closest('.addform, label.add') ?? input].map((one) => {
    const { x, y, width, height } = one.getBoundingClientRect();
    return [x, y, width, height].map(Math.round);
  });
  return JSON.stringify({ boxes, hasFocus: root.activeElement === input, sentence: figure.sentence });
}

/** `driver` is as in browser-user.mjs, `site` a folder, and `code` a figure that takes a key. */
export async function typesDuringSwap(driver, site, code) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const blog = await serve(site, { page: postOf([code]), hold: (path) => path.endsWith('.wasm') && released });
  try {
    await driver.go(`${blog.address}/page.html`);
    const { boxes } = await driver.run(inspect, 'static');
    await driver.click(boxes[1][0] + 30, boxes[1][1] + 15);
    await driver.press(...'ma');
    assert.equal((await driver.run(inspect, 'defined')).hasFocus, true);
    await driver.press('p');
    release();
    const live = await driver.run(inspect, 'live');
    assert.deepEqual([live.boxes, live.hasFocus], [boxes, true]);
    await driver.press(...'le', 'Enter');
    assert.match((await driver.run(inspect, 'live')).sentence, /maple/);
  } finally {
    await blog.close();
  }
}
