//! Finds the keys whose salt buckets already exist as other keys, as `order-1` does for `order`.

use alloc::{collections::BTreeMap, rc::Rc};

use crate::{
    cache::{Budget, Job, Resumable, empty},
    report::counter::Counter,
    scenario::{Table, keyed::split_suffix},
};

#[derive(Default)]
pub(in crate::report) struct TakenBuckets {
    /// For the row of each such key, one bit per bucket.
    pub by_row: BTreeMap<usize, u64>,
    /// The keys that end like a bucket, by the name before that. Keys are distinct, so a name's weight is the union of their bits.
    names: Counter,
}

impl TakenBuckets {
    pub fn of(keys: &Table, budget: &Budget) -> Resumable<Rc<Self>> {
        static TAKEN: Job<(), TakenBuckets> = Job::with_cache_size(1);
        TAKEN.scan((keys.cache(), ()), budget, empty, |Self { by_row, names }, passes| {
            passes.slice(keys.len(), 1, |rows| {
                for (name, bucket) in rows.filter_map(|row| split_suffix(keys.cell(row, 0)?)) {
                    names.add(name, 1 << bucket);
                }
            })?;
            if !names.groups.is_empty() {
                let buckets_of = |row| Some((row, names.groups[names.find(keys.cell(row, 0)?)? as usize].weight));
                passes.slice(keys.len(), 1, |rows| by_row.extend(rows.filter_map(buckets_of)))?;
            }
            *names = Counter::default();
            Ok(())
        })
    }
}
