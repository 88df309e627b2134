//! The load at every candidate partition count, computed in resumable steps.
//!
//! Keys are *stable* if the same ones keep occurring. If they are not, a count is also judged on random keys, in Monte Carlo *trials*.
//!
//! A key is *hot* if it has more than the mean load of a partition. A *salt* splits each hot key into `hot_key_buckets` lighter keys.
//! A key is *modular* if its partition is `hash % count`. Such keys are summed in a histogram, and the others are placed one by one.

use alloc::{rc::Rc, vec::Vec};
use serde::Serialize;

use super::{
    Goal, Parameters,
    band::{Band, Trials},
    group::{self, Group},
    traffic::{Heaviest, Load, Traffic},
};
use crate::{
    cache::{Budget, Resumable},
    partitioner::Rule,
    report::{residues, share},
};

/// From this many unique keys per consumer, chance moves a consumer's share by only about 3%.
const LARGE_SAMPLE_KEYS_PER_CONSUMER: usize = 1000;
/// The weight of one record, in thousandths.
const ONE_RECORD: u64 = 1000;
/// Limits the size of a shared histogram, so that folding it stays cheaper than another pass over the keys.
const MIN_KEYS_PER_HISTOGRAM_ENTRY: usize = 4;
/// The budget that a row costs per consumer. Each partition, and each key that is not modular, costs 1 more.
const ROW_COST_PER_CONSUMER: u32 = 4;

/// The load on the busiest partition and consumer at one candidate partition count. Shares are fractions from 0 to 1.
///
/// A record has a *fixed partition* unless the producer sends it at random or round-robin. All four shares describe the busiest
/// partition or consumer, and differ in the denominator: `busiest_*` divides by the records with a fixed partition, and `total_*` by all
/// records. The rows are in [`PlanReport::by_count`](super::PlanReport::by_count).
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct PlanRow {
    /// The partition count.
    pub count: u32,
    /// The busiest partition's share of the records with a fixed partition. Without any, it is 1 ÷ `count`.
    pub busiest_partition_share: f64,
    /// The busiest consumer's share of the records with a fixed partition. Without any, or in a share group, it is `total_consumer_share`.
    pub busiest_consumer_share: f64,
    /// The busiest partition's share of all records, including those that the client spreads evenly, such as null keys.
    pub total_partition_share: f64,
    /// The busiest consumer's share of all records. It must stay within [`PlanReport::capacity_share`](super::PlanReport::capacity_share).
    pub total_consumer_share: f64,
    /// The range of `total_consumer_share` if the keys were replaced by random ones with the same traffic each.
    ///
    /// Its `low`, `mean` and `high` all equal `total_consumer_share` if the keys have no effect, as with a round-robin partitioner or
    /// a share group.
    pub other_keys: Band,
}

impl PlanRow {
    /// The row for the given keys alone: `other_keys` repeats their result.
    pub(super) fn new(load: &Load, group: Group) -> Self {
        Self::with_trials(load, group, None)
    }

    /// The row for a load, with `other_keys` estimated from `trials` if there are any.
    pub(super) fn with_trials(load: &Load, group: Group, trials: Option<&Trials>) -> Self {
        let count = load.by_partition.len() as u32;
        let consumers = group.assign(load);
        let max_partition_weight = load.by_partition.iter().copied().max().unwrap_or(0);
        let max_consumer_weight = consumers.iter().map(|consumer| consumer.weight).max().filter(|weight| *weight > 0);
        let share_of_fixed = |weight| share(weight, load.fixed_weight);
        // The fallback if no record has a fixed partition: a partition then has only its part of the spread records, 1 ÷ `count`.
        let even_partition_share = load.spread_share_per_partition();
        let total_consumer_share = group::busiest_share(&consumers, load);
        Self {
            count,
            busiest_partition_share: share_of_fixed(max_partition_weight).unwrap_or(even_partition_share),
            busiest_consumer_share: max_consumer_weight.and_then(share_of_fixed).unwrap_or(total_consumer_share),
            total_partition_share: load.partition_share(max_partition_weight),
            total_consumer_share,
            other_keys: match trials {
                Some(trials) => trials.band(&consumers, count),
                None => Band { low: total_consumer_share, mean: total_consumer_share, high: total_consumer_share },
            },
        }
    }

    /// The busiest consumer's share of all records, with the scenario's keys.
    pub(super) fn share_on_given_keys(&self) -> f64 {
        self.total_consumer_share
    }

    /// The busiest consumer's share of all records, averaged over random key sets.
    pub(super) fn mean_share_on_random_keys(&self) -> f64 {
        self.other_keys.mean
    }

    /// The busiest consumer's share to provide capacity for. Unless the keys are stable, it covers 9 of 10 random key sets.
    pub(super) fn pessimistic_share(&self, goal: Goal) -> f64 {
        if goal.stable_keys { self.total_consumer_share } else { self.total_consumer_share.max(self.other_keys.high) }
    }
}

/// The Monte Carlo trials with random keys; `None` if the keys have no effect on the consumers' loads.
pub(super) fn trials(traffic: &Traffic, load: &Load, group: Group) -> Option<Trials> {
    let hashes_keys = matches!(traffic.topic.partitioner().rule, Rule::Hash(..));
    let keys_matter = hashes_keys && load.fixed_weight > 0 && !group.is_share_group();
    keys_matter.then(|| Trials::new(traffic, load, group.size))
}

