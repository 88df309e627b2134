// What can be taken along: pictures that are the drawn ones, tables with all their rows, code that opens the same scenario.

import { readFileSync } from "node:fs";

import { article } from "./article.mjs";
import { axe, closeMenu, disclose, embedPasted, expect, go, iframeAction, menu, open, panel, recordChartText, settled, test, typeKeys } from "./support.mjs";

const share = (page) => page.locator(".share");
const opener = (page) => page.locator('[data-menu="share"]');
const act = (page, name) => page.locator(`:is(.share, .embed-dialog) [data-act="${name}"]`);

/** Opens the share box. */
async function openBox(page) {
  await menu(page, "share");
  await expect(act(page, "copy-link")).toBeVisible();
}

/** The file that a click makes, and its name. */
async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

/** What a click copies. */
async function copied(page, button) {
  await page.evaluate(() => {
    window.copied = null;
    navigator.clipboard.writeText = async (text) => {
      window.copied = text;
    };
    navigator.clipboard.write = async ([item]) => {
      window.copied = await (await item.getType("text/plain")).text();
    };
  });
  await button.click();
  await expect.poll(() => page.evaluate(() => window.copied)).not.toBeNull();
  return page.evaluate(() => window.copied);
}

/** CSV as rows of fields; a field without quotes that is empty is nothing. */
function parsed(text) {
  const rows = [[]];
  for (const [, quoted, plain, end] of text.matchAll(/(?:"((?:[^"]|"")*)"|([^",\r\n]*))(,|\r\n)/g)) {
    rows.at(-1).push(quoted === undefined ? plain || null : quoted.replaceAll('""', '"'));
    if (end === "\r\n") rows.push([]);
  }
  expect(rows.pop()).toEqual([]);
  return rows;
}

const many = Array.from({ length: 300 }, (_, at) => `k${at},${1 + (at % 7)}`).join(";");
const CHARTS = [
  ["mapping", "v1:"],
  ["mapping", `v1:rows=${many}`],
  ["mapping", "v1:pin=UNVR&lang=id"],
  ["matrix", "v1:panel=alignment"],
  ["matrix", `v1:panel=alignment&a=200&b=300&rows=${many}`],
  ["by-count", "v1:panel=alignment"],
  ["load", "v1:panel=load"],
  ["consumers", "v1:panel=consumers&b=6&members=4&assignor=roundrobin"],
  ["mapping", "v1:panel=change&b=6"],
  ["by-count", "v1:panel=change&b=6"],
  ["slots", "v1:panel=redis"],
];

/** At one device pixel for each CSS pixel the three pictures are made of the same pixels. */
test.describe("pictures", () => {
  test.use({ deviceScaleFactor: 1 });
  for (const [place, [chart, link]] of CHARTS.entries()) for (const theme of ["light", "dark"]) picture(place, chart, link, theme);
});

function picture(place, chart, link, theme) {
  test(`the pictures of ${chart} are the drawn one, ${theme} (${place})`, { tag: place === 0 && theme === "light" ? [] : "@full" }, async ({ page }) => {
    await open(page, `${link}&theme=${theme}`, false);
    // Without a pinned key, the screen also marks the key of the why strip, which a picture does not have.
    if (!link.includes("pin=")) await page.locator(".keylist .name").first().click();
    if (chart === "by-count" && link.includes("panel=change")) await disclose(page, "more");
    await openBox(page);
    const choice = share(page).getByLabel("Chart", { exact: true });
    if (await choice.isVisible()) await choice.selectOption(chart);
    await share(page).locator('[data-value="1"]').click();
    const once = await saved(page, act(page, "save-png"));
    const svg = await saved(page, act(page, "save-svg"));
    expect(svg.name).toBe(once.name.replace(".png", ".svg"));
    const found = await page.evaluate(compare, {
      chart,
      svg: svg.bytes.toString(),
      png: `data:image/png;base64,${once.bytes.toString("base64")}`,
    });
    expect(found.problem).toBe("");
    expect(found.drawn.length, "texts").toBeGreaterThan(4);
    expect(found.written).toEqual(found.drawn);
    expect(found.title).toBe(found.lead);
    expect(found.strip.join("").replaceAll(" ", "")).toContain(found.lead.replaceAll(/\s/g, ""));
    // Where a browser puts the pixels of a slanted line is not the same in both.
    expect(found.differing, "pixels of SVG and PNG that differ, for each that is drawn").toBeLessThan(0.03);
    expect(found.fromScreen, "pixels of PNG and canvas that differ").toBe(0);
  });
}

