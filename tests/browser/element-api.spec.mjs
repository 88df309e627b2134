// The element and its frame as pages of others use them since version 0.1.0. Only what README.md, www/LINKS.md and www/ACCESS.md promise
// is used here, and no class or markup of the element's own: an element that is built anew passes this file as it stands.

import { readFileSync } from "node:fs";

import { article } from "./article.mjs";
import { expect, settled, test as base } from "./support.mjs";

const test = base.extend({
  origin: async ({ baseURL }, use) => use(new URL(baseURL).origin),
});

// No test here looks at pixels.
test.use({ deviceScaleFactor: 1, viewport: { width: 640, height: 1600 } });

/** Every preset but the default. */
const PRESETS = [
  "aligned", "wrong-client", "other-key", "missing-mask", "long-against-text", "lucky-jakarta", "hot-region", "salting", "shop-orders", "more-partitions",
  "round-robin-trap", "too-many-consumers", "new-group-protocol", "crossslot", "same-node", "region-tags", "kafkajs-357", "kafkajs-1154",
  "confluent-kafka-python-1481", "node-rdkafka-616", "node-rdkafka-817", "fluent-plugin-kafka-397", "sarama-1213", "confluent-kafka-dotnet-1729", "bullmq-906",
];

/** The heights in pixels that articles keep free for each panel, as README.md tells them: for an element 608 pixels wide, and for 328 as on a phone. */
const ROOMS = {
  alignment: [797, 941],
  load: [1020, 1224],
  consumers: [904, 1080],
  change: [1009, 1085],
  trace: [827, 945],
  redis: [784, 884],
  mapping: [727, 773],
};

const PARTS = ["frame", "figure", "sentence", "notice", "controls", "charts", "legend", "footer", "full", "tables", "verdict", "fix", "tabs", "keys"];

/** Records the events that reach the window, from before the element is defined. */
const RECORD_EVENTS = `<script>
  window.events = [];
  for (const name of ["cp-ready", "cp-change", "cp-pin", "cp-error"]) addEventListener(name, ({ type, detail }) => window.events.push([type, detail]));
</script>`;

/** Puts all figures of the article in one place: those far from the screen would not be drawn. */
const STACKED = "main { display: grid; grid-template-columns: 100%; align-items: start; } main > * { grid-area: 1 / 1; }";

const takeEvents = (page) => page.evaluate(() => window.events.splice(0));

/** Waits for the first picture of so many figures. */
const ready = (page, figures = 1) =>
  expect.poll(() => page.evaluate(() => window.events.filter(([type]) => type === "cp-ready").length), { message: "cp-ready" }).toBe(figures);

const part = (figure, name) => figure.locator(`[part~="${name}"]`);

/** What the properties of a figure say, and what a reader sees of its language (by its small words), theme and controls. */
async function state(figure) {
  const names = ["link", "preset", "panel", "theme", "step", "controls", "static", "full"];
  return {
    ...(await figure.evaluate((element, names) => Object.fromEntries(names.map((name) => [name, element[name]])), names)),
    language: /\b(dan|dari|yang)\b/.test(await part(figure, "figure").innerText()) ? "id" : "en",
    isDark: await part(figure, "figure").evaluate((node) => parseInt(getComputedStyle(node).color.slice(4)) > 127),
    hasControls: await part(figure, "controls").isVisible(),
  };
}

/** Sets a property to one value after the other; once the sentence has changed, reads what the figure shows. */
const setInTurn = (figure, name, values) => figure.evaluate(async (element, { name, values }) => {
  const found = {};
  for (const value of values) {
    const [sentence, began] = [element.sentence, performance.now()];
    element[name] = value;
    do await new Promise(requestAnimationFrame);
    while (element.sentence === sentence && performance.now() - began < 5000);
    found[value] = { link: element.link, panel: element.panel, height: element.offsetHeight };
  }
  return found;
}, { name, values });

