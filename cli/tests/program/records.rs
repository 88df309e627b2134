//! Records with partitions describe their own topic.

use copartition::partitioner::{JAVA, PartitionCount, Placement};
use serde_json::json;

use crate::{command, finish, json, out, root, run};

/// The first `most` records of each wanted partition of a Java topic with 12.
fn sample(is_wanted: fn(u32) -> bool, most: usize) -> Vec<u8> {
    let (mut text, mut counts) = (String::new(), [0; 12]);
    for key in (0..3_000).map(|n| format!("user-{n}")) {
        let Placement::At(partition) = JAVA.place(Some(key.as_bytes()), PartitionCount::new(12).unwrap()) else {
            panic!()
        };
        counts[partition as usize] += 1;
        if is_wanted(partition) && counts[partition as usize] <= most {
            text += &format!("Partition:{partition}\t{key}\n");
        }
    }
    text.into()
}

#[test]
fn no_panel_has_the_topics_of_the_example() {
    let records = sample(|_| true, 30);
    for panel in ["mapping", "producer", "alignment", "load", "consumers", "change", "plan", "lag", "trace"] {
        let settings = &json(&format!("panel={panel}"), Some(&records))["settings"];
        assert_eq!(
            json!([settings["topics"], settings["a"]["name"], settings["a"]["partitions"]]),
            json!([1, "my-topic", 12])
        );
    }
    let pair = out("--b 4", Some(&records));
    assert!(pair.contains("topic-a has 12 partitions, written by Java; topic-b has 4"), "{pair}");
    assert_eq!(run("--expect aligned", Some(&records)).status, 2);
}

#[test]
fn a_partial_sample_is_called_partial_and_gets_no_verdict_on_load() {
    let first_seven = sample(|partition| partition < 7, usize::MAX);
    let producer = out("panel=producer", Some(&first_seven));
    assert!(producer.contains("covers 7 of 12 partitions") && !producer.contains("grew"), "{producer}");
    for (records, reason) in
        [(first_seven, "covers 7 of 12"), (sample(|_| true, 100), "cut off at 100 records per partition")]
    {
        assert_eq!(
            json("panel=load", Some(&records))["answer"],
            json!({"id": "partial-sample", "tone": "random", "reason": null})
        );
        assert!(out("panel=load", Some(&records)).contains(reason));
    }
    assert_eq!(json("panel=load", Some(&sample(|_| true, usize::MAX)))["answer"]["id"], "even-load");
}

#[test]
fn a_count_that_few_records_leave_open_is_a_lower_bound() {
    let records = Some(&b"key,partition\na,0\nb,4\n"[..]);
    assert!(out("panel=mapping", records).contains("is at least 5"));
    assert_eq!(run("--b 5 --expect aligned", records).status, 2);
}

#[test]
fn long_keys_are_shown_as_numbers_and_keep_their_partition() {
    let records = std::fs::read(root().join("tests/fixtures/input/cases/long-keys.bin")).unwrap();
    let report = json("--partitions 8", Some(&records));
    let top = &report["keys"]["rows"][0];
    assert_eq!(json!([top["key"], top["a"], report["settings"]["a"]["format"]]), json!(["1001", 3, "long"]));
}

#[test]
fn a_sample_of_one_partition_sets_the_client_that_cluster_output_leaves_open() {
    let client = |more: &str| {
        let args = format!("--json cases/kcat-offsets.txt kcat-partition-0.txt {more}");
        let ended = finish(command(&args).current_dir(root().join("tests/fixtures/observed")), None);
        serde_json::from_str::<serde_json::Value>(&ended.out).unwrap()["settings"]["a"]["client"].clone()
    };
    assert_eq!(client(""), "librdkafka-consistent-random");
    assert_eq!(client("a.client=java"), "java");
}
