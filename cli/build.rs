//! Embeds the single-file page: the one that `COPARTITION_PAGE` names, or the one in the published crate.

use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rustc-check-cfg=cfg(has_page)");
    println!("cargo::rerun-if-env-changed=COPARTITION_PAGE");
    let page = match env::var_os("COPARTITION_PAGE") {
        Some(path) => Some(fs::canonicalize(path)?),
        None => fs::canonicalize("copartition.html").ok(),
    };
    if let Some(page) = page {
        println!("cargo::rerun-if-changed={}", page.display());
        println!("cargo::rustc-env=PAGE_PATH={}", page.display());
        println!("cargo::rustc-cfg=has_page");
    }
    Ok(())
}
