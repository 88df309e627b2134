// Clients, key formats and null shares: what people choose, what the page answers, and the trace of a key.

import { column, expect, field, go, open, panel, preset, sentence, settled, table, test, typeKeys, verdict } from "./support.mjs";

/** A choice out of a list. */
const select = (page, id) => page.locator(`select[data-field="${id}"]`);
const fix = (page) => page.locator(".fix code");
const light = (page, id) => page.locator(`[data-light="${id}"]`);
/** What a fix costs, and what it leaves as it is. */
const cost = (page) => page.locator(".fix .cost");
/** Opens what few people set: schema id, records without a key, join. */
const more = (page) => page.getByRole("button", { name: "More settings for market-updates" }).click();

/** The answers of all clients, by the ids of their rows. */
async function clients(page) {
  await settled(page);
  const rows = await page.locator('table[data-table="clients"] tbody tr').evaluateAll((rows) =>
    rows.flatMap((row) => row.dataset.rows.split(" ").map((id) => [id, ["a", "b"].map((col) => row.querySelector(`[data-col=${col}]`).textContent).join(" ")])));
  return Object.fromEntries(rows);
}

test("another client sends the keys elsewhere, and its own setting mends it", async ({ page }) => {
  await open(page, "v1:b=6");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
  await select(page, "b.client").selectOption("confluent-kafka-python");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "hash-differs");
  await expect(light(page, "partitioner")).toContainText("murmur2 and crc32");
  await expect(fix(page)).toHaveText('"partitioner": "murmur2_random"');
  await expect(cost(page)).toContainText("Change every producer of the topic.");
  await select(page, "b.client").selectOption("confluent-kafka-python/librdkafka-murmur2-random");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
  await expect(light(page, "partitioner")).toContainText("murmur2");
  await expect(page).toHaveURL(/b\.client=confluent-kafka-python\/librdkafka-murmur2-random/);
  await page.reload();
  await expect(select(page, "b.client")).toHaveValue("confluent-kafka-python/librdkafka-murmur2-random");
});

test("a client that has no such setting is said to have none", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&b.client=kafka-rust");
  await expect(cost(page)).toContainText("No setting is known");
  await expect(page.locator(".fix button.copy")).toBeHidden();
  await select(page, "b.client").selectOption("custom");
  await expect(sentence(page)).toContainText("This partitioner is not simulated.");
  await panel(page, "change");
  await go(page, "v1:a.client=custom&panel=change");
  await expect(sentence(page)).toContainText("This partitioner is not simulated.");
  await go(page, "v1:a.client=java-round-robin&panel=change");
  await expect(sentence(page)).toContainText("there is no per-key ordering to break.");
  // It hashes keys, but these are no text.
  await go(page, "v1:a=6&b=6&b.client=event-hubs&b.format=hex&rows=ff;fe");
  await expect(sentence(page)).toContainText("these bytes are not valid text.");
});

test("every rule that differs has its light, its silence and its fix", async ({ page }) => {
  await open(page, "v1:b.client=kcat&b.format=json");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "count-differs");
  for (const id of ["key", "count", "partitioner"]) await expect(light(page, id)).toHaveAttribute("data-on", "false");
  await expect(light(page, "key")).toContainText("text and JSON string");
  await expect(page.locator('[data-side="mapping"] .notes')).toContainText("key bytes differ");
  await expect(page.locator(".leaves")).toContainText("1 of 6");
  await page.getByRole("button", { name: "Next fix" }).click();
  await page.getByRole("button", { name: "Next fix" }).click();
  await expect(fix(page)).toContainText("a key serializer that writes text, UTF-8");
  await expect(cost(page)).toContainText("Still different: partition count, partitioner.");
  await page.getByRole("button", { name: "Next fix" }).click();
  await expect(page.locator(".fix")).toContainText("Recreate notifications");
  // A GlobalKTable is looked up by the bytes of a key, and by nothing else.
  await more(page);
  await select(page, "join").selectOption("global");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "bytes-differ");
  await select(page, "b.format").selectOption("text");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "not-needed");
  for (const id of ["count", "partitioner"]) await expect(light(page, id)).toHaveCount(0);
  await select(page, "join").selectOption("foreign-key");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "hash-differs");
  await expect(fix(page)).toHaveText("-X partitioner=murmur2_random");
});

