//! The steps of `cargo xtask test` and `cargo xtask lint`.

use std::env;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use crate::build::Build;
use crate::project::{self, Scope, cargo, command, root};
use crate::{Result, bench, build, clients, dist, fuzz, hosts, lanes, lint, tools};

struct Step {
    name: &'static str,
    /// The least that has it; by its name it always runs.
    since: Scope,
    run: fn(Scope) -> Result,
    /// Checks for its tools. All checks precede the first step.
    tools: fn(Scope) -> Result,
}

const fn step(name: &'static str, since: Scope, run: fn(Scope) -> Result) -> Step {
    Step { name, since, run, tools: |_| Ok(()) }
}

impl Step {
    const fn needs(self, tools: fn(Scope) -> Result) -> Self {
        Self { tools, ..self }
    }

    fn run(&self, scope: Scope) -> Result {
        let Self { name, run, .. } = self;
        println!("\n--- {name}");
        let started = Instant::now();
        run(scope).map_err(|error| format!("{name} failed: {error}"))?;
        println!("--- {name}: {:.1} s", started.elapsed().as_secs_f32());
        Ok(())
    }

    /// Runs in a child process and prints the output in one piece, so that it does not mix with that of another step.
    fn run_buffered(&self) -> Result {
        let (mut reader, writer) = io::pipe()?;
        let mut child = command(env::current_exe()?)
            .args(["test", self.name])
            .stdout(writer.try_clone()?)
            .stderr(writer)
            .spawn()?;
        let mut printed = Vec::new();
        reader.read_to_end(&mut printed)?;
        println!("{}", String::from_utf8_lossy(&printed));
        if child.wait()?.success() { Ok(()) } else { Err(format!("{0} failed: see `--- {0}` above", self.name).into()) }
    }
}

/// The steps of `lint`. They reuse the macros and C libraries that the tests have built.
const LINTS: &[Step] = &[
    step("format", Scope::Full, |_| project::run(&mut cargo("fmt --all --check"))),
    step("lint", Scope::Full, |_| lint::scripts()).needs(|_| tools::node().map(drop)),
    step("core", Scope::Full, |_| lint::core()),
    step("clippy", Scope::Full, |_| lint::clippy()).needs(|_| tools::inspect()),
    step("features", Scope::Full, |_| lint::features()),
    step("docs", Scope::Full, |_| lint::docs()),
];

/// Run beside [`SITE`]: each of the two lists leaves a core idle for part of its time.
const RUST: &[Step] = &[step("native", Scope::Quick, |_| native()).needs(|_| tools::inspect())];

const SITE: &[Step] = &[
    step("npm", Scope::Quick, |_| tools::packages()).needs(|_| tools::node().map(drop)),
    step("build", Scope::Quick, |scope| build::site(build_for(scope))).needs(|_| tools::wasm_sysroot().map(drop)),
    step("replay", Scope::Quick, |_| build::replay()),
    step("types", Scope::Quick, |_| types()),
    step("dist", Scope::Quick, |scope| dist::packages(build_for(scope))),
    step("node", Scope::Quick, |_| node(&["tests/wasm", "tests/www"])),
];

/// Run after the others, one at a time: they have timeouts or install packages.
const ALONE: &[Step] = &[
    step("published", Scope::Full, |_| published()).needs(|_| tools::headless_chromium().map(drop)),
    step("fuzz", Scope::Full, |_| fuzz::check()).needs(|_| tools::program("c++", "g++")),
    step("bench", Scope::Full, |_| bench::check()),
    step("facts", Scope::Full, |_| facts()).needs(|_| tools::inspect()),
    step("redis", Scope::Full, |_| redis()).needs(|_| tools::redis()),
    step("kcat", Scope::Full, |_| kcat()).needs(|_| tools::kcat()),
    step("clients", Scope::Full, |_| fixes_with_clients()).needs(|_| tools::python()),
    step("engines", Scope::Full, |_| engines()).needs(|_| tools::engines().map(drop)),
    step("browser", Scope::Quick, |scope| playwright("page", scope)).needs(|scope| chromium(scope).map(drop)),
    step("fonts", Scope::Full, |_| fonts()).needs(|_| tools::fonts()),
    step("browsers", Scope::Full, |_| browsers()).needs(|_| tools::browsers()),
    step("random", Scope::Full, |_| project::run(&mut in_chromium("tests/random.mjs")?)),
    step("hosts", Scope::Quick, |scope| hosts::build(scope).and_then(|()| playwright("hosts", scope)))
        .needs(hosts::check_tools),
    step("package", Scope::Full, |_| dist::package()).needs(|_| tools::inspect()),
];

