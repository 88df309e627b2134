// What docs/accessibility.md says: axe, sorting, printing, the reader's own spacing, zoom and colours, keys and sizes.

import { VIEWS, collisions, focused, screens, views } from "./screens.mjs";
import { axe, column, disclose, expect, field, go, open, panel, sentence, settled, sideways, table, test, typeKeys, violations } from "./support.mjs";

const head = (page, name, col) => page.locator(`table[data-table="${name}"] thead th[data-col="${col}"]`);
const rows = (page, name) => page.locator(`table[data-table="${name}"] tbody tr`);
const live = (page) => page.locator("co-partition [aria-live='polite']");

/** Presses a head as it is pressed without a mouse, and waits for what is said of it. */
async function sort(page, name, col, said) {
  const button = head(page, name, col).getByRole("button");
  await button.press("Enter");
  await expect(live(page)).toHaveText(said);
  await expect(button, "the focus stays").toBeFocused();
}

for (const [lang, theme, width, shown] of [["en", "light", 1280, screens], ["id", "dark", 390, screens], ["en", "dark", 1280, views], ["id", "light", 390, views]]) {
  test(`axe finds nothing in the ${shown.name}: ${lang}, ${theme}, ${width} px`, { tag: "@full" }, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width, height: 800 });
    await open(page, "", false);
    for await (const { name, part } of shown(page, `&lang=${lang}&theme=${theme}`))
      expect.soft(await violations(page, part && { fromShadowDom: ["co-partition", part] }), name).toEqual([]);
  });
}

test("a head sorts up, then down, then not at all, by keyboard", async ({ page }) => {
  await open(page);
  const first = await column(page, "mapping", "key");
  await expect(head(page, "mapping", "weight")).not.toHaveAttribute("aria-sort");
  await sort(page, "mapping", "weight", "Sorted by weight, ascending.");
  await expect(head(page, "mapping", "weight")).toHaveAttribute("aria-sort", "ascending");
  expect(await column(page, "mapping", "weight")).toEqual(["3", "3", "4", "6", "8", "8", "12", "14", "18", "24"]);
  await sort(page, "mapping", "weight", "Sorted by weight, descending.");
  expect((await column(page, "mapping", "weight")).slice(0, 3)).toEqual(["24", "18", "14"]);
  await sort(page, "mapping", "key", "Sorted by key, ascending.");
  expect(await column(page, "mapping", "key")).toEqual([...first].sort());
  await expect(page.locator("[aria-sort]"), "one column only").toHaveCount(1);
  await sort(page, "mapping", "key", "Sorted by key, descending.");
  await sort(page, "mapping", "key", "Original order restored.");
  expect(await column(page, "mapping", "key")).toEqual(first);
  await expect(page.locator("[aria-sort]")).toHaveCount(0);
  // By mouse the whole head is pressed, with the letter of a topic too.
  await head(page, "mapping", "b").click({ position: { x: 3, y: 3 } });
  await expect(head(page, "mapping", "b")).toHaveAttribute("aria-sort", "ascending");
  await expect(head(page, "mapping", "b").getByRole("button", { name: "notifications" }).locator(".badge.b")).toBeVisible();
});

test("what else could be the key is sorted too, by what topic A has of it, and each row stays one to take", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:a=3&b=4&workload=orders&panel=load");
  const keys = await column(page, "load-choices", "key");
  await sort(page, "load-choices", "ratio", "Sorted by max ÷ mean, ascending.");
  const ratios = (await column(page, "load-choices", "ratio")).map((cell) => Number(/A ([\d.]+)/.exec(cell)[1]));
  expect(ratios).toEqual([...ratios].sort((one, other) => one - other));
  expect(ratios.length).toBe(keys.length);
  expect(new Set(ratios).size).toBeGreaterThan(3);
  await sort(page, "load-choices", "key", "Sorted by key, ascending.");
  expect((await column(page, "load-choices", "key"))[0]).toBe("customer");
  await page.getByRole("button", { name: "use: Key both topics by order", exact: true }).click();
  await expect(page.locator('[data-menu="topic-a"] .topic-producer')).toContainText("order");
  expect((await table(page, "load-choices")).find(({ key }) => key === "order").use).toBe("now");
  await expect(head(page, "load-choices", "key"), "the order holds").toHaveAttribute("aria-sort", "ascending");
  await axe(page);
});