test("what is built on the Java client has names of its own for a serializer", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&b.format=json&b.client=kafka-connect");
  await expect(fix(page)).toHaveText("Give the producer of notifications a key serializer that writes text, UTF-8.");
});

test("picking Debezium sets its key format, and picking another client resets it", async ({ page }) => {
  await open(page, "v1:b=6");
  await select(page, "b.client").selectOption("debezium");
  await expect(select(page, "b.format")).toHaveValue("pattern");
  await select(page, "b.client").selectOption("java");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
});

test("what is the same at this count is not called luck of these keys", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:a=8&b=8&b.client=platformatic");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned-by-luck");
  await expect(page.locator('[data-side="mapping"] .notes')).toContainText("Every key matches because this partition count is a power of two");
  await field(page, "a").fill("1");
  await field(page, "b").fill("1");
  await expect(page.locator('[data-side="mapping"] .notes')).toContainText("With one partition per topic, every key matches.");
});

test("the Java client's serializer is a line of its configuration", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&a.format=long&rows=1;2;3");
  await expect(fix(page)).toHaveText("key.serializer=org.apache.kafka.common.serialization.StringSerializer");
  await page.getByRole("button", { name: "Next fix" }).click();
  await expect(fix(page)).toHaveText("key.serializer=org.apache.kafka.common.serialization.LongSerializer");
});

test("a key that its format cannot take is left out, counted, and kept as typed", async ({ page }) => {
  await open(page, "v1:b=6");
  await typeKeys(page, "1,3\n2,1\nabc,4\n99999999999999999999,1\n");
  await select(page, "a.format").selectOption("long");
  const issue = page.locator(`#${await select(page, "a.format").getAttribute("aria-describedby")}`);
  await expect(issue).toContainText("Skipped “abc”: not a valid number for this format.");
  await expect(issue).toContainText("out of range for this format.");
  await expect(select(page, "a.format")).toHaveAttribute("aria-invalid", "true");
  await expect(sentence(page)).toContainText("2 keys were skipped");
  const rows = await table(page, "mapping");
  expect(rows.find((row) => row.key === "abc")).toMatchObject({ a: "skipped", b: "skipped", "lines-up": "skipped" });
  await expect(page.locator('textarea[data-field="rows"]')).toHaveValue("1,3\n2,1\nabc,4\n99999999999999999999,1\n");
  await select(page, "a.format").selectOption("text");
  await expect(issue).toBeHidden();
  expect(await column(page, "mapping", "lines-up")).toEqual(["yes", "yes", "yes", "yes"]);
});

test("the bytes are always there, with a schema id among them and in either form of a character", async ({ page }) => {
  await open(page, "v1:b=6");
  await more(page);
  const bytes = page.locator(".rest.a .bytes");
  await expect(bytes).toHaveText("42 42 43 41");
  await select(page, "a.format").selectOption("schema-registry");
  await expect(bytes).toHaveText("00 00 00 00 01 42 42 43 41");
  await field(page, "a.schema").fill("258");
  await expect(bytes).toHaveText("00 00 00 01 02 42 42 43 41");
  await field(page, "a.schema").fill("0");
  await expect(page.locator(`#${await field(page, "a.schema").getAttribute("aria-describedby")}`)).toHaveText("0 is below the minimum. Using 1.");
  await select(page, "b.format").selectOption("schema-registry");
  await field(page, "b.schema").fill("2");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "bytes-differ");
  await expect(light(page, "key")).toContainText("Schema Registry, bytes, schema 1 and Schema Registry, bytes, schema 2");
  // A character with two forms can be written as either.
  await select(page, "a.format").selectOption("text");
  await typeKeys(page, "cafe\u0301\n");
  await expect(bytes).toHaveText("63 61 66 65 cc 81");
  await page.getByRole("button", { name: "NFC" }).click();
  await expect(bytes).toHaveText("63 61 66 c3 a9");
  await expect(page.getByRole("button", { name: "NFC" })).toHaveAttribute("aria-pressed", "true");
  await page.getByRole("button", { name: "NFD" }).click();
  await expect(bytes).toHaveText("63 61 66 65 cc 81");
  await typeKeys(page, "plain\n");
  await expect(page.getByRole("button", { name: "NFC" })).toBeHidden();
});

