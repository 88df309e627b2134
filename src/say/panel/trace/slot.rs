//! The headline of a trace to a Redis slot.

use alloc::string::ToString;

use crate::{
    report::trace::{SlotKey, SlotTrace},
    say::{Sentence, Text, Voice, key_names},
};

pub(super) fn headline(voice: &Voice, SlotTrace { traced, compared, .. }: &SlotTrace) -> Sentence {
    let names = [&*traced.key, compared.as_ref().map_or("", |other| &other.key)];
    let about = |id, key: &SlotKey| {
        voice.message_with(id, &values![key = key_names::beside(voice, &key.key, &names), slot = key.slot.to_string()])
    };
    let hashed_part = if traced.before.length > 0 { "trace.slot.tagged" } else { "trace.slot.untagged" };
    let comparison = compared
        .as_ref()
        .map(|other| about(if other.slot == traced.slot { "trace.slot.same" } else { "trace.slot.lead" }, other));
    Sentence::new(
        about("trace.slot.lead", traced),
        Text::join([voice.message(hashed_part), comparison.unwrap_or_default()]),
    )
}
