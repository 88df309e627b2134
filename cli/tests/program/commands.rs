//! Lookups, topics, output formats and exit statuses.

use std::io::{BufRead, BufReader, Write};

use copartition::report::{Options, compute};
use copartition::say::{CsvForm, CsvPart, Voice, Words};
use copartition::scenario::{Lang, Panel, link};

use crate::{command, json, out, run};

#[test]
fn lookups_print_one_line_per_key() {
    assert_eq!(out("key user-42 --partitions 12:java", None), "4\n");
    assert_eq!(out("key --partitions 6:java", Some(b"BBCA\nUNVR")), "0\n3\n");
    assert_eq!(out("slot foo {foo}x session:9f8a", None), "12182\n12182\n12296\n");
    assert!(run("slot -", Some(b"foo\rbar\r")).said.starts_with("warning: "));
    let rejected = run("key 7 x --partitions 6:java --format long", None);
    assert_eq!((rejected.out.as_str(), rejected.status), ("5\n\\N\n", 2));
    assert_eq!(out("partitions --partitions 8", Some(b"BBCA\n")), "2\n");
    assert_eq!(out("partitions v1: t3=6 t3.format=long", Some(b"7\nx\n")), "3\t3\t5\n\\N\t\\N\t\\N\n");
}

#[test]
fn a_silent_stdin_gets_a_hint_and_keys_are_answered_as_they_arrive() {
    let mut child = command("slot").spawn().unwrap();
    let hint = BufReader::new(child.stderr.take().unwrap()).lines().next().unwrap().unwrap();
    assert!(hint.contains("Waiting for keys on stdin"), "{hint}");
    child.stdin.as_mut().unwrap().write_all(b"foo\n").unwrap();
    assert_eq!(BufReader::new(child.stdout.take().unwrap()).lines().next().unwrap().unwrap(), "12182");
    assert!(child.wait().unwrap().success());
}

#[test]
fn listed_ids_are_valid() {
    for (what, field) in
        [("clients", "a.client="), ("formats", "a.format="), ("assignors", "assignor="), ("presets", "")]
    {
        let list = out(&format!("list {what}"), None);
        assert!(list.lines().count() > 10);
        for (id, _) in list.lines().map(|line| line.split_once("  ").unwrap()) {
            assert_eq!(link::read(&format!("{field}{id}"), None).1, [], "{id}");
        }
    }
}

#[test]
fn a_library_name_means_its_current_default() {
    for (name, id) in
        [("librdkafka", "librdkafka-consistent-random"), ("KafkaJS", "kafkajs-2"), ("sarama", "sarama-hash")]
    {
        assert_eq!(json(&format!("--client {name}"), None)["settings"]["a"]["client"], id);
    }
}

#[test]
fn the_header_of_a_table_of_counts_may_name_a_library() {
    let table = |client: &str| format!("v1:a=6&b=6&b.client={client},b,records\n0,1,5\n1,1,7\n").into_bytes();
    assert_eq!(json("", Some(&table("sarama")))["settings"]["b"]["client"], "sarama-hash");
    let ended = run("", Some(&table("kafka-node")));
    assert!(ended.status == 2 && ended.said.contains("Choose one of: kafka-node-first, "), "{}", ended.said);
}

#[test]
fn one_topic_has_nothing_of_the_example() {
    let keys = Some(&b"user-1\nuser-2\n"[..]);
    let report = json("--partitions 3 --consumers 6", keys);
    assert!(
        report["settings"]["b"].is_null() && report["load"]["b"].is_null() && report["keys"]["rows"][0]["b"].is_null()
    );
    assert_eq!(report["consumers"]["idle"], 3);
    for panel in Panel::ALL {
        for form in ["", "--csv", "--markdown", "--lang id"] {
            let text =
                out(&format!("--partitions 3 --client java members=3 masters=3 panel={} {form}", panel.id()), keys);
            assert!(!["market", "notif", "BBCA"].iter().any(|name| text.contains(name)), "{text}");
            assert!(text.matches("\n- my-topic").count() < 2, "{text}");
        }
    }
}

#[test]
fn expect_checks_every_topic() {
    assert_eq!(run("v1: a=6 b=6 t3=6 --expect aligned", None).status, 0);
    assert_eq!(run("a=6 b=6 t3=4 join=none --expect aligned", None).status, 2);
    let ended = run("a=6 b=6 t3=4 t3.name=refunds --expect aligned", None);
    assert!(ended.status == 1 && ended.said.contains("refunds (partition count)"), "{}", ended.said);
    assert!(ended.out.contains("--topic refunds"), "{}", ended.out);
}

