// From the press that opens a file to the picture that stands, beside what DuckDB takes to group the same file in the same browser.

import { createWriteStream } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { finished } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';

import { build } from 'esbuild';

import { serve } from './server.mjs';
import { median } from './timing.mjs';

const DUCKDB = ['duckdb-browser-eh.worker.js', 'duckdb-eh.wasm'];
const PAGE = '<!doctype html><meta charset="utf-8"><title>Bench</title><input type="file">';
const BYTES = 100e6;
/** An own scenario with both partition counts: in an example, a file gets no chart until one is typed. */
const SCENARIO = '/#v1:origin=own&a=6&b=8&rows=';

/** A dump of a topic: a key on each line, of so many different ones; each comes in turn where they are as many as lines. */
export async function dump(path, distinct) {
  const out = createWriteStream(path);
  let [written, seed] = [0, 1];
  for (let line = 0; written < BYTES;) {
    let text = '';
    for (; text.length < 1 << 16; line++) {
      seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
      text += `account-${String(distinct ? Math.floor((seed / 2 ** 32) * distinct) : line).padStart(7, '0')}\n`;
    }
    written += text.length;
    if (!out.write(text)) await new Promise((resolve) => out.once('drain', resolve));
  }
  await finished(out.end());
}

/** In the page of ours: milliseconds, and how often the heaviest key comes. */
const ours = async () => {
  await customElements.whenDefined('co-partition');
  const element = document.querySelector('co-partition');
  await element.settled;
  const input = element.shadowRoot.querySelector('input[type="file"]');
  const heard = (target, type) => new Promise((resolve) => target.addEventListener(type, resolve, { once: true }));
  const changed = heard(element, 'cp-change');
  input.dataset.ready = 'true';
  await Promise.race([heard(input, 'change'), new Promise((resolve) => addEventListener('drop', resolve, true))]);
  const pressed = performance.now();
  // It is told once the chart is drawn.
  await changed;
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return { taken: performance.now() - pressed, most: element.report.keys.rows[0].weight };
};

/** In the page of theirs, where the database is ready before the press. */
const theirs = async () => {
  const { AsyncDuckDB, DuckDBDataProtocol, VoidLogger } = await import('/duckdb.js');
  const db = new AsyncDuckDB(new VoidLogger(), new Worker('/duckdb-browser-eh.worker.js'));
  await db.instantiate('/duckdb-eh.wasm');
  const connection = await db.connect();
  const input = document.querySelector('input');
  input.dataset.ready = 'true';
  await new Promise((resolve) => input.addEventListener('change', resolve, { once: true }));
  const pressed = performance.now();
  await db.registerFileHandle('keys', input.files[0], DuckDBDataProtocol.BROWSER_FILEREADER, true);
  const groups = await connection.query(`SELECT key, count(*) AS n
    FROM read_csv('keys', auto_detect = false, header = false, delim = '\\t', quote = '', escape = '', columns = {'key': 'VARCHAR'})
    GROUP BY key ORDER BY n DESC LIMIT 1000`);
  return { taken: performance.now() - pressed, most: Number(groups.get(0).n) };
};

/** Median milliseconds of both for a file with 100,000 different keys, and for one in which no key comes twice. */
export async function fileTimes(chrome, rounds) {
  const { outputFiles: [{ text }] } = await build({
    stdin: { contents: "export * from '@duckdb/duckdb-wasm'", resolveDir: fileURLToPath(new URL('.', import.meta.url)) },
    bundle: true, format: 'esm', write: false,
  });
  const duckdb = DUCKDB.map((name) => [`/${name}`, new URL(`node_modules/@duckdb/duckdb-wasm/dist/${name}`, import.meta.url).href]);
  const server = await serve({ '/theirs.html': PAGE, '/duckdb.js': text, ...Object.fromEntries(duckdb) });
  const once = async (address, way, file, isDropped) => {
    const context = await chrome.newContext({ viewport: { width: 1280, height: 800 } });
    try {
      const page = await context.newPage();
      await page.goto(server.origin + address);
      const result = page.evaluate(way);
      const input = page.locator('input[data-ready]');
      await input.waitFor({ state: 'attached' });
      if (isDropped) {
        const tools = await context.newCDPSession(page);
        const drag = { x: 600, y: 400, data: { items: [], files: [file], dragOperationsMask: 1 } };
        for (const type of ['dragEnter', 'dragOver', 'drop']) await tools.send('Input.dispatchDragEvent', { type, ...drag });
        return await result;
      }
      const asked = page.waitForEvent('filechooser');
      await (way === ours ? page.locator('.entry [data-act="file"]') : input).click();
      // As long as a person looks for the file.
      await page.waitForTimeout(1500);
      await (await asked).setFiles(file);
      return await result;
    } finally {
      await context.close();
    }
  };
  const folder = await mkdtemp(join(tmpdir(), 'copartition-'));
  const times = {};
  try {
    for (const [name, distinct] of [['few', 100_000], ['many', 0]]) {
      const file = join(folder, name);
      await dump(file, distinct);
      const taken = { ours: [], dropped: [], theirs: [] };
      for (let round = 0; round < rounds; round++) {
        const mine = await once(SCENARIO, ours, file);
        const other = await once('/theirs.html', theirs, file);
        if (mine.most !== other.most) throw new Error(`${mine.most} of the heaviest key, and ${other.most}`);
        taken.ours.push(mine.taken);
        taken.dropped.push((await once(SCENARIO, ours, file, true)).taken);
        taken.theirs.push(other.taken);
      }
      times[name] = { ours: median(taken.ours), dropped: median(taken.dropped), theirs: median(taken.theirs) };
    }
  } finally {
    await rm(folder, { recursive: true });
    await server.close();
  }
  return times;
}
