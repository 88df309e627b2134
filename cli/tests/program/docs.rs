//! Runs the `console` blocks of the README and the docs with `sh`, in a copy of `docs/samples`.
//!
//! Expected output has stdout and stderr merged. A line `...` matches any lines, `[..]` matches within a line, and a failure ends with
//! `[exit N]`. `BLESS=1` rewrites the blocks.
//!
//! The `sh` blocks of the README and the guides show no output, so their `copartition` lines only have to succeed without a warning.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use snapbox::{Assert, Data, filter::NormalizeToExpected};
use tempfile::TempDir;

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

fn files(folder: &str) -> Vec<PathBuf> {
    fs::read_dir(root().join(folder)).unwrap().map(|entry| entry.unwrap().path()).collect()
}

fn copy_of_samples() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    for sample in files("docs/samples") {
        fs::copy(&sample, folder.path().join(sample.file_name().unwrap())).unwrap();
    }
    folder
}

#[test]
fn commands_in_the_readme_and_the_guides_succeed_without_a_warning() {
    let folder = copy_of_samples();
    for page in ["README.md", "docs/guide.md", "docs/guide.id.md"] {
        let text = fs::read_to_string(root().join(page)).unwrap();
        let blocks = text.split("```sh\n").skip(1).map(|part| part.split_once("```").unwrap().0);
        // `inspect` needs a cluster.
        let commands: Vec<&str> = blocks
            .flat_map(str::lines)
            .filter(|line| line.starts_with("copartition ") && !line.starts_with("copartition inspect "))
            .collect();
        assert!(!commands.is_empty(), "no commands were found in {page}");
        for command in commands {
            let output = shell(command, folder.path());
            assert!(!output.contains("[exit ") && !output.contains("warning:"), "{page}: {command}\n{output}");
        }
    }
}

#[test]
fn console_examples_print_what_they_show() {
    let folder = copy_of_samples();
    let pages = files("docs").into_iter().filter(|path| path.extension().is_some_and(|extension| extension == "md"));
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
