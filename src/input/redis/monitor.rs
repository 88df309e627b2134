//! The output of `MONITOR` as load: the commands by slot and by key. [`crate::redis::recording`] reads which keys they use together.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};

use super::reports::{MAX_KEYS, push_key, push_slots};
use crate::{
    input::{output::Output, text::has},
    observed::{Field, Note, SourceKind, Unit, source::Source},
    order::descending,
    redis::{
        SLOTS,
        command::{Found, find},
        pasted, slot,
    },
};

/// Fewer `MONITOR` lines say nothing about load, and are evaluated as commands.
const MIN_MONITORED: u64 = 10;

pub fn read(lines: &[&str], output: &mut Output) {
    let mut by_key = BTreeMap::<Vec<u8>, u64>::new();
    let mut by_slot = alloc::vec![None; SLOTS.into()];
    let mut cache: Vec<(Vec<u8>, Found)> = Vec::new();
    let (mut total, mut crossing) = (0, 0);
    // The calls of a script are part of the client's command.
    for words in lines.iter().filter(|line| !has(line, " lua] ")).filter_map(|line| pasted::monitored(line.as_bytes()))
    {
        let cached = cache.iter().find(|(name, _)| *name == words[0]).map(|(_, found)| *found);
        let found @ Found::Command(command) = cached.unwrap_or_else(|| find(&words)) else { continue };
        if cached.is_none() && command.container.is_empty() {
            cache.push((words[0].clone(), found));
        }
        let keys: BTreeSet<_> =
            command.positions(&words).into_iter().filter_map(|index| words.get(index as usize)).collect();
        let slots: BTreeSet<_> = keys.iter().map(|key| usize::from(slot(key).get())).collect();
        total += u64::from(!keys.is_empty());
        crossing += u64::from(slots.len() > 1);
        for slot in slots {
            *by_slot[slot].get_or_insert(0) += 1;
        }
        for key in keys {
            *by_key.entry(key.clone()).or_default() += 1;
        }
    }
    if total < MIN_MONITORED {
        return;
    }
    let mut source = Source::new(SourceKind::Monitor);
    push_slots(&mut source, &Unit::Commands, &by_slot);
    source.push(Field::Total, Unit::Commands.id(), &[Some(total)]);
    let keys: Vec<_> = by_key.iter().collect();
    for index in descending(by_key.values().copied()).into_iter().take(MAX_KEYS) {
        let (key, count) = keys[index as usize];
        push_key(&mut source, key, *count);
    }
    if crossing > 0 {
        source.add_note_with(Note::CrossSlotCommands, &[Some(crossing)]);
    }
    output.sources.push(source);
}
