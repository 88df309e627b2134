//! A further true fact about a lagging group never takes a lagging partition out of the answer.

use std::{collections::BTreeSet, fmt::Write};

use copartition::{
    say::{Voice, Words},
    scenario::Lang,
};
use proptest::{prelude::*, test_runner::RngSeed};

use super::paste;

const PARTITIONS: usize = 6;
const TOPICS: [&str; 2] = ["orders", "views"];
/// The records that each partition gets in a minute.
const TRAFFIC: u64 = 60_000;

/// The description of a group after some minutes. `processed` has each slow partition's records per minute.
fn snapshot(minutes: u64, consumers: usize, slow: &[[Option<u64>; PARTITIONS]; 2], is_dated: bool) -> String {
    let mut text = if is_dated { format!("Tue Mar 3 10:0{minutes}:00 UTC 2026\n") } else { String::new() };
    text += "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n";
    for (topic, partitions) in TOPICS.iter().zip(slow) {
        for (partition, processed) in partitions.iter().enumerate() {
            let end = 90_000_000 + minutes * TRAFFIC;
            let lag = processed.map_or(40, |processed| 5_000_000 + minutes * (TRAFFIC - processed));
            writeln!(text, "g {topic} {partition} {} {end} {lag} c{} /h c", end - lag, partition % consumers).unwrap();
        }
    }
    text
}

/// The partitions that the headlines of lag problems name.
fn named(texts: &[&str]) -> BTreeSet<(&'static str, usize)> {
    let report = paste(texts, "panel=consumers");
    let voice = Voice::new(&report, &Words::of(Lang::En));
    let said = format!("{} {:?}", voice.sentence().plain(), voice.notes());
    let mut all = BTreeSet::new();
    for topic in TOPICS {
        let mut add =
            |list: &str| all.extend(list.split(',').filter_map(|one| Some((topic, one.trim().parse().ok()?))));
        for (at, found) in said.match_indices(&format!(" of {topic} ")) {
            add(said[..at].rsplit(char::is_alphabetic).next().unwrap());
            let rest = said[at + found.len()..].split('.').next().unwrap();
            add(rest.split_once("on partitions").unwrap_or_default().1);
        }
    }
    all
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_order_of_facts_loses_a_lagging_partition(
        slow in any::<[[u8; PARTITIONS]; 2]>(),
        consumers in 1..=PARTITIONS,
        is_dated: bool,
        order in Just(vec![0, 1, 2, 3]).prop_shuffle(),
    ) {
        // A quarter of the partitions is stuck or slow.
        let slow = slow.map(|topic| topic.map(|draw| (draw < 64).then_some(u64::from(draw % 3) * TRAFFIC / 4)));
        let description = "Topic: orders\tPartitionCount: 6\tReplicationFactor: 1\tConfigs:\n";
        let config = "bootstrap.servers=b:9092\npartitioner=murmur2_random\n";
        let [first, second] = [0, 2].map(|minutes| snapshot(minutes, consumers, &slow, is_dated));
        let facts = [&first, &second, description, config];
        let facts: Vec<_> = order.into_iter().map(|index: usize| facts[index]).collect();
        let mut before = BTreeSet::new();
        for count in 1..=facts.len() {
            let now = named(&facts[..count]);
            // Whichever snapshot comes first shows a lone lagging partition of a topic.
            let has_snapshot = facts[..count].iter().any(|fact| fact.contains("LAG"));
            for (topic, partitions) in TOPICS.into_iter().zip(&slow).filter(|_| has_snapshot) {
                if let [only] = (0..PARTITIONS).filter(|index| partitions[*index].is_some()).collect::<Vec<_>>()[..] {
                    prop_assert!(now.contains(&(topic, only)), "{now:?} lacks {topic}-{only} with\n{}", facts[..count].join("\n"));
                }
            }
            prop_assert!(now.is_superset(&before), "{before:?} became {now:?} with\n{}", facts[..count].join("\n"));
            let is_slow = |(topic, partition): &(&str, usize)| slow[usize::from(*topic == TOPICS[1])][*partition].is_some();
            before = now.into_iter().filter(is_slow).collect();
        }
    }
}
