//! The same clusters with every kind of join, without their keys, and with the default assignors of other libraries.

use copartition::{
    report::report,
    say::{Voice, Words, claims::Claims},
    scenario::{Lang, Panel, Scenario, link},
};

use super::is_overloaded;
use super::{
    ROUNDING, Tally, check_answer,
    generate::Case,
    simulator::{Cluster, busiest},
};

const SEEDS: std::ops::Range<u64> = 0..60;

fn pairs() -> impl Iterator<Item = Case> {
    (0..).map(Case::new).filter(|case| case.cluster.get("topics") == "2").take(SEEDS.count())
}

fn claims(scenario: Scenario) -> Claims {
    Claims::about(scenario, &Words::of(Lang::En)).unwrap()
}

#[test]
fn a_link_without_its_keys_has_no_false_blue_sign() {
    let mut tally = Tally::default();
    for case in SEEDS.map(|seed| Case::new(seed).with(&[("topics", "1"), ("join", "none")])) {
        for panel in [Panel::Consumers, Panel::Plan, Panel::Lag] {
            tally.context = format!("{}: {}", panel.id(), case.link());
            check_answer(&mut tally, &case.cluster, panel, &claims(case.without_keys(panel)));
        }
    }
    assert!(tally.refuted.is_empty() && tally.seen_false.len() == 2, "{:#?}", tally.refuted);
}

#[test]
fn a_blue_sign_holds_for_the_default_assignor_of_the_producers_library() {
    let libraries = [
        ("java", "range"),
        ("aiokafka", "roundrobin"),
        ("kafkajs", "kafkajs"),
        ("franz-go", "franz-go-cooperative-sticky"),
    ];
    let mut tally = Tally::default();
    for (case, (client, assignor)) in pairs().zip(libraries.into_iter().cycle()) {
        let mut case = case.with(&[("join", "keyed"), ("a.client", client), ("b.client", client)]);
        let real = case.with(&[("assignor", assignor)]).cluster;
        case.cluster.settings.remove("assignor");
        for panel in [Panel::Mapping, Panel::Consumers, Panel::Records] {
            tally.context = format!("{}: {}", panel.id(), case.link());
            check_answer(&mut tally, &real, panel, &claims(case.scenario(panel)));
        }
    }
    assert!(tally.refuted.is_empty() && !tally.confirmed.is_empty(), "{:#?}", tally.refuted);
}

/// Whether the topics fail the one condition that this join has.
fn breaks(cluster: &Cluster, join: &str) -> bool {
    let differs = |field: &str| cluster.get(&format!("a.{field}")) != cluster.get(&format!("b.{field}"));
    match join {
        "global" => ["key", "format", "salt", "salted"].into_iter().any(differs),
        _ => !["java", "kafkajs", "librdkafka-murmur2"].contains(&cluster.get("b.client")),
    }
}

#[test]
fn no_tab_is_orange_for_a_condition_that_the_join_does_not_need() {
    let mut orange = 0;
    for (case, join) in pairs().zip(["global", "foreign-key"].into_iter().cycle()) {
        let case = case.with(&[("join", join)]);
        let has_idle = case.cluster.consume(case.cluster.topics(), |_| true).1.contains(&0);
        let has_group_problem = has_idle || is_overloaded(&case.cluster);
        for panel in [Panel::Mapping, Panel::Alignment, Panel::Trace, Panel::Consumers, Panel::Records] {
            let Claims { is_orange, report, .. } = claims(case.scenario(panel));
            // A record without a key finds nothing in any join.
            let has_null_keys = panel == Panel::Records && report.keys.rows.iter().any(|row| row.key.is_none());
            let has_reason =
                breaks(&case.cluster, join) || (panel == Panel::Consumers && has_group_problem) || has_null_keys;
            assert!(!is_orange || has_reason, "{}: {}", panel.id(), case.link());
            orange += usize::from(is_orange);
        }
    }
    assert!(orange > 0);
}

#[test]
fn no_option_adds_partitions_that_it_does_not_need() {
    let mut options = 0;
    for (seed, members) in SEEDS.zip(["5", "7", "8"].into_iter().cycle()) {
        let case = Case::new(seed).with(&[("topics", "1"), ("a", "12"), ("members", members), ("plan.keys", "stable")]);
        let case = case.with(&[("rate", "4000"), ("a.format", "text"), ("a.salt", "0"), ("a.client", "java")]);
        for offer in claims(case.scenario(Panel::Lag)).fixes {
            let mut edits = offer.fix.edits.clone();
            if offer.fix.value("a.key").is_none() {
                continue;
            }
            options += 1;
            edits.retain(|[field, _]| field != "a");
            let rate = 4_000.0 * busiest(&case.cluster.with(&edits).consume(&["a"], |_| true).0);
            let keeps_up = rate < f64::from(case.cluster.number("capacity")) * (1.0 - ROUNDING);
            assert!(offer.fix.value("a") == Some("12") || !keeps_up, "{:?}: {}", offer.fix.edits, case.link());
        }
    }
    assert!(options > 10);
}

#[test]
fn no_headline_keeps_a_placeholder() {
    let languages = [Lang::En, Lang::Id].map(Words::of);
    let described = ["patterns=k-<1..500>", "patterns=k-<1..500>&rows=hot&shares=hot,40"];
    // Redis has braces of its own.
    for panel in Panel::ALL.iter().copied().filter(|panel| *panel != Panel::Redis) {
        for case in (0..8).map(Case::new) {
            let with = |keys| link::read(&format!("{}&{keys}&panel={}", case.link(), panel.id()), None).0;
            for scenario in described.map(with).into_iter().chain([case.scenario(panel)]) {
                let report = report(&scenario, Vec::new());
                for text in languages.iter().map(|words| Voice::new(&report, words).sentence().plain()) {
                    assert!(!text.contains('{'), "{text}: {}", report.link);
                }
            }
        }
    }
}

