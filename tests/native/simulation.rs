//! Tries to refute every blue sign, every orange sign on Load, every claim about order and every fix's promise, by sending the records.
//!
//! `SCENARIOS` sets the number of seeded scenarios.

use std::collections::{BTreeMap, BTreeSet};

use copartition::{
    say::{
        Words,
        claims::{Claims, FixClaims, Promise},
    },
    scenario::{Lang, Panel, TopicId},
};
use generate::{Case, YOURS};
use simulator::{COLUMNS, Cluster, Delivery, Row, busiest, skew};

mod generate;
mod signs;
mod simulator;

/// A salt divides weights into thousandths.
const ROUNDING: f64 = 1e-3;
/// The skew from which a load is not even.
const UNEVEN: f64 = 1.2 + ROUNDING;
/// The skew from which a partition is hot.
const HOT: f64 = 1.5 - ROUNDING;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Claim {
    JoinWorks,
    /// Records shows no miss.
    LookupsHit,
    KeyMatches,
    OneConsumer,
    EvenLoad,
    EvenCard,
    HotLoad,
    HotCard,
    EvenConsumers,
    KeysStay,
    KeepsUp,
    OneSlot,
    /// If all keys share their slots, the reader's key is blue, however uneven the masters are.
    SlotIgnoresLoad,
    KeepsOrder,
    FixKeepsOrder,
    FixKeepsJoins,
    /// Done as its instructions say, it loses no record of a join that worked.
    FixKeepsRecords,
    FixMatchesAll,
    FixGivesLoad,
    FixCoLocates,
    FixGivesOneSlot,
}

const CLAIMS: usize = Claim::FixGivesOneSlot as usize + 1;

#[derive(Default)]
struct Tally {
    /// What is being checked.
    context: String,
    /// The kinds that were claimed and true, and those that were false.
    confirmed: BTreeSet<Claim>,
    seen_false: BTreeSet<Claim>,
    refuted: BTreeMap<Claim, Vec<String>>,
}

impl Tally {
    fn check(&mut self, claim: Claim, is_claimed: bool, holds: bool) {
        match (is_claimed, holds) {
            (true, false) => self.refuted.entry(claim).or_default().push(self.context.clone()),
            (true, true) => _ = self.confirmed.insert(claim),
            (false, false) => _ = self.seen_false.insert(claim),
            (false, true) => {}
        }
    }
}

/// Whether equal bytes reach equal partition numbers, also for keys that come later.
fn is_co_partitioned(cluster: &Cluster, topics: &[&str]) -> bool {
    cluster.with_later_keys().agree(topics, |_, record| (record.bytes.clone(), record.buckets, record.partition))
}

fn reaches_one_consumer(cluster: &Cluster) -> bool {
    let owners = cluster.owners(cluster.topics());
    cluster
        .with_later_keys()
        .agree(cluster.topics(), |topic, record| (record.bytes.clone(), owners[topic][record.partition]))
}

fn keeps_order(cluster: &Cluster, topic: &str) -> bool {
    cluster.is_one_partition_per(topic, |record| record.key.clone())
}

fn is_all_sent(cluster: &Cluster, topic: &str) -> bool {
    cluster.share(topic, |_| true) > 1.0 - 1e-9
}

fn is_even(cluster: &Cluster, topic: &str) -> bool {
    let hashes_keys =
        cluster.number(topic) > 1 && cluster.share(topic, |record| record.is_fixed && record.key.is_some()) > 0.0;
    let day = |record: &Delivery| cluster.rows[record.row].cells[2].clone();
    // With few rows, a day's records can share a partition whatever their key.
    let takes_turns = cluster.rows.len() >= 60 && cluster.is_one_partition_per(topic, day);
    let is_keyless = cluster.share(topic, |record| record.key.is_none()) > 0.2 + ROUNDING;
    is_all_sent(cluster, topic)
        && skew(&cluster.loads(topic, |_| true)) < UNEVEN
        && !(hashes_keys && (takes_turns || is_keyless))
}

