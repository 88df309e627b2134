// The page starts with a subset of the messages, and loads the others for the links that `needsAllWords` names.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { needsAllWords } from '../../www/base/words.js';
import { Language, Session, choices } from '../engine.mjs';
import { english } from './said.mjs';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
const subset = new Language('en', read('../../www/pkg/en.compact.json'));

test('the subset has every message of the other links', () => {
  const fixtures = read('../fixtures/say/links.txt').match(/(?<=\t)v1:.*/g);
  const blank = choices().panels.map((panel) => `v1:origin=own&panel=${panel}`);
  const links = [...fixtures, ...blank, ...choices().presets.map(({ link }) => link)];
  const checked = links.filter((link) => !needsAllWords(link));
  assert.ok(checked.length > 300 && checked.length < links.length);
  for (const link of checked) {
    const session = new Session();
    const view = session.evaluate(link, 10);
    assert.deepEqual(view.sayInPage(subset), view.sayInPage(english), link);
    view.free();
    session.free();
  }
});

test('the subset names every example', () => {
  const messages = JSON.parse(read('../../www/pkg/en.compact.json'));
  const ids = choices().presets.flatMap(({ id }) => [`presets.${id}`, `question.${id}`]);
  assert.deepEqual(
    ids.filter((id) => !(id in messages)),
    [],
  );
});
