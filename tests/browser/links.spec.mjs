// Links in the address bar and out of it: both forms, Back and Forward, a reload, damage, and what the page says of them.

import { deflateSync } from "node:zlib";

import { axe, column, copiesOnlyAtPress, expect, field, open, panel, preset, sentence, settled, table, test, typeKeys } from "./support.mjs";

const hash = (page) => new URL(page.url()).hash;
const link = (page) => page.locator("co-partition").evaluate((element) => element.link);
const note = (page) => page.locator("#note");
/** What is wrong and has no place of its own. */
const notice = (page) => page.locator("co-partition [part=notice]");
const users = (count) => Array.from({ length: count }, (_, n) => `user-${n}`);
/** Longer than a change takes to settle. */
const REST = 1200;

/** The compressed form of a link. */
const packed = (text) => `v1z:${deflateSync(text).toString("base64url")}`;

// Rests are skipped by the page's clock, which otherwise goes on as usual.
test.beforeEach(({ page }) => page.clock.install());

const entries = (page) => page.evaluate(() => history.length);

test("odd keys of 2,000 characters survive the address bar and a reload", async ({ page }) => {
  await open(page, "v1:b=6");
  const keys = ["x".repeat(2000), "{tag}:a", "line\nbreak", "😀👩‍💻", 'q"uo"te', "a&b=c%2B+d#e;f,g", "<i>", "half \ud800", " ", "!null", "漢字".repeat(200)];
  await page.getByRole("button", { name: "Paste or open" }).click();
  await page.locator('textarea[data-field="rows"]').evaluate((box, text) => {
    box.value = text;
    box.dispatchEvent(new Event("input", { bubbles: true }));
  }, keys.map((key, place) => `"${key.replaceAll('"', '""')}",${place + 1}`).join("\n"));
  await expect(sentence(page)).toContainText("11 keys");
  const before = [await table(page, "mapping"), await link(page)];
  expect(before[1].length).toBeGreaterThan(3000);
  await expect.poll(() => hash(page)).toMatch(/^#v1z:[\w-]+$/);
  expect(hash(page).length).toBeLessThan(1900);
  await page.reload();
  await expect(sentence(page)).toContainText("11 keys");
  await settled(page);
  expect([await table(page, "mapping"), await link(page)]).toEqual(before);
  await expect(notice(page)).toBeHidden();
  // And the readable form of the same, which is as good.
  await page.goto("about:blank");
  await page.goto(`/#${before[1]}`);
  await expect(sentence(page)).toContainText("11 keys");
  expect([await table(page, "mapping"), await link(page)]).toEqual(before);
});

test("Back undoes what was done step by step, and Forward does it again", async ({ page }) => {
  await open(page);
  await panel(page, "load");
  await preset(page, "hot-region");
  await expect.poll(() => hash(page)).toContain("jakarta");
  await page.keyboard.press("r");
  await expect.poll(() => hash(page)).toBe("#v1:panel=load");
  await page.goBack();
  await expect(page.locator('[data-preset="hot-region"]')).toHaveAttribute("aria-current", "true");
  await expect(sentence(page)).toContainText("70%");
  const hot = hash(page);
  expect(hot).toContain("rows=jakarta");
  await page.goBack();
  await expect.poll(() => hash(page)).toBe("#v1:panel=load");
  await expect(sentence(page)).toContainText("partition 0 has 54% of the traffic");
  await page.goBack();
  await expect(page.locator('[role="tab"][data-panel="mapping"]')).toHaveAttribute("aria-selected", "true");
  expect(hash(page)).toBe("");
  await page.goForward();
  await page.goForward();
  await expect(sentence(page)).toContainText("70%");
  expect(hash(page)).toBe(hot);
});

test("an address may name the first panel, and shows the same preset", async ({ page }) => {
  await open(page, "v1:panel=redis");
  await expect(page.locator("#name")).toHaveText("CROSSSLOT");
  await page.evaluate(() => { location.hash = "v1:panel=mapping"; });
  await expect(page.locator("#name")).toHaveText("6 vs 8");
});

test("a hand that scrubs makes one entry, and after a rest another", async ({ page }) => {
  await open(page);
  const before = await entries(page);
  const handle = page.getByRole("spinbutton", { name: "Partitions of notifications" });
  // As fast as frames come, with a rest that is too short to be one, whatever else the machine does.
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1_000));
  for (let count = 9; count <= 38; count += 1) {
    await handle.press("ArrowRight");
    await page.clock.runFor(count === 34 ? 300 : 16);
  }
  await page.clock.resume();
  await expect.poll(() => hash(page)).toBe("#v1:b=38");
  expect(await entries(page)).toBe(before + 1);
  await page.clock.fastForward(REST);
  await handle.press("ArrowLeft");
  await expect.poll(() => hash(page)).toBe("#v1:b=37");
  expect(await entries(page)).toBe(before + 2);
  await page.goBack();
  await expect(field(page, "b")).toHaveValue("38");
  await page.goBack();
  await expect(field(page, "b")).toHaveValue("8");
  await page.goForward();
  await expect(field(page, "b")).toHaveValue("38");
});

