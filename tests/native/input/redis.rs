//! Redis text is answered or refused as Redis text, and never becomes Kafka keys.

use super::{Input, Lang, Words, classify, fields, file, open, said};

fn commands(text: &str) -> String {
    open(&fields(text)).redis.command.text
}

#[test]
fn reported_pastes_get_a_redis_answer() {
    for (name, expected) in [
        ("redis-args", "bull:mail:wait"),
        ("redis-as-kafka", "Slot"),
        ("plain-names", "CROSSSLOT"),
        ("keyless-command", "database 0"),
    ] {
        let answer = said(&open(&fields(&file(&format!("input/commands/{name}-1.txt")))), &Words::of(Lang::En));
        assert!(answer.contains(expected), "{name}: {answer}");
    }
}

#[test]
fn an_unreadable_argument_does_not_hide_the_keys() {
    for (text, expected) in [
        ("§ command: { name: 'mset', args: [ 'a', [Object], 'b', undefined ] }", "mset a _ b _"),
        ("§ command: { name: 'mset', args: [ 'a', 'x'... 90 more characters, 'b', null ] }", "mset a _ b _"),
        ("§ command: { name: 'del', args: [ <Buffer 61>, <Buffer 00 ... 9 more bytes>, 'b' ] }", "del a b"),
        ("§ command: { name: 'evalsha', args: [ 'f', 3, 'a', undefined, 'b' ] }", "evalsha f 2 a b"),
        (r#"§ "command":{"name":"mset","args":["a",{"type":"Buffer","data":[1,2]},"b",true]}"#, "mset a _ b _"),
        ("§ command: (MSET), params: [[97], [1, 2, ...], [98], Buf(ridx: 0, widx: 3)]", "MSET a _ b _"),
        (r#"Command # 1 (MSET a {"n":"(x)"} b it's) of pipeline caused error: §"#, "MSET a _ b _"),
        (r#"INFO mset a {"n":1} b x: §"#, "mset a _ b _"),
        (r#"jedis.smove("a", "b", member);"#, "smove a b _"),
    ] {
        assert_eq!(commands(&text.replace('§', "CROSSSLOT Keys in request")), expected, "{text}");
    }
}

#[test]
fn typed_commands_are_all_kept() {
    for text in [
        "MULTI\nSET a 1\nPUBLISH _ _\nFLUSHDB\nEXEC",
        "SET a:1 1\nREPLICAOF _ _",
        "GET a:1\nFT.SEARCH _ _",
        "SELECT 3",
        "FLUSHALL",
        "RENAME old new",
        "MGET https://a.example https://b.example",
    ] {
        assert_eq!(commands(text), text);
    }
}

#[test]
fn replies_are_not_keys_unless_they_list_keys() {
    for prompt in ["127.0.0.1:6379> ", "$ redis-cli -c ", "> ", "", "cache:0>", "prod-redis> "] {
        assert_eq!(commands(&format!("{prompt}SMEMBERS cart\n1) \"a\"\n2) \"b\"")), "SMEMBERS cart");
    }
    assert!(matches!(classify(b"127.0.0.1:6379> KEYS *\n1) \"a\"\n2) \"b\""), Input::Keys(rows) if rows.is_redis));
}

#[test]
fn phrases_and_requests_stay_keys() {
    for text in ["GET /a\nGET /b", "TYPE A", "Watch Dogs", "INFO\nDEBUG", "client list", "user 17", "slot-1\nredis"] {
        assert!(matches!(classify(text.as_bytes()), Input::Keys(_)), "{text}");
    }
}

#[test]
fn a_refusal_asks_for_input_of_the_same_system() {
    for (text, expected) in [
        (&*file("input/commands/bare-script-1.txt"), "redis.script"),
        ("redis.call('GET', 'a:1')", "redis.script"),
        ("local n = redis.call('incr', KEYS[1])\nreturn n", "redis.script"),
        ("SCRIPT LOAD \"return redis.call('get', 'a')\"", "redis.script"),
        ("local k = KEYS[1]\nreturn k", "redis.script"),
        ("port 7000\ncluster-enabled yes", "redis.configuration"),
        ("Why are all my keys in one slot?", "redis.other"),
        ("Why does my Kafka topic lag when we write to Redis?", "prose"),
        ("Why is the load not redistributed?", "prose"),
    ] {
        let Input::Unrecognised(found) = classify(text.as_bytes()) else { panic!("{text}") };
        assert_eq!(found.message_id(), format!("observed.unsupported.{expected}"), "{text}");
    }
}

#[test]
fn a_password_directive_is_never_a_key() {
    for text in [
        "requirepass hunter",
        "requirepass 4711",
        "masterauth\thunter",
        "REQUIREPASS   \"a,b\"",
        "# requirepass hunter",
        "port 6379\ntimeout 0\ndatabases 16\nprimaryauth 4711",
        "redis.conf:requirepass hunter",
        "sentinel auth-pass main hunter",
        "user ana on >hunter ~* +@all",
        "1) \"requirepass\"\n2) \"hunter\"",
    ] {
        let found = classify(text.as_bytes());
        assert!(matches!(found, Input::Unrecognised(found) if found.has_secret && found.is_redis), "{text}");
    }
}
