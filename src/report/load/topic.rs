//! Builds one topic's [`TopicLoad`] from its traffic: skew metrics, heaviest keys and partition rows.
//!
//! Weights are in thousandths, and `weight` converts them to the input's unit. The metrics cover the records with a *fixed partition*,
//! which are those that the producer does not spread at random or round-robin.

use alloc::vec::Vec;

use super::{
    HeavyKey, NoKey, PartitionRow, TopicLoad, bars,
    expected::{self, Expected},
    traffic::Traffic,
    verdict,
};
use crate::{
    order::{OrderBy, descending},
    report::{HUES, Placed, label, share, weight},
    skew,
};

/// The weight of one record, in thousandths.
const ONE_RECORD: u64 = 1_000;

/// Computes one topic's load. It lists the busiest `max_rows` partitions; without `max_rows`, it has no rows or bars.
pub(super) fn report(traffic: &Traffic, max_rows: Option<usize>) -> TopicLoad {
    let Traffic { scenario, topic, ref load, key_count, ref null_keys, has_only_record_counts, .. } = *traffic;
    let partition_count = topic.partitions.get();
    let fixed_weight = load.weight();
    // Expected values cover all keys, so they are not comparable with a load that skips some.
    let key_distribution = if traffic.has_skipped_keys { None } else { expected::key_distribution(scenario, topic) };
    let expected_records =
        key_distribution.as_ref().map(|distribution| expected_records_by_partition(traffic, distribution));
    let mut rows = Vec::new();
    let mut bars = Vec::new();
    if let Some(max_rows) = max_rows {
        rows = partition_rows(load, expected_records.as_deref(), max_rows);
        bars = bars::build(traffic, expected_records.as_deref());
    }

    let (busiest, busiest_share) = load.busiest().unzip();
    let busiest_key =
        busiest.and_then(|busiest| traffic.heaviest_first().find(|key| traffic.partition(key) == Some(busiest)));
    let busiest_key_share = busiest_key.and_then(|key| share(key.weight, fixed_weight));
    let fair_share = 1.0 / f64::from(partition_count);
    let max_over_mean = load.max_over_mean();
    let has_keys = key_count > 0 && !has_only_record_counts;
    // The coefficient of variation that hashing this many equally weighted keys gives on average.
    let deviation_by_chance = has_keys.then(|| skew::root(f64::from(partition_count - 1) / f64::from(key_count)));
    let is_unique = every_key_occurs_once(traffic);
    // A key that occurs once is not hot, however few keys there are.
    let key_over_mean = if is_unique { 0.0 } else { busiest_key_share.unwrap_or(0.0) / fair_share };
    TopicLoad {
        more: partition_count - rows.len() as u32,
        rows,
        fair_share,
        max_over_mean,
        busiest,
        busiest_share,
        busiest_key: busiest_key.map(|key| label(traffic.key_bytes(&key))),
        busiest_key_share,
        busiest_key_id: busiest_key.map(|key| key.id),
        idle: load.idle(),
        gini: load.gini(),
        deviation: load.deviation(),
        deviation_by_chance,
        verdict: max_over_mean.map(|ratio| verdict(ratio, key_over_mean, deviation_by_chance.unwrap_or(0.0))),
        is_unique,
        // Only the keys that have their own colour in the charts are listed.
        heaviest: traffic
            .heaviest_first()
            .take(HUES)
            .map(|key| heavy_key(traffic, &key, key_distribution.as_ref()))
            .collect(),
        random_weight: weight(traffic.spread_weight),
        random_each: weight(traffic.spread_weight) / f64::from(partition_count),
        no_key: NoKey {
            weight: weight(null_keys.weight),
            way: null_keys.placement.id(),
            partition: null_keys.partition,
        },
        keys: key_count,
        bars,
        // This field alone stays in thousandths.
        total: fixed_weight,
    }
}

/// Every key occurs once if both the mean key and the heaviest key weigh one record.
fn every_key_occurs_once(traffic: &Traffic) -> bool {
    !traffic.has_only_record_counts
        && traffic.load.weight() == u64::from(traffic.key_count) * ONE_RECORD
        && traffic.heaviest_first().next().is_some_and(|heaviest| heaviest.weight == ONE_RECORD)
}

/// The mean number of records in each partition, including null keys that all go to one.
fn expected_records_by_partition(traffic: &Traffic, key_distribution: &Expected) -> Vec<f64> {
    let mut loads = expected::records_by_partition(traffic.topic, key_distribution);
    if let Some(load) = traffic.null_keys.partition.and_then(|partition| loads.get_mut(partition as usize)) {
        *load += weight(traffic.null_keys.weight);
    }
    loads
}

/// The busiest `max_rows` partitions, sorted by number.
fn partition_rows(load: &skew::Load, expected: Option<&[f64]>, max_rows: usize) -> Vec<PartitionRow> {
    let fixed_weight = load.weight();
    // These are partition numbers: `descending` returns the indices of the weights, largest first.
    let mut busiest = descending(load.partitions.iter().map(|partition| partition.weight));
    busiest.truncate(max_rows);
    busiest.order_by(Ord::cmp);
    let row = |partition: u32| {
        let load = load.partitions.get(partition as usize)?;
        Some(PartitionRow {
            partition,
            keys: load.keys as u32,
            weight: weight(load.weight),
            share: share(load.weight, fixed_weight),
            expected: expected.and_then(|expected| expected.get(partition as usize).copied()),
        })
    };
    busiest.into_iter().filter_map(row).collect()
}

fn heavy_key<'a>(traffic: &Traffic<'a, '_>, key: &Placed<'a>, key_distribution: Option<&Expected>) -> HeavyKey {
    HeavyKey {
        id: key.id,
        key: label(traffic.key_bytes(key)),
        // A listed key need not have a fixed partition, so its share is of all non-null keys.
        share: if key.is_skipped() { None } else { share(key.weight, traffic.non_null_weight) },
        partition: traffic.partition(key),
        weight: weight(key.weight),
        expected: key_distribution.and_then(|distribution| distribution.mean_records(traffic.key_bytes(key))),
    }
}
