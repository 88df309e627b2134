//! The load per partition of a topic with any key columns and salt.
//!
//! `Placements` covers only topics A and B as configured. This module serves further topics, and candidates for another key or salt. A
//! *salt* spreads a key over several *buckets* by appending `-0`, `-1` and so on.

use alloc::{collections::BTreeSet, rc::Rc, vec::Vec};

use super::{
    load::{overall::FixedPart, taken::TakenBuckets},
    placed::fixed_partition,
};
use crate::{
    cache::{Budget, Job, Resumable},
    order::tree_of,
    partitioner::{Divisor, PartitionCount, Placement},
    scenario::{
        Table, Topic, Weight,
        hashed::{Hashed, Hashing},
        keyed,
    },
    skew,
};

/// For all salted keys together, since each number of buckets hashes them all.
const MAX_BUCKETS_TRIED: usize = 80_000;

/// A topic's traffic by partition. Weights are in thousandths.
#[derive(Clone)]
pub(super) struct Routed {
    /// The load of the records with a key. Only the `weight` of each partition is filled in.
    pub load: skew::Load,
    /// The number of distinct keys, after salting. It is signed because salting adds a signed difference to it.
    pub keys: i64,
    /// The weight of the keys that the key format accepts.
    accepted_weight: u64,
    /// The weight of those that the producer spreads.
    spread_weight: u64,
    /// The weight of the rows with a null key.
    null_key_weight: u64,
}

/// A topic's traffic without the keys that a salt splits, for trying many numbers of buckets.
pub(super) struct SaltTrial<'a> {
    topic: &'a Topic,
    /// The unsalted keys, and the rows of those to split.
    table: Rc<Table>,
    salted_rows: Vec<usize>,
    rest: Routed,
}

impl<'a> SaltTrial<'a> {
    /// The topic's key says which keys to split, and has no buckets.
    pub fn new(data: &Rc<Table>, topic: &'a Topic, budget: &Budget) -> Resumable<Self> {
        let table = data.unsalted(&topic.keyed, budget)?;
        table.sort(budget)?;
        let hashed = table.hashed(topic, 0, budget)?;
        let mut rest = Rc::unwrap_or_clone(Routed::sum_unsalted(&table, &hashed, topic.partitions, budget)?);
        // With more, not even one bucket is tried.
        let salted_rows: Vec<_> = salted_rows(&table, topic).take(MAX_BUCKETS_TRIED + 1).collect();
        for &row in &salted_rows {
            let weight = table.weight(row).thousandths();
            rest.update(hashed.placement(row, topic.partitions), |total| total.saturating_sub(weight));
        }
        Ok(Self { topic, table, salted_rows, rest })
    }

    /// The most buckets to try; 0 if no key is split.
    pub fn max_buckets(&self) -> u32 {
        MAX_BUCKETS_TRIED.checked_div(self.salted_rows.len()).unwrap_or(0).min(keyed::MAX_SALT as usize) as u32
    }

    /// The work of [`skew`](Self::skew).
    pub fn cost(&self, buckets: u32) -> usize {
        self.salted_rows.len() * buckets as usize + self.rest.load.partitions.len()
    }

    /// The skew of all traffic with this many buckets, which is 1 without any fixed partition; `None` if the key format rejects a bucket.
    pub fn skew(&self, buckets: u32) -> Option<f64> {
        let (mut traffic, mut is_rejected) = (self.rest.clone(), false);
        let serializer = self.topic.serializer();
        let mut add = |key: &[u8], weight: Weight| {
            let placement = serializer.bytes(key).ok().map(|bytes| self.topic.place(Some(&bytes)));
            is_rejected |= placement.is_none();
            traffic.update(placement, |total| total.saturating_add(weight.thousandths()));
        };
        for &row in &self.salted_rows {
            keyed::each_bucket(self.table.cell(row, 0)?, self.table.weight(row), buckets, &mut add);
        }
        let all = traffic.with_null_keys(self.topic);
        (!is_rejected).then(|| all.load.max_over_mean().map_or(1.0, |ratio| all.fixed_part().ratio(ratio)))
    }
}

/// The rows of the keys that a topic's salt splits. The table must be sorted, since this cannot pause.
fn salted_rows<'a>(table: &'a Table, topic: &Topic) -> impl Iterator<Item = usize> + use<'a> {
    let hot = topic.keyed.hot_only.then(|| keyed::hot_rows(table, topic.partitions));
    let all = hot.is_none().then(|| (0..table.len()).filter(|row| table.cell(*row, 0).is_some()));
    hot.into_iter().flatten().chain(all.into_iter().flatten())
}

impl Routed {
    /// Sums the unsalted keys, and then moves the weight of each salted key to its buckets.
    ///
    /// The steps are cached separately, so trying another salt does not repeat the first. `?` pauses when the budget runs out.
    pub fn new(data: &Rc<Table>, topic: &Topic, budget: &Budget) -> Resumable<Rc<Self>> {
        const ONLY_COLUMN: usize = 0;
        // One row for each distinct key that the topic's key columns form from the input `data`.
        let table = data.unsalted(&topic.keyed, budget)?;
        let hashed = table.hashed(topic, ONLY_COLUMN, budget)?;
        let unsalted = Self::sum_unsalted(&table, &hashed, topic.partitions, budget)?;
        let buckets = topic.keyed.salt;
        let has_salt = buckets > 1;
        if has_salt { unsalted.with_salt(&table, &hashed, topic, budget) } else { Ok(unsalted) }
    }

