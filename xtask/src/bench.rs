//! How fast it is beside other programs, all in one run on one machine: only the ratios say something.

use std::path::PathBuf;

use crate::Result;
use crate::build::Build;
use crate::project::{self, command, root};
use crate::tools;
use crate::{build, dist, needs};

/// Compiles the benchmarks without running them. Bundling the scripts finds a module or an export that no longer exists.
pub fn check() -> Result {
    project::run(command("rustc").args("--edition 2024 -O tests/bench/copy.rs --out-dir target/bench".split(' ')))?;
    // The external imports are URLs, which the browser resolves.
    let bundle = "tests/bench/*.mjs --bundle --format=esm --platform=node --packages=external \
                  --external:/tests/* --external:/www/* --external:/base/* --external:/element/* --external:/duckdb.js \
                  --outdir=target/bench/scripts";
    project::run(command(tools::npm().ok_or("npm is missing")?).args(["exec", "--", "esbuild"]).args(bundle.split(' ')))
}

/// Builds the site, brings the other programs, and has all of them timed. They have a
/// package of their own: who only runs the tests need not fetch them.
pub fn run() -> Result {
    let programs = [needs::NODE, needs::WASM_TARGET, needs::CHROME, needs::PYTHON, needs::KCAT, needs::TIME];
    needs::require(&[needs::INSPECT, &programs].concat())?;
    let (node, chromium, duckdb) = (tools::node()?, tools::chromium()?, tools::duckdb()?);
    tools::packages()?;
    build::site(Build::Published)?;
    dist::packages(Build::Published)?;
    check()?;
    let folder: PathBuf = root().join("tests/bench");
    let npm = tools::npm().ok_or("npm is missing")?;
    project::run(command(npm).args(["ci", "--no-audit", "--no-fund"]).current_dir(folder))?;
    project::run(command(node).arg("tests/bench/run.mjs").env("CHROMIUM", chromium).env("DUCKDB", duckdb))
}
