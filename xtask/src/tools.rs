//! Finds the programs that Cargo does not bring, and fetches those that a package registry has.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;

use crate::Result;
use crate::project::{cargo, command, output, root, run, wipe};

const WASM: &str = "wasm32-unknown-unknown";

/// The compiler's own folder, with the standard library for WebAssembly in it: installed if it is not there.
pub fn wasm_sysroot() -> Result<PathBuf> {
    let sysroot = PathBuf::from(output(command("rustc").args(["--print", "sysroot"]))?);
    if sysroot.join("lib/rustlib").join(WASM).exists() {
        return Ok(sysroot);
    }
    if on_path("rustup").is_none() {
        return Err(format!("the target {WASM} is missing: install it for your Rust, or use rustup").into());
    }
    run(command("rustup").args(["target", "add", WASM]))?;
    Ok(sysroot)
}

/// Node; npm comes with it.
pub fn node() -> Result<PathBuf> {
    on_path("node").ok_or_else(|| "Node.js is missing".into())
}

/// npm, which is a batch file on Windows.
pub fn npm() -> Option<PathBuf> {
    on_path(if cfg!(windows) { "npm.cmd" } else { "npm" })
}

/// Brings `node_modules` to what the lock file says; it stays if it is younger than that.
pub fn packages() -> Result {
    packages_in(&root())
}

/// The same in another folder.
pub fn packages_in(folder: &Path) -> Result {
    let modified = |file: &str| -> Option<SystemTime> { fs::metadata(folder.join(file)).ok()?.modified().ok() };
    // npm writes this file last.
    if modified("node_modules/.package-lock.json") > modified("package-lock.json") {
        return Ok(());
    }
    run(command(npm().ok_or("npm is missing")?).arg("ci").current_dir(folder))
}

/// A program that npm has brought to the project, by its script.
pub fn from_npm(script: &str) -> Result<Command> {
    let mut program = command(node()?);
    program.arg(root().join("node_modules").join(script));
    Ok(program)
}

/// The browser of the tests: the one that `CHROMIUM` names, or the first that is installed.
pub fn chromium() -> Result<PathBuf> {
    const NAMES: [&str; 5] =
        ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "microsoft-edge"];
    let candidates: Vec<_> = match env::var("CHROMIUM") {
        Ok(name) => on_path(&name).into_iter().chain([name.into()]).collect(),
        Err(_) => NAMES.into_iter().filter_map(on_path).chain(browser_paths(env::consts::OS, env::var_os)).collect(),
    };
    let found = candidates.into_iter().find(|path| is_browser(path));
    Ok(std::path::absolute(found.ok_or("no browser was found: set CHROMIUM to the path of Chrome or Edge")?)?)
}

/// Ubuntu's `chromium` is a launcher that fails without its snap. On Windows, `--version` would open a window.
fn is_browser(path: &Path) -> bool {
    path.is_file()
        && (cfg!(windows) || Command::new(path).arg("--version").output().is_ok_and(|output| output.status.success()))
}

