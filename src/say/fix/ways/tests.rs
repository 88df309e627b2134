use alloc::{format, string::String, vec::Vec};

use super::{all, goal};
use crate::{
    report::{Report, report},
    say::{Voice, Words},
    scenario::{Lang, Scenario, link},
};

const HOT_KEY: &str = "origin=own&a=12&a.name=orders&members=6&plan.keys=stable&rate=1000&capacity=300\
    &patterns=tenant-<1..500>&shares=globex,40";

fn open(fields: &str) -> (Scenario, Report) {
    let (scenario, issues) = link::read(&format!("v1:{fields}"), None);
    assert!(issues.is_empty(), "{fields}: {issues:?}");
    let report = report(&scenario, issues);
    (scenario, report)
}

fn goal_of(fields: &str) -> Option<String> {
    goal(&Voice::new(&open(fields).1, &Words::of(Lang::En)))
}

#[test]
fn a_cause_has_the_same_goal_in_every_panel() {
    for (fields, panels, expected) in [
        (
            "",
            &["mapping", "alignment", "consumers", "records", "trace", "plan"][..],
            "Give both topics the same partition count",
        ),
        ("b=6&b.client=sarama", &["mapping", "alignment", "records"], "Give both topics the same partitioner"),
        ("b.client=sarama", &["mapping", "alignment"], "Co-partition both topics"),
        (&format!("topics=1&{HOT_KEY}"), &["load", "plan", "lag"], "Spread the traffic of globex"),
        ("topics=1&rows=web,5000&plan.keys=stable", &["load", "plan"], "Use a finer key than web, or salt it"),
    ] {
        for panel in panels {
            assert_eq!(goal_of(&format!("{fields}&panel={panel}")).as_deref(), Some(expected), "{panel}");
        }
    }
    assert_eq!(goal_of("b=6"), None);
    assert_eq!(goal_of("b=6&panel=change&change=7"), None);
}

#[test]
fn a_goal_names_hot_keys_only_if_its_ways_divide_them() {
    let rows = "acme-logistics-eu-west-1-prod,9400;globex-retail-us-east-2-prod,4100;initech-payments-ap-south-1-prod,2600;a,6000";
    let goal = goal_of(&format!("origin=own&a=6&b=8&a.name=orders&join=keyed&panel=load&load.of=a&rows={rows}"));
    assert_eq!(goal.as_deref(), Some("Spread the load of orders"));
}

#[test]
fn each_way_has_its_result() {
    let report = open("").1;
    let ways = all(&Voice::new(&report, &Words::of(Lang::En)));
    let listed: Vec<_> = ways.iter().map(|way| (&*way.fix.id, &*way.result, way.is_costly)).collect();
    assert_eq!(
        listed,
        [
            ("repartition-a", "100% match · busiest partition 33%", false),
            ("new-topic-b", "100% match · busiest partition 54%", false),
            ("more-partitions-a", "100% match · busiest partition 33%", true),
        ]
    );
}

#[test]
fn the_bar_and_the_way_agree_with_the_applied_salt_at_every_position() {
    let words = Words::of(Lang::En);
    for fields in
        ["topics=1&panel=load", "topics=2&b=16&join=none&panel=load", "topics=1&panel=plan", "topics=1&panel=lag"]
    {
        let fields = format!("{HOT_KEY}&{fields}");
        let (scenario, before) = open(&fields);
        let fix = before.panel_fixes.iter().find(|fix| fix.is_salt()).expect("a salt");
        let position = all(&Voice::new(&before, &words)).iter().position(|way| way.fix.set == fix.edits).unwrap();
        for buckets in 2..=64 {
            let edits = fix.edits.iter().map(|[field, value]| match field.split_once('.') {
                Some((_, "salt")) => format!("&{field}={buckets}"),
                _ => format!("&{field}={value}"),
            });
            let (applied, mut after) = open(&(fields.clone() + &edits.collect::<String>()));
            after.add_salt_curve(&applied, &before);
            let curve = after.load.salt_curve.as_ref().expect("a curve");
            let [now, then] = [&before, &after].map(|report| report.load.topic(curve.topic).busiest_share.unwrap());
            assert!(
                (curve.busiest[0] - now).abs() < 1e-9 && (curve.busiest[buckets - 1] - then).abs() < 1e-9,
                "{fields}"
            );

            let chosen = before.with_salt_of(&scenario, &after).expect("the salt");
            let voice = Voice::new(&chosen, &words);
            let way = &all(&voice)[position];
            let share = voice.percent(after.plan.as_ref().map_or(then, |plan| plan.current.unwrap().share));
            assert!(way.fix.title.starts_with(&format!("Salt globex into {buckets} buckets")), "{way:?}");
            assert!(way.result.ends_with(&share) && way.fix.command.contains(&format!(" {buckets} ")), "{way:?}");
        }
    }
}
