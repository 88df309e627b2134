//! The keys that share a partition with the pinned key, in a topic whose keys are too many to see in the chart.

use alloc::string::ToString;

use crate::{
    say::{Sentence, Voice, headline},
    scenario::TopicId,
};

/// Replaces a headline's explanation with the pinned key's neighbours, if they are known.
pub(in crate::say) fn with_neighbours(voice: &Voice, sentence: Sentence) -> Sentence {
    let report = voice.report;
    headline::with_pin(voice, sentence, |row| {
        let neighbours = report.load.neighbours_of_pin.filter(|_| report.maps_as_load())?;
        let hot_keys = report.colored_keys(TopicId::A);
        let is_with_hot_key =
            hot_keys.iter().all(|hot| hot.id != row.id) && hot_keys.iter().any(|hot| Some(hot.partition) == row.a);
        let others = neighbours.checked_sub(is_with_hot_key.into())?;
        let id = match (is_with_hot_key, others) {
            (true, 0) => "say.neighbours.onlyHot",
            (true, _) => "say.neighbours.hot",
            (false, 0) => "say.neighbours.none",
            (false, _) => "say.neighbours",
        };
        let key = voice.short_key(row.key.as_deref());
        Some(voice.plural_message(id, &values![key = key, partition = row.a?.to_string(), n = others], others))
    })
}