test("numbers are sorted by what they are worth in the language, words stay last", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:lang=id&rows=a,1240;b,9;c,30.5;!null,3");
  await sort(page, "mapping", "weight", "Diurutkan menurut bobot, naik.");
  expect(await column(page, "mapping", "weight")).toEqual(["3", "9", "30,5", "1.240"]);
  for (const said of ["naik", "turun"]) {
    await sort(page, "mapping", "a", `Diurutkan menurut market-updates, ${said}.`);
    const places = await column(page, "mapping", "a");
    expect(places.at(-1)).toBe("acak");
    const numbers = places.slice(0, -1).map(Number);
    expect(numbers).toEqual([...numbers].sort((one, other) => (said === "naik" ? one - other : other - one)));
  }
  await go(page, "v1:lang=id&panel=alignment");
  await sort(page, "alignment-by-count", "chance", "Diurutkan menurut rata-rata acak, naik.");
  const chance = await column(page, "alignment-by-count", "chance");
  expect(chance.slice(0, 3)).toEqual(["7,7%", "9,1%", "12,5%"]);
  expect(chance.at(-1)).toBe("100%");
});

test("less than a tenth stands below a tenth, and keys with numbers are sorted by them", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=load&rows=k10,99000;k9,100;k2,20&a=3&b=3");
  await sort(page, "load", "share", "Sorted by share, ascending.");
  const shares = await column(page, "load", "share");
  const worth = (share) => (share.startsWith("<") ? 0.05 : share.startsWith(">") ? 99.95 : Number.parseFloat(share));
  expect(shares.some((share) => share.startsWith("<"))).toBe(true);
  expect(shares.map(worth)).toEqual(shares.map(worth).sort((one, other) => one - other));
  await panel(page, "mapping");
  await sort(page, "mapping", "key", "Sorted by key, ascending.");
  expect(await column(page, "mapping", "key")).toEqual(["k2", "k9", "k10"]);
});

test("the order holds while things change, and for rows that come later", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await sort(page, "mapping", "key", "Sorted by key, ascending.");
  const keys = Array.from({ length: 300 }, (_, at) => `user-${at + 1}`);
  // The lightest have the smallest numbers: the first rows that come are none of those that will stand first.
  await typeKeys(page, keys.map((key, at) => `${key},${at + 1}`).join("\n"));
  await field(page, "a").fill("6");
  await panel(page, "mapping");
  await expect(rows(page, "mapping")).toHaveCount(300);
  await expect.poll(() => column(page, "mapping", "key")).toEqual(keys);
  await field(page, "a").fill("7");
  await expect(head(page, "mapping", "key")).toHaveAttribute("aria-sort", "ascending");
  await expect(rows(page, "mapping")).toHaveCount(300);
  await expect.poll(() => column(page, "mapping", "key")).toEqual(keys);
  const places = await table(page, "mapping");
  await go(page, "v1:rows=user-3,1;user-20,2;user-1,3");
  await expect.poll(() => column(page, "mapping", "key")).toEqual(["user-1", "user-3", "user-20"]);
  expect(new Set(places.map((row) => row.a)).size, "and each row is still that of its key").toBe(7);
});