test("what a client draws is spread, said to be random, and in no share", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b.client=librdkafka-random");
  await expect(sentence(page)).toContainText("librdkafka random ignores keys, so on average 12.5% of the traffic matches.");
  expect(new Set(await column(page, "mapping", "b"))).toEqual(new Set(["random"]));
  await panel(page, "load");
  const rows = await table(page, "load");
  expect(rows.filter((row) => row.topic === "notifications").map((row) => [row.keys, row.weight, row.random])).toEqual(Array(8).fill(["0", "0", "≈ 12.5"]));
  expect(rows[0]).toMatchObject({ keys: "3", weight: "54", share: "54%", random: "0" });
  await more(page);
  await field(page, "a.null").fill("20");
  await expect(sentence(page)).toContainText("Records with a null key (weight 25) go to a random partition.");
  expect((await table(page, "load"))[0].random).toBe("≈ 4.17");
  await field(page, "a.null").fill("100");
  await expect(page.locator(`#${await field(page, "a.null").getAttribute("aria-describedby")}`)).toHaveText("100 is above the maximum. Using 99.");
});

test("records without a key go where the client sends them", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:a.null=50&a.client=librdkafka-consistent&panel=load");
  await expect(sentence(page)).toContainText("Records with a null key (weight 100) go to partition 0.");
  expect((await table(page, "load"))[0]).toMatchObject({ partition: "0", weight: expect.stringMatching(/^1\d\d$/) });
});

test("where only the members differ, the paths part at the last step", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&members=4&assignor=roundrobin&panel=trace");
  await expect(sentence(page)).toHaveText("BBCA goes to partition 0 in both topics. market-updates has 6 partitions; notifications has 6. Every step is the same. Consumer m0 reads it from one topic, m2 from the other.");
  await expect(page.locator(".box.at-member")).toHaveText(["market-updatesm0", "notificationsm2"]);
  await expect(page.locator(".box.own")).toHaveCount(2);
  // Kinesis shares out the whole hash: nothing but the counts differs. And a key that a format cannot take is not the client's fault.
  await go(page, "v1:a.client=kinesis&b.client=kinesis&panel=trace");
  await expect(sentence(page)).toContainText("BBCA goes to partition 4 in market-updates and 6 in notifications. market-updates has 6 partitions; notifications has 8. The hash is the same");
  await go(page, "v1:a.format=uuid&panel=trace");
  await expect(sentence(page)).toContainText("BBCA was skipped");
});

test("every step of a key for both topics, and where every other client sends it", async ({ page }) => {
  await open(page, "v1:panel=trace");
  await expect(sentence(page)).toHaveText("BBCA goes to partition 0 in market-updates and 2 in notifications. market-updates has 6 partitions; notifications has 8. The hash is the same, but it is taken modulo 6 vs 8.");
  const steps = Object.fromEntries((await table(page, "trace")).map((row) => [row.step, [row.a, row.b]]));
  expect(steps).toMatchObject({
    text: ["BBCA", "BBCA"],
    bytes: ["42 42 43 41", "42 42 43 41"],
    hash: ["murmur2", "murmur2"],
    hex: ["0xc9ecb712", "0xc9ecb712"],
    unsigned: ["3387733778", "3387733778"],
    signed: ["-907233518", "-907233518"],
    "sign handling": ["1240250130", "1240250130"],
    modulo: ["6", "8"],
    partition: ["0", "2"],
    consumer: ["m0", "m0"],
  });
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
  await open(page, "v1:b.client=platformatic&panel=trace");
  await typeKeys(page, Array.from({ length: 1000 }, (_, n) => `user-${n}`).join("\n"));
  const cell = async (row, col) => Number(await page.locator(`table[data-table="agreement"] tr[data-rows~="${row}"] [data-col="${col}"]`).textContent());
  await expect.poll(() => cell("java", "platformatic")).toBe(0);
  const below = await cell("platformatic", "java");
  expect(below).toBeGreaterThan(45);
  expect(below).toBeLessThan(55);
  const librdkafka = await cell("librdkafka-consistent-random", "java");
  expect(librdkafka).toBeGreaterThan(79);
  expect(librdkafka).toBeLessThan(88);
  await field(page, "b").fill("6");
  await expect.poll(() => cell("java", "platformatic")).toBe(below);
});