/// Where macOS and Windows keep browsers, which are not on the path there.
fn browser_paths(os: &str, variable: impl Fn(&'static str) -> Option<OsString>) -> Vec<PathBuf> {
    let folder = |name| variable(name).map(PathBuf::from);
    let (folders, programs) = match os {
        "macos" => (
            vec![Some("/".into()), folder("HOME")],
            ["Google Chrome", "Chromium", "Microsoft Edge"]
                .map(|app| format!("Applications/{app}.app/Contents/MacOS/{app}")),
        ),
        "windows" => (
            ["ProgramFiles", "ProgramFiles(x86)", "LocalAppData"].map(folder).to_vec(),
            [("Google/Chrome", "chrome"), ("Chromium", "chrome"), ("Microsoft/Edge", "msedge")]
                .map(|(app, program)| format!("{app}/Application/{program}.exe")),
        ),
        _ => return Vec::new(),
    };
    programs.iter().flat_map(|program| folders.iter().flatten().map(move |folder| folder.join(program))).collect()
}

pub const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// Chromium's headless shell, which runs the browser tests in two thirds of the time, or else the whole browser.
pub fn headless_chromium() -> Result<PathBuf> {
    on_path(HEADLESS_SHELL).filter(|_| env::var_os("CHROMIUM").is_none()).map_or_else(chromium, Ok)
}

/// Common system fonts.
pub const FONTS: [&str; 2] = ["Noto Sans", "Roboto"];

/// A Python with query engines, for the recipes of `docs/any-size.md`; Spark needs Java beside it.
pub fn engines() -> Result<PathBuf> {
    const PACKAGES: [&str; 6] =
        ["pyspark==4.3.0", "pandas==3.1.2", "chdb==4.6.0", "chdb-core==26.12.0", DUCKDB, "polars==2.2.0"];
    python_with(&PACKAGES)
}

const DUCKDB: &str = "duckdb-cli==2.0.1";

/// The native `duckdb` executable. The script that pip puts on the path would add Python's start-up time.
pub fn duckdb() -> Result<PathBuf> {
    let script = "import duckdb_cli; print(duckdb_cli.__path__[0])";
    Ok(PathBuf::from(output(command(python_with(&[DUCKDB])?).args(["-c", script]))?).join("duckdb"))
}

/// Installs `mkdocs` into `target/engines`. Debian 12 has 1.4, which cannot read the recipe's `!relative`.
pub fn mkdocs() -> Result {
    python_with(&["mkdocs==1.6.1", "pymdown-extensions==14.1.1"]).map(drop)
}

/// The Python of a virtual environment that has these packages.
fn python_with(packages: &[&str]) -> Result<PathBuf> {
    let folder = root().join("target/engines");
    let python = folder.join("bin/python");
    if !python.is_file() {
        run(command("python3").args(["-m", "venv"]).arg(&folder))?;
    }
    run(command(&python).args(["-m", "pip", "install", "--quiet"]).args(packages))?;
    Ok(python)
}

/// mdBook of one version, compiled once: neither Debian nor npm has it, and what others have packed nobody has looked at.
pub fn mdbook() -> Result<PathBuf> {
    compiled("mdbook", "0.5.4")
}

/// One version of a program from crates.io, in `target/tools`.
fn compiled(name: &str, version: &str) -> Result<PathBuf> {
    let tools = root().join("target/tools");
    let program = tools.join("bin").join(name).with_extension(env::consts::EXE_EXTENSION);
    if !output(command(&program).arg("--version")).is_ok_and(|printed| printed.ends_with(version)) {
        // It runs so briefly that optimizing it would take longer than it saves.
        let mut install =
            cargo(&format!("install {name} --locked --no-default-features --debug --force --version {version}"));
        install.arg("--root").arg(&tools).arg("--target-dir").arg(tools.join("build"));
        run(install.env("CARGO_PROFILE_DEV_DEBUG", "0"))?;
        wipe(&tools.join("build"))?;
    }
    Ok(program)
}

pub fn on_path(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", if name.contains('.') { "" } else { env::consts::EXE_SUFFIX });
    env::split_paths(&env::var_os("PATH")?).map(|folder| folder.join(&file)).find(|path| path.is_file())
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;

    use super::browser_paths;

    #[test]
    #[cfg(unix)]
    fn a_launcher_that_fails_is_no_browser() {
        let is_browser = |name| super::is_browser(&super::on_path(name).unwrap());
        assert!(is_browser("true"));
        assert!(!is_browser("false"));
    }

    #[test]
    fn chrome_and_edge_are_looked_for_where_macos_and_windows_install_them() {
        for (os, path) in [
            ("macos", "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"),
            ("macos", "HOME/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge"),
            ("windows", "LocalAppData/Google/Chrome/Application/chrome.exe"),
            ("windows", "ProgramFiles(x86)/Microsoft/Edge/Application/msedge.exe"),
        ] {
            assert!(browser_paths(os, |name| Some(name.into())).contains(&PathBuf::from(path)), "{path}");
        }
        assert_eq!(browser_paths("windows", |_| None), Vec::<PathBuf>::new());
    }
}
