// What every browser test starts from: a page that must not complain, and a look at its accessibility.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { unzipSync } from "fflate";
import { createRequire } from "node:module";

import { test as base, expect } from "@playwright/test";

export { expect };

/**
 * `problems` fills when a page of the test logs an error or a warning, throws, or breaks its content security policy
 * (which Chromium logs as an error). It must be empty in the end; a test that provokes a problem looks at it and takes
 * it out, with `problems.splice(0)`.
 */
export const test = base.extend({
  // A test that imports or intercepts a module by its path in `www` is tagged `@source`: a bundle has no such path.
  baseURL: ({ baseURL }, use, { tags }) => use(tags.includes("@source") ? process.env.COPARTITION_SOURCE : baseURL),

  problems: async ({}, use) => {
    const problems = [];
    await use(problems);
    expect(problems, "the page complained").toEqual([]);
  },

  context: async ({ context, problems }, use) => {
    context.on("console", (message) => {
      // On a busy machine what was preloaded may be used a few seconds later: that says something of the machine only.
      if (/was preloaded using link preload but not used/.test(message.text())) return;
      // The whole browser asks for an icon for a host page that names none. Our own pages name theirs.
      if (message.location().url.endsWith("/favicon.ico")) return;
      if (message.type() === "error" || message.type() === "warning") {
        const { url, lineNumber } = message.location();
        problems.push(`console ${message.type()}: ${message.text()} (${url}:${lineNumber + 1})`);
      }
    });
    context.on("weberror", (error) => problems.push(`uncaught: ${error.error().stack ?? error.error()}`));
    await use(context);
  },
});

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** What axe finds wrong with the page and its frames, or with the part that a selector names; some rules may be left out. */
export async function violations(page, selector, without = []) {
  for (const frame of page.frames()) {
    if (await frame.evaluate(() => "axe" in window)) continue;
    await frame.evaluate(`${AXE}; axe.configure({ allowedOrigins: ["<unsafe_all_origins>"] })`);
  }
  // Only the messages leave the page: copying axe's whole result takes longer than the check.
  return page.evaluate(async ([selector, without]) => {
    const rules = Object.fromEntries(without.map((rule) => [rule, { enabled: false }]));
    // Its copy of the style sheets would break the page's policy; no rule that is on by default needs one.
    const { violations } = await window.axe.run(selector ?? document, { preload: false, resultTypes: ["violations"], elementRef: true, rules });
    // The label of a row in the key list is its key. axe wants the row's numbers in the name too, without the words that say what they are.
    const startsWithKey = (element) => {
      const key = element?.matches(".keylist > [role='option']") && element.querySelector(".key, .nokey");
      return key && element.ariaLabel.startsWith(key.title || key.textContent);
    };
    const failing = (id, nodes) => nodes.filter(({ element }) => id !== "label-content-name-mismatch" || !startsWithKey(element));
    return violations.flatMap(({ id, help, nodes }) => failing(id, nodes).map(({ target }) => `${id}: ${help}: ${target.join(" ")}`));
  }, [selector, without]);
}

/** Asserts that there are no `violations`. */
export async function axe(page, selector, without) {
  expect(await violations(page, selector, without), "accessibility").toEqual([]);
}

/** Opens the page with a link, and waits for the first picture; with its tables, which a person has to ask for. */
export async function open(page, link = "", tables = true) {
  // The same address with another fragment is no new page: go by an empty one.
  if (page.url().startsWith("http")) await page.goto("about:blank");
  await page.goto(link === "" ? "/" : `/#${link}`);
  await expect(page.locator("co-partition .frame")).toBeVisible();
  // The focus stays where it is.
  if (tables) await disclose(page, "table");
}

/** Opens a section of Details (`checks`, `more` or `table`) without moving the focus or scrolling. It stays open in other panels. */
export async function disclose(page, id) {
  await page.locator(`.disclosure[data-act="${id}"]`).evaluate((button) => {
    const [view, top] = [button.closest(".view"), scrollY];
    if (button.ariaExpanded !== "true") button.click();
    view.scrollTop = 0;
    scrollTo(0, top);
  });
  await settled(page);
}

/** On a narrow screen, opens the sheet with the keys. */
export async function sheet(page) {
  const drawer = page.locator('.drawer[aria-expanded="false"]');
  if (await drawer.isVisible()) await drawer.click();
}

/** Opens a menu or popover, such as `examples`, `share`, `settings`, `topic-a`, `cluster`, `rebalance` or `rates`, and returns it. */
export async function menu(page, name) {
  const button = page.locator(`[data-menu="${name}"]`);
  if (/^(pattern|cluster)/.test(name)) await sheet(page);
  if ((await button.getAttribute("aria-expanded")) !== "true") {
    await closeMenu(page);
    await button.click();
  }
  return page.locator(`.${name}-menu`);
}

export async function closeMenu(page) {
  await page.locator(".menu:popover-open").evaluateAll((menus) => menus.forEach((menu) => menu.hidePopover()));
}

/** A visible button, by what it does. */
export const act = (page, name) => page.locator(`[data-act="${name}"]`).filter({ visible: true });

/** Previews the offered fix and applies it. */
export async function applyFix(page) {
  await act(page, "preview").click();
  await act(page, "apply").click();
  await settled(page);
}

