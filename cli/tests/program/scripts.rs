//! What scripts rely on. The recordings in `released` are from the CLIs of de58252 to d94d3ae6, and hold no guess: where one could be
//! made, a call names the key, the weight, the hash tag and each key family. One that relied on the example's values or on the Java
//! client has the changelog's upgrade step.

use std::fs;

use serde_json::Value;

use crate::{command, finish, out, run};

/// Exit codes, CSV and filter output, link fields and partition-count tables.
#[test]
fn recorded_calls_give_the_same_results() {
    for line in include_str!("released/calls.jsonl").lines() {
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

/// The header and the first cells of the first rows. The length of a plan and its simulated band are not held.
#[test]
fn plan_and_lag_tables_start_the_same() {
    for line in include_str!("released/csv-starts.jsonl").lines() {
        let call: Value = serde_json::from_str(line).unwrap();
        let args = call["args"].as_str().unwrap();
        let expected: Vec<Vec<String>> = serde_json::from_value(call["rows"].clone()).unwrap();
        let csv = out(args, call["stdin"].as_str().map(str::as_bytes));
        let rows = csv.lines().zip(&expected).map(|(row, cells)| row.split(',').take(cells.len()).collect());
        assert_eq!(rows.collect::<Vec<Vec<&str>>>(), expected, "{args}");
    }
}

/// Descriptions and the order of the lines are not held.
#[test]
fn listed_lines_start_with_an_id() {
    for line in include_str!("released/lists.txt").lines() {
        let (what, ids) = line.split_once(": ").unwrap();
        let listed = out(&format!("list {what}"), None);
        for id in ids.split(' ') {
            assert!(listed.lines().any(|line| line.split(' ').next() == Some(id)), "{what}: {id}");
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
    for line in include_str!("released/json-fields.txt").lines() {
        let Some((parent, fields)) = line.strip_prefix("  ").and_then(|line| line.split_once(' ')) else {
            (args, report) = (line, serde_json::from_str(&out(&format!("{line} --json"), None)).unwrap());
            continue;
        };
        // This preset's only fix was a salt that broke its join, so the fields of a fix are found without the join.
        if (args, parent) == ("hot-region", "/panelFixes/*") {
            report = serde_json::from_str(&out("hot-region join=none --json", None)).unwrap();
        }
        for (name, kind) in fields.split(' ').map(|field| field.split_once(':').unwrap()) {
            let path: Vec<_> = parent.split('/').filter(|part| !part.is_empty()).chain([name]).collect();
            assert!(has_field(&report, &path, kind), "{args}: {parent}/{name}");
        }
    }
}

/// Build scripts of articles include the file by its name. Its charts and sentences are not held.
#[test]
fn a_snippet_is_one_file_with_the_element() {
    let folder = tempfile::tempdir().unwrap();
    let ended = finish(command("figure six-against-eight --controls b=6|8 --no-script --out").arg(folder.path()), None);
    assert_eq!(ended.status, 0, "{}", ended.said);
    let names: Vec<_> = fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().file_name()).collect();
    assert_eq!(names, ["six-against-eight.html"]);
    let html = fs::read_to_string(folder.path().join(&names[0])).unwrap();
    let (element, _) = html.split_once('>').unwrap();
    for part in ["<co-partition ", " preset=\"six-against-eight\"", " controls=\"b=6|8\"", " compact", " caption"] {
        assert!(element.contains(part), "{part} in {element}");
    }
}

/// Articles import the file by its name. It is one MDX expression, with the element in a string literal.
#[test]
fn an_mdx_figure_is_one_file_with_the_element() {
    let folder = tempfile::tempdir().unwrap();
    let ended = finish(
        command("figure v1z:eJwrM7QCAAIBAOI --controls b=6|8 --mdx --name figure --out").arg(folder.path()),
        None,
    );
    assert_eq!(ended.status, 0, "{}", ended.said);
    let names: Vec<_> = fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().file_name()).collect();
    assert_eq!(names, ["figure.mdx"]);
    let mdx = fs::read_to_string(folder.path().join(&names[0])).unwrap();
    assert!(mdx.starts_with('{') && mdx.ends_with("}\n"));
    for part in ["\"<co-partition ", r#" link=\"v1:\""#, r#" controls=\"b=6|8\""#, " compact", " caption"] {
        assert!(mdx.contains(part), "{part}");
    }
}

#[test]
fn a_title_is_the_heading_of_a_captioned_figure_with_a_legend() {
    let folder = tempfile::tempdir().unwrap();
    let ended = finish(command("figure six-against-eight --title 6<8 --out").arg(folder.path()), None);
    assert_eq!(ended.status, 0, "{}", ended.said);
    let html = fs::read_to_string(folder.path().join("six-against-eight.html")).unwrap();
    let (element, _) = html.split_once('>').unwrap();
    for part in ["<co-partition ", " heading=\"6&lt;8\"", " legend", " compact", " caption"] {
        assert!(element.contains(part), "{part} in {element}");
    }
}
