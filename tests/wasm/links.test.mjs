// The outer form of links as the page reads them, with the engine of the site behind it: for ever, round trips, and damage.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

import { linkField, valueOf } from "../../www/base/fields.js";
import { deflateSync } from "node:zlib";

import { READABLE, fromFragment, givenAway, isPacked, linkable, toFragment } from "../../www/base/link.js";
import { FIRST_ROWS } from "../../www/base/session.js";
import { Session, choices } from "../engine.mjs";

const report = (link) => {
  const session = new Session();
  const view = session.evaluate(link, 1000);
  const report = { ...view.report(), bytes: Buffer.from(view.rows()) };
  view.free();
  session.free();
  return report;
};
const packed = async (text) => `v1z:${deflateSync(text).toString("base64url")}`;
const at = (value, pointer) => pointer.split("/").slice(1).reduce((part, name) => part[name], value);

/** Checks the facts in a file of `tests/links`, and counts its links and facts. */
async function checkFacts(name) {
  const lines = readFileSync(new URL(`../links/${name}.txt`, import.meta.url), "utf8").split("\n");
  let now;
  let issue = null;
  const forms = { readable: 0, compressed: 0, facts: 0 };
  for (const [place, line] of [...lines.filter((line) => line !== "" && !line.startsWith("# ")), "end"].entries()) {
    if (!line.startsWith("  ")) {
      // What was damaged says so among its facts.
      if (place > 0) assert.equal(issue, null);
      if (line === "end") break;
      const found = await fromFragment(line);
      forms[isPacked(line) ? "compressed" : "readable"] += 1;
      issue = found.issue;
      now = report(found.text);
      continue;
    }
    const [, pointer, value] = /^ {2}(\S+) (.*)$/.exec(line);
    forms.facts += 1;
    if (pointer === "link") {
      assert.equal(issue, JSON.parse(value));
      issue = null;
    } else if (pointer === "/missing") {
      // The page takes these values as given. `tests/links.rs` checks that the library asks for them.
      assert.deepEqual(now.pending, JSON.parse(value));
    } else if (value === '"missing-value"') assert.deepEqual(now.missing, []);
    else assert.deepEqual(at(now, pointer), JSON.parse(value), `${pointer} of ${now.link}`);
  }
  return forms;
}

test("released links say what they said", async () => {
  const forms = await checkFacts("released");
  assert.ok(forms.readable >= 16 && forms.compressed >= 5 && forms.facts > 100, JSON.stringify(forms));
});

test("links of beba79d2 say what they said, also the compressed one", async () => {
  const forms = await checkFacts("beba79d2");
  assert.ok(forms.readable >= 24 && forms.compressed >= 1, JSON.stringify(forms));
});

test("links of c682689c say what they said, also the compressed one", async () => {
  const forms = await checkFacts("c682689c");
  assert.ok(forms.readable >= 35 && forms.compressed >= 1, JSON.stringify(forms));
});

/** Numbers from 0 to 1, the same in each run. */
function* drawn(seed) {
  for (let state = seed; ; ) {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    yield state / 2 ** 32;
  }
}

const SIGNS = ["a", "Z", "7", "&", "=", "%", "+", "#", ";", ",", ":", "/", "?", "{", "}", "<", ">", '"', "'", "`", "\\", " ", "\n", "\r", "\t", "\0", "\x7f", "é", "漢", "😀", "👩‍💻", "\u202e", "\ud800", "\udfff", "!null", "%41", "v1:"];

test("keys of any signs survive both forms", async () => {
  const draws = drawn(20);
  const draw = (most) => Math.floor(draws.next().value * most);
  for (let round = 0; round < 60; round += 1) {
    const keys = Array.from({ length: 1 + draw(6) }, () => Array.from({ length: draw(round % 6 === 0 ? 2000 : 30) }, () => SIGNS[draw(SIGNS.length)]).join(""));
    // A row of a link is what a field is, with a weight behind it.
    const rows = keys.map((key, place) => `${linkField("", key).slice(1)},${place + 1}`).join(";");
    const before = report(`v1:b=6&rows=${rows}&pin=${linkField("", keys[0]).slice(1)}&panel=load`);
    for (const fragment of [before.link, await packed(before.link), await toFragment(before.link)]) {
      const { text, issue } = await fromFragment(`#${fragment}`);
      assert.equal(issue, null);
      assert.equal(text, before.link);
      assert.deepEqual(report(text), before);
      // Nothing that a browser would write in another way when it stands in an address.
      assert.equal(new URL(`https://example.org/#${fragment}`).hash.slice(1), fragment);
    }
    const distinct = new Set(keys.map((key) => linkField("", key)));
    assert.equal(before.keys.distinct + (before.keys.noKeyWeight > 0 ? 1 : 0), distinct.size);
  }
});

