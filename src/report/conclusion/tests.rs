use alloc::{format, string::String, vec::Vec};

use crate::{
    report::{Reason, report},
    say::{Voice, Words},
    scenario::{Lang, link},
};

/// The sign and the headline of a scan with 300 keys in each family, and further lines.
fn scan(families: &[&str], further: &str) -> (&'static str, String) {
    let keys: Vec<_> =
        (100..400).flat_map(|id| families.iter().map(move |name| format!("user:{id}:{name}\n"))).collect();
    let (scenario, issues) = link::read("v1:topics=1&panel=redis", Some((keys.concat() + further).as_bytes()));
    let report = report(&scenario, issues);
    let voice = Voice::new(&report, &Words::of(Lang::En));
    (report.answer.glyph(), voice.sentence().lead.plain() + &voice.sentence().rest.plain())
}

#[test]
fn a_scan_whose_groups_would_fail_has_no_blue_sign() {
    let (sign, text) = scan(&["cart", "profile"], "");
    assert!(sign == "random" && text.contains("CROSSSLOT"), "{sign} {text}");
    assert_eq!(scan(&["cart"], "").0, "on");
}

#[test]
fn up_to_forty_keys_the_groups_have_a_sign_and_keep_their_id() {
    let signed = |users: u32, fields: &str| {
        let keys: Vec<_> = (100..100 + users).map(|id| format!("user:{id}:cart\nuser:{id}:name\n")).collect();
        let (scenario, issues) =
            link::read(&format!("v1:topics=1&panel=redis&{fields}"), Some(keys.concat().as_bytes()));
        let report = report(&scenario, issues);
        (report.answer.glyph(), report.answer.id.id(), report.answer.tone.id())
    };
    assert_eq!(signed(2, ""), ("off", "placed", "off"));
    assert_eq!([1, 20].map(|users| signed(users, "redis.tags=on")), [("on", "one-slot", "on"); 2]);
    assert_eq!([signed(20, "").0, signed(21, "").0, signed(21, "redis.tags=on").0], ["off", "random", "random"]);
}

#[test]
fn a_tag_that_gathers_all_ids_has_no_blue_sign_and_keeps_the_advice() {
    let said = |command: &str, tags: &str| {
        let link = format!("v1:origin=own&topics=1&panel=redis&rows=&redis.tags={tags}&redis.command={command}");
        let (scenario, issues) = link::read(&link, None);
        let report = report(&scenario, issues);
        let voice = Voice::new(&report, &Words::of(Lang::En)).conditional();
        (report.answer.glyph(), report.answer.tone.id(), voice.sentence().lead.plain(), voice.verdict().advice)
    };
    let transfer = "MULTI%0ADECRBY wallet:111:balance 5%0AINCRBY wallet:222:balance 5%0AEXEC";
    let ((sign, tone, lead, advice), untagged) = (said(transfer, "on"), said(transfer, ""));
    assert_eq!((sign, tone, untagged.0), ("luck", "luck", "hot"));
    assert_eq!(lead, "With this tag, every wallet:<id>:balance would be in one slot.");
    assert!(advice.is_some() && advice == untagged.3, "{advice:?}");
    assert_eq!(said("RENAME cart:17 archive:x9y8", "on").0, "luck");
    assert_eq!([said("RENAME cart:17 archive:17", "on").0, said("RENAME jobs:new jobs:old", "on").0], ["on"; 2]);
}

#[test]
fn one_weight_of_two_makes_a_list_traffic() {
    assert!(scan(&["cart"], "user:99:cart").1.contains("of the keys"));
    assert!(scan(&["cart"], "user:99:cart,2").1.contains("of the traffic"));
}

