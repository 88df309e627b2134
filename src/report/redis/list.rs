//! The Redis side of the page's key list: a key's slots, and the keys on a master.

use alloc::{borrow::Cow, rc::Rc, string::String, vec::Vec};

use super::{
    KeySettings, Owners, Placements, RedisReport, Rename, TOPIC_B_PATTERN,
    slots::{SlotsByStrategy, Tagging},
};
use crate::{
    cache::{Job, Resumable},
    key,
    redis::{Slot, cluster::Cluster, slot},
    report::{label, placed::key_column_b},
    scenario::{Redis, Scenario},
};

/// How input keys become Redis keys.
pub(in crate::report) struct RedisKeys<'a> {
    redis: Cow<'a, Redis>,
    rename: Rename,
}

impl<'a> RedisKeys<'a> {
    pub fn new(scenario: &'a Scenario, report: &RedisReport) -> Self {
        let rename = report.tagging.as_ref().map_or(Rename::Keep, |tagging| tagging.rename.clone());
        Self { redis: scenario.effective_redis(), rename }
    }

    /// The label of a literal key after the hash-tag what-if; `None` if that renames nothing.
    pub fn new_name(&self, key: &[u8]) -> Option<String> {
        (self.rename != Rename::Keep).then(|| label(&self.rename.apply(&key::text(key))))
    }

    /// The slot for each pattern, given the input key in topics A and B.
    pub fn slots(&self, key_a: &[u8], key_b: &[u8]) -> Vec<u16> {
        let slot_for = |(index, pattern)| {
            let key = key::text(if index == TOPIC_B_PATTERN { key_b } else { key_a });
            self.slot(&Redis::fill(pattern, &key, self.redis.tags)).get()
        };
        self.redis.patterns().enumerate().map(slot_for).collect()
    }

    /// The slot of a key under its new name.
    fn slot(&self, key: &[u8]) -> Slot {
        slot(&self.rename.apply(key))
    }

    /// The rows with a Redis key on a master. `rank` lists them, given whether each row is one.
    pub fn on_master(
        &self,
        master: u16,
        placements: &Placements,
        rank: impl FnOnce(&[bool]) -> Vec<u32>,
    ) -> Resumable<Rc<Vec<u32>>> {
        static ON_MASTER: Job<(KeySettings, Rename, Cluster, u16), Vec<u32>> = Job::with_cache_size(2);
        let Placements { rows, budget, .. } = *placements;
        let cluster = self.redis.cluster();
        let cache_key = (KeySettings::of(&self.redis), self.rename.clone(), cluster.clone(), master);
        ON_MASTER.once((rows.cache(), cache_key), budget, rows.len(), || {
            let owners = Owners(cluster.owners());
            let is_owned = |slot: &Slot| owners.of(*slot) == Some(master);
            let keys = (0..rows.len()).map(|row| rows.cell(row, 0).or_else(|| rows.cell(row, key_column_b(rows))));
            let is_listed: Vec<_> = if self.redis.patterns().count() == 1 {
                keys.map(|key| key.is_some_and(|key| is_owned(&self.slot(&key::text(key))))).collect()
            } else {
                // The report has cached the slots of every row but the null key's.
                let cached = SlotsByStrategy::of(&self.redis, rows, budget)?;
                let mut slots = cached.table(Tagging::current(&self.redis)).slots_in(0..rows.len());
                keys.map(|key| key.and_then(|_| slots.next()).is_some_and(|slots| slots.iter().any(is_owned))).collect()
            };
            Ok(rank(&is_listed))
        })
    }
}
