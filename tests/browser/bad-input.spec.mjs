// What people type that is wrong, odd, huge or hostile: the nearest picture, a sentence beside the field, nothing lost.

import { act, closeMenu, column, disclose, expect, field, go, menu, open, panel, sentence, settled, table, test, typeKeys } from "./support.mjs";

/** The sentence beside a field. */
const issue = (page, id) =>
  page.locator(".issue").filter({ visible: true }).and(page.locator(`#${id}`));

async function issueOf(page, id) {
  const described = await field(page, id).getAttribute("aria-describedby");
  return issue(page, described);
}

test("what cannot be is named beside its field, keeps the nearest, and stays as it was typed", async ({ page }) => {
  await open(page, "v1:a=7");
  const count = field(page, "a");
  for (const [typed, said, partitions] of [
    ["0", "0 is below the minimum. Using 1.", 1],
    ["10001", "10,001 is above the maximum. Using 10,000.", 10000],
    ["", "Enter a number. Still using 10,000.", 10000],
  ]) {
    await count.fill(typed);
    await expect(await issueOf(page, "a")).toHaveText(said);
    await expect(count).toHaveValue(typed);
    await expect(count).toHaveAttribute("aria-invalid", "true");
    expect(await page.locator("co-partition").evaluate(({ report }) => report.settings.a.partitions)).toBe(partitions);
  }
  // Another change does not take the typed text away.
  await field(page, "b").fill("9");
  await expect(count).toHaveValue("");
  await count.fill("6");
  await expect(await issueOf(page, "a")).toBeHidden();

  await menu(page, "topic-a");
  await field(page, "a.name").fill("market updates");
  await expect(await issueOf(page, "a.name")).toContainText("Use 1 to 249 letters, digits");
  // The message stays in sight when its field does not.
  await closeMenu(page);
  await expect(page.locator(".screenful > .issue")).toContainText("Use 1 to 249 letters, digits");
  await expect(page.locator('[data-menu="topic-a"]')).toContainText("market-updates");
  await panel(page, "redis");
  await menu(page, "pattern-a");
  await field(page, "redis.a").fill("market:");
  await expect(await issueOf(page, "redis.a")).toContainText("must contain <key>");
  await menu(page, "cluster");
  await field(page, "masters").fill("2");
  await expect(await issueOf(page, "masters")).toContainText("needs at least 3 masters");
  expect(await column(page, "masters", "slots")).toEqual(["0–8191", "8192–16383"]);
});

test("what is typed while the tables are completed is shown", { tag: "@full" }, async ({ page }) => {
  // Frames come late, as on a busy machine: the pause after which the tables are completed ends before the next one.
  await page.addInitScript(() => {
    const frame = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (act) => setTimeout(() => frame(act), 300);
  });
  await open(page, "v1:a=1000&b=1000");
  const count = field(page, "a");
  await count.fill("10001");
  await expect(await issueOf(page, "a")).toContainText("is above the maximum. Using 10,000.");
  await count.fill("abc");
  await expect(await issueOf(page, "a")).toHaveText("“abc” is not a number. Still using 10,000.");
});

