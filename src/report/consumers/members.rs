//! The partitions, load and heaviest key of each consumer in a group.
//!
//! A consumer's *index* is its position in the group. Its *number*, which the report shows, stays the same when others leave.
//! A *partition number* in topics A and B is *co-located* if one consumer has it in both, and otherwise *split*.

use alloc::{vec, vec::Vec};

use super::{MemberRow, OwnerIndices, Weights, owner, rebalance::Replay};
use crate::{
    order::{OrderBy, descending},
    report::{Placements, label, share, weight},
};

/// The consumers of a group. Every list but `busiest_first` is indexed by consumer index.
///
/// Loads are in thousandths of the input's unit, such as records or bytes.
pub(super) struct Members<'a> {
    consumer_numbers: &'a [u32],
    pub loads: Vec<u64>,
    pub total_load: u64,
    /// Consumer indices.
    busiest_first: Vec<u32>,
    /// The number of partitions in all topics.
    partition_counts: Vec<u64>,
    partitions_of_a_and_b: Vec<Partitions>,
    /// Empty if individual keys are unknown.
    heaviest_keys: Vec<HeaviestKey<'a>>,
}

/// One consumer's partitions of topics A and B.
#[derive(Clone, Default)]
struct Partitions {
    by_topic: [Vec<u32>; 2],
    /// How many partition numbers it has in both topics.
    co_located: u32,
    /// How many of its partition numbers another consumer has in the other topic.
    split: u32,
}

/// The key that contributes most to one consumer's load.
#[derive(Clone, Copy, Default)]
struct HeaviestKey<'a> {
    key: &'a [u8],
    /// The key's row in the scenario's table.
    row: u32,
    /// The load that the key puts on this consumer; 0 if the consumer has no key with traffic.
    load: u64,
}

impl<'a> Members<'a> {
    /// Sums the assignment that the group has after `replay`, its sequence of rebalances, by consumer.
    ///
    /// `owners` has the consumer index of each partition of topics A and B. `placements` is `None` if individual keys are unknown.
    pub fn new(
        replay: &'a Replay,
        weights: &Weights,
        owners: &OwnerIndices,
        placements: Option<&Placements<'a>>,
    ) -> Self {
        let group_size = replay.group.members.len();
        let loads = weights.loads(&replay.group, &replay.assigned);
        Self {
            consumer_numbers: &replay.consumer_numbers,
            total_load: loads.iter().fold(0_u64, |sum, load| sum.saturating_add(*load)),
            busiest_first: descending(loads.iter().copied()),
            loads,
            // With a weight of 1 for each partition, a consumer's load is its number of partitions.
            partition_counts: replay.assigned.loads(&replay.group, &|_| 1),
            partitions_of_a_and_b: partitions_by_consumer(owners, group_size),
            heaviest_keys: placements.map_or_default(|placements| heaviest_keys(placements, owners, group_size)),
        }
    }

    pub fn len(&self) -> u32 {
        self.partitions_of_a_and_b.len() as u32
    }

    /// The number of the consumer at an index.
    pub fn number(&self, index: u32) -> u32 {
        self.consumer_numbers.get(index as usize).copied().unwrap_or(index)
    }

    /// The index of the busiest consumer; `None` without load.
    pub fn busiest(&self) -> Option<u32> {
        if self.total_load > 0 { self.busiest_first.first().copied() } else { None }
    }

    /// A consumer's share of the group's load.
    pub fn share(&self, index: u32) -> Option<f64> {
        share(self.load(index), self.total_load)
    }

    /// The fewest and the most partitions that a consumer has.
    pub fn partition_count_range(&self) -> [u32; 2] {
        let fewest = self.partition_counts.iter().copied().min().unwrap_or(0);
        let most = self.partition_counts.iter().copied().max().unwrap_or(0);
        [fewest as u32, most as u32]
    }

