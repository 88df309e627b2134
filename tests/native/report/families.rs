//! The hash tags that are suggested for key families, and the user's corrections.

use std::collections::{BTreeMap, BTreeSet};

use copartition::{
    redis::{hashed_range, slot},
    report::{Options, Report, compute, redis::FamilyRow},
    say::{Voice, Words},
    scenario::{Lang, link},
};
use proptest::{collection::vec, prelude::*, sample::select};

use super::tagging::{tagging, text};
use crate::support::strategy::config;

fn evaluate(keys: &[String], fields: &str) -> Report {
    let rows = keys.iter().map(|key| key.replace('+', "%2B")).collect::<Vec<_>>().join(";");
    let (scenario, issues) =
        link::read(&format!("v1:origin=own&topics=1&panel=redis&rows={rows}&redis.tags=on&{fields}"), None);
    assert!(issues.is_empty(), "{issues:?}");
    compute(&scenario, &issues, &Options::listing(keys.len()))
}

fn new_names(report: &Report) -> BTreeMap<String, String> {
    let rows = report.redis.rows.iter().map(|row| (row, &row.keys[0]));
    rows.map(|(row, key)| (row.key.clone(), [&*key.before, &key.hashed, &key.after].concat())).collect()
}

/// Each template once for each value, which replaces `*`. Square brackets mark the expected tag.
fn expand<T: ToString>(templates: &str, values: impl IntoIterator<Item = T>) -> Vec<String> {
    let keys = |value: T| templates.split(' ').map(move |template| template.replace('*', &value.to_string()));
    values.into_iter().flat_map(keys).collect()
}

#[track_caller]
fn assert_tags(marked: &[Vec<String>], fields: &str) -> Report {
    let marked = marked.concat();
    let keys: Vec<_> = marked.iter().map(|key| key.replace(['[', ']'], "")).collect();
    let report = evaluate(&keys, fields);
    let names = new_names(&report);
    for (key, marked) in keys.iter().zip(&marked) {
        assert_eq!(names[key], marked.replace('[', "{").replace(']', "}"));
    }
    report
}

fn users() -> Vec<String> {
    expand("user:[*]:cart user:[*]:profile", 1..=60)
}

fn rows(report: &Report) -> &[FamilyRow] {
    &tagging(report).families
}

const NAMES: [&str; 5] = ["mail", "video", "reports", "hooks", "billing"];

#[test]
fn ids_in_common_formats_are_tagged_whole() {
    let formats: [fn(u32) -> String; 9] = [
        |n| format!("cust-{n}"),
        |n| format!("abcdefab-12cd-4ef0-8abc-{n:012x}"),
        |n| format!("198.51.100.{n}"),
        |n| format!("2001:db8::{n:x}"),
        |n| format!("00:1b:44:11:3a:{n:02x}"),
        |n| format!("first.last+{n}@example.org"),
        |n| format!("ORD-2026-{n:04}"),
        |n| format!("{}-Xk_q9ZpLm4TrYw{n}_", ["ab", "Q7"][n as usize % 2]),
        |n| format!("+62811000{n}"),
    ];
    for format in formats {
        assert_tags(&[expand("cart:[*] seen:[*]:count", (1..40).map(format))], "");
    }
    assert_tags(&[expand("account.[*].limits lock:account_[*] accounts/[*]/plan account_[*]_usage", 7001..7020)], "");
}

