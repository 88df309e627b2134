//! Advice and checks for typed Redis commands.

use super::support::{case, command, mentions};

#[test]
fn bullmq_gets_its_prefix_option() {
    let queue = case("bullmq-906");
    assert_eq!(queue.ranked(), ["bullmq"]);
    mentions(&queue.first().command, &["prefix: '{bull:outlookNotificationQueue}'"]);
    let fixed = queue.with(&queue.first().set);
    assert_eq!(fixed.verdict.id, "answered");
    // Seven keys and the prefix argument.
    assert_eq!(fixed.report.redis.command.text.matches("{bull:outlookNotificationQueue}:").count(), 8);
}

#[test]
fn scripts_come_with_a_warning_and_a_prefix_argument_rules_tags_out() {
    let warning = ["build keys from its arguments"];
    mentions(&command("EVAL s 2 job:42:todo job:42:done", "").first().not, &warning);
    mentions(&command("EVAL s 2 job:42:todo job:42:done job:42:", "").verdict.advice.unwrap(), &warning);
}

#[test]
fn only_a_shared_entity_id_becomes_a_tag() {
    for (keys, tagged) in [
        ("user:1:name user:1:cart", Some("{user:1}:name {user:1}:cart")),
        ("user:7:name cart:7:name", Some("user:{7}:name cart:{7}:name")),
        ("market:BBCA notif:BBCA", Some("market:{BBCA} notif:{BBCA}")),
        ("cart:ann@example.org seen:ann@example.org", Some("cart:{ann@example.org} seen:{ann@example.org}")),
        ("stats:1:2026-01-01 stats:1:2026-01-02", Some("{stats:1}:2026-01-01 {stats:1}:2026-01-02")),
        ("user:1:name user:2:name", None),
        ("user:ann:name user:bob:name", None),
        ("app:user:ann app:user:bob", None),
        ("v2:eu-west-1:ann v2:eu-west-1:bob", None),
        ("tenant:42:user:1 tenant:42:user:2", None),
        ("views:2026-01-05 clicks:2026-01-05", None),
    ] {
        let mended = command(&format!("MGET {keys}"), "").report.redis.command.mended;
        assert_eq!(mended, tagged.map(|keys| format!("MGET {keys}")), "{keys}");
    }
}

#[test]
fn a_transaction_is_tagged_with_every_other_use_of_its_keys_and_never_split() {
    let multi = command("WATCH cart:7\nMULTI\nDEL cart:7\nSET order:7 x\nEXEC", "");
    assert_eq!(multi.ranked(), ["tags"]);
    assert_eq!(multi.first().command, "WATCH cart:{7}\nMULTI\nDEL cart:{7}\nSET order:{7} x\nEXEC");
    assert_eq!(command("MSETNX a 1 b 2", "").ranked(), [""; 0]);
}

#[test]
fn other_keys_are_split_in_the_librarys_terms() {
    let mget = |client| command("MGET user:1:name user:2:name", &format!("redis.client={client}"));
    for (client, expected) in [
        ("", "MGET user:1:name\nMGET user:2:name"),
        ("redis-py", "cluster.mget_nonatomic(['user:1:name', 'user:2:name'])"),
        ("ioredis", "await Promise.all([cluster.mget('user:1:name'), cluster.mget('user:2:name')])"),
    ] {
        assert_eq!(mget(client).ranked(), ["split"]);
        assert_eq!(mget(client).first().command, expected);
    }
    mentions(&mget("redis-rs").verdict.advice.unwrap(), &["already splits"]);
}

#[test]
fn tags_that_overload_a_master_say_so() {
    mentions(&case("panel=redis&rows=BBRI,90;b;c").first().not, &["busiest master’s share rises"]);
}

#[test]
fn checks_describe_the_typed_keys() {
    let checks = command("MGET a b", "").verdict.lights;
    let values: Vec<_> = checks.iter().map(|check| check.value.as_str()).collect();
    assert_eq!(values, ["whole key", "15495, 3300", "2 and 0", "CROSSSLOT"]);
    assert!(command("MGET {a}1 {a}2", "").verdict.lights.iter().all(|check| check.state == "on"));
}

