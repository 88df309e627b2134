//! How much of a topic its observed records cover, and which partition count they imply.
//!
//! [`Seen`] has the records that were read from a real topic. A *row* of it is a distinct pair of key and partition.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use serde::Serialize;

use super::weighting::Weighting;
use crate::{report::label, scenario::Seen};

/// With fewer records, a partition is often empty by chance.
pub(super) const MIN_RECORDS: u64 = 20;
/// Users who read only the last N records of each partition are assumed to choose a multiple of this, such as 500 or 1,000.
const ROUND_LIMIT: u64 = 100;
/// Transaction markers at either end of a partition's sample take up to this many offsets.
const MAX_MARKERS: u64 = 2;
/// The most records that are assumed to arrive in a typical partition while it is read.
const MAX_ARRIVALS: u64 = 50;

/// How much of a topic a sample of its records covers: the number of partitions, the partition count that it implies, and its top key.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Coverage {
    /// The number of partitions with at least one record in the sample.
    pub partitions: u32,
    /// The highest partition number in the sample plus one: the topic has at least this many partitions.
    pub least_count: u32,
    /// The partition count inferred from the keys; `None` if no count of at least `least_count` fits them.
    ///
    /// It is the largest count at which one partitioner computes their observed partitions, since a divisor of the true count can fit too.
    /// If there is none, it is the count of an identified producer.
    pub count: Option<u32>,
    /// The number of records per partition at which the sample appears to be cut off, as by `kcat -o -1000`; otherwise `None`.
    ///
    /// It is detected if the largest number of records in a partition is a multiple of 100, and several partitions have it, or if
    /// most partitions that were not read from their start span about the same round number of offsets.
    pub cap: Option<u32>,
    /// The key with the most records in one partition, as [`label()`] shows it; `None` for the null key.
    pub top_key: Option<String>,
    /// The partition in which `top_key` has the most records.
    pub top_partition: u32,
    /// The share of the records in `top_partition` that have `top_key`, 0 to 1.
    pub top_share: f64,
    /// The number of records in the sample, with or without a key.
    pub records: u32,
    /// The share of the records that the fullest partition has.
    #[serde(skip)]
    pub(crate) busiest_share: f64,
    #[serde(skip)]
    pub(crate) has_offsets: bool,
    #[serde(skip)]
    pub(crate) weighting: Weighting,
    #[serde(skip)]
    pub(crate) empty_keys: EmptyKeys,
}

/// The sampled records whose key has length 0, which is not the same as a null key.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct EmptyKeys {
    pub records: u32,
    /// Whether they are in more partitions than a resize or a second producer would explain.
    pub is_spread: bool,
    /// Whether they are most of some partition's records.
    pub dominates_partition: bool,
}

impl EmptyKeys {
    fn of(seen: &Seen, records_by_partition: &BTreeMap<u32, u64>) -> Self {
        let rows = (0..seen.len()).filter(|row| seen.table().cell(*row, 0).is_some_and(<[u8]>::is_empty));
        let entries: Vec<_> = rows.filter_map(|row| seen.at(row)).collect();
        Self {
            records: entries.iter().map(|entry| entry.records).fold(0, u32::saturating_add),
            is_spread: entries.len() > 2,
            dominates_partition: entries.iter().any(|entry| {
                let total = records_by_partition.get(&entry.partition).copied().unwrap_or(0);
                total >= MIN_RECORDS && 2 * u64::from(entry.records) > total
            }),
        }
    }
}