    fn sum_unsalted(table: &Table, hashed: &Hashed, count: PartitionCount, budget: &Budget) -> Resumable<Rc<Self>> {
        static UNSALTED: Job<(Hashing, PartitionCount), Routed> = Job::with_cache_size(8);
        const COST_PER_ROW: usize = 1;
        let start = || {
            Ok(Self { load: skew::load(count, []), keys: 0, accepted_weight: 0, spread_weight: 0, null_key_weight: 0 })
        };
        UNSALTED.scan((table.cache(), (hashed.by.clone(), count)), budget, start, |traffic, passes| {
            passes.slice(table.len(), COST_PER_ROW, |rows| {
                let divisor = Divisor::new(count);
                for row in rows {
                    let weight = table.weight(row).thousandths();
                    if hashed.has_key(row) {
                        traffic.keys += 1;
                        let placement = match hashed.dividend(row) {
                            Some(dividend) => Some(Placement::At(divisor.rest(dividend))),
                            None => hashed.placement(row, count),
                        };
                        traffic.update(placement, |total| total.saturating_add(weight));
                    } else {
                        traffic.null_key_weight = traffic.null_key_weight.saturating_add(weight);
                    }
                }
            })
        })
    }

    /// A copy of this unsalted traffic, with the topic's salt applied.
    fn with_salt(&self, table: &Table, hashed: &Hashed, topic: &Topic, budget: &Budget) -> Resumable<Rc<Self>> {
        #[derive(PartialEq)]
        struct CacheKey {
            hashing: Hashing,
            count: PartitionCount,
            buckets: u32,
            salts_only_hot_keys: bool,
        }
        static SALTED: Job<CacheKey, Routed> = Job::with_cache_size(8);
        table.sort(budget)?;
        let count = topic.partitions;
        let cache_key = CacheKey {
            hashing: hashed.by.clone(),
            count,
            buckets: topic.keyed.salt,
            salts_only_hot_keys: topic.keyed.hot_only,
        };
        let rows = || salted_rows(table, topic);
        SALTED.once((table.cache(), cache_key), budget, rows().count() * topic.keyed.salt as usize, || {
            // An unsalted key that has the name of a bucket is no further key. Buckets of two keys never have one name.
            let taken = topic.keyed.hot_only.then(|| TakenBuckets::of(table, budget)).transpose()?;
            let hot: BTreeSet<_> = tree_of(rows().take_while(|_| taken.is_some()).map(|row| table.cell(row, 0)));
            let (mut traffic, serializer) = (self.clone(), topic.serializer());
            for row in rows() {
                let weight = table.weight(row);
                traffic.update(hashed.placement(row, count), |total| total.saturating_sub(weight.thousandths()));
                traffic.keys -= 1;
                let mut taken = taken.as_ref().and_then(|taken| taken.by_row.get(&row).copied()).unwrap_or(0);
                keyed::each_bucket(table.cell(row, 0).unwrap_or_default(), weight, topic.keyed.salt, |key, weight| {
                    let placement = serializer.bytes(key).ok().map(|bytes| topic.place(Some(&bytes)));
                    traffic.update(placement, |total| total.saturating_add(weight.thousandths()));
                    traffic.keys += i64::from(taken & 1 == 0 || hot.contains(&Some(key)));
                    taken >>= 1;
                });
            }
            Ok(traffic)
        })
    }

    /// Applies `change` to the totals, and to the weight of a key's partition if that is fixed.
    ///
    /// `placement` is `None` for a key that the key format rejects, which changes nothing.
    fn update(&mut self, placement: Option<Placement>, change: impl Fn(u64) -> u64) {
        let Some(placement) = placement else { return };
        self.accepted_weight = change(self.accepted_weight);
        if placement.is_spread() {
            self.spread_weight = change(self.spread_weight);
        }
        let Some(partition) = fixed_partition(placement) else { return };
        if let Some(load) = self.load.partitions.get_mut(partition as usize) {
            load.weight = change(load.weight);
        }
    }

    pub fn fixed_part(&self) -> FixedPart {
        FixedPart::new(self.load.weight() as f64, self.spread_weight as f64)
    }

    /// A copy with the null keys. They are in its `load` if the client sends them all to one partition, and no salt moves those.
    pub fn with_null_keys(&self, topic: &Topic) -> Self {
        // Besides the null keys in the input, a topic can be configured with a percentage of them.
        let configured_null_weight = topic.null_weight(self.accepted_weight);
        let null_weight = self.null_key_weight.saturating_add(configured_null_weight);
        let null_placement = topic.place(None);
        let mut traffic = self.clone();
        traffic.update(Some(null_placement), |total| total.saturating_add(null_weight));
        traffic
    }
}
