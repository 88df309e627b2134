//! The hypotheses about a topic's producer: every combination of a partitioner from the catalog, a key format that accepts the
//! keys, and a partition count that the topic has or may have had.
//!
//! They are tested on [`Seen`], the records observed in a real topic. A *row* of it is a distinct pair of key and partition.

use alloc::{borrow::Cow, vec::Vec};

use crate::{
    key::Format,
    order::OrderBy,
    partitioner::{
        Handling, PartitionCount, Partitioner, Rule, Takes,
        catalog::{self, KAFKA},
    },
    scenario::{Seen, Topic, partitions},
};

/// A way in which a producer may partition keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Hypothesis {
    pub(super) partitioner: Partitioner,
    pub(super) format: Format,
    pub(super) count: PartitionCount,
}

impl Hypothesis {
    /// The hypothesis that a producer uses this partitioner, key format and partition count. `None` for a partitioner that does not hash,
    /// and for [`Format::Pattern`], whose bytes also depend on a text template that a hypothesis does not hold.
    ///
    /// The partitioner is normalized to what decides the partition of a non-empty key, so that equivalent clients compare equal.
    pub(super) fn new(client: &Partitioner, format: Format, count: PartitionCount) -> Option<Self> {
        let hashes_key = matches!(client.rule, Rule::Hash(..));
        if !hashes_key || format == Format::Pattern {
            return None;
        }
        let hashed_part = match client.takes {
            // Both hash the whole key. `Text` only rejects invalid UTF-8.
            Takes::Bytes | Takes::Text => Takes::Bytes,
            // These hash only a part of the key, which changes its partition: `TextCut` truncates a non-ASCII key, and `Unframed` skips a
            // Schema Registry header.
            partial @ (Takes::TextCut | Takes::Unframed) => partial,
        };
        let partitioner =
            Partitioner { takes: hashed_part, null_key: Handling::Hashed, empty_key: Handling::Hashed, ..*client };
        Some(Self { partitioner, format, count })
    }

    /// A topic's configured producer. `None` where [`Self::new`] is, and if the topic has unequal hash ranges, as Kinesis shards can.
    pub(super) fn configured(topic: &Topic) -> Option<Self> {
        let has_unequal_ranges = topic.ranges(topic.partitions).next().is_some();
        if has_unequal_ranges {
            return None;
        }
        Self::new(topic.partitioner(), topic.format, topic.partitions)
    }

    pub(super) fn has_format_and_count_of(&self, other: &Self) -> bool {
        (self.format, self.count) == (other.format, other.count)
    }

    /// Whether both compute the same partition for every possible key.
    pub(super) fn agrees(&self, other: &Self) -> bool {
        self.has_format_and_count_of(other) && self.partitioner.agrees(&other.partitioner)
    }

    /// A key's partition; `None` if the format or the partitioner rejects the key.
    pub(super) fn partition(&self, key: &[u8]) -> Option<u32> {
        let bytes = self.format.bytes(key).ok()?;
        let digest = self.partitioner.digest(Some(&bytes)).ok()?;
        Some(self.partitioner.reduce(digest, self.count))
    }

    /// The catalog ids of the equivalent partitioners that accept this key. Those that are a client's default come first.
    pub(super) fn clients(&self, key: &[u8]) -> Vec<&'static str> {
        let bytes = self.format.bytes(key).unwrap_or_default();
        let is_match = |client: &&Partitioner| client.agrees(&self.partitioner) && client.digest(Some(&bytes)).is_ok();
        let is_default = |id: &str| catalog::row(id).is_some_and(|entry| entry.default_in.is_some());
        let mut ids: Vec<_> = KAFKA.iter().filter(is_match).map(|client| client.id).collect();
        ids.order_by_key(|id| !is_default(id));
        ids
    }
}

/// Up to this partition count, every smaller count is tested as well. Above it, only fractions of it and [`COMMON_COUNTS`] are.
const MAX_EXHAUSTIVE_COUNT: u32 = 64;
const COMMON_COUNTS: [u32; 22] = [2, 3, 4, 5, 6, 8, 9, 10, 12, 15, 16, 18, 20, 24, 25, 30, 32, 36, 40, 48, 50, 60];
/// A topic is assumed to have grown by at most this factor, when fractions of its partition count are tested.
const MAX_GROWTH_FACTOR: u32 = 8;

