// The small pages that chats and social cards read, made for a site with an address and for one without.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, cpSync, existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";

import { choices } from "../engine.mjs";

const root = fileURLToPath(new URL("../../", import.meta.url));
const { presets } = choices();

/** A site that has its pages. */
function site(...address) {
  const folder = mkdtempSync(join(tmpdir(), "copartition-"));
  after(() => rmSync(folder, { recursive: true }));
  copyFileSync(join(root, "www/index.html"), join(folder, "index.html"));
  cpSync(join(root, "www/essay"), join(folder, "essay"), { recursive: true });
  execFileSync(process.execPath, [join(root, "xtask/pack/pages.mjs"), folder, ...address]);
  return folder;
}

/** What a page says of itself to those who only read its head. */
function head(...path) {
  const text = readFileSync(join(...path, "index.html"), "utf8");
  return Object.fromEntries([...text.matchAll(/<meta (?:property|name|http-equiv)="([^"]+)" content="([^"]*)">/g)].map(([, name, content]) => [name, content]));
}

test("each preset and each lesson has a page with title, answer and a picture at a whole address", () => {
  const folder = site("https://example.org/keys");
  for (const { id } of presets) {
    const { "og:title": title, "og:description": text, "og:image": image, refresh } = head(folder, id);
    assert.ok(title.endsWith("?") && /\d|key|slot/.test(text), `${id}: ${title} ${text}`);
    assert.equal(image, `https://example.org/keys/${id}/card.png`);
    assert.equal(refresh, `0; url=../#${id}`);
    const card = readFileSync(join(folder, id, "card.png"));
    assert.deepEqual([card.readUInt32BE(16), card.readUInt32BE(20)], [1200, 630]);
    const { type, version, html, width, height } = JSON.parse(readFileSync(join(folder, id, "oembed.json"), "utf8"));
    assert.deepEqual([type, version, typeof width, typeof height], ["rich", "1.0", "number", "number"]);
    assert.match(html, new RegExp(`^<iframe src="https://example\\.org/keys/embed\\.html#${id}" `));
  }
  for (const lesson of ["partitions", "six-against-eight", "puzzles"]) {
    const { "og:title": title, "og:description": text, refresh } = head(folder, `lesson-${lesson}`);
    // Nothing that would take a guess away.
    assert.match(`${title}: ${text}`, /^[^:]+: \d+ questions\. Guess first, then see\.$/);
    assert.equal(refresh, `0; url=../#v1:lesson=${lesson}`);
  }
  assert.match(head(folder, "six-against-eight")["og:description"], /^Only 1 of 10 keys has matching partitions\. /);
  assert.equal(head(folder, "essay")["og:image"], "https://example.org/keys/essay/card.en.png");
  assert.equal(head(folder)["copartition-pages"], "https://example.org/keys/");
  assert.equal(head(folder)["og:image"], "https://example.org/keys/six-against-eight/card.png");
});

test("a site that knows no address names none", () => {
  const folder = site();
  const { "og:title": title, "og:image": image } = head(folder, "hot-region");
  assert.ok(title && image === undefined);
  assert.ok(!existsSync(join(folder, "hot-region/oembed.json")));
  assert.ok(existsSync(join(folder, "join/index.html")));
  assert.equal(readdirSync(folder).length, presets.length + 4 + 3);
});
