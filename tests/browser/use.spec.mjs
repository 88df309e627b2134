// The page as a person uses it: by mouse, by keyboard alone, in both languages and themes.

import { focused } from "./screens.mjs";
import { act, column, disclose, expect, field, go, menu, open, panel, preset, sentence, settled, table, test, typeKeys, verdict } from "./support.mjs";

/** Pastes text into a field. */
const paste = (box, text) =>
  box.evaluate((box, text) => {
    const data = new DataTransfer();
    data.setData("text/plain", text);
    box.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true, composed: true }));
  }, text);

test("a count is set by steps, by arrow keys, by typing and in another tab", async ({ page }) => {
  await open(page, "", false);
  const count = field(page, "b");
  await page.getByRole("button", { name: "Remove a partition from notifications" }).click();
  await expect(count).toHaveValue("7");
  await page.getByRole("button", { name: "Add a partition to notifications" }).click({ clickCount: 2 });
  await expect(count).toHaveValue("9");
  await count.press("ArrowDown");
  await expect(count).toHaveValue("8");
  await count.fill("5");
  await panel(page, "alignment");
  await expect(count).toHaveValue("5");
  await count.press("ArrowUp");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
  await panel(page, "mapping");
  await expect(count).toHaveValue("6");
  await expect.poll(() => new URL(page.url()).hash).toBe("#v1:b=6");
});

test("a held step repeats, and stops when it is let go", { tag: "@full" }, async ({ page }) => {
  await page.clock.install();
  await open(page);
  const more = page.getByRole("button", { name: "Add a partition to market-updates" });
  await more.hover();
  await page.mouse.down();
  await expect.poll(async () => Number(await field(page, "a").inputValue())).toBeGreaterThan(9);
  await page.mouse.up();
  const stopped = await field(page, "a").inputValue();
  await page.clock.fastForward(1000);
  await expect(field(page, "a")).toHaveValue(stopped);
});

test("a key is added, several when several lines are pasted, and a table when it is pasted in place of the text", async ({ page }) => {
  await open(page);
  const add = page.locator('input[data-field="add"]');
  await add.fill("BBNI,9");
  await add.press("Enter");
  await expect(sentence(page)).toContainText("The key has");
  await expect(add).toHaveValue("");
  await paste(add, "ADRO\t5\nBRIS\t6\n");
  const keys = page.locator(".keylist li .name");
  await expect(keys).toHaveText(["BBNI", "ADRO", "BRIS"]);
  await field(page, "a").fill("6");
  await expect(page.getByRole("tab", { name: "Mapping" })).toHaveAttribute("aria-selected", "true");

  // A few cells of a spreadsheet.
  await act(page, "edit").click();
  const box = page.locator('textarea[data-field="rows"]');
  await box.selectText();
  await paste(box, "symbol\tuser\tweight\nBBCA\tu1\t10\nTLKM\tu2\t5\n");
  // Its key is a guess, so it opens beside the other candidates.
  await expect(page.getByRole("tab", { name: "Load" })).toHaveAttribute("aria-selected", "true");
  await page.getByRole("tab", { name: "Mapping" }).click();
  await expect.poll(() => column(page, "mapping", "key")).toEqual(["BBCA", "TLKM"]);
  // The text is that of the table, and lines in place of it are read like a file too.
  await expect(box).toHaveValue(/^symbol,/);
  await box.selectText();
  await paste(box, "region,count\njakarta,3\nsolo,1\n");
  await expect.poll(() => column(page, "mapping", "key")).toEqual(["jakarta", "solo"]);
});

test("the link holds what was set, and gives it back", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await menu(page, "topic-a");
  await field(page, "a.name").fill("prices");
  await page.keyboard.press("Escape");
  await typeKeys(page, "a,1\n\"b,c\",2\n,3\n");
  await panel(page, "redis");
  // `b,c` is no bare id, so the keys start as literal ones.
  await (await menu(page, "cluster")).getByRole("button", { name: "pair patterns" }).click();
  await page.keyboard.press("Escape");
  await page.getByRole("switch", { name: "Hash tags" }).click();
  await expect.poll(() => new URL(page.url()).hash).toBe("#v1:a.name=prices&rows=a;b%2Cc,2;!null,3&tags=on&redis.keys=patterns&panel=redis&by=traffic");
  await page.reload();
  await disclose(page, "table");
  expect(await column(page, "redis", "key")).toEqual(["b,c", "a"]);
  await panel(page, "mapping");
  await expect(page.locator('[data-menu="topic-a"]')).toContainText("prices");
  expect((await table(page, "mapping")).at(-1)).toEqual({ key: "null key", a: "random", b: "random", "lines-up": "random", weight: "3" });
});

