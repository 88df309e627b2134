// Every preset, as a person goes through the list: what it shows, the numbers that are known of it, and its accessibility.

import { readFileSync } from "node:fs";

import { choices } from "../engine.mjs";
import { article, drawn } from "./article.mjs";
import { expect, go, open, settled, test, verdict, violations } from "./support.mjs";

const WORDS = Object.fromEntries(["en", "id"].map((lang) => [lang, JSON.parse(readFileSync(new URL(`../../www/pkg/${lang}.json`, import.meta.url), "utf8"))]));

/** What is known of a preset: from the clients, from the reports of their users, and from the product's own list. */
const KNOWN = {
  "six-against-eight": (report) => [
    [places(report, "BBCA BBRI TLKM BMRI ASII GOTO ANTM UNVR ICBP INDF"), "0,2 0,6 5,1 0,6 2,0 2,0 1,7 3,3 2,6 4,2"],
    [together(report), "1 of 10"], [report.alignment.shareWeight, 0.04], [report.alignment.chance, 0.25], [loads(report, "a"), "54 6 19 4 3 14"], [loads(report, "b"), "16 14 27 4 0 0 33 6"],
  ],
  aligned: (report) => [[together(report), "10 of 10"], [report.alignment.shareWeight, 1]],
  "wrong-client": (report) => [[together(report), "0 of 10"]],
  "lucky-jakarta": (report) => [[together(report), "2 of 5"], [report.alignment.shareWeight, 0.77], [places(report, "jakarta bandung surabaya medan makassar"), "1,1 0,6 3,5 2,2 3,7"]],
  "hot-region": (report) => [[loads(report, "a"), "23 70 7"], [places(report, "jakarta bandung surabaya medan makassar"), "1,1 0,0 0,0 2,2 0,0"], [report.load.a.maxOverMean, 2.1]],
  salting: (report) => [[report.load.a.maxOverMean, 2.88], [report.load.b.maxOverMean, 2.88], [together(report), "8 of 8"]],
  // Partition 1 gets near 84 of 120 orders by region.
  "shop-orders": (report) => [[Math.abs(report.load.a.rows[1].weight - 84) <= 8, true], [report.load.a.rows[1].expected, 84]],
  "round-robin-trap": (report) => [
    [`${report.consumers.keysTogether} of ${report.consumers.keys}`, "0 of 10"], [report.consumers.members, 4],
    [kept(report, "roundrobin"), "1 1 1 0 0 1 0 0 0 0 0 0"], [kept(report, "range"), "1 1 1 1 1 1 1 1 1 1 1 1"],
  ],
  "too-many-consumers": (report) => [[report.consumers.idle, 3], [`${report.consumers.keysTogether} of ${report.consumers.keys}`, "10 of 10"]],
  "new-group-protocol": (report) => [[report.consumers.keysTogether, 0], [together(report), "10 of 10"]],
  // Half of the hash values stay where a count is doubled, and what moves goes to the old number plus the old count.
  "more-partitions": ({ change }) => [[change.held.alignment.chance, 0.5], [change.held.keys.rows.every(({ a, b }) => b === a || b === a + 6), true]],
  crossslot: (report) => [[slots(report, "BBCA"), "9301 7647 / 12355 12355"], [pairs(report), "0, tagged 10 of 10"], [report.redis.rows.every(({ keys: [a, b] }) => (a.slot ^ b.slot) === 14730), true]],
  "same-node": (report) => [[pairs(report), "0, tagged 4 of 4"], [report.redis.sameMasterOnly, 4]],
  "region-tags": (report) => [[report.redis.masters.map(({ share }) => Math.round(share * 100)).join(" "), "85 0 15"], [report.redis.together, 5]],
  "kafkajs-357": (report) => [[places(report, "100:48069"), "9,6"]],
  "kafkajs-1154": (report) => [[places(report, "TT0124"), "10,9"]],
  "confluent-kafka-python-1481": (report) => [[report.keys.rows.map(({ a, b }) => `${a},${b}`).join(" "), "40,36"]],
  "node-rdkafka-616": (report) => [[report.keys.rows.map(({ a, b }) => `${a},${b}`).join(" "), "4,9 5,6"]],
  "node-rdkafka-817": (report) => [[report.keys.rows[0].a, 26]],
  "fluent-plugin-kafka-397": (report) => [[places(report, "mk-123456"), "5,3"]],
  "sarama-1213": (report) => [[report.keys.rows.map(({ a }) => a).join(" "), "5 0 7 8 4 5"], [report.keys.rows.at(-1).b, 8]],
  "confluent-kafka-dotnet-1729": (report) => [[report.keys.rows.map(({ a, b }) => `${a},${b}`).join(" "), "13,12"]],
  "bullmq-906": (report) => [[report.redis.command.rows[0].slots.join(" "), "3563 9714 13341 8611 15749 5033 1850"], [report.redis.together, 0]],
};
const places = ({ keys }, names) => names.split(" ").map((name) => keys.rows.find(({ key }) => key === name)).map(({ a, b }) => `${a},${b}`).join(" ");
const together = ({ alignment }) => `${alignment.keysTogether} of ${alignment.keys}`;
const loads = ({ load }, topic) => load[topic].rows.map(({ weight }) => weight).join(" ");
const kept = ({ consumers }, id) => consumers.strip.find(({ assignor }) => assignor === id).keys.join(" ");
const slots = ({ redis }, name) => {
  const { keys, otherSlots } = redis.rows.find(({ key }) => key === name);
  return `${keys.map(({ slot }) => slot).join(" ")} / ${otherSlots.join(" ")}`;
};
const pairs = ({ redis }) => `${redis.togetherPlain}, tagged ${redis.togetherTagged} of ${redis.pairs}`;

