//! The load on a Redis Cluster's slots and masters.

use alloc::{string::String, vec, vec::Vec};
use serde::Serialize;

use super::{Owners, is_one_slot, label};
use crate::{
    order::descending,
    redis::{SLOTS, Slot, cluster::Cluster},
    report::{self, kind::TagOption, share},
    scenario::Weight,
};

/// A Redis master, with its slot ranges and its load.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct MasterRow {
    /// The master's zero-based index in [`Cluster::masters`] and in [`RedisReport::masters`](super::RedisReport::masters).
    pub master: u16,
    /// Its `host:port`, as in a `MOVED` reply.
    pub address: String,
    /// Its slot ranges as inclusive `[first, last]`, in the order of the topology.
    pub ranges: Vec<[u16; 2]>,
    /// The number of slots that it owns.
    pub slots: u32,
    /// The number of Redis keys on it. Each distinct input key gives one Redis key per key pattern.
    pub keys: u32,
    /// Its share of the traffic of all Redis keys, 0 to 1; `None` if there is no traffic.
    pub share: Option<f64>,
    /// Its traffic in the input's unit, such as requests or bytes. The Redis keys of one input key divide its traffic.
    pub weight: f64,
}

/// One of the busiest hash slots and its load, as listed in [`RedisReport::slots`](super::RedisReport::slots).
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SlotRow {
    /// The slot, 0 to 16383.
    pub slot: u16,
    /// The zero-based index of its master; `None` if the slot is unassigned.
    pub master: Option<u16>,
    /// The number of Redis keys in the slot.
    pub keys: u32,
    /// The slot's share of the traffic of all Redis keys, 0 to 1; `None` if there is no traffic.
    pub share: Option<f64>,
    /// The input key with the most traffic in the slot, [escaped for display](label()) and without its pattern: `BBCA` for `market:BBCA`.
    pub key: String,
}

/// The effect of one hash tag strategy: whether related Redis keys share a slot, and how evenly the load is spread.
///
/// Related keys are those built from one input key, such as `market:BBCA` and `notif:BBCA`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct TagRow {
    /// The strategy, named after what becomes the hash tag:
    ///
    /// - `none`: no hash tag
    /// - `key`: the whole input key
    /// - `part`: the input key up to its first `:`, `-`, `.`, `_`, `/` or `|`
    /// - `one`: the same tag for all keys
    pub id: TagOption,
    /// An example tag, without braces; empty for `none`, and for `part` if no key has a separator.
    pub example: String,
    /// The number of input keys whose Redis keys are all in one slot, out of all input keys,
    /// [`RedisReport::input_keys`](super::RedisReport::input_keys).
    #[doc(alias = "same slot")]
    pub together: u32,
    /// The number of the 16,384 slots that have at least one key with this strategy.
    pub slots: u32,
    /// The busiest slot's share of all traffic, 0 to 1; `None` if there is no traffic.
    pub busiest_slot: Option<f64>,
    /// The busiest master's share of all traffic, 0 to 1; `None` if there is no traffic.
    pub busiest_master: Option<f64>,
}

/// Number of busiest slots that are listed.
const LISTED_SLOTS: usize = 5;

/// The Redis keys in one slot or on one master. Weights are in thousandths.
#[derive(Clone, Copy, Default)]
struct Totals {
    keys: u32,
    weight: u64,
    /// The input row with the most traffic in a slot; the first one in a tie.
    heaviest_row: u32,
    /// The weight of `heaviest_row`. Neither is set for a master.
    heaviest_weight: u64,
}

/// The load on every slot under one hash tag strategy.
#[derive(Default)]
pub(super) struct Load {
    /// Indexed by slot; empty until the first key is added.
    by_slot: Vec<Totals>,
    /// The weight of all Redis keys, in thousandths. Here and in `by_slot`, each has the whole weight of its row.
    pub total: u64,
    pub keys_per_row: u32,
    /// The number of input keys whose Redis keys are all in one slot.
    pub input_keys_in_one_slot: u32,
}

