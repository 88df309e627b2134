// The Redis panel: commands typed as into redis-cli, a cluster pasted as its nodes tell of it, and what tags would do.

import { act, axe, closeMenu, column, disclose, expect, field, go, menu, open, preset, sentence, settled, sideways, table, test, verdict } from "./support.mjs";

const box = (page) => page.locator('textarea[data-field="redis.command"]');
const layout = (page) => page.locator('textarea[data-field="redis.layout"]');
const choice = (page, id) => page.locator(`select[data-field="redis.${id}"]`);
const tags = (page) => page.getByRole("switch", { name: "Hash tags" });
const reply = (page) => page.locator(".reply");
/** Chooses the server, client or node in the cluster's popover. */
const choose = async (page, id, value) => {
  await menu(page, "cluster");
  await choice(page, id).selectOption(value);
  await closeMenu(page);
};
/** The user's own keys are hashed as typed until pair patterns are chosen. */
const patterns = async (page) => {
  await (await menu(page, "cluster")).locator('[data-field="redis.keys"][data-value="patterns"]').click();
  await closeMenu(page);
};
/** Opens the page with the replies to the commands. */
const openReplies = async (page, link) => {
  await open(page, link, false);
  await disclose(page, "more");
};
const reasons = (page) => page.locator('table[data-table="redis-command"] tbody [data-col="reason"]');
const type = async (page, text) => {
  await box(page).fill(text);
  await settled(page);
};

/** Pastes in place of what is there, as people do with much of it. */
const paste = async (page, text) => {
  await box(page).evaluate((box, text) => {
    box.select();
    const data = new DataTransfer();
    data.setData("text/plain", text);
    box.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true, composed: true }));
  }, text);
  await settled(page);
};

const NODES = (await import("node:fs")).readFileSync(new URL("../fixtures/redis/layouts/nodes.txt", import.meta.url), "utf8");

test("the command follows the pair, and its reply says why it is refused", async ({ page }) => {
  await openReplies(page, "v1:panel=redis&pin=BBCA");
  await expect(box(page)).toHaveValue("MGET market:BBCA notif:BBCA");
  await expect(reply(page)).toContainText("CROSSSLOT Keys in request don't hash to the same slot");
  await expect(reasons(page)).toContainText("Both are on master 1, but a command needs a single slot.");
  await expect(page.locator('[data-col="command"] [data-blamed] .hashed')).toHaveText(["market:BBCA", "notif:BBCA"]);
  await tags(page).click();
  await expect(tags(page)).toBeChecked();
  await expect(box(page)).toHaveValue("MGET market:{BBCA} notif:{BBCA}");
  await expect(reply(page)).toHaveText("Slot 12355 is served by master 2.");
  await expect(page.locator('[data-col="command"] .hashed')).toHaveText(["BBCA", "BBCA"]);
});

test("the fix's migration warning stays for the whole preview", { tag: "@full" }, async ({ page }) => {
  const [fix, warning] = [page.locator(".fix"), page.locator(".fix").getByText("Migrate stored keys to the new names first.")];
  const inPreview = async () => {
    await settled(page);
    await expect(act(page, "apply")).toBeVisible();
    await expect(warning).toBeInViewport({ ratio: 1 });
    await expect(fix.locator("code")).toContainText("MGET 'market:{BBCA}' 'notif:{BBCA}'");
    await expect(sentence(page)).toContainText("would");
    await expect(page.getByText("No change needed")).toHaveCount(0);
  };
  await open(page, "crossslot", false);
  await act(page, "preview").click();
  await inPreview();
  // Nothing that only looks at the preview ends it.
  await page.locator(".keylist li").nth(1).click();
  await inPreview();
  await menu(page, "share");
  await page.keyboard.press("Escape");
  await inPreview();
  await page.setViewportSize({ width: 1000, height: 700 });
  await inPreview();
  await act(page, "back").click();
  await expect(tags(page)).not.toBeChecked();
  await act(page, "preview").click();
  await inPreview();
  await act(page, "apply").click();
  await expect(tags(page)).toBeChecked();
  await expect(verdict(page)).toHaveAttribute("data-verdict", "one-slot");
});