test("a preset, and back to the start of its panel", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await preset(page, "hot-region");
  await expect(sentence(page)).toContainText("70%");
  await expect((await menu(page, "examples")).locator("[aria-current]")).toHaveAttribute("data-preset", "hot-region");
  await page.keyboard.press("Escape");
  await page.keyboard.press("r");
  await settled(page);
  await expect(sentence(page)).toContainText("70%");
  await page.locator('canvas[tabindex="0"]:visible').first().press("r");
  await expect(sentence(page)).toContainText("partition 0 in market-updates has 54% of the traffic");
  await expect.poll(() => new URL(page.url()).hash).toBe("#v1:panel=load");
});

test("what is pointed at is marked everywhere, and what is pinned stays", async ({ page }) => {
  await open(page);
  const row = page.locator('table[data-table="mapping"] tbody tr', { hasText: "TLKM" });
  const item = page.locator(".keylist li", { hasText: "TLKM" });
  await row.hover();
  await expect(item).toHaveAttribute("data-marked", "true");
  await page.mouse.move(5, 5);
  await expect(item).not.toHaveAttribute("data-marked", "true");
  await item.click();
  await expect(item).toHaveAttribute("aria-selected", "true");
  await expect(sentence(page)).toHaveText(/TLKM goes to partition 5 in market-updates and 1 in notifications\./);
  await expect.poll(() => new URL(page.url()).hash).toBe("#v1:pin=TLKM");
  await page.keyboard.press("Escape");
  await page.locator(".keylist").press("Escape");
  await expect(sentence(page)).toContainText("misses 96% of the traffic");

  const canvas = page.locator('canvas[data-chart="mapping"]');
  await canvas.scrollIntoViewIfNeeded();
  const box = await canvas.boundingBox();
  // UNVR runs level in lane 3 of 8: half way down, a little above the middle of the chart.
  // A click has whole coordinates, so at the edge of a mark it could miss what a fraction hovers.
  const x = Math.round(box.x + box.width * 0.3);
  for (let y = Math.round(box.height * 0.4); y < box.height; y += 4) {
    await page.mouse.move(x, box.y + y);
    await settled(page);
    const marked = await page.locator('table[data-table="mapping"] tr[data-marked] [data-col="key"]').allTextContents();
    if (marked.includes("UNVR")) {
      await page.mouse.click(x, box.y + y);
      break;
    }
  }
  await expect(sentence(page)).toContainText("UNVR goes to partition 3");
});

test("everything by keyboard alone", async ({ page }) => {
  await open(page);
  const name = async () => (await focused(page)).evaluate(({ dataset, role }) => dataset.chart ?? dataset.field ?? dataset.menu ?? dataset.act ?? role);
  const seen = [];
  for (let presses = 0; presses < 100 && seen.at(-1) !== "mapping"; presses += 1) {
    await page.keyboard.press("Tab");
    seen.push(await name());
    // Menus, and the further settings in them.
    if (await (await focused(page)).evaluate((element) => element.matches("[data-menu], summary"))) await page.keyboard.press("Enter");
  }
  const inMenus = ["example", "lessons", "lang", "theme", "a.name", "b.name", "a.client", "b.format", "a.null"];
  const wanted = [...inMenus, "new", "undo", "add", "file", "edit", "listbox", "add-topic", "join", "tab", "a", "b", "mapping"];
  expect(wanted.filter((name) => !seen.includes(name))).toEqual([]);
  await expect(page.locator(":popover-open"), "a menu closes when the focus leaves it").toHaveCount(0);
  await page.keyboard.press("ArrowRight");
  await expect(page.locator("tr[data-marked]").first()).toBeVisible();
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await expect(sentence(page)).not.toContainText("misses 96% of the traffic");
  await page.keyboard.press("Escape");
  await expect(sentence(page)).toContainText("misses 96% of the traffic");
  const tab = page.locator('[role="tab"][aria-selected="true"]');
  await tab.focus();
  for (const next of ["alignment", "load", "redis", "consumers", "records", "plan", "mapping"]) {
    await page.keyboard.press("ArrowRight");
    await expect(page.locator(`[role="tab"][data-panel="${next}"]`)).toBeFocused();
    await expect(page.locator(`[data-side="${next}"]`)).toBeVisible();
  }
});

