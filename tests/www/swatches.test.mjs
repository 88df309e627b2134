import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';

import { SWATCHES } from '../../www/ui/swatches.js';
import { swatchStyles } from '../swatch-styles.mjs';

test('every symbol of a legend has its paths', () => {
  const source = readFileSync(new URL('../../src/say/legend.rs', import.meta.url), 'utf8');
  const ids = [...source.matchAll(/^ {8}\w+ = "(.+)",$/gm)].map(([, id]) => id);
  assert.deepEqual([...Object.keys(SWATCHES), 'selectable', 'underline'].sort(), ids.sort());
});

test("a snippet's styles have every symbol", () => {
  const file = new URL('../../src/snippet/swatches.css', import.meta.url);
  if (process.env.BLESS) writeFileSync(file, swatchStyles());
  assert.equal(readFileSync(file, 'utf8'), swatchStyles(), 'run cargo xtask bless');
});
