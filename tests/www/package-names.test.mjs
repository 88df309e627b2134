// The names by which pages, scripts and bundlers have reached the element and the page since version 0.1.0, in what `cargo xtask dist` made.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";

import { build } from "esbuild";
import { unzipSync } from "fflate";
import { API, ModuleKind, ModuleResolutionKind, ScriptTarget } from "typescript/sync";

const root = fileURLToPath(new URL("../../", import.meta.url));
const dist = join(root, "dist");
const tarball = existsSync(dist) && readdirSync(dist).find((name) => /^copartition-.*\.tgz$/.test(name));
if (!tarball) {
  console.error("dist has no npm package: run `cargo xtask dist` first");
  process.exit(1);
}

/** A project that has the package installed. */
const project = mkdtempSync(join(tmpdir(), "copartition-"));
after(() => rmSync(project, { recursive: true }));
const installed = join(project, "node_modules/copartition");
mkdirSync(installed, { recursive: true });
// GNU tar would take the drive of a Windows path for a host.
execFileSync("tar", ["-xzf", "-", "--strip-components=1"], { cwd: installed, input: readFileSync(join(dist, tarball)) });

const bundle = (contents) => build({ stdin: { contents, resolveDir: project }, bundle: true, write: false, format: "esm", logLevel: "silent" });

function assertTypes(name, source) {
  const file = join(project, name);
  writeFileSync(file, source);
  using api = new API();
  const options = { strict: true, noEmit: true, skipLibCheck: true, types: [], target: ScriptTarget.ES2022, module: ModuleKind.ESNext, moduleResolution: ModuleResolutionKind.Bundler };
  const program = api.createProgram([file], options);
  assert.deepEqual([...program.getSyntacticDiagnostics(), ...program.getSemanticDiagnostics()].map(({ text }) => text), []);
}

test("every file that pages and links name is there", () => {
  const files = {
    [installed]: ["copartition.js", "copartition.htm", "co-partition-define.js", "co-partition.js", "README.md", "LICENSE-MIT", "LICENSE-APACHE"],
    [dist]: ["copartition.html", "site/index.html", "site/embed.html", "site/copartition.html", "site/co-partition-define.js"],
    [join(root, "www")]: ["index.html", "embed.html", "co-partition-define.js", "co-partition.js"],
  };
  const missing = Object.entries(files).flatMap(([folder, names]) => names.map((name) => join(folder, name))).filter((file) => !existsSync(file));
  assert.deepEqual(missing, []);
});

test("a bundler finds the class behind every module", async () => {
  const modules = ["copartition", "copartition/element", join(dist, "site/co-partition-define.js"), join(root, "www/co-partition-define.js"), join(root, "www/co-partition.js")];
  await bundle(modules.map((module, at) => `export { CoPartition as class${at} } from ${JSON.stringify(module)};`).join("\n"));
  await bundle('export { version } from "copartition/package.json";');
});

test("a bundler keeps what is imported only to define the element", async () => {
  for (const module of ["copartition", "copartition/copartition.js"]) {
    const { warnings, outputFiles } = await bundle(`import ${JSON.stringify(module)};`);
    assert.deepEqual(warnings.map(({ text }) => text), []);
    assert.match(outputFiles[0].text, /customElements/);
  }
});

test("without a browser every module is read in silence, and does nothing", () => {
  for (const module of ["copartition", "copartition/element"]) {
    const script = `import { CoPartition } from ${JSON.stringify(module)}; CoPartition.define(); if (globalThis.document) throw 1;`;
    const { status, stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "--eval", script], { cwd: project, encoding: "utf8" });
    assert.deepEqual([status, stdout, stderr], [0, "", ""], module);
  }
});

test("the README has its picture", () => {
  const [, picture] = /!\[[^\]]*\]\(([^)]+)\)/.exec(readFileSync(join(installed, "README.md"), "utf8"));
  assert.ok(existsSync(join(installed, picture)), picture);
});

test("TypeScript finds the declarations", () => {
  // A module without declarations is an error under `strict`.
  assertTypes("modules.ts", 'export { CoPartition as Defined } from "copartition"; export { CoPartition } from "copartition/element";');
});

test("a CDN that is asked for the package alone gives the script for a plain tag", () => {
  const { unpkg, jsdelivr } = JSON.parse(readFileSync(join(installed, "package.json"), "utf8"));
  assert.deepEqual([unpkg, jsdelivr], ["./copartition.js", "./copartition.js"]);
});

