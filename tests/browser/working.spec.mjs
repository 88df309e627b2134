// Long work: the page answers meanwhile, says that it goes on, and lets a person stop it.

import { expect, go, open, sentence, settled, test } from "./support.mjs";

const STEPS = Array.from({ length: 40 }, (_, at) => (at % 2 ? "join" : `leave:${at}`)).join(";");
/** Takes seconds, here as on a slow phone. */
const LARGE = `v1:panel=consumers&a=10000&b=10000&members=900&assignor=librdkafka-cooperative-sticky&steps=${STEPS}`;

const working = (page) => page.locator("co-partition .works p").filter({ visible: true });

async function onSlowMachine(page, rate = 6) {
  const client = await page.context().newCDPSession(page);
  await client.send("Emulation.setCPUThrottlingRate", { rate });
}

/** Presses Cancel in the moment in which it appears, since the work could be done before a word from outside arrives; what it said. */
const stopAtOnce = (page) => page.addInitScript(() => {
  window.stopped = "";
  const look = () => {
    const line = document.querySelector("co-partition")?.shadowRoot?.querySelector(".works p:not([hidden])");
    if (window.isStopping && line) {
      window.isStopping = false;
      window.stopped = line.innerText;
      line.querySelector("button").click();
    }
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
});
const stopped = (page) => page.waitForFunction(() => window.stopped);

test("a large group says that it is being worked out, and can be stopped", async ({ page }) => {
  await stopAtOnce(page);
  await open(page, "v1:panel=consumers&members=5");
  const before = await sentence(page).innerText();
  await onSlowMachine(page);
  await page.evaluate((link) => {
    window.isStopping = true;
    location.hash = link;
  }, LARGE);
  expect(await (await stopped(page)).jsonValue()).toContain("Still computing.");
  await expect(working(page)).toHaveCount(0);
  await settled(page);
  expect(await sentence(page).innerText()).toBe(before);
  await expect(page).toHaveURL(/#v1:members=5&panel=consumers$/);
});

test("what is stopped before there is a picture can be tried again", { tag: "@full" }, async ({ page }) => {
  await onSlowMachine(page);
  await stopAtOnce(page);
  await page.addInitScript(() => { window.isStopping = true; });
  await page.goto(`/#${LARGE}`);
  await stopped(page);
  await expect(page.getByText("Stopped before a result was available.")).toBeVisible();
  await onSlowMachine(page, 1);
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(page.locator("co-partition .frame")).toBeVisible();
  await settled(page);
  await expect(working(page)).toHaveCount(0);
  expect(await page.locator("co-partition").evaluate((element) => element.report.consumers.strip.length)).toBeGreaterThan(15);
});

test("a long table is written piece by piece, and can be stopped", { tag: "@full" }, async ({ page }) => {
  await stopAtOnce(page);
  await open(page);
  // Progress appears only after 400 ms, so the throttled export must take far longer.
  await page.locator("co-partition").evaluate(async (element) => {
    await element.restore("v1:", { data: { rows: new TextEncoder().encode(Array.from({ length: 600_000 }, (_, n) => `user-${n}`).join("\n")) } });
    await element.settled;
  });
  const save = page.locator(".csv").filter({ visible: true });
  const saved = page.waitForEvent("download");
  await save.click();
  const stream = await (await saved).createReadStream();
  let lines = 0;
  for await (const chunk of stream) lines += chunk.toString().split("\n").length - 1;
  expect(lines).toBe(600_001);

  await onSlowMachine(page, 12);
  let isSaved = false;
  page.once("download", () => { isSaved = true; });
  await page.evaluate(() => { window.isStopping = true; });
  await save.click();
  expect(await (await stopped(page)).jsonValue()).toContain("rows so far");
  await expect(working(page)).toHaveCount(0);
  await onSlowMachine(page, 1);
  await go(page, "v1:b=6");
  expect(isSaved).toBe(false);
});
