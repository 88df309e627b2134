// What the key does to the load, as a person tries it: another key, a salt, a draw, another count, and rows of one's own.

import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";

import { act, axe, column, disclose, expect, field, go, menu, open, panel, preset, sentence, settled, table, test } from "./support.mjs";

const file = (page) => page.locator('co-partition input[type="file"]');
const said = (page) => page.locator(".source .said");
const notes = (page) => page.locator(".inputwarnings .unread span");

/** The keys with most of the load, each with its share. */
const heaviest = (page) => page.locator('[data-note^="heaviest"] dl').first();

/** The select for a topic's key column, in its popover. */
async function keyColumn(page, side) {
  const rest = (await menu(page, `topic-${side}`)).locator(".rest");
  if ((await rest.getAttribute("open")) === null) await rest.locator("summary").click();
  return rest.locator(`select[data-field="${side}.key"]`);
}

/** Opens a file as a person chooses one. */
async function give(page, name, text) {
  await file(page).setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.isBuffer(text) ? text : Buffer.from(text) });
  await expect(page.locator(".datain progress")).toBeHidden();
  await settled(page);
}

test("120 drawn orders stand beside what to expect, and another key is one press away", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:a=3&a.name=orders&b=3&b.name=payments&workload=orders&panel=load");
  await expect(sentence(page)).toContainText("Hot key: jakarta has");
  await expect(heaviest(page)).toHaveText(/^jakarta \d+ of ≈ 84/);
  await expect(page.locator('[data-measure="ratio"] [data-topic="a"]')).toHaveText(/^2\.\d\d$/);
  await page.getByRole("button", { name: "use: Key both topics by order", exact: true }).click();
  await expect(sentence(page)).toContainText("No hot partition");
  await expect.poll(() => new URL(page.url()).hash).toContain("a.key=order&b=3&b.name=payments&b.key=order");
  expect((await column(page, "load", "expected"))[0]).toBe("≈ 40");
  await expect(await keyColumn(page, "a")).toHaveValue("order");
  // Of one topic only: then it is the key that differs.
  await (await keyColumn(page, "b")).selectOption({ label: "region + customer" });
  await panel(page, "mapping");
  await expect(sentence(page)).toContainText("orders is keyed by order, payments by region + customer.");
});

test("a draw is set by its seed, and what cannot be drawn is said beside it", async ({ page }) => {
  await open(page, "v1:workload=orders&panel=load");
  await act(page, "edit").click();
  await page.locator(".drawbox summary").click();
  const before = await column(page, "load", "weight");
  await field(page, "seed").fill("8");
  await expect.poll(() => column(page, "load", "weight")).not.toEqual(before);
  await expect.poll(() => new URL(page.url()).hash).toContain("seed=8");
  await field(page, "seed").fill("7");
  await expect.poll(() => column(page, "load", "weight")).toEqual(before);
  await field(page, "events").fill("100001");
  await expect(page.locator(".drawbox .issue:visible")).toContainText("100,000");
  await page.locator('select[data-field="workload"]').selectOption("ticks");
  await field(page, "zipf").fill("0");
  await expect(heaviest(page)).toContainText("of ≈ 10,000");
  await page.locator('select[data-field="workload"]').selectOption("");
  await act(page, "edit").click();
  await expect(page.locator(".keylist li")).toHaveCount(10);
  // Without a workload, its controls are gone. What was typed makes room for one, and is there again after it.
  await field(page, "add").fill("ZZZZ,50");
  await page.keyboard.press("Enter");
  await expect(page.locator(".keylist li").first()).toContainText("ZZZZ");
  await act(page, "edit").click();
  await expect(page.locator(".drawbox")).toBeHidden();
  const box = page.locator('textarea[data-field="rows"]');
  await page.locator("co-partition").evaluate((element) => element.edit("workload", "uniform"));
  await expect(box).toHaveValue(/key-\d/);
  await page.locator('select[data-field="workload"]').selectOption("");
  await expect(box).toHaveValue(/ZZZZ,50/);
});

