//! The part that a user chooses as the hash tag of a small list: which keys it reaches, and which sign it gets.

use copartition::{
    report::{Options, Report, compute},
    say::Words,
    scenario::{Lang, link},
    snippet::Snippet,
};
use proptest::{
    prelude::*,
    sample::{select, subsequence},
};

use super::tagging::{names, text};
use crate::support::strategy::seeded;

fn link_of(keys: &[String], fields: &str) -> String {
    format!("v1:origin=own&topics=1&panel=redis&rows={}&{fields}", keys.join(";"))
}

fn evaluate(link: &str) -> Report {
    let (scenario, issues) = link::read(link, None);
    assert!(issues.is_empty(), "{issues:?}");
    compute(&scenario, &issues, &Options::listing(100))
}

/// The text of each part that the page offers, and the link after a click on it.
fn clicks(keys: &[String]) -> Vec<(String, String)> {
    let tagging = evaluate(&link_of(keys, "")).redis.tagging.unwrap();
    let parts = tagging.families.into_iter().flat_map(|row| row.parts).filter(|part| !part.is_tagged);
    parts
        .filter_map(|part| Some((part.text, link_of(keys, &format!("redis.tags=on&redis.families={}", part.value?)))))
        .collect()
}

fn click(keys: &[String], part: &str) -> String {
    clicks(keys).into_iter().find(|(text, _)| text == part).unwrap().1
}

/// The figure's markup.
fn figure(link: &str) -> String {
    Snippet::new(link, "", None, copartition::snippet::Options::default(), &Words::of(Lang::En)).unwrap().html()
}

fn colour(link: &str) -> &'static str {
    match figure(link).split_once("<figcaption data-sign=\"").unwrap().1.split('"').next().unwrap() {
        "on" => "blue",
        "off" | "hot" => "orange",
        _ => "grey",
    }
}

/// `*` is an owner, `#` a number that only it has, and `$` one that each owner has.
fn keys_of(templates: &[&str], owners: &[&str], items: usize) -> Vec<String> {
    let mut keys = Vec::new();
    for (index, owner) in owners.iter().enumerate() {
        for (item, template) in (1..=items).flat_map(|item| templates.iter().map(move |template| (item, template))) {
            let key = template.replace('*', owner).replace('#', &(500 + 10 * index + item).to_string());
            let key = key.replace('$', &item.to_string());
            keys.extend((!keys.contains(&key)).then_some(key));
        }
    }
    keys
}

const IDS: &[&str] = &["1001", "1002", "1003", "42", "77310"];
const NAMES: &[&str] = &["alice", "bob", "carol", "acme", "globex"];
const QUEUES: &[&str] = &["mail", "video", "billing", "export"];
const USER: &[&str] = &["user:*:profile", "user:*:cart"];
const LIMITS: &[&str] = &["ratelimit:*:2027-01-02", "quota:*"];

/// Keys, and their owners, which are the right tags. Every other word is a wrong one, and so is the date. An item's number can be either.
fn lists() -> impl Strategy<Value = (Vec<String>, Vec<&'static str>)> {
    let kinds: Vec<(&[&str], &[&str], usize)> = vec![
        (USER, IDS, 1),
        (USER, NAMES, 1),
        (&["user:*", "cart:*"], IDS, 2),
        (&["user:*:order:#", "user:*:cart"], IDS, 1),
        (&["*:user:#:cart", "*:user:#:profile"], NAMES, 2),
        (&["tenant:*:order:#", "tenant:*:settings"], NAMES, 2),
        (&["bull:*:$"], QUEUES, 2),
        (&["bull:*:#", "bull:*:wait"], QUEUES, 2),
        (LIMITS, NAMES, 1),
        (&["visits:*:2027-01-02", "clicks:*:2027-01-02"], IDS, 2),
    ];
    select(kinds).prop_flat_map(|(templates, owners, fewest)| {
        (subsequence(owners, fewest..=4), 1..=4_usize).prop_flat_map(move |(owners, items)| {
            (Just(keys_of(templates, &owners, items)).prop_shuffle(), Just(owners))
        })
    })
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn a_right_tag_is_never_orange_and_a_wrong_one_never_blue((keys, owners) in lists()) {
        for (part, link) in clicks(&keys) {
            let (colour, said) = (colour(&link), text(&evaluate(&link)));
            if owners.contains(&&*part) {
                prop_assert_ne!(colour, "orange", "{}: {}", link, said);
            } else if part.parse::<u32>().is_err() {
                prop_assert_ne!(colour, "blue", "{}: {}", link, said);
            }
        }
    }
}

