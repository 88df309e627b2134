//! `--on`, which lists the keys of a partition.

use std::fmt::Write;

use crate::{out, run};

const JOIN: &str = "join orders:6:java payments:8:java --keys -";
const LOAD: &str = "load - -p 6 --client java";

fn json(args: &str, keys: Option<&[u8]>) -> serde_json::Value {
    serde_json::from_str(&out(args, keys)).unwrap()
}

/// Keys whose weights rise, so that the last is the heaviest.
fn keys(count: usize) -> Vec<u8> {
    let mut text = String::from("key,count\n");
    for n in 1..=count {
        writeln!(text, "tenant-{n},{n}").unwrap();
    }
    text.into()
}

#[test]
fn the_list_is_the_mapping_table_of_one_partition() {
    let keys = keys(3000);
    let all = out(&format!("{JOIN} --csv"), Some(&keys));
    for (on, column, partition) in [("2", 1, "2"), ("orders:0", 1, "0"), ("payments:7", 2, "7")] {
        let is_listed = |(index, line): &(usize, &str)| *index == 0 || line.split(',').nth(column) == Some(partition);
        let expected: Vec<_> = all.lines().enumerate().filter(is_listed).map(|(_, line)| line).collect();
        assert!(expected.len() > 300);
        assert_eq!(out(&format!("{JOIN} --on {on} --csv"), Some(&keys)).lines().collect::<Vec<_>>(), expected);
    }
}

#[test]
fn csv_has_every_key_and_json_counts_those_that_it_omits() {
    let (keys, args) = (keys(20_000), "load - -p 1 --client java --on 0");
    assert_eq!(out(&format!("{args} --csv"), Some(&keys)).lines().count(), 20_001);
    let list = json(&format!("{args} --json"), Some(&keys));
    assert_eq!([&list["keys"], &list["more"], &list["partition"]], [20_000, 19_000, 0]);
    assert_eq!(list["rows"][0]["key"], "tenant-20000");
    assert!(list["rows"][0]["b"].is_null());
}

#[test]
fn the_totals_are_those_of_the_load_report() {
    let keys = keys(500);
    let (report, list) =
        (json(&format!("{LOAD} --json"), Some(&keys)), json(&format!("{LOAD} --on 4 --json"), Some(&keys)));
    let row = &report["load"]["a"]["rows"][4];
    assert_eq!([&list["keys"], &list["weight"]], [&row["keys"], &row["weight"]]);
    let text = out(&format!("{LOAD} --on 4 --rows 3"), Some(&keys));
    assert!(text.starts_with("Partition 4 of ") && text.contains(&format!(" has {} keys", row["keys"])), "{text}");
    assert_eq!(text.matches("tenant-").count(), 3);
    assert!(text.ends_with(&format!("{} more\n", row["keys"].as_u64().unwrap() - 3)), "{text}");
    assert!(out(&format!("{LOAD} --on 4 --lang id"), Some(&keys)).starts_with("Partition 4 dari "));
}

#[test]
fn a_third_topic_is_listed_beside_the_first() {
    let keys = keys(200);
    let three = "join orders:6:java refunds:6:java payments:8:java --keys - --on payments:7 --csv";
    assert_eq!(out(three, Some(&keys)), out(&format!("{JOIN} --on payments:7 --csv"), Some(&keys)));
}

#[test]
fn checks_still_set_the_exit_status() {
    let ended = run(&format!("{JOIN} --on 1 --expect aligned"), Some(&keys(50)));
    assert!(ended.status == 1 && ended.out.starts_with("Partition 1 of orders"), "{}", ended.out);
}

#[test]
fn an_error_says_what_to_pass() {
    let keys = keys(50);
    for (args, expected) in [
        (format!("{JOIN} --on 6"), "orders has no partition 6. Pass --on a number from 0 to 5."),
        (format!("{JOIN} --on refunds:1"), "The topics are: orders, payments."),
        (format!("{JOIN} --on hot"), "expected a partition number"),
        ("join orders:6 payments:8 --keys - --on 1".into(), "Add orders:6:CLIENT payments:8:CLIENT."),
        ("load - -p 6 --on 1".into(), "--client ID"),
        ("join orders:6:java payments:8:java --on 1".into(), "--keys FILE"),
    ] {
        let ended = run(&args, args.contains(" - ").then_some(&keys[..]));
        assert!(ended.status == 2 && ended.out.is_empty() && ended.said.contains(expected), "{args}: {}", ended.said);
    }
}
