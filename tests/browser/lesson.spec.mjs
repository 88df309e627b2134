// The workshop: a question, a guess, and only then the answer; by the keys of a remote, by a trainer of one's own, in an article, on paper.

import { readFileSync } from "node:fs";

import { act, axe, expect, menu, settled, sideways, test } from "./support.mjs";

const read = (name) => JSON.parse(readFileSync(new URL(`../../${name}`, import.meta.url), "utf8"));
const { lessons, puzzles } = read("www/lesson/lessons.json");
const place = (name, step, lang) => `/#v1:lesson=${name}&lesson.step=${step}&lang=${lang}`;

async function open(page, address) {
  if (page.url().startsWith("http")) await page.goto("about:blank");
  await page.goto(address);
  await expect(page.locator(".lesson h2:visible").first()).toBeVisible();
  await settled(page);
}

/** Presses a key of the remote, and waits for what it does. */
async function press(page, key) {
  await page.keyboard.press(key);
  await settled(page);
}

/** All that a page has as text, whoever may read it: texts, labels and titles, those of shadow trees too. */
const everything = (page) => page.evaluate(() => {
  const texts = [document.title];
  const walk = (node) => {
    if (node instanceof Element && ["SCRIPT", "STYLE", "TEMPLATE", "NOSCRIPT"].includes(node.tagName)) return;
    if (node instanceof Text && node.data.trim() !== "") texts.push(node.data);
    if (node instanceof Element) for (const name of ["aria-label", "title", "alt", "value"]) texts.push(node.getAttribute(name) ?? "");
    for (const child of [...(node.shadowRoot?.childNodes ?? []), ...node.childNodes]) walk(child);
  };
  walk(document.documentElement);
  return texts.join("\n");
});

for (const lang of ["en", "id"]) {
  for (const name of Object.keys(lessons)) {
    test(`a remote walks through ${name} in ${lang}, guessing wrong and right`, { tag: lang === "en" && name === "six-against-eight" ? [] : "@full" }, async ({ page }) => {
      test.setTimeout(240_000);
      const right = read(`www/lesson/${lang}.json`).steps;
      await open(page, place(name, 1, lang));
      const found = [];
      for (const [at, id] of lessons[name].entries()) {
        await expect(page.locator(".lesson .count")).toContainText(String(at + 1));
        const guesses = page.locator("[data-guess]");
        const count = await guesses.count();
        expect(count).toBeGreaterThanOrEqual(2);
        // Every other question is answered by the first guess and then by each of the others until one is right.
        for (let guess = 1; guess <= count; guess += 1) {
          await press(page, String(guess));
          await expect(page.locator(".outcome h2")).toBeFocused();
          const isRun = (await page.locator("[data-correct]").count()) === 0;
          if (isRun) await press(page, "PageDown");
          const isRight = (await guesses.nth(guess - 1).getAttribute("data-correct")) !== null;
          found.push(isRight);
          await expect(guesses.nth(guess - 1)).toHaveAttribute("aria-pressed", "true");
          await expect(page.locator("[data-correct]")).toHaveCount(1);
          if (isRight) break;
          for (let back = isRun ? 2 : 1; back > 0; back -= 1) await press(page, "PageUp");
          await expect(page.locator("[data-answer]")).toHaveCount(0);
        }
        expect(found.at(-1), `${id} has a right guess`).toBe(true);
        await expect(page.locator(".found .take")).toContainText(right[id].take.split("}").at(-1));
        await press(page, " ");
        await expect(page.locator(".told")).toBeFocused();
        while (await page.locator("[data-guess]:enabled, .lesson .end").count() === 0) await press(page, "ArrowRight");
      }
      expect(found).toContain(false);
      await expect(page.locator(".end li")).toHaveCount(lessons[name].length);
      await press(page, "PageUp");
      await expect(page.locator(".told, [data-solved]")).toBeVisible();
    });
  }

  for (const [which, places] of [["the third question", [2]], ["the other questions", [...lessons.partitions.keys()].filter((at) => at !== 2)]]) {
    test(`before the guess nothing on the page gives away the answer to ${which}, in ${lang}`, { tag: lang === "en" && places.length === 1 ? [] : "@full" }, async ({ page }) => {
      test.setTimeout(240_000);
      for (const at of places) {
        await open(page, place("partitions", at + 1, lang));
        await expect(page.locator("[data-guess]").first()).toBeVisible();
        const before = `${await everything(page)}\n${await page.locator("body").ariaSnapshot()}`;
        await expect(page.locator("[data-answer], [data-correct], canvas:visible:not([data-chart=concealed]), table")).toHaveCount(0);
        expect(await page.evaluate(() => { const { report, sentence } = document.querySelector("co-partition"); return [report, sentence]; })).toEqual([null, ""]);
        await press(page, "PageDown");
        const lead = await page.locator(".outcome h2").textContent();
        expect(before, `question ${at + 1}`).not.toContain(lead);
        // Nor what the figure before has left behind.
        await press(page, "PageUp");
        expect(await everything(page), `back at question ${at + 1}`).not.toContain(lead);
      }
    });
  }
}