/** In the page: how far the pictures agree with each other and with the canvas. */
async function compare({ chart, svg, png }) {
  const document_ = new DOMParser().parseFromString(svg, "image/svg+xml");
  const problem = document_.querySelector("parsererror")?.textContent ?? "";
  const texts = (selector) => [...document_.querySelectorAll(selector)].map((text) => text.textContent);
  const element = document.querySelector("co-partition");
  const root = element.shadowRoot;
  const canvas = root.querySelector(`canvas[data-chart="${chart}"]`);
  const texted = [];
  const fillText = CanvasRenderingContext2D.prototype.fillText;
  const anchors = { left: "start", center: "middle", right: "end" };
  CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
    if (this.canvas === canvas) texted.push([text, anchors[this.textAlign], this.fillStyle, /600/.test(this.font)].join(" "));
    return fillText.call(this, text, x, y);
  };
  canvas.dispatchEvent(new Event("contextrestored"));
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  CanvasRenderingContext2D.prototype.fillText = fillText;
  // On a busy machine the hand may rest meanwhile, and the same is drawn once more.
  const drawn = [...new Set(texted)];
  const image = async (src) => {
    const image = new Image();
    image.src = src;
    await image.decode();
    return image;
  };
  const pixels = (picture, width, height, x = 0, y = 0) => {
    const canvas = new OffscreenCanvas(width, height);
    const context = canvas.getContext("2d");
    context.drawImage(picture, -x, -y);
    return context.getImageData(0, 0, width, height).data;
  };
  const far = (one, other, at, from = at) => Math.max(...[0, 1, 2].map((part) => Math.abs(one[at + part] - other[from + part])));
  const [vector, raster] = [await image(URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }))), await image(png)];
  const { naturalWidth: width, naturalHeight: height } = raster;
  const [a, b] = [pixels(vector, width, height), pixels(raster, width, height)];
  // The canvas moves an edge to the nearest pixel, where SVG shares it between two.
  const around = [-1, 0, 1].flatMap((y) => [-1, 0, 1].map((x) => (y * width + x) * 4));
  const isOutside = (one, other, at, by) => [0, 1, 2].some((part) => {
    const near = around.map((offset) => other[at + offset + part]);
    return near.every((value) => value > one[at + part] + by) || near.every((value) => value < one[at + part] - by);
  });
  let differ = 0;
  let ink = 0;
  for (let at = 0; at < a.length; at += 4) {
    if (far(a, b, at) > 40 && (isOutside(a, b, at, 40) || isOutside(b, a, at, 128))) differ += 1;
    if (far(b, b, at, 0) > 40) ink += 1;
  }
  const [, left, top] = /translate\((\d+) (\d+)\)/.exec(svg).map(Number);
  const [seen, taken] = [pixels(canvas, canvas.width, canvas.height), pixels(raster, canvas.width, canvas.height, left, top)];
  let fromScreen = 0;
  // With some fonts, the anti-aliasing of a glyph differs by a few levels between two canvases.
  for (let at = 0; at < seen.length; at += 4) if (far(seen, taken, at) > 8) fromScreen += 1;
  return {
    problem: problem || (vector.naturalWidth === width && vector.naturalHeight === height ? "" : "another size"),
    // The pixels compare their positions and sizes.
    written: [...new Set([...document_.querySelectorAll("g text")].map((text) => {
      const [anchor, fill, weight] = ["text-anchor", "fill", "font-weight"].map((name) => text.getAttribute(name));
      return [text.textContent, anchor ?? "start", fill.toLowerCase(), weight === "600"].join(" ");
    }))],
    strip: texts(":root > text"),
    title: document_.querySelector("title").textContent,
    lead: [...root.querySelectorAll(".says strong > span")].at(-1).textContent,
    drawn,
    differing: differ / ink,
    fromScreen,
  };
}