test("an attribute means the same in HTML, as a property before the class is there, and set later", async ({ page, origin }) => {
  const withLink = { link: "v1:a=12&steps=join;leave:0&panel=load&lang=en&theme=light", panel: "consumers", lang: "id", theme: "dark", step: 1, controls: "none", full: "/there/" };
  const withPreset = { preset: "hot-region", static: true };
  const html = (set) => Object.entries(set).map(([name, value]) => `${name}="${value}"`).join(" ");
  await article(page, {
    css: STACKED,
    figure: `${RECORD_EVENTS}
      <co-partition ${html(withLink)}></co-partition><co-partition ${html(withPreset)}></co-partition>
      <co-partition></co-partition><co-partition></co-partition>
      <script>
        const [, , withLink, withPreset] = document.querySelectorAll("co-partition");
        Object.assign(withLink, ${JSON.stringify(withLink)});
        Object.assign(withPreset, ${JSON.stringify(withPreset)});
      </script>
      <co-partition></co-partition><co-partition></co-partition>`,
  });
  await ready(page, 6);
  const figures = await page.locator("co-partition").all();
  await figures[4].evaluate((element, withLink) => { for (const [name, value] of Object.entries(withLink)) element.setAttribute(name, value); }, withLink);
  await figures[5].evaluate((element, withPreset) => { Object.assign(element, withPreset); }, withPreset);
  for (const at of [0, 2, 4]) {
    await expect.poll(() => state(figures[at]), { message: `figure ${at}` }).toEqual({
      link: "v1:a=12&steps=join;leave:0&step=1&panel=consumers&lang=id&theme=dark",
      preset: "", panel: "consumers", theme: "dark", step: 1, controls: "none", static: false, full: `${origin}/there/`,
      language: "id", isDark: true, hasControls: false,
    });
    await expect.poll(() => state(figures[at + 1]), { message: `figure ${at + 1}` }).toEqual({
      link: "v1:a=3&a.name=orders&b=3&b.name=payments&rows=jakarta,70;bandung,10;surabaya,8;medan,7;makassar,5&panel=load",
      preset: "hot-region", panel: "load", theme: "auto", step: 0, controls: "none", static: true, full: `${origin}/index.html`,
      language: "en", isDark: false, hasControls: false,
    });
  }
});

test("every value of an attribute holds, and its figure fits the room that articles keep", async ({ page, origin }) => {
  await article(page, { figure: `${RECORD_EVENTS}<div lang="id"><co-partition></co-partition></div>`, css: ":root { color-scheme: dark; }" });
  await ready(page);
  const figure = page.locator("co-partition");
  // Without attributes: language and theme are those of the page around.
  const plain = { link: "v1:", preset: "", panel: "mapping", theme: "auto", step: 0, controls: "basic", static: false, full: `${origin}/index.html`, language: "id", isDark: true, hasControls: true };
  expect(await state(figure)).toEqual(plain);
  const set = (values) => figure.evaluate((element, values) => { Object.assign(element, values); }, values);
  for (const [values, seen] of [
    [{ lang: "en", theme: "light" }, { language: "en", theme: "light", isDark: false }],
    [{ lang: "id", theme: "auto" }, { language: "id", theme: "auto", isDark: true }],
    [{ lang: "en", theme: "dark" }, { language: "en", theme: "dark", isDark: true }],
    [{ controls: "none" }, { controls: "none", hasControls: false }],
    [{ controls: "basic" }, { controls: "basic", hasControls: true }],
    [{ link: "v1:steps=join;join" }, { step: 2, link: "v1:steps=join;join&lang=en&theme=dark" }],
    [{ step: 1 }, { step: 1, link: "v1:steps=join;join&step=1&lang=en&theme=dark" }],
    [{ step: null, link: "v1:" }, { link: "v1:lang=en&theme=dark" }],
  ]) {
    await set(values);
    await expect.poll(() => state(figure), { message: JSON.stringify(values) }).toMatchObject(seen);
  }

  // An unknown name would show the default.
  const scenarios = await setInTurn(figure, "preset", [...PRESETS, "six-against-eight"]);
  expect(Object.keys(scenarios).filter((id) => scenarios[id].link === "v1:lang=en&theme=dark")).toEqual(["six-against-eight"]);

  for (const [at, width] of [608, 328].entries()) {
    await figure.evaluate((element, width) => { element.style.width = `${width}px`; }, width);
    const panels = await setInTurn(figure, "panel", Object.keys(ROOMS));
    for (const [panel, room] of Object.entries(ROOMS)) {
      expect(panels[panel].panel).toBe(panel);
      expect(panels[panel].height, `${panel}, ${width} pixels wide`).toBeLessThanOrEqual(room[at]);
    }
  }
});

