// Files that do not load, or only in part: what a person is told, and what another try does.

import { axe, expect, menu, open, sentence, settled, test } from "./support.mjs";

const ways = {
  "is missing": (route) => route.abort(),
  "is cut off": async (route) => {
    const answer = await route.fetch();
    const body = await answer.body();
    // After an opening parenthesis: half of a minified script can be a valid script, which no browser reports.
    await route.fulfill({ response: answer, body: body.subarray(0, body.lastIndexOf("(", body.length / 2) + 1) });
  },
};
const again = (page) => page.getByRole("button", { name: "Try again" });

for (const [file, how, said = file, tag = "@full"] of [
  ["page/first.js", "is cut off"],
  ["page/main.js", "is missing", "main.js", ""],
  ["page/main.js", "is cut off"],
  // The browser does not say which module of many it was.
  ["element/controller.js", "is missing", "main.js"],
  ["element/controller.js", "is cut off"],
  ["pkg/copartition.js", "is missing"],
  ["pkg/copartition.js", "is cut off"],
  ["pkg/copartition_bg.wasm", "is missing"],
  ["pkg/copartition_bg.wasm", "is cut off", "copartition_bg.wasm", ""],
  ["pkg/en.compact.json", "is missing"],
  ["pkg/en.compact.json", "is cut off"],
  ["style.css", "is missing"],
])
  test(`where ${file} ${how} the page says so, shows no other scenario's answer, and can try again`, { tag: [tag, file.startsWith("element/") && "@source"].filter(Boolean) }, async ({ page, problems }) => {
    await page.route(`**/${file}`, ways[how]);
    await page.goto("/#v1:b=6");
    const line = page.locator(".missing, .failed");
    await expect(line).toContainText("failed to load");
    await expect(line).toContainText(said.split("/").at(-1));
    await expect(page.getByText("of 10 keys")).toBeHidden();
    await expect(page.getByText("WebAssembly")).toBeHidden();
    await expect(page.getByText("Loading")).toBeHidden();
    // No button that would do nothing.
    await expect(page.getByRole("button")).toHaveCount(1);
    await axe(page);
    await page.unroute(`**/${file}`);
    await again(page).click();
    await expect(sentence(page)).toContainText("All 10 keys have matching partitions.");
    await expect(line).toHaveCount(0);
    await expect(page.getByRole("button", { name: "Share", exact: true })).toBeVisible();
    problems.splice(0);
  });

test("a style sheet of the page that is missing is named, and the page works", { tag: "@full" }, async ({ page, problems }) => {
  await page.route("**/first.css", ways["is missing"]);
  await open(page, "v1:b=6");
  await expect(page.locator(".missing")).toContainText("first.css");
  await expect(page.getByRole("button", { name: "Share", exact: true })).toBeVisible();
  problems.splice(0);
});

test("a frame whose script is missing says so", { tag: ["@full", "@source"] }, async ({ page, problems }) => {
  await page.route("**/page/embed.js", ways["is missing"]);
  await page.goto("/embed.html#v1:b=6");
  await expect(page.locator(".missing")).toContainText("embed.js");
  problems.splice(0);
});

test("what one element could not load is there for all once it is, and each loses its line", async ({ page, problems }) => {
  await page.route("**/*.wasm", ways["is missing"]);
  await page.goto("/");
  await page.evaluate(() => document.querySelector("main").append(document.createElement("co-partition")));
  const lines = page.locator("co-partition [role=status]", { hasText: "failed" });
  // The example stays where it is the answer.
  await expect(page.getByText("Only 1 of 10 keys has matching partitions.")).toBeVisible();
  await page.locator("co-partition").last().scrollIntoViewIfNeeded();
  await expect(lines).toHaveCount(2);
  await page.unroute("**/*.wasm");
  await lines.last().getByRole("button").click();
  await expect(page.locator("co-partition .frame")).toHaveCount(2);
  await expect(lines).toHaveCount(0);
  problems.splice(0);
});

test("another link, or the network, is another try", { tag: "@full" }, async ({ page, context, problems }) => {
  await page.route("**/*.wasm", ways["is missing"]);
  await page.goto("/");
  await expect(page.locator(".failed")).toBeVisible();
  // The element waits for the network only once this try has failed too.
  await page.locator("co-partition").evaluate((element) => new Promise((failed) => {
    element.addEventListener("cp-error", () => failed());
    location.hash = "v1:b=6";
  }));
  await expect(page.getByText("of 10 keys")).toBeHidden();
  await page.unroute("**/*.wasm");
  await context.setOffline(true);
  await context.setOffline(false);
  await expect(sentence(page)).toContainText("All 10 keys have matching partitions.");
  problems.splice(0);
});

test("without a network the language stays, a sentence says why, and later it can be chosen", async ({ page, context, problems }) => {
  await open(page, "v1:b=6");
  await settled(page);
  const settings = await menu(page, "settings");
  const [english, indonesian] = ["en", "id"].map((lang) => settings.locator(`[data-field="lang"][data-value="${lang}"]`));
  await context.setOffline(true);
  await indonesian.click();
  await expect(page.locator("co-partition [part=notice]")).toContainText("Could not load that language");
  await expect(english).toHaveAttribute("aria-pressed", "true");
  await expect(sentence(page)).toContainText("All 10 keys have matching partitions.");
  expect(await page.evaluate(() => [document.documentElement.lang, document.querySelector("co-partition").link])).toEqual(["en", "v1:b=6"]);
  await context.setOffline(false);
  await indonesian.click();
  await expect(sentence(page)).toContainText("Semua 10 key selaras");
  await expect(page.locator("co-partition [part=notice]")).toBeHidden();
  await expect(indonesian).toHaveAttribute("aria-pressed", "true");
  await expect(page.locator("html")).toHaveAttribute("lang", "id");
  problems.splice(0);
});

test("a reader of files that did not load is loaded with the next file", { tag: "@full" }, async ({ page, problems }) => {
  await open(page, "v1:b=6");
  await page.route("**/*.wasm", ways["is missing"]);
  const give = () => page.locator('co-partition input[type="file"]').setInputFiles({ name: "keys.csv", mimeType: "text/csv", buffer: Buffer.from("city,count\nmedan,3\nbali,1\n") });
  await give();
  await expect(page.locator(".inputwarnings .failure")).toContainText("The input could not be read.");
  await page.unroute("**/*.wasm");
  await give();
  await expect(page.locator(".source .said")).toContainText("2 rows");
  await expect(page.locator(".keylist li").first()).toContainText("medan");
  problems.splice(0);
});