test("a PNG has one to four times the size, and is called after panel and preset", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:");
  await openBox(page);
  const sizes = [];
  for (const scale of ["1", "2", "3", "4"]) {
    await share(page).locator(`[data-value="${scale}"]`).click();
    const { name, bytes } = await saved(page, act(page, "save-png"));
    expect(name).toBe("copartition-mapping-six-against-eight.png");
    sizes.push([bytes.readUInt32BE(16), bytes.readUInt32BE(20)]);
  }
  const [[width, height]] = sizes;
  expect(width).toBe((await page.locator('canvas[data-chart="mapping"]').evaluate((canvas) => canvas.clientWidth)) + 32);
  expect(sizes).toEqual([1, 2, 3, 4].map((scale) => [width * scale, height * scale]));
  await expect(share(page).locator(".hint").last()).toHaveText("Download of copartition-mapping-six-against-eight.png started.");
});

test("a picture that the browser cannot make is refused in words", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:");
  await openBox(page);
  await page.evaluate(() => {
    HTMLCanvasElement.prototype.toBlob = (done) => done(null);
  });
  await share(page).locator('[data-value="4"]').click();
  await act(page, "save-png").click();
  await expect(share(page)).toContainText("At 4× the image exceeds this browser's size limit.");
});

test("a chart is exported while the review of an import hides it", async ({ page }) => {
  await open(page, "v1:origin=own&topics=1&a=12");
  await page.locator('co-partition input[type="file"]').setInputFiles({ name: "orders.csv", mimeType: "text/csv", buffer: Buffer.from("region,count\nmedan,5\nbali,2\n") });
  await page.locator('[data-act="review"]').first().click();
  await expect(page.locator(".main")).toBeHidden();
  await openBox(page);
  await share(page).locator('[data-value="1"]').click();
  expect((await saved(page, act(page, "save-png"))).bytes.readUInt32BE(16)).toBe(692 + 32);
  expect((await saved(page, act(page, "save-svg"))).bytes.toString()).toContain(">medan");
});

test("an SVG is well-formed whatever the keys hold", async ({ page }) => {
  await open(page, "v1:rows=%3Cb%3E%26%22%27;a%00b%0D;%EF%BF%BE;%EF%BF%BFy;%E2%80%AEx;%ED%A0%80z;%5D%5D%3E;%F0%9F%98%80");
  await openBox(page);
  const text = (await saved(page, act(page, "save-svg"))).bytes.toString();
  const texts = await page.evaluate((text) => {
    const svg = new DOMParser().parseFromString(text, "application/xml");
    return svg.querySelector("parsererror") ? svg.textContent : [...svg.querySelectorAll("g text")].map((one) => one.textContent);
  }, text);
  for (const key of [`<b>&"'`, "a␀b␍", "\ufffd", "\ufffdy", "]]>", "😀"]) expect(texts).toContain(key);
  expect(text).not.toMatch(/[\0-\x08\ufffe\uffff]/);
});

/** Whether a number that is shown is this one, rounded to what is seen of it; no share is shown as nothing or everything that is not quite that. */
function shows(text, value) {
  const [, digits] = /(-?[\d,]+(?:\.\d+)?)/.exec(text);
  const unit = text.includes("%") ? 0.01 : 1;
  const [, decimals = ""] = digits.split(".");
  return Math.abs(Number(digits.replaceAll(",", "")) * unit - value) <= unit * 10 ** -decimals.length * (unit < 1 ? 1 : 0.501);
}

const TABLES = ["v1:", "v1:panel=alignment", "v1:panel=load", "v1:panel=consumers&members=4", "v1:panel=change&b=6", "v1:panel=trace", "v1:panel=redis", "v1:b.key=user&workload=ticks", "v1:panel=load&workload=orders"];

