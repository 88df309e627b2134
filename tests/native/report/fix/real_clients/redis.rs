//! Each kind of Redis fix on a cluster of three masters.

use std::process::Command;

use serde_json::json;

use super::script;
use crate::{
    report::fix::support::{case, command, mentions},
    support::server::Servers,
};

#[ignore = "needs redis-server and client libraries: cargo xtask test clients"]
#[test]
fn redis_fixes_run() {
    let servers = Servers::start();
    typed_commands(&servers);
    key_patterns(&servers);
    libraries(&servers);
    bullmq(&servers);
}

fn typed_commands(servers: &Servers) {
    for (text, fix, replies) in [
        ("MSET user:1:name ann user:2:name bob\nMGET user:1:name user:2:name", "split", "OK OK ann bob"),
        (
            "EXISTS user:1:name user:2:name\nTOUCH user:1:name x\nUNLINK user:1:name x\nDEL user:2:name x",
            "split",
            "1 1 1 0 1 0 1 0",
        ),
        ("SET cart:7 tea\nRENAME cart:7 order:7\nGET order:7", "tags", "OK OK tea"),
        ("WATCH cart:8 order:8\nMULTI\nINCR cart:8\nINCR order:8\nEXEC", "tags", "OK OK QUEUED QUEUED 1 1"),
        ("EVAL \"return redis.call('MSET', KEYS[1], 1, KEYS[2], 2)\" 2 cart:9 order:9", "tags", "OK"),
    ] {
        mentions(&servers.cli(&["-c"], text), &["CROSSSLOT"]);
        let printed = servers.cli(&["-c"], &command(text, "").fix(fix).command);
        let printed: Vec<_> = printed.lines().filter(|line| !line.starts_with("-> Redirected")).collect();
        assert_eq!(printed.join(" "), replies, "{text}");
    }
}

fn key_patterns(servers: &Servers) {
    servers.cli(&["-c"], "MSET market:{BBCA} 1 notif:{BBCA} 2");
    let fix = case("panel=redis").first().command.clone();
    let (before, after) = fix.split_once("localhost").unwrap();
    let line = [before, &servers.address(0).replace(':', " -p "), after].concat();
    assert_eq!(Command::new("sh").args(["-c", &line]).output().unwrap().stdout, b"1\n2\n");
}

fn libraries(servers: &Servers) {
    for (client, runner, expected) in [
        ("redis-py", "redis_call.py", json!(["it's", "bob"])),
        ("valkey-py", "redis_call.py", json!(["it's", "bob"])),
        ("ioredis", "redis-call.mjs", json!([["it's"], ["bob"]])),
        ("iovalkey", "redis-call.mjs", json!([["it's"], ["bob"]])),
    ] {
        let run = |text: String| {
            let code = command(&text, &format!("redis.client={client}")).first().command.clone();
            script(runner, &json!({ "client": client, "address": servers.address(0), "code": code }))
        };
        run(format!("MSET {client}:1 \"it's\" {client}:2 bob"));
        assert_eq!(run(format!("MGET {client}:1 {client}:2")), expected);
    }
}

fn bullmq(servers: &Servers) {
    let run = |code: &str| script("bullmq.mjs", &json!({ "address": servers.address(0), "code": code }));
    mentions(run("new Queue('outlookNotificationQueue', { connection })").as_str().unwrap(), &["CROSSSLOT"]);
    assert_eq!(run(&case("bullmq-906").first().command), json!(["first", "second"]));
}
