//! The reading `redis.keys=auto`: ids get two prefixes, Redis keys stay as typed, and one switch tags both.

use copartition::{
    redis::slot,
    report::{Options, RedisRow, Report, attempt, report},
    say::{CsvForm, CsvPart, Voice, Words},
    scenario::{Lang, Scenario, link},
};
use proptest::{prelude::*, sample::subsequence};
use serde_json::Value;

use super::tagging::{tagging, text};
use crate::support::strategy::config;

fn scenario(keys: &[impl AsRef<str>], fields: &str) -> Scenario {
    let lines = keys.iter().map(AsRef::as_ref).collect::<Vec<_>>().join("\n");
    let link = format!("v1:origin=own&topics=1&panel=redis&redis.keys=auto&{fields}");
    let (scenario, issues) = link::read(&link, Some(lines.as_bytes()));
    assert!(issues.is_empty(), "{issues:?}");
    scenario
}

fn auto(keys: &[impl AsRef<str>], fields: &str) -> Report {
    report(&scenario(keys, fields), Vec::new())
}

fn names_of(row: &RedisRow) -> Vec<String> {
    row.keys.iter().map(|key| [&*key.before, &key.hashed, &key.after].concat()).collect()
}

fn names(report: &Report) -> String {
    report.redis.rows.iter().flat_map(names_of).collect::<Vec<_>>().join(" ")
}

fn is_id(report: &Report, key: &str) -> bool {
    report.redis.rows.iter().find(|row| row.key == key).unwrap().keys.len() == 2
}

fn numbered(template: &str, count: u32) -> Vec<String> {
    (1000..1000 + count).map(|number| template.replace('#', &number.to_string())).collect()
}

#[test]
fn a_key_is_an_id_unless_it_has_a_colon_a_slash_or_a_brace() {
    let ids = [
        "alice",
        "Smith, John",
        "東京",
        "merchant-kopi-kenangan-prod",
        "user_1001_cart",
        "a|b",
        "ann@example.com",
        "12de992a-aab4-4cd3-bed5-d205d68734d5",
        "08:45",
        "2027-01-02T08:45:00.5+07:00",
        "2027/01/02 8:45",
    ];
    let redis_keys = ["user:42", "a/b", "{alice}", "a}b", "42:17", "1001:2002", "12:30:stats"];
    for key in ids.iter().chain(&redis_keys) {
        assert_eq!(is_id(&auto(&[format!("\"{key}\"")], ""), key), ids.contains(key), "{key}");
    }
}

#[test]
fn one_switch_tags_both_kinds() {
    for (keys, tagged) in [
        ("alice a:17 b:17 session:abc", "user:{alice} cart:{alice} a:{17} b:{17} session:abc"),
        ("user_1001_cart user_1001_profile ann", "user_{1001}_cart user_{1001}_profile user:{ann} cart:{ann}"),
        ("shop-north shop-south", "user:{shop-north} cart:{shop-north} user:{shop-south} cart:{shop-south}"),
        ("alice orders:alice:7 orders:alice2", "user:{alice} cart:{alice} orders:{alice}:7 orders:alice2"),
        ("1001 user:1001:cart", "user:{1001} cart:{1001} user:{1001}:cart"),
        ("alice log:{eu}:alice", "user:{alice} cart:{alice} log:{eu}:alice"),
    ] {
        let keys: Vec<_> = keys.split(' ').collect();
        assert_eq!(names(&auto(&keys, "redis.tags=on")), tagged);
        assert_eq!(names(&auto(&keys, "tags=on")), tagged);
    }
}

#[test]
fn a_key_with_a_listed_id_joins_its_group() {
    for other in ["orders:alice", "orders:{alice}", "orders/alice/7"] {
        let report = auto(&["alice", other], "redis.tags=on");
        let group = &tagging(&report).rows[0];
        assert_eq!((group.keys, group.slot, tagging(&report).groups), (3, Some(749), 1), "{other}");
        assert_eq!(group.members.iter().map(|member| member.id).collect::<Vec<_>>(), [0, 0, 1]);
    }
}

#[test]
fn a_key_of_a_large_family_stays_in_it_beside_its_id() {
    let report = auto(&["1002"], "patterns=order:<1000..1099>&redis.tags=on&redis.families={order}:<id>");
    assert!(names(&report).contains("{order}:1001 {order}:1002 {order}:1003"), "{}", names(&report));
}

#[test]
fn a_pattern_does_not_change_the_reading_of_a_key() {
    let report = auto(&["cust-1", "cust-2"], "patterns=order-<1..100>");
    assert!(is_id(&report, "cust-1") && is_id(&report, "cust-2"));
}

