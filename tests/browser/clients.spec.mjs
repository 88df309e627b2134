// Clients, key formats and null shares: what people choose, what the page answers, and the trace of a key.

import { act, applyFix, closeMenu, column, disclose, expect, field, go, menu, open, panel, preset, sentence, settled, sideways, table, test, typeKeys, verdict } from "./support.mjs";

/** A visible select. */
const select = (page, id) => page.locator(`select[data-field="${id}"]`).filter({ visible: true });
const fix = (page) => page.locator(".fix code");
const light = (page, id) => page.locator(`[data-light="${id}"]`);
/** The message that describes a control. */
const issueOf = async (control) => control.page().locator(`#${await control.getAttribute("aria-describedby")}`);

/** Chooses a topic's setting, such as `b.client`, in its popover, which stays open. */
async function choose(page, id, value) {
  await menu(page, `topic-${id[0]}`);
  await select(page, id).focus();
  await select(page, id).selectOption(value);
}

/** Opens the settings of topic A or B that few people change. */
async function rare(page, side) {
  const rest = (await menu(page, `topic-${side}`)).locator(".rest");
  if ((await rest.getAttribute("open")) === null) await rest.locator("summary").click();
  return rest;
}

/** The answers of all clients, by the ids of their rows. */
async function clients(page) {
  await settled(page);
  const rows = await page.locator('table[data-table="clients"] tbody tr').evaluateAll((rows) =>
    rows.flatMap((row) => row.dataset.rows.split(" ").map((id) => [id, ["a", "b"].map((col) => row.querySelector(`[data-col=${col}]`).textContent).join(" ")])));
  return Object.fromEntries(rows);
}

test("another client sends the keys elsewhere, and its own setting fixes that", async ({ page }) => {
  await open(page, "v1:b=6", false);
  await disclose(page, "checks");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
  await choose(page, "b.client", "confluent-kafka-python");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "hash-differs");
  await expect(light(page, "partitioner")).toContainText("murmur2 and crc32");
  await closeMenu(page);
  await act(page, "preview").click();
  await expect(fix(page)).toHaveText('"partitioner": "murmur2_random"');
  await expect(page.locator(".fix")).toContainText("Change every producer of the topic.");
  await act(page, "apply").click();
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
  await expect(light(page, "partitioner")).toHaveAttribute("data-on", "true");
  await expect(page).toHaveURL(/b\.client=confluent-kafka-python\/librdkafka-murmur2-random/);
  await page.reload();
  await menu(page, "topic-b");
  await expect(select(page, "b.client")).toHaveValue("confluent-kafka-python/librdkafka-murmur2-random");
});

test("a client without such a setting gets advice and no fix", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&b.client=kafka-rust", false);
  await expect(page.locator(".fix")).toContainText("No setting is known");
  await expect(page.locator(".fix button")).toHaveCount(0);
});

test("every failed check is listed and has its fix, and the kind of join decides which checks apply", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b.client=kcat&b.format=json", false);
  await disclose(page, "checks");
  for (const id of ["key", "count", "partitioner"]) await expect(light(page, id)).toHaveAttribute("data-on", "false");
  await expect(light(page, "key")).toContainText("text and JSON string");
  await act(page, "preview").click();
  const ways = page.getByRole("group", { name: "Co-partition both topics" });
  await expect(ways.getByRole("radio")).toHaveCount(6);
  await ways.getByRole("radio", { name: "Serialize the keys of notifications" }).check();
  await expect(page.locator(".fix .how")).toContainText("a key serializer that writes text, UTF-8");
  await expect(page.locator(".fix")).toContainText("Still different: partition count, partitioner.");
  await panel(page, "consumers");
  // A GlobalKTable is looked up by the bytes of a key, and by nothing else.
  await select(page, "join").selectOption("global");
  await panel(page, "mapping");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "bytes-differ");
  await applyFix(page);
  await expect(verdict(page)).toHaveAttribute("data-verdict", "not-needed");
  await expect(light(page, "key")).toBeVisible();
  for (const id of ["count", "partitioner"]) await expect(light(page, id)).toHaveCount(0);
  await select(page, "join").selectOption("foreign-key");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "hash-differs");
  await act(page, "preview").click();
  await expect(fix(page)).toHaveText("-X partitioner=murmur2_random");
});

test("picking Debezium sets its key format, and picking another client resets it", async ({ page }) => {
  await open(page, "v1:b=6");
  await choose(page, "b.client", "debezium");
  await expect(select(page, "b.format")).toHaveValue("pattern");
  await select(page, "b.client").selectOption("java");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
});