test("each line is answered by the master that is asked, a transaction at its end", { tag: "@full" }, async ({ page }) => {
  await openReplies(page, "v1:panel=redis");
  await type(page, "MULTI\nSET market:BBCA 1\nSET notif:BBCA 2\nEXEC\nGET market:BBRI\n");
  expect(await column(page, "redis-command", "answer")).toEqual(["ok", "QUEUED", "QUEUED", "CROSSSLOT", "ok"]);
  expect(await page.locator('[data-col="command"] [data-blamed]').allTextContents()).toEqual(["market:BBCA", "notif:BBCA"]);
  await expect(reply(page)).toContainText("CROSSSLOT");
  await choose(page, "node", "0");
  expect(await column(page, "redis-command", "answer")).toEqual(["ok", "MOVED", "MOVED", "EXECABORT", "ok"]);
  await expect(reasons(page).nth(1)).toContainText("MOVED 9301 127.0.0.1:7001");
  await expect(reasons(page).nth(1)).toContainText("Slot 9301 is on master 1, not 0.");
  // A cluster client follows at once.
  await choose(page, "node", "");
  await type(page, "GET market:BBCA");
  expect(await column(page, "redis-command", "answer")).toEqual(["ok"]);
});

test("what is wrong is told in the server's words where it has some", { tag: "@full" }, async ({ page }) => {
  await openReplies(page, "v1:panel=redis");
  await type(page, 'GET "a\nNOSUCH a\nGET\nEVAL "return 1" 2 {x}1 {x}2 y z\nSET "\\x00{\\xff}" 1\n\nOBJECT NOSUCH a');
  const rows = await table(page, "redis-command");
  expect(rows.map(({ line, answer }) => [line, answer])).toEqual([["1", "–"], ["2", "ERR"], ["3", "ERR"], ["4", "ok"], ["5", "ok"], ["7", "ERR"]]);
  expect(rows[0]).toMatchObject({ command: 'GET "', slots: "" });
  expect(rows[3]).toMatchObject({ keys: "2", command: 'EVAL "return 1" 2 {x}1 {x}2 _ _' });
  expect(await page.locator('tr:nth-child(4) [data-col="command"] .hashed').allTextContents()).toEqual(["x", "x"]);
  expect(rows[4].command).toBe("SET ␀{\\xff} 1");
  await type(page, "");
  await expect(page.locator(".commands")).toBeHidden();
  await expect(reply(page)).not.toHaveAttribute("data-mark");
  await expect(box(page)).toHaveAttribute("placeholder", /^Type a command/);
});

test("the chosen client library answers, and the link keeps it", { tag: "@full" }, async ({ page }) => {
  await openReplies(page, "v1:panel=redis");
  await type(page, "MGET market:BBCA notif:BBCA\nGET {}{a}");
  await choose(page, "client", "ioredis");
  await expect(reasons(page)).toContainText(["sends it and raises: ReplyError: CROSSSLOT", "ioredis 6.0.0 computes slot 10276"]);
  await expect(page).toHaveURL(/redis\.client=ioredis/);
  await page.reload();
  await expect(box(page)).toHaveValue("MGET market:BBCA notif:BBCA\nGET {}{a}");
  await menu(page, "cluster");
  await expect(choice(page, "client")).toHaveValue("ioredis");
});

test("several commands are judged as one pipeline too", { tag: "@full" }, async ({ page }) => {
  await openReplies(page, "v1:panel=redis&redis.client=node-redis");
  const said = page.locator(".commands").getByText("As a pipeline");
  await expect(said).toBeHidden();
  await type(page, "SET market:BBCA 1\nSET market:BBRI 2");
  await expect(said).toHaveText("As a pipeline, node-redis 6.3.1 sends everything to the first key's node and raises: Error: MOVED 5407 127.0.0.1:7000");
  await choose(page, "client", "");
  await expect(said).toBeHidden();
});

