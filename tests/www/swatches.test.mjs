import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { SWATCHES } from '../../www/ui/swatches.js';

test('every symbol of a legend has its paths', () => {
  const source = readFileSync(new URL('../../src/say/legend.rs', import.meta.url), 'utf8');
  const ids = [...source.matchAll(/^ {8}\w+ = "(.+)",$/gm)].map(([, id]) => id);
  assert.deepEqual([...Object.keys(SWATCHES), 'selectable', 'underline'].sort(), ids.sort());
});
