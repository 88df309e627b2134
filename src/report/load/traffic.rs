//! Sums the traffic of topic A or B by partition. Weights are in thousandths of the input's unit, such as records or bytes.
//!
//! The scenario's table of rows has one of three forms:
//!
//! - One column, if both topics use the same key. Each row is a distinct key.
//! - A column for each topic, if they use different keys. One key can then be in many rows.
//! - Record counts, if the keys are unknown. The first two columns have stand-ins for a partition of topic A and one of topic B, and are
//!   summed like keys. A third column may have the name of a real key.
//!
//! [`Placements`] is that table with every row's partitions, and [`Placed`] is one of its rows. A [`Placement`] says how the producer
//! chooses a partition. A key is *skipped* if the key format of either topic rejects it.

use alloc::{rc::Rc, vec::Vec};
use core::ops::Range;

use super::Hues;
use crate::{
    cache::{Budget, Job, Resumable},
    judge::keys::sample_dispersion,
    order::descending,
    partitioner::Placement,
    report::{
        Placed, Placements,
        placed::{DistinctKeys, Ranked, Routing, fixed_partition},
    },
    scenario::{Scenario, Table, Topic, TopicId, keyed::REKEY_COST},
    skew,
};

/// One topic's keys, and their load on its partitions.
pub(super) struct Traffic<'scenario, 'placements> {
    pub scenario: &'scenario Scenario,
    pub topic: &'scenario Topic,
    pub id: TopicId,
    /// The keys, heaviest first.
    ranked: Ranked<'scenario, 'placements>,
    /// The records with a fixed partition. Null keys that all go to one partition count there as one key.
    pub load: skew::Load,
    /// The number of non-null keys in `load`.
    pub key_count: u32,
    /// The weight of all non-null keys that are not skipped.
    pub non_null_weight: u64,
    /// The weight of the records that the producer spreads over all partitions.
    pub spread_weight: u64,
    pub null_keys: NullKeys,
    null_rows_weight: u64,
    /// Whether a key format rejects some of the keys.
    pub has_skipped_keys: bool,
    pub has_only_record_counts: bool,
    /// The chart colours of the heaviest keys.
    pub hues: Hues,
}

/// The records with a null key.
pub(super) struct NullKeys {
    pub weight: u64,
    pub placement: Placement,
    /// Their partition, if there are any and it is fixed.
    pub partition: Option<u32>,
}

impl NullKeys {
    /// The input's rows with a null key, plus the records that the topic's `null_share` setting adds: a percentage of all its records.
    fn new(topic: &Topic, null_rows_weight: u64, non_null_weight: u64) -> Self {
        let weight = null_rows_weight.saturating_add(topic.null_weight(non_null_weight));
        let placement = topic.place(None);
        let partition = if weight > 0 { fixed_partition(placement) } else { None };
        Self { weight, placement, partition }
    }
}

/// The totals of a topic's non-null keys.
#[derive(Clone)]
struct KeyTotals {
    load: skew::Load,
    weight: u64,
    has_skipped_keys: bool,
}

impl KeyTotals {
    /// Adds a key of topic `id`. `weight` is the total of all rows that have the key.
    fn add_key(&mut self, key: &Placed, id: TopicId, weight: u64) {
        add(&mut self.load, id.select(key.a.partition, key.b.partition), KeySum { keys: 1, weight });
        if key.is_skipped() {
            self.has_skipped_keys = true;
        } else {
            self.weight = self.weight.saturating_add(weight);
        }
    }
}