test("an article reaches every part, and the looks that have a custom property", async ({ page }) => {
  await article(page, {
    // Each link has an unknown field, so that there is a notice.
    figure: `${RECORD_EVENTS}${['controls="basic"', 'controls="all"', 'controls="none"', "static", 'id="styled"'].map((set) => `<co-partition ${set} link="v1:unknown=1"></co-partition>`).join("")}`,
    css: `${PARTS.map((name) => `co-partition::part(${name}) { --reached-${name}: yes; }`).join("\n")}
      /* These are tall, and would leave the others too far from the screen. */
      [controls="all"], #styled { position: absolute; inset: 0 16px auto; z-index: -1; }
      #styled { --cp-font: monospace; --cp-border-width: 1px; --cp-border-color: rgb(1, 2, 3); --cp-radius: 12px; --cp-padding: 9px; --cp-min-height: 1234px; }`,
  });
  expect(await page.locator("#styled").evaluate((element) => element.offsetHeight), "before the first picture").toBe(1234);
  await ready(page, 5);
  const [basic, all, none, still, styled] = await page.locator("co-partition").all();
  const seen = async (figure) => {
    const reached = await figure.locator("[part]").evaluateAll((nodes, names) => nodes
      .filter((node) => node.checkVisibility())
      .flatMap((node) => names.filter((name) => getComputedStyle(node).getPropertyValue(`--reached-${name}`) === "yes")), PARTS);
    return PARTS.filter((name) => reached.includes(name));
  };
  expect(await seen(basic)).toEqual(["frame", "figure", "sentence", "notice", "controls", "charts", "legend", "footer", "full"]);
  for (const figure of [basic, still]) {
    await part(figure, "footer").getByRole("button", { expanded: false }).click();
    expect(await seen(figure), "with its numbers unfolded").toContain("tables");
  }
  // Its tables are one press away as well.
  await all.getByRole("button", { name: "Table", exact: true }).press("Enter");
  expect(await seen(all)).toEqual(expect.arrayContaining(["frame", "figure", "sentence", "notice", "controls", "charts", "legend", "tables", "verdict", "fix", "tabs", "keys"]));
  expect(await seen(none)).toEqual(expect.arrayContaining(["charts", "legend"]));
  await expect(part(basic, "notice")).toContainText("unknown");

  // Marks can be pinned without controls too, but not in a static picture.
  for (const [figure, pins] of [[none, 1], [still, 0]]) {
    await takeEvents(page);
    await part(figure, "charts").click();
    await settled(page);
    expect((await takeEvents(page)).filter(([type]) => type === "cp-pin")).toHaveLength(pins);
  }

  const css = (name, ...properties) => part(styled, name).evaluate((node, properties) => properties.map((property) => getComputedStyle(node)[property]), properties);
  for (const name of ["sentence", "controls", "legend", "footer"]) expect(await css(name, "fontFamily"), name).toEqual(["monospace"]);
  expect(await css("frame", "borderTopWidth", "borderLeftWidth", "borderTopColor", "borderTopLeftRadius")).toEqual(["1px", "1px", "rgb(1, 2, 3)", "12px"]);
  const inset = async (figure) => (await part(figure, "sentence").boundingBox()).x - (await figure.boundingBox()).x;
  expect(await inset(styled), "border and padding").toBe(1 + 9);
  expect(await inset(basic), "without the properties").toBe(20);
  await page.setViewportSize({ width: 360, height: 1600 });
  await expect.poll(() => inset(basic), { message: "on a phone" }).toBe(16);
});

test("events tell what a person did, out of a shadow tree too; the fallback is there until the first picture", async ({ page }) => {
  let send;
  const sent = new Promise((resolve) => { send = resolve; });
  await page.route("**/*.wasm", async (route) => {
    await sent;
    await route.continue();
  });
  const asked = page.waitForRequest("**/*.wasm");
  await article(page, {
    figure: `${RECORD_EVENTS}<div id="home"></div><script>
      document.querySelector("#home").attachShadow({ mode: "open" }).innerHTML = '<co-partition link="v1:a=1&amp;b=1&amp;rows=BBCA"><p>What stands inside</p></co-partition>';
    </script>`,
  });
  await asked;
  const figure = page.locator("co-partition");
  await expect(page.getByText("What stands inside")).toBeVisible();
  expect(await figure.evaluate(({ report, sentence }) => [report, sentence])).toEqual([null, ""]);
  send();
  await ready(page);
  await expect(page.getByText("What stands inside")).toBeHidden();
  expect(await takeEvents(page)).toEqual([["cp-ready", null]]);

  const chart = part(figure, "charts").locator('[tabindex="0"]');
  for (const key of ["ArrowRight", "Enter", "ArrowRight", "Enter", "Escape"]) await chart.press(key);
  // The link holds a pinned key, and so pinning it is a change too.
  await expect.poll(() => page.evaluate(() => window.events.findLast(([type]) => type === "cp-change")?.[1])).toEqual({ link: "v1:a=1&b=1&rows=BBCA", complete: true, fields: ["pin"] });
  const text = expect.stringMatching(/./);
  expect((await takeEvents(page)).filter(([type]) => type === "cp-pin").map(([, detail]) => detail)).toEqual([
    { pick: expect.stringMatching(/^partition:a:0\b/), key: null, text },
    { pick: "key:0", key: "BBCA", text },
    { pick: null, key: null, text: "" },
  ]);

  await setInTurn(figure, "panel", ["consumers"]);
  const group = chart.filter({ visible: true }).first();
  for (const key of ["ArrowRight", "Enter"]) await group.press(key);
  expect(await takeEvents(page)).toEqual([["cp-pin", { pick: "member:0", key: null, text }]]);

  // A script that sets something causes no event.
  await figure.evaluate((element) => { element.link = "v1:a=4"; });
  await expect.poll(() => figure.evaluate((element) => element.report.settings.a.partitions)).toBe(4);
  await figure.evaluate((element) => element.edit("b", "5"));
  await expect.poll(() => page.evaluate(() => window.events.length)).toBe(1);
  expect(await takeEvents(page)).toEqual([["cp-change", { link: "v1:a=4&b=5&panel=consumers", complete: true, fields: ["b"] }]]);
  // A key that is too long for a link.
  await figure.evaluate((element) => element.edit("rows", "x".repeat(40_001)));
  await expect.poll(() => page.evaluate(() => window.events.length)).toBe(1);
  expect(await takeEvents(page)).toEqual([["cp-change", { link: expect.stringMatching(/^v1:/), complete: false, fields: ["rows"] }]]);
});