impl Load {
    /// Adds an input row, given the slots of the Redis keys that are built from it.
    pub fn add(&mut self, slots: &[Slot], row: u32, weight: u64) {
        if self.by_slot.is_empty() {
            self.by_slot = vec![Totals::default(); SLOTS.into()];
        }
        self.keys_per_row = slots.len() as u32;
        self.input_keys_in_one_slot += u32::from(is_one_slot(slots));
        for &slot in slots {
            self.total = self.total.saturating_add(weight);
            let totals = &mut self.by_slot[usize::from(slot.get())];
            if totals.keys == 0 || weight > totals.heaviest_weight {
                (totals.heaviest_row, totals.heaviest_weight) = (row, weight);
            }
            totals.keys += 1;
            totals.weight = totals.weight.saturating_add(weight);
        }
    }

    pub fn input_weight(&self) -> Weight {
        Weight::from_thousandths(self.total / u64::from(self.keys_per_row.max(1)))
    }

    pub fn slots_used(&self) -> u32 {
        self.by_slot.iter().filter(|totals| totals.keys > 0).count() as u32
    }

    /// The input row with the most traffic in a slot.
    pub fn heaviest_row(&self, slot: u16) -> Option<u32> {
        self.by_slot.get(usize::from(slot)).filter(|totals| totals.keys > 0).map(|totals| totals.heaviest_row)
    }

    pub fn master_rows(&self, cluster: &Cluster, owners: &Owners) -> Vec<MasterRow> {
        (0..)
            .zip(cluster.masters.iter().zip(self.by_master(cluster, owners)))
            .map(|(index, (master, totals))| MasterRow {
                master: index,
                address: master.address.clone(),
                ranges: master.ranges.iter().map(|range| [*range.start(), *range.end()]).collect(),
                slots: master.ranges.iter().map(|range| u32::from(range.end() - range.start()) + 1).sum(),
                keys: totals.keys,
                share: share(totals.weight, self.total),
                weight: report::weight(totals.weight) / f64::from(self.keys_per_row.max(1)),
            })
            .collect()
    }

    /// The slots with the most traffic, busiest first. `key_of` gives the key of a row.
    pub fn busiest_slots(&self, owners: &Owners, key_of: &dyn Fn(u32) -> Option<Vec<u8>>) -> Vec<SlotRow> {
        let to_slot_row = |index: u32| {
            let slot = Slot::new(index as u16)?;
            let totals = self.by_slot.get(index as usize).filter(|totals| totals.keys > 0)?;
            Some(SlotRow {
                slot: slot.get(),
                master: owners.of(slot),
                keys: totals.keys,
                share: share(totals.weight, self.total),
                key: label(&key_of(totals.heaviest_row)?),
            })
        };
        let busiest_first = descending(self.by_slot.iter().map(|totals| totals.weight));
        busiest_first.into_iter().take(LISTED_SLOTS).filter_map(to_slot_row).collect()
    }

    /// Summarizes this load as the effect of a hash tag strategy. `example` is one of its tags.
    pub fn tag_row(&self, option: TagOption, example: String, cluster: &Cluster, owners: &Owners) -> TagRow {
        TagRow {
            id: option,
            example,
            together: self.input_keys_in_one_slot,
            slots: self.slots_used(),
            busiest_slot: self.busiest_share(&self.by_slot),
            busiest_master: self.busiest_master(cluster, owners),
        }
    }

    /// The busiest master's share of the traffic.
    pub fn busiest_master(&self, cluster: &Cluster, owners: &Owners) -> Option<f64> {
        self.busiest_share(&self.by_master(cluster, owners))
    }

    fn busiest_share(&self, all: &[Totals]) -> Option<f64> {
        share(all.iter().map(|totals| totals.weight).max().unwrap_or(0), self.total)
    }

    /// The totals of each master. Keys in unassigned slots count for none.
    fn by_master(&self, cluster: &Cluster, owners: &Owners) -> Vec<Totals> {
        let mut masters = vec![Totals::default(); cluster.masters.len()];
        let all_slots = (0..).map_while(Slot::new);
        for (slot, totals) in all_slots.zip(&self.by_slot).filter(|(_, totals)| totals.keys > 0) {
            if let Some(master) = owners.of(slot).and_then(|master| masters.get_mut(usize::from(master))) {
                master.keys += totals.keys;
                master.weight = master.weight.saturating_add(totals.weight);
            }
        }
        masters
    }
}