test("odd keys and wrong weights are shown, routed, told apart and said", { tag: "@full" }, async ({ page }) => {
  await open(page);
  const huge = "x".repeat(65536);
  await typeKeys(page, `nul\0key,1\n"cr\r\nlf",1\n😀,1\n\u202eabc,1\n"",2\n,3\nBBCA ,1\n${huge},1\ndup,1\ndup,2.5\n<img><script>alert(1)</script>,1\n`);
  // Lines that may not be keys are classified after a pause.
  await expect.poll(() => column(page, "mapping", "key")).toContain("dup");
  const keys = await column(page, "mapping", "key");
  expect(keys.slice(0, 2)).toEqual(["dup", '""']);
  expect(keys).toEqual(expect.arrayContaining(["nul␀key", "cr␍␊lf".replace("␍␊", "␊"), "😀", "\\u{202e}abc", "BBCA·", "null key", "<img><script>alert(1)</script>"]));
  expect(keys.find((key) => key.startsWith("xxx"))).toBe(`${"x".repeat(120)}…`);
  const rows = await table(page, "mapping");
  expect(rows[0].weight).toBe("3.5");
  expect(rows.at(-1)).toEqual({ key: "null key", a: "random", b: "random", "lines-up": "random", weight: "3" });
  await expect(page.locator(".assumed")).toContainText("Records with a null key (weight 3) go to a random partition.");
  expect(await page.locator(".frame img").count()).toBe(0);

  // Half a surrogate pair is what the Java client makes of it.
  await typeKeys(page, "a?b,1\n");
  const [plain] = await table(page, "mapping");
  await page.locator('textarea[data-field="rows"]').evaluate((box) => {
    box.value = "a\ud800b,1\n";
    box.dispatchEvent(new Event("input", { bubbles: true }));
  });
  await expect(page.locator(".editor > .issue")).toContainText("Line 1 has an unpaired surrogate, which the Java client encodes as “?”.");
  const [lone] = await table(page, "mapping");
  expect([lone.a, lone.b]).toEqual([plain.a, plain.b]);
  expect(lone.key).toBe("a\\xed\\xa0\\x80b");

  // Wrong weights are counted as the nearest, line by line.
  const text = "a,-1\nb,NaN\nc,1e300\nd,0.12345\ne,5\nf,abc\n\"g,1\nh,1,2\n";
  await typeKeys(page, text);
  const weights = Object.fromEntries((await table(page, "mapping")).map((row) => [row.key, row.weight]));
  expect(weights).toEqual({ c: "1,000,000,000", e: "5", b: "1", "f,abc": "1", "h,1": "2", '"g': "1", d: "0.123", a: "0" });
  const said = page.locator(".editor > .issue");
  for (const part of ["Line 1 has a negative weight", "Line 2: “NaN” is not a valid weight", "Line 3 exceeds the maximum weight", "Line 4: weight rounded", "Line 6: no number after the comma", "Line 7 has an unclosed quote", "Line 8 has several commas"])
    await expect(said).toContainText(part);
  await expect(page.locator('textarea[data-field="rows"]')).toHaveValue(text);
  await act(page, "edit").click();
  await expect(page.locator(".screenful > .issue")).toContainText("Line 1 has a negative weight");
});

test("a hundred thousand pasted lines are all routed", { tag: "@full" }, async ({ page }) => {
  test.slow();
  await open(page, "v1:origin=own&a=6&b=12&join=keyed");
  await typeKeys(page, Array.from({ length: 100_000 }, (_, n) => `user-${n}\t${1 + (n % 7)}`).join("\n"));
  await expect(sentence(page)).toContainText("misses 50.1% of the traffic", { timeout: 15_000 });
  await expect(page.locator(".side .more").filter({ visible: true }).first()).toHaveText("99,000 more");
  await expect.poll(() => new URL(page.url()).hash).toMatch(/^#v1:origin=own&.*rows=&imported=withheld$/);
  await panel(page, "load");
  const keys = (await table(page, "load")).filter((row) => row.topic === "my-topic").map((row) => Number(row.keys.replace(/,/g, "")));
  expect(keys.reduce((sum, count) => sum + count)).toBe(100_000);
  await expect(page.locator(".editor > .hint")).toContainText("Too many lines to edit as text.");
  // Without what the tab keeps of them, as when somebody else opens the link.
  await open(page, "v1:b=12&data=100000");
  await expect(page.locator(".screenful > .issue")).toContainText("The original 100,000 keys did not fit in the link, so this result is not about them.");
});

// Skipped content makes selecting thousands of lines take seconds in Chromium.
test("no content is skipped while the keys are edited", async ({ page }) => {
  const editor = page.locator('textarea[data-field="rows"]');
  for (const id of ["mapping", "consumers"]) {
    await open(page, `v1:workload=uniform&events=5000&keys=500&panel=${id}`);
    await disclose(page, "more");
    await disclose(page, "table");
    if (!(await editor.isVisible())) await act(page, "edit").click();
    await editor.press("Tab");
    const values = await page
      .locator(".frame *")
      .evaluateAll((all) => all.map((one) => getComputedStyle(one, one.matches("details") ? "::details-content" : null).contentVisibility));
    expect([...new Set(values)], id).toEqual(["visible"]);
    await expect(page.locator(".recipes > :not(summary)").first()).toBeHidden();
  }
});

test("thousands of partitions become groups, and omitted rows are counted", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:a=10000&b=500&panel=alignment");
  expect((await column(page, "alignment", "a")).every((cell) => /^\d+–\d+$/.test(cell))).toBe(true);
  await panel(page, "mapping");
  expect(await page.locator("co-partition").evaluate(({ report }) => report.mapping.form)).toBe("matrix");
  await panel(page, "load");
  await expect(page.locator('[data-table="load"] + .more')).toHaveText("9,000 more");
});