#[test]
fn a_name_that_arises_twice_is_one_key() {
    let report = auto(&["user:alice", "alice"], "redis.tags=on");
    assert_eq!(report.redis.masters.iter().map(|master| (master.keys, master.weight)).next(), Some((2, 2.0)));
    assert_eq!((tagging(&report).renamed, tagging(&report).collisions), (2, 0));
}

#[test]
fn a_prefix_changes_only_the_ids() {
    assert_eq!(names(&auto(&["ann", "user:42"], "redis.a=sess:<key>")), "sess:ann cart:ann user:42");
    let example = link::read("v1:rows=BBCA;user:42&tags=on&redis.keys=auto&panel=redis", None).0;
    assert_eq!(names(&report(&example, Vec::new())), "market:{BBCA} notif:{BBCA} user:42");
    assert_eq!(link::write(&example).0, "v1:rows=BBCA;user:42&redis.keys=auto&redis.tags=on&panel=redis");
}

#[test]
fn a_chosen_part_leaves_the_ids_their_tag() {
    for choice in ["redis.part=1", "redis.families={a}:<id>"] {
        let report = auto(&["ann", "a:17", "b:17"], &format!("redis.tags=on&{choice}"));
        assert!(names(&report).starts_with("user:{ann} cart:{ann} {a}:17"), "{choice}");
    }
}

#[test]
fn a_long_list_has_the_reading_of_most_of_its_keys() {
    let with = |template: &str, other: &str| [numbered(template, 50), vec![other.into()]].concat();
    assert!(is_id(&auto(&with("order-#", "a/b"), ""), "a/b"));
    assert!(!is_id(&auto(&with("order:#", "queues"), ""), "queues"));
    let grouped = [numbered("user_#_cart", 30), numbered("user_#_profile", 30), vec!["queues".into()]].concat();
    assert!(!is_id(&auto(&grouped, ""), "queues"));
}

#[test]
fn keys_that_are_typed_beside_a_long_list_keep_their_own_reading() {
    let keys = [numbered("order-#", 50), vec!["user:42".into()]].concat();
    let typed = scenario(&keys, "redis.typed=user:42");
    let shared = link::read(&link::write(&typed).0, None).0;
    for scenario in [typed, shared] {
        let report = report(&scenario, Vec::new());
        assert_eq!([is_id(&report, "order-1000"), is_id(&report, "user:42")], [true, false]);
    }
    assert!(!link::write(&scenario(&["user:42"], "redis.typed=user:42")).0.contains("redis.typed"));
}

#[test]
fn each_pattern_has_one_reading() {
    let report = auto(&["user:42"], "patterns=order-<1..100>;stock:<501..550>");
    assert_eq!(["user:42", "order-7", "stock:507"].map(|key| is_id(&report, key)), [false, true, false]);
}

#[test]
fn the_keys_of_a_command_are_as_typed() {
    assert_eq!(names(&auto(&[""; 0], "redis.command=BLPOP%20urgent%20routine%205")), "urgent routine");
}

#[test]
fn a_command_about_other_keys_is_no_what_if() {
    let report = auto(&["ann", "bob"], "redis.tags=on&redis.command=MGET%20a:1%20b:1");
    assert_eq!((report.answer.id.id(), report.redis.tagging.unwrap().renamed), ("crossslot", 0));
}

#[test]
fn a_command_that_needs_another_tag_overrides_an_id() {
    let report = auto(&["ann", "bob"], "redis.tags=on&redis.command=RENAME%20user:ann%20user:bob");
    assert_eq!(report.answer.id.id(), "answered");
    assert_eq!(report.redis.rows[0].keys[0].slot, report.redis.rows[1].keys[0].slot);
}

#[test]
fn the_headline_counts_the_pairs_or_groups() {
    for (keys, fields, answer, expected) in [
        ("ann bob", "", "crossslot", "0 of 2 pairs share a slot. MGET user:ann cart:ann would fail with CROSSSLOT."),
        (
            "ann bob",
            "tags=on",
            "one-slot",
            "With tags, 2 of 2 pairs share a slot. MGET user:{ann} cart:{ann} would run.",
        ),
        ("foo", "", "crossslot", "would fail with CROSSSLOT. Without a prefix, foo is in slot 12182."),
        ("ann a:17 b:17", "tags=on", "one-slot", "With tags, 2 of 2 groups share a slot."),
        ("a:17 b:17", "tags=on", "one-slot", "With tags, 1 of 1 group shares a slot."),
        ("acme,70 b c d", "", "crossslot", "0 of 4 pairs share a slot."),
        ("acme,70 b c d", "tags=on", "hot-tag", "With tags, 4 of 4 pairs share a slot. Uneven load: master"),
        ("acme,70 b c d", "tags=on&pin=b", "hot-tag", "With tags, 4 of 4 pairs share a slot. Uneven load: master"),
        ("a:17,70 b:17,70 a:18 b:18", "tags=on", "hot-tag", "With tags, 2 of 2 groups share a slot. Uneven load:"),
    ] {
        let report = auto(&keys.split(' ').collect::<Vec<_>>(), fields);
        assert!(text(&report).contains(expected), "{}", text(&report));
        assert_eq!(report.answer.id.id(), answer, "{keys} {fields}");
    }
}

