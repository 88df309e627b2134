// The answer on top, as a person uses it: the fix is previewed, a client is found, and what to look at next opens.

import { act, axe, expect, field, go, menu, open, sentence, settled, test, typeKeys, verdict } from "./support.mjs";

const lead = (page) => sentence(page).getByRole("heading");

test("a fix is previewed and applied by keyboard, undone, and what is left to look at takes its place", async ({ page }) => {
  await open(page, "", false);
  await expect(lead(page)).toHaveText("Only 1 of 10 keys has matching partitions.");
  const fix = page.locator(".fix");
  await expect(fix).toContainText("Give both topics the same partition count");
  await act(page, "preview").press("Enter");
  await expect(act(page, "back")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(act(page, "preview")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(act(page, "back")).toBeFocused();
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(lead(page)).toHaveText("All 10 keys have matching partitions.");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
  // The button is gone, and the focus with it is not.
  await expect(fix.getByRole("button", { name: "Open in Load" })).toBeFocused();
  await expect(act(page, "preview")).toHaveCount(0);
  await page.getByRole("button", { name: "Open in Load" }).click();
  await expect(lead(page)).toContainText("Uneven load");
  await act(page, "undo").click();
  await act(page, "undo").click();
  await expect(lead(page)).toHaveText("Only 1 of 10 keys has matching partitions.");
});

test("a preview changes the report only when it is applied", async ({ page }) => {
  await open(page, "v1:b=6&members=4&assignor=roundrobin&panel=consumers", false);
  const together = () => page.evaluate(() => document.querySelector("co-partition").report.consumers.keysTogether);
  await act(page, "preview").click();
  await expect(lead(page)).toContainText("would");
  expect(await together()).toBe(0);
  await act(page, "apply").click();
  await expect(lead(page)).toHaveText("All 10 keys have the same consumer in both topics.");
  expect(await together()).toBe(10);
});

test("a client is found by its language, by keys alone", async ({ page }) => {
  await open(page, "", false);
  const select = (await menu(page, "topic-b")).locator('select[data-field="b.client"]');
  await select.focus();
  await page.keyboard.press("Enter");
  const picker = page.getByRole("dialog", { name: "Which client writes to notifications?" });
  await expect(picker.getByRole("searchbox")).toBeFocused();
  await axe(page, "co-partition");
  await page.keyboard.type("cobol");
  await expect(picker).toContainText("No match.");
  await picker.getByRole("searchbox").fill("golang");
  await page.keyboard.press("ArrowDown");
  await expect(picker).toContainText("Sarama puts BBCA on partition 1.");
  await page.keyboard.press("Enter");
  await expect(picker).toBeHidden();
  await expect(select).toBeFocused();
  await expect(select).toHaveValue("sarama-hash");
  await expect(lead(page)).toHaveText("Only 2 of 10 keys have matching partitions.");
});

test("a command that was typed is fixed with what its own keys share", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=redis", false);
  await page.locator('textarea[data-field="redis.command"]').fill("MGET user:1001:profile user:1001:cart");
  await expect(lead(page)).toHaveText("CROSSSLOT: the two keys are in different slots.");
  await act(page, "preview").click();
  await expect(page.locator(".fix code")).toHaveText("MGET user:{1001}:profile user:{1001}:cart");
  await act(page, "apply").click();
  await expect(lead(page)).toHaveText("The command runs.");
  await go(page, "v1:panel=redis&redis.command=MGET%20user:1%20user:2");
  await expect(page.locator(".fix")).toContainText("Send one command per slot");
});

test("beside keys that no link holds the preview follows them too", { tag: "@full" }, async ({ page }) => {
  // Of so many characters none stands in the link, which then is the same for both. Few keys are quick on a busy machine too.
  const keys = (heavy) => Array.from({ length: 150 }, (_, n) => `${n}${"k".repeat(300)},${n === heavy ? 4000 : 1}\n`).join("");
  await open(page, "v1:panel=load&join=none", false);
  const previewed = page.locator('canvas[data-chart="load"]');
  const said = [];
  for (const heavy of [1, 2]) {
    await typeKeys(page, keys(heavy));
    // A long paste starts an own scenario.
    if (heavy === 1) await field(page, "a").fill("6");
    await (await menu(page, "topic-a")).locator('[data-common="java"]').click();
    await act(page, "preview").click();
    await expect(act(page, "apply")).toBeVisible();
    await settled(page);
    const { busiest, link } = await page.evaluate(() => {
      const { report } = document.querySelector("co-partition");
      return { busiest: report.load[report.load.hotter].busiestKey, link: report.link };
    });
    expect(busiest).toMatch(new RegExp(`^${heavy}k`));
    said.push([link, await previewed.evaluate((canvas) => canvas.toDataURL())]);
  }
  expect(said[0][0]).toBe(said[1][0]);
  expect(said[0][1]).not.toBe(said[1][1]);
});

test("what nothing in a paste decides is asked once", async ({ page }) => {
  await open(page, "", false);
  await page.locator('input[data-field="add"]').evaluate((box) => {
    const data = new DataTransfer();
    data.setData("text/plain", "BBCA 24\nTLKM 7\nASII 3\n");
    box.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true, composed: true }));
  });
  const notices = page.locator(".screenful [data-warning]");
  await expect(notices).toHaveText([/The whole line “BBCA 24” was read as the key/]);
  await notices.getByRole("button", { name: "Split off the number" }).click();
  const asked = notices.filter({ hasText: "a count or a partition?" });
  await expect(asked).toBeVisible();
  await asked.getByRole("button", { name: "Read as partitions" }).click();
  await expect(asked).toBeHidden();
  await expect.poll(() => page.evaluate(() => document.querySelector("co-partition").report.keys.weight)).toBe(3);
});
