//! Builds one topic's [`TopicLoad`] from its traffic: skew metrics, heaviest keys and partition rows.
//!
//! Weights are in thousandths, and `weight` converts them to the input's unit. The metrics cover the records with a *fixed partition*,
//! which are those that the producer does not spread at random or round-robin.

use alloc::{boxed::Box, vec::Vec};

use super::{
    HeavyKey, HotKey, NoKey, OverallSummary, PartitionRow, TopicLoad, bars,
    expected::{self, Expected},
    overall,
    traffic::Traffic,
    traits::KeyTraits,
    verdict,
};
use crate::{
    judge::{
        balance::{Balance, Loads, Subject, balance, is_large_sample, is_uneven},
        keys::{are_equally_busy, exceeds_mean, stands_out},
    },
    order::{OrderBy, descending},
    report::{HUES, Placed, kind::SkewKind, label, share, weight},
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
    let is_small_sample = is_small_sample(traffic, is_unique, busiest_key.as_ref());
    let heaviest_weight = traffic.heaviest_first().next().map_or(0, |key| key.weight);
    let is_level = !has_only_record_counts && are_equally_busy(heaviest_weight, traffic.non_null_weight, key_count);
    let can_be_hot = !(is_unique || is_small_sample || is_level);
    let key_over_mean = busiest_key_share.filter(|_| can_be_hot).unwrap_or(0.0) / fair_share;
    let verdict = max_over_mean.map(|ratio| verdict(ratio, key_over_mean, deviation_by_chance.unwrap_or(0.0)));
    let keyed = TopicLoad {
        more: partition_count - rows.len() as u32,
        rows,
        fair_share,
        max_over_mean,
        busiest,
        busiest_share,
        busiest_key: busiest_key.map(|key| label(traffic.key_bytes(&key))),
        busiest_key_share,
        hot_keys: if verdict == Some(SkewKind::HotKey) { hot_keys(traffic) } else { Vec::new() },
        is_small_sample,
        traits: KeyTraits::of(traffic, is_unique),
        empty_partitions: load.idle(),
        gini: load.gini(),
        deviation: load.deviation(),
        deviation_by_chance,
        verdict,
        is_unique,
        // Only the keys that have their own colour in the charts are listed.
        heaviest: traffic
            .heaviest_first()
            .take(HUES)
            .map(|key| heavy_key(traffic, &key, key_distribution.as_ref()))
            .collect(),
        spread_weight: weight(traffic.spread_weight),
        random_each: weight(traffic.spread_weight) / f64::from(partition_count),
        no_key: NoKey {
            weight: weight(null_keys.weight),
            way: null_keys.placement.into(),
            partition: null_keys.partition,
        },
        keys: key_count,
        bar_peaks: bars::peaks(&bars, |at| share(load.partitions[at].weight, fixed_weight).unwrap_or(0.0)),
        overall: OverallSummary::default(),
        bars,
        // This field alone stays in thousandths.
        total: fixed_weight,
        with_spread: None,
        seen_null_keys: None,
    };
    let with_spread = overall::add_spread(&keyed, traffic).map(Box::new);
    let all = with_spread.as_deref().unwrap_or(&keyed);
    TopicLoad { overall: OverallSummary::of(all), verdict: all.verdict, with_spread, ..keyed }
}

/// `busiest_key` is the heaviest key of the busiest partition.
fn is_small_sample(traffic: &Traffic, is_unique: bool, busiest_key: Option<&Placed>) -> bool {
    let Traffic { scenario, ref load, key_count, non_null_weight, .. } = *traffic;
    let partitions = traffic.topic.partitions.get();
    let (skew, mean) = (load.max_over_mean().unwrap_or(1.0), weight(load.weight()) / f64::from(partitions));
    let has_clear_cause = busiest_key.is_some_and(|key| {
        exceeds_mean(key.weight, non_null_weight, partitions) && stands_out(key.weight, non_null_weight, key_count)
    });
    if partitions == 1 || is_large_sample(mean) || (has_clear_cause && is_uneven(skew, Subject::Partitions)) {
        return false;
    }
    let are_all_keys = scenario.plan.stable_keys
        || scenario.drawn.is_some()
        || scenario.described().is_some()
        || traffic.has_only_record_counts;
    let dispersion = match (is_unique, are_all_keys) {
        (true, _) => Some(1.0),
        (false, true) => None,
        (false, false) => traffic.sample_dispersion(),
    };
    let loads = dispersion.map(|dispersion| Loads::Sample { skew, mean, dispersion });
    loads.is_some_and(|loads| balance(loads, Subject::Partitions) == Balance::Undecided)
}

fn hot_keys(traffic: &Traffic) -> Vec<HotKey> {
    // A salt does not know which keys a key format rejects.
    let (total, fixed_weight) = (traffic.weight_with_skipped(), traffic.load.weight());
    let keys =
        traffic.heaviest_first().take_while(|key| exceeds_mean(key.weight, total, traffic.topic.partitions.get()));
    keys.filter_map(|key| {
        let (partition, share_of) = (traffic.partition(&key)?, |part| share(part, fixed_weight));
        let (share, partition_share) =
            (share_of(key.weight)?, share_of(traffic.load.partitions[partition as usize].weight)?);
        Some(HotKey { id: key.id, key: label(traffic.key_bytes(&key)), partition, share, partition_share })
    })
    .collect()
}

/// Every key occurs once if both the mean key and the heaviest key weigh one record. A pattern's keys are equally busy instead.
fn every_key_occurs_once(traffic: &Traffic) -> bool {
    !traffic.has_only_record_counts
        && traffic.scenario.described().is_none()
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
