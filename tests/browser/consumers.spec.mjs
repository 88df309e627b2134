// Who consumes what: the assignor comparison, the group by keyboard, and what people type that no group can be.

import { act, applyFix, axe, column, disclose, expect, field, go, open, panel, preset, sentence, table, test, verdict } from "./support.mjs";

const select = (page, id) => page.locator(`.view select[data-field="${id}"]`);
const measure = (page, id) => page.locator(`[data-measure="${id}"] dd`);
const light = (page) => page.locator('[data-light="consumers"]');

/** The numbers of the consumers in the table. */
const consumers = async (page) => (await column(page, "consumers", "member")).map((name) => Number(name.match(/\d+$/)));

/** Opens the page with the comparison of assignors. */
async function openStrip(page, link) {
  await open(page, link, false);
  await disclose(page, "more");
}

/** The strip as numbers, by assignor. */
const strip = (page) => page.locator('table[data-table="consumers-strip"] tbody tr').evaluateAll((rows) =>
  Object.fromEntries(rows.map((row) => [row.dataset.assignor, [...row.querySelectorAll("td")].map((cell) => Number(cell.textContent))])));

test("consumers: the strip says which sizes of group keep numbers together", { tag: "@full" }, async ({ page }) => {
  await openStrip(page, "v1:b=6&panel=consumers");
  const of = await strip(page);
  expect(of.roundrobin).toEqual([100, 100, 100, 0, 0, 100, 0, 0, 0, 0, 0, 0]);
  expect(of.range).toEqual(Array(12).fill(100));
  await expect(page.locator("td.today")).toHaveText("100");
  await go(page, "v1:panel=consumers");
  expect((await strip(page)).roundrobin[1]).toBe(100);
  // By traffic it is another share.
  const keys = (await strip(page)).range;
  await disclose(page, "table");
  await page.locator('[data-field="by"][data-value="traffic"]').click();
  await disclose(page, "more");
  expect((await strip(page)).range).not.toEqual(keys);
});

test("consumers: a cell of the strip sets members and assignor, and rare assignors are behind a fold", async ({ page }) => {
  await openStrip(page, "v1:b=6&panel=consumers");
  const rows = page.locator('table[data-table="consumers-strip"] tbody tr');
  const rare = rows.and(page.locator('[data-assignor="kafkajs"]'));
  await expect(rare).toBeHidden();
  await page.locator(".stripfoot summary").click();
  await expect(rare).toBeVisible();
  await rows.and(page.locator('[data-assignor="roundrobin"]')).locator('[data-col="4"]').click();
  await expect(field(page, "members")).toHaveValue("4");
  await expect(select(page, "assignor")).toHaveValue("roundrobin");
  await expect(page.locator("td.today")).toHaveText("0");
  await expect(rare).toBeVisible();
});

test("consumers: a strip that takes long comes later", { tag: "@full" }, async ({ page }) => {
  await openStrip(page, "v1:a=200&b=200&panel=consumers");
  await expect.poll(() => page.locator('table[data-table="consumers-strip"] tbody tr').count()).toBeGreaterThan(15);
});

test("consumers: the check fails with the assignor, and passes with the fix", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6", false);
  await preset(page, "round-robin-trap");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "pairs-parted");
  await disclose(page, "checks");
  await expect(light(page)).toHaveAttribute("data-on", "false");
  await expect(light(page)).toContainText("0 of 10");
  await act(page, "preview").click();
  await expect(page.locator(".fix code")).toContainText("partition.assignment.strategy=org.apache.kafka.clients.consumer.RangeAssignor");
  await act(page, "apply").click();
  await expect(select(page, "assignor")).toHaveValue("range");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "pairs-together");
  await expect(light(page)).toHaveAttribute("data-on", "true");
});

test("consumers: a group by keyboard alone", async ({ page }) => {
  await open(page, "v1:b=6&assignor=cooperative-sticky&panel=consumers");
  await field(page, "members").focus();
  await page.keyboard.press("ArrowUp");
  await expect.poll(() => consumers(page)).toEqual([0, 1, 2, 3]);
  const rebalance = page.locator('[data-menu="rebalance"]');
  for (const next of [select(page, "assignor"), rebalance, page.locator('canvas[data-chart="consumers"]')]) {
    await page.keyboard.press("Tab");
    await expect(next).toBeFocused();
  }
  await page.keyboard.press("Home");
  await expect(page.locator('table[data-table="consumers"] tr[data-marked] [data-col="member"]')).toHaveText(["consumer 0"]);
  await rebalance.press("Enter");
  for (const next of [act(page, "join"), select(page, "who"), ...["leave", "restart"].map((id) => act(page, id))]) {
    await page.keyboard.press("Tab");
    await expect(next).toBeFocused();
  }
  await act(page, "join").press("Enter");
  await expect(sentence(page)).toContainText("This step moved");
  await expect(page.locator('[data-side="consumers"] .notes')).toContainText("two rebalances");
  await expect.poll(() => new URL(page.url()).hash).toContain("steps=join");
  await select(page, "who").selectOption("1");
  await act(page, "leave").press("Enter");
  await expect.poll(() => consumers(page)).toEqual([0, 2, 3, 4]);
  await act(page, "back").press("Enter");
  await expect.poll(() => consumers(page)).toEqual([0, 1, 2, 3, 4]);
  await expect(page.locator(".walk")).toContainText("step 1 of 2");
  await act(page, "forward").press("Enter");
  await expect.poll(() => consumers(page)).toEqual([0, 2, 3, 4]);
  await expect(act(page, "forward")).toHaveAttribute("aria-disabled", "true");
  // A step after a step back takes the place of those that followed.
  await act(page, "back").press("Enter");
  await act(page, "restart").press("Enter");
  await expect(page.locator(".walk")).toContainText("step 2 of 2");
  await expect.poll(() => new URL(page.url()).hash).toContain("steps=join;restart:4");
  // Another size is another group.
  await field(page, "members").press("ArrowDown");
  await expect.poll(() => new URL(page.url()).hash).not.toContain("steps");
});