/// The state of the job that fills one row per partition count.
///
/// `hash % n` follows from `hash % m` if `n` divides `m`. So one pass over the keys sums their weights by `hash % m`, and that histogram is
/// folded to each count of a batch that divides `m`. For example, a sweep from 4 to 12 can serve the counts 12, 6 and 4 from one
/// histogram for 12.
pub(super) struct Sweep {
    pub traffic: Rc<Traffic>,
    pub parameters: Parameters,
    /// The load on which the heaviest key is measured. The last count has the lowest mean load, so it salts every key that any count does.
    load_at_last_count: Load,
    trials: Option<Trials>,
    /// Counts that have no histogram yet, ascending.
    remaining_counts: Vec<u32>,
    /// Counts that the histogram still has to be folded to.
    batch: Vec<u32>,
    histogram: Vec<u64>,
    /// One row per count, ascending. They are filled out of order.
    pub rows: Vec<PlanRow>,
}

impl Sweep {
    pub fn new(traffic: Rc<Traffic>, parameters: Parameters) -> Self {
        let Parameters { group, hot_key_buckets, last_swept_count, .. } = parameters;
        let remaining_counts = parameters.swept_counts();
        let rows = remaining_counts.iter().map(|&count| PlanRow { count, ..PlanRow::default() }).collect();
        // All counts share one set of trials, so that they are comparable. It is built at a count that is likely to be recommended.
        let balanced_load = traffic.load(parameters.smallest_count_divisible_by(group.size), hot_key_buckets);
        let trials = trials(&traffic, &balanced_load, group);
        let load_at_last_count = traffic.load(last_swept_count, hot_key_buckets);
        Self {
            traffic,
            parameters,
            load_at_last_count,
            trials,
            remaining_counts,
            batch: Vec::new(),
            histogram: Vec::new(),
            rows,
        }
    }

    /// The heaviest key or salt bucket that remains once every key that is hot at any count is salted.
    pub fn heaviest(&self) -> Heaviest<'_> {
        self.traffic.heaviest(&self.load_at_last_count)
    }

    /// The share of all records that the producer spreads evenly.
    pub fn spread_share(&self) -> f64 {
        self.load_at_last_count.spread_share()
    }

    /// Whether the producer sends any traffic to a partition that its key determines.
    pub fn has_fixed_partitions(&self) -> bool {
        self.load_at_last_count.fixed_weight > 0
    }

    /// Whether some key's traffic must all go to one consumer. That needs a fixed partition, and a group that is not a share group.
    pub fn has_unsplittable_key(&self) -> bool {
        self.heaviest_share() > 0.0
    }

    /// The heaviest key's share of all records. No partition count can split it between consumers.
    pub fn heaviest_share(&self) -> f64 {
        if self.parameters.group.is_share_group() {
            // Its consumers can share even one key.
            return 0.0;
        }
        self.load_at_last_count.share(self.heaviest().weight)
    }

    /// Every key occurs once if both the heaviest key and the mean key weigh one record.
    pub fn every_key_occurs_once(&self) -> bool {
        self.parameters.has_record_counts
            && self.heaviest().weight == ONE_RECORD
            && self.load_at_last_count.fixed_weight == ONE_RECORD * self.traffic.fixed_key_count() as u64
    }

    /// Whether the keys are a sample of unique ids that is too small to predict the load better than an even spread does.
    pub fn is_small_sample(&self, goal: Goal) -> bool {
        let large_sample = LARGE_SAMPLE_KEYS_PER_CONSUMER * self.parameters.group.size as usize;
        !goal.stable_keys && self.every_key_occurs_once() && self.traffic.fixed_key_count() < large_sample
    }

    pub fn row(&self, load: &Load) -> PlanRow {
        PlanRow::with_trials(load, self.parameters.group, self.trials.as_ref())
    }

    /// Fills the remaining rows. `?` pauses when the budget runs out, so each step pays before it changes any state.
    pub fn resume(&mut self, budget: &Budget) -> Resumable<()> {
        let Parameters { group, hot_key_buckets, .. } = self.parameters;
        while !self.batch.is_empty() || !self.remaining_counts.is_empty() {
            if self.batch.is_empty() {
                budget.spend(self.traffic.one_pass_cost())?;
                let max_modulus = (self.traffic.fixed_key_count() / MIN_KEYS_PER_HISTOGRAM_ENTRY) as u32;
                let (modulus, batch) = residues::next_batch(&mut self.remaining_counts, max_modulus);
                self.histogram = self.traffic.histogram(modulus);
                self.batch = batch;
            }
            while let Some(&count) = self.batch.last() {
                let row_cost =
                    (count + ROW_COST_PER_CONSUMER * group.size) as usize + self.traffic.non_modular_key_count();
                budget.spend(row_cost)?;
                let load = self.traffic.load_from_histogram(residues::fold(&self.histogram, count), hot_key_buckets);
                let index = self.rows.partition_point(|row| row.count < count);
                self.rows[index] = self.row(&load);
                self.batch.pop();
            }
        }
        Ok(())
    }
}
