// An element's form from its attributes, the values that prose can name, and the stories of animated exports.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { formOf } from '../../www/base/form.js';
import { formatted } from '../../www/base/paths.js';
import { Words } from '../../www/base/words.js';
import { frameCode } from '../../www/share/address.js';
import { storyOf } from '../../www/share/storyboard.js';
import { fromLink } from '../../www/state/scenario.js';
import { INITIAL } from '../../www/state/state.js';
import { Session } from '../engine.mjs';

const wordsOf = (lang) => new Words(lang, readFileSync(new URL(`../../www/pkg/${lang}.json`, import.meta.url), 'utf8'));
const reportOf = (link) => new Session().evaluate(link, 48).report();

test('controls is a level or a list of fields, and a compact figure has none by default', () => {
  const form = (controls, isCompact = false, isStatic = false) => {
    const { kind, level, fields, unknown } = formOf({ controls, isCompact, isStatic });
    return [kind, level, fields, unknown].join('|');
  };
  assert.equal(form(null), 'figure|basic||');
  assert.equal(form('whatever'), 'figure|basic||whatever');
  assert.equal(form('a b a'), 'figure|none|a,b|');
  assert.equal(form(null, true), 'compact|none||');
  assert.equal(form('basic', true), 'compact|basic||');
  assert.equal(form('all', true), 'app|all||');
  assert.equal(form('tags', true, true), 'compact|none||');
});

test('a field can list its values, and only a compact figure has a caption', () => {
  const { kind, fields, options } = formOf({ controls: 'a b=6|8', isCompact: true, hasCaption: true });
  assert.deepEqual([kind, fields, options], ['captioned', ['a', 'b'], { b: ['6', '8'] }]);
  assert.equal(formOf({ controls: null, hasCaption: true }).kind, 'figure');
});

test('a path is formatted for its kind and language, unless it names no value', () => {
  const [report, en, id] = [reportOf('v1:panel=records'), wordsOf('en'), wordsOf('id')];
  assert.equal(formatted(report, 'alignment.keysTogether of alignment.keys', id), '1 dari 10');
  assert.equal(formatted(report, 'records.missShare.consumer', en), '72%');
  assert.equal(formatted(report, 'settings.a.name', en), 'market-updates');
  for (const path of ['alignment', 'alignment.nothing', '']) assert.equal(formatted(report, path, en), undefined);
});

test('an iframe takes the size and controls as parameters', () => {
  const attributes = { compact: '', controls: 'a b' };
  const code = frameCode({ site: null, link: 'v1:b=6', attributes, title: '', height: 420 });
  assert.match(code, /embed\.html#compact=&amp;controls=a\+b&amp;v1:b=6"/);
});

test('an animation shows the last change of the same keys, and otherwise the fix', () => {
  const [report, scenario] = [reportOf('v1:b=6'), fromLink('v1:b=6')];
  const story = (past, fix) => storyOf({ report, state: { ...INITIAL, scenario, past }, fix });
  const earlier = ['v1:b=7', 'v1:b=6&panel=load'].map((link) => ({ ...scenario, link }));
  assert.deepEqual(story(earlier, null).links, ['v1:b=7&panel=mapping', 'v1:b=6']);
  assert.equal(story([fromLink('v1:b=7&rows=x')], null), null);
  assert.deepEqual(story([], { set: [['a', '8']] }).links, ['v1:b=6', 'v1:b=6&a=8']);
});