test("CSV has what each table shows, with plain numbers", { tag: "@full" }, async ({ page }) => {
  test.slow();
  await open(page);
  for (const link of TABLES) {
    await go(page, link);
    const names = await page.locator("table:visible").evaluateAll((tables) => tables
      .filter((table) => table.previousElementSibling?.matches(".csv"))
      .map((table) => table.dataset.table)
      // Whose cells hold both topics, which have columns of their own in the file.
      .filter((name) => name !== "load-choices"));
    expect(names.length, link).toBeGreaterThan(0);
    for (const name of names) {
      const where = `${link}, ${name}`;
      const button = page.locator(`.csv:has(+ table[data-table="${name}"])`);
      const hasFormula = await page.locator(`table[data-table="${name}"] tbody tr > *`).evaluateAll((cells) => cells.some((cell) => /^[-=+@]/.test(cell.textContent)));
      if (hasFormula) await button.click();
      const [heads, ...rows] = parsed((await saved(page, hasFormula ? act(page, "save-exact") : button)).bytes.toString());
      if (hasFormula) await closeMenu(page);
      const shown = await page.locator(`table[data-table="${name}"]`).evaluate((table) => ({
        heads: [...table.querySelectorAll("thead tr:last-child th")].map((head) => head.title),
        rows: [...table.querySelectorAll("tbody tr")].map((row) => [...row.children].flatMap((cell) => {
          const keys = [...cell.querySelectorAll(".key, .nokey")];
          // Nothing but a key, or one for each topic.
          if (keys.length > 0 && keys.map((key) => key.textContent).join(" · ") === cell.textContent) return keys.map((key) => ({ text: key.textContent, none: key.matches(".nokey") }));
          return { text: cell.textContent.replaceAll("\u2060", ""), number: cell.classList.contains("number") };
        })),
      }));
      expect(rows.length, where).toBe(shown.rows.length);
      const doubled = heads.length > shown.heads.length;
      // tests/fixtures/say/csv.jsonl records the wording of headers and words.
      expect(heads.length, where).toBe(shown.heads.length + Number(doubled));
      if (doubled) expect(heads.slice(0, 2), where).toEqual(["(market-updates)", "(notifications)"].map((topic) => expect.stringContaining(topic)));
      rows.forEach((row, at) => row.forEach((value, column) => {
        const { text, number, none } = shown.rows[at][column];
        if (value === null) expect(none || text === "–" || text.endsWith("…"), `${where}: nothing for ${text}`).toBe(true);
        else if (number && /^[-\d.e]+$/.test(value)) expect(shows(text, Number(value)), `${where}: ${value} for ${text}`).toBe(true);
        else if (none !== undefined) expect(value, where).toBe(text);
        else expect(value.match(/\d+/g), where).toEqual(text.match(/\d+/g));
      }));
    }
  }
});

test("CSV has every row and every key as it is, however many and whatever they hold", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:");
  const odd = ["=1+1", "@x", "-2", "+3", "a,b", 'say "x"', " edge ", "a\u0000b", "\u202ex", "tab\there", "x".repeat(200), "·", "\\", "…", "😀"];
  const keys = [...odd, ...Array.from({ length: 1500 }, (_, at) => `k${at}`)];
  const rows = keys.map((key) => encodeURIComponent(key)).join(";");
  await go(page, `v1:rows=${rows}`);
  await expect(page.locator('[data-table="mapping"] tbody tr')).toHaveCount(1000);
  await page.locator(".csv:visible").click();
  await expect(act(page, "save-sheet")).toBeFocused();
  const [, ...found] = parsed((await saved(page, act(page, "save-exact"))).bytes.toString());
  expect(found.map(([key]) => key)).toEqual(keys);
  expect(new Set(found.map((row) => row.length))).toEqual(new Set([5]));
  await expect(page.locator(".more:visible").last()).toContainText("515 more");
});

test("pasted client ids are shown, and are in no link, report or file", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, "", false);
  await recordChartText(page);
  await page.locator("input[type=file]").first().setInputFiles("tests/fixtures/observed/answers/consumer-name.txt");
  await expect(page.getByText(/Its client id is consumer-billing-3/).first()).toBeVisible();
  await expect.poll(() => page.evaluate(() => window.drawn)).toContain("consumer-billing-3");
  await expect(page.locator(".fix code")).toBeInViewport({ ratio: 1 });
  const exports = [page.url(), await page.locator("co-partition").evaluate((element) => JSON.stringify(element.report))];
  await openBox(page);
  for (const name of ["save-svg", "save-csv"]) exports.push((await saved(page, act(page, name))).bytes.toString());
  expect(exports.filter((text) => text.includes("consumer-billing"))).toEqual([]);
});

