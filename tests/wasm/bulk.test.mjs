// What the module of the site does with vector instructions, which native tests never run, beside plain JavaScript.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { keys, linesOf, partitions, slots } from '../bench/keys.mjs';
import { Lines, Reader } from '../engine.mjs';

let state = 1;
const draw = (below) => Math.floor(((state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32) * below);

test('keys of any length and with braces anywhere have their partitions and slots', () => {
  const texts = Array.from({ length: 600 }, (_, nth) => {
    const rarely = 2 + (nth % 40);
    return Uint8Array.from({ length: nth < 200 ? nth : nth * 20 }, () => (draw(rarely) === 0 ? '\n{|}'.charCodeAt(draw(4)) : draw(256)));
  });
  for (const text of [...texts, linesOf(keys(3000, true))]) {
    const lines = new Lines(text);
    assert.deepEqual(lines.slots(), slots(text));
    assert.deepEqual(lines.partitions('java', 997).slice(0, -1), partitions(text, 997));
    lines.free();
  }
});

for (const [distinct, count] of [[3000, 50_000], [900_000, 500_000]])
  test(`a dump of up to ${distinct} different keys has each once, with its count`, () => {
    const key = (nth) => `k${'-'.repeat(nth % 30)}${nth % 97 === 0 ? 'é ' : ''}${nth}`;
    const all = Array.from({ length: count }, () => key(draw(distinct)));
    const file = Buffer.from(all.map((key) => key + (draw(5) === 0 ? '\r\n' : '\n')).join(''));
    const reader = new Reader(file, 'lines', false);
    reader.begin([0], null, file.length);
    for (let at = 0; at < file.length; at += 9999) reader.feed(file.subarray(at, at + 9999));
    reader.finish();
    const counts = new Map();
    for (const one of all) counts.set(one, (counts.get(one) ?? 0) + 1);
    // The form is that of `Table::to_bytes`.
    const table = Buffer.from(reader.table());
    const [rows, weights] = [table.readUInt32LE(8), 16 + table.readUInt32LE(12)];
    assert.equal(rows, counts.size);
    assert.ok(table.toString('utf8', weights + 12 * rows) === [...counts.keys()].join(''));
    assert.ok([...counts.values()].every((times, row) => table.readUInt32LE(weights + 8 * row) === 1000 * times));
  });
