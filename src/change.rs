//! The effect of changing a topic's partition count: which keys move to another partition.
//!
//! Kafka does not move existing records. A key that moves has records in two partitions until the old ones are deleted, and its ordering is
//! not guaranteed while those are unread.
//!
//! Source: the definition; `kafka-topics.sh --alter`, which increases the partition count, warns of this effect.
//!
//! Check: from 6 to 12 partitions, half of all hash values keep their partition, and the partition number of the others increases by 6.
#![doc(alias = "add partitions")]

use crate::{
    copartition::chance_between,
    partitioner::{PartitionCount, Partitioner},
};

/// The number and traffic of the keys that move to another partition when the partition count changes, as returned by [`moved`].
///
/// ```
/// use copartition::change::{Moved, moved};
///
/// let keys = [(0, 0, 5), (1, 7, 3)];
/// assert_eq!(moved(keys), Moved { keys: 2, weight: 8, keys_moved: 1, weight_moved: 3 });
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Moved {
    /// The number of keys passed to [`moved`], whether they move or not.
    pub keys: u64,
    /// The total traffic of all keys: the sum of the weights passed to [`moved`], in their unit, such as records.
    pub weight: u64,
    /// The number of keys whose partition changes.
    pub keys_moved: u64,
    /// The traffic of the keys whose partition changes, in the unit of `weight`.
    pub weight_moved: u64,
}

/// Counts the keys that move, given one `(old partition, new partition, weight)` per key. Sums saturate at `u64::MAX`.
///
/// The weight is the key's traffic in any unit, such as records. Get the partitions from [`Partitioner::place`] at both partition counts.
///
/// ```
/// assert_eq!(copartition::change::moved([]).keys, 0);
/// ```
pub fn moved(keys: impl IntoIterator<Item = (u32, u32, u64)>) -> Moved {
    let mut sum = Moved::default();
    for (before, after, weight) in keys {
        sum.keys = sum.keys.saturating_add(1);
        sum.weight = sum.weight.saturating_add(weight);
        if before != after {
            sum.keys_moved = sum.keys_moved.saturating_add(1);
            sum.weight_moved = sum.weight_moved.saturating_add(weight);
        }
    }
    sum
}

/// The expected share of keys, 0 to 1, that move when the partition count changes, assuming uniformly distributed hashes.
///
/// Returns `None` if the partitioner does not hash keys, or if the counts differ and it uses hash ranges, key groups or a 16-bit hash.
///
/// ```
/// use copartition::{change::share_moved, partitioner::{JAVA, PartitionCount}};
///
/// let [six, seven, twelve] = [6, 7, 12].map(|count| PartitionCount::new(count).unwrap_or(PartitionCount::ONE));
/// assert_eq!(share_moved(&JAVA, six, twelve), Some(0.5));
/// assert_eq!(share_moved(&JAVA, six, seven), Some(1.0 - 1.0 / 7.0));
/// assert_eq!(share_moved(&JAVA, six, six), Some(0.0));
/// ```
pub fn share_moved(client: &Partitioner, before: PartitionCount, after: PartitionCount) -> Option<f64> {
    chance_between((client, before), (client, after), true).map(|stays| 1.0 - stays)
}

/// Whether the new partition count is a multiple of the old one.
///
/// If so, and if the partitioner computes `hash % count`, a key's old partition is its new partition modulo the old count.
///
/// ```
/// use copartition::{change::keeps_remainders, partitioner::PartitionCount};
///
/// let [six, eight, twelve] = [6, 8, 12].map(|count| PartitionCount::new(count).unwrap_or(PartitionCount::ONE));
/// assert!(keeps_remainders(six, twelve) && !keeps_remainders(six, eight));
/// ```
#[doc(alias = "is multiple")]
pub const fn keeps_remainders(before: PartitionCount, after: PartitionCount) -> bool {
    after.get().is_multiple_of(before.get())
}
