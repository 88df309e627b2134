//! Classifies how a topic's load is spread over its partitions.

use alloc::vec::Vec;

use super::{
    balance::{Balance, HOT, Loads, Subject, balance},
    stats::{Stats, at, indexes},
};

/// A partition with at most this part of the mean has almost no records.
const STARVED: f64 = 0.1;
/// With a lower mean, a partition is often empty by chance.
const MIN_MEAN: f64 = 20.0;
/// The records of a sticky batch, and its bytes: the default `batch.size`, filled with small records.
const BATCH_RECORDS: f64 = 250.0;
const BATCH_BYTES: f64 = 16_384.0;

/// What a partition's load is measured in.
#[derive(Clone, Copy, PartialEq)]
pub enum Measure<'a> {
    /// The records between two snapshots, beside the end offsets.
    Recent {
        ends: &'a [Option<u64>],
    },
    Records,
    Bytes,
}

/// What a sample of the busiest partition shows.
#[derive(Clone, Copy, PartialEq)]
pub enum Keys {
    /// There is no sample, or its records have no keys.
    Unknown,
    Present,
    /// One key [accounts for](explains_excess) what the partition has above the mean.
    Hot,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Spread {
    /// Only one partition is known.
    Single,
    /// Too many partitions are missing to judge the topic.
    Partial,
    /// Chance explains the differences.
    FewRecords,
    /// Sticky batches of records without a key would explain the differences.
    Batches,
    OnePartition,
    /// The partitions of this parity are almost empty.
    Alternating(usize),
    /// The totals drop at this partition, as if the rest had been added later.
    Plateaus(usize),
    Hot(Vec<usize>),
    /// These partitions have almost no records.
    Starved(Vec<usize>),
    Even,
}

impl Spread {
    pub fn of(values: &[Option<u64>], measure: Measure, keys: Keys) -> Self {
        let stats = Stats::of(values);
        let is_undecided = balance(stats.into(), Subject::Partitions) == Balance::Undecided;
        let (limit, floor) = (hot_from(values), (stats.mean() * STARVED) as u64);
        let hot = indexes(values.len(), &|index| values[index] >= Some(limit));
        let mut starved = indexes(values.len(), &|index| values[index].is_some_and(|value| value <= floor));
        starved.retain(|_| stats.mean() >= MIN_MEAN);
        let others = |outliers: &[&[usize]]| {
            let is_outlier = |index| outliers.iter().any(|list| list.binary_search(&index).is_ok());
            Stats::of(&(0..values.len()).map(|index| values[index].filter(|_| !is_outlier(index))).collect::<Vec<_>>())
        };
        let batch = if measure == Measure::Bytes { BATCH_BYTES } else { BATCH_RECORDS };
        // Batches leave ragged totals. Several partitions at one level were filled record by record.
        let is_level =
            |rest: Stats| rest.count >= 2 && (rest.max - rest.min) as f64 <= rest.noise(2.0) + rest.mean() / 10.0;
        let (active, ordinary) = (others(&[&starved]), others(&[&starved, &hot]));
        let parity = empty_parity(values, stats.max);
        let is_steady = keys != Keys::Unknown
            || matches!(measure, Measure::Recent { ends } if is_lasting(ends, &hot, &starved))
            || (parity.is_some() && is_level(active) && (active.count > 2 || active.mean() > 2.0 * batch))
            || (is_level(active) && active.mean() > 4.0 * batch)
            || (is_level(ordinary) && ordinary.count >= 3 && ordinary.count + 1 >= stats.count);
        let fits_batches = !is_steady
            && stats.max as f64 - stats.mean() <= stats.noise(batch) + 2.0 * batch
            && stats.mean() - stats.min as f64 <= stats.noise(batch);
        // Partitions that were added later explain neither recent traffic nor a key that stands out.
        let may_be_history = !matches!(measure, Measure::Recent { .. }) && keys != Keys::Hot;
        let plateaus = earlier_count(values).filter(|_| may_be_history).map(Self::Plateaus);
        if let Some(parity) = parity.filter(|parity| alternates_exactly(values, *parity)) {
            return Self::Alternating(parity);
        }
        match () {
            () if values.len() == 1 => Self::Single,
            () if stats.count < 2 || stats.count * 2 < values.len() as u64 => Self::Partial,
            () if is_undecided && starved.is_empty() => Self::FewRecords,
            () if hot.is_empty() && starved.is_empty() && plateaus.is_none() => {
                if stats.count < values.len() as u64 {
                    Self::Partial
                } else {
                    Self::Even
                }
            }
            () if fits_batches && plateaus.is_none() => Self::Batches,
            () if stats.total - stats.max <= stats.total / 1000 => Self::OnePartition,
            // Partitions that are either equally busy or empty have few keys, and none of them is hot.
            () => parity.map(Self::Alternating).or(plateaus).unwrap_or_else(|| {
                match (hot.is_empty() || is_level(active), starved.is_empty()) {
                    (false, _) => Self::Hot(hot),
                    (true, false) => Self::Starved(starved),
                    (true, true) => Self::FewRecords,
                }
            }),
        }
    }

