//! Which keys are hot, what the salt promises, and what chance explains in a sample.

use std::collections::BTreeMap;

use copartition::{
    hash::HashFn,
    report::Report,
    say::{Said, SaidFix, Voice, Words},
    scenario::Lang,
};

use crate::say::preview::open;

type Keys = Vec<(String, u32)>;

/// `SplitMix64`, so that every run has the same cases.
struct Random(u64);

impl Random {
    fn below(&mut self, limit: u32) -> u32 {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        ((mixed ^ (mixed >> 31)) % u64::from(limit)) as u32
    }

    fn sample(&mut self, records: u32, ids: u32) -> Keys {
        let (mut counts, prefix) = (BTreeMap::new(), self.below(1000));
        for _ in 0..records {
            *counts.entry(format!("id{prefix}x{}", self.below(ids))).or_default() += 1;
        }
        counts.into_iter().collect()
    }
}

fn with_tail(heavy: &[(&str, u32)], light_keys: u32, weight: u32) -> Keys {
    let light = (0..light_keys).map(|n| (format!("small{n}"), weight));
    heavy.iter().map(|(key, weight)| (key.to_string(), *weight)).chain(light).collect()
}

fn load(keys: &Keys, partitions: u32, fields: &str) -> Report {
    let rows: Vec<_> = keys.iter().map(|(key, weight)| format!("{key},{weight}")).collect();
    open(&format!("v1:topics=1&a={partitions}&panel=load&{fields}&rows={}", rows.join(";")))
}

fn say(report: &Report) -> Said {
    Voice::new(report, &Words::of(Lang::En)).all()
}

fn salts(said: &Said) -> Vec<&SaidFix> {
    said.verdict.ranked().into_iter().filter(|fix| fix.title.starts_with("Salt")).collect()
}

/// The busiest partition's share once a Java producer follows a fix's instructions, or the same with another number of buckets.
fn busiest_share(keys: &Keys, partitions: u32, fix: &SaidFix, other_buckets: Option<u32>) -> f64 {
    let buckets = fix.command.split(' ').find_map(|word| word.parse().ok()).expect("a number of buckets");
    let buckets: u32 = other_buckets.unwrap_or(buckets);
    let named = fix.command.split_once("only: ").map(|(_, list)| list.split([' ', ',', '.']).collect::<Vec<_>>());
    let mut loads = vec![0.0; partitions as usize];
    let mut send = |key: &str, weight| {
        loads[((HashFn::Murmur2.digest(key.as_bytes()).low() & 0x7FFF_FFFF) % partitions) as usize] += weight;
    };
    for (key, weight) in keys {
        if named.as_ref().is_none_or(|named| named.contains(&key.as_str())) {
            (0..buckets).for_each(|bucket| send(&format!("{key}-{bucket}"), f64::from(*weight) / f64::from(buckets)));
        } else {
            send(key, f64::from(*weight));
        }
    }
    loads.iter().copied().fold(0.0, f64::max) / loads.iter().sum::<f64>()
}

#[test]
fn the_second_line_counts_the_other_hot_keys() {
    let said = say(&load(&with_tail(&[("globex", 4000), ("acme", 1000)], 500, 10), 12, ""));
    assert!(said.sentence.rest.plain().contains("× the average load, and one more key exceeds that average."));
}

#[test]
fn the_headline_names_the_heaviest_and_the_fix_every_key_above_the_mean() {
    let said = say(&load(&with_tail(&[("globex", 4000), ("acme", 1000)], 500, 10), 12, ""));
    assert_eq!(said.sentence.lead.plain(), "Hot key: globex has 40% of the traffic.");
    let fix = salts(&said)[0];
    assert!(fix.title.starts_with("Salt globex and acme into"), "{}", fix.title);
    assert!(fix.risks[0].starts_with("Ordering is lost for globex and acme"), "{:?}", fix.risks);
}

