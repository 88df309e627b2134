//! Counts the tests that have passed, for the summary of `cargo xtask test`.

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};

use crate::Result;

pub struct Tally(AtomicU32);

pub static NATIVE: Tally = Tally(AtomicU32::new(0));
pub static BROWSER: Tally = Tally(AtomicU32::new(0));

impl Tally {
    /// Runs Cargo's or Playwright's tests, and prints their output as it comes.
    pub fn run(&self, tests: &mut Command) -> Result {
        let mut child = tests.stdout(Stdio::piped()).spawn()?;
        for line in BufReader::new(child.stdout.take().ok_or("no output")?).lines() {
            let line = line?;
            println!("{line}");
            self.0.fetch_add(passed_in(&line).unwrap_or(0), Ordering::Relaxed);
        }
        let status = child.wait()?;
        if status.success() { Ok(()) } else { Err(status.to_string().into()) }
    }

    pub fn passed(&self) -> u32 {
        self.0.load(Ordering::Relaxed)
    }
}

/// The count in a runner's summary line.
fn passed_in(line: &str) -> Option<u32> {
    line.trim_start_matches("test result: ok.").trim_start().split_once(" passed")?.0.parse().ok()
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_summary_lines_count() {
        let lines = ["test result: ok. 53 passed; 0 failed", "  24 passed (1.2m)", "  ✓ 3 a key is passed on"];
        assert_eq!(lines.map(super::passed_in), [Some(53), Some(24), None]);
    }
}
