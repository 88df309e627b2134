//! What a topic's keys imply beyond the totals of its partitions.

use super::traffic::Traffic;
use crate::{
    judge::{
        balance::{HOT, MILD},
        period::is_period,
    },
    report::{placed::fixed_partition, share},
    scenario::keyed::hot_rows,
};

/// The number of keys that are checked for being times, the heaviest first.
const CHECKED_KEYS: usize = 200;
/// With more keys, their dispersion is computed only if it decides about the partitions.
const MAX_KEYS_FOR_DISPERSION: u32 = 5_000;

/// Whether the records of one key reach one partition, and so keep their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Order {
    PerKey,
    /// No key has a second record.
    Unique,
    LostToSalt,
    LostToPartitioner,
    /// No key has a known partition.
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct KeyTraits {
    pub order: Order,
    pub has_time_keys: bool,
    pub has_skipped_keys: bool,
    /// The share of the keys' traffic that is not skipped.
    pub accepted_share: f64,
    /// The share of the traffic that has a null key.
    pub keyless_share: f64,
    /// Whether the producer sends all empty keys to one partition.
    pub hashes_empty_key: bool,
    /// See [`Traffic::sample_dispersion`]; `None` if the weights are exact.
    pub dispersion: Option<f64>,
}

impl KeyTraits {
    pub(super) fn of(traffic: &Traffic, is_unique: bool) -> Self {
        let keyless = traffic.null_keys.weight;
        Self {
            order: order(traffic, is_unique),
            has_skipped_keys: traffic.has_skipped_keys,
            accepted_share: share(traffic.non_null_weight, traffic.weight_with_skipped()).unwrap_or(1.0),
            has_time_keys: has_time_keys(traffic),
            keyless_share: share(keyless, keyless.saturating_add(traffic.non_null_weight)).unwrap_or(0.0),
            hashes_empty_key: fixed_partition(traffic.topic.place(Some(b""))).is_some(),
            dispersion: dispersion(traffic, is_unique),
        }
    }
}

fn order(Traffic { topic, hues, key_count, .. }: &Traffic, is_unique: bool) -> Order {
    let can_split = topic.partitions.get() > 1;
    let has_salted_key = (hues.unsalted_keys.as_ref())
        .is_some_and(|keys| !topic.keyed.hot_only || hot_rows(keys, topic.partitions).next().is_some());
    if can_split && topic.place(Some(b"key")).is_spread() {
        Order::LostToPartitioner
    } else if *key_count == 0 {
        Order::Unknown
    } else if can_split && has_salted_key {
        Order::LostToSalt
    } else if is_unique {
        Order::Unique
    } else {
        Order::PerKey
    }
}

pub(super) fn are_periods<'a>(keys: impl Iterator<Item = &'a [u8]>) -> bool {
    let mut keys = keys.filter(|key| !key.is_empty()).take(CHECKED_KEYS).peekable();
    keys.peek().is_some() && keys.all(is_period)
}

fn has_time_keys(traffic: &Traffic) -> bool {
    match &traffic.hues.unsalted_keys {
        Some(keys) => are_periods(keys.rows().filter_map(|(key, _)| key)),
        None => are_periods(traffic.heaviest_first().map(|key| traffic.key_bytes(&key))),
    }
}

fn dispersion(traffic: &Traffic, is_unique: bool) -> Option<f64> {
    let scenario = traffic.scenario;
    let is_decisive = || traffic.load.max_over_mean().is_some_and(|skew| (MILD..HOT).contains(&skew));
    if scenario.plan.stable_keys || scenario.described().is_some() {
        None
    } else if is_unique || scenario.drawn.is_some() || traffic.has_only_record_counts {
        Some(1.0)
    } else if traffic.key_count <= MAX_KEYS_FOR_DISPERSION || is_decisive() {
        traffic.sample_dispersion()
    } else {
        None
    }
}
