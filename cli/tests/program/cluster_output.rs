//! Cluster output as the CLI's input.

use std::process::{Command, Stdio};
use std::{env, fs};

fn run(args: &str) -> (i32, String) {
    run_in("../tests/fixtures/observed/cases", args)
}

/// The exit status and stdout.
fn run_in(folder: &str, args: &str) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_copartition"));
    command.current_dir(folder).args(args.split(' ')).args(["--lang", "en"]);
    let output = command.stdin(Stdio::null()).output().unwrap();
    (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
}

#[test]
fn checks_set_the_exit_status() {
    for (args, status) in [
        ("offsets-1.txt", 0),
        ("offsets-1.txt --max-skew 9", 0),
        ("offsets-1.txt --max-skew 8.9 --json", 1),
        ("group-lag-1.txt --max-skew 1.1", 0),
        ("cluster-keys-1.txt --max-skew 2", 1),
        ("hot-region --max-skew 2", 1),
        ("topics-describe-1.txt --max-skew 2", 2),
        ("offsets-1.txt --max-skew NaN", 2),
        ("offsets-1.txt observed.topic=other", 2),
        ("group-many-topics-1.txt --expect aligned", 1),
        ("streams-exception-1.txt --expect aligned", 1),
    ] {
        assert_eq!(run(args).0, status, "{args}");
    }
}

#[test]
fn files_add_up_in_any_order() {
    let (_, text) = run("kcat-offsets.txt ../kcat-partition-0.txt");
    assert!(
        text.starts_with("The key merchant-17 makes partition 0 of payouts hot.") && text.contains("librdkafka"),
        "{text}"
    );
    assert_eq!(run("../kcat-partition-0.txt kcat-offsets.txt").1, text);
}

#[test]
fn an_empty_key_is_not_salted() {
    let (_, text) = run("../empty-key-offsets.txt ../empty-key-sample.txt");
    assert!(text.contains("Send null instead of an empty key") && !text.contains("Salt"), "{text}");
}

#[test]
fn a_sample_of_every_partition_is_not_asked_for_again() {
    let (_, text) = run("../empty-key-offsets.txt ../all-partitions-sample.txt panel=load");
    assert!(text.contains("The key guest") && !text.contains("kcat -b"), "{text}");
}

#[test]
fn flags_ask_what_another_group_would_do() {
    let (_, text) = run("group-lag-1.txt --consumers 10");
    assert!(text.contains("group of 10: the busiest consumer would have 12.5% of the records, with 2 idle."), "{text}");
}

/// The answer without its tables.
fn prose(text: &str) -> Vec<&str> {
    text.lines().filter(|line| !line.is_empty() && !line.trim().contains("  ")).collect()
}

/// `BLESS=1` rewrites the answers, which are then read against the causes above them.
#[test]
fn recorded_incidents_get_their_reviewed_answers() {
    for name in ["kafka", "diagnosis"] {
        let folder = format!("../tests/fixtures/observed/{name}");
        let mut answers = Vec::new();
        for case in fs::read_to_string(format!("{folder}/cases.tsv")).unwrap().lines() {
            let (args, cause) = case.split_once('\t').unwrap();
            let (status, text) = run_in(&folder, args);
            answers.push(format!("$ {args}\n# {cause}\n{}\nexit {status}\n", prose(&text).join("\n")));
        }
        let path = format!("../tests/golden/incidents/{name}.txt");
        if env::var_os("BLESS").is_some() {
            fs::write(&path, answers.join("\n")).unwrap();
        }
        let reviewed = fs::read_to_string(path).unwrap();
        for answer in answers {
            assert!(reviewed.contains(&answer), "{answer}");
        }
    }
}