#[test]
fn a_bare_key_gives_its_slot() {
    for text in ["session:9f8a", "CLUSTER KEYSLOT session:9f8a", "redis-cli cluster keyslot session:9f8a"] {
        assert_eq!(command(text, "").headline, "session:9f8a is in slot 12296, on master 2.");
    }
    assert_eq!(command("a\nb", "").verdict.lights, []);
    assert_eq!(command("MULTI\nEXCE", "").verdict.id, "refused");
}

#[test]
fn newer_commands_name_their_server() {
    mentions(&command("MSETEX 1 a 1", "").headline, &["Redis 7.0 does not", "Redis 8.8, Valkey 9.1"]);
    let claim = |server| command("XREADGROUP GROUP g c CLAIM 10 STREAMS a b > >", server).verdict.id;
    assert_eq!(["redis.server=redis-8.2", "redis.server=redis-8.8"].map(claim), ["refused", "crossslot"]);
}

#[test]
fn the_default_command_is_tagged_whatever_the_key_looks_like() {
    let mended = |link| case(link).report.redis.command.mended;
    assert_eq!(mended("rows=abc").as_deref(), Some("MGET market:{abc} notif:{abc}"));
    assert_eq!(mended("rows=abc&tags=on"), None);
}

#[test]
fn the_default_command_of_a_salted_composite_key_is_tagged_by_its_shared_part() {
    let salted = case("a.key=region+customer&a.salt=4&b.key=customer&columns=region+customer&rows=jakarta+7,60");
    mentions(&salted.report.redis.command.mended.unwrap(), &["market:jakarta|{7}-", "notif:{7}"]);
}

#[test]
fn a_fix_runs_when_it_is_applied() {
    for (text, expected) in [
        ("WATCH stock:17\nMULTI\nDEL basket:17\nEXEC", "WATCH stock:{17}\nMULTI\nDEL basket:{17}"),
        ("MULTI\nDEL visit:903\nSADD visits:903 visit:903\nEXEC", "SADD visits:{903} visit:{903}"),
        (
            r#"EVAL "return redis.call('incr', KEYS[1]) > tonumber(KEYS[2])" 2 quota:7 250"#,
            r#"tonumber(ARGV[1])" 1 quota:7 250"#,
        ),
        (r#"EVAL "local cap = KEYS[2] redis.call('expire', KEYS[1], cap)" 2 quota:7 250"#, "local cap = ARGV[1]"),
        (r#"EVAL "local b = KEYS[2] redis.call('copy', KEYS[1], b)" 2 a:250 b:250"#, "2 a:{250} b:{250}"),
        (r#"EVAL "redis.call('incr', KEYS[1]..':seq')" 2 crate crate:items"#, "2 {crate} {crate}:items"),
        (
            r#"EVAL "redis.call('hset', KEYS[2], KEYS[1], ARGV[1])" 2 flour pantry 5"#,
            r#"KEYS[1], ARGV[2], ARGV[1])" 1 pantry"#,
        ),
    ] {
        let broken = command(text, "redis.node=0");
        mentions(&broken.first().command, &[expected]);
        assert_eq!(broken.with(&broken.first().set).verdict.id, "answered", "{text}");
    }
}

#[test]
fn a_fix_that_would_fail_is_not_offered() {
    for text in [
        r#"EVAL "redis.call('incr', 'total')" 2 a:58 b:58"#,
        "COPY a:58 b:58 DB 2",
        "SORT a:58 BY w_* STORE b:58",
        "MGET a:58 b:58\nSELECT 2",
    ] {
        assert!(command(text, "").ranked().is_empty(), "{text}");
    }
}

#[test]
fn a_transaction_of_independent_commands_can_be_dropped() {
    assert_eq!(command("MULTI\nDEL page:12\nDEL page:57\nEXEC", "").first().command, "DEL page:12\nDEL page:57");
    for text in ["WATCH page:12\nMULTI\nDEL page:12\nDEL page:57\nEXEC", "MULTI\nINCR page:12\nDECR page:57\nEXEC"] {
        assert!(command(text, "").ranked().is_empty(), "{text}");
    }
}
