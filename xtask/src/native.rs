//! The native tests, in two parts that share one build of the library.

use std::env;
use std::process::Command;

use crate::Result;
use crate::project::{Scope, cargo, run};

/// Cargo resolves features for all selected packages, even if it builds none of their targets. So every command selects the same ones.
pub const PACKAGES: &str = "--workspace --exclude xtask";
pub const INSPECT: &str = "--features copartition-cli/inspect";

/// The targets that need neither librdkafka nor a second build of the library.
const QUICK_TARGETS: &str = "--test native --test links --test programs --test limits";
/// These have more tests with [`INSPECT`], all in modules named `inspect`.
const CLI_TARGETS: &str = "--bins --test program";
const OTHER_TARGETS: &str = "--lib --examples --test literals";

pub fn test(scope: Scope) -> Result {
    match scope {
        Scope::Quick => return run(&mut without_inspect()),
        Scope::Rest => {
            // One build for all three runs keeps both cores busy.
            run(&mut with_inspect(&format!("--no-run {OTHER_TARGETS} {CLI_TARGETS}")))?;
            run(&mut with_inspect(OTHER_TARGETS))?;
            run(&mut with_inspect(&format!("{CLI_TARGETS} -- inspect::")))?;
            run(&mut with_inspect("--doc"))?;
        }
        Scope::Full => run(&mut with_inspect(""))?,
    }
    if env::var_os("KAFKA_BOOTSTRAP").is_some() {
        run(&mut with_inspect("--test program -- --ignored real_broker"))?;
    }
    // xtask is already built in this profile.
    run(&mut cargo("test --locked --profile dev --package xtask"))
}

/// The tests of `cargo xtask test`.
pub fn without_inspect() -> Command {
    cargo(&format!("test --locked {PACKAGES} {QUICK_TARGETS} {CLI_TARGETS}"))
}

pub fn with_inspect(arguments: &str) -> Command {
    cargo(&format!("test --locked {PACKAGES} {INSPECT} {arguments}"))
}

#[cfg(test)]
mod tests {
    use super::{CLI_TARGETS, INSPECT, OTHER_TARGETS, PACKAGES, QUICK_TARGETS};
    use crate::project::{cargo, output};

    #[test]
    fn every_test_target_is_in_one_part() {
        // Without a name, Cargo lists the targets.
        let error = String::from_utf8(cargo("test --color never --workspace --test").output().unwrap().stderr).unwrap();
        let mut targets: Vec<_> = error.lines().filter_map(|line| line.strip_prefix("    ")).collect();
        let words = [QUICK_TARGETS, CLI_TARGETS, OTHER_TARGETS].into_iter().flat_map(str::split_whitespace);
        let mut listed: Vec<_> = words.filter(|word| !word.starts_with("--")).collect();
        targets.sort_unstable();
        listed.sort_unstable();
        assert_eq!(listed, targets);
    }

    /// Otherwise the second part would compile the library again.
    #[test]
    fn inspect_changes_the_features_of_no_dependency() {
        let [without, with] = ["", INSPECT].map(|features| {
            let tree = format!("tree --locked {PACKAGES} {features} --prefix none --format {{p}}:{{f}}");
            output(&mut cargo(&tree)).unwrap().replace(" (*)", "")
        });
        let dependencies = without.lines().filter(|line| !line.starts_with("copartition-cli "));
        let changed: Vec<_> = dependencies.filter(|line| with.lines().all(|other| other != *line)).collect();
        assert!(changed.is_empty(), "{changed:#?}");
    }
}
