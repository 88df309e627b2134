// The lint for APIs that a supported browser lacks.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { OLDEST } from '../../xtask/compat/support.mjs';

const LINT = fileURLToPath(new URL('../../xtask/compat/main.mjs', import.meta.url));

/** A statement, and the API that the lint names in it. */
const CASES = [
  ['AbortSignal.any([])', 'AbortSignal.any'],
  ['body.checkVisibility()', 'Element.checkVisibility'],
  ['body["checkVisibility"]()', 'Element.checkVisibility'],
  ['body.firstElementChild?.checkVisibility()', 'Element.checkVisibility'],
  ['/** @type {any} */ (body).checkVisibility()', 'Element.checkVisibility'],
  ['class Own extends HTMLElement { is = this.checkVisibility() }', 'Element.checkVisibility'],
  ['const { withResolvers } = Promise', 'Promise.withResolvers'],
  ['Object.groupBy([], String)', 'Object.groupBy'],
  ['new Set().union(new Set())', 'Set.union'],
  ['[1].values().toArray()', 'Iterator.toArray'],
  ['new Uint8Array().toHex()', 'Uint8Array.toHex'],
  ['new Intl.DurationFormat()', 'Intl.DurationFormat'],
  ['requestIdleCallback(String)', 'Window.requestIdleCallback'],
  ['globalThis.requestIdleCallback(String)', 'Window.requestIdleCallback'],
  ['new ClipboardItem({})', 'ClipboardItem'],

  ['AbortSignal.timeout(1); [1].toSorted().map(String); structuredClone(body.closest("p"))'],
  ['({ checkVisibility() {} }).checkVisibility()'],
  ['const requestIdleCallback = String; requestIdleCallback()'],

  ['body.checkVisibility?.()'],
  ['if (AbortSignal.any) AbortSignal.any([])'],
  ['if (!body || !AbortSignal.any) return; AbortSignal.any([])'],
  ['"requestIdleCallback" in window && requestIdleCallback(String)'],
  ['typeof ClipboardItem === "undefined" ? null : new ClipboardItem({}).types'],
  ['(globalThis.requestIdleCallback ?? setTimeout)(String)'],

  ['if (!AbortSignal.any) AbortSignal.any([])', 'AbortSignal.any'],
  ['if (body || AbortSignal.any) AbortSignal.any([])', 'AbortSignal.any'],
  ['AbortSignal.any([]); if (!AbortSignal.any) return', 'AbortSignal.any'],
  ['if (typeof AbortSignal === "function") AbortSignal.any([])', 'AbortSignal.any'],
  ['try { AbortSignal.any([]) } catch {}', 'AbortSignal.any'],
  ['requestIdleCallback?.(String)', 'Window.requestIdleCallback'],
];

test('the lint fails on each unguarded use of a newer API, except in pkg', (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'copartition-'));
  context.after(() => rmSync(folder, { recursive: true }));
  const lines = CASES.map(([code], index) => `export function case${index}(body = document.body) { ${code}; }`);
  writeFileSync(join(folder, 'page.js'), lines.join('\n'));
  mkdirSync(join(folder, 'pkg'));
  writeFileSync(join(folder, 'pkg/engine.js'), 'AbortSignal.any([]);');

  const { status, stderr } = spawnSync(process.execPath, [LINT, '.'], { cwd: folder, encoding: 'utf8' });
  const found = [...stderr.matchAll(/^\S+:(\d+): (\S+)/gm)].map(([, line, api]) => [CASES[line - 1][0], api]);
  assert.deepEqual(
    found,
    CASES.filter(([, api]) => api),
  );
  assert.match(stderr, /^page\.js:1: AbortSignal\.any is missing in Safari 17\.2, Safari on iOS 17\.2$/m);
  assert.equal(status, 1);
});

test("the lint has the README's browsers", () => {
  const { safari, safari_ios, chrome, firefox } = OLDEST;
  const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');
  assert.ok(readme.includes(`Safari ${safari}, Chrome ${chrome} or Firefox ${firefox}`));
  assert.equal(safari_ios, safari);
});