#[test]
fn one_hot_key_among_many_is_salted_alone() {
    for (light_keys, weight) in [(5_000, 3_820), (60_000, 400_000)] {
        let keys = with_tail(&[("whale", weight)], light_keys, 10);
        let said = say(&load(&keys, 48, ""));
        let fix = salts(&said)[0];
        assert!(fix.title.starts_with("Salt whale into") && fix.not.contains("drops from"), "{fix:?}");
        let salted = load(&keys, 48, "a.salt=18&a.salted=hot");
        assert_eq!(salted.load.a.keys, light_keys + 18);
    }
}

#[test]
fn a_salt_gives_what_it_promises_with_the_fewest_buckets() {
    let (mut random, mut checked) = (Random(97), 0);
    for _ in 0..100 {
        let partitions = 2 + random.below(47);
        let mut keys = with_tail(&[], random.below(300), 20 + random.below(50));
        keys.extend((0..=random.below(6)).map(|n| (format!("big{n}"), 100 + random.below(6_000))));
        let report = load(&keys, partitions, "");
        let said = say(&report);
        for fix in salts(&said) {
            let share = busiest_share(&keys, partitions, fix, None);
            let fields: Vec<_> = fix.set.iter().map(|edit| edit.join("=")).collect();
            let promised = load(&keys, partitions, &fields.join("&")).load.a.busiest_share.expect("a load");
            assert!((share - promised).abs() < 1e-5, "{fix:?}: {share}");
            assert!(fix.not.contains(&format!("to {}.", Words::of(Lang::En).share(Some(promised)))), "{fix:?}");
            let skew = promised * f64::from(partitions);
            assert_eq!(fix.not.contains("stays hot"), skew >= 1.5, "{fix:?}");

            let buckets = fix.set.iter().find(|[field, _]| field == "a.salt").expect("a salt")[1].parse().unwrap();
            let cool = 1.494_f64.min(0.89 * report.load.a.max_over_mean.expect("a load")) / f64::from(partitions);
            let is_cool = |buckets| busiest_share(&keys, partitions, fix, Some(buckets)) < cool;
            assert!(skew >= 1.5 || !(2..buckets).any(is_cool), "{fix:?}");
            checked += 1;
        }
    }
    assert!(checked > 80, "{checked}");
}

#[test]
fn equally_busy_keys_are_too_few_and_not_hot() {
    assert_eq!(load(&with_tail(&[], 7, 4000), 12, "").answer.id, "too-few-keys");
    assert_eq!(load(&with_tail(&[("big", 12_000)], 6, 4000), 12, "").answer.id, "hot-key");
}

#[test]
fn even_samples_raise_no_problem() {
    let mut random = Random(30);
    for (ids, partitions) in [(2_000, 3), (2_000, 12), (2_000, 24), (100_000, 48), (100_000, 200)] {
        let sizes = [30, 60, 100, 200, 500, 1_000, 5_000].into_iter().cycle().take(56);
        let problems =
            sizes.filter(|records| load(&random.sample(*records, ids), partitions, "").answer.tone == "problem");
        assert!(problems.count() <= 1, "{ids} ids on {partitions} partitions");
    }
}

#[test]
fn a_key_with_30_of_100_records_is_found() {
    let mut random = Random(100);
    for partitions in [6, 12, 48].into_iter().cycle().take(60) {
        let mut keys = random.sample(70, 2_000);
        keys.push(("whale".into(), 30));
        let lead = say(&load(&keys, partitions, "")).sentence.lead.plain();
        assert!(lead.starts_with("Hot key") && lead.contains("whale"), "{partitions}: {lead}");
    }
}

#[test]
fn keys_that_are_declared_stable_are_no_sample() {
    let keys = with_tail(&[("a", 3), ("b", 2)], 20, 1);
    assert_eq!(load(&keys, 24, "").answer.id, "small-sample");
    assert_eq!(load(&keys, 24, "plan.keys=stable").answer.id, "hot-key");
}