fn is_hot(cluster: &Cluster, topic: &str) -> bool {
    skew(&cluster.loads(topic, |_| true)) >= HOT
}

/// A consumer with one more partition than others may have that much more load.
fn has_even_consumers(cluster: &Cluster) -> bool {
    let (loads, held) = cluster.consume(cluster.topics(), |_| true);
    let partitions: u32 = held.iter().sum();
    !held.contains(&0)
        && busiest(&loads) < UNEVEN * f64::from(partitions.div_ceil(held.len() as u32)) / f64::from(partitions)
}

fn is_overloaded(cluster: &Cluster) -> bool {
    let rate = busiest(&cluster.consume(&["a"], |_| true).0) * f64::from(cluster.number("rate"));
    rate > f64::from(cluster.number("capacity")) * (1.0 + ROUNDING)
}

fn check_load(tally: &mut Tally, cluster: &Cluster, claims: &Claims) {
    let load = &claims.report.load;
    tally.check(Claim::EvenLoad, claims.is_blue, cluster.topics().iter().all(|topic| is_even(cluster, topic)));
    // Without a key that both formats accept, the sign is about those.
    let says_hot = claims.is_orange && claims.report.keys.distinct > 0;
    tally.check(Claim::HotLoad, says_hot, cluster.topics().iter().any(|topic| is_hot(cluster, topic)));
    for topic in TopicId::PAIR.iter().take(cluster.topics().len()) {
        tally.check(Claim::KeepsOrder, claims.ordered.contains(topic), keeps_order(cluster, &topic.id()));
    }
    for (candidate, card) in load.candidates.iter().zip(&claims.cards) {
        // Selecting a card keeps the salt, so only a card that says so may omit it.
        let mut keyed = cluster.with(&[[format!("{}.key", load.of), candidate.column.clone()]]);
        if card.is_unsalted {
            keyed = keyed.with(&[[format!("{}.salt", load.of), "0".into()]]);
        }
        tally.check(Claim::EvenCard, card.is_blue, is_even(&keyed, &load.of.id()));
        tally.check(Claim::HotCard, card.is_orange, is_hot(&keyed, &load.of.id()));
        tally.check(Claim::KeepsOrder, card.is_ordered, keeps_order(&keyed, &load.of.id()));
    }
}

fn check_answer(tally: &mut Tally, cluster: &Cluster, panel: Panel, claims: &Claims) {
    let (report, is_blue, topics) = (&claims.report, claims.is_blue, cluster.topics());
    let is_joined = topics.len() > 1 && cluster.get("join") == "keyed";
    let meets = || reaches_one_consumer(cluster) && !cluster.with_later_keys().picks_buckets(topics);
    let partitions = |cluster: &Cluster| {
        let keyed = cluster.send("a").into_iter().filter(|record| record.is_fixed && record.key.is_some());
        keyed.map(|record| (record.bytes, record.partition)).collect::<BTreeMap<_, _>>()
    };
    let resized = || cluster.with(&[["a".into(), cluster.get("change").into()]]);
    match panel {
        Panel::Records if topics.len() == 1 => {
            let key = report.records.as_ref().and_then(|records| records.resize.as_ref()).map(|resize| &resize.key);
            let sent = cluster.send("a");
            let record = sent.iter().find(|record| key.is_some() && record.key.as_ref() == key);
            let after = |record: &Delivery| partitions(&resized()).get(&record.bytes).copied();
            tally.check(
                Claim::KeysStay,
                is_blue,
                record.is_none_or(|record| after(record).is_none_or(|to| to == record.partition)),
            );
        }
        Panel::Mapping | Panel::Alignment | Panel::Trace | Panel::Records => {
            let works = is_joined && is_co_partitioned(cluster, topics) && meets();
            tally.check(Claim::JoinWorks, is_blue, works);
            tally.check(Claim::KeyMatches, claims.has_blue_key || claims.is_yours_blue, works);
        }
        Panel::Consumers if is_joined => tally.check(Claim::OneConsumer, is_blue, meets()),
        Panel::Consumers => tally.check(Claim::EvenConsumers, is_blue, has_even_consumers(cluster)),
        Panel::Load => check_load(tally, cluster, claims),
        Panel::Change => tally.check(Claim::KeysStay, is_blue, partitions(cluster) == partitions(&resized())),
        Panel::Plan | Panel::Lag => tally.check(Claim::KeepsUp, is_blue, !is_overloaded(cluster)),
        Panel::Redis => {
            tally.check(Claim::OneSlot, is_blue, cluster.shares_slots());
            let yours = Row { cells: COLUMNS.map(|_| Some(YOURS.into())), weight: 1 };
            // The reader's key is never salted.
            let unsalted = cluster.with(&["a.salt", "b.salt"].map(|field| [field.into(), "0".into()]));
            let shares_slot = Cluster { rows: vec![yours], ..unsalted }.shares_slots();
            tally.check(Claim::OneSlot, claims.is_yours_blue, shares_slot);
            tally.check(Claim::SlotIgnoresLoad, shares_slot && cluster.shares_slots(), claims.is_yours_blue);
        }
        Panel::Producer => unreachable!("there are no sampled records"),
    }
}

