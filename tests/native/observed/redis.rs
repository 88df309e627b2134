//! Redis errors, cluster state and limits. In `observed/state`, `real-*` is recorded from Redis 7.0, and the rest is modelled.

use super::{Lang, Words, fs, paste, said};

fn file(name: &str) -> String {
    fs::read_to_string(format!("tests/fixtures/observed/state/{name}.txt")).unwrap()
}

#[track_caller]
fn check(text: &str, id: &str, part: &str) {
    let report = paste("v1:", text);
    let said = said(&report, &Words::of(Lang::En));
    assert!(report.answer.id == id && said.contains(part), "{}: {said}", report.answer.id);
}

#[test]
fn each_output_gets_its_answer() {
    for (name, id, part) in [
        ("shards-after-failover", "failed-node", "10.4.0.12:6379"),
        ("restart-replica", "master-down", "CLUSTER FAILOVER FORCE"),
        ("redirect-in-multi", "moved", "3860"),
        ("nodes-hide-error", "crossslot", "tram:{4}:stops"),
        ("dbsize-by-node", "uneven-keys", "10.5.0.2:6379"),
        ("keyspace-replicas", "even-masters", "6 nodes"),
        ("real-ok", "cluster-ok", "is up"),
        ("real-down", "slots-uncovered", "5,461"),
        ("real-rebalance", "open-slots", "--cluster fix"),
        ("real-fix", "slots-repaired", "--cluster check"),
    ] {
        check(&file(name), id, part);
    }
    check(&file("real-fix").replace(">>> Case 4", "[ERR] Sorry"), "open-slots", "Slot 5");
}

#[test]
fn an_error_is_reported_beside_any_other_output() {
    for other in [file("real-ok"), file("keyspace-replicas"), file("shards-after-failover"), "t:0:120\nt:1:99".into()] {
        for (error, id, part) in [
            ("ReplyError: MOVED 3317 <redacted>", "moved", "3317"),
            ("ASK 12 ***:6379", "ask", "another node"),
            ("Too many Cluster redirections. Last error: MOVED 1 a:1", "redirect-loop", "announce"),
            ("a:1> mget a b\n(error) CROSSSLOT Keys in request don't hash to the same slot", "crossslot", "15495"),
            ("a:1> incr a\n(error) WRONGTYPE Operation against a key", "command-failed", "WRONGTYPE"),
            ("(error) NOAUTH Authentication required.", "command-failed", "NOAUTH"),
        ] {
            check(&format!("{other}\n{error}"), id, part);
            check(&format!("{error}\n{other}"), id, part);
        }
    }
    check(&(file("restart-replica") + "a:1> mget a b\n(error) CROSSSLOT Keys"), "crossslot", "has failed");
}

#[test]
fn commands_without_keys_are_evaluated() {
    check("SELECT 3\nHGETALL ferry:208", "refused", "ERR");
    check("EVAL \"return redis.call('llen', ARGV[1])\" 0 mail:joins", "undeclared-key", "KEYS");
}

#[test]
fn a_limit_is_reported_and_is_no_outage() {
    let start = |index: usize| index * 16_384 / 1001;
    let node = |n| format!("{n:040x} h{n}:1@2 master - 0 0 1 connected {}-{}\n", start(n), start(n + 1) - 1);
    let info = |n| format!("h{n}:1 ({n:08x}...) -> 50 keys | {} slots | 0 slaves.\n", start(n + 1) - start(n));
    check(&(0..1001).map(node).collect::<String>(), "layout", "first 1,000 masters");
    check(&(0..1001).map(info).collect::<String>(), "layout", "first 1,000 masters");
    check(&"INCR a:1\n".repeat(1001), "answered", "Only the first 50");
}
