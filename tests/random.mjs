// Uses the page at random: `node tests/random.mjs [minutes] [seed]`, one minute unless asked for more. `cargo xtask test full` runs it.
//
// Fails where the page complains, stands still for long, or takes more and more memory. The seed and the last things that were done are printed.

import { spawn } from "node:child_process";
import { createInterface } from "node:readline";

import { chromium } from "@playwright/test";

const [minutes = 1, seed = Date.now() % 1_000_000] = process.argv.slice(2).map(Number);
/** The page may stand still for so many milliseconds: a busy machine takes several times what it does alone. */
const LONGEST = 3000;
/** After the first rounds it may take so much more, in bytes. */
const GROWTH = 24_000_000;
/** So many things are done before memory is looked at, each time with the same scenario. */
const ROUND = 150;

/** Mulberry32: the same numbers from the same seed. */
let state = seed;
function random(below) {
  state = (state + 0x6d2b79f5) | 0;
  let mixed = Math.imul(state ^ (state >>> 15), state | 1);
  mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
  return ((mixed ^ (mixed >>> 14)) >>> 0) % below;
}
const one = (all) => all[random(all.length)];

const TEXTS = ["", "0", "1", "7", "64", "1000", "10000", "99999", "-1", "1,5", "x", " BBCA ", "{a}b", "ключ", "\u202eabc", "🦀", "a;b;c", "%FF", "<b>", "=1+1", "x".repeat(300), "join;leave:1;restart:0", "MGET a b"];
const KEYS = ["Tab", "Tab", "Tab", "Enter", "Space", "Escape", "ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight", "Home", "End", "Delete", "?", "1", "5", "a", "Control+z"];
const FIELDS = ["panel=mapping", "panel=alignment", "panel=load", "panel=consumers", "panel=change", "panel=trace", "panel=redis", "panel=producer", "a=1", "a=300", "b=10000", "b=6", "members=1000", "members=9", "assignor=sticky",
  "assignor=cooperative-sticky", "steps=join;leave:0;join;restart:2", "a.client=kafkajs-1", "b.client=sarama-hash", "a.format=int", "rows=a;b;!null,5;%FF", "workload=orders", "workload=uniform&events=100000&keys=50000", "tags=on",
  "change=9", "change.of=b", "a.null=30", "a.salt=4", "lang=id", "theme=dark", "by=keys", "pin=BBCA", "join=global", "origin=own", "topics=1"];
const FILES = [["keys.txt", "a\nb\nc,3\n"], ["orders.csv", "symbol,user,count\nBBCA,u1,3\nTLKM,u2,1\n"], ["rows.json", '[{"k":"a"},{"k":"b","n":2}]'], ["odd.bin", "\0\x01\xff,,\"\n"], ["empty.csv", ""], ["pairs.csv", "v1:a=6&b=8,b,records\n0,0,5\n1,3,2\n,1,4\n"],
  ["many.txt", Array.from({ length: 20_000 }, (_, n) => `user-${n}`).join("\n")]];
const HANDLES = "button, [role=tab], [role=slider], select, input, textarea, summary, canvas, th, td";

const done = [];
const did = (what) => { done.push(what); };

async function server() {
  const program = spawn(process.env.XTASK ?? "target/debug/xtask", ["serve", "--no-build", "--port", "0"], { stdio: ["ignore", "pipe", "inherit"] });
  for await (const line of createInterface({ input: program.stdout })) {
    const url = /Copartition: (\S+)/.exec(line);
    if (url) return { program, url: url[1] };
  }
  throw new Error("no server");
}

/** Does something with one of the things that can be seen. */
async function use(page) {
  const handle = await page.evaluateHandle(([handles, at]) => {
    const roots = [document, ...[...document.querySelectorAll("co-partition")].map(({ shadowRoot }) => shadowRoot)].filter(Boolean);
    const all = roots.flatMap((root) => [...root.querySelectorAll(handles)]).filter((it) => it.type === "file" || it.checkVisibility({ visibilityProperty: true }));
    const it = all[at % all.length];
    it?.scrollIntoView({ block: "nearest" });
    return it;
  }, [HANDLES, random(1_000_000)]);
  try {
    await useOne(page, handle.asElement());
  } finally {
    // What the test holds the page cannot let go.
    await handle.dispose();
  }
}

