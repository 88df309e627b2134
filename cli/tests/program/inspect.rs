//! `copartition inspect`, against servers on loopback.

mod brokers;
mod kafka;
mod real_broker;
mod redis;

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part:?} in\n{text}");
    }
    assert!(!text.contains("cli.inspect") && !text.contains("hunter2"), "{text}");
}