test("a key that its format cannot take is left out, counted, and kept as typed", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6");
  await typeKeys(page, "1,3\n2,1\nabc,4\n99999999999999999999,1\n");
  await choose(page, "a.format", "long");
  const issue = await issueOf(select(page, "a.format"));
  await expect(issue).toContainText("Skipped “abc”: not a valid number for this format.");
  await expect(issue).toContainText("out of range for this format.");
  await expect(select(page, "a.format")).toHaveAttribute("aria-invalid", "true");
  await expect(page.locator(".screenful")).toContainText("2 keys were skipped");
  const rows = await table(page, "mapping");
  expect(rows.find((row) => row.key === "abc")).toMatchObject({ a: "skipped", b: "skipped", "lines-up": "skipped" });
  await expect(page.locator('textarea[data-field="rows"]')).toHaveValue("1,3\n2,1\nabc,4\n99999999999999999999,1\n");
  await select(page, "a.format").selectOption("text");
  await expect(issue).toBeHidden();
  expect(await column(page, "mapping", "lines-up")).toEqual(["yes", "yes", "yes", "yes"]);
});

test("the bytes are always there, with a schema id among them and in either form of a character", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6");
  const bytes = (await rare(page, "a")).locator(".bytes");
  await expect(bytes).toHaveText("42 42 43 41");
  await select(page, "a.format").selectOption("schema-registry");
  await expect(bytes).toHaveText("00 00 00 00 01 42 42 43 41");
  await field(page, "a.schema").fill("258");
  await expect(bytes).toHaveText("00 00 00 01 02 42 42 43 41");
  await field(page, "a.schema").fill("0");
  await expect(await issueOf(field(page, "a.schema"))).toHaveText("0 is below the minimum. Using 1.");
  await choose(page, "b.format", "schema-registry");
  await rare(page, "b");
  await field(page, "b.schema").fill("2");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "bytes-differ");
  await disclose(page, "checks");
  await expect(light(page, "key")).toContainText("Schema Registry, bytes, schema 1 and Schema Registry, bytes, schema 2");
  // A character with two forms can be written as either.
  await choose(page, "a.format", "text");
  await closeMenu(page);
  await typeKeys(page, "cafe\u0301\n");
  for (const [form, hex] of [["NFD", "63 61 66 65 cc 81"], ["NFC", "63 61 66 c3 a9"], ["NFD", "63 61 66 65 cc 81"]]) {
    await page.getByRole("button", { name: form }).click();
    await expect(page.getByRole("button", { name: form })).toHaveAttribute("aria-pressed", "true");
    await rare(page, "a");
    await expect(bytes).toHaveText(hex);
    await closeMenu(page);
  }
  await typeKeys(page, "plain\n");
  await expect(page.getByRole("button", { name: "NFC" })).toBeHidden();
});

test("a share of null keys is set for a topic, within its limits", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b.client=librdkafka-random&panel=load");
  await rare(page, "a");
  await field(page, "a.null").fill("20");
  await expect(page.locator(".screenful")).toContainText("Records with a null key (weight 25) go to a random partition.");
  expect((await table(page, "load"))[0].random).toBe("≈ 4.17");
  await field(page, "a.null").fill("100");
  await expect(await issueOf(field(page, "a.null"))).toHaveText("100 is above the maximum. Using 99.");
});

test("where only the consumers differ, the paths fork at the last step", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&members=4&assignor=roundrobin&panel=trace", false);
  await expect(page.locator(".box.at-member")).toHaveText([/market-updates(consumer )?0$/, /notifications(consumer )?2$/]);
  await expect(page.locator(".box.own")).toHaveCount(2);
  await go(page, "v1:a.format=uuid&panel=trace");
  await expect(sentence(page)).toContainText("BBCA was skipped");
  await expect(page.locator(".box.a.at-partition")).toHaveAttribute("data-none");
});

test("every step of a key for both topics, and where every other client sends it", async ({ page }) => {
  await open(page);
  await page.locator(".keylist li", { hasText: "BBCA" }).click();
  await act(page, "trace").click();
  await expect(sentence(page)).toContainText("BBCA goes to partition 0 in market-updates and 2 in notifications.");
  expect(await table(page, "trace")).toContainEqual({ step: "hex", a: "0xc9ecb712", b: "0xc9ecb712" });
  await expect(page.locator(".box.own.at-divisor[data-first]")).toHaveCount(2);
  // The same key on every client, those that agree together.
  const answers = await clients(page);
  for (const id of ["java", "kafkajs-2", "kafka-python", "aiokafka", "franz-go", "sarama-murmur2"]) expect(answers[id], id).toBe("0 2");
  expect(answers["librdkafka-consistent-random"]).toBe("2 4");
  expect(answers.platformatic).toBe("2 2");
  expect(answers["kafkajs-1"]).not.toBe("0 2");
  expect(answers["java-round-robin"]).toBe("round-robin round-robin");
  expect(answers.custom).toBe("not computed not computed");
  // Programs that are built on a client stand beside it.
  await expect(page.locator('tr[data-rows~="librdkafka-consistent-random"] [data-col="clients"]').first()).toContainText("librdkafka, confluent-kafka-python, ");
  await page.locator(".keylist li", { hasText: "UNVR" }).click();
  await expect(sentence(page)).toContainText("UNVR goes to partition 3 in both topics.");
  await expect(sentence(page)).toContainText("The partitions match by chance.");
});

