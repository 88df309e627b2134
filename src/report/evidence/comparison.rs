//! Compares a topic's observed partitions with computed ones, for the Producer panel's charts.
//!
//! A *row* of [`Seen`] is a distinct pair of key and observed partition. A [`Candidate`] is a possible producer of those records, and
//! [`Found`] is the result of identifying a topic's producers.

use alloc::{borrow::ToOwned, collections::BTreeMap, string::String, vec::Vec};

use serde::Serialize;

use super::{Candidate, Found, hypothesis::Hypothesis};
use crate::{
    key::Format,
    scenario::{Client, Scenario, Seen, TopicId, partitions},
};

/// Chart data that compares the partitions in which records were observed with those that one client computes for their keys.
#[doc(alias = "comparison")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Against {
    /// The id of the client whose partitioner is compared; see the [catalog](crate::partitioner::catalog).
    pub client: String,
    /// The [id of the key format](crate::key::Format::id) with which it serializes keys.
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(type = "string"))]
    pub format: Format,
    /// The partition count for which it computes.
    pub partitions: u32,
    /// The number of records that were observed in the partition that the client computes for their key.
    pub explained: u32,
    /// The number of partitions on each side of the chart, at most 24.
    pub lanes: u32,
    /// The records, grouped and sorted by observed partition, then by computed partition. Records with a null or empty key are omitted.
    pub flows: Vec<Flow>,
}

/// The records with one combination of observed and computed partition, as listed in [`Against::flows`].
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Flow {
    /// The partition in which the records were observed.
    pub seen: u32,
    /// The partition that [`Against::client`] computes for their keys; equal to `seen` if the client explains them.
    pub computed: u32,
    /// The number of records with this pair of partitions.
    pub records: u32,
}

/// The partition in which a key's records were observed, as opposed to the one computed for it.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct KeySeen {
    /// The key's [id](crate::report::KeyRow::id).
    pub id: u32,
    /// The partition of its newest record or, without timestamps, of most of its records.
    pub partition: u32,
}

/// With more partitions, the flows of a chart are unreadable.
const MAX_PARTITIONS: u32 = 24;
/// With more pairs of key and partition, no chart data is computed.
const MAX_OBSERVED_ROWS: usize = 20_000;
/// Number of heaviest keys whose observed partition is listed.
const LISTED_KEYS: usize = 50;

/// The partitioner, key format and partition count that a candidate names.
fn hypothesis_of(candidate: &Candidate) -> Option<Hypothesis> {
    Hypothesis::new(
        Client::from_id(&candidate.client)?.partitioner(),
        candidate.format,
        partitions(candidate.partitions),
    )
}

/// Marks the candidates that partition keys as the other topic does, in [`Candidate::as_other`]. With one topic, it marks none.
pub(super) fn mark_compatible(scenario: &Scenario, id: TopicId, candidates: &mut [Candidate]) {
    let Some(other_producer) = scenario.topic(id.other()).and_then(Hypothesis::configured) else { return };
    for candidate in candidates {
        candidate.as_other = hypothesis_of(candidate).is_some_and(|hypothesis| hypothesis.agrees(&other_producer));
    }
}

/// Compares a topic's records with its best candidate, and then with the other topic's producer.
pub(super) fn charts(scenario: &Scenario, id: TopicId, found: &Found) -> Vec<Against> {
    let seen = &scenario.seen[id.index()];
    if seen.len() > MAX_OBSERVED_ROWS {
        return Vec::new();
    }
    let mut charts = Vec::new();
    let topic = scenario.pair_topic(id);
    // If one partition has every key and nothing fits, the best candidate is arbitrary.
    let is_pinned = found.coverage.partitions == 1 && found.fitting == 0;
    if let Some(configured) = Hypothesis::configured(topic).filter(|_| is_pinned) {
        charts.extend(chart(seen, topic.client.id(), configured));
    } else if let Some(best) = found.candidates.first()
        && let Some(hypothesis) = hypothesis_of(best)
    {
        charts.extend(chart(seen, &best.client, hypothesis));
    }
    let other_topic = scenario.pair_topic(id.other());
    if scenario.compares_topics()
        && let Some(hypothesis) = Hypothesis::configured(other_topic)
    {
        charts.extend(chart(seen, other_topic.client.id(), hypothesis));
    }
    charts
}

/// Groups the records by observed and computed partition. `None` without records, or with too many partitions.
fn chart(seen: &Seen, client: &str, hypothesis: Hypothesis) -> Option<Against> {
    let mut records: BTreeMap<(u32, u32), u32> = BTreeMap::new();
    for row in 0..seen.len() {
        let Some((key, observed)) = seen.key_and_partition(row) else { continue };
        if !key.is_empty()
            && let Some(computed) = hypothesis.partition(key)
        {
            *records.entry((observed, computed)).or_default() += seen.records(row);
        }
    }
    let flows: Vec<_> =
        records.into_iter().map(|((observed, computed), records)| Flow { seen: observed, computed, records }).collect();
    let highest_partition = flows.iter().map(|flow| flow.seen.max(flow.computed)).max()?;
    let explained = flows.iter().filter(|flow| flow.seen == flow.computed).map(|flow| flow.records).sum();
    let partitions = hypothesis.count.get();
    let lanes = partitions.max(highest_partition + 1);
    if lanes > MAX_PARTITIONS {
        return None;
    }
    Some(Against { client: client.to_owned(), format: hypothesis.format, partitions, explained, lanes, flows })
}

/// The observed partition of each of the scenario's heaviest keys.
pub(super) fn partitions_of_heaviest_keys(scenario: &Scenario, id: TopicId) -> Vec<KeySeen> {
    let ranked = scenario.rows.by_weight();
    partitions_of_keys(scenario, id, &ranked[..ranked.len().min(LISTED_KEYS)])
}

/// The same for the keys with these ids.
pub(in crate::report) fn partitions_of_keys(scenario: &Scenario, id: TopicId, keys: &[u32]) -> Vec<KeySeen> {
    #[derive(Clone, Copy, Default, PartialEq, PartialOrd)]
    struct Rank {
        last_time: Option<u64>,
        records: u32,
    }

    let seen = &scenario.seen[id.index()];
    if seen.len() > MAX_OBSERVED_ROWS {
        return Vec::new();
    }
    let key_ids = ids_by_key(scenario, id, keys);
    let mut by_key_id: BTreeMap<u32, (Rank, u32)> = BTreeMap::new();
    for row in 0..seen.len() {
        let Some((key, partition)) = seen.key_and_partition(row) else { continue };
        if let Some(key_id) = key_ids.get(key) {
            let last_time = seen.at(row).and_then(|records| records.times).map(|[_, last]| last);
            let (rank, best) = (Rank { last_time, records: seen.records(row) }, by_key_id.entry(*key_id).or_default());
            if rank > best.0 {
                *best = (rank, partition);
            }
        }
    }
    by_key_id.into_iter().map(|(id, (_, partition))| KeySeen { id, partition }).collect()
}

/// These ids by their key in a topic. If several have the same key, the last is kept.
fn ids_by_key<'a>(scenario: &'a Scenario, id: TopicId, key_ids: &[u32]) -> BTreeMap<&'a [u8], u32> {
    let keys = &scenario.rows;
    // Topic B's keys are in a second column if they differ from topic A's.
    let is_in_second_column = id == TopicId::B && keys.has_key_per_topic();
    let column = usize::from(is_in_second_column);
    let mut ids = BTreeMap::new();
    for &key_id in key_ids {
        if let Some(key) = keys.cell(key_id as usize, column) {
            ids.insert(key, key_id);
        }
    }
    ids
}
