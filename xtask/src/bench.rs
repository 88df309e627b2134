//! How fast it is beside other programs, all in one run on one machine: only the ratios say something.

use std::fs;
use std::path::PathBuf;

use crate::Result;
use crate::project::{self, cargo, command, root};
use crate::tools;
use crate::{build, dist};

/// Builds the site, brings the other programs, and has all of them timed. They have a
/// package of their own: who only runs the tests need not fetch them.
pub fn run() -> Result {
    build::site()?;
    dist::packages()?;
    let target = root().join("target/bench");
    fs::create_dir_all(&target)?;
    project::run(&mut cargo("build --locked --release --package copartition-cli"))?;
    project::run(command("rustc").args(["--edition", "2024", "-O", "tests/bench/copy.rs", "--out-dir"]).arg(target))?;
    let node = tools::node()?;
    let folder: PathBuf = root().join("tests/bench");
    let npm = tools::npm().ok_or("npm is missing")?;
    project::run(command(npm).args(["ci", "--no-audit", "--no-fund"]).current_dir(folder))?;
    project::run(
        command(node).arg("tests/bench/run.mjs").env("CHROMIUM", tools::chromium()?).env("DUCKDB", tools::duckdb()?),
    )
}
