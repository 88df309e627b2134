// The answer on top, as a person uses it: the fix is tried, a client is found, and what to look at next opens.

import { axe, expect, go, open, sentence, settled, test, typeKeys, verdict } from "./support.mjs";

const lead = (page) => sentence(page).getByRole("heading");

test("a fix is tried where it stands, undone, and what is left to look at takes its place", async ({ page }) => {
  await open(page, "", false);
  await expect(lead(page)).toHaveText("Only 1 of 10 keys has matching partitions.");
  const fix = page.locator(".fix");
  await expect(fix).toContainText("Repartition market-updates to 8");
  await fix.getByRole("button", { name: "Try it" }).click();
  await expect(lead(page)).toHaveText("All 10 keys have matching partitions.");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
  // The button is gone, and the focus with it is not.
  expect(await page.evaluate(() => document.activeElement.shadowRoot.activeElement?.textContent)).toBe("Check next");
  await fix.getByRole("button", { name: /Load/ }).click();
  await expect(lead(page)).toContainText("Uneven load");
  await page.locator("#undo").click();
  await page.locator("#undo").click();
  await expect(lead(page)).toHaveText("Only 1 of 10 keys has matching partitions.");
});

test("what the fix comes to stands beside what is so now, and goes when it was taken", async ({ page }) => {
  await open(page, "v1:b=6&members=4&assignor=roundrobin&panel=consumers", false);
  const tried = page.locator(".tried");
  await expect(tried).toContainText("With the fix All 10 keys have the same consumer in both topics.");
  await expect(tried.locator("canvas")).toBeVisible();
  expect(await page.evaluate(() => document.querySelector("co-partition").report.consumers.keysTogether)).toBe(0);
  await page.getByRole("button", { name: "Try it" }).click();
  await settled(page);
  await expect(tried).toBeHidden();
  expect(await page.evaluate(() => document.querySelector("co-partition").report.consumers.keysTogether)).toBe(10);
});

test("a client is found by its language, by keys alone", async ({ page }) => {
  await open(page, "", false);
  const select = page.locator('select[data-field="b.client"]');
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

test("a command that was typed is mended with what its own keys share", async ({ page }) => {
  await open(page, "v1:panel=redis", false);
  await page.locator('textarea[data-field="redis.command"]').fill("MGET user:1001:profile user:1001:cart");
  await expect(lead(page)).toHaveText("CROSSSLOT: the two keys are in different slots.");
  await expect(page.locator(".fix code")).toHaveText("MGET {user:1001}:profile {user:1001}:cart");
  await page.getByRole("button", { name: "Try it" }).click();
  await expect(lead(page)).toHaveText("The command runs.");
  await go(page, "v1:panel=redis&redis.command=MGET%20user:1%20user:2");
  await expect(page.locator(".fix")).toContainText("Send one command per slot");
});

test("beside keys that no link holds the picture of the fix follows them too, and names one only once it is known", async ({ page }) => {
  // Of so many characters none stands in the link, which then is the same for both. Few keys are quick on a busy machine too.
  const keys = (heavy) => Array.from({ length: 150 }, (_, n) => `${n}${"k".repeat(300)},${n === heavy ? 4000 : 1}\n`).join("");
  await open(page, "v1:panel=load", false);
  const tried = page.locator(".tried");
  const said = [];
  for (const heavy of [1, 2]) {
    await typeKeys(page, keys(heavy));
    await expect(page.locator(".fix")).not.toContainText("No change needed");
    await expect(tried).toBeVisible();
    const { busiest, link } = await page.evaluate(() => {
      const { report } = document.querySelector("co-partition");
      return { busiest: report.load[report.load.hotter].busiestKey, link: report.link };
    });
    expect(busiest).toMatch(new RegExp(`^${heavy}k`));
    said.push([link, await tried.locator("canvas").evaluate((canvas) => canvas.toDataURL())]);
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
  const asked = page.locator(".answer [data-warning]").filter({ hasText: "a count or a partition?" });
  await expect(asked).toBeVisible();
  await asked.getByRole("button", { name: "Read as partitions" }).click();
  await expect(asked).toBeHidden();
  await expect.poll(() => page.evaluate(() => document.querySelector("co-partition").report.keys.weight)).toBe(3);
});
