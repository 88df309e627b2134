// The Examples menu: choosing each example, and its accessibility. Native tests hold their numbers and sentences.

import { readFileSync } from "node:fs";

import { choices } from "../engine.mjs";
import { article, drawn } from "./article.mjs";
import { expect, go, menu, open, preset, settled, test, violations, withLongerNames } from "./support.mjs";

const WORDS = JSON.parse(readFileSync(new URL("../../www/pkg/en.json", import.meta.url), "utf8"));

test("every example is chosen by keyboard alone, and shows its name, question and sentence", { tag: "@full" }, async ({ page }) => {
  test.slow();
  await open(page, "", false);
  const [button, focused] = [page.locator('[data-menu="examples"]'), page.locator("[data-preset]:focus")];
  const seen = [];
  await button.focus();
  const UNFOLDED = 10;
  for (const index of choices().presets.keys()) {
    // After the lessons and the essay, each list is one tab stop, entered at the current example.
    const toFolded = index === UNFOLDED ? ["Tab", "Enter", "Tab"] : ["Tab", "Tab"];
    for (const key of ["Enter", "Tab", "Tab", "Tab", ...(index < UNFOLDED ? [] : toFolded)]) await page.keyboard.press(key);
    if (index !== UNFOLDED) await expect(focused).toHaveAttribute("aria-current", "true");
    await page.keyboard.press([0, UNFOLDED].includes(index) ? "Home" : "ArrowDown");
    const id = await focused.getAttribute("data-preset");
    seen.push(id);
    await page.keyboard.press(seen.length % 2 ? "Enter" : "Space");
    await expect(page.locator(".origin .tag"), id).toHaveText(`Example: ${WORDS[`presets.${id}`]}`);
    await expect(page.locator(".origin .asks"), id).toHaveText(WORDS[`question.${id}`]);
    await expect(button, id).toBeFocused();
    const [shown, sentence, answer] = await page.locator("co-partition").evaluate(({ shadowRoot, sentence, report }) => {
      const parts = shadowRoot.querySelectorAll(".says > strong, .says > span > :last-child, .assumed:not([hidden])");
      return [[...parts].map(({ textContent }) => textContent).filter(Boolean).join(" ").trim(), sentence, report.answer.id];
    });
    expect(shown, id).toMatch(withLongerNames(sentence));
    await expect(page.locator("[data-verdict]"), id).toHaveAttribute("data-verdict", answer);
  }
  expect(seen.sort()).toEqual(choices().presets.map(({ id }) => id).sort());
  for (const key of ["Enter", "Tab"]) await page.keyboard.press(key);
  await expect(page.locator('[data-act="lessons"]')).toBeFocused();
});

test("on a phone, an example far down the menu opens with its answer in view", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 780 });
  await open(page, "", false);
  for (const id of ["hot-region", "confluent-kafka-dotnet-1729"]) {
    await preset(page, id);
    await expect(page.locator(".origin .tag")).toContainText(WORDS[`presets.${id}`]);
    await expect(page.locator(".examples-menu")).toBeHidden();
    expect(await page.evaluate(() => scrollY)).toBe(0);
    await expect(page.locator(".says")).toBeInViewport({ ratio: 1 });
  }
});

test("an article keeps its place when a preset of its figure is chosen", { tag: "@full" }, async ({ page }) => {
  await article(page, { figure: '<co-partition controls="all"></co-partition>', before: 6 });
  await drawn(page.locator("co-partition"));
  await page.locator("co-partition").evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 150));
  const button = (await menu(page, "examples")).locator('[data-preset="aligned"]');
  const before = await page.evaluate(() => scrollY);
  expect(before).toBeGreaterThan(0);
  await button.click();
  await expect(page.locator(".origin .tag")).toHaveText("Example: Co-partitioned");
  await settled(page);
  // It may be a little higher or lower by then, and what is read stays where it is.
  expect(Math.abs((await page.evaluate(() => scrollY)) - before)).toBeLessThan(100);
});

// The language changes the names and the theme the colours, so two of the four combinations cover both.
for (const [lang, theme] of [["en", "light"], ["id", "dark"]]) {
  test(`axe finds nothing on any preset: ${lang}, ${theme}`, { tag: "@full" }, async ({ page }) => {
    // A minute alone, some on a busy machine.
    test.setTimeout(900_000);
    await open(page, `v1:lang=${lang}&theme=${theme}`);
    const found = [];
    for (const { id, link } of choices().presets) {
      await go(page, `${link}&lang=${lang}&theme=${theme}`);
      await expect(page.locator(".origin .asks"), id).not.toBeEmpty();
      found.push(...(await violations(page)).map((violation) => `${id}: ${violation}`));
    }
    expect(found).toEqual([]);
  });
}
