//! A topic's values by partition, from any number of sources.

use alloc::{format, string::String, vec::Vec};
use core::mem::replace;
use serde::Serialize;

use crate::observed::{
    Field, Unit,
    source::{Fact, MAX_COUNT},
    stats::{Stats, at, indexes},
};

/// Two snapshots show the current load if they differ by this many records per partition.
const MIN_RECENT: u64 = 10;
/// Kafka's default `log.retention.check.interval.ms`, in seconds.
const RETENTION_CHECK: u64 = 300;

/// A topic's offsets, sizes, lag and consumers, as the output of Kafka's tools gives them.
///
/// Lists are indexed by partition and have `None` for an unknown value. A list that the output does not have is empty, and absent in JSON.
/// A snapshot is one run of a command that prints offsets or lag.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ObservedTopic {
    /// The topic name; empty if the output does not have it.
    pub name: String,
    /// The partition count that the output states, or the highest partition number plus one; `None` if unknown.
    pub partitions: Option<u32>,
    /// By partition, the latest end offset (which includes deleted records), or the record count if the output has counts. Empty if it has
    /// neither.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub records: Vec<Option<u64>>,
    /// By partition, the number of records written between the last two snapshots of end offsets. Empty without two comparable snapshots.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub recent: Vec<Option<u64>>,
    /// By partition, the end offset minus the earliest offset. Empty unless the output has both and some records have been deleted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub retained: Vec<Option<u64>>,
    /// By partition, the size of the largest replica in bytes, as from `kafka-log-dirs`. Empty if the output has no sizes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub bytes: Vec<Option<u64>>,
    /// By partition, the latest lag of the diagnosed consumer group, in records. Empty if the output has no lag.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub lag: Vec<Option<u64>>,
    /// By partition, the group's lag in the snapshot before that of [`lag`](Self::lag), in records. Empty without two snapshots.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub lag_before: Vec<Option<u64>>,
    /// By partition, the assigned consumer, numbered from 1 in the order of the consumer ids; 0 if it is unassigned. Empty if the output
    /// has no assignment, and for a share group.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub consumers: Vec<Option<u64>>,
    /// The load of the busiest partition divided by the mean: 1 is even. `None` if the output has no measure of load.
    ///
    /// Load is `recent` if that averages at least 10 records per partition, or else the first non-empty of `retained`, `records` and
    /// `bytes`.
    pub skew: Option<f64>,
    /// Whether `records` are end offsets.
    #[serde(skip)]
    pub(crate) is_lifetime: bool,
    #[serde(skip)]
    pub(crate) is_compacted: bool,
    /// The earliest offsets.
    #[serde(skip)]
    pub(crate) starts: Vec<Option<u64>>,
    /// When they were read, in seconds.
    #[serde(skip)]
    pub(super) starts_time: Option<u64>,
    /// The last stable offsets at the latest snapshot.
    #[serde(skip)]
    pub(crate) stable: Vec<Option<u64>>,
    /// The seconds between commits that a watch of the group saw, or allows for.
    #[serde(skip)]
    pub(crate) commit_seconds: Vec<Option<u64>>,
    /// The partitions that have a consumer and records, but no committed offset.
    #[serde(skip)]
    pub(crate) uncommitted: Vec<usize>,
    /// The snapshots of `lag_before` and of `lag`.
    #[serde(skip)]
    pub(super) snapshots: [Snapshot; 2],
    /// Whether only its higher lag put the last snapshot before the previous one. An offset reset looks the same.
    #[serde(skip)]
    pub(crate) is_reordered: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Snapshot {
    ends: Vec<Option<u64>>,
    /// In seconds.
    time: Option<u64>,
}

/// What load is measured in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Metric {
    Recent,
    Retained,
    Records,
    Bytes,
    Partitions,
}

impl Metric {
    pub(crate) const fn unit(self) -> Unit {
        match self {
            Self::Recent => Unit::RecentRecords,
            Self::Retained => Unit::RetainedRecords,
            Self::Records => Unit::Records,
            Self::Bytes => Unit::Bytes,
            Self::Partitions => Unit::Partitions,
        }
    }
}

impl ObservedTopic {
    /// The best known measure of load.
    pub(crate) fn metric(&self) -> Metric {
        match () {
            () if Stats::of(&self.recent).total >= MIN_RECENT * self.recent.len().max(1) as u64 => Metric::Recent,
            () if !self.retained.is_empty() => Metric::Retained,
            () if self.records.is_empty() => Metric::Bytes,
            () => Metric::Records,
        }
    }

    pub(crate) fn values(&self, metric: Metric) -> &[Option<u64>] {
        match metric {
            Metric::Recent => &self.recent,
            Metric::Retained => &self.retained,
            Metric::Records => &self.records,
            Metric::Bytes => &self.bytes,
            Metric::Partitions => &[],
        }
    }

    pub(crate) fn load(&self) -> &[Option<u64>] {
        self.values(self.metric())
    }

    /// Such as `orders-4`.
    pub(crate) fn partition_name(&self, partition: usize) -> String {
        if self.name.is_empty() { format!("partition {partition}") } else { format!("{}-{partition}", self.name) }
    }

    /// The records written to a partition between the two snapshots of its lag.
    pub(crate) fn traffic(&self, partition: usize) -> Option<u64> {
        at(&self.snapshots[1].ends, partition)?.checked_sub(at(&self.snapshots[0].ends, partition)?)
    }

    pub(super) fn interval(&self) -> Option<u64> {
        Some(self.snapshots[0].time?.abs_diff(self.snapshots[1].time?)).filter(|seconds| *seconds > 0)
    }

