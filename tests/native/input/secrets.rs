//! A secret that is planted in unrecognised text, configuration or Redis's logs reaches no link, report or export.
//! `cli/tests/program/input.rs` and `tests/browser/input.spec.mjs` do the same for unused columns.

use copartition::{
    input::{Input, classify},
    say::{Voice, Words},
    scenario::{Lang, Panel},
};
use proptest::prelude::*;

use super::open;

/// `§` is the secret.
const TEXTS: [&str; 21] = [
    "DB_PASSWORD=§",
    "AUTH default §",
    "machine git.example\nlogin ana\npassword §",
    "(def token \"§\")",
    "KAFKA_BROKERS=b:9092\nKAFKA_USERNAME=ana\nKAFKA_PASSWORD=§",
    "export API_TOKEN=\"§\"\nexport REGION=eu",
    "A=1\nSESSION_SALT=§\nLOG_LEVEL=debug",
    "postgres://ana:§@db.example/shop",
    "[default]\naws_access_key_id = AKIA\naws_secret_access_key = §",
    "database:\n  host: db\n  password: §",
    "{\"user\":\"ana\",\"password\":\"§\"}",
    "{\n  \"auth\": {\n    \"value\": \"§\"\n  }\n}",
    "const client = connect({\n  pass: '§',\n});",
    "Our password is § and it does not work.",
    "curl -H 'Authorization: Bearer §' https://api.example",
    "bootstrap.servers=§:9092\nsasl.password=§\npartitioner.class=com.§.P\nkey.serializer=§\npartition.assignment.strategy=§",
    "spring:\n  kafka:\n    properties:\n      sasl.jaas.config: PlainLoginModule required password=\"§\";",
    "conf = {'bootstrap.servers': 'b', 'sasl.password': '§', 'partitioner': '§'}\nSerializingProducer(conf)",
    "1339518083.107412 [0 127.0.0.1:60866] \"HSET\" \"user:1\" \"token\" \"§\"\n1339518083.107413 [0 127.0.0.1:60866] \"SET\" \"a\" \"{\\\"t\\\":\\\"§\\\"}\"",
    "1339518083.107412 [0 127.0.0.1:60866] \"AUTH\" \"§\"",
    "1) 1) (integer) 14\n   2) (integer) 1309448221\n   3) (integer) 15\n   4) 1) \"SET\"\n      2) \"a\"\n      3) \"§\"",
];

/// What is typed into the command box, or pasted anywhere.
const COMMANDS: [&str; 16] = [
    "requirepass a:§",
    "AUTH §",
    "auth ana 1§",
    "HELLO 3 AUTH ana §",
    "redis-cli -a § GET a",
    "redis-cli -u redis://ana:§@host:6379 MGET a b",
    "CONFIG SET requirepass §",
    "ACL SETUSER ana on >§",
    "MIGRATE host 6379 a 0 5000 AUTH §",
    "SET a §",
    "MSET a § b \"x §\"",
    "MULTI\nHSET user:1 token §\nRPUSH log §\nEXEC",
    "EVAL \"return redis.call('set', KEYS[1], ARGV[1])\" 1 user:1 §",
    "127.0.0.1:7000> AUTH §\nOK\n127.0.0.1:7000> GET user:1\n\"§\"",
    "ReplyError: CROSSSLOT Keys in request don't hash to the same slot\n  command: { name: 'mset', args: [ 'a', '§', 'b', '§' ] }",
    "REDIS_PASSWORD=§",
];

#[test]
fn no_keystroke_in_the_command_box_puts_a_secret_into_the_report() {
    for command in COMMANDS.map(|command| command.replace('§', "Zq7x")) {
        for end in 1..=command.len() {
            let typed: Vec<_> = command[..end].bytes().map(|byte| format!("%{byte:02X}")).collect();
            let report = open(&format!("origin=own&panel=redis&redis.command={}&redis.redact=", typed.concat()));
            assert!(!serde_json::to_string(&report).unwrap().contains("Zq"), "{}", &command[..end]);
        }
    }
}

#[test]
fn a_link_that_holds_values_opens_whole() {
    let report = open("panel=redis&redis.command=SET%20a%20hello");
    assert_eq!(report.redis.command.text, "SET a hello");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(12))]
    #[test]
    fn a_planted_secret_is_in_no_link_or_export(secret in "Zq[A-Za-z0-9]{8,30}", fence in prop::sample::select(&["", "```\n"][..]), end in prop::sample::select(&["\n", "\r\n"][..])) {
        let words = Words::of(Lang::En);
        for text in TEXTS.iter().chain(&COMMANDS) {
            let text = format!("{fence}{}\n{fence}", text.replace('§', &secret)).replace('\n', end);
            let fields = match classify(text.as_bytes()) {
                Input::Unrecognised(_) => continue,
                Input::ClusterOutput(fields) | Input::Configuration(fields) | Input::RedisCommand(fields) => fields,
                other => return Err(TestCaseError::fail(format!("{other:?} for {text}"))),
            };
            for panel in [Panel::Producer, Panel::Consumers, Panel::Redis] {
                let report = open(&format!("{fields}&panel={}", panel.id()));
                let voice = Voice::new(&report, &words);
                let exports = [fields.clone(), serde_json::to_string(&report).unwrap(), voice.markdown(&report.link, voice.first_table(50).as_ref())];
                prop_assert!(exports.iter().all(|export| !export.contains(&secret)), "{}", text);
            }
        }
    }
}
