// From the drop of a file to its rendered chart, beside what DuckDB takes to group the same file in the same browser.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { build } from 'esbuild';

import { DUMPS, query, writeDump } from './dumps.mjs';
import { peakMemory } from './memory.mjs';
import { serve } from './server.mjs';
import { median } from './timing.mjs';

const DUCKDB = ['duckdb-browser-eh.worker.js', 'duckdb-eh.wasm'];
const PAGE = '<!doctype html><meta charset="utf-8"><title>Bench</title><input type="file">';
/** An own scenario with both partition counts: in an example, a file gets no chart until one is typed. */
const SCENARIO = '/#v1:origin=own&a=6&b=8&rows=';

/** In the page of ours: milliseconds, and how often the heaviest key comes. */
const ours = async () => {
  await customElements.whenDefined('co-partition');
  const element = document.querySelector('co-partition');
  await element.settled;
  const input = element.shadowRoot.querySelector('input[type="file"]');
  const heard = (target, type) => new Promise((resolve) => target.addEventListener(type, resolve, { once: true }));
  const changed = heard(element, 'cp-change');
  input.dataset.ready = 'true';
  await new Promise((resolve) => addEventListener('drop', resolve, true));
  const pressed = performance.now();
  // It is told once the chart is drawn.
  await changed;
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return { taken: performance.now() - pressed, most: element.report.keys.rows[0].weight };
};

/** In the page of theirs, where the database is ready before the press. */
const theirs = async (sql) => {
  const { AsyncDuckDB, DuckDBDataProtocol, VoidLogger } = await import('/duckdb.js');
  const db = new AsyncDuckDB(new VoidLogger(), new Worker('/duckdb-browser-eh.worker.js'));
  await db.instantiate('/duckdb-eh.wasm');
  const connection = await db.connect();
  const input = document.querySelector('input');
  input.dataset.ready = 'true';
  await new Promise((resolve) => input.addEventListener('change', resolve, { once: true }));
  const pressed = performance.now();
  await db.registerFileHandle('keys', input.files[0], DuckDBDataProtocol.BROWSER_FILEREADER, true);
  const groups = await connection.query(sql);
  return { taken: performance.now() - pressed, most: Number(groups.get(0).n) };
};

/** Median milliseconds and peak bytes of both, for each dump. `chrome` must have no other large page open. */
export async function fileTimes(chrome, rounds, { site, dumps = DUMPS } = {}) {
  const { outputFiles: [{ text }] } = await build({
    stdin: { contents: "export * from '@duckdb/duckdb-wasm'", resolveDir: fileURLToPath(new URL('.', import.meta.url)) },
    bundle: true, format: 'esm', write: false,
  });
  const duckdb = DUCKDB.map((name) => [`/${name}`, new URL(`node_modules/@duckdb/duckdb-wasm/dist/${name}`, import.meta.url).href]);
  const server = await serve({ '/theirs.html': PAGE, '/duckdb.js': text, ...Object.fromEntries(duckdb) }, site);
  const once = async (address, way, file, sql) => {
    const context = await chrome.newContext({ viewport: { width: 1280, height: 800 } });
    try {
      const page = await context.newPage();
      await page.goto(server.origin + address);
      const result = page.evaluate(way, sql);
      const input = page.locator('input[data-ready]');
      await input.waitFor({ state: 'attached' });
      if (way === theirs) await input.setInputFiles(file);
      else {
        const tools = await context.newCDPSession(page);
        const drag = { x: 600, y: 400, data: { items: [], files: [file], dragOperationsMask: 1 } };
        for (const type of ['dragEnter', 'dragOver', 'drop']) await tools.send('Input.dispatchDragEvent', { type, ...drag });
      }
      const measured = await result;
      // Memory includes the work that follows the first chart, such as counting the other columns.
      if (way === ours) await page.evaluate(() => document.querySelector('co-partition').settled);
      return { ...measured, bytes: await peakMemory(chrome) };
    } finally {
      await context.close();
    }
  };
  const folder = await mkdtemp(join(tmpdir(), 'copartition-'));
  const medians = (runs) => ({ taken: median(runs.map(({ taken }) => taken)), bytes: median(runs.map(({ bytes }) => bytes)) });
  const times = {};
  try {
    for (const [name, dump] of Object.entries(dumps)) {
      const [file, mine, other] = [join(folder, 'keys'), [], []];
      await writeDump(file, dump);
      for (let round = 0; round < rounds; round++) {
        mine.push(await once(SCENARIO, ours, file));
        if (dump.needsExtension) continue;
        other.push(await once('/theirs.html', theirs, file, query(dump, 1000)));
        if (mine[round].most !== other[round].most) throw new Error(`${mine[round].most} of the heaviest key, and ${other[round].most}`);
      }
      times[name] = { ours: medians(mine), theirs: dump.needsExtension ? null : medians(other) };
    }
  } finally {
    await rm(folder, { recursive: true });
    await server.close();
  }
  return times;
}
