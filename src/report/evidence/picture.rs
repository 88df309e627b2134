//! What is drawn of the records that were seen: where they stand against where rules put them, and where the heaviest keys are.

use alloc::{borrow::ToOwned, collections::BTreeMap, string::String, vec::Vec};

use serde::Serialize;

use super::{Candidate, Found, rules::Tried};
use crate::{
    key::Format,
    scenario::{Client, Scenario, TopicId, partitions},
};

/// Chart data that compares the partitions in which records were actually found with those that one client computes for their keys.
#[doc(alias = "comparison")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Against {
    /// The id of the client whose partitioner is compared; see the [catalog](crate::partitioner::catalog).
    pub client: String,
    /// The number of records that were found in the partition that the client computes for their key.
    pub explained: u32,
    /// The number of partitions on each side of the chart, at most 24.
    pub lanes: u32,
    /// The records, grouped and sorted by observed partition, then by computed partition. Records with a null or empty key are omitted.
    pub flows: Vec<Flow>,
}

/// The records that were found in one partition, and for whose keys the client of an [`Against`] computes the same or another one.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Flow {
    /// The partition in which the records were found.
    pub seen: u32,
    /// The partition that [`Against::client`] computes for their keys; equal to `seen` if the client explains them.
    pub computed: u32,
    /// The number of records with this pair of partitions.
    pub records: u32,
}

/// The partition in which a key's records were actually found, as opposed to the one computed for it.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct KeySeen {
    /// The key's [id](crate::report::KeyRow::id).
    pub id: u32,
    /// The partition in which most of its records were observed.
    pub partition: u32,
}

/// With more partitions no flow can be followed.
const LANES: u32 = 24;
/// Of more different keys no picture is made.
const DRAWN: usize = 20_000;

/// What a candidate does with the keys of its topic.
fn rule(scenario: &Scenario, id: TopicId, one: &Candidate) -> Option<Tried> {
    let format = Format::from_id(one.format, scenario.side(id).schema)?;
    Tried::new(Client::from_id(&one.client)?.partitioner(), format, partitions(one.partitions))
}

/// Marks the candidates that put keys where the other topic has them.
pub(super) fn mark_alike(scenario: &Scenario, id: TopicId, candidates: &mut [Candidate]) {
    let Some(theirs) = scenario.topic(id.other()).and_then(Tried::of) else { return };
    for one in candidates {
        let is_alike =
            |own: Tried| (own.format, own.count) == (theirs.format, theirs.count) && own.rule.agrees(&theirs.rule);
        one.as_other = rule(scenario, id, one).is_some_and(is_alike);
    }
}

/// The records of a topic against the first candidate, and against the other topic.
pub(super) fn against(scenario: &Scenario, id: TopicId, found: &Found) -> Vec<Against> {
    let seen = &scenario.seen[id.index()];
    let other = scenario.side(id.other());
    let own = found.candidates.first().and_then(|best| Some((best.client.clone(), rule(scenario, id, best)?)));
    let theirs = Tried::of(other).filter(|_| scenario.compares_topics());
    let rules = [own, theirs.map(|tried| (other.client.id().to_owned(), tried))];
    if seen.len() > DRAWN {
        return Vec::new();
    }
    let draw = |(client, tried): (String, Tried)| {
        let mut flows: BTreeMap<(u32, u32), u32> = BTreeMap::new();
        for (row, (key, partition)) in (0..seen.len()).filter_map(|row| Some((row, seen.place(row)?))) {
            if let Some(computed) = tried.place(key).filter(|_| !key.is_empty()) {
                *flows.entry((partition, computed)).or_default() += seen.records(row);
            }
        }
        let highest = flows.keys().map(|(seen, computed)| *seen.max(computed)).max()?;
        let explained =
            flows.iter().filter(|((seen, computed), _)| seen == computed).map(|(_, records)| *records).sum();
        let flows = flows.into_iter().map(|((seen, computed), records)| Flow { seen, computed, records });
        let lanes = tried.count.get().max(highest + 1);
        (lanes <= LANES).then(|| Against { client, explained, lanes, flows: flows.collect() })
    };
    rules.into_iter().flatten().filter_map(draw).collect()
}

/// So many of the heaviest keys are listed beside the picture.
const LISTED: usize = 50;

pub(super) fn key_places(scenario: &Scenario, id: TopicId) -> Vec<KeySeen> {
    let (seen, rows) = (&scenario.seen[id.index()], &scenario.rows);
    if seen.len() > DRAWN {
        return Vec::new();
    }
    let column = usize::from(id == TopicId::B && rows.columns().len() > 1);
    let listed = rows.by_weight().iter().take(LISTED);
    let ids: Vec<_> = listed.filter_map(|row| Some((rows.cell(*row as usize, column)?, *row))).collect();
    // By its id the most records of each key that are in one partition, and this partition.
    let mut most: BTreeMap<u32, (u32, u32)> = BTreeMap::new();
    for (row, (key, partition)) in (0..seen.len()).filter_map(|row| Some((row, seen.place(row)?))) {
        if let Some((_, id)) = ids.iter().rfind(|(listed, _)| *listed == key) {
            let most = most.entry(*id).or_default();
            if seen.records(row) > most.0 {
                *most = (seen.records(row), partition);
            }
        }
    }
    most.into_iter().map(|(id, (_, partition))| KeySeen { id, partition }).collect()
}