test("with a key column for each topic, a row is pinned and every panel answers", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&b.key=user&workload=ticks");
  expect((await column(page, "mapping", "key"))[0]).toMatch(/^[A-Z]{4} · user-\d+$/);
  await page.locator(".keylist li").first().click();
  await expect(page.locator('.keylist li[aria-selected="true"]')).toHaveCount(1);
  await expect(sentence(page)).toContainText("goes to partition");
  for (const id of ["alignment", "load", "consumers", "change", "trace", "redis"]) {
    await panel(page, id);
    await expect(sentence(page)).not.toHaveText("");
  }
});

test("a new count, from the side of one topic or the other", async ({ page }) => {
  await open(page, "v1:panel=change");
  await expect(sentence(page)).toContainText("Growing to 12 would move 7 of 10 keys.");
  await field(page, "change").fill("7");
  await expect(sentence(page)).toContainText("Growing to 7");
  await expect.poll(() => new URL(page.url()).hash).toBe("#v1:change=7&panel=change");
  const row = (await table(page, "change-curve")).find(({ count }) => count === "6");
  expect(row).toEqual({ count: "6", moved: "0%", traffic: "0%", ratio: "3.24", together: "10%" });
  await page.getByRole("button", { name: "notifications", exact: true }).click();
  await expect(sentence(page)).toContainText("Shrinking to 7");
  await expect(page.locator('[data-side="change"] .notes')).toContainText("Kafka cannot reduce a partition count.");
  await field(page, "change").fill("-4");
  await expect(page.locator(".groupbar.change .issue")).toBeVisible();
  await page.locator('[data-chart="mapping"]').focus();
  await page.keyboard.press("ArrowRight");
  await expect(page.locator("tr[data-marked]").first()).toBeVisible();
});

test("columns of a file are offered as keys, and what could not be read is named with its lines", async ({ page }) => {
  await open(page, "v1:a=3&b=3&panel=load");
  const rows = ["order;region;price", ...Array.from({ length: 40 }, (_, n) => `o-${n};${n % 4 ? "jakarta" : "medan"};${n},5`)];
  await give(page, "orders.csv", `\ufeff${rows.join("\r\n")}\r\nbroken;line\r\n"open;x;1\r\n`);
  await expect(said(page)).toHaveText("CSV with semicolons: key order, each row counts once, 40 rows, 2 rows rejected");
  await expect(notes(page)).toHaveText([/1 row rejected: it has too few fields\. Line 42\./, /1 row rejected: unclosed quote\. Line 43\./]);
  await page.getByRole("radio", { name: /^region/ }).check();
  await expect(sentence(page)).toContainText("Keyed by region, hot key: jakarta has 75%");
  // As weights the prices have a decimal comma, which is said and not hidden.
  await page.getByRole("button", { name: "orders.csv" }).click();
  await page.getByLabel("Role of price").selectOption("Weight");
  await expect(notes(page).first()).toContainText("40 weights were read with a decimal comma.");
  await expect(page.locator(".import dd code")).toContainText(["broken;line"]);
  await expect(page.getByLabel("Role of region")).toHaveValue("key");
  await axe(page);
  await page.getByRole("button", { name: "Back to the charts" }).click();
  await expect(page.locator(".keylist li")).toHaveCount(2);
  // The text is CSV with a header then, and keeps its columns while it is typed into.
  await act(page, "edit").click();
  const box = page.locator('textarea[data-field="rows"]');
  await expect(box).toHaveValue("region,weight\nmedan,185\njakarta,615\n");
  await box.fill("region,city,weight\njakarta,x,1\nmedan,y,3\n");
  await expect((await keyColumn(page, "a")).locator("option")).toHaveText(["region", "city", "region + city"]);
});

