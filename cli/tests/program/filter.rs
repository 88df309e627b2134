//! The filter against what real clients answered, and against the library for every name of a client.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::{fs, thread};

use copartition::key::encoded::hex;
use copartition::partitioner::catalog::{ALIASES, ROWS, resolve};
use copartition::partitioner::{PartitionCount, Placement, Rule};
use serde_json::Value;

/// What it writes for each line of its input.
fn filter(args: &[&str], keys: &str) -> Output {
    let mut program = Command::new(env!("CARGO_BIN_EXE_copartition"));
    program.arg("partitions").args(args).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = program.env("LANG", "C").spawn().unwrap();
    let mut input = child.stdin.take().unwrap();
    thread::scope(|scope| {
        scope.spawn(move || input.write_all(keys.as_bytes()).ok());
        child.wait_with_output().unwrap()
    })
}

fn lines(args: &[&str], keys: &str) -> String {
    let Output { stdout, stderr, status } = filter(args, keys);
    assert!(status.success(), "{args:?}: {}", String::from_utf8_lossy(&stderr));
    String::from_utf8(stdout).unwrap()
}

/// The cases of all files of clients.
fn cases() -> Vec<Value> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/vectors/clients");
    let files = fs::read_dir(folder).unwrap().map(|file| file.unwrap().path());
    let files = files.filter(|path| path.extension().is_some_and(|ending| ending == "json"));
    let read = |path| serde_json::from_str::<Value>(&fs::read_to_string(path).unwrap()).ok();
    files.filter_map(read).flat_map(|cases| cases.as_array().cloned().unwrap_or_default()).collect()
}

/// Two counts at a time, as a filter has two topics.
const COUNTS: [[u32; 2]; 4] = [[1, 3], [6, 8], [12, 100], [30, 256]];

#[test]
fn keys_go_where_real_clients_sent_them() {
    let mut by_row: BTreeMap<&str, Vec<Value>> = BTreeMap::new();
    for case in cases().into_iter().filter(|case| case["partitions"].is_object()) {
        // Which of several versions a case is of, the tests of the library say.
        let mut rows = ROWS.iter().filter(|row| case["client"] == row.client && case["partitioner"] == row.name);
        if let (Some(row), None) = (rows.next(), rows.next())
            && matches!(row.rule, Rule::Hash(..))
        {
            by_row.entry(row.id).or_default().push(case);
        }
    }
    assert!(by_row.len() > 20, "{:?}", by_row.keys());
    for (id, cases) in by_row {
        let keys: String =
            cases.iter().map(|case| format!("{}\n", case["key_hex"].as_str().unwrap_or("\\N"))).collect();
        for [a, b] in COUNTS {
            // Not every client was asked about every count.
            let is_told = |case: &Value| [a, b].iter().all(|count| case["partitions"].get(count.to_string()).is_some());
            if !cases.iter().all(is_told) {
                continue;
            }
            let clients = format!("a={a}&b={b}&a.format=hex&b.format=hex&a.client={id}&b.client={id}");
            let mut expected = String::new();
            for case in &cases {
                let at = |count: u32| {
                    case["partitions"][count.to_string()].as_u64().map_or("\\N".into(), |at| at.to_string())
                };
                writeln!(expected, "{}\t{}", at(a), at(b)).unwrap();
            }
            assert_eq!(lines(&[&clients], &keys), expected, "{clients}");
        }
    }
}