for (const [what, breakIt] of [
  ["a file is missing", (page) => page.route("**/*.wasm", (route) => route.fulfill({ status: 404 }))],
  ["there is no WebAssembly", (page) => page.addInitScript(() => { delete window.WebAssembly; })],
])
  test(`where ${what} the fallback stays, and cp-error tells why`, async ({ page, problems }) => {
    await breakIt(page);
    await article(page, { figure: `${RECORD_EVENTS}<co-partition><p>What stands inside</p></co-partition>` });
    await expect.poll(() => page.evaluate(() => window.events.map(([type, { error }]) => [type, error instanceof Error]))).toEqual([["cp-error", true]]);
    await expect(page.getByText("What stands inside")).toBeVisible();
    problems.splice(0);
  });

test("the class can be had without its name, and every method does what it did", { tag: "@source" }, async ({ page, origin }) => {
  await article(page, { figure: `${RECORD_EVENTS}<my-figure link="v1:b=6"></my-figure>`, script: "co-partition.js" });
  const figure = page.locator("my-figure");
  const full = await page.evaluate(async () => {
    const { CoPartition } = await import("./co-partition.js");
    const before = [customElements.get("co-partition"), CoPartition.full];
    CoPartition.full = "/there/";
    CoPartition.define("my-figure");
    // A second time, as where two scripts do it, is no error.
    CoPartition.define("my-figure");
    const other = { get: () => undefined, define: (name, made) => { other.defined = [name, made === CoPartition]; } };
    CoPartition.define(undefined, other);
    return [...before, ...other.defined];
  });
  expect(full).toEqual([undefined, null, "co-partition", true]);
  await ready(page);
  await expect(part(figure, "full")).toHaveAttribute("href", `${origin}/there/#v1:b=6`);

  // The sentence that is kept to compare with stands below the present one.
  const sentenceLength = async () => (await part(figure, "sentence").innerText()).length;
  const alone = await sentenceLength();
  await figure.evaluate((element) => element.keepBefore(true));
  await expect.poll(sentenceLength).toBeGreaterThan(alone);
  expect(await figure.evaluate((element) => element.keepsBefore)).toBe(true);
  await figure.evaluate((element) => element.keepBefore(false));
  await expect.poll(sentenceLength).toBe(alone);
  expect(await figure.evaluate((element) => element.keepsBefore)).toBe(false);

  // A long link is compressed, and either form is read again.
  const long = `v1:b=6&rows=${Array.from({ length: 400 }, (_, n) => `key-${n}`).join(";")}`;
  const shared = await figure.evaluate(async (element, long) => {
    const short = await element.shareLink();
    await element.restore(long);
    return [short, await element.shareLink()];
  }, long);
  expect(shared).toEqual(["v1:b=6", expect.stringMatching(/^v1z:[\w-]+$/)]);
  await figure.evaluate((element) => element.restore("v1:"));
  await figure.evaluate((element, packed) => element.restore(packed), shared[1]);
  await expect.poll(() => figure.evaluate((element) => element.link)).toBe(long);

  // `snapshot` has the keys that are too long for the link, and brings them back.
  await figure.evaluate((element) => element.edit("rows", "x".repeat(40_001)));
  await expect.poll(() => figure.evaluate((element) => element.report.keys.distinct)).toBe(1);
  await figure.evaluate(async (element) => {
    window.kept = [element.link, element.snapshot];
    await element.restore("v1:");
  });
  await expect.poll(() => figure.evaluate((element) => [element.report.keys.distinct, element.snapshot.data.rows])).toEqual([10, null]);
  await figure.evaluate((element) => element.restore(...window.kept));
  await expect.poll(() => figure.evaluate((element) => element.report.keys.distinct)).toBe(1);
});

