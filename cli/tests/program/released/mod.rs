//! What scripts rely on, recorded from the CLI of de58252. The recordings are never edited to fit.

use serde_json::Value;

use crate::{out, run};

/// Exit codes, CSV and filter output, link fields and partition-count tables.
#[test]
fn recorded_calls_give_the_same_results() {
    for line in include_str!("calls.jsonl").lines() {
        let call: Value = serde_json::from_str(line).unwrap();
        let args = call["args"].as_str().unwrap();
        let ended = run(args, call["stdin"].as_str().map(str::as_bytes));
        assert_eq!(ended.status, call["status"], "{args}: {}", ended.said);
        if let Some(expected) = call["stdout"].as_str() {
            assert_eq!(ended.out, expected, "{args}");
        }
        if let Some(facts) = call["json"].as_object() {
            let report: Value = serde_json::from_str(&ended.out).unwrap();
            for (pointer, expected) in facts {
                assert_eq!(report.pointer(pointer), Some(expected), "{args}: {pointer}");
            }
        }
    }
}

#[test]
fn every_flag_still_exists() {
    for line in include_str!("flags.txt").lines() {
        let (args, flags) = line.split_once(": ").unwrap();
        let help = out(args, None);
        for flag in flags.split(' ') {
            assert!(help.split_whitespace().any(|word| word == flag), "{args}: {flag}");
        }
    }
}

/// Whether the value at `path` has the JSON type with this initial. `*` is any item of an array.
fn has_field(value: &Value, path: &[&str], kind: &str) -> bool {
    match (path, value) {
        (["*", rest @ ..], Value::Array(items)) => items.iter().any(|item| has_field(item, rest, kind)),
        ([name, rest @ ..], _) => has_field(&value[name], rest, kind),
        ([], Value::Null) => false,
        ([], Value::Bool(_)) => kind == "b",
        ([], Value::Number(_)) => kind == "n",
        ([], Value::String(_)) => kind == "s",
        ([], Value::Array(_)) => kind == "a",
        ([], Value::Object(_)) => kind == "o",
    }
}

/// The file lists arguments and, indented below them, the fields that first appear in that report.
#[test]
fn every_json_field_keeps_its_name_and_type() {
    let (mut args, mut report) = ("", Value::Null);
    for line in include_str!("json-fields.txt").lines() {
        let Some((parent, fields)) = line.strip_prefix("  ").and_then(|line| line.split_once(' ')) else {
            (args, report) = (line, serde_json::from_str(&out(&format!("{line} --json"), None)).unwrap());
            continue;
        };
        for (name, kind) in fields.split(' ').map(|field| field.split_once(':').unwrap()) {
            let path: Vec<_> = parent.split('/').filter(|part| !part.is_empty()).chain([name]).collect();
            assert!(has_field(&report, &path, kind), "{args}: {parent}/{name}");
        }
    }
}
