//! The steps from a Redis key to its slot.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::state::{self, HashState, HashStep, KeyExcerpt};
use crate::{
    hash::crc16,
    redis,
    report::{Placements, RedisReport, label},
    scenario::Scenario,
};

/// The computation of a Redis slot. It is [`TraceReport::slot`](super::TraceReport::slot).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SlotTrace {
    /// The traced key, inserted into the first key pattern unless keys are literal.
    pub traced: SlotKey,
    /// The states of CRC16 and the slot, in order.
    pub states: Vec<HashState>,
    /// The comparison key, taken literally. It defaults to the second pattern's key, then to another key, then to a changed letter.
    pub compared: Option<SlotKey>,
}

/// A Redis key in a [`SlotTrace`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SlotKey {
    /// The key, [escaped for display](label()).
    pub key: String,
    /// The end of what precedes the hash tag, with the opening brace; empty without a valid tag.
    pub before: KeyExcerpt,
    /// The start of the hash tag, or else of the whole key.
    pub hashed: KeyExcerpt,
    /// The start of what follows the hash tag, with the closing brace.
    pub after: KeyExcerpt,
    /// Its slot.
    pub slot: u16,
    /// The index of the slot's master in [`RedisReport::masters`]; `None` if the slot is unassigned.
    pub master: Option<u32>,
}

pub(super) fn report(scenario: &Scenario, placements: &Placements, key: &[u8], cluster: &RedisReport) -> SlotTrace {
    let names_of = |key: &[u8]| cluster.table.of_listed([key; 2]);
    let mut names = if scenario.yours.is_some() { cluster.table.of_new(key) } else { names_of(key) }.into_iter();
    let name = names.next().unwrap_or_else(|| key.into());
    let other = scenario.trace.compare.clone().or_else(|| {
        let heaviest: Vec<_> = placements.ranked().keys().take(2).flat_map(|other| names_of(other.key)).collect();
        names.chain(heaviest).chain(state::neighbours(&name)).find(|other| *other != name)
    });
    let last_byte = redis::hashed_part(&name).len();
    let mut own = states(&name, last_byte);
    if let Some(other) = &other {
        state::compare(&mut own, &states(other, last_byte));
    }
    SlotTrace { traced: slot_key(&name, cluster), states: own, compared: other.map(|other| slot_key(&other, cluster)) }
}

fn slot_key(key: &[u8], cluster: &RedisReport) -> SlotKey {
    let (hashed, slot) = (redis::hashed_range(key), redis::slot(key).get());
    let master = cluster
        .masters
        .iter()
        .position(|master| master.ranges.iter().any(|&[first, last]| (first..=last).contains(&slot)));
    SlotKey {
        key: label(key),
        before: KeyExcerpt::end_of(&key[..hashed.start]),
        after: KeyExcerpt::start_of(&key[hashed.end..]),
        hashed: KeyExcerpt::start_of(&key[hashed]),
        slot,
        master: master.map(|index| index as u32),
    }
}

/// CRC-16/XMODEM has no final step, so its state after a byte is the checksum of the bytes so far.
fn states(key: &[u8], last_byte: usize) -> Vec<HashState> {
    let input = redis::hashed_part(key);
    let after = |step, length: usize| HashState::new(step, crc16(&input[..length]).into());
    let listed = (1..).zip(input).filter(|(number, _)| state::is_listed(*number, last_byte));
    let mut states = Vec::from([after(HashStep::Seed, 0)]);
    states.extend(listed.map(|(number, &byte)| HashState {
        number: number as u32,
        bytes: [byte].into(),
        word: byte.into(),
        ..after(HashStep::Byte, number)
    }));
    states.extend([after(HashStep::Hash, input.len()), HashState::new(HashStep::Slot, redis::slot(key).get().into())]);
    states
}
