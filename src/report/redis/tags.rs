//! The hash tags with the most traffic among *literal* keys: Redis keys that are hashed as the user gave them, without a pattern.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{Owners, label};
use crate::report::counter::Counter;
use crate::{redis::slot, report::share};

/// One of the hash tags with the most traffic in the given Redis keys, as listed in
/// [`RedisReport::hot_tags`](super::RedisReport::hot_tags).
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct HotTag {
    /// The tag with its braces, escaped for display, such as `{user:1}`.
    pub tag: String,
    /// The hash slot of all keys with this tag, 0 to 16383.
    pub slot: u16,
    /// The zero-based index of the slot's master in [`RedisReport::masters`](super::RedisReport::masters); `None` if the slot is
    /// unassigned.
    pub master: Option<u16>,
    /// The number of keys with this tag.
    pub keys: u32,
    /// The share of the cluster's traffic that the keys with this tag have, 0 to 1; `None` if there is no traffic.
    pub share: Option<f64>,
}

/// How many tags are listed.
const LISTED_TAGS: usize = 5;

/// Sums the keys by hash tag.
#[derive(Default)]
pub(super) struct Tags {
    counter: Counter,
    heaviest: Vec<u32>,
}

impl Tags {
    /// Counts keys with this tag, which has no braces. `weight` is in thousandths.
    pub(super) fn add(&mut self, tag: &[u8], keys: u32, weight: u64) {
        let index = self.counter.add(tag, weight);
        self.counter.groups[index as usize].keys += keys - 1;
    }

    /// Selects the heaviest tags, after the last key.
    pub(super) fn finish(&mut self) {
        self.heaviest = self.counter.heaviest(LISTED_TAGS, 1);
    }

    /// The heaviest tags. `total` is the weight of all keys, in thousandths.
    pub(super) fn rows(&self, owners: &Owners, total: u64) -> Vec<HotTag> {
        let counter = &self.counter;
        let row = |&index: &u32| {
            let (tag, group) = (&[b"{", counter.name(index), b"}"].concat(), &counter.groups[index as usize]);
            let slot = slot(tag);
            HotTag {
                tag: label(tag),
                slot: slot.get(),
                master: owners.of(slot),
                keys: group.keys,
                share: share(group.weight, total),
            }
        };
        self.heaviest.iter().map(row).collect()
    }
}