test("any text survives, whether it is a link or not", async () => {
  const draws = drawn(7);
  for (let round = 0; round < 40; round += 1) {
    const length = Math.floor(draws.next().value * 4000);
    const text = `v1:x=${Array.from({ length }, () => SIGNS[Math.floor(draws.next().value * SIGNS.length)]).join("").replace(/[\ud800-\udfff]/gu, "?")}.`;
    assert.deepEqual(await fromFragment(await packed(text)), { text, issue: null });
    assert.deepEqual(await fromFragment(await toFragment(text)), { text, issue: null });
  }
});

const users = (count) => `v1:a=12&rows=${Array.from({ length: count }, (_, n) => `user-${n}`).join(";")}&panel=load`;

test("short links are readable, long ones compressed, and never longer than they read", async () => {
  const edge = `v1:rows=${"x".repeat(READABLE - 8)}`;
  assert.equal(edge.length, READABLE);
  assert.equal(await toFragment(edge), edge);
  assert.ok((await toFragment(`${edge}x`)).startsWith("v1z:"));
  const draws = drawn(3);
  // Letters that mean nothing cannot be made fewer.
  const noise = `v1:rows=${Array.from({ length: 1950 }, () => "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"[Math.floor(draws.next().value * 64)]).join("")}`;
  assert.equal(await toFragment(noise), noise);
  const thousand = await toFragment(users(1000));
  assert.ok(thousand.length < 3_500, `${thousand.length} characters`);
});

test("a thousand UUIDs are in the link", async () => {
  const draws = drawn(5);
  const digits = (count) => Array.from({ length: count }, () => Math.floor(draws.next().value * 16).toString(16)).join("");
  const uuids = Array.from({ length: 1000 }, () => [8, 4, 4, 4, 12].map(digits).join("-"));
  const before = report(`v1:rows=${uuids.join(";")}`);
  assert.equal(before.linkComplete, true);
  const fragment = await toFragment(before.link);
  assert.ok(fragment.length < 28_000, `${fragment.length} characters`);
  assert.equal((await fromFragment(fragment)).text, before.link);
});

test("a link that was cut gives its whole rows up to there, and says so", async () => {
  const text = users(1000);
  const whole = await packed(text);
  let most = 0;
  for (let length = 4; length < whole.length; length += 37) {
    const { text: marked, issue } = await fromFragment(whole.slice(0, length));
    const found = marked.replace(/&damaged=link$/, "");
    assert.equal(found !== marked, issue === "damaged");
    assert.ok(issue === "damaged" || (issue === "lost" && found === ""), `${length}: ${issue}`);
    assert.ok(text.startsWith(found));
    assert.ok(found === "" || [";", "&"].includes(text[found.length]), `${length}: …${found.slice(-20)}`);
    assert.ok(found.length >= most, "more of it gives no less");
    most = found.length;
  }
  assert.ok(most > text.length * 0.9);
  // A readable field may follow a damaged part, as any.
  assert.match((await fromFragment(`${whole.slice(0, 2000)}&lang=id`)).text, /&lang=id$/);
});

test("a changed character is noticed, wherever it is", async () => {
  const text = users(300);
  const whole = await packed(text);
  for (let place = 4; place < whole.length; place += 11) {
    const other = whole[place] === "A" ? "B" : "A";
    const { text: found, issue } = await fromFragment(whole.slice(0, place) + other + whole.slice(place + 1));
    // The last character may have bits that mean nothing.
    if (found !== text) assert.ok(issue === "damaged" || issue === "lost", `${place}`);
    else assert.ok(place >= whole.length - 1);
  }
  for (const nothing of ["v1z:", "v1z:%%%", "v1z:é", "v1z:A", "v1z:====", `v1z:${"A".repeat(500)}`])
    assert.deepEqual(await fromFragment(nothing), { text: "", issue: "lost" });
});

test("what programs on the way put around a link is taken off", async () => {
  const text = users(400);
  const whole = await packed(text);
  const wrapped = whole.replace(/.{70}/g, "$&\r\n");
  const padded = `v1z:${whole.slice(4).replaceAll("-", "+").replaceAll("_", "/")}==`;
  for (const fragment of [`##${whole}`, ` ${whole}\n`, wrapped, wrapped.replaceAll("\r\n", "%0D%0A"), padded, whole.replace(":", "%3A"), encodeURIComponent(whole), encodeURIComponent(text)])
    assert.deepEqual(await fromFragment(fragment), { text, issue: null });
  assert.equal((await fromFragment("v1%3Aa=6&rows=BBCA%2C2%3Ba%26b")).text, "v1:a=6&rows=BBCA,2;a%26b");
  // What is not encoded once more stays as it is.
  assert.equal((await fromFragment("v1:rows=a%2Cb%3Bc")).text, "v1:rows=a%2Cb%3Bc");
});