#[test]
fn a_time_is_never_the_tag() {
    let formats: [fn(u32) -> String; 9] = [
        |n| format!("2026-11-{n:02}"),
        |n| format!("{n:02}-11-2026"),
        |n| format!("2026/11/{n:02}"),
        |n| format!("2026-11-01T{:02}:{:02}:00Z", n % 24, 2 * n),
        |n| format!("2026-W{n:02}"),
        |n| format!("{:02}:{:02}", n % 24, 2 * n),
        |n| format!("202611{n:02}"),
        |n| (1_790_000_000 + 60 * n).to_string(),
        |n| (29_833_000 + n).to_string(),
    ];
    for format in formats {
        let times = || (1..=28).map(format);
        assert_tags(&[expand("stat:failed:* stat:done:*", times())], "");
        assert_tags(&[expand("hits:*:[701] hits:*:[702] hits:*:[703] hits:*:[704]", times())], "");
        assert_tags(&[expand("views:[home]:* views:[docs]:* views:[blog]:* views:[shop]:*", times())], "");
    }
    assert_tags(&[expand("hits:*:[701] hits:*:[702] hits:*:[703]", 497_203..497_230)], "");
    assert_tags(&[expand("kwh:2026-11-01:[*] kwh:2026-11-02:[*]", 1..=40)], "");
    // Only some of these ids look like years.
    assert_tags(&[expand("user:[*]:cart user:[*]:name", 2000..2050)], "");
}

#[test]
fn a_queue_is_tagged_by_its_name_and_not_by_job_numbers() {
    let queue = "q:[*]:wait q:[*]:active q:[*]:meta q:[*]:id q:[*]:1 q:[*]:2 q:[*]:3 q:[*]:2:lock q:[*]:3:logs";
    for count in [1, 2, 5] {
        let report = assert_tags(&[users(), expand(queue, &NAMES[..count])], "");
        assert_json_eq!((rows(&report)[1].state, report.answer.tone), ("guess", "random"));
    }
    // A queue with a digit, and one with a single key.
    assert_tags(&[users(), expand(queue, NAMES), expand(queue, ["s3"]), expand("q:[*]:meta", ["rare"])], "");
}

#[test]
fn tags_constants_and_unshared_ids_are_left_alone() {
    let report = assert_tags(
        &[
            users(),
            expand("q:{*}:wait q:{*}:meta q:{*}:1 q:{*}:2", &NAMES[..4]),
            expand("product:*", 1..=40),
            expand(":1:page.*", (1..20).map(|n| format!("{:x}", n * 0x0123_4567_89ab_u64))),
            expand("config:*", ["flags"]),
        ],
        "",
    );
    let listed: Vec<_> = rows(&report).iter().map(|row| (&*row.template, row.keys, row.state)).collect();
    assert_eq!(
        listed,
        [
            ("user:{<id>}:cart", 120, "tagged"),
            ("product:<id>", 40, "alone"),
            (":<id>:page.<id>", 19, "alone"),
            ("q:{<name>}:<id>", 16, "alone"),
            ("config:flags", 1, "alone")
        ]
    );
    assert_json_eq!((report.answer.tone, &*tagging(&report).part), ("random", "id"));
}

#[test]
fn numbers_that_overlap_by_chance_are_not_linked() {
    assert_tags(&[expand("users::*", (1..400).step_by(2)), expand("orders::*", (1..400).step_by(3))], "");
    assert_tags(&[expand("users::[*]", (1..400).step_by(2)), expand("carts::[*]", (1..400).step_by(6))], "");
}

#[test]
fn untagged_keys_join_the_tags_that_related_keys_have() {
    assert_tags(&[expand("{user:*}:cart [user:*]:name user:*", 501..520)], "");
    // A tag would give the second key the name of the first.
    assert_tags(&[expand("cart:{*} cart:*", 501..520)], "");
}

#[test]
fn the_part_with_keys_of_its_own_is_tagged() {
    assert_tags(&[users(), expand("order:[*] order:[*]:line:1 order:[*]:line:2", 7001..7030)], "");
    let messages = |chat| expand(&format!("msg:[{chat}]:*"), 1..=30);
    assert_tags(&(801..806).map(messages).collect::<Vec<_>>(), "");
}

fn tenants(template: &str) -> Vec<String> {
    let org = |user: u32| if user < 5040 { 101 } else { 102 + user % 5 };
    let keys = |user| expand(&template.replace('#', &org(user).to_string()), [user]);
    (5001..5060).flat_map(keys).collect()
}