/** The boxes of what a guess must not move. Each is on the screen, and nothing around it can scroll. */
async function layout(page) {
  const boxes = [];
  for (const selector of [".prompt", ".drawn", ".outcome", ".stage-controls"]) {
    const part = page.locator(`.slide ${selector}`);
    await expect(part, selector).toBeInViewport({ ratio: 0.99 });
    expect(await part.evaluate((one) => one.scrollHeight - one.clientHeight), selector).toBeLessThanOrEqual(1);
    boxes.push(await part.boundingBox());
  }
  expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBeLessThanOrEqual(1);
  expect(boxes[1].height).toBeGreaterThanOrEqual(240);
  return boxes;
}

for (const [width, height, view] of [[390, 664, ""], [1920, 1080, "&view=present"], [1920, 1080, ""]]) for (const lang of ["en", "id"]) {
  const tag = lang === "en" && width === 390 ? [] : "@full";
  test(`every step fits ${width} × ${height}${view} in ${lang}, and a guess moves nothing`, { tag }, async ({ page }) => {
    test.setTimeout(240_000);
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await open(page, place("partitions", 1, lang) + view);
    for (const [name, ids] of Object.entries({ ...lessons, puzzles: Object.keys(puzzles) })) for (const index of ids.keys()) {
      await page.goto(place(name, index + 1, lang) + view);
      await expect(page.locator(".lesson .count")).toHaveText(new RegExp(`\\b${index + 1}\\D+${ids.length}$`));
      await settled(page);
      await expect(page.locator(".ask h2")).toBeInViewport({ ratio: 0.99 });
      await expect(page.locator(".drawn canvas:visible")).toBeInViewport({ ratio: 0.99 });
      const before = await layout(page);
      if (name === "puzzles") continue;
      await page.locator("[data-guess]").last().click();
      await expect(page.locator(".outcome h2")).toBeInViewport({ ratio: 0.99 });
      await settled(page);
      await expect(page.locator('canvas[data-chart="concealed"]')).toBeHidden();
      // The queues bring their own buttons into the card.
      if (await page.locator(".queues").isVisible()) before.splice(1, 2, expect.anything(), expect.anything());
      expect(await layout(page), `${name} ${index + 1}`).toEqual(before);
      if (await page.locator("[data-answer]").count()) continue;
      await press(page, "PageDown");
      expect(await layout(page), `${name} ${index + 1}, the answer`).toEqual(before);
    }
  });
}

