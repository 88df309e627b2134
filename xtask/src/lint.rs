//! The checks of `cargo xtask lint`.

use crate::native::{INSPECT, PACKAGES};
use crate::project::{self, cargo, command, output};
use crate::{Result, build, tools};

/// What the core may depend on. Nothing else, so that it can go wherever its numbers are wanted.
const CORE: [&str; 13] = [
    "copartition",
    "bytemuck",
    "cfg-if",
    "crc",
    "crc-catalog",
    "crc32fast",
    "hash32",
    "libm",
    "md5",
    "seahash",
    "sha1_smol",
    "twox-hash",
    "wide",
];

/// Lints the native crates, the browser bindings and xtask. Each uses the target folder of the same build, and its macros.
pub fn clippy() -> Result {
    for mut clippy in [
        cargo(&format!("clippy --locked --all-targets {PACKAGES} {INSPECT}")),
        build::for_wasm("clippy", "copartition", "wasm,reader,replay", build::QUICK)?,
        build::for_wasm("clippy", "copartition-animation", "", build::QUICK)?,
        build::for_wasm("clippy", "copartition-workbook", "", build::QUICK)?,
        cargo(&format!("clippy --all-targets {}", build::HELPERS)),
    ] {
        project::run(clippy.args(["--", "-D", "warnings"]))?;
    }
    Ok(())
}

/// Checks the core alone, and with each documented feature alone.
pub fn features() -> Result {
    ["", "report", "say", "chart", "svg", "data"].into_iter().try_for_each(|feature| {
        let mut check = cargo("rustc --locked --package copartition --lib --profile check --features");
        project::run(check.args([feature, "--", "-D", "warnings"]))
    })
}

/// Lints all JavaScript and checks the formatting of JavaScript and CSS.
pub fn scripts() -> Result {
    tools::packages()?;
    project::run(tools::from_npm("oxlint/bin/oxlint")?.arg("--deny-warnings"))?;
    project::run(
        tools::from_npm("prettier/bin/prettier.cjs")?.args(["--check", "{www,workshop,tests,xtask}/**/*.{js,mjs,css}"]),
    )
}

/// Checks that the page uses no API that a supported browser lacks.
pub fn compat() -> Result {
    tools::packages()?;
    project::run(command(tools::node()?).arg("xtask/compat/main.mjs"))
}

/// Builds the API reference without warnings.
pub fn docs() -> Result {
    let mut doc = cargo("doc --locked --package copartition --no-deps --features svg,data");
    project::run(doc.env("RUSTDOCFLAGS", "-D warnings"))
}

/// Checks that the core has no dependency outside [`CORE`].
pub fn core() -> Result {
    let mut tree = cargo("tree --locked --package copartition --no-default-features --edges normal");
    let tree = output(tree.args(["--target", "all", "--prefix", "none"]))?;
    let found = tree.lines().filter_map(|line| line.split(' ').next());
    let others: Vec<_> = found.filter(|name| !CORE.contains(name)).collect();
    if others.is_empty() {
        Ok(())
    } else {
        Err(format!("without features the crate depends on {}", others.join(", ")).into())
    }
}