test("a frame takes every flag, tells its height in three forms, and hears and tells the page around it alone", async ({ page, origin, problems }) => {
  const frames = {
    flags: "panel=consumers&lang=id&theme=dark&controls=none&step=1#v1:a=12&steps=join;join&panel=load",
    still: `link=${encodeURIComponent("v1:a=4&b=4")}&static`,
    // The same server by another name is another origin.
    other: `tell=${encodeURIComponent(origin.replace("127.0.0.1", "localhost"))}`,
    tells: `preset=aligned&tell=${encodeURIComponent(origin)}`,
  };
  await article(page, {
    css: STACKED,
    figure: `<script>
      window.messages = [];
      addEventListener("message", ({ source, data }) => {
        const frame = [...document.querySelectorAll("iframe")].find((frame) => frame.contentWindow === source);
        window.messages.push([frame.id, data]);
        if (data.type === "copartition:height" && data.version === 1) frame.height = data.height;
      });
    </script>${Object.entries(frames).map(([id, flags]) => `<iframe id="${id}" title="${id}" src="embed.html?${flags.replaceAll("&", "&amp;")}" width="100%" style="border: 0"></iframe>`).join("")}`,
  });
  const figure = (id) => page.frameLocator(`#${id}`).locator("co-partition");
  const link = (id) => figure(id).evaluate((element) => element.link);
  const messages = (id) => page.evaluate((id) => window.messages.filter(([from]) => from === id).map(([, data]) => data), id);
  await expect.poll(() => link("flags")).toBe("v1:a=12&steps=join;join&step=1&panel=consumers&lang=id&theme=dark");
  await expect.poll(() => link("still")).toBe("v1:a=4&b=4");
  await expect.poll(() => link("tells")).toBe("v1:b=6");
  expect(await figure("flags").evaluate((element) => element.controls)).toBe("none");
  expect(await figure("still").evaluate((element) => element.static)).toBe(true);
  await expect(part(figure("tells"), "full")).toHaveAttribute("href", `${origin}/index.html#v1:b=6`);

  // A frame tells each height in three forms, and nothing else.
  const lastHeight = async (id) => {
    const heard = (await messages(id)).map((data) => (typeof data === "string" ? { text: JSON.parse(data) } : data));
    const src = `${origin}/embed.html?${frames[id].split("#")[0]}`;
    const heights = heard.filter(({ type }) => type === "copartition:height").map(({ height }) => height);
    const forms = heights.flatMap((height) => [{ text: { src, context: "iframe.resize", height } }, { sentinel: "amp", type: "embed-size", height }, { type: "copartition:height", version: 1, height }]);
    expect(heard).toHaveLength(forms.length);
    expect(heard).toEqual(expect.arrayContaining(forms));
    return heights.at(-1);
  };
  let height;
  await expect(async () => {
    height = await lastHeight("flags");
    expect(height).toBe(await figure("flags").evaluate((element) => Math.ceil(element.getBoundingClientRect().height)));
  }).toPass({ timeout: 15_000 });

  // Another window sends a link first, which must not show up in what follows.
  await figure("still").evaluate(() => parent.frames[0].postMessage({ type: "copartition:set", version: 1, link: "v1:a=5" }, "*"));
  const set = (values) => page.evaluate((values) => window.frames[0].postMessage({ type: "copartition:set", version: 1, ...values }, "*"), values);
  await set({ panel: "load", lang: "en", theme: "light", step: 2 });
  await expect.poll(() => link("flags")).toBe("v1:a=12&steps=join;join&panel=load&lang=en&theme=light");
  await expect(async () => expect(await lastHeight("flags")).not.toBe(height)).toPass({ timeout: 15_000 });
  await set({ panel: null, lang: null, theme: null, step: null, link: "v1:b=3" });
  await expect.poll(() => link("flags")).toBe("v1:b=3");
  await set({ link: null, preset: "crossslot" });
  await expect.poll(() => link("flags")).toBe("v1:panel=redis&pin=BBCA");

  // The page around may change the link behind the # too.
  await page.locator("#still").evaluate((frame) => { frame.src += "#v1:a=9"; });
  await expect.poll(() => link("still")).toBe("v1:a=9");

  // Only the frame whose flag `tell` names the origin of the page around tells it what a reader changed.
  for (const id of ["flags", "other", "tells"]) {
    await figure(id).evaluate((element) => element.edit("a", "7"));
    await expect.poll(() => link(id)).toContain("a=7");
  }
  const changes = () => page.evaluate(() => window.messages.filter(([, data]) => data.type === "copartition:change"));
  await expect.poll(changes).toEqual([["tells", { type: "copartition:change", version: 1, link: "v1:a=7&b=6", complete: true, fields: ["a"] }]]);
  expect(problems.splice(0)).toEqual([expect.stringContaining("does not match the recipient window's origin")]);
});

// What d94ca61 added, as docs/embed.md describes it.

