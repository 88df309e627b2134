//! Runs the browser tests.

use std::env;
use std::path::Path;
use std::process::Command;

use crate::needs::{self, Need};
use crate::project::{Scope, command, root, run};
use crate::{Result, tally, tools};

/// The spec files of `cargo xtask test`: the main job, an embed and a lesson.
const QUICK_SPECS: [&str; 3] = ["main-job.spec", "one-idea.spec", "lesson-tasks.spec"];

pub fn needs(scope: Scope) -> Vec<Need> {
    vec![needs::NODE, if scope == Scope::Full { needs::CHROME } else { needs::HEADLESS_CHROME }]
}

/// The page's tests: those of [`QUICK_SPECS`], the others, or all. Only the full run has those tagged `@full`.
pub fn page(scope: Scope) -> Result {
    match scope {
        Scope::Quick => {
            tally::BROWSER.run(playwright("page", scope)?.args(QUICK_SPECS).args(["--grep-invert", "@full"]))
        }
        Scope::Rest | Scope::Full => project("page", scope),
    }
}

/// One project of `playwright.config.mjs`. A test may fail once, as on a busy machine, except in the full run, which also repeats the
/// tests that have ever done so.
pub fn project(name: &str, scope: Scope) -> Result {
    let tests = |arguments: &[&str]| run(playwright(name, scope)?.args(arguments));
    if scope != Scope::Full {
        return tests(&["--grep-invert", &format!("@full|{}", QUICK_SPECS.join("|"))]);
    }
    tests(&["--fail-on-flaky-tests"])?;
    tests(&["--grep", "@flaky", "--repeat-each", "5", "--retries", "0", "--pass-with-no-tests"])
}

/// The path of the page's spec file with this name. Its folder and `.mjs` are optional.
pub fn find_spec(name: &str) -> Result<String> {
    let file = Path::new(name).file_name().unwrap_or_default().to_string_lossy();
    let path = format!("tests/browser/{}.mjs", file.trim_end_matches(".mjs"));
    if root().join(&path).is_file() {
        Ok(path)
    } else {
        Err(format!("there is no {path}; the steps `hosts` and `published` run the other spec files").into())
    }
}

/// Every test of these spec files, whatever its tags.
pub fn specs(paths: &[String], scope: Scope) -> Result {
    run(playwright("page", scope)?.args(paths))
}

/// The layout tests with other common system fonts than the one that all other browser tests have.
pub fn fonts() -> Result {
    tools::FONTS
        .into_iter()
        .try_for_each(|family| run(playwright("page", Scope::Quick)?.arg("layout.spec").env("FONT", family)))
}

/// A script that serves the site and opens it in a browser.
pub fn script(path: &str) -> Result {
    let mut node = command(tools::node()?);
    run(node.arg(path).env("CHROMIUM", tools::chromium()?).env("XTASK", env::current_exe()?))
}

fn playwright(project: &str, scope: Scope) -> Result<Command> {
    let (browser, ratio) =
        if scope == Scope::Full { (tools::chromium()?, "2") } else { (tools::headless_chromium()?, "1") };
    let mut tests = tools::from_npm("@playwright/test/cli.js")?;
    tests.args(["test", &format!("--project={project}")]);
    tests.env("CHROMIUM", browser).env("PIXEL_RATIO", ratio).env("XTASK", env::current_exe()?).env("SITE", "dist/site");
    Ok(tests)
}

#[cfg(test)]
mod tests {
    use super::find_spec;

    #[test]
    fn a_spec_file_is_found_by_its_name_or_path() {
        for name in ["figure.spec", "figure.spec.mjs", "./tests/browser/figure.spec.mjs"] {
            assert_eq!(find_spec(name).unwrap(), "tests/browser/figure.spec.mjs");
        }
        assert!(find_spec("nothing.spec").is_err());
    }
}