/** The presets from public reports, with what their reporters saw in topic A and in topic B. */
const REPORTED = {
  "kafkajs-357": [["9", "6"]],
  "kafkajs-1154": [["10", "9"]],
  "confluent-kafka-python-1481": [["40", "36"]],
  "node-rdkafka-616": [["4", "9"], ["5", "6"]],
  "node-rdkafka-817": [["26", "23"]],
  "fluent-plugin-kafka-397": [["5", "3"]],
  "sarama-1213": [["5", "5"], ["0", "0"], ["7", "6"], ["8", "5"], ["4", "4"], ["5", "8"]],
  "confluent-kafka-dotnet-1729": [["13", "12"]],
};

test("presets from public reports show their numbers and lead to the report", { tag: "@full" }, async ({ page }) => {
  await open(page);
  for (const [id, places] of Object.entries(REPORTED)) {
    await preset(page, id);
    await expect(page.locator(`[data-preset="${id}"]`)).toHaveAttribute("aria-current", "true");
    await settled(page);
    const rows = await page.evaluate(() => document.querySelector("co-partition").report.keys.rows);
    expect(rows.map(({ a, b }) => [String(a), String(b)]), id).toEqual(places);
    const report = page.locator("[data-side]:visible .notes a");
    await expect(report).toHaveAttribute("href", /^https:\/\/github\.com\/[\w-]+\/[\w-]+\/issues\/\d+$/);
    await expect(report).toHaveAttribute("rel", "noopener noreferrer");
    await expect(page.locator("[data-side]:visible .notes")).toContainText("Bug report");
  }
});

test("a link that names no client keeps the one before, and says so", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6&b.client=nobody&a.format=xml&join=outer&a.null=-1");
  await expect(select(page, "b.client")).toHaveValue("java");
  await expect(page.locator(`#${await select(page, "b.client").getAttribute("aria-describedby")}`)).toHaveText("“nobody” is not a valid option. Still using java.");
  await expect(page.locator(".answer > .issue")).toContainText("“outer” is not a valid option");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "aligned");
});

test("shards of a Kinesis stream are pasted as the AWS CLI prints them", async ({ page }) => {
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
  await more(page);
  await expect(field(page, "a.shards")).toBeHidden();
  await select(page, "a.client").selectOption("kinesis");
  await paste(JSON.stringify({ Shards: shards }, null, 4));
  await expect(page).toHaveURL(/a=3&a\.shards=0:7,2:8[0-9a-f]+,3:f&/);
  await expect(partition).toContainText("2 (shardId-000000000003)");
  // What cannot be taken stays there to be mended, and the shards before it count.
  const torn = JSON.stringify({ Shards: shards.slice(0, 3) });
  await paste(torn);
  await expect(field(page, "a.shards")).toHaveValue(torn);
  await expect(page.locator(`#${await field(page, "a.shards").getAttribute("aria-describedby")}`)).toContainText("gap or overlap at shardId-000000000002");
  await expect(partition).toContainText("2 (shardId-000000000003)");
  await paste("");
  await expect(page).toHaveURL(/#v1:a=3&a\.client/);
  await expect(partition).not.toContainText("shardId");
});

test("on a phone clients and formats are a touch away", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, "v1:b=6&lang=id");
  await select(page, "b.client").selectOption("kcat");
  await expect(verdict(page)).toHaveAttribute("data-verdict", "hash-differs");
  await panel(page, "trace");
  await expect(sentence(page)).toContainText("Java meng-hash key dengan murmur2, kcat dengan crc32");
  const wide = await page.evaluate(() => document.documentElement.scrollWidth);
  expect(wide).toBeLessThanOrEqual(360);
});

test("under the steps the answers of both topics' clients come first, a line each", async ({ page }) => {
  await open(page, "v1:b=6&b.client=sarama-hash&pin=BBCA&panel=trace", false);
  const rows = page.locator('[data-table="answers"] tbody tr');
  await expect(rows.locator("b")).toHaveText(["Java", "Sarama"]);
  expect((await rows.locator(".number").allTextContents()).slice(0, 3)).toEqual(["0", "5", "2"]);
  await expect(rows.nth(2)).toContainText("librdkafka");
});
