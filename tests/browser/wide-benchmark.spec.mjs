// The wide benchmark's table covers the page's exports.

import { readFileSync } from 'node:fs';

import { expect, menu, open, test } from './support.mjs';

const { page: rows, exempt } = JSON.parse(readFileSync('tests/bench/wide/cases.json', 'utf8'));

test('every export has a case or an exemption', async ({ page }) => {
  await open(page, '', false);
  const share = await menu(page, 'share');
  await expect(share.locator('[data-act="save-csv"]')).toBeVisible();
  const acts = await share.locator('[data-act]').evaluateAll((buttons) => buttons.map(({ dataset }) => dataset.act));
  expect(acts).toContain('save-png');
  expect(acts.filter((act) => !exempt[act] && !rows.some((row) => row.export === act))).toEqual([]);
});
