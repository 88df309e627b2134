//! Runs the `console` blocks of the README and the docs with `sh`, in a copy of `docs/samples`.
//!
//! Expected output has stdout and stderr merged. A line `...` matches any lines, `[..]` matches within a line, and a failure ends with
//! `[exit N]`. `BLESS=1` rewrites the blocks.

use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs};

use snapbox::{Assert, Data, filter::NormalizeToExpected};

use crate::root;

const OPENING: &str = "```console\n";

fn shell(script: &str, folder: &Path) -> String {
    let programs = Path::new(env!("CARGO_BIN_EXE_copartition")).parent().unwrap();
    let output = Command::new("sh")
        .args(["-c", &format!("exec 2>&1; {script}")])
        .env("PATH", format!("{}:{}", programs.display(), env::var("PATH").unwrap()))
        .envs([("LC_ALL", "C.UTF-8"), ("NO_COLOR", "1")])
        .current_dir(folder)
        .stdin(Stdio::null())
        .output()
        .unwrap();
    let failure = output.status.code().filter(|code| *code != 0).map(|code| format!("[exit {code}]\n"));
    String::from_utf8(output.stdout).unwrap() + &failure.unwrap_or_default()
}

/// The block with the actual output of its commands. Wildcards that match are kept.
fn replay(block: &str, folder: &Path) -> String {
    let (mut lines, mut replayed) = (block.split_inclusive('\n').peekable(), String::new());
    while let Some(line) = lines.next() {
        let script = line.strip_prefix("$ ").expect("a console block starts with a command");
        let expected: String = std::iter::from_fn(|| lines.next_if(|line| !line.starts_with("$ "))).collect();
        let actual =
            NormalizeToExpected::new().redact().normalize(Data::text(shell(script, folder)), &Data::text(expected));
        replayed += &format!("{line}{}", actual.render().unwrap());
    }
    replayed
}

#[test]
fn console_examples_print_what_they_show() {
    let files = |folder| fs::read_dir(root().join(folder)).unwrap().map(|entry| entry.unwrap().path());
    let folder = tempfile::tempdir().unwrap();
    for sample in files("docs/samples") {
        fs::copy(&sample, folder.path().join(sample.file_name().unwrap())).unwrap();
    }
    let pages = files("docs").filter(|path| path.extension().is_some_and(|extension| extension == "md"));
    let mut blocks = 0;
    for page in pages.chain([root().join("README.md")]) {
        let text = fs::read_to_string(&page).unwrap();
        let mut parts = text.split(OPENING);
        let mut replayed = parts.next().unwrap().to_owned();
        for (block, prose) in parts.map(|part| part.split_once("```").unwrap()) {
            replayed += &format!("{OPENING}{}```{prose}", replay(block, folder.path()));
            blocks += 1;
        }
        if env::var_os("BLESS").is_none() {
            Assert::new().eq(replayed, Data::read_from(&page, None).raw());
        } else if replayed != text {
            fs::write(page, replayed).unwrap();
        }
    }
    assert!(blocks > 5, "only {blocks} console blocks were found");
}
