// Compares the generated types with a golden file, so that each change of the boundary shows in review.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";

const golden = new URL("../golden/boundary/api.d.ts", import.meta.url);

/** A module's declarations without their comments. */
function declarations(name) {
  const types = readFileSync(new URL(`../../www/pkg/${name}.d.ts`, import.meta.url), "utf8");
  // The rest is the module's loader, which changes only with wasm-bindgen.
  const [ours] = types.split("export type InitInput");
  const uncommented = ours.replace(/^ *\/\*.*?\*\/\n/gms, "");
  return uncommented.split(/^(?=export )/m).map((text) => text.trim()).filter(Boolean);
}

test("the boundary is the one that was agreed on", () => {
  // The build of `serve` has both modules in one. wasm-bindgen orders declarations by comment, so rewording one would move it.
  const now = `${[...new Set(["copartition", "reader"].flatMap(declarations))].sort().join("\n\n")}\n`;
  if (process.env.BLESS) writeFileSync(golden, now);
  // After an intended change, run `cargo xtask bless` and read the diff.
  assert.equal(now, readFileSync(golden, "utf8"));
});
