//! Redis commands in what people paste, in the forms that tools and clients print.

use copartition::redis::{pasted::commands, typed};
use proptest::prelude::*;

/// Each command with its line, `/` between its words.
fn found(text: &str) -> Vec<String> {
    let words = |line: typed::Line| {
        let words = line.words.map_or("?".into(), |words| String::from_utf8_lossy(&words.join(&b'/')).into_owned());
        format!("{}: {words}", line.number)
    };
    commands(text.as_bytes()).into_iter().map(words).collect()
}

#[test]
fn commands_are_found_in_what_was_pasted() {
    for (text, expected) in [
        // Sessions: replies are no commands.
        (
            "$ redis-cli -c -p 7000\n127.0.0.1:7000> MGET cart:1 cart:2\n(error) CROSSSLOT Keys in request don't hash to the same slot\n127.0.0.1:7000> GET \"a b\"\n-> Redirected to slot [15495] located at 127.0.0.1:7002\n(nil)\n127.0.0.1:7002[1]> \n",
            &["2: MGET/cart:1/cart:2", "4: GET/a b"][..],
        ),
        (
            "10.0.0.5:6379> MULTI\nOK\n10.0.0.5:6379(TX)> SET a 1\nQUEUED\n10.0.0.5:6379(TX)> EXEC\n1) OK\n",
            &["1: MULTI", "3: SET/a/1", "5: EXEC"],
        ),
        ("not connected> DEL a b\n", &["1: DEL/a/b"]),
        // MONITOR and SLOWLOG
        (
            "127.0.0.1:6379> MONITOR\nOK\n1760000000.107412 [0 10.0.0.9:60866] \"SET\" \"a\\x00\" \"1\"\n1760000000.207412 [3 lua] \"mget\" \"a\" \"b\"\n",
            &["3: SET/a\0/1", "4: mget/a/b"],
        ),
        (
            "1) 1) (integer) 14\n   2) (integer) 1760000000\n   3) (integer) 15012\n   4) 1) \"mget\"\n      2) \"cart:1\"\n      3) \"cart:2\"\n      4) \"... (9 more arguments)\"\n   5) \"10.0.0.9:58217\"\n   6) \"\"\n2) 1) (integer) 13\n   2) (integer) 1760000000\n   3) (integer) 11\n   4) 1) \"PING\"\n   5) \"10.0.0.9:58217\"\n   6) \"\"\n",
            &["4: mget/cart:1/cart:2", "13: PING"],
        ),
        // Calls in a shell
        ("redis-cli -c -h r1 -p 7000 -a secret MSET a 1 b 2", &["1: MSET/a/1/b/2"]),
        ("$ docker exec -it r1 redis-cli MGET a '{b} c' | cat", &["1: MGET/a/{b} c"]),
        ("/usr/bin/valkey-cli --user ani --pass x --no-auth-warning UNLINK a b", &["1: UNLINK/a/b"]),
        ("redis-cli --eval move.lua a b , 7", &["1: EVAL/move.lua/2/a/b/7"]),
        // Calls in programs
        ("r.mget(\"a\",\"b\")", &["1: mget/a/b"]),
        ("const [a, b] = await client.mGet(['cart:1', 'cart:2']);", &["1: mget/cart:1/cart:2"]),
        ("vals, err := rdb.MGet(ctx, \"a\", \"b\").Result()", &["1: mget/a/b"]),
        ("$redis->mget(['a', 'b']);", &["1: mget/a/b"]),
        ("List<String> all = jedis.mget(\"a\", \"b\");", &["1: mget/a/b"]),
        ("redisTemplate.opsForValue().multiGet(List.of(\"a\", \"b\"));", &["1: mget/a/b"]),
        ("r.mset({\"a\": 1, \"b\": 2})", &["1: mset/a/1/b/2"]),
        ("keys = r.mget(\n    \"a\",\n    \"b\",\n)", &["1: mget/a/b"]),
        ("redis.call('RENAME', 'a', 'b')", &["1: RENAME/a/b"]),
        ("r.zunionstore(\"sum\", [\"a\", \"b\"])", &["1: zunionstore/sum/2/a/b"]),
        ("r.execute_command(\"SMOVE\", \"a\", \"b\", \"x\")", &["1: SMOVE/a/b/x"]),
        // Errors with their keys
        (
            "ReplyError: CROSSSLOT Keys in request don't hash to the same slot\n    at parseError (/app/node_modules/redis-parser/lib/parser.js:179:12) {\n  command: { name: 'mget', args: [ 'a', 'b' ] }\n}",
            &["1: mget/a/b"],
        ),
        (
            "Command # 1 (MGET a b) of pipeline caused error: CROSSSLOT Keys in request don't hash to the same slot",
            &["1: MGET/a/b"],
        ),
        ("(error) CROSSSLOT Keys in request don't hash to the same slot", &[]),
        (
            "CROSSSLOT Keys. command: (EVAL), promise: Future@1[Not completed], params: [redis.call('zrange', KEYS[1], 1, 5) for i = 1, 9, 2 do x() end, 2, a, b, Buf(ridx: 0, widx: 3)]",
            &["1: EVAL/script/2/a/b"],
        ),
        ("CROSSSLOT Keys. command: (DEL), params: [[97, 58, 49], [98], ...]", &["1: DEL/a:1/b"]),
        (
            r#"{"name":"ReplyError","message":"CROSSSLOT Keys","command":{"name":"del","args":["a","b"]}}"#,
            &["1: del/a/b"],
        ),
        ("CROSSSLOT Keys {\n command: { name: 'del', args: [ 'a', 'b',\n ... 20 more items ] } }", &["1: del/a/b"]),
        ("Command # 1 (MGET a b lon...) of pipeline caused error: CROSSSLOT Keys", &["1: MGET/a/b"]),
        ("2026/01/05 10:00:00 mget a b: CROSSSLOT Keys in request don't hash to the same slot", &["1: mget/a/b"]),
    ] {
        assert_eq!(found(text), expected, "{text}");
    }
}

#[test]
fn what_cannot_be_known_stays_as_it_was_typed() {
    for text in [
        "MGET a b\nGET c",
        "NOSUCH a b",
        "GET \"a",
        "SET redis-cli x",
        "SET a:1> b",
        // The text of a variable is nowhere.
        "r.mget(user_key, cart_key)",
        "r.mget(f\"user:{id}\", \"b\")",
        "client.mGet([`user:${id}`, 'b'])",
        "",
    ] {
        assert_eq!(commands(text.as_bytes()), typed::lines(text.as_bytes()), "{text}");
    }
}

proptest! {
    #[test]
    fn any_text_gives_commands_with_words(text in "[a-z(){}\\[\\]'\",.:>1 \n-]{0,60}|(redis-cli|name: |args: \\[|CROSSSLOT|1\\) |4\\) |\"a\"|1:1> |GET|\n| ){0,12}") {
        for line in commands(text.as_bytes()) {
            prop_assert!(line.number > 0 && line.words.is_none_or(|words| !words.is_empty()));
        }
    }
}