test("a row means the same key after sorting", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await sort(page, "mapping", "weight", "Sorted by weight, ascending.");
  const row = rows(page, "mapping").filter({ hasText: "TLKM" });
  const item = page.locator(".keylist li", { hasText: "TLKM" });
  await row.hover();
  await expect(item).toHaveAttribute("data-marked", "true");
  await row.click();
  await expect(sentence(page)).toContainText("TLKM goes to partition 5");
  await expect(row).toHaveAttribute("data-pinned", "true");
  await page.mouse.move(5, 5);
  // The mark goes with its row, and stands on no other.
  await sort(page, "mapping", "weight", "Sorted by weight, descending.");
  await expect(row).toHaveAttribute("data-pinned", "true");
  await expect(page.locator("tr[data-pinned]")).toHaveCount(1);
  await expect(page.locator("tr[data-marked]")).toHaveCount(1);
  // From row to row by keys, in the order that is seen.
  await rows(page, "mapping").first().focus();
  await page.keyboard.press("ArrowDown");
  await expect(rows(page, "mapping").nth(1)).toBeFocused();
  await expect(page.locator(".keylist li", { hasText: "BBRI" })).toHaveAttribute("data-marked", "true");
  await page.keyboard.press("Enter");
  await expect(sentence(page)).toContainText("BBRI goes to partition 0");
});

test("what cannot be sorted has no buttons", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:rows=a,1");
  await expect(head(page, "mapping", "key")).toHaveText("key");
  await expect(head(page, "mapping", "key").getByRole("button")).toHaveCount(0);
  await page.goto("/embed.html?static");
  await expect(page.locator("co-partition .frame")).toBeVisible();
  await page.getByRole("button", { name: "Statistics" }).click();
  await expect(head(page, "mapping", "weight")).toBeVisible();
  await expect(page.locator("table button")).toHaveCount(0);
});

test("axe finds nothing in what a person leaves behind: a sorted table, errors, the columns of a file", { tag: "@full" }, async ({ page }) => {
  test.slow();
  await open(page);
  await sort(page, "mapping", "weight", "Sorted by weight, ascending.");
  await typeKeys(page, "a,-1\nb,x y\n");
  await field(page, "a").fill("0");
  await expect(page.locator(".topic-bar .issue:visible")).toBeVisible();
  await axe(page);
  await page.locator('co-partition input[type="file"]').setInputFiles({ name: "orders.csv", mimeType: "text/csv", buffer: Buffer.from("order,region\n1,medan\n2,bali\n3\n") });
  await expect(page.locator(".inputwarnings .unread span")).toHaveCount(1);
  await axe(page, "co-partition");
  await field(page, "a").fill("6");
  await panel(page, "load");
  await axe(page, "co-partition");
  await page.setViewportSize({ width: 360, height: 740 });
  await axe(page);
});

// The four values of success criterion 1.4.12.
const SPACING = "* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important; } p { margin-bottom: 2em !important; }";

for (const width of [1280, 360]) {
  for (const lang of ["en", "id"]) {
    test(`text may be spaced: ${width} pixels, ${lang}`, { tag: "@full" }, async ({ page }) => {
      test.slow();
      await page.setViewportSize({ width, height: 800 });
      await open(page);
      await page.evaluate((css) => {
        const sheet = new CSSStyleSheet();
        sheet.replaceSync(css);
        for (const root of [document, document.querySelector("co-partition").shadowRoot]) root.adoptedStyleSheets.push(sheet);
      }, SPACING);
      expect(await sentence(page).evaluate((text) => getComputedStyle(text).letterSpacing), "the sheet is there").not.toBe("normal");
      for await (const { name } of views(page, `&lang=${lang}`)) {
        expect.soft(await collisions(page), name).toEqual([]);
        expect.soft(await sideways(page), name).toBe(0);
      }
    });
  }
}