test("a compact figure has its height and the listed controls, and prose sets and shows its values", async ({ page }) => {
  await article(page, {
    figure: `${RECORD_EVENTS}<co-partition id="topics" link="v1:" compact controls="a b"></co-partition>
      <p><co-partition-value for="topics" path="settings.b.partitions">?</co-partition-value>
      <co-partition-value for="topics" path="alignment.keysTogether of alignment.keys">?</co-partition-value>
      <co-partition-set for="topics" fields="a=4&amp;b=4">Use 4</co-partition-set></p>`,
    css: "co-partition-set::part(button) { color: rgb(1, 2, 3); }",
  });
  await ready(page);
  const [figure, values, button] = [page.locator("#topics"), page.locator("co-partition-value"), page.getByRole("button", { name: "Use 4" })];
  const controls = part(figure, "controls");
  expect(await figure.evaluate((element) => [element.compact, element.controls, element.offsetHeight])).toEqual([true, "a b", 420]);
  await expect.poll(() => controls.locator("input").evaluateAll((inputs) => inputs.map(({ value }) => value))).toEqual(["6", "8"]);
  await expect(values).toHaveText(["8", /^1\D+10$/]);

  await expect(button).toHaveCSS("color", "rgb(1, 2, 3)");
  await button.click();
  await expect(values).toHaveText(["4", /^10\D+10$/]);

  // `cp-render` bubbles, and follows a change by a script too.
  await page.evaluate(() => addEventListener("cp-render", ({ target }) => { window.rendered = target.link; }));
  await figure.evaluate((element) => element.apply("a=3&b=9"));
  await expect.poll(() => page.evaluate(() => window.rendered)).toBe("v1:a=3&b=9");
  await figure.evaluate((element) => { element.link = "v1:b=5"; });
  await expect.poll(() => page.evaluate(() => window.rendered)).toBe("v1:b=5");

  // A field without a control would log an error, which fails the test.
  const fields = "a b members masters change backlog tags story lookup rollout by join assignor rate capacity pin a.client a.format a.key a.salt a.null b.client b.format b.key b.salt b.null";
  await figure.evaluate((element, controls) => { Object.assign(element, { compact: false, controls, panel: "records" }); }, fields);
  await expect(figure).not.toHaveAttribute("compact");
  await expect.poll(() => figure.evaluate((element) => element.report.records?.story)).toBe("join");
});

test("the full page has the part `toolbar`, and the slots `share` and `settings` in its menus", async ({ page }) => {
  await article(page, {
    figure: `${RECORD_EVENTS}<co-partition controls="all"><a slot="share" href="#one">One</a><a slot="settings" href="#two">Two</a></co-partition>`,
    css: "co-partition::part(toolbar) { --reached: yes; }",
  });
  await ready(page);
  const toolbar = part(page.locator("co-partition"), "toolbar");
  await expect(toolbar).toHaveCSS("--reached", "yes");
  // The menus' labels and order are not held, so each is opened.
  const shown = [];
  for (const menu of await toolbar.getByRole("button", { expanded: false }).elementHandles()) {
    await menu.click();
    shown.push(...await page.locator("co-partition > [slot]").evaluateAll((links) => links.filter((link) => link.checkVisibility()).map(({ slot }) => slot)));
    await page.keyboard.press("Escape");
  }
  expect(shown.sort()).toEqual(["settings", "share"]);
});

// What d84342d8 added, as docs/embed.md and docs/workshop.md describe it.

test("a captioned figure has its height and the listed values, and follows the reader's key", async ({ page }) => {
  await article(page, {
    figure: `${RECORD_EVENTS}<co-partition id="key" link="v1:topics=1&amp;panel=trace&amp;trace.view=route&amp;yours=jakarta" compact caption controls="yours"></co-partition>
      <co-partition id="topics" link="v1:" key-from="key" compact caption controls="b=6|8|12"></co-partition>`,
  });
  await ready(page, 2);
  const [source, figure] = [page.locator("#key"), page.locator("#topics")];
  expect(await figure.evaluate((element) => [element.caption, element.concealed, element.keyFrom, element.offsetHeight])).toEqual([true, false, "key", 460]);
  await expect(part(figure, "caption")).toBeVisible();

  const yours = () => figure.evaluate((element) => element.report.yours);
  await expect.poll(yours).toMatchObject({ key: "jakarta" });
  await part(source, "controls").locator("input").fill("BBCA");
  await expect.poll(yours).toMatchObject({ key: "BBCA", a: 0, b: 2 });
  await part(figure, "controls").getByText("12", { exact: true }).filter({ visible: true }).click();
  await expect.poll(() => figure.evaluate((element) => element.report.settings.b.partitions)).toBe(12);

  await source.evaluate((element) => { Object.assign(element, { controls: "trace.compare", link: "v1:topics=1&panel=trace&trace.compare=medan" }); });
  await expect(part(source, "controls").locator("input")).toHaveValue("medan");
});

