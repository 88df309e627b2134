//! Asks for a setting that the user's own scenario lacks. The question replaces any panel that needs the setting.
//!
//! An *own scenario* is one that the user started from nothing, so its unset values are only placeholders.

use alloc::{string::String, vec::Vec};

use super::PanelText;
use crate::{
    report::{dependency::counts_differ, panel},
    say::{SaidFix, Sentence, Text, Voice, conditional::why_format_matters, headline, pair, question},
    scenario::Setting,
};

pub(super) const TEXT: PanelText = PanelText {
    headline: question,
    fixes,
    // There is no result yet, so there are no links to problems in other panels, and no chart tooltips.
    other_problems: |_| Vec::new(),
    mark: |_, _| None,
    subject: topic_names,
    ..super::DEFAULT
};

/// The question of the panel that is replaced. Each panel chooses its own, such as one of the `ask_for_*` functions below.
fn question(voice: &Voice) -> Sentence {
    let replaced_panel = super::text(voice.panel);
    (replaced_panel.question)(voice)
}

/// Only the names, for captions, because the partition counts may be placeholders.
fn topic_names(voice: &Voice) -> String {
    voice.topics().map(|topic| voice.topic_name(topic.settings)).collect::<Vec<_>>().join("; ")
}

/// Asks for keys if there are none, and otherwise for the missing settings.
pub(super) fn ask_for_keys_first(voice: &Voice) -> Sentence {
    if voice.report.has_no_records() { headline::no_keys(voice) } else { ask_for_settings(voice) }
}

/// Asks for the missing settings, with what the known ones already show about a join.
pub(super) fn ask_for_settings(voice: &Voice) -> Sentence {
    let report = voice.report;
    let missing = panel::unset(report, voice.panel).missing();
    let question = question::about(voice, &missing);
    match missing.first() {
        _ if counts_differ(report) => Sentence::new(question, pair::different_counts(voice)),
        // The counts come first in the list, so they are known.
        Some(Setting::Client(_)) if report.settings.is_joined_by_key() => {
            Sentence::new(Text::join([voice.message("own.known.counts"), question]), voice.message("own.why.clients"))
        }
        Some(Setting::Schema(_)) => Sentence::new(question, voice.message("own.why.schemas")),
        Some(Setting::Format(topic)) => Sentence::new(question, why_format_matters(voice, *topic)),
        _ => Sentence::new(question, Text::default()),
    }
}

/// How many consumers this many partitions can keep busy; nothing for a share group, which has no such limit.
pub(super) fn most_consumers(voice: &Voice, partitions: u32) -> Text {
    if voice.report.settings.is_share_group() {
        Text::default()
    } else {
        voice.count_if_any("own.known.mostConsumers", partitions)
    }
}

/// For a single key, the answer with a gap: "KEY goes to partition …". The page follows it with the empty field for the partition count.
///
/// For any other input, it is [`ask_for_keys_first`].
pub(super) fn ask_for_lookup(voice: &Voice) -> Sentence {
    match headline::only_key(voice) {
        Some(key) => Sentence::new(headline::key_lookup(voice, key, "…"), Text::default()),
        None => ask_for_keys_first(voice),
    }
}

/// The command that shows the first missing setting.
fn fixes(voice: &Voice) -> Vec<SaidFix> {
    let missing = panel::unset(voice.report, voice.panel).missing();
    Vec::from_iter(missing.first().and_then(|setting| question::how_to_find(voice, *setting)))
}
