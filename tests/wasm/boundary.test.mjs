// The generated types, compared: each change of the boundary shows in review.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";

const golden = new URL("../golden/boundary/api.d.ts", import.meta.url);

test("the boundary is the one that was agreed on", () => {
  const types = readFileSync(new URL("../../www/pkg/copartition.d.ts", import.meta.url), "utf8");
  // What stands below is the module's own start, which changes with wasm-bindgen and not with us.
  const [now] = types.split("export type InitInput");
  if (process.env.BLESS) writeFileSync(golden, now);
  const agreed = readFileSync(golden, "utf8").split("\n");
  const other = now.split("\n").findIndex((line, at) => line !== agreed[at]);
  assert.equal(other, -1, `line ${other + 1} of the types is another one: \`cargo xtask bless\` rewrites them; then read the difference`);
  assert.equal(now.split("\n").length, agreed.length);
});
