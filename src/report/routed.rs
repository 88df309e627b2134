//! The load of a topic or a key that is not one of the compared pair: a third topic, another column or a salt.

use alloc::rc::Rc;
use core::ops::Range;

use super::placed::at;
use crate::{
    cache::{Budget, Job, Sliced},
    partitioner::{PartitionCount, Placement},
    scenario::{Table, Topic, hashed::Hashing, keyed::salted},
    skew,
};

/// A topic's traffic, in thousandths.
#[derive(Clone)]
pub(super) struct Routed {
    /// The load of the records with a key. Only its weights are kept up to date.
    pub load: skew::Load,
    /// The number of distinct keys, after salting.
    pub keys: i64,
    /// The weight of the keys that the key format accepts.
    accepted: u64,
    null: u64,
    remaining: Range<usize>,
}

impl Routed {
    pub fn new(data: &Rc<Table>, topic: &Topic, budget: &Budget) -> Sliced<Rc<Self>> {
        static PLAIN: Job<(Hashing, PartitionCount), Routed> = Job::new(8);
        static SALTED: Job<(Hashing, PartitionCount, u32, bool), Routed> = Job::new(8);
        let (keys, count) = (data.unsalted(&topic.keyed, budget)?, topic.partitions);
        let hashed = keys.hashed(topic, 0, budget)?;
        let start =
            || Ok(Self { load: skew::load(count, []), keys: 0, accepted: 0, null: 0, remaining: 0..keys.len() });
        let plain = PLAIN.run((keys.cache(), (hashed.by.clone(), count)), budget, start, |sum| {
            budget.scan(&mut sum.remaining.clone(), 1, |rows| {
                sum.remaining.start = rows.end;
                for row in rows {
                    let weight = keys.weight(row).thousandths();
                    sum.keys += i64::from(hashed.has_key(row));
                    sum.null = sum.null.saturating_add(if hashed.has_key(row) { 0 } else { weight });
                    sum.update(hashed.way(row, count), |total| total.saturating_add(weight));
                }
            })
        })?;
        if topic.keyed.salt < 2 {
            return Ok(plain);
        }
        keys.sort(budget)?;
        let key = (hashed.by.clone(), count, topic.keyed.salt, topic.keyed.hot_only);
        SALTED.once((keys.cache(), key), budget, keys.len(), || {
            let (mut sum, written) = (Self::clone(&plain), topic.written());
            let place = |key: &[u8]| Some(topic.place(Some(&written.bytes(key).ok()?)));
            let added = salted(&keys, &topic.keyed, count, |row, bucket, weight| match bucket {
                Some(bucket) => sum.update(place(bucket), |total| total.saturating_add(weight.thousandths())),
                None => sum.update(hashed.way(row, count), |total| total.saturating_sub(weight.thousandths())),
            });
            Ok(Self { keys: sum.keys + added, ..sum })
        })
    }

    /// Adds or removes a key, unless the key format rejects it.
    fn update(&mut self, placement: Option<Placement>, change: impl Fn(u64) -> u64) {
        let Some(placement) = placement else { return };
        self.accepted = change(self.accepted);
        if let Some(load) = at(placement).and_then(|at| self.load.partitions.get_mut(at as usize)) {
            load.weight = change(load.weight);
        }
    }

    /// The load including the null keys, if the client sends them all to one partition. No salt moves those.
    pub fn with_null_keys(&self, topic: &Topic) -> skew::Load {
        let (mut sum, null) = (self.clone(), self.null.saturating_add(topic.null_weight(self.accepted)));
        sum.update(Some(topic.place(None)), |total| total.saturating_add(null));
        sum.load
    }
}
