//! The notes of Redis: why keys do not share a slot, why a command needs one, and how to choose a hash tag.

use alloc::{string::ToString, vec::Vec};

use crate::{
    report::{kind::TagOption, redis::DifferenceRow},
    say::{Block, Note, Text, Voice},
};

/// The notes that apply, in display order.
pub(super) fn all(voice: &Voice) -> Vec<Note> {
    let mut notes = Vec::new();
    notes.extend(slot_xor_note(voice));
    notes.push(single_slot_note(voice));
    notes.extend(tag_choice_note(voice));
    let which_part_is_hashed = Note::new("which", voice.plain_message("which.title"), [voice.message("which.text")]);
    notes.push(which_part_is_hashed);
    notes
}

/// Explains that a command needs a single slot, and names the busiest slot.
fn single_slot_note(voice: &Voice) -> Note {
    let mut body = Vec::from([voice.message("slots.text")]);
    if let Some(busiest) = voice.report.redis.slots.first() {
        let values = values![slot = busiest.slot.to_string(), share = voice.percent(busiest.share), n = busiest.keys];
        // "Slot {slot} has {share} of the traffic from {n} keys."
        body.push(voice.plural_message("slots.busiest", &values, busiest.keys));
    }
    Note::new("slots", voice.plain_message("slots.title"), body)
}

/// Explains how to choose a hash tag; `None` for literal keys, which have no tag options to compare.
fn tag_choice_note(voice: &Voice) -> Option<Note> {
    let redis = &voice.report.redis;
    let tag_options = &redis.tags;
    if tag_options.is_empty() {
        return None;
    }
    let mut body = Vec::from([voice.message("tags.text")]);
    // One option is to tag the part of each key before its first separator, such as `:`. The report leaves the example of that option
    // empty if no key has a separator.
    let key_part_option = tag_options.iter().find(|tag| tag.id == TagOption::KeyPart);
    let has_separator = key_part_option.is_some_and(|option| !option.example.is_empty());
    if redis.input_keys > 0 && !has_separator {
        // "None of these keys contains a separator."
        body.push(voice.message("tags.noPart"));
    }
    Some(Note::new("tags", voice.plain_message("tags.title"), body))
}

/// Explains why the slots of untagged patterns never match, or why that depends on the key length; `None` if neither applies.
///
/// CRC16 is linear, so the XOR of a pair's two slots is the same for all keys of one length. Their slots always match if it is 0, and
/// never otherwise.
fn slot_xor_note(voice: &Voice) -> Option<Note> {
    let can_never_match = voice.report.redis.never;
    // "Why the slots never match" or "Why key length matters"
    let (id, title) = if can_never_match { ("never", "never.title") } else { ("differences", "differences.title") };
    // The list by key length suits both titles, because it says for each length whether the slots match.
    let body = match xor_by_key_length(voice) {
        Some(list) => list,
        None if can_never_match => Vec::from([Block::from(why_slots_never_match(voice))]),
        None => return None,
    };
    Some(Note::new(id, voice.plain_message(title), body))
}

/// An introduction and the XOR for each common key length; `None` if the report has no such list, as with more than two patterns.
fn xor_by_key_length(voice: &Voice) -> Option<Vec<Block>> {
    let key_lengths = &voice.report.redis.differences;
    if key_lengths.is_empty() {
        return None;
    }
    let list = key_lengths.iter().map(|row| describe_key_length(voice, row)).collect();
    Some(Vec::from([Block::from(voice.message("differences.text")), Block::List { list }]))
}

fn why_slots_never_match(voice: &Voice) -> Text {
    let xor_of_every_pair = voice.report.redis.xor;
    match xor_of_every_pair {
        // The XOR "is {xor}, so they are never equal".
        Some(xor) => voice.message_with("never.xor", &values![xor = xor.to_string()]),
        // The XOR varies with the key length, but "is never 0 here".
        None => voice.message("never.lengths"),
    }
}

/// Whether the keys of one length always or never share a slot.
fn describe_key_length(voice: &Voice, row: &DifferenceRow) -> Text {
    // The share of such pairs whose two slots would be on one master, if the keys were spread evenly over all slots.
    let same_master_share = voice.percent(row.kept);
    let values = values![bytes = row.bytes, n = row.keys, xor = row.xor.to_string(), kept = same_master_share];
    // "{bytes} bytes, {n} keys: XOR {xor}, so never the same slot. {kept} of such pairs share a master …"
    let message = if row.xor == 0 { "differences.always" } else { "differences.never" };
    voice.plural_message(message, &values, row.keys)
}
