//! `--pattern` and `--share`.

use std::fs;

use serde_json::Value;

use crate::{Ended, command, finish, out, run};

const LOAD: &str = "load -p 12 --client java";
const QUESTIONS: [&str; 4] =
    [LOAD, "join orders:6:java payments:8:sarama", "resize orders:12:java 18", "redis --masters 5"];

fn tenants(separator: &str) -> String {
    (1..=500).map(|n| format!("tenant-{n}")).collect::<Vec<_>>().join(separator)
}

fn json(args: &str, keys: Option<&str>) -> Value {
    serde_json::from_str(&out(&format!("{args} --json"), keys.map(str::as_bytes))).unwrap()
}

/// Each key with its share of the traffic in percent, by name.
fn shares(report: &Value) -> Vec<String> {
    let rows = report["keys"]["rows"].as_array().unwrap().iter();
    let text = |row: &Value| format!("{} {:.1}", row["key"].as_str().unwrap(), row["share"].as_f64().unwrap() * 100.0);
    let mut shares: Vec<_> = rows.map(text).collect();
    shares.sort();
    shares
}

#[test]
fn a_pattern_gives_the_same_numbers_as_its_keys_in_a_file() {
    let keys = tenants("\n");
    for question in QUESTIONS {
        let (described, listed) = (format!("{question} --pattern tenant-<1..500>"), format!("{question} --keys -"));
        let [of_pattern, of_file] = [json(&described, None), json(&listed, Some(&keys))].map(|mut report| {
            // A pattern is all the keys, so its answer is not that of a sample.
            for part in ["link", "answer"] {
                report[part].take();
            }
            report
        });
        assert_eq!(of_pattern["keys"]["distinct"], 500, "{question}");
        assert!(of_pattern == of_file, "{question}");
        assert_eq!(out(&format!("{described} --csv"), None), out(&format!("{listed} --csv"), Some(keys.as_bytes())));
    }
}

#[test]
fn a_pattern_gives_the_same_snippet_as_its_keys() {
    let folder = tempfile::tempdir().unwrap();
    for panel in ["mapping", "load", "change", "redis"] {
        let snippet = |keys: &str| {
            let args = format!("figure v1:{keys} --panel {panel} --controls a=6|12 --no-script --bare --out .");
            let ended = finish(command(&args).current_dir(&folder), None);
            assert_eq!((ended.status, &*ended.said), (0, ""));
            fs::read_to_string(folder.path().join(ended.out.trim())).unwrap()
        };
        let numbers = |html: String| -> Vec<String> {
            // The result line is worded differently for a pattern.
            let lines = html.lines().filter(|line| !line.starts_with("<label") && !line.starts_with("<figcaption"));
            let parts = lines.flat_map(|line| line.split(|next: char| !next.is_ascii_digit()));
            parts.filter(|part| !part.is_empty()).map(String::from).collect()
        };
        let listed = numbers(snippet(&format!("rows={}", tenants(";"))));
        assert!(listed.len() > 50 && numbers(snippet("patterns=tenant-<1..500>")) == listed, "{panel}");
    }
}

#[test]
fn a_share_belongs_to_the_pattern_of_its_name_or_else_to_a_key() {
    let flags = "--pattern a<1..2> --pattern b<1..4> --share a<1..2>=30% --share globex=50%";
    for question in &QUESTIONS[..2] {
        let found = shares(&json(&format!("{question} {flags}"), None));
        assert_eq!(found, ["a1 15.0", "a2 15.0", "b1 5.0", "b2 5.0", "b3 5.0", "b4 5.0", "globex 50.0"]);
    }
    let text = out(&format!("{LOAD} --pattern tenant-<1..500> --share globex=40%"), None);
    assert!(text.contains("globex") && text.contains("40%"), "{text}");
    let Ended { said, status, .. } = run(&format!("{LOAD} --pattern a<1..2> --share a<1..3>=30%"), None);
    assert!(status == 0 && said.contains("“a<1..3>” counts as one key"), "{said}");
}

#[test]
fn keys_in_a_file_stay_literal_beside_patterns_and_shares() {
    let found = shares(&json(&format!("{LOAD} - --pattern p<1..2> --share acme=40%"), Some("acme\nk<1..9>\n")));
    assert_eq!(found, ["acme 40.0", "k<1..9> 20.0", "p1 20.0", "p2 20.0"]);
    // Shares alone apply to piped keys, or are all the keys.
    assert_eq!(
        shares(&json(&format!("{LOAD} --share acme=40%"), Some("acme\nglobex\n"))),
        ["acme 40.0", "globex 60.0"]
    );
    assert_eq!(shares(&json(&format!("{LOAD} --share a=40% --share b=60%"), None)), ["a 40.0", "b 60.0"]);
}

#[test]
fn the_separators_of_a_link_are_part_of_a_key() {
    let found = shares(&json(&format!("{LOAD} --pattern a;b,%41&+<1..2> --share x=y;z,%41&+é=50%"), None));
    assert_eq!(found, ["a;b,%41&+1 25.0", "a;b,%41&+2 25.0", "x=y;z,%41&+é 50.0"]);
}

#[test]
fn a_pattern_leaves_stdin_unread() {
    let ended = run(&format!("{LOAD} --pattern p<1..2> --csv"), Some(b"piped\n"));
    assert!(ended.status == 0 && !ended.out.contains("piped") && ended.said.contains("--keys -"), "{}", ended.said);
}

#[test]
fn a_malformed_pattern_or_share_is_an_error() {
    for (flags, said) in [
        ("--pattern k<9..1>", "“k<9..1>” for --pattern. Expected"),
        ("--pattern k-1", "“k-1” for --pattern. Expected"),
        ("--pattern k<1..10000001>", "ten million"),
        ("--pattern k<1..5>,40%", "--share 'PATTERN=PERCENT%'"),
        ("--pattern=", "expected a pattern"),
        ("--share globex", "expected KEY=PERCENT%"),
        ("--share =4%", "expected KEY=PERCENT%"),
        ("--share globex=0.4", "from 0% to 100%"),
        ("--share globex=101%", "from 0% to 100%"),
        ("--share globex=-1%", "from 0% to 100%"),
        ("--share a=1% --share a=2%", "“a” is given twice"),
        ("--share a=60% --share b=50%", "more than 100%"),
        ("--pattern k<1..5> --share k<1..5>=60% --share b=50%", "more than 100%"),
    ] {
        for question in QUESTIONS {
            let ended = run(&format!("{question} {flags}"), None);
            assert!(ended.status == 2 && ended.out.is_empty() && ended.said.contains(said), "{flags}: {}", ended.said);
        }
    }
    let ended = run("partitions patterns=k<1..5>", Some(b"k\n"));
    assert!(ended.status == 2 && ended.said.contains("cannot generate"), "{}", ended.said);
}

#[test]
fn what_changes_a_share_or_voids_a_family_is_said() {
    let run = |arguments: &str| {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_copartition"));
        let output = command.args(arguments.split(' ')).args(["--lang", "en"]).output().unwrap();
        [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap())
    };
    assert!(run("load -p 6 --share x=40%")[0].contains("add up to 40%"));
    assert!(!run("load -p 6 --share x=40% --pattern k<1..9>")[0].contains("add up to"));
    for format in ["--json", "--csv", "--markdown"] {
        let [_, said] = run(&format!("redis --pattern k:<1..9> --family none:{{<id>}} {format}"));
        assert!(said.contains("warning: No key matches none:{<id>}."), "{format}: {said}");
    }
}