test("what was typed stays through other changes, and gives way to a preset", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=redis");
  await box(page).fill('MGET "a b"  c');
  await patterns(page);
  await page.locator('[data-field="masters"]').fill("4");
  await settled(page);
  await expect(box(page)).toHaveValue('MGET "a b"  c');
  await preset(page, "same-node");
  await expect(box(page)).toHaveValue("MGET market:BBCA notif:BBCA");
  expect(await column(page, "redis", "master-a")).toEqual(await column(page, "redis", "master-b"));
});

test("a megabyte is asked about as far as it is shown, and stays out of the link", { tag: "@full" }, async ({ page }) => {
  test.slow();
  await openReplies(page, "v1:panel=redis");
  const text = "MGET market:BBCA notif:BBCA\n".repeat((1 << 20) / 28);
  await paste(page, text);
  await expect(page.locator(".commands .more")).toHaveText("The other lines were skipped: the limit is 50.");
  await expect(page.locator(".redis-bar > .issue").filter({ visible: true })).toHaveText("This exceeds the link limit of 8,000 characters. It works here but is not included in the link.");
  await page.getByRole("button", { name: "Add a master" }).click();
  await settled(page);
  expect((await box(page).inputValue()).length).toBe(text.length);
  expect((await table(page, "redis-command")).length).toBe(50);
  expect(new URL(page.url()).hash).not.toContain("redis.command");
  await paste(page, `MGET ${"a ".repeat(1 << 19)}{b}`);
  const [row] = await table(page, "redis-command");
  expect(row).toMatchObject({ keys: "524,289", answer: "CROSSSLOT", slots: "15495 3300" });
});

test("a pasted cluster owns the slots, and says what it lacks", async ({ page }) => {
  await open(page, "v1:panel=redis&pin=BBCA");
  await (await menu(page, "cluster")).locator(".layout summary").click();
  await layout(page).fill(NODES);
  await settled(page);
  expect(await table(page, "masters")).toMatchObject([{ master: "0", slots: "0–99, 200–8191" }, { master: "1", slots: "100–199, 8192–16383" }]);
  await expect(page.locator('[data-menu="cluster"]')).toContainText("2 masters");
  expect((await table(page, "redis"))[0]).toMatchObject({ "master-a": "1", "master-b": "0" });
  await choose(page, "node", "0");
  await type(page, "GET market:BBCA");
  await expect(reply(page)).toContainText("MOVED 9301 10.0.0.2:6379");
  await menu(page, "cluster");
  // Leaving the field leaves what was pasted, and a link has it in short.
  await expect(layout(page)).toHaveValue(NODES);
  await expect.poll(() => new URL(page.url()).hash).toContain("redis.layout=10.0.0.1:6379@0-99,200-8191%0A10.0.0.2:6379@100-199,8192-16383");
  await layout(page).fill("10.0.0.1:6379@0-99,200-12354\n10.0.0.2:6379@100-250,12356-16383\nnoise");
  const said = page.locator(".layout .issue");
  await expect(said).toContainText("Line 3 could not be read.");
  await expect(said).toContainText("Unassigned slots: 12355.");
  await expect(said).toContainText("Slots assigned twice: 200-250.");
  await page.locator(".layout summary").click();
  await expect(said).toBeHidden();
  await type(page, "GET market:{BBCA}");
  await expect(reply(page)).toContainText("CLUSTERDOWN");
  await menu(page, "cluster");
  await expect(said).toBeHidden();
  await page.locator(".layout summary").click();
  await page.getByRole("button", { name: "Reset to redis-cli's default ranges" }).click();
  expect(await column(page, "masters", "slots")).toEqual(["0–5460", "5461–10922", "10923–16383"]);
  await layout(page).fill("nothing of the kind");
  await expect(said).toHaveText("Line 1 could not be read. No master found. Paste the output of CLUSTER SLOTS, SHARDS or NODES.");
  await expect(layout(page)).toHaveValue("nothing of the kind");
  await preset(page, "crossslot");
  await menu(page, "cluster");
  await expect(layout(page)).toHaveValue("");
  await expect(said).toBeHidden();
});

