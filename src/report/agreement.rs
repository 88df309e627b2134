//! Pairwise comparison of partitioners on a scenario's keys.

use alloc::vec::Vec;
use serde::Serialize;

use super::{Placed, Placements, placed::fixed_partition, share};
use crate::{
    partitioner::{Partitioner, Rule, catalog},
    scenario::{Scenario, Topic, TopicId},
};

/// A matrix of the share of keys that two partitioners send to different partitions.
///
/// Partitioners that agree on every possible key form one class. Only Kafka partitioners that hash the key are included. The lists are
/// empty if [`compute`](crate::report::compute) skipped the comparison to save time, which it may unless the Trace panel is selected.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Agreement {
    /// The number of keys compared: those with the most traffic, at most [`MAX_KEYS`].
    pub keys: u32,
    /// The rows and columns of the matrix: for each class of compatible partitioners, their ids in the [`catalog`]. The classes are in
    /// catalog order, which starts with the Java client.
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

/// In a list of partitions, marks a key that the partitioner does not hash, as some do not with an empty key.
const NO_PARTITION: u32 = u32::MAX;

/// Compares every pair of partitioner classes on the keys with the most traffic.
pub(super) fn report(scenario: &Scenario, placements: &Placements) -> Agreement {
    let classes = equivalence_classes();
    let keys: Vec<Placed> = placements.accepted().take(MAX_KEYS).collect();
    // The partitioners of a class agree on every key, so the first one represents it.
    let partitions_by_class = |id: TopicId| -> Vec<Vec<u32>> {
        classes.iter().map(|class| key_partitions(class[0], scenario.pair_topic(id), id, &keys)).collect()
    };
    let [in_a, in_b] = TopicId::PAIR.map(partitions_by_class);
    let mut disagreements = Vec::with_capacity(classes.len() * classes.len());
    for row in 0..classes.len() {
        for column in 0..classes.len() {
            let is_below_diagonal = row > column;
            let by_class = if is_below_diagonal { &in_a } else { &in_b };
            disagreements.push(disagreement(&by_class[row], &by_class[column]));
        }
    }
    let ids = classes.iter().map(|class| class.iter().map(|partitioner| partitioner.id).collect());
    Agreement { keys: keys.len() as u32, classes: ids.collect(), elsewhere: disagreements }
}

/// The Kafka partitioners that hash the key, grouped into those that agree on every key. No class is empty.
fn equivalence_classes() -> Vec<Vec<&'static Partitioner>> {
    let mut classes: Vec<Vec<&Partitioner>> = Vec::new();
    for partitioner in catalog::KAFKA.iter().filter(|candidate| matches!(candidate.rule, Rule::Hash(..))) {
        match classes.iter_mut().find(|class| class[0].agrees(partitioner)) {
            Some(class) => class.push(partitioner),
            None => classes.push(Vec::from([partitioner])),
        }
    }
    classes
}

/// Each key's partition under a partitioner, with the key format and partition count of `topic`, which is topic `id` (A or B).
fn key_partitions(partitioner: &Partitioner, topic: &Topic, id: TopicId, keys: &[Placed]) -> Vec<u32> {
    let serializer = topic.serializer();
    let partition = |key: &Placed| {
        let key_in_topic = id.select(key.key, key.key_b);
        // Serializing cannot fail, since the caller omits the keys that a key format rejects.
        let bytes = serializer.bytes(key_in_topic).unwrap_or_default();
        fixed_partition(partitioner.place(Some(&bytes), topic.partitions)).unwrap_or(NO_PARTITION)
    };
    keys.iter().map(partition).collect()
}

/// The share of keys with different partitions in two lists, among those that have one in both.
fn disagreement(left: &[u32], right: &[u32]) -> Option<f64> {
    let (mut different, mut compared) = (0, 0);
    for (&left, &right) in left.iter().zip(right) {
        if left != NO_PARTITION && right != NO_PARTITION {
            compared += 1;
            different += u64::from(left != right);
        }
    }
    share(different, compared)
}
