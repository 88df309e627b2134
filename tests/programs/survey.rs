//! Evaluates what a program read from a cluster, as written against d84342d8. Findings are not held.

use copartition::{
    input::snapshot::{self, Group, Member, Offsets},
    report::{Origin, report},
    scenario::{Setting, TopicId, link},
    survey::{self, Join, JoinVerdict, Topic},
};
use serde_json::json;

/// Ten keys where Java's default partitioner puts them, with 12 partitions.
const RECORDS: &str = "user-0+7;user-1+8;user-2+8;user-3+11;user-4+7;user-5+10;user-6+5;user-7+8;user-8+9;user-9+11";

fn topic(name: &str, partitions: usize) -> Topic {
    let reading = Offsets { time: 0, end: vec![Some(100); partitions], committed: vec![Some(90); partitions] };
    let offsets = snapshot::Topic {
        name: name.into(),
        is_compacted: false,
        earliest: vec![Some(0); partitions],
        readings: vec![reading],
    };
    Topic::new(offsets, &link::read(&format!("v1:a={partitions}&a.seen={RECORDS}"), None).0.seen[0])
}

#[test]
fn topics_are_compared_by_their_sampled_keys() {
    let orders = topic("orders", 12);
    assert_eq!((orders.partitions(), orders.skew()), (12, Some(1.0)));
    let Join { keys, apart, verdict } = Join::of(&orders, &topic("payments", 12), true);
    assert_eq!((keys, apart, verdict), (10, 0, JoinVerdict::Aligned));
    assert_eq!(Join::of(&orders, &topic("payments", 12), false).verdict, JoinVerdict::Partial);
    assert_eq!(Join::of(&orders, &topic("refunds", 16), true).verdict, JoinVerdict::CountsDiffer);
}

#[test]
fn a_topic_and_its_group_become_a_scenario() {
    let member =
        Member { id: "billing-1".into(), partitions: (0..12).map(|partition| ("orders".into(), partition)).collect() };
    let group =
        Group { name: "billing".into(), assignor: "range".into(), is_rebalancing: false, members: Some(vec![member]) };
    let report = report(&survey::scenario(&[&topic("orders", 12)], Some(&group), "panel=consumers"), Vec::new());
    assert_eq!(report.settings.a.partitions, 12);
    assert_eq!(report.origin(Setting::Partitions(TopicId::A)), Origin::Observed);
    assert_eq!(report.origin(Setting::Masters), Origin::Assumed);
    assert_eq!(report.observed.unwrap().group, "billing");
}

/// `copartition inspect --json` prints these.
#[test]
fn samples_and_verdicts_keep_their_json_names() {
    let sample = json!(topic("orders", 12).sample);
    for (field, count) in [("records", 10), ("nullKeys", 0), ("emptyKeys", 0), ("scatteredKeys", 0)] {
        assert_eq!(sample[field], count, "{field}");
    }
    assert_eq!(sample["encoding"]["id"], "text");
    for (verdict, id) in [
        (JoinVerdict::CountsDiffer, "counts-differ"),
        (JoinVerdict::SchemasDiffer, "schemas-differ"),
        (JoinVerdict::FormatsDiffer, "formats-differ"),
        (JoinVerdict::PartitionersDiffer, "partitioners-differ"),
        (JoinVerdict::KeysApart, "keys-apart"),
        (JoinVerdict::Undecided, "undecided"),
        (JoinVerdict::Partial, "partial"),
        (JoinVerdict::Aligned, "aligned"),
    ] {
        assert_eq!(json!(verdict), id);
    }
}
