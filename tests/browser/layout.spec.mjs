// How calm the page is, and how it fits each screen: with scrollbars that take room, with long keys, and while dragging.

import config from "../../playwright.config.mjs";
import { choices } from "../engine.mjs";
import { article, drawn } from "./article.mjs";
import { VIEWS, collisions, screens, views } from "./screens.mjs";
import { act, disclose, expect, go, menu, open, panel, preset, settled, sideways, test } from "./support.mjs";

// A browser without a window hides its scrollbars unless it is told not to.
test.use({ launchOptions: { ...config.use.launchOptions, ignoreDefaultArgs: ["--hide-scrollbars"] } });

const UUID = "d290f1ee-6c54-4b01-90e6-d701748f0851";
const LONG = "W".repeat(400);

/** What is cut off in the tables, and what scrolls sideways though it should not. */
const narrow = (page) => page.evaluate(() => {
  const root = document.querySelector("co-partition").shadowRoot;
  return [...root.querySelectorAll(".view, .sheet-body, .side, .tablebox, .side :is(th, td)")]
    .filter((element) => element.checkVisibility() && element.clientWidth > 0 && element.scrollWidth > element.clientWidth)
    .map((element) => `${element.className} ${element.textContent.slice(0, 30)}: ${element.scrollWidth} in ${element.clientWidth}`);
});

async function figure(page) {
  await article(page, { figure: "<co-partition></co-partition>", before: 0 });
  await drawn(page.locator("co-partition"));
}

const CONTROLS = "a[href], button, input, select, textarea, summary, [role='spinbutton']";

test("the first screen has at most 34 controls and 160 words outside the chart", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  for (const lang of ["en", "id"]) {
    await open(page, `v1:lang=${lang}`, false);
    await settled(page);
    const { controls, words, withNumbers } = await page.evaluate((selector) => {
      const roots = [document.body, document.querySelector("co-partition").shadowRoot];
      const isSeen = (element) => element.checkVisibility({ visibilityProperty: true }) && !element.closest(".hidden, .skip");
      const elements = roots.flatMap((root) => [...root.querySelectorAll("*")]).filter(isSeen);
      const textsOf = (element) => element.matches("[type='text'], textarea") ? [element.value || element.placeholder]
        : [...element.childNodes].flatMap((node) => (node instanceof Text ? node.data : []));
      const count = (elements, pattern) => elements.flatMap(textsOf).join(" ").split(/\s+/).filter((word) => pattern.test(word));
      return {
        controls: elements.filter((element) => element.matches(selector)).map((control) => control.ariaLabel ?? control.textContent),
        // Words are counted twice: with the keys' names, and with numbers but without the keys' rows.
        words: count(elements, /\p{L}/u),
        withNumbers: count(elements.filter((element) => !element.closest(".keylist")), /[\p{L}\d]/u),
      };
    }, CONTROLS);
    expect(controls.length, controls.join(", ")).toBeLessThanOrEqual(34);
    for (const counted of [words, withNumbers]) expect(counted.length, counted.join(" ")).toBeLessThanOrEqual(160);
    expect(words).toContain("BBCA");
  }
});

