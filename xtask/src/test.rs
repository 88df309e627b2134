//! The steps of `cargo xtask test` and `cargo xtask lint`.

use std::env;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::Instant;

use crate::build::Build;
use crate::needs::{self, INSPECT, NODE, Need, WASM_TARGET};
use crate::project::{self, Scope, cargo, command, root};
use crate::{Result, bench, browser, build, clients, dist, fuzz, hosts, lanes, lint, native, tally, tools};

/// The words after `test` that select a scope.
const SCOPES: [(&str, Scope); 2] = [("rest", Scope::Rest), ("full", Scope::Full)];

const OMIT: &str = "--no-";

const ALWAYS: &[Scope] = &[Scope::Quick, Scope::Rest, Scope::Full];
const REST: &[Scope] = &[Scope::Rest, Scope::Full];
const FULL: &[Scope] = &[Scope::Full];

struct Step {
    name: &'static str,
    /// The scopes that include it. By its name it runs in any.
    scopes: &'static [Scope],
    run: fn(Scope) -> Result,
    needs: fn(Scope) -> Vec<Need>,
}

const fn step(name: &'static str, scopes: &'static [Scope], run: fn(Scope) -> Result) -> Step {
    Step { name, scopes, run, needs: |_| Vec::new() }
}

impl Step {
    const fn needs(self, needs: fn(Scope) -> Vec<Need>) -> Self {
        Self { needs, ..self }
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
    fn run_buffered(&self, scope: Scope) -> Result {
        let (mut reader, writer) = io::pipe()?;
        let mut child = command(env::current_exe()?)
            .arg("test")
            .args(SCOPES.iter().filter(|(_, named)| *named == scope).map(|(word, _)| word))
            .arg(self.name)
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
    step("format", FULL, |_| project::run(&mut cargo("fmt --all --check"))),
    step("lint", FULL, |_| lint::scripts()).needs(|_| vec![NODE]),
    step("compat", FULL, |_| lint::compat()).needs(|_| vec![NODE]),
    step("core", FULL, |_| lint::core()),
    step("lockfile", FULL, |_| fuzz::check_lockfile()),
    step("clippy", FULL, |_| lint::clippy()).needs(|_| [INSPECT, &[WASM_TARGET]].concat()),
    step("features", FULL, |_| lint::features()),
    step("docs", FULL, |_| lint::docs()),
];

/// Run beside [`SITE`]: each of the two lists leaves a core idle for part of its time.
const RUST: &[Step] =
    &[step("native", ALWAYS, native::test)
        .needs(|scope| if scope == Scope::Quick { vec![] } else { INSPECT.to_vec() })];

const SITE: &[Step] = &[
    step("npm", ALWAYS, |_| tools::packages()).needs(|_| vec![NODE]),
    step("build", ALWAYS, |scope| build::site(build_for(scope))).needs(|_| vec![WASM_TARGET]),
    step("replay", REST, |_| build::replay()).needs(|_| vec![WASM_TARGET]),
    step("types", REST, |_| types()).needs(|_| vec![NODE]),
    step("dist", ALWAYS, |scope| dist::packages(build_for(scope))).needs(|_| vec![NODE]),
    step("node", REST, |scope| node(&["tests/wasm", "tests/www"], scope)).needs(|_| vec![NODE]),
];

/// The steps that build what a spec file opens.
const BEFORE_SPECS: [&str; 3] = ["npm", "build", "dist"];

/// Run after the others, one at a time: they need both builds, have timeouts or install packages.
const ALONE: &[Step] = &[
    step("parity", REST, |_| parity()).needs(|_| vec![NODE]),
    step("published", FULL, |_| published()).needs(|_| browser::needs(Scope::Quick)),
    step("fuzz", FULL, |_| fuzz::check()).needs(|_| vec![needs::COMPILERS]),
    step("bench", FULL, |_| bench::check()).needs(|_| vec![NODE]),
    step("facts", FULL, |_| facts()).needs(|_| INSPECT.to_vec()),
    step("redis", FULL, |_| redis()).needs(|_| [INSPECT, &[needs::REDIS]].concat()),
    step("kcat", FULL, |_| kcat()).needs(|_| [INSPECT, &[needs::KCAT]].concat()),
    step("clients", FULL, |_| fixes_with_clients()).needs(|_| vec![NODE, needs::PYTHON, needs::REDIS, needs::KCAT]),
    step("engines", FULL, |_| engines()).needs(|_| vec![needs::PYTHON, needs::JAVA]),
    step("browser", ALWAYS, browser::page).needs(browser::needs),
    step("fonts", FULL, |_| browser::fonts()).needs(|_| vec![NODE, needs::HEADLESS_CHROME, needs::FONTS]),
    step("browsers", FULL, |_| browser::script("tests/browsers.mjs"))
        .needs(|_| vec![NODE, needs::CHROME, needs::FIREFOX, needs::WEBKIT]),
    step("random", FULL, |_| browser::script("tests/random.mjs")).needs(|_| browser::needs(Scope::Full)),
    step("hosts", REST, |scope| hosts::build(scope).and_then(|()| browser::project("hosts", scope)))
        .needs(hosts::needs),
    step("package", FULL, |_| dist::package()).needs(|_| INSPECT.to_vec()),
];

fn build_for(scope: Scope) -> Build {
    match scope {
        Scope::Quick | Scope::Rest => Build::Quick,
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

/// Runs the steps of a scope, or the named steps and spec files, and stops at the first that fails. `--no-STEP` omits a step.
pub fn run(asked: &[&str]) -> Result {
    let (scope, asked) = match SCOPES.iter().find(|(word, _)| asked.first() == Some(word)) {
        Some(&(_, scope)) => (scope, &asked[1..]),
        None => (Scope::Quick, asked),
    };
    let omitted: Vec<_> = asked.iter().filter_map(|name| name.strip_prefix(OMIT)).collect();
    let asked = asked.iter().filter(|name| !name.starts_with(OMIT));
    let (specs, mut named): (Vec<&str>, Vec<&str>) = asked.partition(|name| name.contains(".spec"));
    let specs = specs.into_iter().map(browser::find_spec).collect::<Result<Vec<_>>>()?;
    let mut needed = Vec::new();
    if !specs.is_empty() {
        named.extend(BEFORE_SPECS);
        needed = browser::needs(scope);
    }
    if let Some(unknown) = named.iter().chain(&omitted).find(|wanted| steps().all(|step| step.name != **wanted)) {
        return Err(format!("there is no step `{unknown}`: {}", names()).into());
    }
    let is_selected = |step: &&Step| {
        let is_asked = if named.is_empty() { step.scopes.contains(&scope) } else { named.contains(&step.name) };
        is_asked && !omitted.contains(&step.name)
    };
    needed.extend(steps().filter(is_selected).flat_map(|step| (step.needs)(scope)));
    needs::require(&needed)?;

    let here = |step: &Step| step.run(scope);
    if !named.is_empty() {
        steps().filter(is_selected).try_for_each(here)?;
        return if specs.is_empty() { Ok(()) } else { browser::specs(&specs, scope) };
    }
    let started = Instant::now();
    let [site, rust] = [SITE, RUST].map(|lane| lane.iter().filter(is_selected).collect::<Vec<_>>());
    // The quick run shows its progress, since the site's steps print little after `serve`.
    let beside = |step: &&Step| if scope == Scope::Quick { here(step) } else { step.run_buffered(scope) };
    lanes::side_by_side((&site, |step: &&Step| here(step)), (&rust, beside))?;
    LINTS.iter().chain(ALONE).filter(is_selected).try_for_each(here)?;
    println!("\nAll is well ({:.1} s).", started.elapsed().as_secs_f32());
    if scope == Scope::Quick {
        println!("{} native and {} browser tests passed.", tally::NATIVE.passed(), tally::BROWSER.passed());
        println!(
            "Left to `cargo xtask test rest`: the library's other tests, the CLI, Node.js, types and most browser tests."
        );
    }
    Ok(())
}

/// Runs the steps named, or all of [`LINTS`].
pub fn lint(named: &[&str]) -> Result {
    let all: Vec<_> = LINTS.iter().map(|step| step.name).collect();
    run(if named.is_empty() { &all } else { named })
}

/// The tests that have golden files, writing them: a snippet's swatches, the native ones, and the boundary of the build.
pub fn bless() -> Result {
    needs::require(&[NODE, WASM_TARGET])?;
    project::run(command(tools::node()?).args(["--test", "tests/www/swatches.test.mjs"]).env("BLESS", "1"))?;
    project::run(native::with_golden_files().env("BLESS", "1"))?;
    build::site(Build::Quick)?;
    project::run(command(tools::node()?).args(["--test", "tests/wasm/boundary.test.mjs"]).env("BLESS", "1"))
}

/// The judged incidents, with their facts in every order.
fn facts() -> Result {
    project::run(&mut native::with_inspect("--test program -- --ignored facts::"))
}

/// The core and `inspect` against Redis Clusters of their own.
fn redis() -> Result {
    for path in clients::redis_paths()? {
        project::run(native::with_inspect("--test native --test program -- --ignored real_cluster").env("PATH", path))?;
    }
    Ok(())
}

/// The printed fixes, executed with real clients.
fn fixes_with_clients() -> Result {
    let folder = clients::install()?;
    project::run(native::with_inspect("--test native -- --ignored real_clients").env("COPARTITION_CLIENTS", folder))
}

/// The documented kcat command, against librdkafka's mock cluster.
fn kcat() -> Result {
    project::run(&mut native::with_inspect("--test program -- --ignored kcat"))
}

/// The recipes for query engines, in those.
fn engines() -> Result {
    let python = tools::engines()?;
    project::run(&mut cargo("build --locked --package copartition-cli"))?;
    project::run(command(python).args(["cli/tests/engines.py", "target/debug"]))
}

/// The modules that were built, and the packages in `dist`, in Node.
fn node(folders: &[&str], scope: Scope) -> Result {
    let mut files = Vec::new();
    for folder in folders {
        files.extend(test_files(Path::new(folder))?);
    }
    let mut node = command(tools::node()?);
    node.envs((scope == Scope::Full).then_some(("COPARTITION_FULL", "1")));
    project::run(node.args(["--test", "--test-reporter=spec"]).args(files))
}

/// Compares the page's reader with the CLI that the step `native` has built.
fn parity() -> Result {
    let program = env::current_exe()?.with_file_name("copartition").with_extension(env::consts::EXE_EXTENSION);
    project::run(command(tools::node()?).args(["--test", "tests/parity/reader.test.mjs"]).env("COPARTITION", program))
}

/// What only the published build can show: its download sizes, and that it still works after wasm-opt.
fn published() -> Result {
    node(&["tests/published"], Scope::Full)?;
    browser::project("published", Scope::Quick)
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

/// The types of the page's modules, the room's server and the build scripts, and those that a page which uses the element gets.
fn types() -> Result {
    build::declarations()?;
    ["workshop/jsconfig.json", "xtask/compat/jsconfig.json", "xtask/pack/jsconfig.json", "tests/types"]
        .into_iter()
        .try_for_each(|config| project::run(build::tsc()?.args(["--project", config])))
}
