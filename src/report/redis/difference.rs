//! The constant XOR between the slots of two key prefixes, and how often it leaves both keys on one master.

use alloc::vec::Vec;
use serde::Serialize;

use crate::{
    redis::{
        SLOTS,
        cluster::Cluster,
        difference::{slot_difference, slots_kept},
    },
    report::counter::Counter,
    scenario::{PLACEHOLDER, Redis},
};

/// How the slots of two Redis keys differ if they are built from one input key with two prefixes, as `market:BBCA` and `notif:BBCA` are.
///
/// CRC16 is linear, so the XOR of the two slots is the same for all input keys of one length that have no braces.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct DifferenceRow {
    /// The length of the input key in bytes, without the pattern: 4 for `market:BBCA`.
    pub bytes: u32,
    /// The number of input keys with this length.
    pub keys: u32,
    /// The XOR of the two slots. 0 means that they are always equal; any other value, that they never are.
    pub xor: u16,
    /// The share of input keys, 0 to 1, whose two Redis keys would be on one master if keys of this length were spread evenly over all
    /// slots.
    #[doc(alias = "same master")]
    pub kept: f64,
}

/// Number of key lengths that are listed.
const MAX_LENGTHS: usize = 5;

/// The XOR for each of the most common key lengths. Empty unless there are two patterns that differ only in their prefix, without hash
/// tags.
pub(super) fn report(redis: &Redis, cluster: &Cluster, lengths: &Counter) -> Vec<DifferenceRow> {
    let [(prefix_a, suffix_a), (prefix_b, suffix_b)] =
        [&redis.pattern_a, &redis.pattern_b].map(|pattern| pattern.split_once(PLACEHOLDER).unwrap_or_default());
    // `<` starts another placeholder, and braces can form a hash tag.
    let is_suffix_literal = !suffix_a.contains(['<', '{', '}']);
    if redis.tags || !redis.more_patterns.is_empty() || suffix_a != suffix_b || !is_suffix_literal {
        return Vec::new();
    }
    let row = |index: u32| {
        let (bytes, keys) =
            (u32::from_le_bytes(*lengths.name(index).first_chunk()?), lengths.groups[index as usize].keys);
        let bytes_after_prefix = bytes.saturating_add(suffix_a.len() as u32);
        // `None` if only one of the prefixes has a hash tag.
        let xor = slot_difference(prefix_a.as_bytes(), prefix_b.as_bytes(), bytes_after_prefix)?;
        Some(DifferenceRow { bytes, keys, xor, kept: f64::from(slots_kept(cluster, xor)) / f64::from(SLOTS) })
    };
    lengths.heaviest(MAX_LENGTHS, 1).into_iter().filter_map(row).collect()
}