#[test]
fn each_rival_part_has_the_load_that_choosing_it_gives() {
    let suggested = assert_tags(&[tenants("org:#:user:[*]:cart org:#:user:[*]:prefs")], "");
    assert!(text(&suggested).starts_with("Tags would keep 59 groups together. By user or by org?"));
    assert_eq!(suggested.answer.tone, "random");
    let choices = &rows(&suggested)[0].choices;
    assert_eq!(choices[1].value, "org:{<id>}:user:<id>:cart");
    for (choice, keys) in
        choices.iter().zip(["org:#:user:[*]:cart org:#:user:[*]:prefs", "org:[#]:user:*:cart org:[#]:user:*:prefs"])
    {
        let chosen = assert_tags(&[tenants(keys)], &format!("redis.families={}", choice.value));
        let busiest = chosen.redis.masters.iter().filter_map(|master| master.share).reduce(f64::max);
        assert_eq!(choice.busiest_master, busiest);
        assert!(chosen.link.contains(&format!("redis.families={}", choice.value)));
    }
}

#[test]
fn keys_that_end_in_a_space_get_the_same_question_and_a_warning() {
    let padded = |template| tenants(template).iter().map(|key| format!("{key}%20")).collect::<Vec<_>>();
    let keys = padded("org:#:user:*:cart org:#:user:*:prefs");
    let suggested = evaluate(&keys, "");
    assert!(text(&suggested).starts_with("Tags would keep 59 groups together. By user or by org?"));
    let caveat = Voice::new(&suggested, &Words::of(Lang::En)).assumptions().plain();
    assert!(caveat.contains("118 keys start or end with a space"), "{caveat}");
    let by_org = &rows(&suggested)[0].choices[1].value;
    assert_eq!(by_org, "org:{<id>}:user:<id>:cart<space>");
    let chosen = evaluate(&keys, &format!("redis.families={by_org}"));
    assert!(new_names(&chosen).values().all(|name| name.starts_with("org:{")));
}

#[test]
fn a_tag_for_over_a_third_of_the_keys_waits_for_the_user() {
    let queues = |name: &str| {
        let keys =
            ["wait", "active", "meta", "id"].map(String::from).into_iter().chain((1..=20).map(|n| n.to_string()));
        expand(&["mail", "video"].map(|queue| format!("q:{}:*", name.replace('#', queue))).join(" "), keys)
    };
    let asked = assert_tags(&[queues("#")], "");
    assert!(text(&asked).starts_with("Do commands use all keys of mail together?"), "{}", text(&asked));
    assert_tags(&[queues("[#]")], &format!("redis.families={}", rows(&asked)[0].choices[0].value));
}

#[test]
fn a_click_untags_a_row_and_another_tags_it_again() {
    let click = |report: &Report| format!("redis.families={}", rows(report)[0].parts[1].value.as_ref().unwrap());
    let untagged = assert_tags(&[expand("user:*:cart user:*:profile", 1..=60)], &click(&assert_tags(&[users()], "")));
    assert_tags(&[users()], &click(&untagged));
}

#[test]
fn a_choice_survives_new_keys_and_one_without_effect_is_named() {
    let choice = "redis.families=shop:{eu}:cart:<id>;gone:<id>";
    let report = assert_tags(&[expand("shop:[eu]:cart:* shop:[eu]:user:*", 11..14)], choice);
    assert!(text(&report).contains("No key matches gone:<id>."));
    assert_tags(&[expand("shop:[*]:cart:11 shop:[*]:cart:12 shop:[*]:user:11", ["eu", "us"])], choice);
}

#[test]
fn an_existing_tag_changes_only_on_request_and_with_a_warning() {
    let keys = expand("{shop}:user:*:cart {shop}:user:*:seen", 301..320);
    let kept = assert_tags(std::slice::from_ref(&keys), "");
    let changed = evaluate(&keys, &format!("redis.families={}", rows(&kept)[0].choices[0].value));
    assert_eq!(new_names(&changed)["{shop}:user:301:seen"], "shop:user:{301}:seen");
    assert!(text(&changed).contains("38 keys would lose the tags that they have."));
}

