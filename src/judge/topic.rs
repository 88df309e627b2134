//! What is known about one topic, and what its records show to be wrong.

use alloc::{sync::Arc, vec::Vec};

use super::sample::{Mixed, Sample};
use crate::{
    key::Format,
    partitioner::{PartitionCount, Partitioner, Placement},
};

/// Partitioners that differ only in their sign handling agree on half the keys or more, so fewer keys prove nothing by themselves.
pub const MIN_KEYS: u32 = 30;
/// Fewer records in one partition are a lookup, not a sample.
const MIN_PINNED_RECORDS: u32 = 5;
/// A fit is no coincidence if chance gives it less than once in this many tries.
pub const MIN_ODDS: u64 = 1_000_000;

/// From one null key in this many records, a join by key is broken.
const ONE_IN: u32 = 50;
pub(crate) const MAX_NULL_SHARE: f64 = 1.0 / ONE_IN as f64;

/// A value is `None` or empty if it is unknown.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TopicFacts {
    pub partitions: Option<u32>,
    /// The serializer that turns a sampled key into the bytes that are hashed.
    pub format: Option<Format>,
    /// The current partitioner is one of these.
    pub partitioners: Vec<Partitioner>,
    pub records: Option<Records>,
}

/// Sampled records, and how they fit the known partitioners.
#[derive(Clone, Debug, PartialEq)]
pub struct Records {
    pub sample: Arc<Sample>,
    /// The number of records with a key.
    pub keyed: u32,
    /// The number of records with a null key.
    pub nulls: u32,
    /// The partition count of each identified producer.
    pub producers: Vec<u32>,
    /// Whether one partitioner explains every record, at the topic's partition count if that is known.
    pub fits: bool,
    /// Whether the client that the user named would put some key elsewhere.
    pub contradicts_client: bool,
    /// Whether one partition was sampled, and offsets show records in others.
    pub is_partial: bool,
}

/// What is wrong within one topic. A cause precedes its symptoms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// Every key is null or empty, which harms only a join.
    NoKeys,
    MixedKeys(Mixed),
    /// Different keys are all in this partition, and no hash explains that.
    Pinned(u32),
    /// Several partitioners, key formats or partition counts were used.
    SeveralProducers,
    SplitKeys,
    /// The records fit this lower partition count.
    EarlierCount(u32),
}

impl TopicFacts {
    pub fn sample(&self) -> Option<&Sample> {
        Some(&self.records.as_ref()?.sample)
    }

    pub fn fault(&self) -> Option<Fault> {
        let Records { sample, producers, .. } = self.records.as_ref()?;
        let earlier_count = producers.first().copied().filter(|count| Some(*count) < self.partitions);
        let faults = [
            sample.keys.is_empty().then_some(Fault::NoKeys),
            sample.mixed.map(Fault::MixedKeys),
            self.only_partition().filter(|_| self.would_be_spread()).map(Fault::Pinned),
            (producers.len() > 1).then_some(Fault::SeveralProducers),
            (sample.split > 0).then_some(Fault::SplitKeys),
            earlier_count.map(Fault::EarlierCount),
        ];
        faults.into_iter().flatten().next()
    }

    /// Whether more records have a null key than a few strays. They match nothing in a join.
    pub fn lacks_keys(&self) -> bool {
        const MIN_NULLS: u32 = 5;
        self.records.as_ref().is_some_and(|records| records.nulls >= MIN_NULLS.max(records.keyed / ONE_IN))
    }

    /// The partition that has all of several sampled keys, unless the topic is known to have no other.
    pub fn only_partition(&self) -> Option<u32> {
        let Records { sample, keyed, .. } = self.records.as_ref()?;
        sample
            .keys
            .get(1)?
            .partition()
            .filter(|_| sample.partitions == 1 && *keyed >= MIN_PINNED_RECORDS && self.partitions != Some(1))
    }

    /// Whether hashing would not have put the keys into one partition. If it would, only that partition was read.
    fn would_be_spread(&self) -> bool {
        let (Some(records), Some(count)) = (&self.records, self.partitions) else { return false };
        let has_many_keys = u64::from(count).saturating_pow(records.sample.keys.len() as u32) > MIN_ODDS;
        !records.is_partial && if has_many_keys { !records.fits } else { records.contradicts_client }
    }

    /// Whether this topic's producer would put some key of another topic's sample elsewhere than it is.
    pub(super) fn moves_keys_of(&self, sample: &Sample) -> bool {
        let (Some(format), Some(count)) = (self.format, self.partitions.and_then(PartitionCount::new)) else {
            return false;
        };
        let moves = |partitioner: &Partitioner| {
            sample.probes().any(|key| {
                match format.bytes(key.bytes).map(|bytes| partitioner.place(Some(&bytes), count)) {
                    Ok(Placement::At(partition)) => key.partition() != Some(partition),
                    _ => false,
                }
            })
        };
        !self.partitioners.is_empty() && self.partitioners.iter().all(moves)
    }
}