test("a damaged file is explained, and replaces the keys only with what could be read", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=load", false);
  for (const [content, note, keys] of [
    ["", /The file is empty/, 10],
    [Buffer.from([0, 1, 2, 0, 0, 255, 10, 0]), /The input is not UTF-8 text/, 10],
    ['{"k":"a"}\n{"k":\n{"k":"b"}\n', /1 row rejected: it is not JSON\. Line 2\./, 2],
  ]) {
    await give(page, "file", content);
    await expect(page.locator(".inputwarnings")).toContainText(note);
    await expect(page.locator(".keylist li")).toHaveCount(keys);
  }
});

test("a file's name stays after a reload", async ({ page }) => {
  await open(page, "v1:panel=load");
  await give(page, "cities.csv", Buffer.from("key,count\nmedan,3\nbandung,1\n"));
  await expect.poll(() => page.evaluate(() => history.state?.scenario)).toBeTruthy();
  await page.reload();
  await expect(page.locator(".source")).toHaveText("cities.csv: open it again to change how it is read");
});

test("a .gz and a workbook are opened, and what keeps one shut is said", async ({ page }) => {
  await open(page, "v1:panel=load");
  const issue = page.locator(".inputwarnings .failure");
  const two = Buffer.concat(["key,count\nmedan,3\n", "bandung,1\n"].map((text) => gzipSync(text)));
  await give(page, "keys.csv.gz", gzipSync("key,count\nmedan,3\nbandung,1\n"));
  await expect(said(page)).toHaveText("CSV: key key, weight count, 2 rows");
  for (const bytes of [two, two.subarray(0, 20)]) {
    await give(page, `${bytes.length}.csv.gz`, bytes);
    await expect(issue).toContainText("is damaged, or is several files joined into one");
  }
  await expect(page.locator(".keylist li")).toHaveCount(2);
  const book = (name) => readFileSync(new URL(`../fixtures/data/workbooks/${name}`, import.meta.url));
  await give(page, "orders.xlsx", book("orders.xlsx"));
  await expect(said(page)).toHaveText("Excel workbook: key customer_id, weight count, 3 rows");
  await expect(page.locator(".source button")).toContainText("orders.xlsx: Orders");
  await expect(page.locator(".keylist li").first()).toContainText("00042");
  await give(page, "locked.xlsx", book("locked.xlsx"));
  await expect(issue).toContainText("This workbook has a password");
  await give(page, "swelling.xlsx", book("swelling.xlsx"));
  await expect(issue).toContainText("This workbook is too large");
  await give(page, "keys.zip", book("keys.zip"));
  await expect(issue).toContainText("decompress the file");
});

test("lines that bring keys are there to copy", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "v1:a.name=clicks");
  await act(page, "edit").click();
  await page.getByText("Commands to export your keys").click();
  await page.getByRole("button", { name: "Copy command: With kcat" }).click();
  await expect(page.locator("[data-done]")).toHaveCount(1);
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  // As in the manual.
  expect(readFileSync(new URL("../../docs/files.md", import.meta.url), "utf8")).toContain(`\n${copied}\n`);
  await axe(page);
});

test("UTF-16, a printed table, JSON with paths, and names that are markup", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=load");
  await give(page, "utf16.csv", Buffer.from("\ufeffkey,count\nmédan,3\nbandung,1\n", "utf16le"));
  await expect(page.locator(".keylist li").first()).toContainText("médan");
  await give(page, "spark.txt", "+------+-----+\n|region|count|\n+------+-----+\n| medan|   12|\n|  bali|    7|\n+------+-----+\nonly showing top 2 rows\n");
  await expect(notes(page).first()).toContainText("omitted rows");
  await expect(page.locator(".keylist li").first()).toContainText("medan");
  await give(page, "nested.json", '[{"user":{"id":"u1"},"<img src=x onerror=alert(1)>":"y"},{"user":{"id":"u2"},"<img src=x onerror=alert(1)>":"z"}]');
  await expect(said(page)).toContainText("key user.id");
  await expect(page.locator(".key-candidates")).toContainText("<img src=x");
  await expect(page.locator(".frame img")).toHaveCount(0);
  await page.getByRole("button", { name: "nested.json" }).click();
  await page.getByRole("button", { name: "Close" }).click();
  await expect(page.locator(".source")).toHaveText("nested.json: open it again to change how it is read");
  await expect(page.locator(".keylist li")).toHaveCount(2);
});