test("a spreadsheet gets no formula, and the page reads the same keys out of its file", { tag: "@source" }, async ({ page }) => {
  const keys = ["=1+1", "+3", "-2", "@x", "\tt", "\rr", "'=1", "''-", "'plain", 'a"b', '"\'=q', ",'=z", "é", "a;'=b", "a\r=b", "=a,b"];
  await open(page, `v1:rows=${keys.map(encodeURIComponent).join(";")}`);
  await openBox(page);
  await expect(act(page, "save-sheet")).toBeHidden();
  await act(page, "save-csv").click();
  const exact = await saved(page, act(page, "save-exact"));
  const sheet = await saved(page, act(page, "save-sheet"));
  expect(sheet.name).toBe("copartition-mapping-spreadsheet.csv");
  const cells = parsed(sheet.bytes.toString().replace(/^\ufeff/, "")).flat().filter(Boolean);
  expect(cells.filter((cell) => /^[=+\-@\t\r]/.test(cell))).toEqual([]);
  expect(cells).toContain("'=1+1");
  // Every byte of the exact file, which stays as it is for programs.
  expect(parsed(exact.bytes.toString()).slice(1).map(([key]) => key)).toEqual(keys);
  const read = await page.evaluate(async ([bytes, name]) => {
    const { unescaped } = await import("./keys/spreadsheet.js");
    return [...(await (await unescaped(new Blob([Uint8Array.from(bytes)]), name)).bytes())];
  }, [[...sheet.bytes], sheet.name]);
  expect(Buffer.from(read).toString()).toBe(exact.bytes.toString());
  // And as a person opens it.
  await closeMenu(page);
  await go(page, "v1:rows=other");
  await page.locator('co-partition input[type="file"]').setInputFiles({ name: sheet.name, mimeType: "text/csv", buffer: sheet.bytes });
  await expect(page.locator(".source .said")).toContainText(`${keys.length} rows`);
  await expect(page.locator('[data-table="mapping"] tbody th').first()).toHaveText("=1+1");
});

