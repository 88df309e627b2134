//! Any bytes for the parsers, led to new code by libFuzzer: what no test thought of.

use std::fs;
use std::path::Path;
use std::time::{Duration, SystemTime};

use crate::project::{self, cargo, command, root, wipe};
use crate::{Result, needs};

/// Each with the files that it starts from; of a list each line is one.
const PARSERS: [(&str, &str); 9] = [
    ("links", "tests/links/released.txt"),
    ("rows", "tests/fixtures/data/files"),
    ("files", "tests/fixtures/data/files"),
    ("records", "tests/fixtures/data/cases"),
    ("commands", "tests/fixtures/data/files"),
    ("layouts", "tests/fixtures/redis/layouts"),
    ("tables", "tests/fixtures/redis/layouts"),
    ("output", "tests/fixtures/observed/cases"),
    ("input", "tests/fixtures/input"),
];

/// Has the compiler mark every way through the code, which is all that libFuzzer needs.
const FLAGS: [&str; 7] = [
    "-Cpasses=sancov-module",
    "-Cllvm-args=-sanitizer-coverage-level=4",
    "-Cllvm-args=-sanitizer-coverage-inline-8bit-counters",
    "-Cllvm-args=-sanitizer-coverage-pc-table",
    "-Cllvm-args=-sanitizer-coverage-trace-compares",
    "-Ccodegen-units=1",
    "-Clink-dead-code",
];

/// Compiles and lints the fuzz targets without running them.
pub fn check() -> Result {
    project::run(&mut cargo(
        "clippy --locked --manifest-path tests/fuzz/Cargo.toml --target-dir target/fuzz -- -D warnings",
    ))
}

/// Checks that the fuzz targets' own lock file has the library's current dependencies.
pub fn check_lockfile() -> Result {
    project::run(&mut cargo("tree --locked --depth 0 --manifest-path tests/fuzz/Cargo.toml"))
}

/// Runs each parser for its part of the minutes; the first input that breaks one is kept, and named at the end of its run.
pub fn run(minutes: &str) -> Result {
    let minutes: u64 = minutes.parse().map_err(|_| format!("`{minutes}` is no number of minutes"))?;
    needs::require(&[needs::COMPILERS])?;
    let target = project::output(command("rustc").arg("--print=host-tuple"))?;
    let folder = root().join("target/fuzz");
    let mut build = cargo("build --release --manifest-path tests/fuzz/Cargo.toml --target-dir target/fuzz");
    // With a target named, the flags are not for what runs while it is built.
    project::run(build.args(["--target", &target]).env("CARGO_ENCODED_RUSTFLAGS", FLAGS.join("\x1f")))?;
    let seconds = (minutes * 60).div_ceil(PARSERS.len() as u64);
    let seed = SystemTime::UNIX_EPOCH.elapsed().unwrap_or(Duration::ZERO).as_secs() as u32;
    for (parser, start) in PARSERS {
        println!("\n{parser}: {seconds} s, seed {seed}");
        let known = folder.join("known").join(parser);
        fs::create_dir_all(&known)?;
        let seeds = folder.join("seeds").join(parser);
        lay_out(&root().join(start), &seeds)?;
        let mut fuzz = command(folder.join(&target).join("release/fuzz"));
        fuzz.args(["-timeout=1", "-rss_limit_mb=500", "-max_len=4096", "-print_final_stats=1", "-verbosity=0"]);
        fuzz.args([format!("-max_total_time={seconds}"), format!("-seed={seed}")]);
        fuzz.arg(format!("-artifact_prefix={}/{parser}-", folder.display())).args([&known, &seeds]);
        project::run(fuzz.env("PARSER", parser))?;
    }
    Ok(())
}

/// One file for each input to start from.
fn lay_out(start: &Path, seeds: &Path) -> Result {
    wipe(seeds)?;
    fs::create_dir_all(seeds)?;
    if start.is_dir() {
        return Ok(project::copy(start, seeds, &[])?);
    }
    for (number, line) in fs::read_to_string(start)?.lines().enumerate() {
        fs::write(seeds.join(number.to_string()), line)?;
    }
    Ok(())
}