test("a large file is read beside the page, and can be cancelled", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=load");
  const rows = "region,customer\n" + Array.from({ length: 400_000 }, (_, n) => `${n % 10 ? "jakarta" : "medan"},c-${n % 199}`).join("\n");
  // A hand is too slow for it on a quick machine: the button is pressed in the first frame that shows it.
  const pressed = page.evaluate(() => new Promise((resolve) => {
    const look = () => {
      const button = document.querySelector("co-partition").shadowRoot.querySelector('[data-act="cancel"]');
      if (!button || button.offsetParent === null) return requestAnimationFrame(look);
      button.click();
      resolve();
    };
    look();
  }));
  await file(page).setInputFiles({ name: "large.csv", mimeType: "text/csv", buffer: Buffer.from(rows) });
  await pressed;
  await expect(page.locator(".datain progress")).toBeHidden();
  await expect(page.locator(".keylist li")).toHaveCount(10);
  await give(page, "large.csv", rows);
  await expect(said(page)).toContainText("400,000 rows", { timeout: 20_000 });
  await field(page, "a").fill("6");
  // A column of customers tells more apart than one of regions.
  await expect(heaviest(page)).toHaveText(/^c-00.5%/);
  // What was read is beside the link, which says so; a preset takes its place.
  await preset(page, "hot-region");
  await expect(page.locator(".keylist li")).toHaveCount(5);
});

test("with many keys lists and tables follow sentence and charts by a frame, and say the same", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:workload=uniform&events=20000&keys=3000");
  await settled(page);
  const [sentence, at, later] = await page.evaluate(async () => {
    const element = document.querySelector("co-partition");
    const root = element.shadowRoot;
    const same = () => {
      const cells = [...root.querySelectorAll('[data-table="mapping"] tbody tr')].slice(0, 30).map((row) => row.querySelector('[data-col="b"]').textContent);
      const list = [...root.querySelectorAll('[role="option"]')].slice(0, 30).map((row) => row.querySelectorAll("b")[1].textContent);
      const rows = element.report.keys.rows.slice(0, 30);
      return [cells, list].every((shown) => shown.join() === rows.slice(0, shown.length).map(({ b }) => b).join() && shown.length >= 10);
    };
    const handle = root.querySelector('.topic-bar input[data-field="b"]');
    const changed = new Promise((resolve) => element.addEventListener("cp-change", () => resolve([root.querySelector(".says").textContent, same()]), { once: true }));
    handle.focus();
    handle.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowUp", bubbles: true }));
    const [sentence, at] = await changed;
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(() => requestAnimationFrame(resolve))));
    return [sentence, at, same()];
  });
  expect(sentence).toContain(await page.locator(".says strong").textContent());
  await expect(field(page, "b")).toHaveValue("9");
  expect([at, later]).toEqual([false, true]);
});

test("once the hand rests many keys have their marks and what else could be the key", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:workload=uniform&events=20000&keys=3000&panel=load");
  await settled(page);
  const keys = await page.locator("co-partition").evaluate((element) => element.report.load.a.keys);
  expect(keys).toBeGreaterThan(2000);
  expect((await table(page, "load-choices"))[0]).toMatchObject({ keys: keys.toLocaleString("en"), use: "now" });
  const canvas = page.locator('canvas[data-chart="load"]');
  await canvas.focus();
  await canvas.press("Home");
  await expect(page.locator('[data-table="load"] tr[data-marked]')).toHaveCount(1);
  await field(page, "a").press("ArrowUp");
  await settled(page);
  expect((await table(page, "load-choices"))[0]).toMatchObject({ use: "now" });
  await canvas.press("Home");
  await expect(page.locator('[data-table="load"] tr[data-marked]')).toHaveCount(1);
});