test("a missing mask is invisible at 8 and breaks half of the keys at 6", { tag: "@full" }, async ({ page }) => {
  await open(page, `v1:b.client=platformatic&panel=trace&rows=${Array.from({ length: 1000 }, (_, n) => `user-${n}`).join(";")}`);
  const cell = async (row, col) => Number(await page.locator(`table[data-table="agreement"] tr[data-rows~="${row}"] [data-col="${col}"]`).textContent());
  await expect.poll(() => cell("java", "platformatic")).toBe(0);
  const below = await cell("platformatic", "java");
  expect(below).toBeGreaterThan(45);
  expect(below).toBeLessThan(55);
  const librdkafka = await cell("librdkafka-consistent-random", "java");
  expect(librdkafka).toBeGreaterThan(79);
  expect(librdkafka).toBeLessThan(88);
  await field(page, "b").press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await expect.poll(() => cell("java", "platformatic")).toBe(below);
});

test("an example from a public report links to it", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await preset(page, "kafkajs-357");
  const report = page.locator(".notes section", { hasText: "Bug report" }).getByRole("link");
  await expect(report).toHaveAttribute("href", "https://github.com/tulios/kafkajs/issues/357");
  await expect(report).toHaveAttribute("rel", "noopener noreferrer");
});

test("a link that names no client keeps the one before, and says so", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&b.client=nobody&a.format=xml&join=outer&a.null=-1");
  const refusal = "“nobody” is not a valid option. Still using java.";
  await expect(page.locator(".screenful > .issue")).toContainText("“outer” is not a valid option");
  await expect(page.locator(".screenful > .issue")).toContainText(refusal);
  await menu(page, "topic-b");
  await expect(select(page, "b.client")).toHaveValue("java");
  await expect(await issueOf(select(page, "b.client"))).toHaveText(refusal);
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
});

test("shards of a Kinesis stream are pasted as the AWS CLI prints them", { tag: "@full" }, async ({ page }) => {
  const half = 2n ** 127n;
  const shard = (number, first, last, ended) => ({
    ShardId: `shardId-${String(number).padStart(12, "0")}`,
    HashKeyRange: { StartingHashKey: String(first), EndingHashKey: String(last) },
    SequenceNumberRange: { StartingSequenceNumber: "1", ...(ended && { EndingSequenceNumber: "2" }) },
  });
  const shards = [shard(0, 0, half - 1n), shard(1, half, 2n * half - 1n, true), shard(2, half, half + 9n), shard(3, half + 10n, 2n * half - 1n)];
  const paste = async (text) => {
    await field(page, "a.shards").click();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.insertText(text);
  };
  const partition = page.locator('table[data-table="trace"] tbody tr').filter({ hasText: "partition" });
  await open(page, "v1:a=6&b=6&panel=trace");
  await rare(page, "a");
  await expect(field(page, "a.shards")).toBeHidden();
  await choose(page, "a.client", "kinesis");
  await paste(JSON.stringify({ Shards: shards }, null, 4));
  await expect(page).toHaveURL(/a=3&a\.shards=0:7,2:8[0-9a-f]+,3:f&/);
  await expect(partition).toContainText("2 (shardId-000000000003)");
  // What cannot be taken stays there to be mended, and the shards before it count.
  const torn = JSON.stringify({ Shards: shards.slice(0, 3) });
  await paste(torn);
  await expect(field(page, "a.shards")).toHaveValue(torn);
  await expect(await issueOf(field(page, "a.shards"))).toContainText("gap or overlap at shardId-000000000002");
  await expect(partition).toContainText("2 (shardId-000000000003)");
  await paste("");
  await expect(page).toHaveURL(/#v1:a=3&a\.client/);
  await expect(partition).not.toContainText("shardId");
});

test("on a phone clients and formats are a touch away", { tag: "@full" }, async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, "v1:b=6&lang=id");
  await choose(page, "b.client", "kcat");
  await expect(select(page, "b.format")).toBeInViewport({ ratio: 1 });
  await expect(verdict(page)).toHaveAttribute("data-verdict", "hash-differs");
  await panel(page, "trace");
  await expect(sentence(page)).toContainText("Java meng-hash key dengan murmur2, kcat dengan crc32");
  expect(await sideways(page)).toBe(0);
});

test("under the steps the answers of both topics' clients come first, a line each", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&b.client=sarama-hash&pin=BBCA&panel=trace", false);
  const rows = page.locator('[data-table="answers"] tbody tr');
  await expect(rows.locator("b")).toHaveText(["Java", "Sarama"]);
  expect((await rows.locator(".number").allTextContents()).slice(0, 3)).toEqual(["0", "5", "2"]);
  await expect(rows.nth(2)).toContainText("librdkafka");
});