test("at 400 % everything is reached, and nothing hides what has the focus", { tag: "@full" }, async ({ page }) => {
  test.slow();
  // 1280 by 1024 pixels, four times as large.
  await page.setViewportSize({ width: 320, height: 256 });
  await open(page);
  for (const [id, link] of Object.entries(VIEWS)) {
    await go(page, `v1:${link}`);
    expect(await sideways(page), id).toBe(0);
    for (const key of ["Tab", "Shift+Tab"]) {
      await page.locator('[role="tab"][aria-selected="true"]').focus();
      let last = "";
      for (let presses = 0; presses < 25; presses += 1) {
        await page.keyboard.press(key);
        const seen = await (await focused(page)).evaluate((element) => {
          if (element === document.body) return null;
          const { left, right, top, bottom, width, height } = element.getBoundingClientRect();
          const [x, y] = [(Math.max(left, 0) + Math.min(right, innerWidth)) / 2, (Math.max(top, 0) + Math.min(bottom, innerHeight)) / 2];
          // What lies there is the element, something in it, or what it stands in: never another that covers it.
          const places = [y, Math.min(bottom, innerHeight) - 3].map((down) => {
            let there = document.elementFromPoint(x, down);
            while (there?.shadowRoot?.elementFromPoint(x, down)) there = there.shadowRoot.elementFromPoint(x, down);
            return there;
          });
          const free = places.some((there) => there && (element.contains(there) || there.contains(element) || element.labels?.[0]?.contains(there)));
          return { name: `${element.localName} ${element.getAttribute("aria-label") ?? element.textContent.slice(0, 30)}`, free: free && width > 0 && height > 0 };
        });
        if (seen === null) break;
        expect.soft(seen.free, `${id}, ${key}: ${seen.name} after ${last}`).toBe(true);
        last = seen.name;
      }
    }
  }
});

test("in forced colours every mark and control stays visible", { tag: "@full" }, async ({ page }) => {
  await page.emulateMedia({ forcedColors: "active", colorScheme: "dark" });
  await open(page, "v1:theme=light&pin=UNVR");
  const colours = await page.evaluate(() => {
    const probe = document.body.appendChild(document.createElement("i"));
    const read = (name) => {
      probe.style.color = name;
      return getComputedStyle(probe).color;
    };
    const all = Object.fromEntries(["Canvas", "CanvasText", "Highlight"].map((name) => [name, read(name)]));
    probe.remove();
    return all;
  });
  const style = (locator, name, part) => locator.evaluate((element, [name, part]) => getComputedStyle(element, part)[name], [name, part]);
  const pinned = page.locator("tr[data-pinned]");
  expect(await style(pinned.locator("th"), "borderLeft")).toBe(`3px solid ${colours.Highlight}`);
  expect(await style(page.locator(".keylist [aria-selected='true']"), "borderLeft")).toBe(`3px solid ${colours.Highlight}`);
  const row = rows(page, "mapping").filter({ hasText: "TLKM" });
  await row.hover();
  await expect.poll(() => style(row, "outlineStyle")).toBe("dashed");
  expect(await style(page.locator(".keylist li[data-marked]"), "outlineStyle")).toBe("dashed");
  // The legend has the colours of the chart, which are the reader's.
  expect(await style(page.locator(".swatch.level path").last(), "fill")).toBe(colours.Highlight);
  expect(await style(page.locator(".swatch.crosses path").last(), "fill")).toBe(colours.CanvasText);
  expect(await style(page.locator(".verdict .fill"), "fill")).toBe(colours.CanvasText);
  expect(await style(page.locator(".verdict .mark").first(), "stroke")).toBe(colours.Canvas);
  for (const filled of [".topic-bar .badge.a", "thead .badge.a"]) {
    expect(await style(page.locator(filled).first(), "color"), filled).toBe(colours.Canvas);
    expect(await style(page.locator(filled).first(), "backgroundColor"), filled).toBe(colours.CanvasText);
  }
  await page.mouse.move(5, 5);
  await sort(page, "mapping", "weight", "Sorted by weight, ascending.");
  expect(await style(head(page, "mapping", "weight").locator("button"), "backgroundColor", "::after")).toBe(colours.CanvasText);
  expect(await style(head(page, "mapping", "weight"), "outlineStyle")).toBe("solid");
  for (const control of [".stepper", ".topic-producer", "button.csv", ".addform", '[data-menu="share"]', '[data-act="preview"]'])
    expect(await style(page.locator(control).first(), "borderTopWidth"), control).not.toBe("0px");
  await go(page, "v1:panel=trace&pin=BBCA");
  await settled(page);
  const box = page.locator(".box.own.at-partition").first();
  expect(await style(box, "color")).toBe(colours.Canvas);
  expect(await style(box, "backgroundColor")).toBe(colours.CanvasText);
});