    /// Whether a snapshot was taken before the latest one, given that their end offsets are equal. Without new records, lag only falls.
    fn precedes(&self, lag: &[Option<u64>], time: Option<u64>) -> bool {
        if let Some((time, latest)) = time.zip(self.snapshots[1].time) {
            return time < latest;
        }
        let mut pairs = self.lag.iter().zip(lag).filter_map(|(latest, lag)| latest.zip(*lag));
        pairs.clone().any(|(latest, lag)| lag > latest) && pairs.all(|(latest, lag)| lag >= latest)
    }

    /// Adds the facts of one source. Returns `false` if some end offsets rose and others fell.
    pub(super) fn add(&mut self, facts: &[&Fact], time: Option<u64>) -> bool {
        let get = |field| facts.iter().find(|fact| fact.field == field).map_or_default(|fact| fact.values.clone());
        let (ends, lag) = (get(Field::EndOffsets), get(Field::Lag));
        for fact in facts {
            let count = if fact.field == Field::PartitionCount { fact.at(0) } else { Some(fact.values.len() as u64) };
            self.partitions =
                self.partitions.max(count.and_then(|count| count.try_into().ok()).filter(|count| *count > 0));
            self.is_compacted |= fact.field == Field::Compacted;
        }
        let (mut is_older, mut is_comparable) = (false, true);
        if self.is_lifetime && !ends.is_empty() {
            let pairs: Vec<_> = (0..ends.len()).map(|index| at(&self.records, index).zip(ends[index])).collect();
            let grew = pairs.iter().flatten().any(|(old, new)| new > old);
            let shrank = pairs.iter().flatten().any(|(old, new)| new < old);
            (is_older, is_comparable) = (!grew && (shrank || self.precedes(&lag, time)), !(grew && shrank));
            self.is_reordered = is_older && !shrank && time.zip(self.snapshots[1].time).is_none();
            // Offsets that are all zero are the earliest ones, not an earlier snapshot.
            let has_records = Stats::of(&ends).total > 0 && Stats::of(&self.records).total > 0;
            self.recent.clear();
            if !is_comparable {
                self.lag.clear();
            } else if has_records {
                self.recent.extend(pairs.iter().map(|pair| pair.map(|(old, new)| old.abs_diff(new))));
            }
        }
        if !lag.is_empty() && (lag != self.lag || ends != self.snapshots[1].ends || time > self.snapshots[1].time) {
            let snapshot = Snapshot { ends, time };
            if is_older && !self.lag.is_empty() {
                (self.lag_before, self.snapshots[0]) = (lag, snapshot);
            } else {
                self.stable.clear();
                self.lag_before = replace(&mut self.lag, lag);
                self.snapshots[0] = replace(&mut self.snapshots[1], snapshot);
            }
        }
        for fact in facts {
            let list = match fact.field {
                Field::EndOffsets | Field::Records => {
                    self.is_lifetime = fact.field == Field::EndOffsets;
                    &mut self.records
                }
                Field::StartOffsets => {
                    self.starts_time = time;
                    &mut self.starts
                }
                Field::StableOffsets => &mut self.stable,
                Field::CommitSeconds => &mut self.commit_seconds,
                Field::Bytes => &mut self.bytes,
                Field::Owners => &mut self.consumers,
                _ => continue,
            };
            if !is_older || list.is_empty() {
                list.clone_from(&fact.values);
            }
        }
        is_comparable
    }

    /// Whether the earliest offsets were read so long after the other offsets that they cannot be compared.
    pub(super) fn has_later_starts(&self) -> bool {
        let ends =
            if self.snapshots[1].ends.is_empty() && self.is_lifetime { &self.records } else { &self.snapshots[1].ends };
        self.starts.iter().zip(ends).any(|(start, end)| end.is_some() && start > end)
            || self.starts_time.zip(self.snapshots[1].time).is_some_and(|(starts, lag)| starts > lag + RETENTION_CHECK)
    }

    /// Gives all lists the same length and derives the rest. In extracted values, a missing lag was just not logged.
    pub(super) fn finish(&mut self, is_extracted: bool) {
        let count = MAX_COUNT.min(self.partitions.unwrap_or(0) as usize);
        let Self { records, recent, bytes, lag, lag_before, consumers, .. } = self;
        for list in [records, recent, bytes, lag, lag_before, consumers] {
            if !list.is_empty() {
                list.resize(count, None);
            }
        }
        for consumer in &mut self.consumers {
            *consumer = consumer.filter(|number| *number <= MAX_COUNT as u64);
        }
        if self.is_lifetime && Stats::of(&self.starts).total > 0 {
            let retained = |index| Some(at(&self.records, index)?.saturating_sub(at(&self.starts, index)?));
            self.retained = (0..count).map(retained).collect();
        }
        let has_records = |index| at(&self.snapshots[1].ends, index) > Some(0) && at(&self.retained, index) != Some(0);
        self.uncommitted = indexes(if is_extracted { 0 } else { self.lag.len() }, &|index| {
            self.lag[index].is_none() && at(&self.consumers, index) > Some(0) && has_records(index)
        });
        let load = Stats::of(self.load());
        self.skew = (load.count > 0).then(|| load.skew());
    }

    /// The partitions with a value that the output should have had.
    pub(crate) fn gaps(&self) -> Vec<usize> {
        let lists = [self.load(), &self.lag, &self.consumers];
        indexes(lists.iter().map(|list| list.len()).max().unwrap_or(0), &|index| {
            // An empty partition has no committed offset.
            let is_expected = at(&self.records, index) == Some(0) || self.uncommitted.binary_search(&index).is_ok();
            !is_expected && lists.iter().any(|list| list.get(index) == Some(&None))
        })
    }
}
