// Files of keys: read beside the page, or in slices on its own thread where workers are refused; nothing is loaded before.

import { readFileSync } from "node:fs";
import { act, expect, field, open, panel, sentence, test } from "./support.mjs";

/** Reads a pasted text and a large file in the page, and cancels one. */
async function readFiles(page) {
  return page.evaluate(async () => {
    const { DataReader } = await import("./keys/reader.js");
    const reader = new DataReader();
    const text = "symbol,venue,count\nBBCA,IDX,24\nBBCA,,1\nBBCA,IDX,2\nTLKM\n";
    const shape = await reader.look(text);
    const table = await reader.read(text, { columns: [0, 1], weight: 2 });
    const large = new Blob(Array.from({ length: 80 }, () => "BBCA,1\n".repeat(100_000)));
    const told = [];
    let turns = 0;
    const timer = setInterval(() => turns++);
    const wanted = { columns: [0], weight: 1 };
    const { rowsRead } = await reader.read(large, wanted, { progress: (progress) => told.push(progress) });
    clearInterval(timer);
    const stop = new AbortController();
    const stopped = reader.read(large, wanted, { progress: () => stop.abort(new Error("enough")), signal: stop.signal });
    const reason = await stopped.then(() => "read", (error) => error.message);
    const after = await reader.look(text, { form: "lines", header: false });
    reader.close();
    const { bytes, ...said } = table;
    return { proposal: shape.proposal, said, begin: [...bytes.slice(0, 12)], rowsRead, told: told.length, turns, reason, after: after.form };
  });
}

const expected = {
  proposal: { columns: [0], weight: 2 },
  said: { rowsRead: 3, rowsUnread: 1, distinct: 2, notes: [{ code: "too-few-fields", count: 1, lines: [5] }] },
  begin: [...Buffer.from("CPT1\x02\0\0\0\x02\0\0\0", "latin1")],
  rowsRead: 8_000_000,
  reason: "enough",
  after: "lines",
};

test("a worker reads files", { tag: ["@full", "@source"] }, async ({ page }) => {
  const modules = [];
  page.on("worker", (worker) => modules.push(worker.url()));
  await open(page);
  expect(modules).toEqual([]);
  const read = await readFiles(page);
  expect(read).toMatchObject(expected);
  expect(read.told).toBeGreaterThan(0);
  // Each of the two large reads starts a helper, which may be ended before it is seen.
  expect([2, 3]).toContain(modules.length);
  await expect.poll(() => page.workers()).toEqual([]);
});

test("a worker lets go of a file that nobody waits for", async ({ page }) => {
  await open(page);
  const heard = await page.evaluate(() => new Promise((resolve) => {
    const worker = new Worker("./keys/worker.js", { type: "module" });
    const heard = [];
    worker.addEventListener("message", ({ data: { type } }) => {
      heard.push(type);
      if (type === "ready") {
        worker.postMessage({ type: "read", id: 7, blob: new Blob(["BBCA\n".repeat(2e6)]), columns: [0], weight: null });
        worker.postMessage({ type: "cancel", id: 7 });
      }
      if (type === "failed" || type === "done") resolve(heard);
    });
  }));
  expect(heard.at(-1)).toBe("failed");
});

test("a file is read where its stream takes no buffer, as in Safari", { tag: ["@full", "@source"] }, async ({ page }) => {
  await open(page);
  const rows = await page.evaluate(async () => {
    const { stream } = Blob.prototype;
    Blob.prototype.stream = function () { return stream.call(this).pipeThrough(new TransformStream()); };
    const { read } = await import("./keys/read.js");
    return (await read(new Blob(["BBCA\n".repeat(1e6)]), { columns: [0], weight: null }, 50, () => {})).rowsRead;
  });
  expect(rows).toBe(1e6);
});

for (const [how, refuse] of [
  ["throw", () => (window.Worker = class { constructor() { throw new DOMException("refused", "SecurityError"); } })],
  ["fail", () => (window.Worker = class extends EventTarget { constructor() { super(); setTimeout(() => this.dispatchEvent(new Event("error"))); } })],
]) {
  test(`where workers ${how}, the page reads files itself and stays quick`, { tag: ["@full", "@source"] }, async ({ page }) => {
    await open(page);
    await page.evaluate(refuse);
    const read = await readFiles(page);
    expect(read).toMatchObject(expected);
    // Progress is told ten times a second; the page has its turn much more often.
    expect(read.told).toBeGreaterThan(0);
    expect(read.turns).toBeGreaterThan(2 * read.told);
  });
}

