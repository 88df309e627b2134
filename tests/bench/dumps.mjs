// The 100 MB files of the benchmarks, and the DuckDB query that groups each by its key.

import { createWriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';

const BYTES = 100e6;
const ACCOUNTS = 100_000;
const DEPOTS = ['leeds', 'hull', 'cardiff', 'bath', 'york', 'exeter', 'luton', 'oxford'];
const CARRIERS = ['swiftly', 'norpost', 'boxfox', 'redline'];

const account = (number) => `account-${String(number).padStart(7, '0')}`;
/** A 32-bit number that looks random, and is the same for the same input. */
const mixed = (number) => {
  const product = Math.imul(number ^ (number >>> 16), 0x45d9f3b);
  return Math.imul(product ^ (product >>> 16), 0x45d9f3b) >>> 0;
};
/** Such as `user-17124:651755362712`. Both numbers vary in length. */
const compound = (number) => `user-${number}:${Math.floor((mixed(number + 1) / 2 ** 32) * 1e12)}`;
const uuid = (number) =>
  [1, 2, 3, 4]
    .map((part) =>
      mixed(4 * number + part)
        .toString(16)
        .padStart(8, '0'),
    )
    .join('')
    .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
/** Lines that are drawn evenly from 100,000 keys. */
const drawn = (key) => {
  const keys = [];
  return (random) => {
    const number = random(ACCOUNTS);
    return (keys[number] ??= key(number));
  };
};
const shipment = (random) => ({
  account: account(random(ACCOUNTS)),
  depot: DEPOTS[random(DEPOTS.length)],
  carrier: CARRIERS[random(CARRIERS.length)],
});
const COLUMNS = "columns = {'account': 'VARCHAR', 'depot': 'VARCHAR', 'carrier': 'VARCHAR'}";
const LINES = `read_csv('keys', auto_detect = false, header = false, delim = '\\t', quote = '', escape = '', columns = {'account': 'VARCHAR'})`;

/** DuckDB is told each schema, so it does not spend time on detecting it. */
export const DUMPS = {
  few: { label: 'lines, 100,000 keys of 15 bytes', line: drawn(account), source: LINES },
  compound: { label: 'lines, 100,000 keys like `user-17124:651755362712`', line: drawn(compound), source: LINES },
  uuid: { label: 'lines, 100,000 UUIDs', line: drawn(uuid), source: LINES },
  many: { label: 'lines, 6.3 million keys', line: (_, index) => account(index), source: LINES },
  csv: {
    label: 'three-column CSV, 100,000 keys',
    header: 'account,depot,carrier\n',
    line: (random) => Object.values(shipment(random)).join(','),
    source: `read_csv('keys', auto_detect = false, header = true, ${COLUMNS})`,
  },
  json: {
    label: 'JSON records, 100,000 keys',
    line: (random) => JSON.stringify(shipment(random)),
    source: `read_json('keys', format = 'newline_delimited', ${COLUMNS})`,
    // duckdb-wasm would download its JSON extension.
    needsExtension: true,
  },
};

export const query = ({ source }, limit) =>
  `SELECT account, count(*) AS n FROM ${source} GROUP BY account ORDER BY n DESC LIMIT ${limit}`;

export async function writeDump(path, { header = '', line }) {
  const out = createWriteStream(path);
  let seed = 1;
  const random = (count) => Math.floor(((seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) / 2 ** 32) * count);
  out.write(header);
  for (let [index, written] = [0, 0]; written < BYTES;) {
    let text = '';
    while (text.length < 1 << 16) text += `${line(random, index++)}\n`;
    written += text.length;
    if (!out.write(text)) await new Promise((resolve) => out.once('drain', resolve));
  }
  await finished(out.end());
}
