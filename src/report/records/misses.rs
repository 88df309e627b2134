//! The share of all traffic that a join misses, for each kind of store.

use alloc::{vec, vec::Vec};
use core::ops::Range;
use serde::Serialize;

use super::Row;
use crate::{
    cache::{Job, Sliced},
    partitioner::Placement,
    report::{
        Places,
        consumers::{Owners, owner},
        placed::{Routing, at},
    },
    scenario::{Scenario, replay::Store},
};

/// The work of serializing a row's two keys, relative to hashing one.
const COMPARE_COST: usize = 3;

/// The share of topic B's traffic for which a join finds no value from topic A, for each kind of state store. Each is 0 to 1.
///
/// A lookup hits if it reaches the store of its value with the same key bytes. Records with a null key always miss. For a producer that
/// spreads records regardless of their key, the shares are averages.
#[doc(alias = "miss rate")]
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[non_exhaustive]
pub struct MissShare {
    /// The share that misses if each consumer keeps the values of all its partitions in one map ([`Store::Consumer`]).
    pub consumer: f64,
    /// The share that misses with one store per partition number, as in Kafka Streams ([`Store::Partition`]).
    pub partition: f64,
    /// The share that misses if every consumer has all values ([`Store::Global`]). A single consumer misses the same share.
    pub global: f64,
}

impl MissShare {
    /// The share of topic B's traffic that misses with this kind of store, 0 to 1.
    pub const fn of(&self, store: Store) -> f64 {
        match store {
            Store::Consumer => self.consumer,
            Store::Partition => self.partition,
            Store::Global => self.global,
        }
    }
}

/// Weights in thousandths.
#[derive(Default)]
struct Sums {
    remaining: Range<usize>,
    /// The rows with a key in both topics.
    keyed: u64,
    /// The rows that lack a key in topic A only, and those that lack one in topic B.
    null: [u64; 2],
    /// Of `keyed`, the rows whose key bytes differ.
    other_bytes: u64,
    /// Of the others, those that reach another consumer, and another partition.
    elsewhere: [f64; 2],
}

/// The chances that a value and its lookup meet, where a producer may spread them evenly over its partitions.
struct Chances<'a> {
    owners: &'a Owners,
    /// For each topic, the share of its partitions that each consumer has.
    shares: [Vec<f64>; 2],
    /// The chance of one consumer if both producers spread their records.
    both_spread: f64,
}

impl<'a> Chances<'a> {
    fn new(owners: &'a Owners) -> Self {
        let consumers = owners.iter().flatten().flatten().max().map_or(0, |last| *last as usize + 1);
        let shares = owners.each_ref().map(|owners| {
            let mut counts = vec![0_u32; consumers];
            owners.iter().flatten().for_each(|owner| counts[*owner as usize] += 1);
            counts.into_iter().map(|count| f64::from(count) / owners.len() as f64).collect::<Vec<_>>()
        });
        let both_spread = shares[0].iter().zip(&shares[1]).map(|(a, b)| a * b).sum();
        Self { owners, shares, both_spread }
    }

    /// The chances of one consumer and of one partition number. `None` is a record without a fixed partition.
    fn of(&self, partitions: [Option<u32>; 2]) -> [f64; 2] {
        let counts = self.owners.each_ref().map(Vec::len);
        let [a, b] = [0, 1].map(|side| owner(&self.owners[side], partitions[side]));
        let spread = |side: usize, partition: u32, consumer: Option<u32>| {
            let has_partition = f64::from((partition as usize) < counts[side]);
            [consumer.map_or(0.0, |consumer| self.shares[side][consumer as usize]), has_partition / counts[side] as f64]
        };
        match partitions {
            [Some(one), Some(other)] => [a == b, one == other].map(f64::from),
            [Some(partition), None] => spread(1, partition, a),
            [None, Some(partition)] => spread(0, partition, b),
            [None, None] => [self.both_spread, 1.0 / counts[0].max(counts[1]) as f64],
        }
    }
}

/// `None` if no traffic with a key has a partition that can be computed.
pub(super) fn shares(places: &Places, owners: &Owners) -> Sliced<Option<MissShare>> {
    static SUM: Job<(Routing, Owners), Sums> = Job::new(2);
    let Places { scenario: Scenario { a, b, .. }, rows, budget, hashed, .. } = places;
    let (written, chances) = ([a.written(), b.written()], Chances::new(owners));
    let has_same_bytes = rows.columns().len() == 1 && written[0] == written[1];
    let bytes_differ = |row: usize| {
        let [one, other] = Row::new(places, row as u32).keys.map(Option::unwrap_or_default);
        written[0].bytes(one).ok() != written[1].bytes(other).ok()
    };
    let is_placed = |way: Placement| at(way).is_some() || way.is_even();
    let add = |sums: &mut Sums, row: usize| {
        let weight = rows.weight(row).thousandths();
        let sum = match (hashed[0].way(row, a.partitions), hashed[1].way(row, b.partitions)) {
            _ if hashed.iter().any(|keys| keys.is_left_out(row)) => return,
            (_, None) => &mut sums.null[1],
            (None, Some(lookup)) if is_placed(lookup) => &mut sums.null[0],
            (Some(value), Some(lookup)) if is_placed(value) && is_placed(lookup) => {
                if !has_same_bytes && bytes_differ(row) {
                    sums.other_bytes = sums.other_bytes.saturating_add(weight);
                } else {
                    for (sum, chance) in sums.elsewhere.iter_mut().zip(chances.of([at(value), at(lookup)])) {
                        *sum += weight as f64 * (1.0 - chance);
                    }
                }
                &mut sums.keyed
            }
            _ => return,
        };
        *sum = sum.saturating_add(weight);
    };
    let start = || Ok(Sums { remaining: 0..rows.len(), ..Sums::default() });
    let sums = SUM.run((rows.cache(), (places.routing(), owners.clone())), budget, start, |sums| {
        budget.scan(&mut sums.remaining.clone(), if has_same_bytes { 1 } else { COMPARE_COST }, |rows| {
            sums.remaining.start = rows.end;
            rows.for_each(|row| add(sums, row));
        })
    })?;
    let keyed = sums.keyed as f64;
    let null_lookups = sums.null[1] as f64 + b.null_weight(sums.keyed.saturating_add(sums.null[0])) as f64;
    let null = sums.null[0] as f64 + if b.place(None) == Placement::Refused { 0.0 } else { null_lookups };
    let share = |elsewhere: f64| (null + sums.other_bytes as f64 + elsewhere) / (keyed + null);
    let [consumer, partition] = sums.elsewhere.map(share);
    Ok((keyed > 0.0).then(|| MissShare { consumer, partition, global: share(0.0) }))
}