test("an explanation wraps beside the chart", async ({ page }) => {
  await open(page, `${place("partitions", 9, "en")}&lesson.guess=0`);
  expect(await page.locator(".found .explanation").evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
});

test("step 3 has a tab with the cycle of 24, which a slider scrubs", async ({ page }) => {
  await open(page, `${place("partitions", 3, "en")}&lesson.guess=0&lesson.change=3`);
  await expect(page.locator(".outcome h2")).toHaveText("6 of every 24 hashes get the same partition.");
  await expect(page.locator(".cycle td[data-same]")).toHaveCount(12);
  await page.getByRole("slider", { name: "Hash" }).fill("31");
  await expect(page.locator(".cycle td[data-current]")).toHaveText(["1", "7"]);
  await expect(page.getByRole("slider")).toHaveAttribute("aria-valuetext", "Hash 31: partitions 1 and 7.");
  await axe(page, "co-partition");
});

test("the chart runs a wrong guess first, and the rule and the mark wait for the answer", async ({ page }) => {
  await open(page, place("partitions", 4, "en"));
  await press(page, "1");
  await expect(page.locator(".outcome h2")).toHaveText("With your 12 partitions, 3 of 10 keys match.");
  await expect(page.locator(".drawn .rail-names")).toContainText("12 partitions");
  await expect(page.locator(".take")).toBeHidden();
  await expect(page.getByText("✓ Answer")).toHaveCount(0);
  await page.getByRole("button", { name: "Show the answer" }).click();
  await expect(page.getByRole("button", { name: "6 partitions ✓ Answer" })).toBeVisible();
  await expect(page.locator(".take")).toBeVisible();
});

test("the recap has each guess, leads back to its step, and opens the key input", async ({ page }) => {
  await open(page, place("six-against-eight", 3, "en"));
  await press(page, "2");
  for (const name of ["Why?", "Your turn", "Show me", "Finish"]) await page.getByRole("button", { name }).click();
  await expect(page.locator(".end li").last()).toContainText("The fix. Set partitioner=");
  await expect(page.locator(".end li").last()).toContainText("Your guess: 4 to 6 keys. Answer: 0 to 3 keys");
  await axe(page, "co-partition");
  await page.getByRole("button", { name: "The partitioners must match too." }).click();
  await expect(page.getByRole("button", { name: "4 to 6 keys Your guess" })).toBeVisible();
  await page.getByRole("combobox", { name: "Go to a step" }).selectOption("Recap");
  await page.getByRole("button", { name: "Try your own keys" }).click();
  await expect(page.locator(".add")).toBeFocused();
  expect(await page.locator("co-partition").evaluate((one) => one.report.keys.distinct)).toBe(0);
});

test("an author chooses the state that proves the answer", async ({ page }) => {
  await open(page, "/#v1:lesson=new");
  await page.getByText("More options").click();
  await page.getByLabel("Changes to try").fill("b=6");
  await page.getByLabel("Lesson title").focus();
  await page.getByLabel("The chart that shows the answer").selectOption("1");
  await expect.poll(() => page.evaluate(() => document.querySelector("co-partition").link)).toContain("proof%22%3a1");
});

test("a draining backlog opens halfway, wherever the previous step was left", { tag: "@full" }, async ({ page }) => {
  await open(page, `${place("sizing", 2, "en")}&lesson.guess=0`);
  await page.getByRole("slider").fill("0");
  for (const name of ["Why?", "Next question"]) await page.getByRole("button", { name }).click();
  await page.getByRole("button", { name: "It drains gradually" }).click();
  await expect(page.getByRole("slider")).toHaveValue("47");
});

test("a repaint between two edits of a draft loses neither", { tag: "@full" }, async ({ page }) => {
  await open(page, "/#v1:lesson=new");
  const lost = await page.getByLabel("Lesson title").evaluate(async (input) => {
    const lost = [];
    // Each edit comes a different number of microtasks after the frame that repaints the previous one.
    for (let delay = 0; delay < 100; delay += 1) {
      await new Promise(requestAnimationFrame);
      for (let tick = 0; tick < delay; tick += 1) await Promise.resolve();
      input.value = String(delay);
      input.dispatchEvent(new Event("change"));
      await new Promise((resolve) => setTimeout(resolve));
      if (input.value !== String(delay)) lost.push(delay);
    }
    return lost;
  });
  expect(lost).toEqual([]);
});

test("what a step shows stands in the address, and Back and a reload lead there", async ({ page }) => {
  await open(page, place("partitions", 3, "en"));
  await press(page, "3");
  await expect(page.locator("[data-guess]")).toHaveText(["0 to 3 keys ✓ Answer", "4 to 6 keys", "7 to 9 keys Your guess", "All keys"]);
  await page.getByRole("button", { name: "7 partitions" }).click();
  await expect.poll(() => page.evaluate(() => location.hash)).toBe("#v1:lesson=partitions&lesson.step=3&lesson.choice=3&lesson.change=1&b=7&lang=en");
  await expect(page.locator(".outcome h2")).toHaveText("Only 2 of 10 keys have matching partitions.");
  await page.reload();
  await expect(page.locator(".outcome h2")).toHaveText("Only 2 of 10 keys have matching partitions.");
  await page.goBack();
  await expect(page.locator(".outcome h2")).toHaveText("Only 1 of 10 keys has matching partitions.");
  await page.getByRole("button", { name: "Close the lesson" }).click();
  await expect(page.locator(".says")).toContainText("Only 1 of 10 keys has matching partitions.");
  await expect(page.locator("header h1")).toBeVisible();
  await page.goBack();
  await expect(page.locator(".outcome h2")).toHaveText("Only 1 of 10 keys has matching partitions.");
});

test("to a room everything is large, and only what belongs there", { tag: "@full" }, async ({ page }) => {
  for (const [width, height] of [[1920, 1080], [1280, 720]]) {
    await page.setViewportSize({ width, height });
    await open(page, `${place("partitions", 3, "en")}&lesson.guess=0`);
    await press(page, "p");
    const sizes = await page.evaluate(() => {
      const root = document.querySelector("co-partition").shadowRoot;
      const scaleOf = (one) => one.getBoundingClientRect().width / one.offsetWidth;
      const size = (selector) => parseFloat(getComputedStyle(root.querySelector(selector)).fontSize) * scaleOf(root.querySelector(".floor"));
      const chart = root.querySelector(".drawn co-partition").shadowRoot.querySelector("canvas");
      return { sentence: size(".ask h2"), question: size(".lead"), head: size(".outcome h2"), label: 12 * scaleOf(chart) };
    });
    const scale = width / 1920;
    expect(sizes.sentence).toBeGreaterThanOrEqual(36 * scale);
    for (const size of [sizes.question, sizes.head, sizes.label]) expect(size).toBeGreaterThanOrEqual(20 * scale);
    expect(await sideways(page)).toBe(0);
    for (const hidden of [".top", ".ways"]) await expect(page.locator(`.lesson ${hidden}`).first()).toBeHidden();
    await expect(page.locator(".presenter-bar").getByText("Step 3 of 12")).toBeVisible();
    await press(page, "b");
    await expect(page.locator(".lesson[data-blank]")).toBeVisible();
    await press(page, "PageDown");
    await expect(page.locator(".lesson[data-blank]")).toHaveCount(0);
    await press(page, "Escape");
    await expect(page.locator(".lesson .top")).toBeVisible();
  }
});

test("a code leads phones to the question once the page knows its address", async ({ page }) => {
  await page.route("**/", async (route) => {
    const answer = await route.fetch();
    await route.fulfill({ response: answer, body: (await answer.text()).replace('name="copartition-address" content=""', 'name="copartition-address" content="https://example.org/copartition/"') });
  });
  await open(page, `${place("partitions", 3, "en")}&view=present`);
  await expect(page.getByRole("img", { name: "QR code for step 3" })).toBeVisible();
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await expect(page.locator(".worksheet")).toContainText("scan the QR code");
  await expect(page.locator(".worksheet .code")).toHaveCount(lessons.partitions.length);
  await page.unroute("**/");
  await open(page, `${place("partitions", 3, "en")}&view=present`);
  await expect(page.locator(".code")).toHaveCount(0);
});

test("a puzzle says by itself when it is solved", async ({ page }) => {
  await open(page, place("puzzles", 1, "en"));
  await expect(page.locator("[data-solved]")).toHaveCount(0);
  await expect(page.locator(".tries .goal")).toContainText("goal 50%");
  // The goal line is the only mark in this colour.
  await expect.poll(() => page.locator('canvas[data-chart="load"]').first().evaluate((canvas) => {
    const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d");
    copy.drawImage(canvas, 0, 0);
    return new Uint32Array(copy.getImageData(0, 0, canvas.width, canvas.height).data.buffer).filter((pixel) => pixel === 0xff9a6608).length / canvas.height;
  })).toBeGreaterThan(1);
  const salt = page.getByLabel("salt suffixes");
  await salt.fill("14");
  await expect(page.locator(".solution")).toContainText("away from their payments");
  await expect(page.locator("[data-solved]")).toHaveCount(0);
  await expect(page.getByLabel("key format", { exact: true })).toBeDisabled();
  for (const name of ["Hint", "Show a solution"]) await page.getByRole("button", { name }).click();
  await expect(page.locator(".solution")).toContainText("customer, which gives 40%");
  await page.getByRole("button", { name: "Undo" }).click();
  await page.getByLabel("key column", { exact: true }).selectOption("customer");
  await expect(page.locator(".solution")).toContainText("Solved. A hash cannot split a key");
  await page.getByRole("button", { name: "Next puzzle" }).click();
  await page.getByLabel("partitions", { exact: true }).fill("8");
  await expect(page.locator("[data-solved]")).toHaveCount(1);
  await page.getByRole("button", { name: "Next puzzle" }).click();
  await page.getByLabel("command", { exact: true }).fill("MSET a 1 a 2");
  await expect(page.locator("[data-solved]")).toHaveCount(0);
  await page.getByLabel("command", { exact: true }).fill("MSET order{:}jakarta 1 payment{:}jakarta 2");
  await expect(page.locator(".solution")).toContainText("would put them all on one server");
  await expect(page.locator("[data-solved]")).toHaveCount(0);
  await page.getByLabel("command", { exact: true }).fill("MSET order:{jakarta} 1 payment:{jakarta} 2");
  await expect(page.locator("[data-solved]")).toHaveCount(1);
  await axe(page, "co-partition");
});

test("a trainer's own lesson, made on the page, opens on another machine", { tag: "@full" }, async ({ page, browser, context, baseURL }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "/#v1:lesson=new");
  await page.getByLabel(/^Question/).fill("");
  await page.getByText("More options").click();
  await page.getByRole("button", { name: "Start lesson" }).click();
  await expect(page.getByText("A step needs a question.")).toBeVisible();
  await page.getByLabel("Lesson title").fill("Our topics");
  await page.getByLabel("Scenario").fill("a=4");
  await page.getByLabel(/^Question/).fill("How many <b>of ours</b>?");
  await expect(page.getByText("Use the part of Copy link that starts with v1:")).toBeVisible();
  await expect(page.getByLabel("Scenario")).toHaveValue("a=4");
  await page.getByLabel("Scenario").fill("https://example.org/#v1:a=4&b=4&rows=x;y;z");
  await page.getByLabel("Changes to try").fill("b=5");
  await page.getByLabel("Takeaway").fill("Ask first.");
  await page.getByLabel("Lesson title").focus();
  await settled(page);
  await axe(page, "co-partition");
  await page.getByRole("button", { name: "Copy lesson link" }).click();
  await expect(page.locator("[data-done]")).toHaveCount(1);
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const other = await browser.newContext({ baseURL });
  const there = await other.newPage();
  await open(there, `/#${link.split("#")[1]}`);
  await expect(there.locator(".ask h2")).toHaveText("How many <b>of ours</b>?");
  await press(there, "PageDown");
  await expect(there.locator(".outcome h2")).toHaveText("All 3 keys have matching partitions.");
  await expect(there.locator(".found .take")).toHaveText("Ask first.");
  await other.close();
});