/// The partition counts to test, likeliest first and without duplicates.
pub(super) fn plausible_counts(configured: PartitionCount, highest_partition: u32) -> Vec<PartitionCount> {
    let configured = configured.get();
    let min_count = highest_partition.saturating_add(1);
    // A small sample may miss the last partitions, so allow for a quarter more, and at least one more.
    let near_min_count = min_count..=min_count + min_count / 4 + 1;
    let mut counts = Vec::new();
    let mut add = |count: u32| {
        let clamped = partitions(count);
        if !counts.contains(&clamped) {
            counts.push(clamped);
        }
    };
    if configured >= min_count {
        add(configured);
        // A partition count never decreases, so it has never been above the configured one.
        // With one partition, every partitioner would fit.
        near_min_count.filter(|count| (2..configured).contains(count)).for_each(&mut add);
    } else {
        // The configured count is wrong: records were observed in a partition that it does not have.
        near_min_count.for_each(&mut add);
    }
    // Counts below `min_count` are tested too, since old records may have been written before the topic grew.
    counts_before_increase(configured.max(min_count)).into_iter().for_each(add);
    counts
}

/// The partition counts that a topic may have had before it was increased to `current`, likeliest first.
fn counts_before_increase(current: u32) -> Vec<u32> {
    if current <= MAX_EXHAUSTIVE_COUNT {
        return (2..current).rev().collect();
    }
    let growth_factors = (2..=MAX_GROWTH_FACTOR).filter(|factor| current.is_multiple_of(*factor));
    growth_factors.map(|factor| current / factor).chain(COMMON_COUNTS).collect()
}

/// Infers the partition count: the largest at which some partitioner computes the observed partition of every key in a sample of `rows`.
/// `None` if no count from `min_count` up does, or if there are too few keys to tell.
///
/// The largest is the right one, since `hash % 12` and `hash % 6` are equal whenever the first is below 6. Records that were read only
/// from partitions 0 to 5 of 12 therefore fit both counts, while those of a topic with 6 partitions do not fit 12.
pub(super) fn largest_count(seen: &Seen, rows: &[u32], format: Format, min_count: u32) -> Option<u32> {
    /// If a wrong count fits each key with probability 1/2, it fits this many once in a billion times.
    const MIN_KEYS: usize = 30;
    const MAX_KEYS: usize = 128;
    let sample: Vec<_> = sample_evenly(rows, MAX_KEYS)
        .into_iter()
        .filter_map(|row| seen.key_and_partition(row as usize))
        .filter_map(|(key, partition)| Some((format.bytes(key).ok()?, partition)))
        .collect();
    if sample.len() < MIN_KEYS {
        return None;
    }
    distinct_partitioners()
        .into_iter()
        .filter_map(|partitioner| largest_count_for(partitioner, &sample, min_count))
        .max()
}

/// The largest partition count at which `partitioner` fits all of `sample`, which has serialized keys with their observed partitions.
fn largest_count_for(partitioner: Partitioner, sample: &[(Cow<[u8]>, u32)], min_count: u32) -> Option<u32> {
    const MAX_COUNT: u32 = 1_024;
    let mut digests = Vec::new();
    for (key, observed) in sample {
        digests.push((partitioner.digest(Some(key)).ok()?, *observed));
    }
    let fits = |count: &u32| {
        digests.iter().all(|(digest, observed)| partitioner.reduce(*digest, partitions(*count)) == *observed)
    };
    let largest = (min_count.max(2)..=MAX_COUNT).rev().find(fits)?;
    // A fit at the limit shows nothing. If the hash is the key's number, key 3 is in partition 3 at every count above 3.
    (largest < MAX_COUNT).then_some(largest)
}

/// At most `max_size` evenly spaced rows.
pub(super) fn sample_evenly(rows: &[u32], max_size: usize) -> Vec<u32> {
    let size = rows.len().min(max_size);
    (0..size).filter_map(|index| rows.get(index * rows.len() / size).copied()).collect()
}

/// One of each class of equivalent Kafka partitioners that hash the key.
pub(super) fn distinct_partitioners() -> Vec<Partitioner> {
    let mut distinct: Vec<Partitioner> = Vec::new();
    for client in KAFKA {
        // Only the normalized partitioner is kept, so any format and count will do.
        if let Some(hypothesis) = Hypothesis::new(client, Format::Text, PartitionCount::ONE)
            && !distinct.iter().any(|known| known.agrees(client))
        {
            distinct.push(hypothesis.partitioner);
        }
    }
    distinct
}

/// Each format that accepts all `keys`, with the serialized keys. Of formats that give the same bytes, only the first is included.
///
/// `schema` is the Schema Registry id, which some formats write before the key.
pub(super) fn distinct_formats(keys: &[&[u8]], schema: u32) -> Vec<(Format, Vec<Vec<u8>>)> {
    let mut formats: Vec<(Format, Vec<Vec<u8>>)> = Vec::new();
    // `from_id` gives the same format with this schema id.
    for format in Format::ALL.iter().filter_map(|format| Format::from_id(format.id(), schema)) {
        let bytes: Result<Vec<_>, _> = keys.iter().map(|key| format.bytes(key).map(Cow::into_owned)).collect();
        if let Ok(bytes) = bytes
            && !formats.iter().any(|(_, other)| *other == bytes)
        {
            formats.push((format, bytes));
        }
    }
    formats
}