test("a pattern does not end the link in Markdown", async ({ page }) => {
  await open(page, "v1:topics=1&patterns=u-<1..9>");
  await openBox(page);
  const [, fragment] = /\(<[^<>#]*#([^<>]*)>\)\n$/.exec(await copied(page, act(page, "copy-markdown")));
  await page.goto("about:blank");
  await page.goto(`/#${fragment}`);
  await expect.poll(() => page.locator("co-partition").evaluate((element) => element.report?.keys.distinct)).toBe(9);
});

test("Markdown has the sentence, the table and the link", async ({ page, baseURL }) => {
  await open(page, "v1:rows=a%7Cb;c%60d;_x_&b=6");
  await openBox(page);
  const text = await copied(page, act(page, "copy-markdown"));
  expect(text).toBe(`**All 3 keys have matching partitions.** Key bytes and partitioners also match, so a join finds every new record.

- market-updates: 6 partitions, producer Java, key format text, UTF-8
- notifications: 6 partitions, producer Java, key format text, UTF-8

| key | market-updates | notifications | match | weight |
| :-- | --: | --: | :-- | --: |
| \`a\\|b\` | ${await row(page, 0)} | yes | 1 |
| \`\`c\`d\`\` | ${await row(page, 1)} | yes | 1 |
| \`_x_\` | ${await row(page, 2)} | yes | 1 |

[Copartition](<${baseURL}#${await page.evaluate(() => document.querySelector("co-partition").link)}&>)
`);
  // Chat programs would leave a final underscore out of the link.
  expect(text).toContain("rows=a%7Cb;c%60d;_x_&>");
});

test("Markdown for a ticket has the fix that is shown, its lines and what it costs", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b.client=sarama-hash&b=6");
  await openBox(page);
  const text = await copied(page, act(page, "copy-markdown"));
  await closeMenu(page);
  await page.locator('[data-act="preview"]').click();
  const command = await page.locator(".fix code").textContent();
  expect(text).toContain("- notifications: 6 partitions, producer Sarama, key format text, UTF-8\n");
  expect(text).toContain(`\n\n\`\`\`\n${command}\n\`\`\`\n\n`);
  expect(text).toMatch(/^\*\*Fix: Set the producer of notifications to .+\.\*\* Needs Sarama 1.* Old records are not moved/m);
});

/** Both partitions of a row, as cells of Markdown. */
const row = async (page, at) => (await page.locator('[data-table="mapping"] tbody tr').nth(at).locator(".number").allTextContents()).slice(0, 2).join(" | ");

test("code for another page is valid, and opens the same scenario", async ({ page, problems }) => {
  await open(page, 'v1:a=5&rows=%22%3E%3Cscript%3E;x%26y;BBCA,24&theme=dark');
  await openBox(page);
  const sentence = await page.evaluate(() => document.querySelector("co-partition").sentence);
  const link = await page.evaluate(() => document.querySelector("co-partition").link);
  await embedPasted(page);
  const code = await copied(page, act(page, "copy-element"));
  const frame = await copied(page, await iframeAction(page, "copy-frame"));
  await page.keyboard.press("Escape");
  await expect(page.locator(".embed-dialog")).toHaveCount(0);
  await expect(opener(page)).toBeFocused();
  const found = await page.evaluate(([code, frame]) => {
    const parse = (html) => new DOMParser().parseFromString(`<!doctype html><body>${html}`, "text/html");
    const [one, other] = [parse(code), parse(frame)];
    const [script, element, iframe] = [one.querySelector("script"), one.querySelector("co-partition"), other.querySelector("iframe")];
    return {
      counts: [one.querySelectorAll("script").length, one.body.children.length, other.body.querySelectorAll("*").length],
      script: script.getAttribute("src"),
      link: element.getAttribute("link"),
      text: element.querySelector("p").textContent,
      room: Number(/min-height: (\d+)/.exec(element.getAttribute("style"))[1]),
      src: iframe.getAttribute("src"),
      title: iframe.title,
      height: Number(iframe.height),
    };
  }, [code, frame]);
  // A script and the element; and a frame with its script.
  expect(found.counts).toEqual([1, 2, 2]);
  expect(sentence).toContain(found.text);
  expect(found.room).toBeGreaterThan(400);
  expect(found).toMatchObject({ script: "/copartition/co-partition-lazy.js", link, src: `/copartition/embed.html#${link}` });
  expect(found.title).toBe(`Copartition: ${await page.locator(".says strong > span").last().textContent()}`);
  expect(found.height).toBeGreaterThan(400);
  await page.evaluate((link) => {
    const other = document.createElement("co-partition");
    other.setAttribute("link", link);
    document.querySelector("main").append(other);
  }, found.link);
  const second = page.locator("co-partition").nth(1);
  await second.scrollIntoViewIfNeeded();
  await expect(second.locator(".says")).toContainText(sentence);
  expect(await second.evaluate((element) => element.link)).toBe(link);
  // The page's own policy refuses the style of the parsed frame, which says that it has no border.
  expect(problems.splice(0).every((problem) => problem.includes("inline style"))).toBe(true);
});

test("the link is the page's, and says what was typed into it", { tag: "@full" }, async ({ page, baseURL }) => {
  await open(page, "v1:b=6");
  await openBox(page);
  await expect(share(page)).not.toContainText("embed code contain");
  expect(await copied(page, act(page, "copy-link"))).toBe(`${baseURL}#v1:b=6`);
  await go(page, "v1:b=6&rows=secret;other");
  await expect(share(page)).toContainText(/embed code contain \d+ keys?\./);
  expect(await copied(page, act(page, "copy-link"))).toBe(`${baseURL}#v1:b=6&rows=secret;other`);
  await go(page, "v1:b=6&rows=secret;other&lang=id");
  await expect(share(page)).toContainText(/kode sematan memuat \d+ key\./);
  await expect(opener(page)).toHaveText("Bagikan");
});

test("where the clipboard is refused the text is there to be copied by hand", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:b=6");
  await openBox(page);
  await page.evaluate(() => {
    navigator.clipboard.writeText = navigator.clipboard.write = () => Promise.reject(new DOMException("no", "NotAllowedError"));
  });
  await act(page, "copy-link").click();
  await expect(share(page)).toContainText("Clipboard access is blocked.");
  const box = share(page).locator("textarea");
  await expect(box).toBeFocused();
  expect(await box.evaluate((box) => box.value.slice(box.selectionStart, box.selectionEnd))).toMatch(/^http.*#v1:b=6$/);
  await expect(page.locator("[aria-live]")).toHaveText(/Clipboard access is blocked/);
  await axe(page, "co-partition");
  await act(page, "save-svg").click();
  await expect(box).toBeHidden();
});

test("a frame that may not save says so, and shows what it made", { tag: "@full" }, async ({ page, problems }) => {
  const html = '<!doctype html><iframe width="700" height="900" sandbox="allow-scripts allow-same-origin" src="/#v1:b=6"></iframe>';
  await page.route("**/host.html", (route) => route.fulfill({ contentType: "text/html", body: html }));
  await page.goto("/host.html");
  const inner = page.frameLocator("iframe");
  await opener(inner).click();
  await inner.locator('[data-act="save-png"]').click();
  await expect(inner.locator(".share")).toContainText("Downloads are blocked in this frame. Right-click");
  await expect(inner.locator(".share img")).toBeVisible();
  expect(await inner.locator(".share img").evaluate((image) => image.decode().then(() => image.naturalWidth))).toBeGreaterThan(700);
  await page.keyboard.press("Escape");
  await inner.locator('[data-act="details"]').click();
  await inner.locator('[data-act="table"]').click();
  await inner.locator(".csv:visible").click();
  await expect(inner.locator(".share")).toContainText("Downloads are blocked in this frame. Copy the selected text");
  await expect(inner.locator(".share img")).toBeHidden();
  await expect(inner.locator(".share textarea")).toBeFocused();
  expect(await inner.locator(".share textarea").inputValue()).toMatch(/^key,market-updates,notifications,lines up,weight\nBBCA,/);
  problems.splice(0);
});

test("nothing of it is loaded before it is wanted, and what cannot be loaded is said", { tag: "@source" }, async ({ page, problems }) => {
  const asked = [];
  page.on("request", (request) => request.url().includes("/share/box.js") && asked.push(request.url()));
  // What is loaded ahead for a network that goes comes later than this.
  for (const file of ["share/box.js", "page/ahead.js"]) await page.route(`**/${file}`, (route) => route.abort());
  await open(page, "v1:");
  await panel(page, "alignment");
  await settled(page);
  expect(asked).toEqual([]);
  await opener(page).click();
  await expect(share(page)).toContainText("Could not load this feature.");
  expect(asked.length).toBeGreaterThan(0);
  problems.splice(0);
});

test("each of two elements has its own box", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:");
  await page.evaluate(() => {
    const other = document.createElement("co-partition");
    other.setAttribute("preset", "hot-region");
    other.setAttribute("lang", "id");
    document.querySelector("main").append(other);
  });
  const [first, second] = [page.locator("co-partition").nth(0), page.locator("co-partition").nth(1)];
  await second.locator(".sharing").click();
  await expect(second.locator(".share")).toBeVisible();
  await expect(first.locator(".share")).toBeHidden();
  const { name, bytes } = await saved(page, second.locator('[data-act="save-svg"]'));
  expect(name).toBe("copartition-load-hot-region.svg");
  expect(bytes.toString()).toContain("70% traffic di orders");
});