test("both topics are drawn, and a way to spread the load is taken from its line", async ({ page }) => {
  await open(page, "v1:a=8&b=6&panel=load", false);
  await disclose(page, "more");
  const [chart, shares] = [page.locator('canvas[data-chart="load"]'), page.locator(".ways .number")];
  const pointed = async (key) => {
    await chart.press(key);
    return page.locator('[aria-live="polite"].hidden').last();
  };
  await expect(chart).toHaveAccessibleName(/market-updates.*notifications/);
  await expect(await pointed("Home")).toContainText("market-updates");
  await expect(await pointed("End")).toContainText("notifications");
  await expect(page.locator(".heads")).toContainText("notifications");
  // Twice the partitions leave the busiest as it is, and halve the mean.
  await expect(page.locator(".ways li").last()).toContainText("12 partitions");
  await go(page, "v1:a=8&b=6&join=none&panel=load&load.of=a");
  await expect(page.locator(".ways [data-certain] .number")).toHaveAttribute("title", /^33/);
  const best = await shares.first().textContent();
  await page.locator(".ways button").first().click();
  await expect(page).toHaveURL(/a\.salt=5/);
  await expect(page.locator(".ways [data-certain] .number")).toHaveText(best);
});

/** A table with so many orders: unique ids, two regions and 50 customers. */
const orders = (length) => ["order_id,region,customer", ...Array.from({ length }, (_, n) => `ord-${n},${n % 3 ? "us-east" : "eu-west"},c-${n % 50}`)].join("\n");

test("a table opens on its candidate keys, and the arrow keys select one", async ({ page }) => {
  await open(page, "v1:origin=own&topics=1&rows=&a=12&a.client=java&members=4", false);
  await give(page, "orders.csv", orders(900));
  const cards = page.locator(".candidate");
  await expect(cards).toContainText([/order_id.*900 distinct.*no order/, /region.*2 distinct.*Ordered per region/, /customer.*50 distinct/]);
  await expect(page.locator("[data-warning]")).toHaveCount(0);
  await axe(page);
  await cards.first().getByRole("radio").press("ArrowRight");
  await expect(sentence(page)).toContainText(/^Keying by region puts 66.7% of the traffic on one partition\./);
  await expect(cards.nth(1).getByRole("radio")).toBeFocused();
  await expect(said(page)).toContainText("key region,");
  await act(page, "review").click();
  await expect(page.locator("[data-kept]")).toHaveText("Columns kept for the link: region.");
  await act(page, "done").click();
  const link = await page.locator("co-partition").evaluate(({ link }) => link);
  expect(link).toContain("us-east");
  expect(link).not.toMatch(/ord-1|c-1/);
  await act(page, "undo").click();
  await expect(cards.first().getByRole("radio")).toBeChecked();
});

test("a large table's candidates come with its first chart", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:origin=own&topics=1&rows=&a=12&a.client=java", false);
  await page.evaluate(() => {
    window.counts = new Set();
    addEventListener("cp-render", () => window.counts.add(document.querySelector("co-partition").report.settings.candidates?.length ?? 0), true);
  });
  await give(page, "orders.csv", orders(150_000));
  await expect(page.locator(".candidate")).toHaveCount(3);
  expect(await page.evaluate(() => [...window.counts].at(0))).toBe(3);
  await page.getByRole("radio", { name: /^region/ }).check();
  await expect(sentence(page)).toContainText("Keying by region puts 66.7%");
});

