//! Checks against a generated truth: a seeded world of topics, of which the CLI gets any subset as arguments and files.
//!
//! A check must not pass if those inputs show a break, and must pass if they describe a healthy world completely.
//! `TRUTH_SEEDS=FROM..TO` selects other worlds.

mod inputs;
mod world;

use std::ops::Range;
use std::{env, fs};

use copartition::rng::SplitMix64;

use crate::{command, finish};
use inputs::{Inputs, MAX_SKEW, Shown};
use world::World;

/// Later worlds that once found a fault.
const FOUND_FAULTS: [u64; 4] = [342, 481, 525, 2_154];

fn seeds() -> Range<u64> {
    let Ok(range) = env::var("TRUTH_SEEDS") else { return 0..150 };
    let (from, to) = range.split_once("..").unwrap();
    from.parse().unwrap()..to.parse().unwrap()
}

/// Runs a check in every world. `pass_is_blue` is whether the printed answer asks the same question as the check.
fn assert_check(check: &str, judge: fn(&Inputs) -> Shown, pass_is_blue: bool) {
    let (mut faults, mut breaks, mut proofs) = (Vec::new(), 0, 0);
    for seed in seeds().chain(FOUND_FAULTS) {
        let random = &mut SplitMix64::new(seed);
        let world = World::new(random);
        let inputs = Inputs::new(&world, random);
        let (arguments, files) = inputs.write(random);
        let folder = tempfile::Builder::new().prefix(&format!("truth-{seed}-")).tempdir().unwrap();
        let mut line = format!("{check} {arguments} --json");
        for (name, text) in &files {
            fs::write(folder.path().join(name), text).unwrap();
            line += &format!(" --keys {name}");
        }
        let ended = finish(command(&line).current_dir(folder.path()), None);
        let report: serde_json::Value = serde_json::from_str(&ended.out).unwrap_or_default();
        let shown = judge(&inputs);
        breaks += usize::from(matches!(shown, Shown::Break(_)));
        proofs += usize::from(shown == Shown::Healthy);
        let fault = match (shown, ended.status) {
            (Shown::Break(cause), 0) => format!("passes despite {cause}"),
            (Shown::Healthy, 1 | 2) => "does not pass a healthy world".into(),
            (Shown::PartlyHealthy, 1) => "fails a healthy world".into(),
            (_, 0) if pass_is_blue && report["answer"]["tone"] != "on" => {
                format!("passes, but prints {}", report["answer"])
            }
            (_, 1) if pass_is_blue && report["answer"]["tone"] == "on" => {
                format!("fails, but prints {}", report["answer"])
            }
            (_, 0..=2) => continue,
            (_, status) => format!("exits with {status}"),
        };
        let folder = folder.keep();
        faults.push(format!("seed {seed} {fault}\n  cd {}; copartition {line}\n{}", folder.display(), ended.said));
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    assert!(breaks.min(proofs) >= seeds().count() / 10, "only {breaks} breaks and {proofs} healthy worlds");
}

#[test]
fn expect_aligned_passes_only_on_proof() {
    assert_check("join --expect aligned", Inputs::about_join, true);
}

#[test]
fn expect_ok_passes_a_join_only_on_proof() {
    assert_check("join --expect ok", Inputs::about_join, true);
}

#[test]
fn max_skew_passes_only_on_proof() {
    assert_check(&format!("load --max-skew {MAX_SKEW}"), Inputs::about_load, false);
}

#[test]
fn expect_ok_passes_a_load_only_on_proof() {
    assert_check("load --expect ok", Inputs::about_even_load, true);
}
