//! A capped sample shows the load only together with the offsets.

use copartition::{
    partitioner::{PartitionCount, Placement, catalog::resolve},
    report::{Options, Report, attempt, report},
    say::{Voice, Words},
    scenario::{Lang, Panel, link},
};

use crate::say::preview::open;

const OFFSETS: &str = "observed.add=source+offsets;end+orders+41000,20000,20000,19000";

/// The last records of each of four partitions, with 50 keys each.
fn sample(topic: &str, records: [usize; 4]) -> String {
    let (java, count) = (resolve("java").unwrap(), PartitionCount::new(4).unwrap());
    let (mut rows, mut seen) = (Vec::new(), Vec::new());
    for (partition, records) in (0..).zip(records) {
        let is_there = |key: &String| java.place(Some(key.as_bytes()), count) == Placement::At(partition);
        let keys: Vec<_> = (0..1000).map(|n| format!("k{n}")).filter(is_there).take(50).collect();
        for (offset, key) in (5000..).zip(keys.iter().cycle().take(records)) {
            rows.push(key.clone());
            seen.push(format!("{key}+{partition}+{offset}+{offset}"));
        }
    }
    format!("{topic}.name=orders&{topic}=4&members=4&rows={}&{topic}.seen={}", rows.join(";"), seen.join(";"))
}

fn with(offsets: &str, records: [usize; 4], panel: &str) -> Report {
    open(&format!("v1:origin=own&topics=1&{offsets}&{}&observed.view=computed&panel={panel}", sample("a", records)))
}

fn caveats(report: &Report) -> String {
    Voice::new(report, &Words::of(Lang::En)).assumptions().plain()
}

fn steps(report: &Report) -> Vec<String> {
    Voice::new(report, &Words::of(Lang::En)).all().verdict.fixes.into_iter().map(|fix| fix.id).collect()
}

#[test]
fn every_panel_weights_the_sample_and_its_link_keeps_the_input() {
    for panel in Panel::ALL {
        let weighted = with(OFFSETS, [200; 4], panel.id());
        assert_eq!(weighted.consumers.busiest_share, Some(0.41));
        let (scenario, _) = link::read(&weighted.link, None);
        assert_eq!(scenario.data.weight(0).thousandths(), 4_000);
        assert!((0..10_000).any(|_| attempt(&scenario, &[], &Options::COMPLETE, 500).is_some()));
        let again = report(&scenario, Vec::new());
        assert_eq!((again.link, again.load.a), (weighted.link, weighted.load.a));
    }
    let consumers = with(OFFSETS, [200; 4], "consumers");
    assert_eq!(consumers.answer.id.id(), "hot-member");
    assert!(caveats(&consumers).contains("weighted by each partition’s end offset"));
}

#[test]
fn two_snapshots_weight_by_their_difference() {
    let report =
        with(&format!("{OFFSETS};source+offsets;end+orders+41100,20700,20200,19000"), [200, 200, 200, 0], "plan");
    assert_eq!((report.load.a.busiest, report.load.a.busiest_share), (Some(1), Some(0.7)));
    assert!(caveats(&report).contains("between the two snapshots") && !caveats(&report).contains("partial"));
}

#[test]
fn a_sample_of_topic_b_is_weighted_by_its_own_offsets() {
    let report = open(&format!("v1:{}&{}", OFFSETS.replace(".add", ""), sample("b", [200; 4])));
    assert_eq!(report.load.b.busiest_share, Some(0.41));
}

#[test]
fn a_biased_sample_asks_only_for_what_is_missing() {
    for panel in ["load", "consumers", "plan", "lag&rate=100&capacity=30"] {
        for (offsets, records, step) in [
            ("", [200; 4], "offsets"),
            ("", [260, 203, 201, 200], "offsets"),
            ("observed.add=source+offsets;end+orders+9000,,9000,9000", [200; 4], "offsets"),
            (OFFSETS, [0, 200, 200, 200], "sample-all"),
        ] {
            let report = with(offsets, records, panel);
            assert_eq!(
                (report.answer.id.id(), steps(&report)),
                ("partial-sample", vec![step.into()]),
                "{panel} {records:?}"
            );
        }
    }
}

#[test]
fn idle_consumers_need_no_offsets() {
    let report = with("", [200; 4], "consumers&members=6");
    assert_eq!(report.answer.id.id(), "idle-members");
    assert!(caveats(&report).contains("not the traffic"));
}