    pub fn first_rows(&self, limit: usize) -> Vec<MemberRow> {
        (0..self.len()).take(limit).map(|index| self.row(index)).collect()
    }

    /// The busiest consumers, sorted by number.
    pub fn busiest_rows(&self, limit: usize) -> Vec<MemberRow> {
        let mut busiest: Vec<u32> = self.busiest_first.iter().copied().take(limit).collect();
        busiest.order_by(Ord::cmp);
        busiest.into_iter().map(|index| self.row(index)).collect()
    }

    fn load(&self, index: u32) -> u64 {
        self.loads.get(index as usize).copied().unwrap_or(0)
    }

    fn row(&self, index: u32) -> MemberRow {
        let Partitions { by_topic: [a, b], co_located, split } = self.partitions_of_a_and_b[index as usize].clone();
        let heaviest = self.heaviest_keys.get(index as usize).filter(|heaviest| heaviest.load > 0);
        MemberRow {
            member: self.number(index),
            a,
            b,
            partitions: self.partition_counts.get(index as usize).map_or(0, |count| *count as u32),
            weight: weight(self.load(index)),
            share: self.share(index),
            together: co_located,
            parted: split,
            key: heaviest.map(|heaviest| label(heaviest.key)),
            key_share: heaviest.and_then(|heaviest| share(heaviest.load, self.total_load)),
        }
    }
}

/// The key that contributes most to the load of each of `group_size` consumers. In a tie, the earlier row wins.
fn heaviest_keys<'a>(
    placements: &Placements<'a>,
    [owners_a, owners_b]: &OwnerIndices,
    group_size: usize,
) -> Vec<HeaviestKey<'a>> {
    let mut by_consumer = vec![HeaviestKey::default(); group_size];
    // Keys with the same pair of partitions in topics A and B have the same consumers, so only the heaviest of each pair can win.
    for pair in placements.pair_totals.iter() {
        let (consumer_a, consumer_b) = (owner(owners_a, pair.a), owner(owners_b, pair.b));
        let (row, weight) = pair.heaviest;
        // A consumer that reads the key in both topics gets its traffic twice.
        let load = weight.saturating_mul(if consumer_a == consumer_b { 2 } else { 1 });
        for index in [consumer_a, consumer_b].into_iter().flatten() {
            let Some(heaviest) = by_consumer.get_mut(index as usize) else { continue };
            let wins_tie = load == heaviest.load && row < heaviest.row;
            if load > heaviest.load || wins_tie {
                heaviest.load = load;
                heaviest.row = row;
            }
        }
    }
    // Only the winners' keys are looked up.
    for heaviest in &mut by_consumer {
        heaviest.key = placements.get(heaviest.row).map_or(&[][..], |placed| placed.key);
    }
    by_consumer
}

/// Lists the partitions of each of `group_size` consumers, and counts its co-located and split partition numbers.
fn partitions_by_consumer(owners: &OwnerIndices, group_size: usize) -> Vec<Partitions> {
    let mut by_consumer = vec![Partitions::default(); group_size];
    for (topic, owners) in owners.iter().enumerate() {
        for (partition, owner) in (0..).zip(owners) {
            if let Some(consumer) = owner.and_then(|owner| by_consumer.get_mut(owner as usize)) {
                consumer.by_topic[topic].push(partition);
            }
        }
    }
    let [owners_a, owners_b] = owners;
    // Only the partition numbers that exist in both topics count.
    for (owner_a, owner_b) in owners_a.iter().zip(owners_b) {
        if owner_a == owner_b {
            if let Some(consumer) = owner_a.and_then(|owner| by_consumer.get_mut(owner as usize)) {
                consumer.co_located += 1;
            }
            continue;
        }
        for owner in [owner_a, owner_b].into_iter().flatten() {
            if let Some(consumer) = by_consumer.get_mut(*owner as usize) {
                consumer.split += 1;
            }
        }
    }
    by_consumer
}