#[test]
fn closed_output_does_not_hide_a_failed_check() {
    for form in ["", "--csv", "--json"] {
        let mut child = command(&format!("--a 6 --b 8 --expect aligned {form}")).spawn().unwrap();
        drop((child.stdout.take(), child.stderr.take()));
        child.stdin.as_mut().unwrap().write_all(b"a\nb\n").unwrap();
        assert_eq!(child.wait().unwrap().code(), Some(1), "{form}");
    }
}

#[test]
fn json_and_csv_ask_for_a_deciding_value_and_name_any_other() {
    let keys = Some(&b"user-1\n"[..]);
    for (args, id, flags) in [
        ("--a 3 --b 3 --a-client java", "missing-value", "Add --b-client ID."),
        ("--partitions 2 --consumers 1 panel=consumers rows=x;y;z --lang en", "assumed-value", "Add --client ID."),
    ] {
        let keys = keys.filter(|_| !args.contains("rows="));
        assert_eq!(json(args, keys)["answer"]["id"], id, "{args}");
        assert!(run(&format!("{args} --json"), keys).said.contains(flags), "{args}");
        let csv = run(&format!("{args} --csv"), keys);
        assert!(csv.status == 2 && csv.out.is_empty() && csv.said.contains(flags), "{args}: {}", csv.said);
    }
    let lookup = run("--partitions 6 --csv", keys);
    assert!(lookup.status == 0 && lookup.said.contains("the Java client"), "{}", lookup.said);
    assert!(run("panel=load --json", None).said.contains("This is the built-in example."));
    assert_eq!(json("--partitions 6 --client java panel=load", None)["answer"]["id"], "no-keys");
}

#[test]
fn many_redis_keys_are_summed_by_master() {
    let text = out("panel=redis masters=3 --rows 1", Some(include_bytes!("../../../tests/fixtures/redis/scan.txt")));
    assert!(["258", "290", "2,453", "1,801"].iter().all(|keys| text.contains(keys)), "{text}");
}

#[test]
fn an_outlier_gets_its_fix_and_no_hint_is_repeated() {
    assert!(out("v1: a=6 b=6 t3=6 t3.client=sarama", None).contains("pair=a,t3"));
    let text = out("consumers 6:java 6:java 6:sarama -n 3 --joined --keys -", Some(b"x\ny\nz\n"));
    assert!(text.contains("do not always put a key") && text.contains("NewMurmur2Partitioner"), "{text}");
    let text = out("v1: b=6 a.client=java-round-robin b.client=java-round-robin panel=load", None);
    assert_eq!(text.matches("No key has a fixed partition").count(), 1, "{text}");
}

#[test]
fn streamed_csv_equals_the_whole_table() {
    // The null key falls on the boundary between two parts.
    let keys = (0..65_536).map(|n| format!("k{n},{}\n", 1 + n % 7)).collect::<String>() + ",5\n";
    for fields in ["panel=mapping", "panel=change", "panel=redis", "panel=load&a=1100"] {
        let (scenario, _) = link::read(fields, Some(keys.as_bytes()));
        let report = compute(&scenario, &[], &Options::export(1));
        let voice = Voice::new(&report, &Words::of(Lang::En).for_programs());
        let form = CsvForm { line_end: "\n", for_sheets: false };
        let whole = voice.csv(&scenario, &CsvPart::whole(voice.tables()[0]), form).unwrap();
        assert!(
            out(&format!("v1:{fields} --csv --form csv --weight 2"), Some(keys.as_bytes())).as_bytes() == whole,
            "{fields}"
        );
    }
}

#[test]
fn keys_keep_their_spaces_and_headings_appear_once() {
    assert!(out("hot-region --markdown", None).lines().next().unwrap().contains(" `jakarta` "));
    assert!(out("panel=redis", None).contains("  slot A  slot B  "));
}

#[test]
fn partitions_written_as_floats_identify_the_producer() {
    let records =
        include_str!("../../../docs/samples/order-partitions.csv").replace('\n', ".0\n").replacen(".0", "", 1);
    assert!(out("panel=producer", Some(records.as_bytes())).contains("librdkafka’s partitioner: 30 of 30"));
}

#[test]
fn a_trace_lists_the_states_of_both_keys() {
    let text = out("murmur2-steps", None);
    for part in ["murmur2 states for jakarta, compared with Jakarta", "0xc5e8c329", "0x3da9f77f"] {
        assert!(text.contains(part), "{text}");
    }
}