test("Back takes what was typed and could not be taken with it; what changes nothing makes no entry", async ({ page }) => {
  await open(page);
  const before = await entries(page);
  await field(page, "a").fill("abc");
  await page.clock.fastForward(REST);
  await page.locator('[role="tab"][data-panel="mapping"]').click();
  await page.keyboard.press("r");
  await page.clock.fastForward(REST);
  expect(await entries(page)).toBe(before);
  expect(hash(page)).toBe("");

  await field(page, "a").fill("7");
  await expect.poll(() => hash(page)).toBe("#v1:a=7");
  await page.clock.fastForward(REST);
  await field(page, "a").fill("abc");
  await field(page, "b").fill("9");
  await expect.poll(() => hash(page)).toBe("#v1:a=7&b=9");
  await page.locator('[role="tab"][data-panel="mapping"]').focus();
  await page.goBack();
  await expect(field(page, "a")).toHaveValue("7");
  await expect(field(page, "a")).not.toHaveAttribute("aria-invalid", "true");
  await expect(field(page, "b")).toHaveValue("8");
});

test("data too long for a link survives a reload, and Back to other data", { tag: "@full" }, async ({ page }) => {
  test.slow();
  await open(page, "v1:b=12");
  await typeKeys(page, Array.from({ length: 100_000 }, (_, n) => `user-${n}\t${1 + (n % 7)}`).join("\n"));
  await expect(sentence(page)).toContainText("of 100,000 keys", { timeout: 20_000 });
  await expect(notice(page)).toContainText("limit of 40,000 characters (about 1,000 keys of 39 characters)");
  await expect(note(page)).toHaveText("Keys not in the link; kept on reload");
  const rows = await table(page, "mapping");
  await page.clock.fastForward(REST);
  const here = await entries(page);
  await page.locator('[role="tab"][data-panel="mapping"]').press("r");
  await typeKeys(page, users(6000).join("\n"));
  await expect(sentence(page)).toContainText("of 6,000 keys");
  await expect.poll(() => hash(page)).toMatch(/^#v1:data=6000&assumed=/);
  await page.evaluate((steps) => history.go(-steps), (await entries(page)) - here);
  await expect(sentence(page)).toContainText("of 100,000 keys");
  await settled(page);
  expect(await table(page, "mapping")).toEqual(rows);
  await page.reload();
  await expect(sentence(page)).toContainText("of 100,000 keys", { timeout: 20_000 });
  await settled(page);
  expect(await table(page, "mapping")).toEqual(rows);
  await expect(note(page)).toHaveText("Keys not in the link; kept on reload");
  // It is kept as it goes on.
  await panel(page, "load");
  await page.clock.fastForward(REST);
  await page.reload();
  await expect(page.locator(".keys .summary").first()).toContainText("100,000", { timeout: 20_000 });
  await expect(page.locator('[role="tab"][data-panel="load"]')).toHaveAttribute("aria-selected", "true");
});

test("commands too long for a link survive a reload", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=redis");
  const command = `MGET ${users(1500).map((key) => `{a}${key}`).join(" ")}`;
  const box = page.locator('textarea[data-field="redis.command"]');
  await box.fill(command);
  await expect(page.locator(".figure")).toContainText("exceeds the link limit of 8,000 characters");
  await page.clock.fastForward(REST);
  await page.reload();
  await expect(box).toHaveValue(command);
});

test("commands too long for a link are no harm where no panel shows them", { tag: "@full" }, async ({ page }) => {
  await open(page);
  const address = packed(`v1:b=6&redis.command=${"GET%20a%0A".repeat(1500)}`);
  await open(page, address);
  await expect(sentence(page)).toContainText("All 10 keys");
  await panel(page, "redis");
  await expect(page.locator('textarea[data-field="redis.command"]')).toHaveValue(/^(GET a\n){1500}$/);
});

