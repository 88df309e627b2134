//! The sentence about what the user's last change of a partition count or client has moved.

use alloc::string::String;

use super::{Voice, names};
use crate::{report::moved::Moved, scenario::Topic};

/// Empty if the topic is as it was, or no key can be compared.
pub(crate) fn sentence(voice: &Voice, [old, new]: [&Topic; 2], moved: Moved) -> String {
    let change = if moved.compared == 0 {
        return String::new();
    } else if old.client.id() != new.client.id() {
        let [old, new] = [old, new].map(|topic| names::title(topic.client.id(), &voice.words));
        voice.message_with("page.moved.client", &values![old = old, new = new])
    } else if old.partitions != new.partitions {
        voice.message_with("page.moved.count", &values![old = old.partitions.get(), new = new.partitions.get()])
    } else {
        return String::new();
    };
    let values = values![change = change, n = moved.keys, m = moved.compared];
    match (moved.keys, moved.compared) {
        (0, _) => voice.message_with("page.moved.none", &values),
        (_, 1) => voice.message_with("page.moved.only", &values),
        (keys, _) => voice.plural_message("page.moved", &values, keys),
    }
    .plain()
}

#[cfg(test)]
mod tests {
    use alloc::{format, string::String, vec::Vec};

    use super::sentence;
    use crate::{
        cache::Budget,
        report::{moved, report},
        say::{Voice, Words},
        scenario::{Lang, TopicId, link},
    };

    fn said(before: &str, now: &str) -> String {
        let [before, now] = [before, now].map(|fields| link::read(&format!("v1:{fields}"), None).0);
        // One row for each attempt, so that the job has to resume.
        let attempts = core::iter::repeat_with(|| moved::count(&now, TopicId::B, &before.b, &Budget::new(1)));
        let moved = attempts.flatten().next().unwrap_or_default();
        sentence(&Voice::new(&report(&now, Vec::new()), &Words::of(Lang::En)), [&before.b, &now.b], moved)
    }

    #[test]
    fn the_sentence_has_both_values_and_the_keys_that_move() {
        assert_eq!(said("b=8", "b=7"), "With 7 instead of 8 partitions, 10 of 10 keys move");
        assert_eq!(said("b=8", "b=6"), "With 6 instead of 8 partitions, 9 of 10 keys move");
        assert_eq!(said("rows=BBRI&b=8", "rows=BBRI&b=7"), "With 7 instead of 8 partitions, the key moves");
        assert_eq!(said("b=8", "b.client=franz-go"), "With franz-go instead of Java, no key moves");
    }

    #[test]
    fn nothing_is_said_without_a_change_or_without_fixed_partitions() {
        assert_eq!(said("b=8", "b=8"), "");
        assert_eq!(said("b=8", "b.client=java-round-robin"), "");
    }
}
