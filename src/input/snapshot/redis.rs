//! A Redis Cluster.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use core::cmp::Reverse;

use crate::{
    input::{output::Output, redis::reports},
    observed::{Field, Note, Source, SourceKind, Unit},
    redis::{SLOTS, hashed_part, slot},
};

/// The slots that are kept of each master, as in the `CLUSTER SLOT-STATS` command that findings suggest.
const MAX_SLOTS: usize = 20;
/// The scanned keys that a slot needs for its tags to be estimated.
const MIN_SCANNED: u64 = 100;

/// What was read from one master.
#[derive(Clone, Debug, Default)]
pub struct Master {
    /// Its address in `CLUSTER NODES`.
    pub address: String,
    /// The number of slots that it owns.
    pub slots: u64,
    /// Its number of keys; `None` if it did not answer.
    pub keys: Option<u64>,
    /// Pairs of slot and number of keys.
    pub keys_by_slot: Vec<(u16, u64)>,
    /// Pairs of slot and CPU time in microseconds, if the server measures it.
    pub cpu_by_slot: Vec<(u16, u64)>,
    /// The keys that were scanned.
    pub scanned: BTreeSet<Vec<u8>>,
}

/// The link fields of a cluster. `nodes` is the reply to `CLUSTER NODES`.
pub fn redis_fields(nodes: &str, masters: &[Master]) -> String {
    let mut output = Output::default();
    reports::layout(&nodes.lines().collect::<Vec<_>>(), &mut output);
    let (mut counts, mut slots) = (Source::new(SourceKind::Masters), Source::new(SourceKind::SlotStats));
    // The counts of some masters say nothing about the balance of all.
    let has_all_counts = masters.iter().all(|master| master.keys.is_some() || master.slots == 0);
    for master in masters {
        counts.push(Field::Master, &master.address, &[master.keys.filter(|_| has_all_counts), Some(master.slots)]);
        for (unit, values) in [(Unit::Keys, &master.keys_by_slot), (Unit::CpuMicroseconds, &master.cpu_by_slot)] {
            let top = largest(values.clone(), MAX_SLOTS);
            let pairs: Vec<_> = top.into_iter().flat_map(|(slot, value)| [Some(slot.into()), Some(value)]).collect();
            if !pairs.is_empty() {
                slots.push(Field::Slots, unit.id(), &pairs);
            }
        }
    }
    // Unlike pasted text, the reply lists every node.
    if masters.iter().map(|master| master.slots).sum::<u64>() < SLOTS.into() {
        counts.add_note(Note::UncoveredSlots);
    }
    output.sources.push(counts);
    output.sources.extend((!slots.facts.is_empty()).then_some(slots));
    output.sources.extend(masters.iter().filter_map(tags));
    output.into_fields()
}

/// The keys under each hash tag. Where a slot was scanned in part, the tag gets its share of the slot's keys.
fn tag_counts(master: &Master) -> Vec<(&[u8], u64)> {
    let (mut by_tag, mut by_slot) = (BTreeMap::<(u16, &[u8]), u64>::new(), BTreeMap::<u16, u64>::new());
    for key in &master.scanned {
        *by_slot.entry(slot(key).get()).or_default() += 1;
        if hashed_part(key).len() < key.len() {
            *by_tag.entry((slot(key).get(), hashed_part(key))).or_default() += 1;
        }
    }
    let totals: BTreeMap<_, _> = master.keys_by_slot.iter().copied().collect();
    let estimates = by_tag.into_iter().filter_map(|((slot, tag), count)| {
        let (scanned, total) = (by_slot[&slot], *totals.get(&slot)?);
        (scanned >= total.min(MIN_SCANNED)).then_some((tag, count.saturating_mul(total) / scanned))
    });
    estimates.collect()
}

fn tags(master: &Master) -> Option<Source> {
    let counts = tag_counts(master);
    if counts.is_empty() {
        return None;
    }
    let mut source = Source::new(SourceKind::Tags);
    source.push(Field::Master, &master.address, &[]);
    for (tag, count) in largest(counts, reports::MAX_KEYS) {
        reports::push_key(&mut source, &[b"{", tag, b"}"].concat(), count);
    }
    Some(source)
}

fn largest<T>(mut counts: Vec<(T, u64)>, limit: usize) -> Vec<(T, u64)> {
    counts.sort_by_key(|(_, count)| Reverse(*count));
    counts.truncate(limit);
    counts
}