fn build_for(scope: Scope) -> Build {
    match scope {
        Scope::Quick => Build::Quick,
        Scope::Full => Build::Published,
    }
}

fn steps() -> impl Iterator<Item = &'static Step> {
    [RUST, SITE, LINTS, ALONE].into_iter().flatten()
}

/// The steps, for the help.
pub fn names() -> String {
    steps().map(|step| step.name).collect::<Vec<_>>().join(" ")
}

/// Runs the quick steps, all after `full`, or those named, and stops at the first that fails.
pub fn run(asked: &[&str]) -> Result {
    let (scope, named) = match asked {
        ["full", named @ ..] => (Scope::Full, named),
        named => (Scope::Quick, named),
    };
    if let Some(unknown) = named.iter().find(|wanted| steps().all(|step| step.name != **wanted)) {
        return Err(format!("there is no step `{unknown}`: {}", names()).into());
    }
    let is_selected = |step: &&Step| match named {
        [] => scope == Scope::Full || step.since == Scope::Quick,
        named => named.contains(&step.name),
    };
    steps().filter(is_selected).try_for_each(|step| (step.tools)(scope))?;
    let here = |step: &Step| step.run(scope);
    if !named.is_empty() {
        return steps().filter(is_selected).try_for_each(here);
    }
    let started = Instant::now();
    lanes::side_by_side((SITE, here), (RUST, Step::run_buffered))?;
    LINTS.iter().chain(ALONE).filter(is_selected).try_for_each(here)?;
    println!("\nAll is well ({:.1} s).", started.elapsed().as_secs_f32());
    Ok(())
}

/// Runs the steps named, or all of [`LINTS`].
pub fn lint(named: &[&str]) -> Result {
    let all: Vec<_> = LINTS.iter().map(|step| step.name).collect();
    run(if named.is_empty() { &all } else { named })
}

/// The tests that have golden files, writing them: the native ones, and the boundary of the build.
pub fn bless() -> Result {
    tools::inspect()?;
    tools::node()?;
    project::run(native_tests().env("BLESS", "1"))?;
    build::site(Build::Quick)?;
    project::run(command(tools::node()?).args(["--test", "tests/wasm/boundary.test.mjs"]).env("BLESS", "1"))
}

/// The xtask is tested apart, and as it was built to run this: nothing in it is slow enough to be compiled anew for speed.
fn native() -> Result {
    project::run(&mut native_tests())?;
    if env::var_os("KAFKA_BOOTSTRAP").is_some() {
        project::run(native_tests().args(["--test", "program", "--", "--ignored", "real_broker"]))?;
    }
    project::run(&mut cargo("test --locked --profile dev --package xtask"))
}

/// The library and the crates around it: selected together, they compile the library once.
pub const NATIVE: &str = "--workspace --exclude xtask --features copartition-cli/inspect";

fn native_tests() -> Command {
    cargo(&format!("test --locked {NATIVE}"))
}

/// The judged incidents, with their facts in every order.
fn facts() -> Result {
    project::run(native_tests().args(["--test", "program", "--", "--ignored", "facts::"]))
}

/// The core and `inspect` against Redis Clusters of their own.
fn redis() -> Result {
    for path in clients::redis_paths()? {
        let tests = ["--test", "native", "--test", "program", "--", "--ignored", "real_cluster"];
        project::run(native_tests().args(tests).env("PATH", path))?;
    }
    Ok(())
}

