//! The same clusters with every kind of join, without their keys, and with the default assignors of other libraries.

use copartition::{
    report::report,
    say::{Voice, Words, claims::Claims},
    scenario::{Lang, Panel, Scenario, link},
};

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
        for panel in [Panel::Mapping, Panel::Alignment, Panel::Trace, Panel::Consumers, Panel::Records] {
            let Claims { is_orange, report, .. } = claims(case.scenario(panel));
            // A record without a key finds nothing in any join.
            let has_null_keys = panel == Panel::Records && report.keys.rows.iter().any(|row| row.key.is_none());
            let has_reason = breaks(&case.cluster, join) || (panel == Panel::Consumers && has_idle) || has_null_keys;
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