test("the keyboard opens, uses and closes it", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:");
  await opener(page).focus();
  await page.keyboard.press("Enter");
  await expect(opener(page)).toHaveAttribute("aria-expanded", "true");
  await expect(act(page, "copy-link")).toBeVisible();
  await page.keyboard.press("Tab");
  await expect(act(page, "copy-link")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(share(page)).toBeHidden();
  await expect(opener(page)).toBeFocused();
});

for (const [width, lang] of [[320, "id"], [360, "en"], [768, "id"], [1280, "en"]])
  test(`at ${width} px it fits, in ${lang}`, { tag: "@full" }, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    await open(page, `v1:panel=alignment&rows=a;b&lang=${lang}&theme=${width % 3 ? "dark" : "light"}`);
    await openBox(page);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    const small = await page.locator(".share button:visible, .share select:visible, .csv:visible").evaluateAll((all) =>
      all.map((one) => one.getBoundingClientRect()).filter(({ width, height }) => width < 24 || height < 24).length);
    expect(small).toBe(0);
    expect(await page.locator("[aria-live]").count()).toBe(1);
    await axe(page, "co-partition");
  });

test("a whole figure for an article is copied, with a word about the files that it needs", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:pin=UNVR");
  await openBox(page);
  await embedPasted(page);
  const code = await copied(page, act(page, "copy-element"));
  await expect(page.getByRole("dialog")).toContainText("needs the files at /copartition/");
  expect(code.trimEnd().split("\n").every((line) => line.trim() !== "")).toBe(true);
  // Where no script runs it says and shows what the page does.
  const [sentence, keys] = await page.locator("co-partition").first().evaluate((element) => [element.sentence, element.report.keys.rows.length]);
  const article = await page.context().newPage();
  await article.setContent(`<html lang="en"><title>An article</title><main><h1>Joins</h1>${code.slice(code.indexOf("<co-partition"))}</main>`);
  await expect(article.locator("co-partition")).toHaveAttribute("link", "v1:pin=UNVR");
  expect(sentence).toContain(await article.locator("figcaption strong").innerText());
  await expect(article.locator("tbody tr")).toHaveCount(keys);
  await expect(article.getByRole("img", { name: /^Chart: / })).toBeVisible();
  await expect(article.locator("svg text", { hasText: "UNVR" }).first()).toBeVisible();
  await axe(article);
});