test("a menu opens by keyboard, and Escape or a choice gives the focus back to its button", async ({ page }) => {
  await open(page, "", false);
  for (const name of ["examples", "share", "settings", "topic-b"]) {
    const button = page.locator(`[data-menu="${name}"]`);
    await button.press("Enter");
    await expect(page.locator(`.${name}-menu button`).first()).toBeVisible();
    await page.keyboard.press("Tab");
    await expect(page.locator(`.${name}-menu:focus-within`)).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(button).toBeFocused();
    await expect(button).toHaveAttribute("aria-expanded", "false");
  }
  // The page's own link is part of the menu.
  await (await menu(page, "settings")).locator('[data-act="keep"]').press("Tab");
  await expect(page.locator("#help")).toBeFocused();
  await page.locator('[data-menu="examples"]').press("Enter");
  for (const key of ["Tab", "Tab", "Tab", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
  await expect(page.locator('[data-menu="examples"]')).toBeFocused();
  // Trace replaces the button that opens it.
  await go(page, "v1:pin=BBCA");
  await act(page, "trace").press("Enter");
  await expect(page.getByRole("tab", { name: "Trace" })).toBeFocused();
});

test("Indonesian words and numbers, from the reader's language or the link", { tag: "@full" }, async ({ browser }) => {
  const context = await browser.newContext({ locale: "id-ID" });
  const page = await context.newPage();
  await open(page, "v1:panel=alignment");
  await expect(page.locator("html")).toHaveAttribute("lang", "id");
  await expect(sentence(page)).toContainText("Hanya 1 dari 10 key yang selaras.");
  expect((await column(page, "alignment-by-count", "chance"))[0]).toBe("16,7%");
  await (await menu(page, "settings")).getByRole("button", { name: "English" }).click();
  await expect(sentence(page)).toContainText("Only 1 of 10 keys has matching partitions");
  await expect(page.locator("html")).toHaveAttribute("lang", "en");
  await context.close();
});

test("a theme is chosen, or follows the system; an edited address changes the menu too", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  await open(page);
  const ground = () => page.locator("co-partition .frame").evaluate((frame) => getComputedStyle(frame).backgroundColor);
  expect(await ground()).toBe("rgb(22, 25, 29)");
  await menu(page, "settings");
  await page.locator('button[data-field="theme"][data-value="light"]').click();
  await expect.poll(ground).toBe("rgb(255, 255, 255)");
  await expect.poll(() => new URL(page.url()).hash).toBe("#v1:theme=light");
  await page.locator('button[data-field="theme"][data-value="auto"]').click();
  await expect.poll(ground).toBe("rgb(22, 25, 29)");
  await go(page, "v1:b=7&lang=id&theme=dark");
  await expect(page.locator("html")).toHaveAttribute("lang", "id");
  await expect(page.locator('button[data-field="theme"][data-value="dark"]')).toHaveAttribute("aria-pressed", "true");
  await expect(field(page, "b")).toHaveValue("7");
  await expect(sentence(page)).toContainText("key yang selaras");
});

for (const width of [360, 768, 1280, 1920]) {
  test(`nothing moves while the page loads at ${width} pixels`, { tag: width === 1280 ? [] : "@full" }, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    await page.addInitScript(() => {
      window.moved = 0;
      new PerformanceObserver((list) => {
        for (const shift of list.getEntries()) window.moved += shift.value;
      }).observe({ type: "layout-shift", buffered: true });
    });
    await open(page, "", false);
    await settled(page);
    expect(await page.evaluate(() => window.moved)).toBe(0);
  });
}

test("keys that look the same have their bytes beside them, and no others", async ({ page }) => {
  const keys = ["BCA", "\u0412CA", "caf\u00e9", "cafe\u0301", "\u2764", "\u2764\ufe0f", "BBRI", "a b"];
  await open(page, `v1:rows=${keys.map(encodeURIComponent).join(";")}`);
  const row = (at) => page.locator(".keylist li .name").nth(at);
  const hex = await page.locator(".keylist li .name").evaluateAll((names) => names.map((name) => name.querySelector("small")?.textContent ?? ""));
  expect(hex).toEqual(["42", "d0 92", "c3 a9", "65 cc 81", "e2 9d a4", "e2 9d a4 ef b8 8f", "", ""]);
  await expect(row(1).locator("small")).toBeInViewport({ ratio: 1 });
  await expect(row(1).locator("small")).toHaveAttribute("title", "d0 92 43 41");
  // With the other one gone there is nothing to tell apart.
  await typeKeys(page, "\u0412CA\nBBRI\n");
  await act(page, "edit").click();
  await expect(page.locator(".keylist li")).toHaveCount(2);
  await expect(page.locator(".keylist small")).toHaveCount(0);
});