/** The preset whose button has the focus, or the button that shows all of them. */
const focused = (page) => page.evaluate(() => {
  const button = document.activeElement?.shadowRoot?.activeElement;
  return button?.matches(".allpresets") ? "all" : (button?.dataset.preset ?? "");
});
/** Outcome and reason as they stand, without the counts between them. */
const told = (page) => page.locator(".says").evaluate((says) => [says.querySelector("strong"), says.lastElementChild.lastElementChild].map((part) => part.textContent.replace(/\s+/g, " ").trim()).join(" ").trim());

for (const lang of ["en", "id"]) {
  test(`every preset by keyboard alone, with its question, sentence and numbers: ${lang}`, { tag: "@full" }, async ({ page }) => {
    test.slow();
    await open(page, `v1:lang=${lang}`, false);
    for (let presses = 0; (await focused(page)) !== "all"; presses += 1) {
      expect(presses, "the presets are reached by Tab").toBeLessThan(100);
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Home");
    const seen = [];
    for (let id = await focused(page); id !== seen.at(-1); id = await focused(page)) {
      seen.push(id);
      const name = `${id}, ${lang}`;
      await page.keyboard.press(seen.length % 2 ? "Enter" : "Space");
      await expect(page.locator(`[data-preset="${id}"]`), name).toHaveAttribute("aria-current", "true");
      expect(await focused(page), `the focus stays: ${name}`).toBe(id);
      // Its preset is current once the report is; rows of long lists come when the hand rests.
      if (KNOWN[id]?.toString().includes("kept(")) await expect.poll(() => page.evaluate(() => document.querySelector("co-partition").report.consumers.strip.length)).toBeGreaterThan(0);
      const { report, sentence } = await page.evaluate(() => {
        const { report, sentence } = document.querySelector("co-partition");
        return { report, sentence };
      });
      expect(report.settings.lang, name).toBe(lang);
      expect(await told(page), name).toBe(sentence.replace(/\s+/g, " "));
      await expect(verdict(page), name).toHaveAttribute("data-verdict", report.answer.id);
      for (const [is, right] of KNOWN[id]?.(report) ?? []) {
        if (typeof right === "number") expect.soft(is, name).toBeCloseTo(right, 6);
        else expect.soft(is, name).toBe(right);
      }
      const question = WORDS[lang][`question.${id}`];
      await expect(page.locator(".question"), name).toHaveText(question);
      await expect(page.locator("#name"), name).toHaveText(WORDS[lang][`presets.${id}`]);

      await page.keyboard.press("ArrowDown");
    }
    expect(seen).toEqual(choices().presets.map(({ id }) => id));
    // One stop for all of them.
    await page.keyboard.press("Tab");
    expect(await focused(page)).toBe("");
  });
}

for (const [width, height] of [[360, 780], [768, 1024]]) {
  test(`a preset far below brings its figure into view, without motion: ${width} pixels`, { tag: width === 360 ? [] : "@full" }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, "", false);
    await page.locator(".allpresets").click();
    for (const id of ["hot-region", "bullmq-906"]) {
      const button = page.locator(`[data-preset="${id}"]`);
      await button.scrollIntoViewIfNeeded();
      expect(await page.evaluate(() => scrollY)).toBeGreaterThan(height / 2);
      await button.click();
      expect(await page.evaluate(() => scrollY)).toBe(0);
      await expect(button).toHaveAttribute("aria-current", "true");
      await settled(page);
      expect(await page.evaluate(() => scrollY)).toBe(0);
      // Below the answer, the key field and the tabs, a third of the screen is left for it.
      expect((await page.locator(".figure").boundingBox()).y).toBeLessThan((height * 2) / 3);
      expect(await focused(page)).toBe(id);
    }
  });
}

test("an article keeps its place when a preset of its figure is chosen", { tag: "@full" }, async ({ page }) => {
  await article(page, { figure: '<co-partition controls="all"></co-partition>', before: 6 });
  await drawn(page.locator("co-partition"));
  const button = page.locator('[data-preset="aligned"]');
  await button.scrollIntoViewIfNeeded();
  const before = await page.evaluate(() => scrollY);
  expect(before).toBeGreaterThan(0);
  await button.click();
  await expect(button).toHaveAttribute("aria-current", "true");
  await settled(page);
  // It may be a little higher or lower by then, and what is read stays where it is.
  expect(Math.abs((await page.evaluate(() => scrollY)) - before)).toBeLessThan(100);
});

// The panels, with what is wrong in their fields, are in use.spec.mjs.
for (const lang of ["en", "id"]) {
  for (const theme of ["light", "dark"]) {
    test(`axe finds nothing on any preset: ${lang}, ${theme}`, { tag: "@full" }, async ({ page }) => {
      // A minute alone, some on a busy machine.
      test.setTimeout(900_000);
      await open(page, `v1:lang=${lang}&theme=${theme}`);
      const found = [];
      for (const { id, link } of choices().presets) {
        await go(page, `${link}&lang=${lang}&theme=${theme}`);
        await expect(page.locator(`[data-preset="${id}"]`)).toHaveAttribute("aria-current", "true");
        await settled(page);
        found.push(...(await violations(page)).map((violation) => `${id}: ${violation}`));
      }
      expect(found).toEqual([]);
    });
  }
}
