import { defineConfig } from "@playwright/test";

import { fontEnvironment } from "./tests/fonts.mjs";

// Chromium's sandbox refuses to start for root; the rest keeps a browser that only sees 127.0.0.1 from calling home.
const root = process.getuid?.() === 0;
const args = [
  ...(root ? ["--no-sandbox"] : []),
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  // The engine of `serve` is over the 8 MB that Chromium instantiates synchronously, as a restart after a panic does.
  "--enable-features=WebAssemblyUnlimitedSyncCompilation",
];

/** Serves a folder on any free port. Playwright puts the address into the environment variable of that name, in capitals. */
const server = (folder, variable) => ({
  command: `"${process.env.XTASK ?? "target/debug/xtask"}" serve --no-build --port 0 --folder ${folder}`,
  wait: { stdout: new RegExp(`Copartition: (?<${variable}>\\S+)`) },
});

export default defineConfig({
  projects: [
    { name: "page", testDir: "tests/browser" },
    { name: "hosts", testDir: "tests/hosts" },
    { name: "published", testDir: "tests/published", testMatch: "*.spec.mjs" },
  ],
  outputDir: "test-results",
  reporter: "list",
  fullyParallel: true,
  // More than the two cores of the smallest machine: most tests wait for something now and then.
  workers: 3,
  // A busy machine may fail a test once. The end of the run names it, and the full run takes it for a failure.
  retries: 1,
  // Generous, for busy machines: what is checked is that it comes right, not when.
  timeout: 90_000,
  expect: { timeout: 15_000 },
  webServer: [server(process.env.SITE ?? "www", "copartition_url"), server("www", "copartition_source")],
  use: {
    baseURL: process.env.COPARTITION_URL,
    // The system's browser: the tests download none.
    launchOptions: { executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args, env: fontEnvironment() },
    // Most screens have more than one device pixel for a CSS pixel, and what goes wrong there shows in the full run; one is quicker to paint.
    deviceScaleFactor: Number(process.env.PIXEL_RATIO ?? 2),
    locale: "en-GB",
    timezoneId: "UTC",
    screenshot: "only-on-failure",
    // Recorded for every test, it would take a fifth of the run.
    trace: "on-first-retry",
  },
});