impl<'scenario, 'placements> Traffic<'scenario, 'placements> {
    /// Sums the keys of topic A or B, and then adds its null keys.
    pub fn new(placements: &'placements Placements<'scenario>, id: TopicId) -> Resumable<Self> {
        let Placements { scenario, budget, rows, .. } = *placements;
        let topic = scenario.pair_topic(id);
        let hues = Hues::of(scenario, topic, budget)?;
        let has_column_per_topic = rows.has_key_per_topic();
        let is_input_record_counts = scenario.data.counted().is_some();
        let has_only_record_counts = has_column_per_topic && is_input_record_counts;
        let totals;
        let null_rows_weight;
        // The table's rows are ranked, unless a key has to be summed over several of them.
        let mut ranked = placements.ranked();
        if has_column_per_topic {
            let distinct = distinct_keys(rows, id.index(), budget)?;
            totals = sum_distinct_keys(placements, id, &distinct)?;
            null_rows_weight = distinct.null;
            // Record counts stay ranked by row, because a key's name belongs to one row and merging rows would lose it.
            if !has_only_record_counts {
                ranked.distinct = Some(distinct);
            }
        } else {
            totals = sum_rows(placements, id);
            null_rows_weight = placements.null_key_row.map_or(0, |row| rows.weight(row).thousandths());
        }
        let KeyTotals { mut load, weight: non_null_weight, has_skipped_keys } = totals;
        let key_count = load.partitions.iter().map(|partition| partition.keys).sum::<u64>() as u32;

        let null_keys = NullKeys::new(topic, null_rows_weight, non_null_weight);
        add(&mut load, null_keys.partition, KeySum { keys: 1, weight: null_keys.weight });
        let spread_null_weight = if null_keys.placement.is_spread() { null_keys.weight } else { 0 };
        let spread_weight = placements.spread[id.index()].saturating_add(spread_null_weight);
        Ok(Self {
            scenario,
            topic,
            id,
            ranked,
            load,
            key_count,
            non_null_weight,
            spread_weight,
            null_keys,
            null_rows_weight,
            has_skipped_keys,
            has_only_record_counts,
            hues,
        })
    }

    /// The keys, heaviest first. If the rows are record counts, only those that also name a key.
    pub fn heaviest_first(&self) -> impl Iterator<Item = Placed<'scenario>> {
        let rows = self.ranked.placements.rows;
        self.ranked.keys().filter_map(move |row| {
            if !self.has_only_record_counts {
                return Some(row);
            }
            let key_name = rows.counted_key(row.id as usize)?;
            Some(Placed { key: key_name, key_b: key_name, ..row })
        })
    }

    /// The weight of all non-null keys, including those that a key format rejects.
    pub fn weight_with_skipped(&self) -> u64 {
        if self.has_skipped_keys && !self.has_only_record_counts {
            self.ranked.placements.rows.total_weights()[0].saturating_sub(self.null_rows_weight)
        } else {
            self.non_null_weight
        }
    }

    /// The [`sample_dispersion`] of all non-null keys.
    pub fn sample_dispersion(&self) -> Option<f64> {
        static DISPERSION: Job<Option<TopicId>, Option<f64>> = Job::with_cache_size(2);
        let (rows, distinct) = (self.ranked.placements.rows, self.ranked.distinct.as_ref());
        let compute = || {
            Ok(match distinct {
                Some(distinct) => sample_dispersion(distinct.keys.iter().map(|(_, weight)| *weight)),
                None => sample_dispersion(rows.rows().filter_map(|(key, weight)| key.map(|_| weight.thousandths()))),
            })
        };
        *Budget::unlimited(|budget| DISPERSION.once((rows.cache(), distinct.map(|_| self.id)), budget, 0, compute))
    }

    /// The number of other non-null keys in the pinned key's partition; `None` if that is not known.
    pub fn neighbours_of_pin(&self) -> Option<u32> {
        let placements = self.ranked.placements;
        let pinned = placements.get(placements.pinned_row.filter(|_| !self.has_only_record_counts)?)?;
        let partition = self.partition(&pinned)?;
        let keys = self.load.partitions.get(partition as usize)?.keys as u32;
        keys.checked_sub(1 + u32::from(self.null_keys.partition == Some(partition)))
    }

    /// A row's key in this topic.
    pub fn key_bytes(&self, row: &Placed<'scenario>) -> &'scenario [u8] {
        self.id.select(row.key, row.key_b)
    }

    /// A row's fixed partition in this topic.
    pub fn partition(&self, row: &Placed) -> Option<u32> {
        self.id.select(row.a.partition, row.b.partition)
    }
}

/// A number of keys and their total weight.
#[derive(Clone, Copy)]
struct KeySum {
    keys: u64,
    weight: u64,
}

/// Adds keys to a partition. Without a fixed partition, it does nothing.
fn add(load: &mut skew::Load, partition: Option<u32>, added: KeySum) {
    if let Some(sum) = partition.and_then(|partition| load.partitions.get_mut(partition as usize)) {
        sum.keys += added.keys;
        sum.weight = sum.weight.saturating_add(added.weight);
    }
}

fn empty_load(topic: &Topic) -> skew::Load {
    skew::load(topic.partitions, [])
}

