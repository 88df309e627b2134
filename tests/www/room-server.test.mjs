// No request ends the workshop's server, and none passes its join key. It runs in this process, so an uncaught error fails the test.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { serveSite } from '../room-site.mjs';
import { client, deviceId } from '../room.mjs';
import { seeded } from '../seeded.mjs';

const SLIDE = '<meta name="copartition-address" content=""><h1>The slide</h1>';

async function start(context, address) {
  const folder = await mkdtemp(join(tmpdir(), 'copartition-'));
  const site = join(folder, 'site');
  await mkdir(join(site, 'help'), { recursive: true });
  const files = {
    'index.html': SLIDE,
    'help/index.html': 'Help',
    'empty.js': '',
    'picture.png': Buffer.alloc(300_000),
  };
  for (const [name, content] of Object.entries(files)) await writeFile(join(site, name), content);
  const server = await serveSite(site, { address });
  context.after(() => {
    server.close().closeAllConnections();
    return rm(folder, { recursive: true });
  });
  const get = (path, headers) => fetch(`http://127.0.0.1:${server.port}${path}`, { headers, redirect: 'manual' });
  return Object.assign(server, { get });
}

const METHODS = ['GET', 'GET', 'GET', 'POST', 'POST', 'HEAD', 'PUT', 'OPTIONS', 'CONNECT', 'get'];
const PATHS = [
  ...['/', '/index.html', '/empty.js', '/picture.png', '/help', '/join', '/notes', '/room/state', '/room/action'],
  ...['/room/pair', '/%', '/%00', '/%c0%af', '/%E0%A4%A', '//', '/..', '/../presenter-token', '/%2e%2e/site', '/\\'],
  ...['*', '?', 'http://[', '/__proto__', '/constructor', '/room/state?version=%', '/é', `/${'a'.repeat(5000)}`],
];
const HEADERS = {
  range: ['bytes=10-5', 'bytes=-5', 'bytes=0-0', 'bytes=5-', 'bytes=a-b', 'bytes=1-2,4-9', `bytes=0-${'9'.repeat(30)}`],
  'accept-encoding': ['gzip', 'br', 'gzip;q=0', ';;', ''],
  'if-none-match': ['*', '"'],
  'content-encoding': ['gzip'],
  'transfer-encoding': ['chunked', 'x'],
  'content-length': ['0', '9', '99999999', '-1'],
  authorization: ['Bearer', 'Bearer é', ''],
  'x-device': [deviceId(1), deviceId(1), '__proto__', ''],
  cookie: ['=', ';;', 'a=%'],
  expect: ['100-continue', 'x'],
  upgrade: ['websocket'],
};
const BODIES = ['', '{', 'null', '[]', '{"type":"vote"}', '{"code":{}}', '5\r\n{"typ', '\ufffd\0', 'x'.repeat(5000)];

function malformed({ pick, below }, port) {
  const headers = Object.entries(HEADERS).flatMap(([name, values]) => (below(3) ? [] : `${name}: ${pick(values)}`));
  const body = pick(BODIES);
  const length = below(2) ? [`content-length: ${Buffer.byteLength(body)}`] : [];
  const origin = [`host: 127.0.0.1:${port}`, `origin: ${pick([`http://127.0.0.1:${port}`, 'null'])}`];
  const text = [`${pick(METHODS)} ${pick(PATHS)} HTTP/1.1`, ...origin, ...headers, ...length, '', body].join('\r\n');
  return below(5) ? text : text.slice(0, below(text.length));
}

test('after malformed paths, ranges, encodings and cut bodies, the server still serves the slide', async (context) => {
  const [{ port, get }, random] = [await start(context), seeded(1)];
  const statuses = new Set();
  for (let count = 0; count < 2000; count += 1) {
    const socket = connect(port, '127.0.0.1').on('error', () => {});
    const closed = new Promise((resolve) => socket.on('close', resolve));
    socket.once('data', (data) => statuses.add(data.toString('latin1', 9, 12)));
    await once(socket, 'connect');
    const request = malformed(random, port);
    if (random.below(4)) socket.end(request);
    else socket.write(request, () => socket.resetAndDestroy());
    await closed;
  }
  for (const status of ['302', '400', '403', '404']) assert.ok(statuses.has(status), status);
  assert.match(await (await get('/')).text(), /The slide/);
});

test('any range gets the whole file', async (context) => {
  const { get } = await start(context);
  for (const range of HEADERS.range) {
    const response = await get('/picture.png', { range });
    assert.deepEqual([response.status, (await response.arrayBuffer()).byteLength], [200, 300_000], range);
  }
});

test('a file that can no longer be read gets a 500', async (context) => {
  const { folder, get } = await start(context);
  await rm(join(folder, 'picture.png'));
  assert.deepEqual([(await get('/picture.png')).status, (await get('/')).status], [500, 200]);
});

test('on the internet, the join key or the token sets a cookie, which grants no more than joining', async (context) => {
  const { get, port, access } = await start(context, new URL('https://room.test'));
  const { key, token, notes } = access.secrets;
  for (const path of [
    '/',
    '/join',
    '/missing',
    '/room/state',
    '/join?key=',
    `/join?key=${key}0`,
    `/?presenter=${key}`,
  ]) {
    const response = await get(path, { authorization: `Bearer ${notes}`, cookie: '__Host-copartition=' });
    assert.deepEqual([response.status, response.headers.has('set-cookie')], [403, false], path);
  }
  assert.match(await (await get('/', { 'accept-language': 'id-ID,id' })).text(), /^Ruangan ini/);
  const links = [`/join?key=${key}`, `/notes?key=${key}`, `/?presenter=${token}`];
  const cookies = await Promise.all(links.map(async (path) => (await get(path)).headers.get('set-cookie')));
  for (const one of cookies) assert.match(one, /^__Host-copartition=[\da-f]{20};.*HttpOnly; Secure; SameSite=Lax$/);

  const cookie = `other=1; ${cookies[2].split(';')[0]}`;
  assert.equal((await get('/', { cookie })).headers.get('cache-control'), 'private, no-cache');
  const phone = { cookie, 'x-device': deviceId(1) };
  assert.doesNotMatch(await (await get('/room/state', phone)).text(), new RegExp(`${key}|${token}`));
  const refusal = async (headers) => (await client(`http://127.0.0.1:${port}`, headers).post({ type: 'open' })).refused;
  assert.deepEqual(
    [await refusal(phone), await refusal({ ...phone, origin: 'https://room.test' })],
    ['origin', 'forbidden'],
  );
});