test("a lesson beside the page is read, and what is wrong with one is said", async ({ page, problems }) => {
  const lesson = (steps) => (route) => route.fulfill({ json: { title: "File", steps } });
  await page.route("**/talk.json", lesson([{ link: "v1:b=6", question: "All of them?" }]));
  await page.route("**/bad.json", lesson([{ link: "v1:", question: "?", figure: "no.such.place" }, {}]));
  await open(page, "/#v1:lesson=talk.json");
  await expect(page.locator(".ask h2")).toHaveText("All of them?");
  for (const [name, text] of [["bad.json", "Step 2, field “question”: A step needs a question."], ["none", "There is no lesson “none”."], ["..%2Fx.json", "must be a file hosted with this page"], ["gone.json", "Could not load gone.json"]]) {
    await open(page, `/#v1:lesson=${name}`);
    await expect(page.getByRole("alert")).toContainText(text);
  }
  expect(problems.splice(0).filter((problem) => !/404/.test(problem))).toEqual([]);
});

test("on paper there is each question without its answer, and then the speaker notes", async ({ page }) => {
  await open(page, place("partitions", 3, "en"));
  await page.emulateMedia({ media: "print" });
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await expect(page.locator(".worksheet > ol > li")).toHaveCount(lessons.partitions.length);
  await expect(page.locator(".lesson .slide")).toBeHidden();
  await expect(page.locator(".worksheet canvas:visible")).toHaveCount(lessons.partitions.length);
  await expect(page.locator(".worksheet .notes li").nth(2)).toContainText("Usual wrong guess: Most keys");
  await expect(page.locator(".worksheet .notes li").nth(2)).toContainText("✓ Answer: 0 to 3 keys. Only 1 of 10 keys");
  await expect(page.locator(".worksheet")).not.toContainText("QR code");
  const text = await page.locator(".worksheet > ol").innerText();
  expect(text).toContain("How many of the 10 keys land on the same partition in both topics?");
  for (const answer of ["1 of 10", "54%", "48%", "matching partitions"]) expect(text).not.toContain(answer);
});

