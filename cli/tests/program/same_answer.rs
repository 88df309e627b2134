//! Inputs on which two parts of the product could disagree, or give an all-clear too early.

use crate::{json, out, root, run};

fn file(name: &str) -> String {
    root().join(format!("tests/fixtures/observed/samples/{name}.txt")).display().to_string()
}

#[test]
fn the_plain_facts_are_stated() {
    for (name, args, has, lacks) in [
        ("all-clear-1", "", "is on one partition", "No problem"),
        ("dotted-topic-1", "", "840,054", "shop_orders"),
        ("oldest-offset-1", "", "The load of orders is even", "hot"),
        ("quiet-as-empty-1", "", "Partitions 2, 5 of logs are lagging", "empty"),
        ("quiet-as-empty-1", "", "were quiet", "empty"),
        ("pinned-1", "--partitions 10 --client confluent-kafka-go", "are all on partition 0", "kcat"),
        ("pinned-1", "", "Give the partition count", "kcat -b"),
        ("split-keys-1", "", "22 of 30 sampled keys", "No known partitioner"),
    ] {
        let text = out(&format!("{} {args}", file(name)), None);
        assert!(text.contains(has) && !text.contains(lacks), "{name}: {text}");
    }
}

#[test]
fn the_skew_limit_applies_to_where_the_records_are() {
    let records: String = (0..900).map(|id| format!("user-{id},0\n")).collect();
    let ended = run("--partitions 3 --client java --max-skew 2", Some(format!("key,partition\n{records}").as_bytes()));
    assert!(ended.status == 1 && ended.said.contains("3.00"), "{}", ended.said);
}

#[test]
fn masters_have_one_limit_for_keys_and_for_their_counts() {
    for (tagged, tone) in [(50, "on"), (210, "off")] {
        let keys = (0..800).map(|id| format!("user:{id}\n")).chain((0..tagged).map(|id| format!("{{eu}}:{id}\n")));
        let computed = json("panel=redis masters=3 redis.keys=literal", Some(keys.collect::<String>().as_bytes()));
        let lines =
            computed["redis"]["masters"].as_array().unwrap().iter().zip([5461, 5462, 5461]).map(|(row, slots)| {
                format!(
                    "192.0.2.1:700{0} (0000000{0}...) -> {1} keys | {slots} slots | 0 slaves.\n",
                    row["master"], row["keys"]
                )
            });
        let observed = json("", Some(lines.collect::<String>().as_bytes()));
        assert_eq!([&computed["answer"]["tone"], &observed["answer"]["tone"]], [tone; 2]);
    }
}

#[test]
fn a_sticky_assignor_promises_no_join() {
    let tone =
        |assignor| json(&format!("v1:a=3&b=3&panel=consumers&assignor={assignor}"), None)["answer"]["tone"].clone();
    assert_eq!([tone("range"), tone("cooperative-sticky")], ["on", "luck"]);
}

#[test]
fn panels_agree_on_a_join() {
    for panel in ["consumers", "plan"] {
        assert!(out(&format!("--a 12 --b 12 join=keyed panel={panel}"), None).contains("at most 12 consumers"));
    }
    for args in [
        "v1:",
        "v1:panel=consumers",
        "v1:panel=records",
        "v1:panel=plan",
        "--a 6 --b 8",
        "v1:a.client=kcat&b.client=kcat",
    ] {
        let markdown = out(&format!("{args} --markdown"), None);
        assert!(markdown.contains("Repartitioned.numberOfPartitions(8)"), "{args}: {markdown}");
    }
}
