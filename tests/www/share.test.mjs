// What leaves the page, as far as it is text: CSV, Markdown, addresses, lines of a strip, SVG.

import assert from "node:assert/strict";
import { test } from "node:test";

import { figureCode, frameCode, pageAddress, shortAddress, siteOf } from "../../www/share/address.js";
import { fileName } from "../../www/share/files.js";
import { fits } from "../../www/share/picture.js";
import { wrap } from "../../www/share/strip.js";
import { Recorder, cells, xml } from "../../www/share/svg.js";

test("the site is the folder of the full page, if that came from a server", () => {
  assert.equal(siteOf("https://x.org/tools/index.html"), "https://x.org/tools/");
  assert.equal(siteOf("file:///copartition.html"), null);
  assert.equal(siteOf(null), null);
  assert.equal(shortAddress("https://x.org/tools/"), "x.org/tools");
  assert.equal(pageAddress("https://x.org/tools/index.html#v1:a=1", "v1:b=6", "https://other.org/"), "https://x.org/tools/#v1:b=6");
  assert.equal(pageAddress(null, "v1:b=6", "file:///x/copartition.html#v1:a=1"), "file:///x/copartition.html#v1:b=6");
});

test("code for another page holds nothing that ends its attributes", () => {
  const hostile = 'v1:rows=%22"><script>&x';
  assert.equal(figureCode(hostile, { controls: '"{{' }, ""), '<co-partition link="v1:rows=%22&quot;&gt;&lt;script&gt;&amp;x" controls="&quot;&#123;&#123;">\n</co-partition>\n');
  assert.equal(
    frameCode({ site: "https://x.org/", link: "v1:a=1&b=2", title: 'say "x"', height: 640 }),
    '<iframe src="https://x.org/embed.html#v1:a=1&amp;b=2" title="say &quot;x&quot;" width="100%" height="640" loading="lazy" style="border: 0"></iframe>\n',
  );
});

test("a strip's lines break at spaces, in a word only where it is too wide, and say where they are cut", () => {
  const measure = (text) => [...text].length;
  assert.deepEqual(wrap("one two three", 7, 3, measure), ["one two", "three"]);
  assert.deepEqual(wrap("abcdefghij kl", 4, 9, measure), ["abcd", "efgh", "ij", "kl"]);
  assert.deepEqual(wrap("one two three", 5, 2, measure), ["one", "two…"]);
  assert.deepEqual(wrap("abcdefgh", 4, 1, measure), ["abc…"]);
  assert.deepEqual(wrap("x", 0, 1, measure), ["x"]);
  assert.deepEqual(wrap("", 9, 1, measure), []);
});

test("XML holds whatever a key is", () => {
  assert.equal(xml(`<a b="c">&'`), `&lt;a b=&quot;c&quot;&gt;&amp;'`);
  assert.equal(xml("\0\x1f\ufffe\uffff\ud800x\udc00\u{1f600}"), "\ufffd\ufffd\ufffd\ufffd\ufffdx\ufffd\u{1f600}");
});

test("marks of one colour are one path, see-through ones never, and nothing changes places", () => {
  const to = new Recorder("sans");
  to.fillStyle = "#ffffffff";
  to.fillRect(0, 0, 10, 5);
  to.fillRect(1, 1, 2, 2);
  to.fillStyle = "#00000080";
  to.fillRect(0, 0, 1, 1);
  to.fillRect(0, 0, 1, 1);
  to.strokeStyle = "#123456ff";
  to.lineWidth = 1.5;
  for (const x of [0, 4]) {
    to.beginPath();
    to.lineTo(x, 0);
    to.lineTo(x + 1, 0.125);
    to.stroke();
  }
  to.beginPath();
  to.arc(3, 4, 2.5);
  to.fill();
  to.font = "600 12px mono";
  to.textAlign = "right";
  to.fillText("a\t<b>", 1, 2);
  assert.deepEqual(to.marks.split("\n"), [
    '<path fill="#ffffff" d="M0 0h10v5h-10zM1 1h2v2h-2z"/>',
    '<path fill="#000000" fill-opacity="0.502" d="M0 0h1v1h-1z"/>',
    '<path fill="#000000" fill-opacity="0.502" d="M0 0h1v1h-1z"/>',
    '<path fill="none" stroke="#123456" stroke-width="1.5" d="M0 0L1 0.125M4 0L5 0.125"/>',
    '<circle fill="#000000" fill-opacity="0.502" cx="3" cy="4" r="2.5"/>',
    '<text x="1" y="2" font-size="12" font-weight="600" font-family="mono" text-anchor="end" fill="#000000" fill-opacity="0.502">a &lt;b&gt;</text>',
  ]);
  assert.throws(() => to.setTransform(2), /CSS pixels/);
});

test("a heat map becomes one rectangle for each run of cells", () => {
  const [r, g] = [[255, 0, 0, 255], [0, 255, 0, 255]];
  const data = [r, r, g, r, r, g, g, g, g].flat();
  assert.deepEqual([...cells({ width: 3, height: 3, data }, 10, 20)], [["#ff0000", "M10 20h2v2h-2z"], ["#00ff00", "M12 20h1v2h-1zM10 22h3v1h-3z"]]);
});

test("a picture that no browser can make is known before", () => {
  assert.ok(fits(3680, 2400));
  assert.ok(!fits(16385, 10));
  assert.ok(!fits(16384, 16385));
  assert.ok(!fits(16000, 16800));
});

test("files are called after what they show, each name once", () => {
  assert.equal(fileName(["mapping", "mapping", "aligned"], "png"), "copartition-mapping-aligned.png");
  assert.equal(fileName(["alignment", "by-count", undefined], "svg"), "copartition-alignment-by-count.svg");
});