test("in an article a lesson asks in its place, and leaves the page its keys", async ({ page }) => {
  await page.route("**/post.html", (route) => route.fulfill({ contentType: "text/html", body: `<!doctype html><html lang="en"><title>Post</title>
    <script type="module" src="./co-partition-define.js"></script><style>co-partition { display: flow-root; }</style>
    <co-partition lesson="six-against-eight"><p>How many?</p><details><summary>Show it</summary><p>One.</p></details></co-partition><p id="after">After it.</p>` }));
  await open(page, "/post.html");
  const height = () => page.locator("#after").evaluate((after) => after.offsetTop);
  const before = await height();
  for (const title of ["The key chooses", "Each notification", "How many of"]) {
    await page.locator(".ways .first").click();
    await expect(page.locator(".ask h2")).toContainText(title);
  }
  await page.locator("[data-guess]").nth(2).click();
  await expect(page.locator(".outcome h2")).toHaveText("Only 1 of 10 keys has matching partitions.");
  await settled(page);
  expect(await height()).toBe(before);
  expect(await page.locator("co-partition[lesson]").evaluate((lesson) => lesson.offsetHeight)).toBeLessThanOrEqual(700);
  await page.keyboard.press("PageDown");
  await expect(page.locator(".outcome h2")).toHaveText("Only 1 of 10 keys has matching partitions.");
  await expect(page.getByRole("button", { name: "Present" })).toHaveCount(0);
  await axe(page, "co-partition");

  await open(page, "/embed.html?lesson=six-against-eight&lang=id");
  await expect(page.locator(".ask h2")).toHaveText("Aplikasi Anda mengirim harga saham");
});

