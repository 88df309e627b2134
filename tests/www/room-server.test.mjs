// No request ends the workshop's server. It runs in this process, so an uncaught error fails the test.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { serve } from '../../xtask/workshop/server.mjs';
import { deviceId } from '../room.mjs';
import { seeded } from '../seeded.mjs';

const SLIDE = '<meta name="copartition-address" content=""><h1>The slide</h1>';

async function start(context) {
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
  const server = await serve({ site, folder, lesson: { name: 'partitions' }, host: '127.0.0.1', port: 0 });
  context.after(() => {
    server.close().closeAllConnections();
    return rm(folder, { recursive: true });
  });
  const { port } = server.address();
  return { folder, port, get: (path, headers) => fetch(`http://127.0.0.1:${port}${path}`, { headers }) };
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
  const files = await readdir(folder, { recursive: true });
  for (const file of files.filter((name) => name.endsWith('.png'))) await rm(join(folder, file));
  assert.deepEqual([(await get('/picture.png')).status, (await get('/')).status], [500, 200]);
});