test("the essay and the GIF encoder of d94ca61 keep their file names", () => {
  const essay = ["essay/index.html", "essay/id.html", "essay/essay.css"];
  const files = [...essay.map((name) => join(root, "www", name)), ...[...essay, "pkg/animation_bg.wasm"].map((name) => join(dist, "site", name))];
  assert.deepEqual(files.filter((file) => !existsSync(file)), []);
});

test("TypeScript accepts the members and the event that d94ca61 added", () => {
  assertTypes("d94ca61.ts", `import { CoPartition } from "copartition";
    declare const figure: CoPartition;
    figure.compact = !figure.compact;
    figure.controls = "a b";
    figure.apply("a=6&b=6");
    figure.addEventListener("cp-render", (event) => event.detail);`);
});

test("the example figures and the essay's preview cards of d84342d8 keep their file names", () => {
  const names = ["figures.html", "figures.id.html", "figures.css", "card.en.png", "card.id.png"];
  const files = [join(root, "www"), join(dist, "site")].flatMap((site) => names.map((name) => join(site, "essay", name)));
  assert.deepEqual(files.filter((file) => !existsSync(file)), []);
});

test("TypeScript accepts the members that d84342d8 added", () => {
  assertTypes("d84342d8.ts", `import { CoPartition } from "copartition";
    declare const figure: CoPartition;
    figure.caption = !figure.caption;
    figure.concealed = !figure.concealed;
    figure.keyFrom = "key";
    const key: string | undefined = figure.report?.yours?.key;`);
});

test("the files that cae56ab5 added for hosted figures keep their names", () => {
  const names = ["compact.css", "pkg/en.compact.json", "pkg/id.compact.json"];
  const files = [join(root, "www"), join(dist, "site")].flatMap((site) => names.map((name) => join(site, name)));
  assert.deepEqual(files.filter((file) => !existsSync(file)), []);
  const archive = unzipSync(readFileSync(join(dist, "site/copartition.zip")));
  assert.deepEqual(["co-partition-define.js", ...names].filter((name) => !archive[`copartition/${name}`]), []);
});

test("TypeScript accepts the members that cae56ab5 added", () => {
  assertTypes("cae56ab5.ts", `import { CoPartition } from "copartition";
    declare const figure: CoPartition;
    figure.autoplay = !figure.autoplay;
    const renamed: number | undefined = figure.report?.redis.tagging?.renamed;`);
});

test("TypeScript accepts the members that fe844d6d added", () => {
  assertTypes("fe844d6d.ts", `import { CoPartition } from "copartition";
    declare const report: NonNullable<CoPartition["report"]>;
    const { families: [family], moreFamilies } = report.redis.tagging!;
    const [[part], [choice], [candidate]] = [family.parts, family.choices, report.load.candidates!];
    const texts: string[] = [family.template, family.state, ...family.others, part.separator, part.text, choice.name, choice.example, choice.value];
    const numbers: number[] = [moreFamilies, family.keys, family.groups, choice.groups, choice.busiestMaster ?? 0];
    const flags: boolean[] = [part.isTagged, part.isVariable, choice.isChosen, candidate.isId, candidate.isIncomplete];`);
});

test("the worker has no dynamic import, which Vite 7 and earlier cannot build", async () => {
  const { metafile } = await build({ entryPoints: [join(installed, "keys/worker.js")], bundle: true, write: false, format: "esm", metafile: true, logLevel: "silent" });
  const imports = Object.values(metafile.inputs).flatMap((input) => input.imports);
  assert.deepEqual([...new Set(imports.map(({ kind }) => kind))], ["import-statement"]);
});

test("the loader of 86e51403 keeps its export and its file name", async () => {
  const files = [installed, join(root, "www"), join(dist, "site")].map((folder) => join(folder, "co-partition-lazy.js"));
  assert.deepEqual(files.filter((file) => !existsSync(file)), []);
  assert.ok(unzipSync(readFileSync(join(dist, "site/copartition.zip")))["copartition/co-partition-lazy.js"]);

  const { warnings, outputFiles } = await bundle('import "copartition/lazy";');
  assert.deepEqual(warnings.map(({ text }) => text), []);
  assert.match(outputFiles[0].text, /customElements/);
  const { status, stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "--eval", 'import "copartition/lazy";'], { cwd: project, encoding: "utf8" });
  assert.deepEqual([status, stdout, stderr], [0, "", ""]);
});