test("why it never happens is worked out for the patterns and the masters at hand", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=redis");
  const note = page.locator('[data-note="never"], [data-note="differences"]');
  await expect(note).toContainText("4 bytes, 10 keys: XOR 14730, so never the same slot. 25% of such pairs share a master");
  await menu(page, "cluster");
  await field(page, "masters").fill("4");
  await expect(note).toContainText("0% of such pairs share a master");
  await menu(page, "pattern-b");
  await field(page, "redis.b").fill("market:<key>");
  await expect(note).toContainText("XOR 0, so always the same slot");
});

test("a typed command is answered by the newest server, unless another was chosen", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=redis");
  await menu(page, "cluster");
  await expect(choice(page, "server")).toHaveValue("redis-8.8");
  expect(new URL(page.url()).hash).not.toContain("redis.server");
  await type(page, "GET a");
  await expect.poll(() => new URL(page.url()).hash).toContain("redis.server=redis-8.8");
  await choose(page, "server", "redis-7.0");
  await type(page, "GET b");
  await menu(page, "cluster");
  await expect(choice(page, "server")).toHaveValue("redis-7.0");
  // A link without a server has meant this one since the first release.
  await open(page, "v1:panel=redis&redis.command=GET%20a");
  await menu(page, "cluster");
  await expect(choice(page, "server")).toHaveValue("redis-7.0");
});

test("box, choices and folds are reached and worked by keyboard", async ({ page }) => {
  await openReplies(page, "v1:panel=redis");
  await page.locator('[data-menu="cluster"]').press("Enter");
  await choice(page, "client").press("Tab");
  await expect(choice(page, "node")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(page.locator('[data-menu="cluster"]')).toBeFocused();
  await tags(page).press("Tab");
  await expect(box(page)).toBeFocused();
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.type("GET a");
  await page.keyboard.press("Enter");
  await page.keyboard.type("GET {a}b");
  await settled(page);
  expect(await column(page, "redis-command", "slots")).toEqual(["15495", "15495"]);
  await act(page, "checks").press("Enter");
  await page.locator(".atomic summary").press("Enter");
  await expect(page.locator('table[data-table="redis-atomic"]')).toBeVisible();
  // It stays open while the rest changes.
  await patterns(page);
  await page.locator('[data-field="masters"]').fill("4");
  await settled(page);
  await expect(page.locator('table[data-table="redis-atomic"]')).toBeVisible();
});

for (const [lang, theme] of [["en", "light"], ["id", "dark"]]) {
  test(`axe finds nothing in the redis panel's disclosures and popovers: ${lang}, ${theme}`, { tag: "@full" }, async ({ page }) => {
    test.slow();
    await openReplies(page, `v1:panel=redis&lang=${lang}&theme=${theme}&redis.client=ioredis`);
    await (await menu(page, "pattern-b")).locator("summary").click();
    await field(page, "redis.more").fill("audit:<key>;log:<key>;nothing");
    await settled(page);
    await axe(page);
    await type(page, 'MULTI\nSET a 1\nSET b 2\nEXEC\nGET "x\nGET {}{a}');
    await (await menu(page, "cluster")).locator("summary").click();
    await layout(page).fill("a:1@0-5\nnoise");
    await settled(page);
    await axe(page);
    await closeMenu(page);
    await disclose(page, "checks");
    await page.locator(".atomic summary").click();
    await axe(page);
  });
}

for (const width of [320, 768, 1280]) {
  test(`the redis panel with long commands is not wider than ${width} pixels`, { tag: "@full" }, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    await open(page);
    const long = encodeURIComponent(`MGET ${"k".repeat(300)} {${"t".repeat(300)}} ${"b ".repeat(40)}\nGET "`);
    for (const lang of ["en", "id"]) {
      await go(page, `v1:panel=redis&lang=${lang}&redis.client=coredis&redis.more=${"m".repeat(150)}<key>;<key>${"n".repeat(150)}&redis.command=${long}`);
      await disclose(page, "more");
      expect(await sideways(page), lang).toBe(0);
      for (const part of [".view", ".commands"])
        expect(await page.locator(part).evaluate((element) => element.scrollWidth - element.clientWidth), `${part}, ${lang}`).toBe(0);
    }
  });
}