test("records by partition are opened like a file, and another count says what it takes", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:a=12", false);
  const pairs = "v1:a=6&b=8,b,records\n0,0,30\n0,2,50\n5,5,20\n";
  await page.locator('input[type="file"]').first().setInputFiles({ name: "pairs.csv", mimeType: "text/csv", buffer: Buffer.from(pairs) });
  await expect(page.locator(".origin .tag")).toHaveText("Your scenario");
  await page.getByRole("combobox", { name: "Join type" }).selectOption("Joined by key");
  await expect(sentence(page)).toContainText("Only 50% of records have matching partitions.");
  await expect(field(page, "a")).toHaveValue("6");
  const issue = page.getByRole("group", { name: "Topics" }).getByText("These record counts were computed with 6.");
  await expect(page.getByText("These record counts were computed with")).toBeHidden();
  await field(page, "a").fill("7");
  await field(page, "a").press("Enter");
  await expect(issue).toBeVisible();
  await expect(sentence(page)).toContainText("Only 50% of records have matching partitions.");
  await panel(page, "redis");
  await expect(sentence(page)).toContainText("This panel needs individual keys.");

  const named = "v1:a=6&b=8,b,records,key\n0,2,30,\n0,2,70,BBCA\n";
  await page.locator('input[type="file"]').first().setInputFiles({ name: "named.csv", mimeType: "text/csv", buffer: Buffer.from(named) });
  await panel(page, "load");
  await expect(sentence(page)).toContainText("Hot key: BBCA has 70% of the traffic");
  await expect(page.getByRole("option")).toContainText(["BBCA", "others"]);
});

test("a page that was written with many keys has them all, and its counts can be changed", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await page.evaluate(async () => {
    const element = document.createElement("co-partition");
    element.setAttribute("controls", "all");
    element.setAttribute("link", `v1:b=6&rows=${Array.from({ length: 30_000 }, (_, n) => `user-${n}`).join(";")}&a.name=orders`);
    document.querySelector("co-partition").replaceWith(element);
    await element.settled;
  });
  await expect(sentence(page)).toContainText("All 30,000 keys have matching partitions.");
  await field(page, "b").fill("12");
  await field(page, "b").press("Enter");
  await expect(sentence(page)).toContainText("of 30,000 keys have matching partitions.");
  await expect(page.locator("co-partition")).toContainText("orders");
});

test("a file with more keys than the open text field holds is not written out for it", { tag: "@full" }, async ({ page }) => {
  await open(page, "", false);
  await act(page, "edit").click();
  await page.evaluate(async () => {
    const { View } = await import("./pkg/copartition.js");
    const { rows } = View.prototype;
    window.written = 0;
    View.prototype.rows = function () {
      window.written += 1;
      return rows.call(this);
    };
  });
  const [dialog] = await Promise.all([page.waitForEvent("filechooser"), page.locator('.entry [data-act="file"]').click()]);
  await dialog.setFiles({ name: "keys.txt", mimeType: "text/plain", buffer: Buffer.from(Array.from({ length: 60_000 }, (_, nth) => `order-${nth}\n`).join("")) });
  await expect(page.locator(".keys > header .summary")).toHaveText("60,000");
  await expect(page.locator('textarea[data-field="rows"]')).toBeHidden();
  expect(await page.evaluate(() => window.written)).toBe(0);
});

test("records pasted anywhere set what was assumed and nothing else, in one undo step", { tag: "@full" }, async ({ page }) => {
  const records = readFileSync(new URL("../fixtures/data/cases/key-partition.tsv", import.meta.url));
  const settings = () => page.evaluate(() => document.querySelector("co-partition").report.settings);
  await open(page, "v1:b=24", false);
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, String(records));
  await expect.poll(settings).toMatchObject({ exampleKeys: false, a: { partitions: 12, client: expect.stringContaining("librdkafka") } });
  await page.getByRole("button", { name: "Undo" }).click();
  await expect.poll(settings).toMatchObject({ exampleKeys: true, a: { partitions: 6 }, b: { partitions: 24 } });
  await expect(page.locator(".source")).toBeEmpty();

  await open(page, "v1:origin=own&a=6&b=24&join=keyed&rows=&assumed=a.client,b.client&panel=producer", false);
  const [dialog] = await Promise.all([page.waitForEvent("filechooser"), page.locator('[data-file-for="b"]').click()]);
  await dialog.setFiles({ name: "b.tsv", mimeType: "text/plain", buffer: records });
  await expect.poll(settings).toMatchObject({ a: { partitions: 6 }, b: { partitions: 24, client: expect.stringContaining("librdkafka") } });
  expect((await settings()).assumed).toEqual(["a.client"]);
});
