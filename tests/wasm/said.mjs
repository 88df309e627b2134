// A scenario's texts and tables in English, as the page shows them.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { plain } from '../../www/ui/said.js';
import { Language, Session } from '../engine.mjs';

export const english = new Language('en', readFileSync(new URL('../../www/pkg/en.json', import.meta.url), 'utf8'));

/** Evaluates a link. `table(id)` returns the rows, each cell under its column's id. */
export function shown(link) {
  const view = new Session().evaluate(link, 1000);
  const { sentence, assumed, verdict, issues } = view.say(english);
  const table = (id) => {
    const { columns, rows } = view.table(english, id, 0, 1000).table;
    return rows.map(({ cells }) => Object.fromEntries(cells.map((cell, at) => [columns[at].id, plain(cell)])));
  };
  return {
    view,
    table,
    column: (id, name) => table(id).map((row) => row[name]),
    sentence: [sentence.lead, sentence.counts, sentence.rest, assumed].map(plain).join(' '),
    verdict: verdict.id,
    issues: issues.map(({ text }) => text).join(' '),
    lights: verdict.lights.map(({ id, state, value }) => `${id} ${state}: ${value}`).join('\n'),
    fixes: verdict.fixes.map(({ title, command, not }) => `${title}\n${command}\n${not}`).join('\n'),
  };
}

/** Asserts the verdict's id, and that each other text of a link contains the expected parts. */
export function says(link, { verdict, ...texts }) {
  const found = shown(link);
  if (verdict) assert.equal(found.verdict, verdict);
  for (const [name, parts] of Object.entries(texts))
    for (const part of [parts].flat()) assert.ok(found[name].includes(part), `${name} lacks "${part}": ${found[name]}`);
}
