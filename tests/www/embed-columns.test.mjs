import assert from 'node:assert/strict';
import { test } from 'node:test';

import { unlimitedFields } from '../../www/share/embed-columns.js';
import { Page, evaluate } from './page.mjs';

test("the rows that the dialog writes for a snippet mean the same as the engine's", async () => {
  const page = await new Page('v1:origin=own&topics=1&rows=').paste(
    ['id,city,count', 'a+b,"x,y;z",2.5', 'é&=,,3', '!null,oslo,1', 'null,"",4000000'].join('\n'),
  );
  const table = await page.importer.columnReader(['id', 'city']);
  const { link, settings } = evaluate('v1:origin=own&topics=1', table).report;
  const written = evaluate(`v1:origin=own&topics=1&${unlimitedFields(settings.columns, table).join('&')}`).report;
  assert.match(link, /columns=id\+city&rows=.*,2\.5;.*!null/);
  assert.deepEqual([written.link, written.issues], [link, []]);
});