test("consumers: what no group can be is named beside its field", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&panel=consumers");
  const members = field(page, "members");
  const issue = async () => page.locator(`#${await members.getAttribute("aria-describedby")}`);
  for (const [typed, said, count] of [
    ["0", "0 is below the minimum. Using 1.", 1],
    ["1001", "1,001 is above the maximum. Using 1,000.", 48],
    ["two", "“two” is not a number. Still using 1,000.", 48],
  ]) {
    await members.fill(typed);
    await expect(await issue()).toHaveText(said);
    await expect.poll(() => column(page, "consumers", "member").then(({ length }) => length)).toBeGreaterThanOrEqual(count);
  }
  await members.fill("9");
  await expect(sentence(page)).toContainText("3 of 9 consumers are idle, although there are 12 partitions.");
  await expect(measure(page, "idle")).toHaveText("3 of 9");
  await open(page, "v1:b=6&panel=consumers&steps=join;dance;leave:7");
  await expect(page.locator(".issue").filter({ visible: true })).toHaveText("Skipped 2 steps that are invalid for this group, starting with “dance”.");
  await axe(page);
});

test("consumers: the marks of the chart are announced", { tag: "@full" }, async ({ page }) => {
  await open(page, "too-many-consumers", false);
  await page.locator('canvas[data-chart="consumers"]').press("Home");
  await expect(page.locator("[aria-live]")).toHaveText("consumer 0: 0 of market-updates, 0 of notifications, 54% of the load");
  await page.keyboard.press("End");
  await expect(page.locator("[aria-live]")).toHaveText("notifications partition 5: 1 key, 14%, assigned to consumer 5");
});

test("consumers: our assigner is copied as text", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "v1:b=6&members=4&assignor=kafkajs&panel=consumers");
  await act(page, "copy-assignor").click();
  await expect(act(page, "copy-assignor")).toHaveAttribute("data-done", "Copied");
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain("export function copartition(");
});

test("consumers: a group that joins nothing is asked for work and balance alone", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&panel=consumers");
  await field(page, "members").fill("9");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "idle-members");
  await select(page, "join").focus();
  await page.keyboard.press("End");
  await expect(select(page, "join")).toHaveValue("none");
  await expect(sentence(page)).toContainText("3 of 9 consumers are idle, although there are 12 partitions.");
  await disclose(page, "checks");
  await expect(page.locator(".lights li")).toHaveText([/all consumers active\?/, /even load\?/]);
  await expect(page.locator(".keyview")).not.toContainText("different consumers");
  // The strip has the same numbers for every assignor, and the fix is measured.
  await disclose(page, "more");
  const cell = (id, size) => page.locator(`table[data-table="consumers-strip"] [data-assignor="${id}"] [data-col="${size}"]`);
  await expect(cell("range", 9)).toHaveText("3 idle");
  await expect(cell("cooperative-sticky", 9)).toHaveText("29");
  await expect(page.locator(".fix")).toContainText("Use CooperativeStickyAssignor in the whole group");
  await applyFix(page);
  await disclose(page, "table");
  await expect(measure(page, "idle")).toHaveText("0 of 9");
  expect(Object.keys((await table(page, "consumers"))[0])).toEqual(["member", "a", "b", "weight", "share"]);
  await axe(page);
  // In other panels nothing has to line up.
  await panel(page, "alignment");
  await expect(sentence(page)).toContainText("The topics are not joined, so partitions need not match.");
  await expect(select(page, "join")).toHaveValue("none");
});

test("consumers: a share group has no numbers, and says what to take for a join", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&panel=consumers");
  await select(page, "assignor").selectOption("share");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "pairs-shared");
  await expect(sentence(page)).toContainText("No consumer is guaranteed to get a key from both topics.");
  await expect.poll(() => new URL(page.url()).hash).toContain("assignor=share");
  expect(await table(page, "consumers")).toMatchObject(Array(3).fill({ a: "any", b: "any" }));
  // What a box of the chart is, for those who hear it.
  await page.locator('canvas[data-chart="consumers"]').focus();
  await page.keyboard.press("Home");
  await expect(page.locator("[aria-live]")).toHaveText("consumer 0: records from any partition");
  await axe(page);
  await select(page, "join").selectOption("none");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "members-share");
  await select(page, "join").selectOption("keyed");
  await applyFix(page);
  await expect(select(page, "assignor")).toHaveValue("range");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "pairs-together");
});
