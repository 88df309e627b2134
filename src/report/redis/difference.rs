//! Why the slots of two prefixes differ by one and the same xor, and what that does to masters.

use alloc::vec::Vec;
use serde::Serialize;

use crate::{
    order::descending,
    redis::{
        SLOTS,
        cluster::Cluster,
        difference::{slot_difference, slots_kept},
    },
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

/// So many lengths are told of.
const MOST: usize = 5;

pub(super) fn report(redis: &Redis, cluster: &Cluster, lengths: &[(u32, u32)]) -> Vec<DifferenceRow> {
    let [(before_a, after_a), (before_b, after_b)] =
        [&redis.pattern_a, &redis.pattern_b].map(|text| cut(text.as_bytes()));
    // Behind the key both must have the same bytes, and with tags on it is the braces that decide. Of more than two no one xor tells.
    if redis.tags
        || !redis.more_patterns.is_empty()
        || after_a != after_b
        || after_a.iter().any(|byte| b"<{}".contains(byte))
    {
        return Vec::new();
    }
    let mut rows = Vec::new();
    for place in descending(lengths.iter().map(|(_, keys)| u64::from(*keys))).into_iter().take(MOST) {
        let Some(&(bytes, keys)) = lengths.get(place as usize) else { continue };
        let ending = bytes.saturating_add(after_a.len() as u32);
        if let Some(xor) = slot_difference(before_a, before_b, ending) {
            let kept = f64::from(slots_kept(cluster, xor)) / f64::from(SLOTS);
            rows.push(DifferenceRow { bytes, keys, xor, kept });
        }
    }
    rows
}

/// What stands before the first placeholder of a pattern, and what stands after it.
fn cut(pattern: &[u8]) -> (&[u8], &[u8]) {
    let at = pattern.windows(PLACEHOLDER.len()).position(|part| part == PLACEHOLDER.as_bytes()).unwrap_or(0);
    (pattern.get(..at).unwrap_or_default(), pattern.get(at + PLACEHOLDER.len()..).unwrap_or_default())
}
