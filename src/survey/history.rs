//! Misplaced records that a stream has left behind.

use alloc::vec::Vec;

use super::{Encoding, Log, Record, Topic};
use crate::{
    judge::{encoding::unframe, topic::MIN_KEYS},
    partitioner::{Partitioner, Placement, catalog::resolve},
    scenario::partitions,
};

/// A second producer has stopped once this many of its usual gaps have passed without a record from it.
const QUIET_GAPS: usize = 10;
/// A job that runs daily has stopped after this long, in milliseconds.
const QUIET_TIME: u64 = 25 * 3_600_000;

/// Sampled records that the current producer would have written elsewhere, or with another schema id.
#[derive(Clone, Copy)]
pub(crate) struct Misplaced {
    pub records: u32,
    /// The timestamp of the last.
    pub until: u64,
}

/// `None` if no record is misplaced, or if they still arrive. `topic` is the evaluation of the whole log.
pub(super) fn ended(topic: &Topic, log: &Log) -> Option<Misplaced> {
    let mut records: Vec<_> =
        log.records().filter(|record| record.key.as_ref().is_some_and(|key| !key.is_empty())).collect();
    records.sort_by_key(|record| record.time);
    let has_schema = matches!(topic.sample.encoding, Encoding::Schema(_));
    let schema = |record: &Record| unframe(record.key.as_deref()?).map(|(id, _)| id).filter(|_| has_schema);
    let (count, current_schema) = (partitions(topic.partitions() as u32), schema(records.last()?));
    let under = |partitioner: Partitioner| {
        let is_misplaced = |record: &&Record| {
            partitioner.place(record.key.as_deref(), count) != Placement::At(record.partition)
                || schema(record) != current_schema
        };
        let (first, last) = (records.iter().position(is_misplaced)?, records.iter().rposition(is_misplaced)?);
        let misplaced = records.iter().copied().filter(is_misplaced).count();
        let until = records[last].time?;
        let later = records.iter().filter(|record| record.time > Some(until)).count();
        let quiet_time = records.last()?.time?.saturating_sub(until);
        let times: Vec<_> = records.iter().copied().filter(is_misplaced).filter_map(|record| record.time).collect();
        let longest_pause = times.windows(2).map(|two| two[1] - two[0]).max().unwrap_or(0);
        // A producer that was replaced wrote from the start. One that ran beside the current producer may run again.
        let was_replaced = first < MIN_KEYS as usize && quiet_time > 2 * longest_pause;
        let has_ended = later >= (MIN_KEYS as usize).max(QUIET_GAPS * (last - first) / misplaced)
            && (was_replaced || quiet_time >= QUIET_TIME);
        has_ended.then_some(Misplaced { records: misplaced as u32, until })
    };
    let producers = topic.producers().into_iter().filter_map(|producer| resolve(&producer.client));
    producers.filter_map(under).min_by_key(|misplaced| misplaced.until)
}
