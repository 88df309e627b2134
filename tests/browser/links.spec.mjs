// Links in the address bar and out of it: both forms, Back and Forward, a reload, damage, and what the page says of them.

import { deflateSync } from "node:zlib";

import { act, closeMenu, copiesOnlyAtPress, disclose, expect, field, menu, open, panel, preset, sentence, settled, table, test, typeKeys } from "./support.mjs";

const hash = (page) => new URL(page.url()).hash;
const link = (page) => page.locator("co-partition").evaluate((element) => element.link);
/** What the Share menu says about the link in the address bar. */
const note = (page) => page.locator("#note");
const origin = (page) => page.locator(".origin .tag");
/** What is wrong and has no place of its own. */
const notice = (page) => page.locator("co-partition [part=notice]");
const users = (count) => Array.from({ length: count }, (_, n) => `user-${n}`);
/** A scenario that keeps its topics when keys are pasted. */
const OWN = "v1:origin=own&a=6&b=12&join=keyed";
/** Longer than a change takes to settle. */
const REST = 1200;

/** The compressed form of a link. */
const packed = (text) => `v1z:${deflateSync(text).toString("base64url")}`;

// Rests are skipped by the page's clock, which otherwise goes on as usual.
test.beforeEach(({ page }) => page.clock.install());

const entries = (page) => page.evaluate(() => history.length);

test("odd keys of 2,000 characters survive the address bar and a reload", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6");
  const keys = ["x".repeat(2000), "{tag}:a", "line\nbreak", "😀👩‍💻", 'q"uo"te', "a&b=c%2B+d#e;f,g", "<i>", "half \ud800", " ", "!null", "漢字".repeat(200)];
  await act(page, "edit").click();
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
  await disclose(page, "table");
  expect([await table(page, "mapping"), await link(page)]).toEqual(before);
  await expect(notice(page)).toContainText("Line 9 has an unpaired surrogate");
  // And the readable form of the same, which is as good.
  await open(page, before[1]);
  await expect(sentence(page)).toContainText("11 keys");
  expect([await table(page, "mapping"), await link(page)]).toEqual(before);
});

test("Back restores the field that has the focus", async ({ page }) => {
  await open(page);
  await field(page, "b").fill("12");
  await expect.poll(() => hash(page)).toContain("b=12");
  await page.goBack();
  await expect(field(page, "b")).toBeFocused();
  await expect(field(page, "b")).toHaveValue("8");
});

test("Back undoes what was done step by step, and Forward does it again", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await panel(page, "load");
  await preset(page, "hot-region");
  await expect.poll(() => hash(page)).toContain("jakarta");
  await page.locator('canvas[tabindex="0"]:visible').first().press("r");
  await expect.poll(() => hash(page)).toBe("#v1:panel=load");
  await page.goBack();
  await expect(origin(page)).toHaveText(/^Example: hot region/i);
  await expect(sentence(page)).toContainText("70%");
  const hot = hash(page);
  expect(hot).toContain("rows=jakarta");
  await page.goBack();
  await expect.poll(() => hash(page)).toBe("#v1:panel=load");
  await expect(sentence(page)).toContainText("partition 0 in market-updates has 54% of the traffic");
  await page.goBack();
  await expect(page.locator('[role="tab"][data-panel="mapping"]')).toHaveAttribute("aria-selected", "true");
  expect(hash(page)).toBe("");
  await page.goForward();
  await page.goForward();
  await expect(sentence(page)).toContainText("70%");
  expect(hash(page)).toBe(hot);
});

test("an address may name the first panel, and shows the same preset", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=redis");
  await expect(origin(page)).toHaveText("Example: CROSSSLOT");
  await page.evaluate(() => { location.hash = "v1:panel=mapping"; });
  await expect(origin(page)).toHaveText("Example: 6 vs 8");
});

test("quick steps make one entry, and after a rest another", async ({ page }) => {
  await open(page, "v1:panel=alignment", false);
  const before = await entries(page);
  const handle = field(page, "b");
  // As fast as frames come, with a rest that is too short to be one, whatever else the machine does.
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1_000));
  for (let count = 9; count <= 38; count += 1) {
    await handle.press("ArrowUp");
    await page.clock.runFor(count === 34 ? 300 : 16);
  }
  await page.clock.resume();
  await expect.poll(() => hash(page)).toBe("#v1:b=38&panel=alignment");
  expect(await entries(page)).toBe(before + 1);
  await page.clock.fastForward(REST);
  await handle.press("ArrowDown");
  await expect.poll(() => hash(page)).toBe("#v1:b=37&panel=alignment");
  expect(await entries(page)).toBe(before + 2);
  await page.goBack();
  await expect(handle).toHaveValue("38");
  await page.goBack();
  await expect(handle).toHaveValue("8");
  await page.goForward();
  await expect(handle).toHaveValue("38");
});