#[test]
fn every_name_of_a_client_gives_what_the_library_gives() {
    let keys: Vec<String> = cases()
        .iter()
        .filter(|case| !case["len"].is_null())
        .map(|case| case["key_hex"].as_str().unwrap().into())
        .collect();
    assert!(keys.len() > 50);
    let input = keys.join("\n") + "\n\\N\n";
    let keys: Vec<_> = keys.iter().map(|key| Some(hex(key.as_bytes()).unwrap())).chain([None]).collect();
    let [six, eight] = [6, 8].map(|count| PartitionCount::new(count).unwrap());
    for id in ROWS.iter().map(|row| row.id).chain(ALIASES.iter().map(|alias| alias.id)) {
        let client = resolve(id).unwrap();
        if !matches!(client.rule, Rule::Hash(..) | Rule::IgnoresKey(Placement::At(_))) {
            let refused = filter(&["--a-client", id], &input);
            assert!(refused.status.code() == Some(2) && refused.stdout.is_empty(), "{id}");
            continue;
        }
        let text = |placement| if let Placement::At(at) = placement { at.to_string() } else { "NULL".into() };
        let line = |key: &Option<Vec<u8>>| {
            let [a, b] = [six, eight].map(|count| text(client.place(key.as_deref(), count)));
            format!("{a}\t{b}\n")
        };
        let args = ["v1:", "--null", "NULL", "--a-client", id, "--b-client", id, "a.format=hex", "b.format=hex"];
        let input = input.replace("\\N", "NULL");
        assert_eq!(lines(&args, &input), keys.iter().map(line).collect::<String>(), "{id}");
    }
}

#[test]
fn a_line_is_a_key_to_its_last_byte() {
    assert_eq!(lines(&["v1:"], "BBCA\n\\N\n\nTLKM"), "0\t2\n\\N\t\\N\n3\t1\n5\t1\n");
    assert_eq!(lines(&["v1:"], ""), "");
    // A link may have keys of its own, and columns: here they are those that are read.
    assert_eq!(lines(&["v1:a.key=id&b.key=id&rows=x,1;y,2&panel=load"], "BBCA\n"), "0\t2\n");
    let long = "x".repeat(300_000);
    let whole = lines(&["v1:"], &format!("{long}\nBBCA\n{long}"));
    let places: Vec<_> = whole.lines().collect();
    assert!(places.len() == 3 && places[0] == places[2] && places[1] == "0\t2", "{whole}");
    assert_ne!(lines(&["v1:"], "BBCA \n"), lines(&["v1:"], "BBCA\n"));
}

#[test]
fn what_stands_behind_a_key_is_copied_where_that_is_asked_for() {
    assert_eq!(
        lines(&["v1:", "--rest"], "BBCA\tBBCA\nBBCA\n\\N\t\\N\nUNVR\ta\tb"),
        "0\t2\tBBCA\n0\t2\t\n\\N\t\\N\t\\N\n3\t3\ta\tb\n"
    );
    assert_ne!(lines(&["v1:"], "BBCA\tBBCA\n"), "0\t2\n");
}

#[test]
fn what_no_key_alone_decides_is_refused_with_its_reason() {
    for (field, reason) in [
        ("a.salt=4", "a.salt: the filter cannot apply a salt"),
        ("b.salt=4&b.salted=hot", "b.salt: the filter cannot"),
        ("workload=ticks", "workload: the filter reads its keys"),
        ("a.null=5", "a.null: the filter cannot simulate"),
        ("a.key=region", "b.key: the topics are keyed by different columns"),
        ("b.client=librdkafka-random", "With librdkafka-random, the partition cannot"),
        ("b.client=zzzz", "“zzzz” for b.client."),
    ] {
        let Output { stdout, stderr, status } = filter(&[field], "BBCA\n");
        let said = String::from_utf8(stderr).unwrap();
        assert!(said.contains(reason) && stdout.is_empty() && status.code() == Some(2), "{field}: {said}");
    }
}

#[test]
fn keys_that_a_format_cannot_take_have_no_partition_and_are_counted() {
    let Output { stdout, stderr, status } = filter(&["6:java", "8:java", "a.format=long"], "7\nBBCA\nBBRI\n");
    let (out, said) = (String::from_utf8(stdout).unwrap(), String::from_utf8(stderr).unwrap());
    assert!(status.success() && out.lines().count() == 3 && out.ends_with("\n\\N\t\\N\n\\N\t\\N\n"), "{out}");
    assert_eq!(said, "warning: a.format: Skipped 2 keys, starting with “BBCA”: not a valid number for this format.\n");
}
