//! `cargo xtask workshop`: the bundled site for the phones in a room.

use std::env;
use std::fs;
use std::process::Stdio;

use crate::build::{self, Build};
use crate::needs::{self, NODE, WASM_TARGET};
use crate::project::{command, root};
use crate::{Result, dist, tools, watch};

/// What the site is built from.
const SOURCES: [&str; 7] = ["Cargo.lock", "Cargo.toml", "crates", "docs", "src", "www", "xtask/pack"];
/// What every build writes among them.
const GENERATED: [&str; 2] = ["www/pkg", "www/help"];
/// Marks `dist/site` as the bundled quick build. Any other build removes it.
const QUICK_STAMP: &str = "dist/site/.quick";

pub fn run(options: &[&str]) -> Result {
    needs::require(&[NODE])?;
    tools::packages()?;
    if options.iter().any(|option| ["--help", "-h", "--check"].contains(option)) {
        return server(options, Stdio::inherit());
    }
    // An error is reported before the build, and the warnings after it.
    server(&[options, &["--check"]].concat(), Stdio::null())?;
    if ![dist::STAMP, QUICK_STAMP].into_iter().any(is_up_to_date) {
        needs::require(&[WASM_TARGET])?;
        build::site(Build::Quick)?;
        dist::bundle(Build::Quick)?;
        fs::write(root().join(QUICK_STAMP), "")?;
    }
    server(options, Stdio::inherit())
}

fn server(options: &[&str], stdout: Stdio) -> Result {
    let mut node = command(tools::node()?);
    // The path of a lesson file is relative to the caller's folder.
    node.current_dir(env::current_dir()?).arg(root().join("workshop/main.mjs")).args(options).stdout(stdout);
    if node.status()?.success() { Ok(()) } else { Err("the workshop is not being served".into()) }
}

fn is_up_to_date(stamp: &str) -> bool {
    let Ok(built) = fs::metadata(root().join(stamp)).and_then(|stamp| stamp.modified()) else { return false };
    let mut files = SOURCES.iter().flat_map(|source| watch::snapshot(&root().join(source)));
    files.all(|(file, modified)| {
        modified <= Some(built) || GENERATED.iter().any(|folder| file.starts_with(root().join(folder)))
    })
}
