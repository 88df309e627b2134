//! `copartition plan`.

use super::{out, root, run};

#[test]
fn a_file_gets_a_recommendation() {
    let tenants = std::fs::read(root().join("tests/fixtures/workloads/tenants.csv")).unwrap();
    for (flags, action, count) in [("--stable-keys", "create-topic", 23), ("--partitions 16", "keep-count", 16)] {
        let json = out(&format!("plan --consumers 8 --json {flags}"), Some(&tenants));
        let plan = &serde_json::from_str::<serde_json::Value>(&json).unwrap()["plan"];
        assert_eq!((&plan["action"], &plan["recommended"]["count"]), (&action.into(), &count.into()));
        assert_eq!((&plan["floor"], &plan["byCount"][0]["count"]), (&0.125.into(), &8.into()));
    }
}

#[test]
fn without_keys_the_spread_is_even() {
    for input in [None, Some(&b""[..])] {
        let text = out("plan --consumers 8 --rate 9500 --capacity 1000", input);
        assert!(
            text.starts_with("Use at least 12 partitions and 12 consumers.") && text.contains("even spread"),
            "{text}"
        );
    }
}

#[test]
fn another_column_is_compared() {
    let text = out("plan --consumers 2 --key region --compare-key user", Some(b"region,user\neu,ann\neu,bob\neu,cy\n"));
    assert!(text.starts_with("No partition count balances") && text.contains("Key by user"), "{text}");
}

#[test]
fn rates_must_be_positive() {
    for flag in ["--rate 0", "--rate -5", "--capacity NaN", "capacity=0"] {
        let ended = run(&format!("plan {flag}"), None);
        assert!(ended.status == 2 && ended.said.contains("positive number"), "{flag}: {}", ended.said);
    }
}