test("any column of a table can be added to the cards, and selected as the key", async ({ page }) => {
  await open(page, "v1:origin=own&topics=1&rows=&a=12&a.client=java&panel=load", false);
  const rows = Array.from({ length: 60 }, (_, n) => `2026-03-0${(n % 3) + 1},c-${n % 20},${n % 7}.50`);
  await give(page, "sales.csv", ["day,customer_id,price", ...rows].join("\n"));
  const add = page.getByRole("button", { name: "Compare another column" });
  const columns = page.getByRole("group", { name: "Compare another column" }).getByRole("button");
  await add.click();
  await expect(columns).toHaveText(["day", "price"]);
  await expect(page.locator(".candidate")).toHaveCount(0);
  await columns.first().press("Enter");
  await expect(page.getByRole("radio", { name: /^day 3 distinct/ })).toBeFocused();
  await expect(page.getByRole("radio", { name: /^customer_id/ })).toBeChecked();
  await page.keyboard.press("Space");
  await expect(sentence(page)).toContainText(/by day/);
  await add.click();
  await columns.press("Enter");
  await expect(page.locator(".candidate")).toContainText(["day", "customer_id", "price"]);
  await expect(page.getByRole("radio", { name: /^day/ })).toBeChecked();
  await expect(add).toBeHidden();

  // A weight that was not applied is one setting away, and the added column stays.
  await act(page, "review").click();
  await page.getByRole("combobox", { name: /price/ }).selectOption("weight");
  await expect(said(page)).toContainText("key day, weight price");
  await act(page, "done").click();
  await expect(page.locator(".candidate")).toContainText(["day", "customer_id"]);
  await expect(page.locator(".candidate")).toHaveCount(2);
});

test("a column without a name is added by its number", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:origin=own&topics=1&rows=&a=12&a.client=java&panel=load", false);
  await give(page, "sales.csv", Array.from({ length: 120_000 }, (_, n) => `2026-03-0${(n % 3) + 1},cust-${n % 200},2026-04-0${(n % 5) + 1}`).join("\n"));
  await page.getByRole("button", { name: "Compare another column" }).click();
  await page.getByRole("button", { name: "column 3" }).click();
  await page.getByRole("radio", { name: /^column 3 5 distinct/ }).check();
  await expect(sentence(page)).toContainText("by column 3");
  await expect(page.getByRole("radio", { name: /^column 2 200 distinct/ })).toBeVisible();
});

for (const [where, link] of [["the example", "v1:"], ["an empty scenario", "v1:origin=own"], ["two topics", "v1:origin=own&a=6&b=8&rows=k&panel=consumers"]])
  test(`a 5 MB table with a guessed key shows its cards without any action, in place of ${where}`, async ({ page }) => {
    await open(page, link);
    const row = (n) => `44445297${String(n % 3 ? n % 9973 : 7).padStart(8, "1")},2026-03-04T08:00:00,shop-${n % 499},1.50\n`;
    await give(page, "cards.csv", `card_number,paid_at,merchant,amount\n${Array.from({ length: 100_000 }, (_, n) => row(n)).join("")}`);
    // One card has a third of the rows, so a composite key follows.
    await expect(page.locator(".candidate .key")).toHaveText(["card_number", "merchant", "card_number+merchant"], { timeout: 20_000 });
    await expect(page.getByRole("radio", { name: /^merchant/ })).toBeChecked();
  });

test("a table with one possible key opens on Load, which names it", async ({ page }) => {
  await open(page, "v1:");
  await give(page, "rooms.csv", `at,room,co2\n${Array.from({ length: 90 }, (_, n) => `2026-03-04,${n % 3 ? 410 : 500 + n},${n}.5\n`).join("")}`);
  await expect(page.getByRole("tab", { name: "Load" })).toHaveAttribute("aria-selected", "true");
  await expect(sentence(page)).toContainText("Keyed by room");
});