test("lessons fit every screen and every reader", { tag: "@full" }, async ({ page }) => {
  test.setTimeout(180_000);
  for (const width of [360, 768, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    for (const link of [place("partitions", 3, "id"), `${place("partitions", 2, "id")}&lesson.guess=1`, place("puzzles", 1, "id")]) {
      await open(page, link);
      expect(await sideways(page), `${width} ${link}`).toBe(0);
      if (width !== 768) await axe(page);
    }
  }
});

test("once the page is open, lessons and panels need no network", { tag: "@source" }, async ({ page, context, problems }) => {
  // The page requests the rest after a few seconds. Resource timing would miss that: its buffer is full after 250 files.
  const requested = page.waitForResponse("**/page/ahead.js", { timeout: 0 });
  await page.goto("/");
  await expect(page.locator("co-partition .frame")).toBeVisible();
  await settled(page);
  await requested;
  await page.evaluate(() => import("/page/ahead.js").then(({ loadAhead }) => loadAhead()));
  await context.setOffline(true);
  await menu(page, "examples");
  await act(page, "lessons").click();
  await expect(page.locator(".ask h2")).toBeVisible();
  await press(page, "PageDown");
  await expect(page.locator(".ask h2")).toHaveText("Which partition do they go to?");
  await page.goBack();
  await page.goBack();
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await expect(page.getByRole("button", { name: "Save SVG" })).toBeVisible();
  await (await menu(page, "settings")).locator('[data-value="id"]').click();
  await expect(page.locator(".says")).toContainText("Hanya 1 dari 10");
  await context.setOffline(false);
  // Browsers ask for the icon anew with each address.
  expect(problems.splice(0).filter((problem) => !problem.includes("logo.svg"))).toEqual([]);
});

test("a presentation shows the givens and choices, advances on click and has an exit", async ({ page }) => {
  await open(page, `${place("partitions", 1, "en")}&view=present`);
  await expect(page.locator('canvas[data-chart="concealed"]')).toBeVisible();
  await expect(page.getByRole("button", { name: "A random partition" })).toBeVisible();
  await page.mouse.click(900, 300);
  await expect(page.locator("[data-correct]:visible")).toContainText("Always the same one");
  await page.mouse.click(900, 300);
  await expect(page.locator(".told")).toBeVisible();
  await page.mouse.click(900, 300);
  await expect(page.getByRole("img", { name: "BBCA (24%)" })).toBeVisible();
  await page.getByRole("button", { name: "Exit presentation" }).click();
  await expect(page.locator(".lesson .count:visible")).toHaveText("Step 2 of 12");
});

test("less traffic for a key visibly changes the figure of step 6", { tag: "@full" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, `${place("partitions", 6, "en")}&lesson.guess=0`);
  const picture = () => page.locator("canvas:visible").first().evaluate((canvas) => canvas.toDataURL());
  const before = await picture();
  await page.getByRole("button", { name: "A quiet" }).click();
  await settled(page);
  expect(await picture() === before).toBe(false);
});

