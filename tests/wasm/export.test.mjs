// The Markdown and CSV that the engine writes for the Share menu.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Session } from '../engine.mjs';
import { english, shown } from './said.mjs';

test('Markdown has the chosen fix, its command and its risks', () => {
  const { view } = shown('v1:b.client=sarama-hash&b=6');
  const fix = view
    .say(english)
    .verdict.fixes.find(({ title }) => title.startsWith('Set the producer of notifications'));
  const text = view.markdown(english, fix.id);
  assert.ok(text.includes('- notifications: 6 partitions, producer Sarama, key format text, UTF-8\n'));
  assert.ok(text.includes(`\n\n\`\`\`\n${fix.command}\n\`\`\`\n\n`));
  assert.match(
    text,
    /^\*\*Fix: Set the producer of notifications to .+\.\*\* Needs Sarama 1.* Old records are not moved/m,
  );
});

test('a topic that is named like an address is no link in Markdown', () => {
  const { view } = shown('v1:a.name=example.com&b.name=www.example.org&rows=a;b');
  for (const fix of ['', ...view.say(english).verdict.fixes.map(({ id }) => id)]) {
    const text = view.markdown(english, fix);
    assert.ok(text.includes('| key | `example.com` | `www.example.org` |'));
    assert.doesNotMatch(text.replace(/```.*?```|`[^`]*`/gs, ''), /example/);
  }
});

test('CSV has every key as it is', () => {
  const keys = [
    '=1+1',
    '@x',
    '-2',
    'a,b',
    'say "x"',
    ' edge ',
    'a\0b',
    '\u202ex',
    'tab\there',
    'x'.repeat(200),
    '·',
    '\\',
    '😀',
  ];
  keys.push(...Array.from({ length: 1500 }, (_, at) => `k${at}`));
  const view = new Session().whole(`v1:rows=${keys.map(encodeURIComponent).join(';')}`);
  const [, ...lines] = Buffer.from(view.csv(english, 'mapping', 0, 5000, false))
    .toString()
    .trimEnd()
    .split('\r\n');
  const first = (line) => /^"((?:[^"]|"")*)",/.exec(line)?.[1].replaceAll('""', '"') ?? line.split(',')[0];
  assert.deepEqual(lines.map(first), keys);
});