#[test]
fn a_command_with_an_unlisted_name_is_renamed_like_its_family() {
    let keys = expand("user:*:cart user:*:name", NAMES);
    assert_eq!(evaluate(&keys, "redis.command=MGET%20user:zed:cart%20user:zed:name").answer.id, "answered");
}

#[test]
fn a_key_whose_suggested_name_is_taken_keeps_its_name() {
    let keys = "0.26 0.bd 0.dd 0.reports 1.1 1.da 2.reports 2.video {1}.1 {26}.1 {bd}.1 {da}.1 {reports}.1 {video}.1";
    let report = evaluate(&keys.split(' ').map(String::from).collect::<Vec<_>>(), "");
    assert_eq!(["1.1", "1.da"].map(|key| new_names(&report)[key].clone()), ["1.1", "{1}.da"]);
    assert_eq!((tagging(&report).collisions, tagging(&report).split), (1, 1));
    assert!(text(&report).contains("1.1 would overwrite {1}.1."));
}

/// A few random templates, each filled with some of the same few values, so that families overlap in many ways.
fn key_lists() -> impl Strategy<Value = Vec<String>> {
    let part = select(
        &["user", "cart", "q", "wait", "*", "*", "*", "{*}", "{user:*}", "a_*", "#", "1", "2026-11-01", "}", ""][..],
    );
    let template =
        (vec(part, 1..5), select(&[":", ":", ".", "-"][..])).prop_map(|(parts, separator)| parts.join(separator));
    let value =
        prop_oneof![(1..30_u32).prop_map(|n| n.to_string()), select(&NAMES[..]).prop_map(String::from), "[a-e]{2}"];
    (vec((template, any::<u64>()), 1..8), vec(value, 1..50)).prop_map(|(templates, values)| {
        let keys = templates.iter().flat_map(|(template, mask)| {
            let values = values.iter().enumerate().filter(move |(index, _)| index % 2 == 0 || mask >> index & 1 == 1);
            values.map(move |(index, value)| template.replace('*', value).replace('#', &(index % 3).to_string()))
        });
        keys.chain(["config".into()]).filter(|key| !key.is_empty()).collect::<BTreeSet<_>>().into_iter().collect()
    })
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn suggested_names_are_safe_in_any_order((keys, shuffled) in key_lists().prop_flat_map(|keys| (Just(keys.clone()), Just(keys).prop_shuffle()))) {
        let report = evaluate(&keys, "");
        let names = new_names(&report);
        prop_assert_eq!(&names, &new_names(&evaluate(&shuffled, "")));
        prop_assert_eq!(names.values().collect::<BTreeSet<_>>().len(), keys.len());
        let slot_of = |key: &String| slot(names[key].as_bytes()).get();
        let mut slots_by_old_tag = BTreeMap::new();
        for key in &keys {
            prop_assert_eq!(names[key].replace(['{', '}'], ""), key.replace(['{', '}'], ""));
            let first = *slots_by_old_tag.entry(&key[hashed_range(key.as_bytes())]).or_insert_with(|| slot_of(key));
            prop_assert_eq!(first, slot_of(key), "{}", key);
        }
        // Only a key whose new name is taken may stay apart from its group.
        let collisions = tagging(&report).collisions;
        prop_assert!(tagging(&report).split <= collisions);
        for group in tagging(&report).rows.iter().chain(rows(&report).iter().filter_map(|row| row.group.as_ref())) {
            prop_assert!(group.slot.is_some() || collisions > 0);
            for member in &group.members {
                prop_assert_eq!(group.slot.unwrap_or(member.slot), slot_of(&keys[member.id as usize]));
            }
        }
    }
}