for (const [lang, pinned, commands, box] of [
  ["en", "Link: the pinned key; rest kept on reload", "Link: Redis commands; rest kept on reload", "The link and embed code include Redis commands, the pinned key, and cluster addresses."],
  ["id", "Link: key tersemat; sisa aman saat reload", "Link: perintah Redis; sisa aman saat reload", "Link dan kodenya memuat perintah Redis, key tersemat, dan alamat cluster."],
])
  test(`what is still in a link without its keys is named wherever the link is spoken of, ${lang}`, async ({ page }) => {
    await open(page, `v1:lang=${lang}`);
    await typeKeys(page, users(6000).join("\n"));
    await page.getByRole("button", { name: /Back to the list|Kembali ke daftar/ }).click();
    await page.locator(".keylist li").first().click();
    await expect(note(page)).toHaveText(pinned);
    await expect(page.locator("#copy")).toHaveAttribute("title", /pinned key\.|key tersemat\./);
    await page.locator("co-partition").evaluate((element) => {
      element.edit("redis.command", "GET secret");
      element.edit("redis.layout", "10.0.0.1:6379@16379 master - 0 0 1 connected 0-16383");
    });
    await expect(note(page)).toHaveText(commands);
    expect(await note(page).evaluate((box) => {
      const range = new Range();
      range.selectNodeContents(box.firstElementChild);
      return range.getClientRects().length;
    }), "lines").toBe(1);
    await page.locator(".sharing").click();
    await expect(page.locator(".share")).toContainText(box);
  });

test("a long link is copied where a page may copy only while a button is pressed", async ({ page }) => {
  await open(page, `v1:rows=${users(900).join(";")}`);
  await copiesOnlyAtPress(page);
  await page.getByRole("button", { name: "Copy link" }).click();
  await expect(page.locator("#copy-text")).toHaveText("Copied");
  expect(await page.evaluate(() => window.copied)).toMatch(/#v1z:/);
});

test("where nothing can be kept the page says so before", { tag: "@full" }, async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => { throw new DOMException("full", "QuotaExceededError"); };
  });
  await open(page);
  await typeKeys(page, users(6000).join("\n"));
  await expect(note(page)).toHaveText("Keys not in the link; lost on reload");
  await page.reload();
  await expect(page.locator(".keys > .issue")).toContainText("The original 6,000 keys did not fit in the link.");
});

test("of links that come at once the last one holds, and an edit after it counts; a compressed one is taken by address and attribute too", async ({ page }) => {
  await open(page);
  const [long, short] = [packed(`v1:rows=${users(3000).join(";")}`), packed("v1:b=7")];
  const shown = (act) => page.evaluate(async ([act, long, short]) => {
    const element = document.querySelector("co-partition");
    if (act === "packed") {
      element.link = long;
      element.link = short;
    } else if (act === "readable") {
      element.link = long;
      element.link = "v1:b=5";
    } else {
      element.link = short;
      element.edit("a", "3");
    }
    // The picture before stays until then.
    const meanwhile = element.link;
    await element.settled;
    return [meanwhile, element.link];
  }, [act, long, short]);
  expect(await shown("packed")).toEqual(["v1:", "v1:b=7"]);
  expect(await shown("readable")).toEqual(["v1:b=5", "v1:b=5"]);
  expect(await shown("edit")).toEqual(["v1:b=5", "v1:a=3&b=7"]);

  const one = packed("v1:b=6&rows=a;b;c");
  await page.evaluate((one) => { location.hash = one; }, one);
  await expect(sentence(page)).toContainText("All 3 keys");
  await page.evaluate((one) => {
    const element = document.createElement("co-partition");
    element.setAttribute("link", `${one}&panel=load`);
    document.querySelector("main").prepend(element);
  }, one);
  await expect(page.locator("co-partition").first().locator(".says")).toContainText("66.7% is chance");
  expect(await page.locator("co-partition").first().evaluate((element) => element.link)).toBe("v1:b=6&rows=a;b;c&panel=load");
});

test("the first picture of a compressed link is no other one", async ({ page }) => {
  await open(page);
  const address = packed(`v1:b=6&rows=${users(900).join(";")}`);
  await page.addInitScript(() => {
    window.seen = new Set();
    const real = CanvasRenderingContext2D.prototype.setTransform;
    CanvasRenderingContext2D.prototype.setTransform = function (...given) {
      window.seen.add(document.querySelector("co-partition").link.slice(0, 20));
      return real.apply(this, given);
    };
  });
  await open(page, address);
  await expect(sentence(page)).toContainText("All 900 keys");
  expect(await page.evaluate(() => [...window.seen])).toEqual(["v1:b=6&rows=user-0;u"]);
});

