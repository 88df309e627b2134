//! `cargo xtask workshop`: the published site for the phones in a room.

use std::env;
use std::fs;

use crate::needs::{self, NODE};
use crate::project::{command, root};
use crate::{Result, dist, tools, watch};

/// What the site is built from.
const SOURCES: [&str; 7] = ["Cargo.lock", "Cargo.toml", "crates", "docs", "src", "www", "xtask/pack"];
/// What every build writes among them.
const GENERATED: [&str; 2] = ["www/pkg", "www/help"];

pub fn run(options: &[&str]) -> Result {
    needs::require(&[NODE])?;
    tools::packages()?;
    // A mistake in the options is reported before the build.
    server(&[options, &["--check"]].concat())?;
    if !is_up_to_date() {
        println!("Building the published site. This takes several minutes.");
        dist::all(&[])?;
    }
    server(options)
}

fn server(options: &[&str]) -> Result {
    let mut node = command(tools::node()?);
    // The path of a lesson file is relative to the caller's folder.
    node.current_dir(env::current_dir()?).arg(root().join("xtask/workshop/main.mjs")).args(options);
    if node.status()?.success() { Ok(()) } else { Err("the workshop is not being served".into()) }
}

fn is_up_to_date() -> bool {
    let Ok(built) = fs::metadata(root().join(dist::STAMP)).and_then(|stamp| stamp.modified()) else { return false };
    let mut files = SOURCES.iter().flat_map(|source| watch::snapshot(&root().join(source)));
    files.all(|(file, modified)| {
        modified <= Some(built) || GENERATED.iter().any(|folder| file.starts_with(root().join(folder)))
    })
}
