// The tests' own alarms: what they must not miss.

import { axe, expect, test } from "./support.mjs";

const STRICT = `<meta http-equiv="Content-Security-Policy" content="style-src 'self'">`;

const provocations = {
  "console error": (page) => page.evaluate(() => console.error("alarm")),
  "console warning": (page) => page.evaluate(() => console.warn("alarm")),
  "uncaught": (page) => page.evaluate(() => setTimeout(() => { throw new Error("alarm"); })),
  "Content Security Policy": (page) => page.setContent(`${STRICT}<p style="color: red">alarm</p>`),
};

test("problems of a page are noticed, and a field without a label", async ({ page, problems }) => {
  for (const [kind, provoke] of Object.entries(provocations)) {
    await provoke(page);
    await expect.poll(() => problems.join("\n"), { message: kind }).toContain(kind);
    problems.splice(0);
  }
  await page.setContent(`<html lang="en"><title>alarm</title><main><h1>alarm</h1><input></main>`);
  await expect(axe(page)).rejects.toThrow("label");
  await axe(page, "h1");
  await axe(page, undefined, ["label"]);
  await page.reload();
  await page.setContent(`<html lang="en"><title>alarm</title><main><h1>alarm</h1><iframe title="a" sandbox="allow-scripts" srcdoc="<input>"></iframe></main>`);
  await expect(axe(page)).rejects.toThrow("label: Form elements must have labels: iframe input");
});
