// Times one action of the wide benchmark in a fresh page.

import { pathToFileURL } from 'node:url';

import { peakMemory } from '../memory.mjs';

const TIMEOUT = 300_000;

/** Runs in the page, before its scripts. The browser reports only tasks of 50 ms or more. */
function recordTasks() {
  window.longTasks = [];
  const observer = new PerformanceObserver((list) => window.longTasks.push(...list.getEntries()));
  observer.observe({ type: 'longtask' });
}

/** Waits for all work, including that which follows a pause in the input. */
const settle = (page) =>
  page.evaluate(async () => {
    await customElements.whenDefined('co-partition');
    await document.querySelector('co-partition').settled;
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  });

const setField = (page, field, value) =>
  page.evaluate((edit) => document.querySelector('co-partition').edit(...edit), [field, value]);

const awaitKeys = (page, count) =>
  page.locator('.keys > header', { hasText: count.toLocaleString('en-GB') }).waitFor({ state: 'attached' });

async function exportWith(page, act) {
  const button = page.locator(`[data-act="${act}"]`).filter({ visible: true });
  const download = act.startsWith('save') && page.waitForEvent('download');
  await button.click();
  if (act.startsWith('copy')) await button.and(page.locator('[data-done]')).waitFor();
  if (act === 'embed') await page.locator('.embed-dialog').waitFor();
  await download;
}

/** The steps of a case. Only the last one is timed. */
function stepsOf(page, row, { origin, count, KEYS, SAVED, A, B }) {
  if (row.action === 'open-saved')
    return [() => page.goto(pathToFileURL(SAVED).href).then(() => awaitKeys(page, count))];
  const link = `v1:origin=own&topics=2&a=${A}&b=${B}&consumers=3&rate=9000&capacity=1000&rows=`;
  const chooseFile = () => page.locator('.entry input[type="file"]').setInputFiles(KEYS);
  return [
    () => page.goto(`${origin}/#${link}`),
    () => chooseFile().then(() => awaitKeys(page, count)),
    // A file can bring its own view.
    row.tab && (() => setField(page, 'panel', row.tab)),
    row.edit && (() => setField(page, ...row.edit.split('='))),
    row.action === 'toggle-tags' && (() => page.getByRole('switch').first().click()),
    row.action === 'read-report' && (() => page.evaluate(() => document.querySelector('co-partition').report.link)),
    row.export && (() => page.locator('[data-menu="share"]').click()),
    row.export && (() => exportWith(page, row.export)),
  ].filter(Boolean);
}

/** The main thread's processor time, its longest task and the renderer's peak memory. */
export async function timeAction(chrome, row, values) {
  const context = await chrome.newContext({
    viewport: { width: 1280, height: 800 },
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  try {
    context.setDefaultTimeout(TIMEOUT);
    await context.addInitScript(recordTasks);
    const page = await context.newPage();
    const steps = stepsOf(page, row, values);
    const timed = steps.pop();
    for (const step of steps) await step().then(() => settle(page));
    await page.evaluate(() => window.longTasks?.splice(0));
    const tools = await context.newCDPSession(page);
    await tools.send('Performance.enable', { timeDomain: 'threadTicks' });
    await values.profiler?.start(tools);
    await timed().then(() => settle(page));
    const { metrics } = await tools.send('Performance.getMetrics');
    await values.profiler?.stop(tools);
    return {
      milliseconds: 1000 * metrics.find(({ name }) => name === 'TaskDuration').value,
      block: await page.evaluate(() => Math.max(0, ...window.longTasks.map((task) => task.duration))),
      bytes: await peakMemory(chrome),
    };
  } finally {
    await context.close();
  }
}
