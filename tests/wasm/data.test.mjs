// Files read by the module of the site, through the code that the page and its worker read with: the same answers as natively.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const here = (path) => new URL(path, import.meta.url);
const cases = JSON.parse(readFileSync(here('../golden/data.json'), 'utf8'));
// Node fetches no files.
globalThis.fetch = async (address) => new Response(readFileSync(address), { headers: { 'content-type': 'application/wasm' } });
const { help, look, read } = await import('../../www/keys/read.js');
const { sendChunks } = await import('../../www/keys/chunks.js');

const nothing = () => {};

test('there are files to compare', () => assert.ok(cases.length >= 14));

for (const { file, form, shape, columns, weight, table, bytes } of cases) {
  test(`${JSON.stringify(file.slice(0, 30))} ${form ?? ''} is read as natively`, async () => {
    const blob = new Blob([Buffer.from(file, 'latin1')]);
    const known = form ? { form, header: false } : {};
    assert.deepEqual(await look(blob, known), shape);
    const { bytes: own, reading, distinct, notes, rowsRead, rowsUnread } = await read(blob, { columns, weight, known }, 0, nothing);
    assert.deepEqual({ distinct, notes, rowsRead, rowsUnread }, table);
    assert.equal(JSON.parse(reading).rows, table.rowsRead);
    assert.equal(Buffer.from(own).toString('latin1'), bytes);
    assert.equal(own.byteLength, own.buffer.byteLength, 'nothing but the table is handed over');
  });
}

const large = new Blob(Array.from({ length: 40 }, (_, part) => `customer-${part},1\n`.repeat(50_000)));
const wanted = { columns: [0], weight: 1 };

test('progress is told up to the size of the file', async () => {
  const told = [];
  const { distinct, rowsRead } = await read(large, wanted, 50, (progress) => told.push(progress));
  assert.deepEqual([distinct, rowsRead], [40, 2_000_000]);
  assert.ok(told.length > 0);
  for (const [at, { bytes, of, rows }] of told.entries()) {
    assert.ok(of === large.size && bytes <= of && bytes > (told[at - 1]?.bytes ?? 0) && rows >= (told[at - 1]?.rows ?? 0));
  }
});

test('a helper that parses some of the chunks changes nothing', async () => {
  const row = (n) => (n % 50_021 ? `"user ${n % 977}${n % 13 ? '' : '\nb'}",${n % 11 ? `t-${n % 7}` : ''},${n % 9}\n` : 'cut\n');
  const file = new Blob(['user_id,tenant_id,count\n', Array.from({ length: 600_000 }, (_, n) => row(n + 1)).join('')]);
  const wanted = { columns: [0], weight: 2, added: [1] };
  const { port1, port2 } = new MessageChannel();
  let parsedChunks = 0;
  port2.addEventListener('message', ({ data }) => (parsedChunks += data?.parsed ? 1 : 0));
  // On one thread, the helper gets ahead only if its buffers come back late.
  const post = port2.postMessage.bind(port2);
  port2.postMessage = (message, buffers) => (buffers ? setTimeout(post, 50, message, buffers) : post(message));
  const [, helped] = await Promise.all([help(file, wanted, port1), read(file, wanted, 50, nothing, undefined, port2)]);
  assert.ok(parsedChunks > 1, `${parsedChunks} chunks`);
  assert.deepEqual([helped.distinct, helped.rowsUnread], [2 * 977, 11]);
  assert.deepEqual(helped, await read(file, wanted, 50, nothing));
});

test('it stops while it waits for a helper that has been ended', async () => {
  const [{ port1, port2 }, stop, reason] = [new MessageChannel(), new AbortController(), new Error('enough')];
  port1.addEventListener('message', () => setTimeout(() => stop.abort(reason), 200), { once: true });
  port1.postMessage('ready');
  await assert.rejects(read(large, wanted, 50, nothing, stop.signal, port2), reason);
});

test('it fails if the helper cannot read the rest of the file', async () => {
  const { port1, port2 } = new MessageChannel();
  const unreadable = { size: 1, stream: () => new ReadableStream({ pull: (stream) => stream.error(new Error('changed on disk')) }) };
  sendChunks({ slice: () => unreadable }, port1, assert.fail);
  await assert.rejects(read(large, wanted, 50, nothing, undefined, port2), /changed on disk/);
});

test('it stops when it is told to', async () => {
  const stop = new AbortController();
  const reason = new Error('enough');
  await assert.rejects(read(large, wanted, 0, () => stop.abort(reason), stop.signal), reason);
});