/// The limit that the records' offsets suggest. Record counts miss it in a live, transactional or compacted topic, and if only one
/// partition reached it.
fn limit_from_offsets(seen: &Seen) -> Option<u32> {
    let mut ranges = BTreeMap::<u32, [u64; 2]>::new();
    for row in 0..seen.len() {
        let [first, last] = seen.offsets(row)?;
        let range = ranges.entry(seen.partition(row)?).or_insert([first, last]);
        *range = [range[0].min(first), range[1].max(last)];
    }
    let round_limit = |[first, last]: [u64; 2]| {
        let span = last.saturating_sub(first) + 1;
        let magnitude = 10_u64.pow((span + MAX_MARKERS).ilog10());
        let limit = (span + MAX_MARKERS) / magnitude * magnitude;
        (limit >= ROUND_LIMIT && span <= limit + MAX_ARRIVALS.min(limit / 20)).then_some(limit)
    };
    let limits: Vec<_> = ranges.values().filter(|[first, _]| *first > 0).copied().map(round_limit).collect();
    let mut votes = BTreeMap::<u64, usize>::new();
    for limit in limits.iter().flatten() {
        *votes.entry(*limit).or_default() += 1;
    }
    let (limit, _) = votes.into_iter().find(|(_, partitions)| 2 * partitions > limits.len())?;
    limit.try_into().ok().filter(|_| ranges.len() > 1)
}

impl Coverage {
    /// Measures a topic's observed records. `count` stays `None`, since it needs the identified producers.
    pub(super) fn of(seen: &Seen) -> Self {
        let mut records_by_partition = BTreeMap::<u32, u64>::new();
        // The row with the most records.
        let mut top_row = 0;
        for row in 0..seen.len() {
            let Some(partition) = seen.partition(row) else { continue };
            *records_by_partition.entry(partition).or_default() += u64::from(seen.records(row));
            if seen.records(row) > seen.records(top_row) {
                top_row = row;
            }
        }
        // `None` if there are no rows, or this one has no valid partition number.
        let Some(top) = seen.at(top_row) else { return Self::default() };
        let Some((highest_partition, _)) = records_by_partition.last_key_value() else { return Self::default() };
        let max_records = records_by_partition.values().copied().max().unwrap_or(0);
        let partitions_at_max = records_by_partition.values().filter(|total| **total == max_records).count();
        // Several partitions with exactly the same round number of records suggest a limit on reading, not their real size.
        let is_cut_off = max_records.is_multiple_of(ROUND_LIMIT) && partitions_at_max > 1;
        let top_partition_records = records_by_partition.get(&top.partition).map_or(1.0, |total| *total as f64);
        Self {
            partitions: records_by_partition.len() as u32,
            least_count: highest_partition + 1,
            count: None,
            cap: is_cut_off.then_some(max_records as u32).or_else(|| limit_from_offsets(seen)),
            top_key: top.key.map(label),
            top_partition: top.partition,
            top_share: f64::from(top.records) / top_partition_records,
            records: records_by_partition.values().sum::<u64>().try_into().unwrap_or(u32::MAX),
            busiest_share: max_records as f64 / records_by_partition.values().sum::<u64>() as f64,
            has_offsets: top.offsets.is_some(),
            weighting: Weighting::None,
            empty_keys: EmptyKeys::of(seen, &records_by_partition),
        }
    }

    /// Whether the sample's record counts misrepresent the load of a topic with this partition count.
    pub(crate) fn is_biased(&self, partitions: u32) -> bool {
        // Trying a higher partition count does not make a sample of every real partition partial.
        let has_every_partition = self.partitions > 1 && self.count == Some(self.partitions);
        self.weighting == Weighting::MissesTraffic
            || self.cap.is_some()
            || (self.is_partial(partitions) && !has_every_partition)
    }

    /// Whether the sample misses a partition of a topic whose partition count is `partitions`. Always false below 20 records, where a
    /// partition is often empty by chance.
    pub(crate) fn is_partial(&self, partitions: u32) -> bool {
        self.partitions < partitions && u64::from(self.records) >= MIN_RECORDS
    }

    /// Whether the sample is from one partition, and one key has at least half of its records.
    #[cfg(feature = "say")]
    pub(crate) fn is_one_partition_with_dominant_key(&self) -> bool {
        self.partitions == 1 && self.top_share >= 0.5
    }
}