#[test]
fn a_certain_failure_is_a_problem_that_leads_the_headline() {
    let join = "topics=2&a=6&b=6&join=keyed&patterns=k-<1..900>";
    let group = "topics=1&a=12&patterns=k-<1..9000>&members=6&rate=14000&capacity=2000";
    let tags = "topics=1&panel=redis&redis.keys=literal&redis.tags=on&redis.part=2&rows=cart:7;cart:{7};user:7";
    for (fields, id, reason, lead) in [
        (format!("{join}&b.null=2"), "aligned", Reason::NullKeys, "Records without a key miss"),
        (format!("{join}&a.null=40&panel=records"), "lookups-hit", Reason::NullKeys, "Records without a key miss"),
        (format!("{join}&a.null=40&panel=trace"), "aligned", Reason::NullKeys, "Records without a key miss"),
        (format!("{join}&b.null=40&panel=consumers"), "pairs-together", Reason::NullKeys, "Records without a key"),
        (
            format!("{join}&rate=9000&capacity=900&panel=consumers"),
            "pairs-together",
            Reason::OverCapacity,
            "The busiest",
        ),
        (format!("{group}&panel=consumers"), "even-members", Reason::OverCapacity, "The busiest consumer gets 1.2"),
        (format!("{group}&panel=plan"), "no-count", Reason::OverCapacity, "The group is overloaded"),
        (format!("{join}&t3=6&t3.null=2"), "aligned", Reason::NullKeys, "Records without a key miss"),
        (
            "topics=2&a=6&b=6&b.client=sarama-hash&join=keyed&members=3&panel=consumers".into(),
            "even-partitions",
            Reason::NotCoPartitioned,
            "The topics are not co-partitioned.",
        ),
        (
            format!("{join}&a.name=x&b.name=y&observed=source+group;owner+x+1,1,1,2,2,2;owner+y+2,1,1,1,2,2"),
            "aligned",
            Reason::ObservedBreak,
            "The cluster output shows that the join fails.",
        ),
        (tags.into(), "crossslot", Reason::CollidingName, "1 key would get the name of another"),
    ] {
        let report = report(&link::read(&format!("v1:origin=own&assignor=range&{fields}"), None).0, Vec::new());
        let headline = Voice::new(&report, &Words::of(Lang::En)).sentence().lead.plain();
        assert_eq!((report.answer.id.id(), report.answer.tone.id(), report.answer.reason), (id, "off", Some(reason)));
        assert!(headline.starts_with(lead), "{fields}: {headline}");
    }
    let few = report(&link::read(&format!("v1:origin=own&{join}&b.null=1"), None).0, Vec::new()).answer;
    assert_eq!((few.tone.id(), few.reason), ("luck", Some(Reason::NullKeys)));
}

#[test]
fn a_reservation_covers_every_topic_and_every_panel_with_its_subject() {
    for (fields, reason) in [
        ("topics=3&t3=6&t3.client=java&t3.null=1&join=keyed&patterns=k-<1..900>", Reason::NullKeys),
        ("topics=3&t3=6&t3.client=java&t3.null=50&patterns=k-<1..9000>&panel=load", Reason::UncheckedTopic),
        ("topics=1&a.client=java-round-robin&patterns=k-<1..900>&panel=load", Reason::SkippedPartitions),
        ("topics=2&a.salt=4&b.salt=4&join=keyed&members=3&panel=consumers", Reason::SaltedJoin),
    ] {
        let link = format!("v1:origin=own&assignor=range&a=6&b=6&{fields}");
        let answer = report(&link::read(&link, None).0, Vec::new()).answer;
        assert_eq!((answer.tone.id(), answer.reason), ("luck", Some(reason)), "{fields}");
    }
}

#[test]
fn a_key_whose_new_name_is_taken_keeps_its_own() {
    let link = "v1:topics=1&panel=redis&redis.keys=literal&redis.tags=on&redis.part=2&rows=cart:7;cart:{7};user:7";
    let report = report(&link::read(link, None).0, Vec::new());
    let table = Voice::new(&report, &Words::of(Lang::En)).table("redis-renames");
    let rows = table.iter().flat_map(|table| &table.rows);
    let names: Vec<_> = rows.map(|row| [row.cells[0].plain(), row.cells[1].plain()]).collect();
    assert!(names.contains(&["user:7".into(), "user:{7}".into()]), "{names:?}");
    assert!(!names.contains(&["cart:7".into(), "cart:{7}".into()]), "{names:?}");
}

#[test]
fn the_tone_of_a_replay_is_that_of_its_step() {
    let at = |step: &str| report(&link::read(&format!("v1:panel=records{step}"), None).0, Vec::new()).answer;
    assert_eq!((at("").tone.id(), at("").reason), ("off", None));
    let stored = at("&records.step=1");
    assert_eq!((stored.id.id(), stored.tone.id(), stored.reason), ("lookups-miss", "none", Some(Reason::Step)));
}