for (const [what, links] of [
  ["view", Object.values(VIEWS).map((fields) => `v1:${fields}`)],
  ["example", choices().presets.map(({ link }) => link)],
])
  test(`at 1280 by 720 each ${what} has at most one row of controls below the topic bar, and its chart is high enough and seen whole`, { tag: "@full" }, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width: 1280, height: 720 });
    await open(page, "", false);
    for (const link of links.flatMap((link) => [`${link}&lang=en`, `${link}&lang=id`])) {
      await go(page, link);
      const { name, rows, charts, fold } = await page.locator(".view").evaluate((view, selector) => {
        const boxes = (selector) => [...view.querySelectorAll(selector)].filter((one) => one.checkVisibility()).map((one) => one.getBoundingClientRect().toJSON());
        const controls = boxes(`.controls :is(${selector})`).sort((one, other) => one.top - other.top);
        return {
          name: view.closest(".frame").dataset.panel,
          rows: controls.filter(({ top }, index) => index === 0 || top >= controls[index - 1].bottom).length,
          charts: boxes("canvas:not(.companion *)"),
          fold: view.getBoundingClientRect().bottom,
        };
      }, CONTROLS);
      // Lag's rates have a further row, of 32 px.
      const rates = name === "lag" ? 1 : 0;
      expect.soft(rows, `rows of controls: ${link}`).toBeLessThanOrEqual(1 + rates);
      const hasCards = link.includes("load.columns=all");
      // Trace shows a diagram in HTML.
      expect.soft(charts.length, link).toBe(name === "trace" ? 0 : hasCards ? 3 : name === "alignment" ? 2 : 1);
      // Above a view's own controls, the topic bar takes its 58 px from the chart. A diagnosis also has its next step open.
      // Redis is only as high as its rows, Producer has its ranking, and a card has its own text.
      const least = link.includes("observed=") ? 180 : ["records", "redis", "producer"].includes(name) || hasCards ? 252 : rows > 0 ? 340 - 58 : 320;
      for (const [index, { height, bottom }] of charts.entries()) {
        // The matrix shares its room with the matches by count.
        expect.soft(height, `height: ${link}`).toBeGreaterThanOrEqual(name === "alignment" ? [200, 90][index] : least - 32 * rates);
        expect.soft(bottom, `bottom: ${link}`).toBeLessThanOrEqual(fold);
      }
      expect.soft(await page.evaluate(() => document.documentElement.scrollHeight), link).toBe(720);
    }
  });

for (const [width, height] of [[320, 640], [390, 844], [768, 1024], [1024, 768], [1920, 1080]])
  for (const lang of ["en", "id"])
    test(`nothing scrolls sideways or overlaps at ${width} px: ${lang}`, { tag: width === 320 && lang === "en" ? [] : "@full" }, async ({ page }) => {
      test.slow();
      await page.setViewportSize({ width, height });
      await open(page, "", false);
      // Indonesian has the longer words.
      const shown = lang === "id" && width !== 1024 ? screens : views;
      for await (const { name, part } of shown(page, `&lang=${lang}`)) {
        const outside = await page.locator(".frame, .view, .stage, .sheet-body, .menu:popover-open").evaluateAll((parts) =>
          parts.filter((part) => {
            const { left, right } = part.getBoundingClientRect();
            return part.scrollWidth > part.clientWidth || left < 0 || right > innerWidth + 0.5;
          }).map((part) => part.className));
        expect.soft([...outside, ...(await collisions(page, part))], name).toEqual([]);
        expect.soft(await sideways(page), name).toBe(0);
      }
    });

for (const width of [1280, 1920])
  test(`beside scrollbars keys stand whole and nothing scrolls sideways, ${width} px`, { tag: "@full" }, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    await open(page);
    expect(await page.locator(".view").evaluate((view) => view.offsetWidth - view.clientWidth), "a scrollbar takes room").toBeGreaterThan(8);
    for (const link of ["", `rows=${UUID},3;customer-17,2;jakarta;BBCA,24&`, "lang=id&"])
      for (const [view, fields] of Object.entries(VIEWS)) {
        await go(page, `v1:${link}${fields}`);
        expect.soft(await narrow(page), `${link}${view}`).toEqual([]);
      }
  });

test("a key of 400 letters does not widen the page at 400 %", { tag: "@full" }, async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 256 });
  await open(page);
  for (const panel of ["mapping", "producer", "alignment", "load", "consumers", "plan", "change", "trace", "redis"]) {
    await go(page, `v1:rows=${LONG},5;b,2&pin=${LONG}&panel=${panel}`);
    await page.locator("co-partition details").evaluateAll((folds) => folds.forEach((fold) => { fold.open = true; }));
    expect.soft(await sideways(page), panel).toBe(0);
  }
});

test("what is dragged is a number, not the text around it", { tag: "@full" }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, "", false);
  for (const held of [".keylist .bar", ".railend", ".scrub"]) {
    // Only figures have these two.
    if (held === ".railend") await figure(page);
    const { x, y, width, height } = await page.locator(held).first().boundingBox();
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + 60, y + 40, { steps: 5 });
    expect(await page.evaluate(() => getSelection().toString())).toBe("");
    await page.mouse.up();
  }
  // Text that is not held can be selected, with the numbers in it.
  await page.mouse.move(5, 5);
  const { x, y, width, height } = await page.locator(".says").boundingBox();
  await page.mouse.move(x + 1, y + 8);
  await page.mouse.down();
  await page.mouse.move(x + width - 1, y + height - 4, { steps: 3 });
  await page.mouse.up();
  expect(await page.evaluate(() => getSelection().toString())).toContain("partitions; notifications has");
});