test("a link with markup or without keys still gives a picture", async ({ page }) => {
  await open(page);
  const link = "v1:a.name=%3Cscript%3Ealert(1)%3C/script%3E&foo=%22%3E%3Cimg src=x onerror=alert(1)%3E&panel=foo";
  await go(page, link);
  await expect(page.locator(".screenful > .issue")).toContainText("unknown link field");
  await expect(page.locator(".screenful > .issue")).toContainText("panel: “foo” is not a valid option");
  expect((await table(page, "mapping")).length).toBeGreaterThan(0);
  expect(await page.locator(".frame script, .frame img").count()).toBe(0);
  await go(page, "v1:rows=");
  await expect(sentence(page)).toContainText("No keys to route.");
});

test("what is wrong with a link is said in the language that it chooses", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:a=0&nonsense=1&lang=id");
  await expect(page.locator(".screenful > .issue")).toContainText("nonsense");
  await expect(sentence(page)).toContainText("Hanya 2 dari 10 key yang selaras.");
  await settled(page);
  await expect(page.locator(".screenful > .issue")).toHaveText(/Link punya|Link ini|bagian/);
  await expect(await issueOf(page, "a")).not.toBeEmpty();
});

test("a link with more keys than a link is written with keeps them", async ({ page }) => {
  await open(page, `v1:b=6&rows=${Array.from({ length: 5_000 }, (_, n) => `user-${n}`).join(";")}`);
  await expect(sentence(page)).toContainText("All 5,000 keys have matching partitions.");
  await page.getByRole("button", { name: "Add a partition to market-updates" }).click();
  await expect(sentence(page)).toContainText("of 5,000 keys");
  await settled(page);
  await expect.poll(async () => (await column(page, "mapping", "key")).length).toBe(1_000);
  // And over a reload, when the address no longer has them.
  await expect.poll(() => new URL(page.url()).hash).toBe("#v1:a=7&b=6&data=5000");
  await menu(page, "share");
  await expect(page.locator("#note")).toHaveText("Your data is not in the address bar. A reload keeps it.");
  await page.reload();
  await expect(sentence(page)).toContainText("of 5,000 keys");
});

test("long names and numbers stay readable where they stand", { tag: "@full" }, async ({ page }) => {
  await open(page, `v1:a=10000&b=10000&a.name=${"x".repeat(249)}&rows=${"k".repeat(3000)},2`);
  for (const id of ["mapping", "alignment", "load", "redis"]) {
    await panel(page, id);
    const cut = await page.locator(".view").evaluate((view) => {
      const [sentence, next] = [".sentence", ".charts"].map((part) => view.querySelector(part).getBoundingClientRect());
      return sentence.bottom > next.top + 1 || view.scrollWidth > view.clientWidth;
    });
    expect(cut, id).toBe(false);
  }
  await panel(page, "mapping");
  const wide = await field(page, "a").evaluate((input) => input.scrollWidth > input.clientWidth);
  expect(wide).toBe(false);
});