async function useOne(page, handle) {
  if (!handle) return;
  const { tag, type, name, options } = await handle.evaluate((it) => ({ tag: it.localName, type: it.type, name: it.dataset.field ?? it.dataset.act ?? it.className, options: it.options?.length ?? 0 }));
  if (tag === "select") {
    const option = random(options);
    did(`choose ${option} of ${name}`);
    await handle.selectOption({ index: option }, { timeout: 500 });
  } else if (type === "file") {
    const [file, text] = one(FILES);
    did(`open ${file}`);
    await handle.setInputFiles({ name: file, mimeType: "text/plain", buffer: Buffer.from(text, "latin1") });
  } else {
    const box = await handle.boundingBox();
    if (!box) return;
    const [x, y] = [box.x + random(Math.ceil(box.width)), box.y + random(Math.ceil(box.height))];
    did(`${tag} ${name} at ${Math.round(x)}, ${Math.round(y)}`);
    if (tag === "canvas" && random(2)) return page.mouse.move(x, y);
    await page.mouse.click(x, y);
    if (tag !== "textarea" && type !== "text") return;
    const text = one(TEXTS);
    did(`type ${JSON.stringify(text.slice(0, 40))}`);
    await page.keyboard.press("Control+a");
    await page.keyboard.insertText(text);
    if (random(2)) await page.keyboard.press("Enter");
  }
}

async function act(page) {
  const what = random(20);
  if (what < 12) return use(page);
  if (what < 16) {
    const key = one(KEYS);
    did(`key ${key}`);
    return page.keyboard.press(key);
  }
  if (what < 17) {
    const [width, height] = one([[320, 640], [390, 844], [768, 1024], [1280, 800], [1920, 1080]]);
    did(`${width} × ${height}`);
    return page.setViewportSize({ width, height });
  }
  if (what < 18) {
    const steps = one([-1, 1]);
    did(`history ${steps}`);
    // Going back from the first entry would leave the page.
    return page.evaluate((steps) => { if (steps > 0 || window.navigation.canGoBack) history.go(steps); }, steps);
  }
  const link = `v1:${Array.from({ length: 1 + random(6) }, () => one(FIELDS)).join("&")}`;
  did(link);
  return page.evaluate((link) => { location.hash = link; }, link);
}

/** What the page takes with the default shown, once all else can go. */
async function memory(page, client) {
  await page.evaluate(async () => {
    const element = document.querySelector("co-partition");
    element.link = "v1:";
    await new Promise((resolve, reject) => {
      element.settled.then(resolve);
      setTimeout(reject, 60_000, new Error("the element does not settle"));
    });
  });
  await client.send("HeapProfiler.collectGarbage");
  const { usedSize, embedderHeapUsedSize = 0 } = await client.send("Runtime.getHeapUsage");
  return usedSize + embedderHeapUsedSize;
}

const { program, url } = await server();
const root = process.getuid?.() === 0;
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args: ["--disable-gpu", ...(root ? ["--no-sandbox"] : [])] });
let failure = "";
const sizes = [];
try {
  console.log(`seed ${seed}`);
  const page = await browser.newPage();
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type()) && !/preloaded using link preload/.test(message.text())) failure ||= `console: ${message.text()}`;
  });
  page.on("pageerror", (error) => { failure ||= `uncaught: ${error.stack ?? error}`; });
  page.on("crash", () => { failure ||= "the page crashed"; });
  page.on("dialog", (dialog) => dialog.dismiss());
  await page.exposeFunction("stoodStill", (duration) => { if (duration > LONGEST) failure ||= `the page stood still for ${Math.round(duration)} ms`; });
  await page.addInitScript(() => {
    window.print = () => {};
    new PerformanceObserver((list) => { for (const { duration } of list.getEntries()) window.stoodStill(duration); }).observe({ type: "longtask" });
  });
  await page.goto(url);
  const client = await page.context().newCDPSession(page);
  const end = Date.now() + minutes * 60_000;
  while (Date.now() < end && !failure) {
    for (let times = 0; times < ROUND && Date.now() < end && !failure; times += 1) {
      // What is covered or gone by now is not to be used.
      await act(page).catch((error) => { if (!/Timeout|detached|not attached|not visible|Execution context|outside of the viewport/.test(error.message)) failure ||= error.message; });
      if (!page.url().startsWith(url)) await page.goto(url);
    }
    if (!failure) sizes.push(await memory(page, client));
  }
  const usual = Math.max(...sizes.slice(0, 3));
  if (sizes.length > 3 && sizes.at(-1) > usual + GROWTH) failure ||= `it takes ever more memory: ${sizes.map((size) => (size / 1e6).toFixed(1)).join(", ")} MB`;
} catch (error) {
  failure ||= error.stack;
} finally {
  await browser.close();
  program.kill();
}
console.log(`${done.length} things done; memory ${sizes.map((size) => (size / 1e6).toFixed(1)).join(", ")} MB`);
if (failure) {
  console.error(`${failure}\nseed ${seed}; last done:\n  ${done.slice(-15).join("\n  ")}`);
  process.exitCode = 1;
}
