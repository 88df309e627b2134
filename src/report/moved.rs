//! How many keys have another partition after a topic's partition count or client has changed.

use core::ops::Range;

use super::placed::{KEY_COLUMN_A, key_column_b};
use crate::{
    cache::{Budget, Job, Resumable},
    partitioner::PartitionCount,
    scenario::{
        Scenario, Topic, TopicId,
        hashed::{Hashing, NOWHERE},
    },
};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Moved {
    pub keys: u32,
    /// The keys that have a fixed partition before and after.
    pub compared: u32,
}

type Routing = (Hashing, PartitionCount);

/// Compares a topic of the scenario with its settings `before`. Nothing is compared if the scenario lacks the topic's keys.
pub(crate) fn count(scenario: &Scenario, id: TopicId, before: &Topic, budget: &Budget) -> Resumable<Moved> {
    static COUNT: Job<[Routing; 2], (Range<usize>, Moved)> = Job::with_cache_size(1);
    let rows = &*scenario.rows;
    let has_keys = rows.counted().is_none() && (TopicId::PAIR.contains(&id) || !rows.has_key_per_topic());
    let Some(now) = scenario.topic(id).filter(|_| has_keys) else { return Ok(Moved::default()) };
    let column = if id == TopicId::B { key_column_b(rows) } else { KEY_COLUMN_A };
    let [old, new] = [rows.hashed(before, column, budget)?, rows.hashed(now, column, budget)?];
    let key = [(old.by.clone(), before.partitions), (new.by.clone(), now.partitions)];
    let resume = |(remaining, moved): &mut (Range<usize>, Moved)| {
        budget.scan(remaining, 1, |range| {
            for row in range.filter(|row| new.has_key(*row)) {
                let partitions = [old.partition_of(row, before.partitions), new.partition_of(row, now.partitions)];
                if !partitions.contains(&NOWHERE) {
                    moved.compared += 1;
                    moved.keys += u32::from(partitions[0] != partitions[1]);
                }
            }
        })
    };
    Ok(COUNT.run((rows.cache(), key), budget, || Ok((0..rows.len(), Moved::default())), resume)?.1)
}