    /// Whether the totals say nothing reliable about the current traffic.
    pub const fn is_inconclusive(&self) -> bool {
        matches!(self, Self::Partial | Self::FewRecords | Self::Batches | Self::Plateaus(_))
    }

    pub const fn is_skewed(&self) -> bool {
        matches!(self, Self::OnePartition | Self::Alternating(_) | Self::Hot(_) | Self::Starved(_))
    }
}

/// Whether the busiest of small partitions is within chance, if keys repeat with this [dispersion](Loads::Sample).
///
/// The repeats in a sample of larger partitions say nothing about chance: there, a few busy keys are a lasting skew.
pub fn is_chance(stats: Stats, dispersion: f64) -> bool {
    const MAX_MEAN: f64 = 50.0;
    let (skew, mean) = (stats.skew(), stats.mean());
    let loads = Loads::Sample { skew, mean, dispersion };
    mean <= MAX_MEAN && dispersion < mean && balance(loads, Subject::Partitions) == Balance::Undecided
}

/// Whether a key with this share of the busiest partition accounts for half of what that partition has above the mean.
pub fn explains_excess(key_share: f64, stats: Stats) -> bool {
    key_share >= (1.0 - 1.0 / stats.skew()) / 2.0
}

/// Whether the partitions between the empty ones were filled in turns. Neither chance nor batches gives that, even with few records.
fn alternates_exactly(values: &[Option<u64>], empty_parity: usize) -> bool {
    const MIN_PARTITIONS: u64 = 4;
    const MIN_RECORDS: u64 = 5;
    let filled = Stats::of(&values.iter().copied().skip(1 - empty_parity).step_by(2).collect::<Vec<_>>());
    filled.count >= MIN_PARTITIONS && filled.min >= MIN_RECORDS && filled.max - filled.min <= 1
}

/// Whether the end offsets single out the same partitions as the recent traffic, by more than batches explain.
fn is_lasting(ends: &[Option<u64>], hot: &[usize], starved: &[usize]) -> bool {
    let stats = Stats::of(ends);
    let excess = |index: &usize| at(ends, *index).map_or(0.0, |end| end as f64 - stats.mean());
    let margin = |part: f64| stats.noise(BATCH_RECORDS).max(stats.mean() * part);
    hot.iter().any(|index| excess(index) > margin(HOT - 1.0))
        || starved.iter().any(|index| -excess(index) > margin(0.5))
}

/// The value from which a partition is hot.
pub fn hot_from(values: &[Option<u64>]) -> u64 {
    let stats = Stats::of(values);
    if balance(stats.into(), Subject::Partitions) == Balance::Uneven {
        libm::ceil(stats.mean() * HOT) as u64
    } else {
        u64::MAX
    }
}

/// The earlier partition count, if the values form two plateaus and the second is much lower.
pub fn earlier_count(values: &[Option<u64>]) -> Option<usize> {
    let first = (*values.first()?)?;
    let count = values.iter().position(|value| value.is_some_and(|value| value * 3 < first * 2))?;
    let (old, new) = (Stats::of(&values[..count]), Stats::of(&values[count..]));
    let is_flat = old.max * 3 <= old.min * 4 && new.max <= new.min * 2;
    (old.count >= 2 && is_flat && new.max * 3 <= old.min * 2 && old.min >= 100).then_some(count)
}

/// The parity of the partitions that are empty or nearly so, if the others all have records.
fn empty_parity(values: &[Option<u64>], max: u64) -> Option<usize> {
    let fits = |parity| {
        (0..).zip(values).all(|(index, value)| value.is_some_and(|value| (value * 100 <= max) == (index % 2 == parity)))
    };
    (0..2).find(|parity| values.len() >= 4 && fits(*parity))
}
