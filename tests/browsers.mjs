// What Firefox and WebKit show, held against Chromium: every panel, its words and its numbers. `cargo xtask test full` runs it.
// They also take the tour. Arguments such as `WebKit` select the browsers.
//
// Both are spoken to as they are, without a library between: Firefox by WebDriver BiDi, WebKit by WebDriver.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

import { chromium } from "@playwright/test";

import { typesDuringSwap } from "./browser-post.mjs";
import { TASKS } from "./browser-tasks.mjs";
import { userOf } from "./browser-user.mjs";
import { copyFigures } from "./post.mjs";

const SCREENS = [[1920, 1080], [768, 1024]];
/** WebDriver's codes. */
const KEYS = { Enter: "\uE007", Escape: "\uE00C", Backspace: "\uE003", Tab: "\uE004", Shift: "\uE008", ArrowRight: "\uE014" };

/** The pointer and the keyboard, through a function that performs WebDriver's actions. */
const inputOf = (perform) => ({
  click: (x, y) => perform({ type: "pointer", id: "mouse", actions: [{ type: "pointerMove", x, y }, ...["pointerDown", "pointerUp"].map((type) => ({ type, button: 0 }))] }),
  press: (...keys) => perform({ type: "key", id: "keyboard", actions: keys.flatMap((chord) => ["keyDown", "keyUp"].flatMap((type) => chord.split(/\b\+\b/).map((key) => ({ type, value: KEYS[key] ?? key })))) }),
});

/** Each panel as a reader meets it first, then with what the default does not have: other clients, drawn keys, a group with steps, bytes. */
const PANELS = ["mapping", "alignment", "load", "consumers", "change", "trace", "redis", "producer"];
const MORE = ["", "lang=id&a.client=sarama-hash&b.client=kafkajs-1&workload=orders&members=5&steps=join;leave:1&change=9&by=keys", "rows=%FF%00;%D7%90%D7%91;%F0%9F%A6%80,2.5;!null,3&tags=on"];
const LINKS = PANELS.flatMap((panel) => MORE.map((more) => `v1:panel=${panel}&${more}`));

/** Runs in the page: what stands there for each link. */
async function look(links) {
  await customElements.whenDefined("co-partition");
  const element = document.querySelector("co-partition");
  await element.settled;
  const seen = [];
  // The windows differ in width.
  element.style.width = "1200px";
  for (const link of links.split(" ")) {
    element.link = link;
    await element.settled;
    // A disclosure is rendered when it opens, and keeps its text when the next one does.
    for (const id of ["checks", "more", "table"]) {
      element.shadowRoot.querySelector(`.disclosure[data-act="${id}"][aria-expanded="false"]`)?.click();
      await element.settled;
    }
    const text = element.shadowRoot.querySelector(".frame").textContent.replace(/\s+/g, " ");
    const isDrawn = [...element.shadowRoot.querySelectorAll("canvas")].some((canvas) => canvas.width > 0);
    seen.push({ link, sentence: element.sentence, isDrawn, text, report: element.report });
  }
  return JSON.stringify(seen);
}

/** Runs in the page: the distinct keys and the warning for a file that is large enough for two workers. */
async function readLargeFile() {
  await customElements.whenDefined("co-partition");
  const element = document.querySelector("co-partition");
  await element.settled;
  const row = (n) => (n === 1_900_000 ? "cut\n" : `"customer ${n % 30_011}${n % 30_011 < 900 ? "\nb" : ""}",1\n`);
  const transfer = new DataTransfer();
  transfer.items.add(new File(["key,count\n", Array.from({ length: 2_000_000 }, (_, n) => row(n)).join("")], "keys.csv"));
  const changed = new Promise((resolve) => element.addEventListener("cp-change", resolve, { once: true }));
  const input = Object.assign(element.shadowRoot.querySelector('input[type="file"]'), { files: transfer.files });
  input.dispatchEvent(new Event("change", { bubbles: true }));
  await changed;
  await element.settled;
  return JSON.stringify([element.report.keys.distinct, element.shadowRoot.querySelector(".inputwarnings").textContent]);
}

/** What has to be ended, the last first. */
const ends = [];

/** Starts a program, and resolves with what a line of its output says that has this. */
function started(command, args, has) {
  const program = spawn(command, args, { stdio: ["ignore", "pipe", "pipe"] });
  ends.push(() => program.kill());
  return new Promise((resolve, reject) => {
    program.once("error", reject);
    program.once("exit", (code) => reject(new Error(`${command} ended with ${code}`)));
    for (const output of [program.stdout, program.stderr])
      createInterface({ input: output }).on("line", (line) => {
        const found = has.exec(line);
        if (found) resolve(found[1] ?? found[0]);
      });
  });
}

async function inChromium(url) {
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args: process.getuid?.() === 0 ? ["--no-sandbox"] : [] });
  ends.push(() => browser.close());
  // The window's height decides what a chart has room for, and so its legend.
  const [width, height] = SCREENS.at(-1);
  const page = await browser.newPage({ viewport: { width, height } });
  await page.goto(url);
  const expected = JSON.parse(await page.evaluate(look, LINKS.join(" ")));
  return { expected, figures: await copyFigures(await browser.newPage(), url) };
}

