// The site as it is put on a host, and other pages beside it: over loopback, by gzip, from a thread of its own.

import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname } from 'node:path';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { gzipSync } from 'node:zlib';

const KINDS = {
  '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.json': 'application/json', '.svg': 'image/svg+xml', '.wasm': 'application/wasm',
};

if (!isMainThread) {
  const kept = new Map();
  const answer = async (path) => {
    const from = workerData.others[path] ?? new URL(`.${path === '/' ? '/index.html' : path}`, workerData.site).href;
    const text = from.startsWith('file:') ? await readFile(new URL(from)) : from;
    return { type: KINDS[extname(path)] ?? 'text/html', body: gzipSync(text) };
  };
  const server = createServer(async ({ url }, response) => {
    const { pathname } = new URL(url, 'http://localhost');
    try {
      if (!kept.has(pathname)) kept.set(pathname, await answer(pathname));
      const { type, body } = kept.get(pathname);
      const headers = { 'Content-Type': type, 'Content-Encoding': 'gzip', 'Content-Length': body.length, 'Cache-Control': 'max-age=600' };
      response.writeHead(200, headers).end(body);
    } catch {
      response.writeHead(404).end();
    }
  });
  server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));
}

/**
 * Serves the site.
 * @param {Record<string, string>} others by their path what stands beside it: a text, or the address of a file
 * @param {string} [folder] where it is, from the root of the project
 */
export async function serve(others, folder = 'dist/site') {
  const site = new URL(`../../${folder}/`, import.meta.url).href;
  const worker = new Worker(new URL(import.meta.url), { workerData: { others, site } });
  const port = await new Promise((resolve, reject) => worker.once('message', resolve).once('error', reject));
  return { origin: `http://127.0.0.1:${port}`, close: () => worker.terminate() };
}