for (const theme of ["light", "dark"]) {
  test(`printed, all is there and nothing can be pressed: ${theme}`, { tag: "@full" }, async ({ page }) => {
    test.slow();
    await open(page, `v1:theme=${theme}`, false);
    for (const [id, link] of Object.entries(VIEWS)) {
      await page.emulateMedia({ media: "screen" });
      await go(page, `v1:${link}&theme=${theme}`);
      const hasCommand = await page.locator("co-partition").evaluate((element) => element.report.verdict.fixes.length > 0);
      await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
      await page.emulateMedia({ media: "print" });
      for (const shown of [".sentence", ...(hasCommand ? [".fix :is(code, .how)"] : []), ".side .tablebox:not([hidden]) table", ".side .notes", ...(id === "producer" ? [] : [".legend .entries"])])
        await expect.soft(page.locator(shown).first(), `${id} ${shown}`).toBeVisible();
      if (!["trace", "producer"].includes(id)) await expect(page.locator("canvas:visible").first()).toBeVisible();
      // The buttons of the table heads and topics are printed as their labels.
      const left = await page.locator("button:visible:not(thead button, .topic-bar [data-menu]), [role='tab']:visible, .keylist:visible, textarea:visible, input[type='range']:visible, header button:visible").count();
      expect.soft(left, `${id}: controls`).toBe(0);
      const scrolls = await page.evaluate(() => {
        const root = document.querySelector("co-partition").shadowRoot;
        return [...root.querySelectorAll("*")]
          .filter((element) => element.checkVisibility() && element.localName !== "canvas" && !element.closest(".hidden, svg"))
          .filter((element) => getComputedStyle(element).overflowX !== "visible" || getComputedStyle(element).overflowY !== "visible")
          .map((element) => `${element.localName}.${element.className}`);
      });
      expect.soft([...new Set(scrolls)].filter((one) => !/^(input|select)\./.test(one)), `${id}: cut off or scrolled`).toEqual([]);
      expect(await page.locator(".frame").evaluate((frame) => getComputedStyle(frame).backgroundColor), "on white").toBe("rgb(255, 255, 255)");
      expect(await page.locator(".sentence strong").evaluate((text) => getComputedStyle(text).color), "in ink").toBe("rgb(20, 23, 26)");
    }
    const pages = (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g);
    expect(pages.length, "on a few pages").toBeLessThan(6);
  });
}

test("the first tab stop skips to the chart", async ({ page }) => {
  // Opening a table scrolls to it, which in some versions of Chromium moves the starting point of Tab.
  await open(page, "", false);
  const skip = page.getByRole("link", { name: "Skip to the chart" });
  const clipped = () => skip.evaluate((link) => getComputedStyle(link).clipPath);
  expect(await clipped()).not.toBe("none");
  await page.keyboard.press("Tab");
  await expect(skip).toBeFocused();
  expect(await clipped()).toBe("none");
  await page.keyboard.press("Enter");
  await expect(page.locator('canvas[data-chart="mapping"]')).toBeFocused();
  expect(new URL(page.url()).hash, "the scenario stays").toBe("");
  await disclose(page, "table");
  await page.keyboard.press("ArrowRight");
  await expect(page.locator("tr[data-marked]").first()).toBeVisible();
  // Trace is text: there the tab of the panel is next to it.
  await go(page, "v1:panel=trace&lang=id");
  await expect(page.locator('[data-side="trace"]')).toBeVisible();
  await page.getByRole("link", { name: "Langsung ke grafik" }).press("Enter");
  await expect(page.locator('[role="tab"][data-panel="trace"]')).toBeFocused();
});

