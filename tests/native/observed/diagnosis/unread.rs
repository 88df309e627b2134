//! An answer covers only the part of a paste that was read.

use copartition::{
    data::{self, WarningKind},
    input::{Input, classify},
};

use super::{paste, said};

fn answer(text: &str) -> (&'static str, &'static str) {
    let answer = paste(&[text], "").answer;
    (answer.id.id(), answer.tone.id())
}

#[test]
fn an_unreadable_row_withholds_the_all_clear() {
    let rows = "t:0:100000\nt:1:100000\nt:2:101000\n";
    assert_eq!(answer(&format!("{rows}t:3:100000\n")), ("even-load", "on"));
    let cut = format!("{rows}t:3:10x000\n");
    assert_eq!(answer(&cut), ("even-load", "random"));
    assert!(said(&[&cut], "").starts_with("Only a part of the input was read"));
}

#[test]
fn an_unreadable_row_lowers_the_confidence() {
    let confidence = |last: &str| {
        paste(&[&format!("t:0:900000\nt:1:0\nt:2:0\n{last}\n")], "").observed.unwrap().findings[0].confidence
    };
    assert_eq!([confidence("t:3:0"), confidence("t:3:9x0000")], ["certain", "likely"]);
}

#[test]
fn an_error_beside_low_lag_withholds_the_all_clear() {
    let log = "topic=t partition=0 lag=1\ntopic=t partition=1 lag=2\n";
    assert_eq!(answer(&format!("{log}INFO consumer started\n")).1, "on");
    assert_eq!(answer(&format!("{log}ERROR consumer crashed\n")).1, "random");
}

#[test]
fn redis_commands_run_only_if_all_were_read() {
    for (text, tone) in [
        ("redis-cli SET a 1 && redis-cli MGET a b", "off"),
        ("redis-cli SET a 1; redis-cli GET b", "on"),
        ("redis-cli DEL $keys", "random"),
        ("redis-cli -h $HOST GET $key", "on"),
        ("redis-cli -c GET a\nclient.mget(keys)", "random"),
        ("MULTI\nSET a 1\nFOO b 2\nEXEC", "random"),
        ("MULTI\nSET a 1\nEXEC", "on"),
    ] {
        assert_eq!(answer(text).1, tone, "{text}");
    }
    assert_eq!(paste(&["redis-cli DEL $keys"], "redis.command=DEL%20a").answer.tone, "on");
}

#[test]
fn a_pipeline_of_keys_gets_advice() {
    for (text, tone, expected) in [
        ("redis-cli KEYS 'a:*' | xargs redis-cli -c DEL", "off", "CROSSSLOT and misses keys"),
        ("redis-cli DEL $(redis-cli KEYS 'a:*')", "off", "CROSSSLOT and misses keys"),
        ("$ redis-cli keys 'a:*' | xargs redis-cli del\n(error) CROSSSLOT Keys in request", "off", "misses keys"),
        ("cat keys.txt | xargs redis-cli UNLINK", "off", "unless all its keys share a slot"),
        ("redis-cli --scan | xargs -n 1 redis-cli -c DEL", "luck", "only the keys of one node"),
        ("redis-cli KEYS '{a}:*' | xargs redis-cli DEL", "luck", "only the keys of one node"),
        ("redis-cli KEYS 'a*' | while read k; do redis-cli DEL $k; done", "luck", "only the keys of one node"),
    ] {
        let said = said(&[text], "");
        assert_eq!(answer(text), ("piped-keys", tone), "{text}");
        assert!(said.contains(expected) && said.contains("xargs -n 1"), "{said}");
    }
}

#[test]
fn an_error_with_several_causes_has_no_high_confidence() {
    let confidence = |text: &str| paste(&[text], "").observed.unwrap().findings[0].confidence;
    let error = "(error) CROSSSLOT Keys in request don't hash to the same slot";
    assert_eq!(confidence(error), "certain");
    assert_eq!(confidence(&format!("127.0.0.1:7000> zpopmax z 1\n{error}")), "likely");
    assert_eq!(confidence("Error: An error was signalled by the server - Moved: 4038 192.0.2.1:7006"), "likely");
}

#[test]
fn a_log_of_records_keeps_its_keys() {
    let log = |key: &str| [0, 1, 2].map(|n| format!("Delivered {key}{n} to partition {n} offset 41{n}\n")).concat();
    let Input::Records(rows) = classify(log("key p-").as_bytes()) else { panic!("no records") };
    assert_eq!(rows.extracted.unwrap().lines().nth(2), Some("\"p-1\",1,411,"));
    for other in ["message ", "key New York"] {
        assert!(matches!(classify(log(other).as_bytes()), Input::ClusterOutput(_)), "{other}");
    }
}

#[test]
fn a_blank_key_has_two_readings_unless_the_tool_is_known() {
    let warns = |text: &str| {
        let found = data::warnings(&data::look(text.as_bytes()), &data::read(text.as_bytes()).0);
        found.iter().any(|warning| warning.kind == WarningKind::BlankKeys)
    };
    assert!(warns("\t{\"n\":1}\n\t{\"n\":2}\n"));
    assert!(!warns("null\t{\"n\":1}\na\t{\"n\":2}\n"));
    assert!(!warns("Partition:3\t\t{\"n\":1}\nPartition:3\t\t{\"n\":2}\n"));
}
