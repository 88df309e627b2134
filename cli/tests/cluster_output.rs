//! Cluster output as the CLI's input.

use std::process::{Command, Stdio};

/// The exit status and stdout.
fn run(args: &str) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_copartition"));
    command.current_dir("../tests/observed/cases").args(args.split(' ')).args(["--lang", "en"]);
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
        ("streams-exception-1.txt --expect aligned", 2),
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
fn flags_ask_what_another_group_would_do() {
    let (_, text) = run("group-lag-1.txt --consumers 10");
    assert!(text.contains("group of 10: the busiest consumer would have 12.5% of the records, with 2 idle."), "{text}");
}
