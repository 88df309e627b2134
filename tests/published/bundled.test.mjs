// The bundled engine goes through wasm-opt, and must behave like the engine that was compiled.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url));

async function load(folder) {
  const engine = await import(`../../${folder}/pkg/copartition.js`);
  engine.initSync({ module: read(`${folder}/pkg/copartition_bg.wasm`) });
  const english = new engine.Language('en', read('www/pkg/en.json').toString());
  return { engine, english };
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

test('a panic logs its message and throws a RuntimeError, also after the engine was restarted', (t) => {
  const { mock } = t.mock.method(console, 'error', () => {});
  // No valid input panics, so this passes a string that claims to be too long to copy.
  const panic = (engine) => {
    const view = new engine.Session().evaluate('v1:', 1);
    engine.initSync().view_see(view.__destroy_into_raw(), 8, 2 ** 31, 0, 8, 0);
  };
  for (const { engine } of [compiled, bundled]) {
    assert.throws(() => panic(engine), WebAssembly.RuntimeError);
    engine.__wbg_reset_state();
    assert.throws(() => panic(engine), WebAssembly.RuntimeError);
  }
  assert.equal(mock.callCount(), 4);
  for (const call of mock.calls) assert.match(call.arguments[0], /^panicked at .*\.rs:\d+:\d+:\ncapacity overflow/);
});