test("in a figure the end of a rail is dragged to another count, by mouse and by finger", async ({ browser }) => {
  const context = await browser.newContext({ viewport: { width: 700, height: 660 }, hasTouch: true });
  const page = await context.newPage();
  await figure(page);
  await page.evaluate(() => scrollTo(0, 200));
  const counts = () => page.evaluate(() => ["a", "b"].map((topic) => document.querySelector("co-partition").report.settings[topic].partitions));
  const middle = async (side) => {
    const { x, y, width, height } = await page.locator(`[data-rail="${side}"]`).boundingBox();
    return { x: x + width / 2, y: y + height / 2 };
  };
  // Both rails begin at the same height: so far apart are their ends for two partitions more.
  const [a, b] = [await middle("a"), await middle("b")];
  await page.mouse.move(a.x, a.y);
  await page.mouse.down();
  await page.mouse.move(a.x, b.y, { steps: 3 });
  await page.mouse.up();
  await settled(page);
  expect(await counts()).toEqual([8, 8]);
  const end = await middle("b");
  expect((await middle("a")).y).toBe(end.y);
  const finger = await context.newCDPSession(page);
  const touch = (type, ...touchPoints) => finger.send("Input.dispatchTouchEvent", { type, touchPoints });
  await touch("touchStart", end);
  await touch("touchMove", { x: end.x, y: end.y + a.y - b.y });
  await touch("touchEnd");
  await settled(page);
  expect(await counts()).toEqual([8, 6]);
  expect((await middle("a")).y, "and the chart stays").toBe(end.y);
  await context.close();
});

test("on a phone the fix stays in sight and follows the chart, and the settings show whole words", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await open(page, "", false);
  const edges = async (selector) => page.locator(selector).evaluate((part) => part.getBoundingClientRect().toJSON());
  expect((await edges(".fix")).bottom).toBeCloseTo(640, 0);
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  expect((await edges(".under-chart")).bottom).toBeLessThanOrEqual((await edges(".fix")).top);
  const spare = await (await menu(page, "topic-a")).locator("select:visible").evaluateAll((selects) => selects.map((select) => {
    const context = new OffscreenCanvas(1, 1).getContext("2d");
    const { font, paddingLeft, paddingRight } = getComputedStyle(select);
    context.font = font;
    return select.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight) - context.measureText(select.selectedOptions[0].text).width;
  }));
  expect(spare.map((pixels) => pixels >= -0.5)).toEqual([true, true]);
});

test("on a phone the table that is asked for comes into view", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, "", false);
  await act(page, "details").click();
  await act(page, "table").click();
  await expect(page.locator('[data-table="mapping"] caption')).toBeInViewport();
});

test("the steps of Trace keep their values in their boxes", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, "v1:panel=trace", false);
  const over = await page.locator(".steps .box").evaluateAll((boxes) => boxes.map((box) => box.scrollWidth - box.clientWidth));
  expect(over).toEqual(Array(10).fill(0));
});

test("another panel and another preset start at their top", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  // With a table they are longer than the screen.
  await open(page, "v1:panel=trace");
  const scrolled = (by) => page.locator(".view").evaluate((view, by) => { view.scrollTop += by; return view.scrollTop; }, by);
  for (const leave of [() => panel(page, "load"), () => preset(page, "hot-region")]) {
    expect(await scrolled(200)).toBeGreaterThan(100);
    await leave();
    await settled(page);
    expect(await scrolled(0), String(leave)).toBe(0);
  }
  // What to look at next is far below on a phone.
  await page.setViewportSize({ width: 390, height: 600 });
  await go(page, "v1:a=8");
  await page.locator('.fix [value="load"]').click();
  await expect(page.locator('[role="tab"][data-panel="load"]')).toBeFocused();
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);
});

test("on paper no rule depends on the room of the screen", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, "", false);
  await disclose(page, "table");
  await page.emulateMedia({ media: "print" });
  for (const shown of [".topic-bar .badge", ".side table"]) await expect(page.locator(shown).first(), shown).toBeVisible();
  await expect(page.locator(".sentence strong")).toHaveCSS("font-size", "22px");
});