/// Sums a topic's keys if both topics have the same key, so that each row is one distinct key.
fn sum_rows(placements: &Placements, id: TopicId) -> KeyTotals {
    let mut load = empty_load(placements.scenario.pair_topic(id));
    // The keys are already summed for each combination of a partition in topic A and one in topic B.
    for pair in placements.pair_totals.iter() {
        add(&mut load, id.select(pair.a, pair.b), KeySum { keys: pair.keys, weight: pair.weight });
    }
    KeyTotals { load, weight: placements.total_weight, has_skipped_keys: placements.skipped_keys() > 0 }
}

/// The state of the job that sums a topic's distinct keys.
struct KeySummation {
    /// The indices into [`DistinctKeys::keys`] that have yet to be added.
    remaining: Range<usize>,
    totals: KeyTotals,
}

/// Sums a topic's keys if the topics have different keys, so that one key can be in many rows.
///
/// The progress is stored in the table's cache. `?` pauses when the budget runs out, and the next call resumes.
fn sum_distinct_keys(placements: &Placements, id: TopicId, distinct: &DistinctKeys) -> Resumable<KeyTotals> {
    static SUM: Job<(Routing, TopicId), KeySummation> = Job::with_cache_size(2);
    const COST_PER_KEY: usize = 2;
    let Placements { scenario, budget, rows, .. } = *placements;
    let start = || {
        let totals = KeyTotals { load: empty_load(scenario.pair_topic(id)), weight: 0, has_skipped_keys: false };
        Ok(KeySummation { remaining: 0..distinct.keys.len(), totals })
    };
    let resume = |KeySummation { remaining, totals }: &mut KeySummation| {
        // `scan` passes as many indices as the budget allows, and removes them from `remaining`.
        budget.scan(remaining, COST_PER_KEY, |indices| {
            for &(first_row, weight) in &distinct.keys[indices] {
                if let Some(key) = placements.get(first_row) {
                    totals.add_key(&key, id, weight);
                }
            }
        })
    };
    // The routing is every setting that decides a key's partition.
    let cache_key = (placements.routing(), id);
    let summation = SUM.run((rows.cache(), cache_key), budget, start, resume)?;
    Ok(summation.totals.clone())
}

/// Groups the rows by their key in one column. The result is cached by column.
fn distinct_keys(rows: &Table, column: usize, budget: &Budget) -> Resumable<Rc<DistinctKeys>> {
    static DISTINCT: Job<usize, DistinctKeys> = Job::with_cache_size(2);
    // Merging equal keys costs as much per row as rebuilding the table for another key does.
    let cost = rows.len() * REKEY_COST;
    DISTINCT.once((rows.cache(), column), budget, cost, || Ok(group_by_key(rows, column)))
}

/// Finds each distinct key in a column, with its first row and the total weight of its rows. Null keys are summed apart.
fn group_by_key(rows: &Table, column: usize) -> DistinctKeys {
    let (keyed_rows, null_rows): (Vec<_>, Vec<_>) = (0..rows.len()).partition(|row| rows.cell(*row, column).is_some());
    let null_weight = null_rows.into_iter().fold(0_u64, |sum, row| sum.saturating_add(rows.weight(row).thousandths()));

    let keys = merge_equal_keys(rows, column, &keyed_rows);
    let heaviest_first = descending(keys.iter().map(|(_, weight)| *weight));
    DistinctKeys { keys, order: heaviest_first, null: null_weight }
}

/// The first row and total weight of each distinct key among `keyed_rows`, in order of first occurrence.
fn merge_equal_keys(rows: &Table, column: usize, keyed_rows: &[usize]) -> Vec<(u32, u64)> {
    // A table can only merge whole rows, so the key column is copied to a table of its own. Its row `i` is `keyed_rows[i]`.
    let unnamed_column = "";
    let mut copy = Table::new([unnamed_column]);
    for &row in keyed_rows {
        copy.push([rows.cell(row, column)], rows.weight(row));
    }
    let (first_occurrences, merged) = copy.distinct_with_firsts();
    let is_first_occurrence = (0..).zip(first_occurrences).map(|(index, first)| index == first);
    let first_rows =
        keyed_rows.iter().zip(is_first_occurrence).filter(|(_, is_first)| *is_first).map(|(row, _)| *row as u32);
    // `merged` has one row per key, also in order of first occurrence.
    let total_weights = merged.rows().map(|(_, weight)| weight.thousandths());
    first_rows.zip(total_weights).collect()
}
