//! The headline for the user's own ids behind two prefixes, such as `user:alice` and `cart:alice`. These keys may not exist, so it says
//! what would happen.

use alloc::string::ToString;

use super::headline::{key_argument, marked_key};
use crate::{
    report::{
        Report,
        panel::redis::{RedisAnswer, answer},
    },
    say::{Sentence, Text, Voice},
};

/// Compares the pairs with and without hash tags; `None` unless tags put all of them in one slot, or none is without tags.
pub(super) fn headline(voice: &Voice) -> Option<Sentence> {
    let Report { redis, settings, .. } = voice.report;
    if !voice.is_conditional || voice.report.redis_prefixes().is_none() {
        return None;
    }
    let ids = redis.input_keys;
    let (lead, reply, toggled, n) = match answer(voice.report) {
        RedisAnswer::PatternsShareSlot if settings.tags => {
            ("prefixes.together", "prefixes.runs", "prefixes.untagged", ids - redis.together_plain)
        }
        RedisAnswer::PatternsSpanSlots if !settings.tags && redis.keys_in_one_slot == 0 => {
            ("prefixes.split", "prefixes.fails", "prefixes.tagged", redis.keys_in_one_slot_with_tags)
        }
        _ => return None,
    };
    let example = redis.example.as_ref()?;
    let [a, b] = &example.keys[..] else { return None };
    let values = values![a = key_argument(marked_key(a)), b = key_argument(marked_key(b)), n = n, m = ids];
    let comparison = slot_as_typed(voice, &example.key).unwrap_or_else(|| voice.message_with(toggled, &values));
    let rest = Text::join([voice.message_with(reply, &values), comparison]);
    Some(Sentence::new(voice.plural_message(lead, &values, ids), rest))
}

/// The slot of the only input key without a prefix, since a single id may be a lookup.
pub(super) fn slot_as_typed(voice: &Voice, id: &str) -> Option<Text> {
    let slot = voice.report.redis.only_slot?.to_string();
    Some(voice.message_with("prefixes.asTyped", &values![id = voice.short_key(Some(id)), slot = slot]))
}