/// The printed fixes, executed with real clients.
fn fixes_with_clients() -> Result {
    let folder = clients::install()?;
    project::run(
        native_tests().args(["--test", "native", "--", "--ignored", "real_clients"]).env("COPARTITION_CLIENTS", folder),
    )
}

/// The documented kcat command, against librdkafka's mock cluster.
fn kcat() -> Result {
    project::run(native_tests().args(["--test", "program", "--", "--ignored", "kcat"]))
}

/// The recipes for query engines, in those.
fn engines() -> Result {
    let python = tools::engines()?;
    project::run(&mut cargo("build --locked --package copartition-cli"))?;
    project::run(command(python).args(["cli/tests/engines.py", "target/debug"]))
}

/// The modules that were built, and the packages in `dist`, in Node.
fn node(folders: &[&str]) -> Result {
    let mut files = Vec::new();
    for folder in folders {
        files.extend(test_files(Path::new(folder))?);
    }
    project::run(command(tools::node()?).args(["--test", "--test-reporter=spec"]).args(files))
}

/// What only the published build can show: its download sizes, and that it still works after wasm-opt.
fn published() -> Result {
    node(&["tests/published"])?;
    playwright("published", Scope::Quick)
}

/// The `*.test.mjs` directly in a folder of the project, in order of name; none when there is no such folder.
fn test_files(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(root().join(folder)).into_iter().flatten() {
        let name = entry?.file_name();
        if name.to_string_lossy().ends_with(".test.mjs") {
            files.push(folder.join(name));
        }
    }
    files.sort();
    Ok(files)
}

/// The types of the page's own modules, and those that a page which uses the element gets.
fn types() -> Result {
    build::declarations()?;
    project::run(build::tsc()?.args(["--project", "tests/types"]))
}

/// The layout tests with other common system fonts than the one that all other browser tests have.
fn fonts() -> Result {
    tools::FONTS.into_iter().try_for_each(|(family, _)| {
        project::run(playwright_tests("page", Scope::Quick)?.arg("layout.spec").env("FONT", family))
    })
}

/// Every panel in Firefox and in the engine of Safari, beside Chromium.
fn browsers() -> Result {
    project::run(&mut in_chromium("tests/browsers.mjs")?)
}

/// A script that serves the site and opens it in a browser.
fn in_chromium(script: &str) -> Result<Command> {
    let mut node = command(tools::node()?);
    // Node.js 20 has no WebSocket without it.
    node.args(["--experimental-websocket", script]);
    node.env("CHROMIUM", tools::chromium()?).env("XTASK", env::current_exe()?);
    Ok(node)
}

fn chromium(scope: Scope) -> Result<PathBuf> {
    if scope == Scope::Full { tools::chromium() } else { tools::headless_chromium() }
}

/// One of the projects of `playwright.config.mjs`. A test may fail once, as on a busy machine, and is then named at the end; in the full
/// run that is a failure, and what was ever seen to fail so runs five times more.
fn playwright(project: &str, scope: Scope) -> Result {
    let run = |arguments: &[&str]| project::run(playwright_tests(project, scope)?.args(arguments));
    if scope == Scope::Quick {
        return run(&["--grep-invert", "@full"]);
    }
    run(&["--fail-on-flaky-tests"])?;
    run(&["--grep", "@flaky", "--repeat-each", "5", "--retries", "0", "--pass-with-no-tests"])
}

fn playwright_tests(project: &str, scope: Scope) -> Result<Command> {
    let mut tests = tools::from_npm("@playwright/test/cli.js")?;
    tests.args(["test", &format!("--project={project}")]);
    tests.env("CHROMIUM", chromium(scope)?).env("XTASK", env::current_exe()?).env("SITE", "dist/site");
    tests.env("PIXEL_RATIO", if scope == Scope::Full { "2" } else { "1" });
    Ok(tests)
}