test("a link that was made to fill the memory is not unpacked to its end", async () => {
  const bomb = await packed(`v1:b=6&rows=${"A;".repeat(15_000_000)}`);
  assert.ok(bomb.length < 50_000);
  const { text, issue } = await fromFragment(bomb);
  assert.equal(issue, "tooLong");
  assert.equal(text.indexOf("&damaged=link"), 999_999);
});

test("a link gives away what was typed, unless a preset says the same", () => {
  const presets = [{ link: "v1:" }, { link: "v1:rows=jakarta,70;medan,7&panel=load" }, { link: "v1:redis.command=MGET%20x" }];
  for (const [link, given] of [
    ["v1:", []],
    ["v1:a=7&b.name=x&panel=load&lang=id", []],
    ["v1:a=9&rows=jakarta,70;medan,7", []],
    ["v1:rows=jakarta,70", ["keys"]],
    ["v1:rows=", []],
    ["v1:patterns=tenant-<1..500>", ["keys"]],
    ["v1:shares=globex,40", ["keys"]],
    ["rows=secret", ["keys"]],
    ["v1:b.name=rows=", []],
    ["v1:redis.command=MGET%20x", []],
    ["v1:redis.command=GET%20a", ["commands"]],
    ["v1:redis.command=MGET%20y&redis.layout=0,h:1,0-9", ["commands", "addresses"]],
    ["v1:rows=a;c&pin=a", ["keys"]],
    ["v1:data=1000.2f&pin=secret", ["pin"]],
  ]) assert.deepEqual(givenAway(link, presets), given, link);
});

test("a field is read out of a link as it was typed", () => {
  assert.equal(valueOf("v1:redis.command=GET%20a&b=6&redis.command=x%26%F0%9F%98%80%0A+%zz%41", "redis.command"), "x&😀\n+%zzA");
  assert.equal(valueOf("v1:a=6&b=7", "a"), "6");
  assert.equal(valueOf("v1:b=7", "a"), "");
  const draws = drawn(11);
  for (let round = 0; round < 50; round += 1) {
    const text = Array.from({ length: 40 }, () => SIGNS[Math.floor(draws.next().value * SIGNS.length)]).join("").toWellFormed();
    assert.equal(valueOf(`v1:${linkField("x", text)}&b=1`, "x"), text);
  }
});

test("the sign before the headline is the tone of the report, for every stored link and preset", async () => {
  const folder = new URL("../links/", import.meta.url);
  const lines = readdirSync(folder).flatMap((name) => readFileSync(new URL(name, folder), "utf8").split("\n"));
  const links = [...lines.filter((line) => /^v1z?:/.test(line)), ...choices().presets.map(({ link }) => link)];
  const tones = { on: "on", off: "off", hot: "off", luck: "luck", random: "random", neutral: "random", "": "none" };
  assert.ok(links.length > 100);
  for (const link of links) {
    const [session, { text }] = [new Session(), await fromFragment(link)];
    // As the page does: short lists, and closed panels as previews.
    while (!session.prepare(text, 20_000, FIRST_ROWS));
    const view = session.evaluate(text, FIRST_ROWS);
    assert.equal(tones[view.sign()], report(text).answer.tone, link);
    assert.deepEqual(view.report().answer, view.shownReport().answer, link);
    view.free();
    session.free();
  }
});

test("a link that is pasted into text keeps its last key and its fragment", async () => {
  const long = `v1:rows=${Array.from({ length: 400 }, (_, n) => `key-${n}`).join(";")}`;
  const compressed = await Promise.all(Array.from({ length: 600 }, (_, n) => toFragment(`${long};${"x".repeat(n)}`)));
  const endsInUnderscore = compressed.find((fragment) => fragment.endsWith("_"));
  const readable = ["Acme%20Inc.", "a_", "a~", "a:", "a:~:b"].map((key) => report(`v1:rows=b;${key}`).link);
  for (const fragment of ["v1:", endsInUnderscore, ...readable]) {
    // GitHub drops the punctuation at the end of an autolink, and a browser the fragment directive.
    const opened = linkable(fragment).replace(/[?!.,:*_~]+$/, "").replace(/:~:.*/, "");
    const [whole, left] = await Promise.all([fragment, opened].map(async (one) => report((await fromFragment(one)).text)));
    assert.deepEqual([left.link, left.issues], [whole.link, []]);
  }
  assert.deepEqual(report(readable.at(-1)).keys.rows.map(({ key }) => key), ["b", "a:~:b"]);
});
