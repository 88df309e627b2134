// What the panels look like with scrollbars that take room, with long keys, and to a hand that drags.

import config from "../../playwright.config.mjs";
import { choices } from "../engine.mjs";
import { expect, go, open, settled, sideways, test } from "./support.mjs";

// A browser without a window hides its scrollbars unless it is told not to.
test.use({ launchOptions: { ...config.use.launchOptions, ignoreDefaultArgs: ["--hide-scrollbars"] } });

const PANELS = ["mapping", "producer", "alignment", "load", "consumers", "change", "trace", "redis"];
const UUID = "d290f1ee-6c54-4b01-90e6-d701748f0851";
const LONG = "W".repeat(400);

/** What is cut off in the tables, and what scrolls sideways though it should not. */
const narrow = (page) => page.evaluate(() => {
  const root = document.querySelector("co-partition").shadowRoot;
  return [...root.querySelectorAll(".figure, .keys, .side, .tablebox, .side :is(th, td)")]
    .filter((element) => element.checkVisibility() && element.clientWidth > 0 && element.scrollWidth > element.clientWidth)
    .map((element) => `${element.className} ${element.textContent.slice(0, 30)}: ${element.scrollWidth} in ${element.clientWidth}`);
});

test("scrollbars are shown, as they are on many desks", async ({ page }) => {
  await open(page);
  const side = page.locator(".side");
  expect(await side.evaluate((side) => side.offsetWidth - side.clientWidth)).toBeGreaterThan(8);
});

for (const width of [1280, 1920])
  test(`beside scrollbars keys stand whole and nothing scrolls sideways, ${width} px`, { tag: width === 1280 ? [] : "@full" }, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    await open(page);
    for (const link of ["", `rows=${UUID},3;customer-17,2;jakarta;BBCA,24&`, "lang=id&"])
      for (const panel of PANELS) {
        await go(page, `v1:${link}panel=${panel}`);
        await settled(page);
        expect.soft(await narrow(page), `${link}${panel}`).toEqual([]);
      }
  });

test("a key of 400 letters does not widen the page at 400 %", async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 256 });
  await open(page);
  for (const panel of PANELS) {
    await go(page, `v1:rows=${LONG},5;b,2&pin=${LONG}&panel=${panel}`);
    await settled(page);
    await page.locator("co-partition details").evaluateAll((folds) => folds.forEach((fold) => { fold.open = true; }));
    expect.soft(await sideways(page), panel).toBe(0);
  }
});

test("what is dragged is a number, not the text around it", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page);
  for (const held of [page.locator(".scrub").first(), page.locator(".keylist .bar").first(), page.locator(".railend").first()]) {
    const { x, y, width, height } = await held.boundingBox();
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + 60, y + 40, { steps: 5 });
    expect(await page.evaluate(() => getSelection().toString())).toBe("");
    await page.mouse.up();
  }
  // Text that is not held can be selected, with the numbers in it.
  await page.mouse.move(5, 5);
  await page.locator(".says").click({ clickCount: 3, position: { x: 240, y: 36 } });
  expect(await page.evaluate(() => getSelection().toString())).toContain("partitions; notifications has");
});

test("the end of a rail is dragged to another count, by mouse and by finger", async ({ browser }) => {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true });
  const page = await context.newPage();
  await open(page, "", false);
  await page.evaluate(() => scrollTo(0, 300));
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

test("on a phone the fix stays at the foot until its line is reached, and the settings show whole words", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, "", false);
  const [head, line] = [page.locator(".fix header"), page.locator(".fix div.line")];
  const { y, height } = await head.boundingBox();
  expect(y + height).toBeCloseTo(740, 0);
  await page.locator(".listhead").scrollIntoViewIfNeeded();
  await expect(line).toBeInViewport({ ratio: 1 });
  for (const select of await page.locator(".topic select").all())
    expect(await select.evaluate((select) => {
      const context = new OffscreenCanvas(1, 1).getContext("2d");
      const { font, paddingLeft, paddingRight } = getComputedStyle(select);
      context.font = font;
      return select.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight) - context.measureText(select.selectedOptions[0].text).width;
    })).toBeGreaterThanOrEqual(-0.5);
});

test("on a phone the table that is asked for comes into view", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, "", false);
  await page.locator(".tablebutton").click();
  await expect(page.locator('[data-table="mapping"] caption')).toBeInViewport();
});

for (const [what, tag, links] of [
  ["panel", [], PANELS.map((id) => `v1:panel=${id}`)],
  // BullMQ's command alone has four lines, and its answer six.
  ["preset", "@full", choices().presets.filter(({ id }) => id !== "bullmq-906").map(({ link }) => link)],
])
  test(`on a screen of 1280 by 720 each ${what} is seen whole, in both languages`, { tag }, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await open(page, "", false);
    for (const link of links.flatMap((link) => [`${link}&lang=en`, `${link}&lang=id`])) {
      await go(page, link);
      const bottoms = await page.locator(".figure > *, .charts > *").evaluateAll((parts) => parts.map((part) => part.getBoundingClientRect().bottom));
      expect.soft(Math.max(...bottoms), link).toBeCloseTo(720, 0);
    }
  });

test("beside an open table the steps of Trace keep their values in their boxes", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, "v1:panel=trace");
  const over = await page.locator(".steps .box").evaluateAll((boxes) => boxes.map((box) => box.scrollWidth - box.clientWidth));
  expect(over).toEqual(Array(10).fill(0));
});

test("another panel and another preset start at their top", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  // Beside a table they are longer than the screen.
  await open(page, "v1:panel=trace");
  const figure = page.locator(".figure");
  const scrolled = (by) => figure.evaluate((figure, by) => { figure.scrollTop += by; return figure.scrollTop; }, by);
  for (const pressed of ['[role="tab"][data-panel="load"]', '[data-preset="hot-region"]']) {
    expect(await scrolled(200)).toBeGreaterThan(100);
    await page.locator(pressed).click();
    await settled(page);
    expect(await scrolled(0), pressed).toBe(0);
  }
  // What to look at next stands far below on a phone.
  await page.setViewportSize({ width: 390, height: 600 });
  await go(page, "v1:a=8");
  await page.locator(".next button").click();
  await expect(page.locator('[role="tab"][data-panel="load"]')).toBeFocused();
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test("the bar has room for the name of what is shown", async ({ page }) => {
  await open(page, "v1:panel=mapping");
  for (const width of [700, 900, 1024, 1219, 1220, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    const [has, needs] = await page.locator("#name").evaluate((name) => [name.clientWidth, name.scrollWidth]);
    expect(has, `${width} px`).toBeGreaterThanOrEqual(Math.max(needs, 70));
  }
});

test("on paper no rule depends on the room of the screen", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, "", false);
  await page.emulateMedia({ media: "print" });
  for (const shown of [".topic .badge", ".side table"]) await expect(page.locator(shown).first(), shown).toBeVisible();
  const [lamp, sentence] = await Promise.all([".lamp", ".answer .sentence"].map((part) => page.locator(part).boundingBox()));
  expect(lamp.width).toBe(56);
  expect(sentence.x).toBe(lamp.x + lamp.width + 20);
});
