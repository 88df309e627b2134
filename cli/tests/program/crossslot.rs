//! What a CROSSSLOT error, a recording and keys with `|` show.

use std::io::Write;
use std::process::{Command, Stdio};

const ERROR: &str = "CROSSSLOT Keys in request don't hash to the same slot";

fn answer(arguments: &str, input: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_copartition"));
    command.args(arguments.split(' ')).args(["--lang", "en"]);
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    String::from_utf8(child.wait_with_output().unwrap().stdout).unwrap()
}

#[test]
fn an_error_is_answered_from_what_its_text_names() {
    for (before, expected) in [
        ("values = cache.mget(ids)\nCommandError: ", "Send one MGET per slot"),
        ("ERR cmd=[EXEC] error=", "without MULTI"),
        ("Moving slot 77 from 192.0.2.1:7000 to 192.0.2.2:7000:\nNode replied with error:\n", "MIGRATE failed"),
        ("Since today I get a \"ReplyError: ", "does not name them"),
        ("command: (EVALSHA, cached script: return f(KE...), params: [abc, 2, left, right] error: ", "left is in slot"),
    ] {
        let said = answer("-", &format!("{before}{ERROR}\n"));
        assert!(said.contains(expected), "{before}: {said}");
    }
}

#[test]
fn a_command_is_split_before_an_attribute_is_tagged() {
    let is_split_first = |command| {
        let said = answer("-", command);
        said.find("Send one command per slot").unwrap() < said.find("as the hash tag").unwrap()
    };
    assert!(is_split_first("MGET hit|Cart|status|200|at|20260211T0814 hit|Home|status|200|at|20260211T0815"));
    assert!(!is_split_first("MGET cart:17 user:17:profile"));
}

#[test]
fn a_bare_word_beside_a_tagged_key_may_belong_in_argv() {
    assert!(answer("-", "EVALSHA 0123456789abcdef0123456789abcdef01234567 2 {q}:wait 9f3c2a").contains("ARGV"));
    assert!(answer("-", "rename old_1 new_1").starts_with("CROSSSLOT"));
}

#[test]
fn a_recording_lists_its_keys_only_with_tags() {
    let recording = "1700000000.000001 [0 192.0.2.1:1] \"RENAME\" \"a:17\" \"b:17\"\n".repeat(12);
    assert_eq!(
        answer("redis --keys - --tag auto --csv", &recording),
        "key,new key,slot,master\na:17,a:{17},12304,2\nb:17,b:{17},12304,2\n"
    );
    assert!(answer("redis --keys - --json", &recording).contains("\"monitor\""));
}

#[test]
fn redis_keys_are_not_cut_at_a_bar() {
    assert!(answer("redis --keys - --csv", "a|17|x\nb|17|y\na|18|x\nb|18|y\n").contains("\na|17|x,a|17|x,9430,"));
}

#[test]
fn a_few_commands_get_no_more_than_they_show() {
    assert!(answer("-", "MULTI\nLLEN inbound\nLLEN outbound\nEXEC").contains("Send one command per slot"));
    assert!(!answer("-", "MULTI\nDECR inbound\nINCR outbound\nEXEC").contains("Send one command per slot"));
    assert!(answer("- redis.tags=on", "RPUSH urgent 1\nBLPOP urgent routine 5").contains("commands run"));
    assert!(answer("-", "RPUSH {mail}:new 1\nLMOVE {mail}:new {mail}:sent LEFT RIGHT").contains("one slot for both"));
}

#[test]
fn a_long_command_is_split_into_one_per_slot_in_the_order_of_its_keys() {
    let keys: Vec<_> = (0..2_000).map(|n| format!("k{n}")).collect();
    let slot = |key: &str| copartition::redis::slot(key.as_bytes());
    let mut parts: Vec<Vec<&str>> = Vec::new();
    for key in &keys {
        match parts.iter_mut().find(|part| slot(part[0]) == slot(key)) {
            Some(part) => part.push(key),
            None => parts.push(vec![key]),
        }
    }
    let answer = crate::out(&format!("redis MGET {}", keys.join(" ")), None);
    let commands = answer.lines().filter_map(|line| line.trim().strip_prefix("MGET "));
    assert!(parts.len() < keys.len());
    assert_eq!(commands.map(|keys| keys.split(' ').collect::<Vec<_>>()).collect::<Vec<_>>(), parts);
}