/// Checks a promise against the cluster with the fix. Without it, the same check shows that it can fail.
fn check_promise(tally: &mut Tally, cluster: &Cluster, promise: Promise, is_applied: bool) {
    let topics = cluster.topics();
    let is_fixed = |record: &Delivery| record.is_fixed;
    let has_share = |loads: &[f64], share: f64| (busiest(loads) - share).abs() < ROUNDING;
    let (claim, holds) = match promise {
        Promise::Breaks | Promise::LeavesOut | Promise::Skips | Promise::SplitKeys(1..) => return,
        Promise::Matches(share) if share < 1.0 => return,
        Promise::Matches(_) => (Claim::FixMatchesAll, cluster.agree(topics, |_, record| record.partition)),
        Promise::CoPartitioned => (Claim::FixMatchesAll, is_co_partitioned(cluster, topics)),
        Promise::BusiestPartition(topic, share) => {
            (Claim::FixGivesLoad, has_share(&cluster.loads(&topic.id(), |_| true), share))
        }
        Promise::BusiestConsumer(share) => {
            (Claim::FixGivesLoad, has_share(&cluster.consume(topics, is_fixed).0, share))
        }
        Promise::PlannedConsumer(topic, share) => {
            (Claim::FixGivesLoad, has_share(&cluster.consume(&[&topic.id()], |_| true).0, share))
        }
        Promise::Idle(idle) => {
            let held = cluster.consume(topics, is_fixed).1;
            (Claim::FixGivesLoad, held.iter().filter(|held| **held == 0).count() == idle as usize)
        }
        Promise::SplitKeys(0) => {
            let owners = cluster.owners(topics);
            (Claim::FixCoLocates, cluster.agree(topics, |topic, record| owners[topic][record.partition]))
        }
        Promise::OneSlot => (Claim::FixGivesOneSlot, cluster.shares_slots()),
    };
    tally.check(claim, is_applied, holds);
}

