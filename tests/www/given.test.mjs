import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { partsOf, together } from '../../www/state/given.js';
import { Session, initSync } from '../../www/pkg/copartition.js';

test('records of further topics travel with the rows', () => {
  const bytes = (text) => new TextEncoder().encode(text);
  const parts = [null, bytes('b'), bytes('user-42\n'), null, bytes('t4')];
  assert.deepEqual(partsOf(together(parts)), parts);

  initSync({ module: readFileSync(new URL('../../www/pkg/copartition_bg.wasm', import.meta.url)) });
  const session = new Session();
  session.give(together(parts));
  assert.equal(session.evaluate('v1:topics=4', 1).report().keys.rows[0].key, 'user-42');
});
