//! Pairwise comparison of partitioners on a scenario's keys.

use alloc::vec::Vec;
use serde::Serialize;

use super::{Placed, Places, placed::at, share};
use crate::{
    partitioner::{Partitioner, Rule, catalog},
    scenario::{Scenario, Topic, TopicId},
};

/// A matrix of the share of keys that two partitioners send to different partitions.
///
/// Partitioners that agree on every possible key form one class. Only Kafka partitioners that hash the key are included. The lists are
/// empty if [`report_listing`](super::report_listing) skipped the comparison.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Agreement {
    /// The number of keys compared: those with the most traffic, at most [`MAX_KEYS`].
    pub keys: u32,
    /// The rows and columns of the matrix: for each class of compatible partitioners, their ids in the [`catalog`]. The Java client's class
    /// is first, and the others are in catalog order.
    pub classes: Vec<Vec<&'static str>>,
    /// For each pair of classes, the share of keys that they send to different partitions, 0 to 1; `None` if there is no key that both
    /// hash.
    ///
    /// The entry of a pair is at `row * classes.len() + column`. Entries below the diagonal use topic A's key format and partition count,
    /// and those above it use topic B's. The diagonal is 0.
    #[doc(alias = "disagreement")]
    pub elsewhere: Vec<Option<f64>>,
}

/// The maximum number of keys on which an [`Agreement`] compares partitioners. Those with the most traffic are used.
pub const MAX_KEYS: usize = 1_000;

pub(super) fn report(scenario: &Scenario, places: &Places) -> Agreement {
    let mut heads: Vec<&'static Partitioner> = Vec::new();
    let mut classes: Vec<Vec<&'static str>> = Vec::new();
    // The classes are known before any key: rows that hash for Kafka, by whether they agree.
    for row in catalog::KAFKA.iter().filter(|row| matches!(row.rule, Rule::Hash(..))) {
        let at = heads.iter().position(|head| head.agrees(row)).unwrap_or_else(|| {
            heads.push(row);
            classes.push(Vec::new());
            heads.len() - 1
        });
        if let Some(class) = classes.get_mut(at) {
            class.push(row.id);
        }
    }
    let keys: Vec<Placed> = places.ranked().keys().filter(|key| !key.left_out).take(MAX_KEYS).collect();
    let size = heads.len();
    let (at_a, at_b) =
        (placements(&scenario.a, TopicId::A, &heads, &keys), placements(&scenario.b, TopicId::B, &heads, &keys));
    let mut elsewhere = Vec::with_capacity(size * size);
    for row in 0..size {
        for column in 0..size {
            let at = if row > column { &at_a } else { &at_b };
            elsewhere.push(apart(at, size, row, column));
        }
    }
    Agreement { keys: keys.len() as u32, classes, elsewhere }
}

/// Where each class sends each key, key by key; [`NOWHERE`] where it has no partition of its own.
fn placements(topic: &Topic, id: TopicId, heads: &[&Partitioner], keys: &[Placed]) -> Vec<u32> {
    let written = topic.written();
    let mut out = Vec::with_capacity(heads.len() * keys.len());
    for key in keys {
        let bytes = written.bytes(id.select(key.key, key.key_b)).unwrap_or_default();
        out.extend(heads.iter().map(|head| at(head.place(Some(&bytes), topic.partitions)).unwrap_or(NOWHERE)));
    }
    out
}

/// No partition has this number.
const NOWHERE: u32 = u32::MAX;

fn apart(at: &[u32], size: usize, row: usize, column: usize) -> Option<f64> {
    let (mut apart, mut both) = (0, 0);
    for key in at.chunks(size.max(1)) {
        if let (Some(&one), Some(&other)) = (key.get(row), key.get(column))
            && one != NOWHERE
            && other != NOWHERE
        {
            both += 1;
            apart += u64::from(one != other);
        }
    }
    share(apart, both)
}