test("the tab key reaches the chart in a few stops, and the skip link in one", async ({ page }) => {
  await open(page, "", false);
  const isOnChart = async () => (await focused(page)).evaluate((element) => element.matches("canvas"));
  for (const id of ["mapping", "alignment", "load", "consumers", "plan", "change", "redis"]) {
    await go(page, `v1:panel=${id}`);
    await page.locator("#skip").press("Enter");
    expect(await isOnChart(), id).toBe(true);
    await page.locator('[role="tab"][aria-selected="true"]').focus();
    let stops = 0;
    for (; stops < 14 && !(await isOnChart()); stops += 1) await page.keyboard.press("Tab");
    // Six of them are the topic bar's.
    expect(stops, id).toBeLessThanOrEqual(12);
  }
});

test("each chart is one tab stop, and its keys are as everywhere", { tag: "@full" }, async ({ page }) => {
  test.slow();
  await open(page, "", false);
  for (const id of ["mapping", "alignment", "load", "consumers", "change", "redis"]) {
    await go(page, `v1:panel=${id}`);
    await expect(page.locator("canvas[tabindex]:visible").first()).toBeVisible();
    for (const canvas of await page.locator("canvas[tabindex]:visible").all()) {
      const chart = await canvas.getAttribute("data-chart");
      await canvas.focus();
      // What is said of a mark, once it is said.
      const said = async (key) => {
        await live(page).evaluate((text) => { text.textContent = ""; });
        await page.keyboard.press(key);
        await expect(live(page), `${chart}: ${key}`).not.toHaveText("");
        return live(page).textContent();
      };
      const first = await said("Home");
      const second = await said("ArrowRight");
      expect(second, `${chart}: right`).not.toBe(first);
      expect(await said("ArrowLeft"), `${chart}: left`).toBe(first);
      const last = await said("End");
      expect(last, `${chart}: End`).not.toBe(first);
      const pictures = new Set();
      for (const key of ["End", "ArrowUp", "ArrowDown"]) {
        await page.keyboard.press(key);
        await settled(page);
        pictures.add(await canvas.evaluate((canvas) => canvas.toDataURL()));
      }
      // Counts stand in one row.
      if (chart !== "by-count") expect(pictures.size, `${chart}: up or down`).toBeGreaterThan(1);
      await expect(canvas, "the focus stays").toBeFocused();
      // An arrow key has already selected a partition.
      await page.keyboard.press("Escape");
      await settled(page);
      const before = await sentence(page).textContent();
      await page.keyboard.press("Enter");
      await expect(sentence(page), `${chart}: Enter`).not.toHaveText(before);
      await page.keyboard.press("Escape");
      // In Alignment, Enter sets the count instead of pinning it.
      if (chart !== "by-count") await expect(sentence(page), `${chart}: Escape`).toHaveText(before);
      // The page keys stay the page's.
      expect(await canvas.evaluate((canvas) => canvas.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true, cancelable: true, composed: true })))).toBe(true);
      await page.keyboard.press("Tab");
      expect(await (await focused(page)).evaluate((element) => element.dataset.chart ?? ""), `${chart} is one stop`).not.toBe(chart);
    }
  }
});

test("what has the focus has a ring around it", { tag: "@full" }, async ({ page }) => {
  test.slow();
  await open(page);
  for (const id of ["mapping", "load", "consumers", "redis"]) {
    await go(page, `v1:panel=${id}`);
    // The toolbar and the sidebar are the same for all.
    const whole = id === "mapping";
    await page.locator(whole ? "#skip" : `[role="tab"][data-panel="${id}"]`).focus();
    for (let presses = 0; presses < 70; presses += 1) {
      await page.keyboard.press("Tab");
      const ring = await (await focused(page)).evaluate((element) => {
        if (element === document.body) return null;
        const near = [element, element.parentElement, element.closest("th"), ...element.querySelectorAll("[data-active], li:first-of-type")].filter(Boolean);
        const ringed = near.some((one) => {
          const { outlineStyle, outlineWidth } = getComputedStyle(one);
          return outlineStyle !== "none" && parseFloat(outlineWidth) >= 2;
        });
        return { name: `${element.localName} ${element.className}`, ringed };
      });
      if (ring === null) break;
      expect.soft(ring.ringed, `${id}: ${ring.name}`).toBe(true);
    }
  }
});