async function inFirefox() {
  const profile = mkdtempSync(join(tmpdir(), "firefox-"));
  ends.push(() => rmSync(profile, { recursive: true, force: true, maxRetries: 5 }));
  const address = await started(process.env.FIREFOX ?? "firefox-esr", ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0"], /listening on (ws:\S+)/);
  const socket = new WebSocket(`${address}/session`);
  ends.push(() => socket.close());
  await new Promise((opened, failed) => {
    socket.addEventListener("open", opened, { once: true });
    socket.addEventListener("error", failed, { once: true });
  });
  let last = 0;
  const ask = (method, params) => {
    const id = ++last;
    return new Promise((resolve, reject) => {
      socket.addEventListener("message", function heard({ data }) {
        const answer = JSON.parse(data);
        if (answer.id !== id) return;
        socket.removeEventListener("message", heard);
        if (answer.type === "error") reject(new Error(`${method}: ${answer.message}`));
        else resolve(answer.result);
      });
      socket.send(JSON.stringify({ id, method, params }));
    });
  };
  await ask("session.new", { capabilities: {} });
  // The first tab has the focus in its address bar, where no key presses a button of the page.
  const { context } = await ask("browsingContext.create", { type: "tab" });
  return {
    go: (url) => ask("browsingContext.navigate", { context, url, wait: "complete" }),
    ...inputOf((source) => ask("input.performActions", { context, actions: [source] })),
    resize: (width, height) => ask("browsingContext.setViewport", { context, viewport: { width, height } }),
    screenshot: async () => Buffer.from((await ask("browsingContext.captureScreenshot", { context })).data, "base64"),
    async run(script, value = "") {
      const { result, exceptionDetails } = await ask("script.callFunction", {
        functionDeclaration: script.toString(), arguments: [{ type: "string", value }], awaitPromise: true, target: { context },
      });
      if (exceptionDetails) throw new Error(exceptionDetails.text);
      return JSON.parse(result.value);
    },
  };
}

async function inWebKit() {
  const libraries = "/usr/lib/x86_64-linux-gnu";
  const folder = readdirSync(libraries).find((name) => name.startsWith("webkit2gtk-") && existsSync(join(libraries, name, "MiniBrowser")));
  const binary = process.env.MINIBROWSER ?? join(libraries, folder ?? "webkit2gtk-4.1", "MiniBrowser");
  const port = 20_000 + (process.pid % 20_000);
  const program = spawn("xvfb-run", ["--auto-servernum", "--server-args=-screen 0 1920x1080x24", "WebKitWebDriver", `--port=${port}`], { stdio: "ignore", detached: true });
  // It has children of its own.
  ends.push(() => process.kill(-program.pid));
  const ask = async (method, path, body) => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: body && JSON.stringify(body) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(`${path}: ${value.message}`);
    return value;
  };
  for (let tries = 0; ; tries += 1) {
    const isReady = await ask("GET", "/status").then(({ ready }) => ready, () => false);
    if (isReady) break;
    if (tries === 100) throw new Error("WebKitWebDriver does not answer");
    await new Promise((resolve) => { setTimeout(resolve, 100); });
  }
  const { sessionId } = await ask("POST", "/session", { capabilities: { alwaysMatch: { "webkitgtk:browserOptions": { binary, args: ["--automation"] } } } });
  const session = `/session/${sessionId}`;
  ends.push(() => ask("DELETE", session));
  await ask("POST", `${session}/timeouts`, { script: 120_000 });
  return {
    go: (url) => ask("POST", `${session}/url`, { url }),
    ...inputOf((source) => ask("POST", `${session}/actions`, { actions: [source] })),
    resize: (width, height) => ask("POST", `${session}/window/rect`, { width, height }),
    screenshot: async () => Buffer.from(await ask("GET", `${session}/screenshot`), "base64"),
    async run(script, value = "") {
      const { seen, error } = await ask("POST", `${session}/execute/async`, {
        script: `const [value, done] = arguments; (${script})(value).then((seen) => done({ seen }), (error) => done({ error: String(error) }));`, args: [value],
      });
      if (error) throw new Error(error);
      return JSON.parse(seen);
    },
  };
}

try {
  const url = await started(process.env.XTASK ?? "target/debug/xtask", ["serve", "--no-build", "--port", "0", "--folder", process.env.SITE ?? "www"], /Copartition: (\S+)/);
  const { expected, figures } = await inChromium(url);
  assert.ok(expected.every(({ sentence, isDrawn }) => sentence !== "" && isDrawn));
  for (const [name, engine] of Object.entries({ Firefox: inFirefox, WebKit: inWebKit })) {
    if (process.argv.length > 2 && !process.argv.includes(name)) continue;
    const driver = await engine();
    await driver.resize(...SCREENS[1]);
    await driver.go(`${url}#v1:origin=own&topics=1&a=12&panel=load&rows=&lang=en`);
    const [distinct, warning] = await driver.run(readLargeFile);
    assert.equal(distinct, 30_011);
    // The header, 1,900,000 rows, and the second lines of 64 × 900 of them come before it.
    assert.match(warning, /^1 row rejected.* 1,957,602\b/);
    console.log(`${name} reads a large file.`);
    for (const code of figures.slice(0, 2)) await typesDuringSwap(driver, process.env.SITE ?? "www", code);
    console.log(`${name} keeps a word that is typed while the engine arrives.`);
    for (const [width, height] of SCREENS) {
      await driver.resize(width, height);
      for (const task of TASKS) {
        const error = await task(userOf(driver, url, `${name} ${width}`)).catch((thrown) => thrown);
        if (error) process.exitCode = 1;
        console.log(`${name} at ${width} px, ${task.name}: ${error?.message ?? "passed"}`);
      }
    }
    await driver.go("about:blank");
    await driver.go(url);
    const seen = await driver.run(look, LINKS.join(" "));
    for (const [place, one] of seen.entries()) assert.deepEqual(one, expected[place], `${name} shows something else than Chromium`);
    console.log(`${name} shows what Chromium shows, for ${seen.length} links.`);
  }
} finally {
  for (const end of ends.reverse()) await Promise.resolve().then(end).catch(() => {});
}
process.exit();