test("a guess reveals its figure and prose and applies its fields, and conditional prose follows", async ({ page }) => {
  await article(page, {
    figure: `${RECORD_EVENTS}<co-partition-guess for="topics" path="alignment.keysTogether" options="1|5|10" fields="b=6" reveals="why">How many?</co-partition-guess>
      <co-partition id="topics" link="v1:yours=BBCA" compact caption concealed></co-partition>
      <p id="why">The partition counts are equal.</p>
      <co-partition-if id="differs" for="topics" path="settings.b.partitions" equals="7|8" hidden>They differ.</co-partition-if>
      <co-partition-if id="matches" for="topics" path="yours.matches">Your key matches.</co-partition-if>`,
  });
  await ready(page);
  const guess = page.locator("co-partition-guess");
  const shown = () => Promise.all(["#why", "#differs", "#matches"].map((id) => page.locator(id).isVisible()));
  await expect(part(guess, "option")).toHaveText(["1", "5", "10"]);
  await expect.poll(shown).toEqual([false, true, false]);

  await part(guess, "option").nth(1).click();
  await part(guess, "button").click();
  await expect(part(guess, "result")).toContainText("10");
  await expect(page.locator("#topics")).not.toHaveAttribute("concealed");
  await expect.poll(shown).toEqual([true, false, true]);
});

test("a frame takes the flag `caption` and the values of a control", async ({ page }) => {
  await page.goto("/embed.html?compact&caption&controls=b%3D6%7C8%7C12#v1:");
  const figure = page.locator("co-partition");
  await expect(part(figure, "caption")).toBeVisible();
  expect(await figure.evaluate((element) => [element.caption, element.controls])).toEqual([true, "b=6|8|12"]);
});

test("a custom lesson that was copied into an article asks and answers its question", async ({ page }) => {
  await article(page, {
    figure: `<co-partition link="v1:lesson=own&amp;lesson.text=%7b%22title%22%3a%22Our%20topics%22%2c%22steps%22%3a%5b%7b%22link%22%3a%22v1%3aa%3d4%26b%3d4%26rows%3dx%3by%3bz%22%2c%22question%22%3a%22How%20many%20match%3f%22%2c%22figure%22%3a%22alignment.keysTogether%22%2c%22guesses%22%3a%5b%220%20%3d%20No%20key%22%2c%223%20%3d%20Every%20key%22%5d%2c%22answer%22%3a%22We%20count%20%7balignment.keysTogether%7d.%22%7d%5d%7d" lang="en"></co-partition>`,
  });
  await expect(page.getByRole("heading", { name: "How many match?" })).toBeVisible();
  await page.getByRole("button", { name: "Every key" }).click();
  await expect(page.getByRole("heading", { name: "We count 3." })).toBeVisible();
});

// What cae56ab5 added, as docs/embed.md describes it.

/** Written by `copartition figure --no-script` of cae56ab5, as it is stored in an article. It is input, and is never generated again. */
const SNIPPET = readFileSync(new URL("stored-snippet.html", import.meta.url), "utf8");

test("a stored snippet becomes the live figure, and keeps the reader's choice", async ({ page }) => {
  // The script arrives after the reader has chosen.
  await page.route("**/empty.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
  await article(page, { figure: RECORD_EVENTS + SNIPPET, script: "empty.js" });
  await expect(page.getByRole("radio", { name: "8", exact: true })).toBeChecked();
  await page.getByRole("radio", { name: "6", exact: true }).check();

  await page.addScriptTag({ type: "module", url: "co-partition-define.js" });
  await ready(page);
  const figure = page.locator("co-partition");
  const result = () => figure.evaluate(({ report, offsetHeight }) => [report.settings.b.partitions, report.alignment.keysTogether, offsetHeight]);
  await expect.poll(result).toEqual([6, 2, 460]);
  await expect(part(figure, "caption")).toBeVisible();
});

test("the control `tags` renames complete keys, and `redis.part` selects their part", async ({ page }) => {
  const link = "v1:topics=1&amp;rows=cart:17;user:17:profile&amp;redis.part=2&amp;panel=redis";
  await article(page, {
    figure: `${RECORD_EVENTS}<co-partition id="tags" link="${link}&amp;redis.tags=off" compact caption controls="tags"></co-partition>
      <co-partition id="part" link="${link}&amp;redis.tags=on" compact caption controls="redis.part=1|2"></co-partition>`,
  });
  await ready(page, 2);
  const tagging = (id) => page.locator(id).evaluate((element) => element.report.redis.tagging);
  await expect.poll(() => tagging("#tags")).toMatchObject({ isOn: false, renamed: 0, split: 1 });
  await page.locator("#tags").getByRole("button", { pressed: false }).click();
  await expect.poll(() => tagging("#tags")).toMatchObject({ isOn: true, renamed: 2, split: 0 });
  await page.locator("#part").getByRole("button", { pressed: false }).click();
  await expect.poll(() => tagging("#part")).toMatchObject({ part: "1", renamed: 2, groups: 0 });
});

test("`autoplay` plays Records from its first step without cp-change", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await article(page, {
    figure: `${RECORD_EVENTS}<script>window.steps = []; addEventListener("cp-render", ({ target }) => steps.push(target.report.records.step));</script>
      <co-partition preset="resize-order" compact caption autoplay></co-partition>`,
  });
  await page.waitForFunction(() => window.steps.includes(0) && window.steps.slice(window.steps.indexOf(0)).some((step) => step > 0));
  expect(await page.locator("co-partition").evaluate((element) => element.autoplay)).toBe(true);
  expect((await takeEvents(page)).map(([type]) => type)).toEqual(["cp-ready"]);
});