for (const width of [320, 1280]) {
  test(`no text is under 12 pixels and no target under 24, at ${width}`, { tag: "@full" }, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width, height: 800 });
    await page.addInitScript(() => {
      window.labels = [];
      const { fillText } = CanvasRenderingContext2D.prototype;
      CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
        const scale = Math.hypot(this.getTransform().c, this.getTransform().d) / devicePixelRatio;
        window.labels.push([text, parseFloat(/([\d.]+)px/.exec(this.font)[1]) * scale]);
        return fillText.call(this, text, ...rest);
      };
    });
    await open(page, "", false);
    for await (const { name } of screens(page)) {
      const small = await page.evaluate(() => {
        const found = [];
        for (const top of [document.body, document.querySelector("co-partition").shadowRoot]) {
          for (const element of top.querySelectorAll("*")) {
            if (!element.checkVisibility({ visibilityProperty: true }) || element.closest(".hidden, svg")) continue;
            const size = parseFloat(getComputedStyle(element).fontSize);
            // None at all stands for words that are read aloud beside a sign.
            const text = [...element.childNodes].some((node) => node.nodeType === 3 && node.data.trim()) || ["input", "select", "textarea"].includes(element.localName);
            if (text && size > 0 && size < 12) found.push(`${element.localName}.${element.className}: ${size} px`);
            // A count in a sentence is as high as its line; the hand reaches it from four pixels around. A heading only takes the focus of a button that went.
            if (element.matches(".scrub, h2")) continue;
            if (!element.matches("button, input, select, textarea, summary, canvas, [role='option'], [tabindex]")) continue;
            // A head is pressed as a whole, and a checkbox or radio button with its label.
            const { width, height } = (element.closest('th, label:has([type="checkbox"], [type="radio"])') ?? element).getBoundingClientRect();
            if (width < 24 || height < 24) found.push(`${element.localName}.${element.className}: ${width} × ${height}`);
          }
        }
        return found;
      });
      expect.soft(small, name).toEqual([]);
    }
    const labels = await page.evaluate(() => window.labels);
    expect(labels.length, "labels were painted").toBeGreaterThan(100);
    expect(labels.filter(([, size]) => size < 11.99)).toEqual([]);
  });
}

test("a long table stays a table, for the keyboard as well, though only what is seen of it is laid out", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, `v1:rows=${Array.from({ length: 1500 }, (_, at) => `key-${at}`).join(";")}`);
  const mapping = page.locator('[data-table="mapping"]');
  await expect(mapping.getByRole("row")).toHaveCount(1001);
  const rows = mapping.locator("tbody tr");
  await expect(rows.last().getByRole("rowheader")).toHaveText("key-999");
  await expect(rows.last().getByRole("cell")).toHaveCount(4);
  // Every cell stands under its head.
  const lefts = (of) => mapping.locator(of).evaluateAll((cells) => cells.map((cell) => Math.round(cell.getBoundingClientRect().right)));
  const heads = await lefts("thead tr:last-child th");
  expect(await lefts("tbody:first-of-type tr:first-child > *")).toEqual(heads);
  await rows.first().focus();
  await page.keyboard.press("End");
  const last = rows.last();
  await expect(last).toBeFocused();
  await expect(last).toBeInViewport();
  // To pin it works everything out anew: the rows below the first are filled again once the hand rests, and it keeps the focus.
  await page.keyboard.press("Enter");
  await settled(page);
  await expect(mapping.locator("[data-waits]")).toHaveCount(0);
  await expect(rows).toHaveCount(1000);
  await expect(last).toHaveAttribute("data-pinned", "true");
  await expect(last).toBeFocused();
  // What a change has not reached yet is not told, and no row of it is left standing when it has.
  await go(page, "v1:rows=a;b");
  await expect(rows).toHaveCount(2);
  await expect(mapping.locator("tbody")).toHaveCount(1);
});