fn check_fix(tally: &mut Tally, case: &Case, FixClaims { fix, promises, warns_of_order }: &FixClaims) {
    let (before, mut after) = (&case.cluster, case.cluster.with(&fix.edits));
    let topics = before.topics();
    if case.has_candidates {
        let keys: Vec<_> =
            topics.iter().map(|topic| [format!("{topic}.key"), after.get("a.key").to_string()]).collect();
        after = after.with(&keys);
    }
    for &promise in promises {
        check_promise(tally, &after, promise, true);
        check_promise(tally, before, promise, false);
    }
    let had_order = |topic: &str| before.number(&format!("{topic}.salt")) == 0 && keeps_order(before, topic);
    let kept_order = topics.iter().all(|topic| !had_order(topic) || keeps_order(&after, topic));
    tally.check(Claim::FixKeepsOrder, !warns_of_order, kept_order);
    if before.get("join") == "keyed" && topics.len() > 1 && is_co_partitioned(before, &topics[..2]) {
        // A table that already has a salt is taken to be copied, as the join's reservation says.
        let was_copied = before.number("b.salt") > 0;
        let keeps_salt = fix.edits.iter().all(|[field, _]| field != "b.salt");
        let was_whole = is_all_sent(before, "a") && before.joins_every_record(was_copied);
        let has_no_warning = fix.leaves.is_empty() && !promises.contains(&Promise::Skips);
        let is_whole = after.joins_every_record(was_copied && keeps_salt);
        tally.check(Claim::FixKeepsRecords, was_whole && has_no_warning, is_whole);
    }
    if before.get("join") == "keyed" && topics.len() > 2 {
        let mut pairs = topics[2..].iter().flat_map(|other| ["a", "b"].map(|topic| [topic, *other]));
        let later = before.with_later_keys();
        // With one partition, any two clients agree.
        let was_joined = |pair: &[&str]| {
            before.number(pair[0]) > 1
                && pair.iter().all(|topic| is_all_sent(&later, topic))
                && is_co_partitioned(before, pair)
        };
        let kept = pairs.all(|pair| !was_joined(&pair) || is_co_partitioned(&after, &pair));
        tally.check(
            Claim::FixKeepsJoins,
            !promises.contains(&Promise::Breaks) && !promises.contains(&Promise::LeavesOut),
            kept,
        );
    }
}

#[test]
fn sending_the_records_refutes_no_claim() {
    let scenarios = std::env::var("SCENARIOS").map_or(300, |count| count.parse().unwrap());
    let (mut tally, words) = (Tally::default(), Words::of(Lang::En));
    for seed in 0..scenarios {
        let case = Case::new(seed);
        // Panels that share most of their answer take turns.
        let in_turn = if seed % 2 == 0 { [Panel::Plan, Panel::Alignment] } else { [Panel::Lag, Panel::Trace] };
        let always = [Panel::Mapping, Panel::Load, Panel::Consumers, Panel::Change, Panel::Records, Panel::Redis];
        let replay = Claims::about(case.scenario(Panel::Records), &words).unwrap().report.answer.id;
        for panel in always.into_iter().chain(in_turn) {
            // An overload would leave few joins blue.
            let case = if panel == Panel::Consumers { case.with(&[("rate", "100")]) } else { case.with(&[]) };
            let claims = Claims::about(case.scenario(panel), &words).unwrap();
            let context = format!("seed {seed}, {}, {} rows: {}", panel.id(), case.cluster.rows.len(), case.link());
            tally.context.clone_from(&context);
            check_answer(&mut tally, &case.cluster, panel, &claims);
            if matches!(panel, Panel::Mapping | Panel::Alignment | Panel::Trace | Panel::Consumers) {
                tally.check(Claim::LookupsHit, claims.is_blue || claims.has_blue_key, replay != "lookups-miss");
            }
            // These offer the fixes of Mapping.
            let repeats_fixes = matches!(panel, Panel::Alignment | Panel::Trace | Panel::Records);
            for offer in claims.fixes.iter().filter(|offer| !repeats_fixes && !offer.fix.edits.is_empty()) {
                tally.context = format!("{context}\n  {} {:?} {:?}", offer.fix.id, offer.fix.edits, offer.promises);
                check_fix(&mut tally, &case, offer);
            }
        }
    }
    let refuted: Vec<_> = tally
        .refuted
        .iter()
        .flat_map(|(claim, cases)| cases.iter().map(move |case| format!("{claim:?}: {case}")))
        .collect();
    assert!(refuted.is_empty(), "{}", refuted.join("\n"));
    assert_eq!(
        [tally.confirmed.len(), tally.seen_false.len()],
        [CLAIMS; 2],
        "{:?} {:?}",
        tally.confirmed,
        tally.seen_false
    );
}