#[test]
fn the_pairs_of_many_ids_are_certain_and_computed_in_slices() {
    let scenario = scenario(&numbered("order-#", 5_000), "redis.tags=on");
    let slices = (1..100_000).find(|_| attempt(&scenario, &[], &Options::COMPLETE, 2_000).is_some()).unwrap();
    let report = report(&scenario, Vec::new());
    assert!(slices > 5);
    assert_eq!(
        (report.redis.keys_in_one_slot, report.redis.together_plain, report.redis.input_keys),
        (5_000, 0, 5_000)
    );
    assert_json_eq!((report.answer.id.id(), report.answer.tone), ("one-slot", "on"));
}

#[test]
fn ids_have_no_tags_beside_a_command_with_other_keys() {
    for (command, expected) in [("ship:1:eta ship:1:route", "user:ann"), ("user:ann cart:ann", "user:{ann}")] {
        for ids in [&["ann"][..], &["ann", "bob"]] {
            let fields = format!("redis.tags=on&redis.command=MGET {command}");
            assert_eq!(names_of(&auto(ids, &fields).redis.rows[0])[0], expected);
            let trace = auto(ids, &format!("{fields}&panel=trace&trace.view=slot")).trace.unwrap().slot.unwrap();
            assert_eq!(trace.traced.key, expected);
        }
    }
}

#[test]
fn other_panels_have_the_pairs_for_programs_and_trace_follows_an_id() {
    let mapping = auto(&["ann", "bob"], "tags=on&panel=mapping");
    assert_eq!(
        (mapping.redis.keys_in_one_slot, names(&mapping)),
        (2, "user:{ann} cart:{ann} user:{bob} cart:{bob}".into())
    );
    assert!(mapping.redis.tagging.is_none());
    let trace = auto(&["ann", "bob"], "tags=on&panel=trace&trace.view=slot").trace.unwrap().slot.unwrap();
    assert_eq!([trace.traced.key, trace.compared.unwrap().key], ["user:{ann}", "cart:{ann}"]);
}

#[test]
fn the_readers_key_takes_the_place_of_the_first_groups_tag_or_joins_a_group() {
    for (keys, fields, yours, expected) in [
        ("cart:lyon stock:lyon", "", "paris", ["cart:paris", "stock:paris"]),
        ("cart:lyon stock:lyon", "redis.tags=on", "paris", ["cart:{paris}", "stock:{paris}"]),
        ("cart:{lyon} stock:{lyon}", "", "paris", ["cart:{paris}", "stock:{paris}"]),
        ("cart:{lyon} stock:{lyon}", "redis.tags=off", "paris", ["cart:paris", "stock:paris"]),
        ("cart:lyon stock:lyon", "", "wishlist:lyon", ["wishlist:lyon", "cart:lyon"]),
        ("cart:lyon stock:lyon", "redis.tags=on", "wishlist:lyon", ["wishlist:{lyon}", "cart:{lyon}"]),
        ("ann bob", "redis.tags=on", "paris", ["user:{paris}", "cart:{paris}"]),
    ] {
        let readings = if keys.contains(':') { &["auto", "literal"][..] } else { &["auto"] };
        for reading in readings {
            let fields = format!("redis.keys={reading}&{fields}&yours={yours}");
            let yours = auto(&keys.split(' ').collect::<Vec<_>>(), &fields).yours.unwrap();
            let expected = expected.map(|name| Some(slot(name.as_bytes()).get()));
            assert_eq!([yours.slot_a, yours.slot_b], expected, "{keys} {fields}");
        }
    }
}

