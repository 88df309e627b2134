//! Finds the topics of a cluster that appear to have the same keys.

use alloc::{collections::BTreeMap, vec, vec::Vec};

use super::Topic;
use crate::{
    hash::{crc32, murmur2},
    judge::encoding::unframe,
};

/// Unrelated topics can have a few keys in common, such as `test`.
pub(super) const MIN_RELATED_KEYS: u32 = 5;
/// Each topic is represented by the keys with the lowest hashes.
const SKETCH: usize = 256;
/// Counters and row ids of this many digits, or half as many bytes, occur in any topic.
const SMALL_DIGITS: usize = 8;

fn is_small_integer(key: &[u8]) -> bool {
    let value = unframe(key).map_or(key, |(_, payload)| payload);
    // The number may be quoted, or the only field of an object.
    let value = value
        .strip_suffix(b"}")
        .and_then(|object| object.splitn(2, |byte| b":=".contains(byte)).nth(1))
        .unwrap_or(value);
    let is_decimal = value.iter().all(|byte| byte.is_ascii_digit() || b"-\" ".contains(byte));
    let is_binary = value.len() <= SMALL_DIGITS / 2 && (value.len() < key.len() || value.first() == Some(&0));
    is_binary || (is_decimal && value.iter().filter(|byte| byte.is_ascii_digit()).count() <= SMALL_DIGITS)
}

/// The positions of the pairs of topics that share several sampled keys and place some differently. Small integers do not count.
pub fn related(topics: &[Topic]) -> Vec<[usize; 2]> {
    let mut earlier_by_key = BTreeMap::<(u32, u32), Vec<(usize, Option<u32>)>>::new();
    let mut pairs = Vec::new();
    for (index, topic) in topics.iter().enumerate() {
        let facts = topic.facts();
        let keys =
            facts.sample().into_iter().flat_map(|sample| sample.keys.iter()).filter(|key| !is_small_integer(key.bytes));
        let mut sketch: Vec<_> = keys.map(|key| ((murmur2(key.bytes), crc32(key.bytes)), key.partition())).collect();
        sketch.sort_unstable();
        let mut shared = vec![(0, false); index];
        for (hash, partition) in sketch.into_iter().take(SKETCH) {
            let earlier = earlier_by_key.entry(hash).or_default();
            for (other, other_partition) in &*earlier {
                let (keys, is_apart) = &mut shared[*other];
                *keys += 1;
                *is_apart |= partition != *other_partition;
            }
            earlier.push((index, partition));
        }
        pairs.extend(
            (0..index).filter(|other| matches!(shared[*other], (MIN_RELATED_KEYS.., true))).map(|other| [other, index]),
        );
    }
    pairs
}