test("a short address is a preset", { tag: "@full" }, async ({ page }) => {
  await open(page, "hot-region");
  const element = page.locator("co-partition");
  expect(await element.evaluate(({ report }) => [report.settings.panel, report.settings.a.name, report.issues])).toEqual(["load", "orders", []]);
  await expect(page.locator(".origin .tag")).toHaveText("Example: Hot region in two topics");
});

test("where the site has a page for each preset, its address is copied, as long as nothing is changed", async ({ page }) => {
  await open(page, "hot-region");
  await page.evaluate(() => document.head.append(Object.assign(document.createElement("meta"), { name: "copartition-pages", content: "https://example.org/keys/" })));
  await openBox(page);
  expect(await copied(page, act(page, "copy-link"))).toBe("https://example.org/keys/hot-region/");
  await go(page, "v1:a=7");
  expect(await copied(page, act(page, "copy-link"))).toMatch(/#v1:a=7$/);
});

test("the embed preview follows theme and width, and the iframe fits a phone without its script", { tag: "@full" }, async ({ page }) => {
  await open(page, "v1:panel=load&rows=eu,7;us,2;asia,1");
  await openBox(page);
  await embedPasted(page);
  const dialog = page.getByRole("dialog");
  for (const name of ["Dark", "Phone"]) await dialog.getByRole("button", { name }).click();
  await expect(dialog.locator(".frame[data-dark]")).toHaveCSS("width", "328px");
  const [iframe] = (await copied(page, await iframeAction(page, "copy-frame"))).split("\n");
  await axe(page, "co-partition");
  await page.setViewportSize({ width: 390, height: 800 });
  await article(page, { figure: iframe.replace("/copartition/", "") });
  const figure = page.frameLocator("iframe").locator(".frame[data-dark]");
  await expect(figure).toBeVisible();
  expect(await figure.evaluate(() => document.body.offsetHeight - innerHeight)).toBeLessThanOrEqual(0);
});

test("keys that do not fit in a link are embedded only as a static figure", async ({ page }) => {
  await open(page, "", false);
  await typeKeys(page, Array.from({ length: 3000 }, (_, n) => `customer-account-number-${n}`).join("\n"));
  await expect.poll(() => page.locator("co-partition").evaluate(({ report }) => report.linkComplete)).toBe(false);
  await page.locator('.topic-bar input[data-field="a"]').fill("6");
  await settled(page);
  await openBox(page);
  await act(page, "embed").click();
  await expect(page.getByRole("dialog")).toContainText("too large for a link");
  await iframeAction(page, "download");
  await expect(act(page, "copy-frame")).toHaveCount(0);
  const file = String((await saved(page, act(page, "download"))).bytes);
  expect(file).toContain("3,000");
  expect(file.split("<figure")[1]).not.toMatch(/assum/i);
  expect(file).not.toContain("<script");
});