#[test]
fn a_constant_and_a_field_are_hot_tags_whose_counts_of_groups_stay() {
    let keys = keys_of(USER, &IDS[..3], 1);
    for (part, expected) in [
        ("user", "The tag user would put 6 of 6 keys in one slot. That is right only if one command needs them all"),
        ("cart", "With the tag cart, 3 of 3 groups would be split. An MGET of user:1001:{cart} and user:1001:profile"),
    ] {
        let link = click(&keys, part);
        let report = evaluate(&link);
        let tagging = report.redis.tagging.as_ref().unwrap();
        assert_eq!((colour(&link), report.answer.id.id(), tagging.groups, tagging.split), ("orange", "hot-tag", 1, 0));
        assert!(text(&report).contains(expected), "{}", text(&report));
    }
}

#[test]
fn a_queue_is_grey_and_a_tenant_blue() {
    let queues = click(&keys_of(&["bull:*:$"], &QUEUES[..2], 2), "mail");
    let said = text(&evaluate(&queues));
    assert!(
        said.contains("bull:{mail}:1 would share a slot with bull:{mail}:2, but not with bull:{video}:1."),
        "{said}"
    );
    let tenants = click(&keys_of(&["*:user:#:cart", "*:user:#:profile"], &NAMES[3..], 2), "acme");
    assert_eq!([colour(&queues), colour(&tenants)], ["grey", "blue"]);
}

#[test]
fn a_name_reaches_its_position_and_the_same_names_but_no_other_word_or_typed_tag() {
    for others in [&[][..], &["quota:total", "ratelimit:dave:{2027-01-02}"]] {
        let keys = [keys_of(LIMITS, &NAMES[..3], 1), keys_of(others, &[""], 1)].concat();
        let in_limit = |(part, link): &(String, String)| part == "alice" && link.contains("families=ratelimit");
        let report = evaluate(&clicks(&keys).into_iter().find(in_limit).unwrap().1);
        let expected = [keys_of(LIMITS, &["{alice}", "{bob}", "{carol}"], 1), keys_of(others, &[""], 1)].concat();
        assert_eq!((names(&report), report.redis.tagging.unwrap().groups), (expected, 3));
    }
}

#[test]
fn the_fix_has_the_names_of_the_switch() {
    let command = evaluate(&link_of(&[], "redis.command=MGET%20user:42:profile%20user:42:cart")).redis.command;
    assert_eq!(command.fixes[0].command, "MGET user:{42}:profile user:{42}:cart");
    assert_eq!(command.mended.unwrap(), "MGET {user:42}:profile {user:42}:cart");
}

#[test]
fn a_readers_key_gets_no_second_prefix_and_matches_by_its_tag() {
    for tags in ["off", "on"] {
        let [complete, id] = ["market:{BBCA}", "{BBCA}"].map(|key| format!("v1:panel=redis&tags={tags}&yours={key}"));
        let slots =
            [&complete, &id].map(|link| evaluate(link).yours.map(|yours| (yours.slot_a, yours.slot_b)).unwrap());
        assert_eq!((slots[0], slots[1].0), ((Some(12355), None), slots[1].1));
        assert_eq!(colour(&id), "blue");
    }
}