test("a lesson draft survives reloading and closing until it is discarded", async ({ page }) => {
  await open(page, "/#v1:lesson=new");
  await page.getByLabel("Lesson title").fill("Our topics");
  await page.getByLabel("Question", { exact: true }).fill("Still typing");
  for (const leave of [() => page.reload(), () => open(page, "/#v1:lesson=new")]) {
    await leave();
    await expect(page.getByLabel("Lesson title")).toHaveValue("Our topics");
    await expect(page.getByLabel("Question", { exact: true })).toHaveValue("Still typing");
  }
  page.once("dialog", (dialog) => dialog.accept());
  await page.getByRole("button", { name: "Discard draft" }).click();
  await expect(page.getByLabel("Lesson title")).toHaveValue("");
  await expect(page.getByLabel("Question", { exact: true })).toHaveValue(/^How many keys/);
});

for (const name of ["own", "talk.json"]) {
  test(`the code for an article holds the whole lesson ${name}`, async ({ page, context }) => {
    const json = { steps: [{ link: "v1:", question: 'Pairs <b> & "50%"?', figure: "redis.together of redis.pairs" }] };
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.route("**/talk.json", (route) => route.fulfill({ json }));
    await open(page, `/#v1:lesson=${name}&lesson.step=2${name === "own" ? `&lesson.text=${encodeURIComponent(JSON.stringify(json))}` : ""}`);
    await page.getByRole("button", { name: "Copy for an article" }).click();
    await expect(page.locator("[data-done]")).toHaveCount(1);
    const code = await page.evaluate(() => navigator.clipboard.readText());
    expect(code).toContain("<p>Pairs that share a slot: 0 of 10.</p>");
    await page.unroute("**/talk.json");
    await page.route("**/post.html", (route) => route.fulfill({ contentType: "text/html", body: `<!doctype html><title>Post</title>${code}` }));
    await open(page, "/blog/post.html");
    await expect(page.locator(".ask h2")).toHaveText(json.steps[0].question);
    await page.locator("[data-guess]").first().click();
    await expect(page.locator(".outcome h2")).toHaveText("Pairs that share a slot: 0 of 10.");
    await expect(page.locator('canvas[data-chart="slot-pairs"]')).toBeVisible();
  });
}

test("step 11 has its chart on the way back from its replay", async ({ page }) => {
  await open(page, `${place("partitions", 11, "en")}&lesson.guess=0&lesson.change=3`);
  await expect(page.locator(".told")).toContainText("overtakes v2");
  await press(page, "PageUp");
  await expect(page.locator('canvas[data-chart="mapping"]')).toBeVisible();
});
