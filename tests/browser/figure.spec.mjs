// Figures that need no script (`cargo xtask figure`) say what the page says, and look after themselves in a page of others.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32 } from "node:zlib";

import { choices } from "../engine.mjs";
import { axe, expect, go, open, sentence, test, withLongerNames } from "./support.mjs";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");

/** What cargo makes of these arguments: each file by its name. */
function figures(...args) {
  const folder = mkdtempSync(join(tmpdir(), "figures-"));
  execFileSync(process.env.XTASK ?? "target/debug/xtask", ["figure", ...args, "--out", folder], { stdio: ["ignore", "ignore", "pipe"] });
  const files = new Map(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), "utf8")]));
  rmSync(folder, { recursive: true });
  return files;
}

/** So many rows are compared; a page has more of them at once. */
const ROWS = 40;
const COUNTS = /^(?:[^.]|\.\S)*\d (?:partition|master|consumer).*?\.(?: |$)/;

/** Answer and table of the page as it stands. */
const ofPage = (page) => page.locator("co-partition").evaluate((element, most) => {
  const root = element.shadowRoot;
  const text = (node) => (node?.textContent ?? node ?? "").replace(/\s+/g, " ").trim();
  const side = [...root.querySelectorAll(".side > :has(table)")].find((one) => !one.closest("[hidden]"));
  const cells = (row) => [...(row?.children ?? [])].map((cell) => [cell.dataset.col, text(cell)]);
  return {
    lead: text(root.querySelector(".says strong")),
    reason: text([...root.querySelectorAll(".says strong + span, .assumed:not([hidden])")].map(text).join(" ")),
    caption: text(side?.querySelector("caption span")),
    heads: cells(side?.querySelector("thead tr:last-child")),
    rows: [...(side?.querySelector("tbody").children ?? [])].slice(0, most).map(cells),
  };
}, ROWS);

/** The same of a figure; it must be well-formed as XML. */
const ofFigure = (page, html) => page.evaluate(([html, most]) => {
  const figure = new DOMParser().parseFromString(html, "text/xml").documentElement;
  if (figure.querySelector("parsererror")) throw new Error(`${figure.textContent}\n${html}`);
  const text = (node) => (node?.textContent ?? "").replace(/\s+/g, " ").trim();
  const cells = (row) => [...(row?.children ?? [])].map((cell) => [cell.getAttribute("data-col"), text(cell)]);
  const [lead, reason] = figure.querySelectorAll("figcaption p");
  return {
    lead: text(lead),
    reason: text(reason),
    // Behind it stands in brackets what it is of.
    caption: text(figure.querySelector("caption")).slice(0, -text(figure.querySelector("caption small")).length).trim(),
    heads: cells(figure.querySelector("thead tr")),
    rows: [...(figure.querySelector("tbody")?.children ?? [])].slice(0, most).map(cells),
  };
}, [html, ROWS]);

/** A figure's reason may start with a sentence of counts, which the page has in its controls. */
async function expectSame(page, html, name) {
  const [shown, figure] = [await ofPage(page), await ofFigure(page, html)];
  // The page names different counts as the cause instead.
  shown.reason = shown.reason
    .replace(/^(The topics have|Kedua topic punya) \S+ vs \S+ partitions?\. ?/, "")
    .replace(/^With \S+ vs \S+ partitions, a /, "A ")
    .replace(/^Dengan \S+ vs \S+ partition, /, "Jadi ");
  if (figure.reason !== shown.reason) figure.reason = figure.reason.replace(COUNTS, "");
  // The page has the old count in its topic bar.
  figure.lead = figure.lead.replace(/^(Growing|Shrinking) from \d+ partitions /, "$1 ");
  if (withLongerNames(figure.lead).test(shown.lead)) shown.lead = figure.lead;
  // Below the bars of many keys, the page ends with the partition that it follows, and a figure with all keys.
  const followed = shown.reason.search(/ ?(In|Di) partition \d+ (of|pada) .* (match(es)?|selaras)\.$/);
  if (followed >= 0) for (const one of [shown, figure]) one.reason = one.reason.slice(0, followed);
  expect.soft(shown, name).toEqual(figure);
}

