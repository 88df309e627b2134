//! The key to look up next: the one that tells most of the rules apart that fit so far.

use alloc::{format, string::String, vec::Vec};

use serde::Serialize;

use super::{super::label, rules::Tried};
use crate::scenario::Scenario;

/// A key whose partition would distinguish the remaining candidate producers.
///
/// Find or produce a record with this key, and look up its partition in [`places`](Self::places).
#[doc(alias = "distinguishing key")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Telling {
    /// The key's [`label()`].
    pub key: String,
    /// Whether the key is in the scenario's data, so that its record can be looked up. If false, a test record must be produced.
    pub is_there: bool,
    /// The key's possible partitions, at least two, each with the clients that compute it.
    pub places: Vec<TellingPlace>,
}

/// A possible partition of a [`Telling`] key, and the clients that compute it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct TellingPlace {
    /// The partition to which `clients` send the key.
    pub partition: u32,
    /// The ids in the [catalog](crate::partitioner::catalog) of the candidate clients that send the key to `partition`.
    pub clients: Vec<&'static str>,
}

/// So many keys are looked at.
const KEYS: usize = 400;

/// The key that tells most of these apart, each with its client; `None` where none of those that were looked at does.
pub(super) fn telling(
    rules: &[(&'static str, Tried)],
    scenario: &Scenario,
    is_seen: &dyn Fn(&[u8]) -> bool,
) -> Option<Telling> {
    let places = |key: &[u8]| {
        let mut places: Vec<TellingPlace> = Vec::new();
        for (client, tried) in rules {
            // A rule that cannot take this key says nothing about it.
            let Some(partition) = tried.place(key) else { continue };
            match places.iter_mut().find(|place| place.partition == partition) {
                Some(place) if place.clients.contains(client) => {}
                Some(place) => place.clients.push(client),
                None => places.push(TellingPlace { partition, clients: Vec::from([*client]) }),
            }
        }
        places
    };
    let best = |keys: &mut dyn Iterator<Item = Vec<u8>>, is_there| {
        let mut best: Option<Telling> = None;
        for key in keys {
            let places = places(&key);
            if places.len() > best.as_ref().map_or(1, |best| best.places.len()) {
                best = Some(Telling { key: label(&key), is_there, places });
            }
        }
        best
    };
    let there = scenario.data.by_weight().iter().take(KEYS).filter_map(|row| scenario.data.cell(*row as usize, 0));
    best(&mut there.filter(|key| !key.is_empty() && !is_seen(key)).map(<[u8]>::to_vec), true)
        // Some are told apart by numbers only, some by letters beyond ASCII only.
        .or_else(|| best(&mut (1..KEYS).map(|number| format!("test-{number}").into_bytes()), false))
        .or_else(|| best(&mut (1..KEYS).map(|number| format!("{number}").into_bytes()), false))
        .or_else(|| best(&mut (1..KEYS).map(|number| format!("é-{number}é").into_bytes()), false))
}