#[test]
fn typed_lists_group_no_worse_than_as_typed() {
    let sets: Vec<Value> = serde_json::from_str(include_str!("../../fixtures/redis/few-keys.json")).unwrap();
    for set in sets {
        let keys: Vec<_> = set["keys"].as_array().unwrap().iter().map(|key| format!("{key}")).collect();
        let lists = |name: &str| serde_json::from_value::<Vec<Vec<usize>>>(set[name].clone()).unwrap();
        let is_right = |reading: &str| {
            let report = auto(&keys, &format!("redis.keys={reading}&redis.tags=on"));
            let in_one_slot = |rows: &Vec<usize>| {
                let slots: Vec<_> =
                    rows.iter().flat_map(|row| &report.redis.rows[*row].keys).map(|key| key.slot).collect();
                slots.iter().all(|slot| *slot == slots[0])
            };
            lists("together").iter().all(in_one_slot) && !lists("apart").iter().any(in_one_slot)
        };
        assert!(is_right("auto") || !is_right("literal"), "{}", set["name"]);
    }
}

const TEMPLATES: [&str; 11] = [
    "#",
    "order-#",
    "user_#_cart",
    "user_#_profile",
    "merchant-#-prod",
    "user:#",
    "user:#:cart",
    "user:#:profile",
    "orders/#",
    "log:{#}",
    "#@example.com",
];
const VALUES: [&str; 8] = ["alice", "budi", "kopi-kenangan", "7", "42", "1001", "2048", "a9f3c2e1"];

/// Distinct keys in any order, each with the value that it is about.
fn mixed_keys() -> impl Strategy<Value = Vec<(String, &'static str)>> {
    let all = TEMPLATES.iter().flat_map(|template| VALUES.map(|value| (template.replace('#', value), value)));
    subsequence(all.collect::<Vec<_>>(), 1..50).prop_shuffle()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, ..config() })]

    #[test]
    fn a_new_key_changes_only_keys_that_it_groups_with_and_the_switch_moves_every_id(keys in mixed_keys()) {
        let mut before: Vec<Vec<String>> = Vec::new();
        for (count, (added, value)) in (1..).zip(&keys) {
            let typed: Vec<_> = keys[..count].iter().map(|(key, _)| key.as_str()).collect();
            let fields = format!("redis.typed={}", typed.join("%0A"));
            let [plain, tagged] = ["", "&redis.tags=on"].map(|tags| auto(&typed, &[&fields, tags].concat()).redis.rows);
            for ((old, row), (key, own_value)) in before.iter().zip(&plain).zip(&keys) {
                prop_assert!(*old == names_of(row) || own_value == value, "{added} changed {key}");
            }
            for (plain, tagged) in plain.iter().zip(&tagged).filter(|(row, _)| row.keys.len() == 2) {
                prop_assert!(tagged.together && plain.keys[0].slot != tagged.keys[0].slot, "{}", plain.key);
            }
            before = plain.iter().map(names_of).collect();
        }
    }
}

#[test]
fn the_keys_of_an_id_divide_its_weight() {
    for fields in ["", "redis.tags=on", "redis.more=log:<key>", "redis.keys=patterns"] {
        let report = auto(&["leaderboard,50", "user:1:cart,43", "user:leaderboard,7"], fields);
        let total: f64 = report.redis.masters.iter().map(|master| master.weight).sum();
        assert!((total - 100.0).abs() < 1e-9, "{fields}: {total}");
    }
}

#[test]
fn a_short_number_with_few_values_among_many_keys_is_no_id() {
    let name = |at: u8| String::from_utf8(vec![b'g' + at % 20, b'x', b'g' + at / 20]).unwrap();
    let keys: Vec<_> = (0..25)
        .map(|at| format!("acct-{}-{}", ["eu-west-1", "us-east-2", "ap-south-1"][at as usize % 3], name(at)))
        .collect();
    assert_json_eq!(serde_json::to_value(tagging(&auto(&keys, ""))).unwrap()["ids"]["count"], 25);
}

#[test]
fn the_csv_has_each_redis_key_beside_its_slot() {
    let scenario = scenario(&["user:42:cart", "user:42:a\\b", "al\\ice", "user:al\\ice"], "redis.tags=on");
    let (report, words) = (report(&scenario, Vec::new()), Words::of(Lang::En).for_programs());
    let voice = Voice::new(&report, &words);
    let form = CsvForm { line_end: "\n", for_sheets: false };
    let csv = voice.csv(&scenario, &CsvPart::whole(voice.tables()[0]), form).unwrap();
    let rows: Vec<Vec<_>> =
        str::from_utf8(&csv).unwrap().lines().skip(1).map(|line| line.split(',').collect()).collect();
    let names: Vec<_> = rows.iter().map(|row| row[1]).collect();
    assert_eq!(names, ["user:{42}:cart", "user:{42}:a\\b", "user:{al\\ice}", "cart:{al\\ice}"]);
    for row in rows {
        assert_eq!((row[0], row[2]), (&*row[1].replace(['{', '}'], ""), &*slot(row[1].as_bytes()).get().to_string()));
    }
}