/** Another link on the page that is open, as when the address is edited. */
export async function go(page, link) {
  await page.evaluate(async (link) => {
    const before = location.href;
    const heard = new Promise((resolve) => addEventListener("hashchange", resolve, { once: true }));
    location.hash = link;
    if (location.href !== before) await heard;
  }, link);
  await settled(page);
}

/** What was just done has been painted, and every element on the page is at rest. */
export async function settled(page) {
  await page.evaluate(() => Promise.all([...document.querySelectorAll("co-partition")].map((element) => element.settled)));
}

/** So many pixels the page scrolls sideways; a scrollbar beside it takes none away. */
export const sideways = (page) => page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);

/** A table's rows, each cell by its column, as a program would read them. */
export async function table(page, name) {
  await settled(page);
  return page.locator(`table[data-table="${name}"] tbody tr`).evaluateAll((rows) =>
    rows.map((row) => Object.fromEntries([...row.children].map((cell) => [cell.dataset.col, cell.textContent]))),
  );
}

/** One column of a table. */
export async function column(page, name, col) {
  return (await table(page, name)).map((row) => row[col]);
}

/** Opens a panel by its tab. */
export async function panel(page, id) {
  if (id === "change" || id === "lag") {
    await panel(page, "plan");
    await page.locator(`.planviews [data-value="${id}"]`).click();
    await expect(page.locator(`.planviews [data-value="${id}"]`)).toHaveAttribute("aria-pressed", "true");
    return;
  }
  await closeMenu(page);
  const tab = page.locator(`[role="tab"][data-panel="${id}"]`);
  // Trace and Producer have no tab until they are open, and a phone has some tabs in a menu.
  if (await tab.isVisible()) await tab.click();
  else await page.locator("co-partition").evaluate((element, id) => element.edit("panel", id), id);
  await expect(tab).toHaveAttribute("aria-selected", "true");
}

/** Chooses an example from the menu. */
export async function preset(page, id) {
  const examples = await menu(page, "examples");
  const fold = examples.locator(`details:not([open]):has([data-preset="${id}"]) summary`);
  await examples.waitFor();
  if (await fold.count()) await fold.click();
  await examples.locator(`[data-preset="${id}"]`).click();
}

/** The visible field of a count, a name or another setting. Some are in a `menu`. */
export const field = (page, id) => page.locator(`input[type="text"][data-field="${id}"]`).filter({ visible: true }).last();

/** Types the keys as text, in place of those that stand there; much of it is pasted, as people do. */
export async function typeKeys(page, text) {
  const box = page.locator('textarea[data-field="rows"]');
  await sheet(page);
  if (!(await box.isVisible())) await act(page, "edit").click();
  if (text.split("\n").length < 100) await box.fill(text);
  else {
    await box.fill("");
    await box.evaluate((box, text) => {
      const data = new DataTransfer();
      data.setData("text/plain", text);
      box.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true, composed: true }));
    }, text);
  }
  await settled(page);
}

/** As in WebKit, a page may copy only while a button is pressed; what was copied is in `window.copied`. */
export async function copiesOnlyAtPress(page) {
  await page.evaluate(() => {
    let isPressed = false;
    addEventListener("click", () => {
      isPressed = true;
      setTimeout(() => { isPressed = false; });
    }, true);
    const allowed = async () => { if (!isPressed) throw new DOMException("no", "NotAllowedError"); };
    navigator.clipboard.writeText = (text) => allowed().then(() => { window.copied = text; });
    navigator.clipboard.write = ([item]) => allowed().then(async () => { window.copied = await (await item.getType("text/plain")).text(); });
  });
}

export const verdict = (page) => page.locator("[data-verdict]");
export const sentence = (page) => page.locator(".says");

/** An action of the embed dialog for sites that accept only iframes. */
export async function iframeAction(page, name) {
  await page.locator('.embed-options button[data-value="iframes"]').click();
  if (await act(page, name).isHidden()) await page.locator(".embed-actions summary").click();
  return act(page, name);
}

export async function paste(page, text, target = page.locator("body")) {
  await target.evaluate((element, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    element.dispatchEvent(
      new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true, composed: true }),
    );
  }, text);
  await settled(page);
}

/** Opens the embed dialog with a size that it offers only for a pasted figure: Standard, or Compact with the attribute `compact`. */
export async function embedPasted(page, attributes = "") {
  await expect(page.locator("co-partition .frame")).toBeVisible();
  const link = await page.locator("co-partition").evaluate((element) => element.link);
  await paste(page, `<co-partition link="${link.replaceAll("&", "&amp;")}" ${attributes}></co-partition>`);
  await menu(page, "share");
  await act(page, "embed").click();
}

/** Unzips the embed dialog's files into a folder. */
export async function downloadFiles(page, folder) {
  const [download] = await Promise.all([page.waitForEvent("download"), act(page, "download-files").click()]);
  for (const [name, bytes] of Object.entries(unzipSync(readFileSync(await download.path())))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
}

/** Collects every text that a canvas draws from now on in `window.drawn`. */
export function recordChartText(page) {
  return page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    window.drawn = [];
    CanvasRenderingContext2D.prototype.fillText = function (text, ...at) {
      window.drawn.push(text);
      fillText.call(this, text, ...at);
    };
  });
}

/** Matches a sentence as the page shows it: where the headline has room, a shortened name keeps more characters. */
export function withLongerNames(sentence) {
  const parts = sentence.split("…").map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
  return new RegExp(`^${parts.join("\\S*")}$`);
}
