import assert from 'node:assert/strict';
import { test } from 'node:test';

import { CONTROLS } from '../../www/base/field-table.js';
import { MAX_COUNTS } from '../../www/early/presses.js';

test("a static stepper stops at the live one's limit", () => {
  for (const [field, max] of Object.entries(MAX_COUNTS)) assert.equal(max, CONTROLS[field].max, field);
});
