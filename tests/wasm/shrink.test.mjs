// The bundled engine is rewritten for size, and must behave like the engine that was compiled.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { decode, encode } from '../../xtask/pack/engine/module.mjs';

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url));

async function load(folder) {
  const engine = await import(`../../${folder}/pkg/copartition.js`);
  const exports = engine.initSync({ module: read(`${folder}/pkg/copartition_bg.wasm`) });
  const english = new engine.Language('en', read('www/pkg/en.json').toString());
  return { engine, exports, english };
}

const [compiled, bundled] = [await load('www'), await load('dist/site')];

function answer({ engine, english }, link) {
  const session = new engine.Session();
  const view = session.evaluate(link, 100);
  const all = { report: view.report(), said: view.say(english) };
  view.free();
  session.free();
  return all;
}

const PANELS = compiled.engine.choices().panels;

test('decoding and encoding a module gives the same bytes', () => {
  const wasm = read('dist/site/pkg/copartition_bg.wasm');
  assert.ok(encode(decode(wasm)).equals(wasm));
});

test('the bundled engine gives the same answer for every preset in every panel', () => {
  const { presets } = compiled.engine.choices();
  assert.ok(presets.length > 0);
  for (const preset of presets) {
    for (const panel of PANELS) {
      const link = `${preset.link.replace(/(?<=[:&])panel=\w+/, '')}&panel=${panel}`;
      assert.deepEqual(answer(bundled, link), answer(compiled, link), link);
    }
  }
});

test('the bundled engine gives the same answer for every partitioner and assignor', () => {
  const ids = (groups) => groups.flatMap(({ options }) => options.map(({ id }) => id));
  const links = [
    ...ids(compiled.english.partitioners()).map((id) => `v1:a.client=${id}&workload=orders`),
    ...ids(compiled.english.assignors()).map((id) => `v1:panel=consumers&assignor=${id}&steps=join;leave:1`),
  ];
  for (const link of links) assert.deepEqual(answer(bundled, link), answer(compiled, link), link);
});

// Last, because an instance that has trapped is not used again.
test('a panic is a RuntimeError, which the element restarts the engine on', () => {
  for (const { exports } of [compiled, bundled]) {
    assert.throws(() => exports.__wbindgen_malloc(2 ** 31, 1), WebAssembly.RuntimeError);
  }
});