for (const [name, damage, said, shown] of [
  ["cut", (whole) => whole.slice(0, 1200), "The link is truncated or corrupted", /All \d{3} keys/],
  ["changed", (whole) => `${whole.slice(0, 1200)}${whole[1200] === "A" ? "B" : "A"}${whole.slice(1201)}`, "The link is truncated or corrupted", /All \d{3} keys/],
  ["empty", () => "v1z:", "corrupted and cannot be read", /1 of 10 keys/],
  ["nonsense", () => "v1z:AAAAAAAA!", "corrupted and cannot be read", /1 of 10 keys/],
]) {
  test(`a compressed link that is ${name} gives what is left of it, and says so`, { tag: name === "cut" ? [] : "@full" }, async ({ page }) => {
    await open(page);
    const whole = packed(`v1:b=6&rows=${users(900).join(";")}`);
    await open(page, damage(whole));
    await expect(notice(page)).toContainText(said);
    await expect(sentence(page)).toContainText(shown);
    await field(page, "a").fill("6");
    await field(page, "a").fill("5");
    await expect(notice(page)).toBeHidden();
  });
}

test("a link that unpacks without end is stopped", { tag: "@full" }, async ({ page }) => {
  await open(page);
  const bomb = packed(`v1:b=6&rows=${"A;".repeat(20_000_000)}`);
  await page.evaluate((bomb) => { location.hash = bomb; }, bomb);
  await expect(notice(page)).toContainText("decompresses to more than a million characters");
  await expect(sentence(page)).toContainText("The key has");
});

test("the page says that typed keys are in the link, and nothing moves", { tag: "@full" }, async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  for (const width of [320, 360, 768, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    await open(page);
    await expect(note(page)).toHaveText("Keys stay in this page");
    const boxes = () => page.evaluate(() => [...document.querySelectorAll("body > header *:not(#note *), main")].filter((one) => one.checkVisibility()).map((one) => {
      const { x, y, right } = one.getBoundingClientRect();
      return [one.tagName, ...[x, y + scrollY, right].map((place) => Math.round(place * 8) / 8)].join(" ");
    }));
    const before = await boxes();
    await preset(page, "hot-region");
    await expect(note(page)).toHaveText("Keys stay in this page");
    await typeKeys(page, "secret,1\n");
    await expect(note(page)).toHaveText("Link includes typed keys");
    await expect(note(page)).toBeVisible();
    expect(await boxes()).toEqual(before);
    await typeKeys(page, users(900).join("\n"));
    await expect(note(page)).toHaveText(/^Link: typed keys, 2,\d{3} characters$/);
    const inside = await note(page).evaluate((box) => box.scrollWidth <= box.clientWidth && box.firstElementChild.offsetHeight <= 20);
    expect(inside, `${width}`).toBe(true);
    expect(await boxes()).toEqual(before);
  }
  await page.getByRole("button", { name: "Copy link" }).click();
  await expect(note(page)).toHaveText("Copied. Chat apps may truncate long links.");
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toBe(page.url());
  expect(new URL(copied).hash).toMatch(/^#v1z:/);
  await expect(note(page)).toHaveText(/^Link: typed keys/);
  await page.getByRole("button", { name: "Bahasa Indonesia" }).click();
  await expect(note(page)).toHaveText(/^Link: key yang diketik, 2\.\d{3} karakter$/);
  await axe(page, "header");
});

for (const [link, keys] of [["v1:rows=BBCA,24;UNVR,18;secret,3", ["BBCA", "UNVR", "secret"]], ["v1:rows=secret", ["secret"]]]) test(`a link that is opened says at once that typed keys are in it, without a shift: ${link}`, { tag: keys.length > 1 ? [] : "@full" }, async ({ page }) => {
  await page.addInitScript(() => {
    window.moved = 0;
    new PerformanceObserver((list) => {
      for (const shift of list.getEntries()) window.moved += shift.value;
    }).observe({ type: "layout-shift", buffered: true });
  });
  await open(page, link, false);
  await expect(note(page)).toHaveText("Link includes typed keys");
  await settled(page);
  expect(await page.evaluate(() => window.moved)).toBe(0);
  expect(await column(page, "mapping", "key")).toEqual(keys);
});