test("a command may have keys of more than two patterns", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=redis&pin=BBCA");
  await (await menu(page, "pattern-b")).locator("summary").click();
  const more = page.locator('[data-field="redis.more"]');
  await more.fill("audit:<key>;log:<key>");
  await expect(box(page)).toHaveValue("MGET market:BBCA notif:BBCA audit:BBCA log:BBCA");
  expect((await table(page, "redis"))[0]).toMatchObject({ "slot-a": "9301", "slot-b": "7647", "slot-c": "7032", "slot-d": "2214", answer: "CROSSSLOT" });
  await expect(page.locator(".patterns .hashed")).toHaveText(["audit:BBCA", "log:BBCA"]);
  await expect(sentence(page)).toContainText("CROSSSLOT: the keys are in different slots.");
  await closeMenu(page);
  await tags(page).click();
  await expect(sentence(page)).toContainText("Every set of keys can be used in one command.");
  await menu(page, "pattern-b");
  await more.fill("audit:<key>;log:");
  await expect(page.locator(".patterns .issue")).toContainText("Skipped “log:”: a pattern must contain <key>");
  await expect(more).toHaveValue("audit:<key>;log:");
  // Whoever folds it away keeps it so.
  await more.fill("audit:<key>");
  await page.locator(".patterns summary").click();
  await closeMenu(page);
  await tags(page).click();
  await expect(box(page)).toHaveValue("MGET market:BBCA notif:BBCA audit:BBCA");
  await tags(page).click();
  await menu(page, "pattern-b");
  await expect(more).toBeHidden();
  await page.locator(".patterns summary").click();
  await more.fill("");
  await expect(box(page)).toHaveValue("MGET market:{BBCA} notif:{BBCA}");
});

test("the strip of slots comes closer to the pair, and moves", async ({ page }) => {
  await open(page, "v1:panel=redis&pin=BBCA");
  await disclose(page, "slots");
  const zoom = page.locator(".zoom");
  const press = (id) => zoom.locator(`[data-act="zoom-${id}"]`).click();
  await expect(zoom).toContainText("slots 0–16383");
  await expect(zoom.locator('[data-act="zoom-out"]')).toHaveAttribute("aria-disabled", "true");
  await press("in");
  // The middle of 9301 and 7647 is 8474.
  await expect(zoom).toContainText("slots 4378–12569");
  await expect(sentence(page)).toBeVisible();
  await press("right");
  await expect(zoom).toContainText("slots 8192–16383");
  await press("left");
  await press("left");
  await expect(zoom).toContainText("slots 0–8191");
  for (let times = 0; times < 9; times += 1) await press("in");
  await expect(zoom).toContainText("slots 9293–9308");
  await expect(zoom.locator('[data-act="zoom-in"]')).toHaveAttribute("aria-disabled", "true");
  for (let times = 0; times < 10; times += 1) await press("out");
  await expect(zoom).toContainText("slots 0–16383");
});

test("redis: a wrapped command is shown whole on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await open(page, "v1:panel=redis&redis.command=MGET%20customer:1001:profile%20customer:1001:settings%20customer:1001:cart", false);
  const hidden = (input) => input.scrollHeight - input.clientHeight;
  await expect.poll(() => page.locator(".redis-bar textarea").evaluate(hidden)).toBe(0);
});

test("redis: an example's long command unfolds when it is focused", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, `v1:panel=redis&redis.command=MGET${"%20market:BBCA".repeat(12)}`, false);
  const input = page.locator(".redis-bar textarea");
  await expect(input).toHaveCSS("height", "24px");
  await input.focus();
  await expect(input).toHaveCSS("height", "72px");
});
