// The module of the site, not a build for tests: for each golden scenario it must give the report that the native code gives.

import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

import { Session } from "../engine.mjs";

const folder = new URL("../golden/scenarios/", import.meta.url);
const links = readdirSync(folder).filter((file) => file.endsWith(".link"));

/** As many rows as a report lists at most. */
const ALL_ROWS = 1000;

test("there are scenarios to compare", () => assert.ok(links.length >= 4));

for (const file of links) {
  test(`${file} gives the same report as natively`, () => {
    const at = (ending) => new URL(file.replace(/link$/, ending), folder);
    const session = new Session();
    session.give(existsSync(at("rows")) ? readFileSync(at("rows")) : undefined);
    const view = session.evaluate(readFileSync(at("link"), "utf8").trim(), ALL_ROWS);
    assert.deepEqual(view.report(), JSON.parse(readFileSync(at("json"), "utf8")));
    view.free();
    session.free();
  });
}
