// Serves a copy of the site with one lesson, compressed; `/join`, which redirects to that lesson; and the live room.

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { cp, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';

import { written } from '../../www/lesson/course.js';
import { Access, tokenIn } from './access.mjs';
import { fail, fileHandler } from './files.mjs';
import { roomHandler } from './room-http.mjs';

/** `name` is its name in a link, and `text` the content of its file. @typedef {{name: string, text?: string}} Lesson */

const COMPRESSIBLE = /\.(html|css|js|json|svg|wasm)$/;

/** Throws if the page could not read it. @param {string} given the name of a built-in lesson, or a path @returns {Promise<Lesson>} */
export async function readLesson(given) {
  const { lessons } = JSON.parse(await readFile(new URL('../../www/lesson/lessons.json', import.meta.url), 'utf8'));
  const names = [...Object.keys(lessons), 'puzzles'];
  if (names.includes(given)) return { name: given };
  const bytes = await readFile(given).catch(() => null);
  if (!bytes) throw new Error(`${given} is neither a readable file nor one of: ${names.join(', ')}`);
  try {
    return written(new TextDecoder().decode(bytes), 'workshop.json');
  } catch (error) {
    throw new Error(`${given} is not a valid lesson (${/** @type {Error} */ (error).message})`, { cause: error });
  }
}

/** Browsers accept no Brotli over plain HTTP. @param {string} site @param {string} folder @param {Lesson} lesson */
async function prepare(site, folder, { name, text }) {
  await rm(folder, { recursive: true, force: true });
  await cp(site, folder, { recursive: true });
  if (text) await writeFile(join(folder, name), text);
  // The room uses this server, whatever public address the site was built for.
  const index = join(folder, 'index.html');
  const html = await readFile(index, 'utf8');
  await writeFile(
    index,
    html
      .replace(/<meta name="copartition-join"[^>]*>/, '')
      .replace(
        /<meta name="copartition-address"[^>]*>/,
        `<meta name="copartition-join" content="${name}"><meta name="copartition-room" content="live">`,
      ),
  );
  const files = (await readdir(folder, { recursive: true })).filter((file) => COMPRESSIBLE.test(file));
  const compress = async (/** @type {string} */ file) =>
    writeFile(`${file}.gz`, await promisify(gzip)(await readFile(file)));
  await Promise.all(files.map((file) => compress(join(folder, file))));
}

/** @param {{site: string, folder: string, lesson: Lesson, host: string, port: number}} options the copy is in a subfolder of `folder`, one for each port */
export async function serve({ site, folder, lesson, host, port }) {
  const access = new Access(await tokenIn(join(folder, 'presenter-token')));
  const room = roomHandler(access);
  // If another workshop has the port, its copy must stay.
  const server = createServer().listen(port, host);
  await once(server, 'listening');
  const copy = join(folder, String(/** @type {import('node:net').AddressInfo} */ (server.address()).port));
  const ready = prepare(site, copy, lesson).then(() => fileHandler(copy));
  /** @param {import('./files.mjs').Request} request @param {import('./files.mjs').Response} response */
  async function route(request, response) {
    const [path] = (request.url ?? '').split('?');
    if (/^\/join\/?$/i.test(path)) response.writeHead(302, { location: `/#v1:lesson=${lesson.name}&view=room` }).end();
    else if (/^\/notes\/?$/i.test(path)) response.writeHead(302, { location: '/room/notes.html' }).end();
    else if (/^\/room\/(state|action|pair)$/.test(path)) room(request, response);
    // The relative addresses in a folder's page need the slash.
    else if (/^\/[\w-]+$/.test(path) && existsSync(join(site, path, 'index.html')))
      response.writeHead(302, { location: `${path}/` }).end();
    else (await ready)(request, response);
  }
  server.on('request', (request, response) => route(request, response).catch(() => fail(response)));
  // Such as a connection that could not be accepted.
  server.on('error', ({ message }) => console.error(`workshop: ${message}`));
  await ready;
  return Object.assign(server, { access });
}
