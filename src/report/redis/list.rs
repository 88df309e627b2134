//! The Redis side of the page's key list: a key's slots, and the keys on a master.

use alloc::{rc::Rc, string::String, vec::Vec};

use super::{KeyTable, Owners, Placements, Rename, slots::SlotsByStrategy, table::slots_of};
use crate::{
    cache::{Job, Resumable},
    key,
    redis::{Slot, cluster::Cluster},
    report::{label, placed::key_column_b},
    scenario::Reading,
};

pub(in crate::report) fn slots(names: &[Vec<u8>]) -> Vec<u16> {
    slots_of(names).into_iter().map(Slot::get).collect()
}

impl KeyTable {
    /// The label of a literal key after the hash-tag what-if; `None` if that renames nothing, or the key is an id.
    pub(in crate::report) fn new_name(&self, key: &[u8]) -> Option<String> {
        (self.rename != Rename::Keep && !self.is_id(key)).then(|| label(&self.rename.apply(&key::text(key))))
    }

    /// The rows with a Redis key on a master. `rank` lists them, given whether each row is one.
    pub(in crate::report) fn on_master(
        &self,
        master: u16,
        placements: &Placements,
        rank: impl FnOnce(&[bool]) -> Vec<u32>,
    ) -> Resumable<Rc<Vec<u32>>> {
        static ON_MASTER: Job<(KeyTable, Cluster, u16), Vec<u32>> = Job::with_cache_size(2);
        let Placements { scenario, rows, budget, .. } = *placements;
        let cluster = scenario.redis.cluster();
        ON_MASTER.once((rows.cache(), (self.clone(), cluster.clone(), master)), budget, rows.len(), || {
            let owners = Owners(cluster.owners());
            let has_owned = |slots: &[Slot]| slots.iter().any(|slot| owners.of(*slot) == Some(master));
            let keys = (0..rows.len()).map(|row| rows.cell(row, 0).or_else(|| rows.cell(row, key_column_b(rows))));
            let is_listed: Vec<_> = if self.reading == Reading::Patterns {
                // The report has cached the slots of every row but the null key's.
                let cached = SlotsByStrategy::of(&scenario.redis, rows, budget)?;
                let mut slots = cached.table(self.tags_ids).slots_in(0..rows.len());
                keys.map(|key| key.and_then(|_| slots.next()).is_some_and(has_owned)).collect()
            } else {
                keys.map(|key| key.is_some_and(|key| has_owned(&slots_of(&self.of_listed([key; 2]))))).collect()
            };
            Ok(rank(&is_listed))
        })
    }
}
