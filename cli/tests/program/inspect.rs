//! `copartition inspect`, against servers on loopback.

mod brokers;
mod history;
mod kafka;
mod real_broker;
mod redis;
mod settings;

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part:?} in\n{text}");
    }
    assert!(
        !text.contains("cli.inspect") && !["hunter2", "Paste", "localhost:9092"].iter().any(|word| text.contains(word)),
        "{text}"
    );
}