test("Back takes what was typed and could not be taken with it; what changes nothing makes no entry", { tag: "@full" }, async ({ page }) => {
  await open(page);
  const before = await entries(page);
  await field(page, "a").fill("abc");
  await page.clock.fastForward(REST);
  await page.locator('[role="tab"][data-panel="mapping"]').click();
  await page.locator('canvas[tabindex="0"]:visible').first().press("r");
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
  await open(page, OWN);
  await typeKeys(page, Array.from({ length: 100_000 }, (_, n) => `user-${n}\t${1 + (n % 7)}`).join("\n"));
  await expect(sentence(page)).toContainText("8,290 of 16,778 keys match", { timeout: 20_000 });
  await menu(page, "share");
  await expect(act(page, "copy-link")).toHaveAccessibleDescription(/limit of 40,000 characters/);
  await closeMenu(page);
  await expect(note(page)).toHaveText("Your data is not in the address bar. A reload keeps it.");
  const rows = await table(page, "mapping");
  await page.clock.fastForward(REST);
  const here = await entries(page);
  await act(page, "new").click();
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, users(6000).join("\n"));
  await expect.poll(() => hash(page)).toContain("topics=1&");
  await expect(sentence(page)).toContainText("6,000");
  await page.evaluate((steps) => history.go(-steps), (await entries(page)) - here);
  await expect(sentence(page)).toContainText("8,290 of 16,778 keys match");
  await settled(page);
  expect(await table(page, "mapping")).toEqual(rows);
  await page.reload();
  await expect(sentence(page)).toContainText("8,290 of 16,778 keys match", { timeout: 20_000 });
  await disclose(page, "table");
  expect(await table(page, "mapping")).toEqual(rows);
  await expect(note(page)).toHaveText("Your data is not in the address bar. A reload keeps it.");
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
  await expect(page.locator(".view")).toContainText("exceeds the link limit of 8,000 characters");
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

test("what is still in a link without its keys is named in the Share menu", async ({ page }) => {
  await open(page, OWN, false);
  await typeKeys(page, users(6000).join("\n"));
  await act(page, "edit").click();
  await page.locator(".keylist li").first().click();
  const share = await menu(page, "share");
  await expect(share).toContainText("The link and a live figure contain the pinned key.");
  await expect(share).toContainText("The link does not include the keys");
  await expect(note(page)).toHaveText("Your data is not in the address bar. A reload keeps it.");
  await expect(note(page)).toBeVisible();
  await page.locator("co-partition").evaluate((element) => {
    element.edit("redis.command", "GET secret");
    element.edit("redis.layout", "10.0.0.1:6379@16379 master - 0 0 1 connected 0-16383");
  });
  await expect(share).toContainText("The link and a live figure contain Redis commands, the pinned key, and cluster addresses.");
  await page.locator("co-partition").evaluate((element) => element.edit("lang", "id"));
  await expect(share).toContainText("Link dan figur interaktif memuat perintah Redis, key tersemat, dan alamat cluster.");
  await expect(note(page)).toHaveText("Data Anda tidak ada di address bar, dan tetap ada saat reload.");
});

test("a long link is copied where a page may copy only while a button is pressed", async ({ page }) => {
  await open(page, `v1:rows=${users(900).join(";")}`);
  await copiesOnlyAtPress(page);
  await menu(page, "share");
  await act(page, "copy-link").click();
  await expect.poll(() => page.evaluate(() => window.copied)).toMatch(/#v1z:/);
});

test("where nothing can be kept the page says so before", { tag: "@full" }, async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => { throw new DOMException("full", "QuotaExceededError"); };
  });
  await open(page);
  await typeKeys(page, users(6000).join("\n"));
  await expect(note(page)).toHaveText("Your data is not in the address bar. A reload loses it.");
  await page.reload();
  await expect(sentence(page)).toContainText("The data is not loaded.");
});

test("of links that come at once the last one holds, and an edit after it counts; a compressed one is taken by address and attribute too", async ({ page }) => {
  await open(page);
  const [long, short] = [packed(`v1:rows=${users(3000).join(";")}`), packed("v1:b=7")];
  const shown = (how) => page.evaluate(async ([how, long, short]) => {
    const element = document.querySelector("co-partition");
    if (how === "packed") {
      element.link = long;
      element.link = short;
    } else if (how === "readable") {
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
  }, [how, long, short]);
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
  await expect(page.locator("co-partition").first().locator(".says")).toContainText("66.7% in market-updates is chance");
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
  ["cut", (whole) => whole.slice(0, 1200), "The link is truncated or corrupted", "The link is incomplete, so there is no verdict."],
  ["changed", (whole) => `${whole.slice(0, 1200)}${whole[1200] === "A" ? "B" : "A"}${whole.slice(1201)}`, "The link is truncated or corrupted", "The link is incomplete, so there is no verdict."],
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
  await expect(sentence(page)).toContainText("The link is incomplete");
});

test("the Share menu says when typed keys are in the link, and when it is long", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "", false);
  await preset(page, "hot-region");
  const share = await menu(page, "share");
  await expect(act(page, "copy-link")).toBeVisible();
  await expect(share).not.toContainText("embed code contain");
  await typeKeys(page, "secret,1\n");
  await menu(page, "share");
  await expect(share).toContainText(/embed code contain \d+ keys?\./);
  await expect(note(page)).toBeEmpty();
  await typeKeys(page, users(900).join("\n"));
  await menu(page, "share");
  await expect(note(page)).toHaveText(/^This link has 2,\d{3} characters\. Chat apps may truncate it\. Your data is not in the address bar/);
  await expect(note(page)).toBeVisible();
  await act(page, "copy-link").click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/#v1z:/);
});

test("a link with the user's keys opens without a layout shift", async ({ page }) => {
  await page.addInitScript(() => {
    window.moved = 0;
    new PerformanceObserver((list) => {
      for (const shift of list.getEntries()) window.moved += shift.value;
    }).observe({ type: "layout-shift", buffered: true });
  });
  await open(page, "v1:rows=BBCA,24;UNVR,18;secret,3", false);
  await settled(page);
  expect(await page.evaluate(() => window.moved)).toBe(0);
  await expect(origin(page)).toHaveText("Your scenario");
  await expect(page.locator(".keylist .name")).toHaveText(["BBCA", "UNVR", "secret"]);
});