test("every preset says in its figure what it says in the page", { tag: "@full" }, async ({ page }) => {
  test.setTimeout(300_000);
  await open(page);
  const { presets } = choices();
  const files = figures(...presets.map(({ id }) => id), "--lang", "en", "--picture", "none");
  for (const { id, link } of presets) {
    await go(page, `${link}&lang=en`);
    await expectSame(page, files.get(`${id}.html`), id);
  }
});

/** What the presets do not come to: no keys, keys that are not hashed, keys without a place, many partitions, other units and more of all. */
const ODD = [
  "v1:rows=",
  "v1:rows=!null,3;a;%22%22,2;%F0%9F%A6%80%20x;%3Cimg%20src=x%3E,1234.5&a.null=20",
  "v1:rows=a-key-that-is-longer-than-a-sentence-takes,5;b,2&pin=a-key-that-is-longer-than-a-sentence-takes&a.name=a-topic-with-a-name-that-is-long",
  "v1:rows=12;x;13&a.format=integer&b.format=schema-registry&b.schema=9&pin=x",
  "v1:a.client=custom&b=6",
  "v1:a.client=librdkafka-random&b.client=sarama-round-robin&members=2&assignor=kafkajs-1.12",
  "v1:b.client=kafkajs-1&b.null=30&members=5&assignor=sarama-roundrobin&steps=join;leave:1",
  "v1:redis.more=audit:<key>;log:<key>&tags=on&pin=BBRI&change=6&change.of=b&join=global",
  "v1:redis.a=<key>&redis.b={<key>}&redis.more=x:<key>&pin=BBCA&b.client=kinesis",
  "v1:a=70&b=35&workload=uniform&events=400&keys=100&change=9",
];

test("every odd case says in its figure what it says in the page", { tag: "@full" }, async ({ page }) => {
  test.setTimeout(300_000);
  await open(page);
  const { panels } = choices();
  // Only the page assumes Lag's rates.
  const rates = (panel) => (panel === "lag" ? "&rate=1000&capacity=500" : "");
  const links = ODD.flatMap((link) => panels.map((panel) => `${link}&panel=${panel}${rates(panel)}&lang=en`));
  const files = figures(...links, "--picture", "none");
  for (const link of links) {
    await go(page, link);
    await expectSame(page, files.get(`figure-${crc32(link).toString(16).padStart(8, "0")}.html`), link);
  }
});

/** A page of others, with the strictest policy, its own style for figures as the manual has it, and these figures. */
async function host(page, body, files, policy = "default-src 'none'; img-src 'self'; style-src 'self'") {
  const [, style] = read("../../docs/embed.md").match(/```css\n([^`]*co-partition figure[^`]*)```/);
  const html = `<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>An article</title>
<meta http-equiv="Content-Security-Policy" content="${policy}"><link rel="stylesheet" href="article.css"></head><body><main><h1>An article</h1>${body}</main></body></html>`;
  await page.route("**/article/*", (route) => {
    const name = new URL(route.request().url()).pathname.split("/").at(-1);
    const [text, type] = name === "" ? [html, "text/html"] : name === "article.css" ? [style, "text/css"] : [files.get(name), "image/svg+xml"];
    return text === undefined ? route.fulfill({ status: 404 }) : route.fulfill({ body: text, contentType: `${type}; charset=utf-8` });
  });
  await page.goto("/article/");
}

for (const picture of ["file", "inline"])
  for (const width of [320, 768])
    test(`two figures stand in a strict page without scripts, ${picture}, ${width} px`, { tag: "@full" }, async ({ page }) => {
      // The first call compiles the CLI.
      test.setTimeout(300_000);
      await page.setViewportSize({ width, height: 800 });
      const files = figures("six-against-eight", "hot-region", "--picture", picture);
      await host(page, files.get("six-against-eight.html") + files.get("hot-region.html"), files);
      const charts = page.getByRole("img");
      await expect(charts).toHaveCount(2);
      for (const chart of await charts.all()) {
        await expect(chart).toHaveAccessibleName(/^Chart: /);
        const box = await chart.boundingBox();
        expect(box.x + box.width).toBeLessThanOrEqual(width);
        expect(box.height).toBeGreaterThan(200);
        if (picture === "file") expect(await chart.evaluate((img) => [img.complete, img.naturalWidth])).toEqual([true, width === 320 ? 328 : 692]);
      }
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      // A wide table scrolls in its figure; Chromium lets the keyboard do so, which axe does not know.
      await axe(page, undefined, ["scrollable-region-focusable"]);
    });