test("<co-partition-cycle> replaces its fallback with the remainders of its `counts`", async ({ page }) => {
  await article(page, { figure: `<co-partition-cycle counts="2|3"><p>Two of six hashes agree.</p></co-partition-cycle>` });
  const cycle = page.locator("co-partition-cycle");
  await expect(cycle.getByRole("slider")).toBeVisible();
  await expect(cycle.getByText("Two of six hashes agree.")).toBeHidden();
  await expect(cycle.getByRole("cell")).toHaveText([..."010101", ..."012012"]);
});

test("the full page shows a child in the slot `examples`", async ({ page }) => {
  await article(page, { figure: `${RECORD_EVENTS}<co-partition controls="all"><a slot="examples" href="#ours">Our example</a></co-partition>` });
  await ready(page);
  await page.getByRole("button", { name: "Examples" }).click();
  await expect(page.getByRole("link", { name: "Our example" })).toBeVisible();
});

// What 75685204 added, as docs/embed.md describes it.

test("`legend` and `heading` are attributes, properties and iframe flags", async ({ page }) => {
  await article(page, {
    figure: `${RECORD_EVENTS}<co-partition compact caption legend heading="6 &lt; 8"></co-partition>
      <iframe title="titled" width="100%" height="520" src="embed.html#compact&amp;caption&amp;legend&amp;heading=6%20%3C%208&amp;v1:"></iframe>`,
  });
  await ready(page);
  for (const figure of [page.locator("co-partition"), page.frameLocator("iframe").locator("co-partition")]) {
    await expect(part(figure, "heading")).toHaveText("6 < 8");
    const withLegend = await part(figure, "caption").textContent();
    expect(await figure.evaluate(({ legend, heading }) => [legend, heading])).toEqual([true, "6 < 8"]);
    await figure.evaluate((element) => void Object.assign(element, { legend: false, heading: "Orders" }));
    await expect(part(figure, "heading")).toHaveText("Orders");
    await expect(figure).not.toHaveAttribute("legend");
    expect((await part(figure, "caption").textContent()).length).toBeLessThan(withLegend.length);
  }
});

// What d94d3ae6 added, as docs/embed.md describes it.

test("`playground` is a value of `controls`, also in an iframe: four tabs, a key input and a fixed height", async ({ page }) => {
  await article(page, {
    figure: `${RECORD_EVENTS}<co-partition controls="playground" link="v1:b=12&amp;rows=mango;kiwi"></co-partition>
      <iframe title="keys" width="100%" height="780" src="embed.html#controls=playground&amp;v1:b=12&amp;rows=mango;kiwi"></iframe>`,
  });
  await ready(page);
  for (const figure of [page.locator("co-partition"), page.frameLocator("iframe").locator("co-partition")]) {
    await expect(figure.getByRole("tab")).toHaveCount(4);
    await expect(figure).toHaveJSProperty("controls", "playground");
    await expect(figure).toHaveCSS("height", "780px");
    await figure.evaluate((element) => element.addEventListener("cp-change", ({ detail }) => (element.changed = detail.fields)));
    await figure.getByRole("textbox").first().fill("durian");
    await page.keyboard.press("Enter");
    await expect(figure).toHaveJSProperty("link", "v1:b=12&rows=mango;kiwi;durian&pin=durian");
    await expect(figure).toHaveJSProperty("changed", ["rows"]);
  }
});

// What 3a60301b added, as docs/embed.md describes it.

test("`data-controls` is used only if `controls` has lost its value", async ({ page }) => {
  await article(page, {
    figure: `<co-partition id="minified" link="v1:" compact caption controls data-controls="b=6|8|12"></co-partition>
      <co-partition id="whole" link="v1:" compact caption controls="a=3|6" data-controls="b=6|8|12"></co-partition>`,
  });
  await page.locator("#minified").getByRole("button", { name: "12", exact: true }).click();
  await expect(page.locator("#minified")).toHaveJSProperty("link", "v1:b=12");
  await expect(page.locator("#whole").getByRole("button", { name: "12", exact: true })).toHaveCount(0);
  await page.locator("#whole").getByRole("button", { name: "3", exact: true }).click();
  await expect(page.locator("#whole")).toHaveJSProperty("link", "v1:a=3");
});