#[test]
fn consumers_are_not_blue_while_the_busiest_exceeds_its_capacity() {
    let (mut overloaded, mut blue) = (0, 0);
    for (seed, members) in (0..4 * SEEDS.end).zip([1, 2, 3].into_iter().cycle()) {
        let case = Case::new(seed).with(&[("join", "none"), ("change", ""), ("members", &members.to_string())]);
        // The range assignor has no history, so a consumer that has left changes nothing else.
        let case = case.with(&[("assignor", if seed % 2 == 0 { "range" } else { "roundrobin" })]);
        let after_step = case.with(&[("members", &(members + 1).to_string()), ("steps", "leave:0")]);
        let cluster = &case.cluster;
        let mut loads = vec![0.0; members];
        for (owner, load) in cluster.owners(cluster.topics())[0].iter().zip(cluster.loads("a", |_| true)) {
            loads[*owner] += load;
        }
        let rate = busiest(&loads) * f64::from(cluster.number("rate"));
        let is_overloaded = rate > f64::from(cluster.number("capacity")) * (1.0 + ROUNDING);
        for shown in [&case, &after_step] {
            let is_blue = claims(shown.scenario(Panel::Consumers)).is_blue;
            assert!(!(is_blue && is_overloaded), "{}", shown.link());
            (overloaded, blue) = (overloaded + usize::from(is_overloaded), blue + usize::from(is_blue));
        }
    }
    assert!(overloaded > 0 && blue > 0);
}

#[test]
fn the_tabs_agree_on_the_lookups_of_a_foreign_key_join() {
    const SUCCESS: [&str; 3] = ["keys have matching partitions.", "finds its value", " 0% of all traffic misses"];
    let (words, mut results) = (Words::of(Lang::En), [0, 0]);
    for case in pairs() {
        let case = case.with(&[("join", "foreign-key")]);
        let (mut succeeds, mut misses) = (false, false);
        for panel in [Panel::Mapping, Panel::Alignment, Panel::Trace, Panel::Consumers, Panel::Records] {
            let Claims { report, is_blue, .. } = claims(case.scenario(panel));
            let voice = Voice::new(&report, &words).conditional();
            let (lead, all) = (voice.sentence().lead.plain(), voice.markdown("", None));
            let has_rate = all.contains("of all traffic misses");
            succeeds |= (is_blue && panel != Panel::Consumers)
                || (lead.starts_with("All ") && lead.ends_with(SUCCESS[0]))
                || SUCCESS[1..].iter().any(|phrase| all.contains(phrase));
            misses |= all.contains("lookups go to the wrong partition") || (has_rate && !all.contains(SUCCESS[2]));
        }
        assert!(!(succeeds && misses), "{}", case.link());
        assert!(!misses || breaks(&case.cluster, "foreign-key"), "{}", case.link());
        results[usize::from(misses)] += 1;
    }
    assert!(!results.contains(&0));
}

/// The number after a phrase.
fn number_after(text: &str, phrase: &str) -> Option<u32> {
    text.split_once(phrase)?.1.split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
}

#[test]
fn a_count_that_alone_explains_the_records_exceeds_their_partitions() {
    let (words, mut named) = (Words::of(Lang::En), 0);
    // The counts that the records were written with, and the number of keys of each.
    let histories: [&[(u32, u32)]; 6] =
        [&[(16, 100)], &[(16, 40)], &[(8, 60)], &[(8, 60), (10, 4)], &[(5, 80), (10, 3)], &[(6, 60), (10, 60)]];
    for (seed, history) in (0..4).flat_map(|seed| histories.map(|history| (seed, history))) {
        let mut records = Vec::new();
        for (count, keys) in history {
            for key in (0..*keys).map(|index| format!("k{seed}-{count}-{index}")) {
                let (scenario, _) = link::read(&format!("v1:topics=1&a={count}&rows={key}"), None);
                // The topic has ten partitions, and refuses the others.
                records.extend(report(&scenario, Vec::new()).keys.rows[0].a.filter(|at| *at < 10).map(|at| (key, at)));
            }
        }
        let seen: Vec<_> = records.iter().map(|(key, partition)| format!("{key}+{partition}")).collect();
        let link = format!("v1:origin=own&topics=1&a=10&panel=producer&a.seen={}", seen.join(";"));
        let Claims { report, .. } = claims(link::read(&link, None).0);
        let text = Voice::new(&report, &words).conditional().markdown("", None);
        let highest = records.iter().map(|(_, partition)| *partition).max().unwrap();
        for phrase in ["The records of my-topic fit a partition count of ", "The records suggest my-topic has "] {
            let Some(count) = number_after(&text, phrase) else { continue };
            assert!(count > highest, "{count} for partition {highest}: {history:?}");
            named += 1;
        }
        // In a mix, each producer has records of its own below its count.
        for producer in report.evidence.a.iter().flat_map(|found| &found.candidates).filter(|one| one.certain) {
            let below = records.iter().filter(|(_, partition)| *partition < producer.partitions).count();
            assert!(producer.explained as usize <= below, "{producer:?}: {history:?}");
        }
    }
    assert!(named > 0);
}