const picture = (page) => page.locator(".fallback svg").filter({ visible: true });
const place = (locator) => locator.evaluate((it) => {
  const { x, y, width, height } = it.getBoundingClientRect();
  return [x, y, width, height].map(Math.round);
});

for (const [width, chartWidth] of [[1280, 664], [1000, 632], [768, 736], [360, 328]])
  for (const theme of ["light", "dark"])
    test(`the page shows the chart of the default before it has run anything, ${width} px, ${theme}`, { tag: width === 1280 && theme === "light" ? [] : "@full" }, async ({ page }) => {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme: theme });
      let release;
      const held = new Promise((resolve) => { release = resolve; });
      await page.route("**/page/main.js", async (route) => {
        await held;
        await route.continue();
      });
      // Modules hold up the event of the page.
      await page.goto("/", { waitUntil: "commit" });
      await expect(picture(page)).toHaveCount(1);
      await expect(picture(page)).toHaveAccessibleName(/^Chart: /);
      const ground = await picture(page).evaluate((svg) => getComputedStyle(svg.querySelector("path")).fill);
      expect(ground).toBe(theme === "dark" ? "rgb(22, 25, 29)" : "rgb(255, 255, 255)");
      const stood = await place(picture(page));
      const [lead, reason] = await page.locator(".fallback figcaption p").allInnerTexts();
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      release();
      const chart = page.locator('[data-chart="mapping"]');
      await expect(chart).toBeVisible();
      await expect(picture(page)).toHaveCount(0);
      const stands = await place(chart);
      expect([stands[0], stands[2]]).toEqual([stood[0], stood[2]]);
      expect(Math.abs(stood[1] - stands[1])).toBeLessThanOrEqual(1);
      expect(stood[2]).toBe(chartWidth);
      // The chart takes the height that is left, which the static picture cannot know.
      expect(stands[3]).toBeGreaterThanOrEqual(width < 1100 ? 280 : stood[3]);
      await expect(sentence(page)).toHaveText(`${lead} ${reason.replace(COUNTS, "").replace(/^A /, "With 6 vs 8 partitions, a ")}`);
    });

test("the engine downloads at once, and the scripts after the first paint unless a link asks for another scenario", { tag: "@full" }, async ({ page }) => {
  const engine = (address) => page.goto(address).then(() => expect(page.locator('[data-chart="mapping"]')).toBeVisible()).then(() => page.evaluate(() => {
    const [painted] = performance.getEntriesByType("paint");
    const of = (part) => performance.getEntriesByType("resource").find(({ name }) => name.includes(part)).startTime - painted.startTime;
    return { sheet: of("first.css"), main: of("pkg/copartition.js"), wasm: of("copartition_bg.wasm") };
  }));
  const { sheet, main, wasm } = await engine("/");
  expect(Math.max(sheet, wasm)).toBeLessThan(0);
  expect(main).toBeGreaterThanOrEqual(0);
  await page.goto("about:blank");
  expect((await engine("/#v1:b=6")).main).toBeLessThan(0);
});

test("a link to something else never shows the chart of the default, even where nothing else can be had", { tag: "@full" }, async ({ page, problems }) => {
  await page.route("**/main.js", (route) => new Promise((resolve) => setTimeout(resolve, 500)).then(() => route.continue()));
  await page.goto("/#v1:b=6", { waitUntil: "commit" });
  await expect(page.locator(".fallback")).toBeVisible();
  await expect(picture(page)).toHaveCount(0);
  await expect(page.locator('[data-chart="mapping"]')).toBeVisible();
  await page.route("**/*.wasm", (route) => route.abort());
  await page.goto("about:blank");
  await page.goto("/#v1:b=6");
  await expect(page.locator(".failed")).toBeVisible();
  await expect(picture(page)).toHaveCount(0);
  expect(problems.splice(0).length).toBeGreaterThan(0);
});
