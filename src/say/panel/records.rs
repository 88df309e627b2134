//! Records: what happens in each step of a replayed join or resize.
//!
//! A *replay* simulates a few records step by step, and its *story* is one of two. In a join, topic A's values are stored and topic B's
//! records look them up in a state store, which is local or else a global table.
//! In a resize, a topic gains partitions while one key's records are still unread.

use alloc::{string::String, vec::Vec};

use super::PanelText;
use crate::{
    report::{
        Pick,
        dependency::counts_differ,
        kind::CheckKind,
        panel::records::{RecordsAnswer, answer, miss_share},
        records::{EventOutcome, RecordsReport},
    },
    say::{
        LegendEntry, Note, SaidChart, SaidLight, Sentence, Text, Voice,
        chart::{self, ChartKind},
        checks, fields,
        headline::{no_fixed_partition, no_keys},
        legend::{Legend, Swatch},
        marks, pair,
        preview::{Preview, Unit},
    },
    scenario::replay::Story,
};

mod join;
mod resize;
mod table;

pub(super) const TEXT: PanelText = PanelText {
    headline,
    caveat,
    checks,
    advice,
    // No links to the problems that other panels have found.
    other_problems: |_| Vec::new(),
    charts,
    shown_tables: |voice| if replay(voice).is_some() { &["replay"] } else { &[] },
    tables: &[("replay", table::events)],
    legend,
    notes,
    subject,
    mark,
    preview,
    ..super::DEFAULT
};

/// The replay, if there is anything to replay.
fn replay<'a>(voice: &Voice<'a>) -> Option<&'a RecordsReport> {
    voice.report.records.as_deref().filter(|records| records.steps > 0)
}

/// Whether a join or a resize is replayed; `None` without a replay.
fn story(voice: &Voice) -> Option<Story> {
    replay(voice).map(|records| records.story)
}

/// The checks of co-partitioning, which matter only to a join.
fn checks(voice: &Voice) -> Vec<SaidLight> {
    if story(voice) == Some(Story::Join) { checks::co_partitioning(voice) } else { Vec::new() }
}

fn charts(voice: &Voice) -> Vec<SaidChart> {
    chart::describe(voice, if replay(voice).is_some() { &[ChartKind::Records] } else { &[] })
}

/// The current step of the replay, or why nothing can be replayed.
fn headline(voice: &Voice) -> Sentence {
    let Some(records) = voice.report.records.as_deref() else { return no_keys(voice) };
    match answer(voice.report) {
        RecordsAnswer::NoKeys if voice.report.has_only_settings() && counts_differ(voice.report) => {
            Sentence::new(pair::different_counts(voice), voice.message("own.known.replay"))
        }
        RecordsAnswer::NoKeys | RecordsAnswer::NeedsKeys => no_keys(voice),
        // There are keys, but none could be replayed.
        RecordsAnswer::NotComputed if records.steps == 0 => no_fixed_partition(voice),
        RecordsAnswer::ShareGroup | RecordsAnswer::ShareGroupBreaksJoin => {
            let what_is_lost = match records.story {
                Story::Resize => "say.shared.order", // Per-key ordering.
                Story::Join => "say.shared.parts",   // Local joins and per-key ordering.
            };
            // "A share group has no fixed consumer for a partition."
            Sentence::new(voice.message("records.share-group"), voice.message(what_is_lost))
        }
        RecordsAnswer::NotJoined => {
            // A button that sets `join=keyed` in the scenario's URL.
            let join_by_key = fields::button("join", "keyed", voice.plain_message("records.not-joined.join"));
            Sentence::new(voice.message("records.not-joined"), join_by_key)
        }
        // The new partition count of a resize is not above the old one.
        RecordsAnswer::NoGrowth => {
            let [old_count, _] = records.counts;
            let ask_for_higher_count = voice.message_with("records.no-growth.rest", &values![n = old_count]);
            Sentence::new(voice.message("records.no-growth"), ask_for_higher_count)
        }
        RecordsAnswer::NotComputed
        | RecordsAnswer::LookupsHit
        | RecordsAnswer::LookupsHitByLuck
        | RecordsAnswer::LookupsMiss
        | RecordsAnswer::OrderKept
        | RecordsAnswer::OrderKeptByLuck
        | RecordsAnswer::StaleValue => current_step(voice),
    }
}

/// The headline of the step that is shown.
fn current_step(voice: &Voice) -> Sentence {
    let Some(records) = replay(voice) else { return no_keys(voice) };
    match &records.resize {
        Some(resize) => resize::headline(voice, records, resize),
        None => join::headline(voice, records),
    }
}

/// What one replayed key does not show.
fn caveat(voice: &Voice) -> Text {
    let Some(records) = replay(voice) else { return Text::default() };
    let limits = match &records.resize {
        Some(resize) => resize::caveat(voice, resize),
        None => join::caveat(voice, records),
    };
    // The user selected a key that cannot be replayed.
    let rejection = match records.rejected_key.as_deref() {
        Some(key) => voice.message_with("records.rejected", &values![key = voice.short_key(Some(key))]),
        None => Text::default(),
    };
    Text::join([rejection, limits])
}

/// What to do about a stale value or missed lookups, if there is no fix to offer.
fn advice(voice: &Voice) -> Option<String> {
    match answer(voice.report) {
        // "Drain the backlog before you add partitions, or move to a new topic."
        RecordsAnswer::StaleValue => Some(voice.plain_message("records.advice.stale")),
        RecordsAnswer::LookupsMiss => advice_on_misses(voice),
        _ => None,
    }
}

fn advice_on_misses(voice: &Voice) -> Option<String> {
    let failed_checks = pair::failed_conditions(voice);
    if failed_checks.is_empty() {
        // The topics are co-partitioned. A global table has every key, so if even its lookups miss, the cause is null keys.
        let miss_shares = replay(voice)?.miss_share?;
        if miss_shares.global > 0.0 {
            return Some(voice.plain_message("records.advice.null")); // "Give every record a key."
        }
    }
    if failed_checks.contains(&CheckKind::Key) {
        return Some(voice.plain_message("fix.sameKey")); // "Give both topics the same key."
    }
    pair::advice(voice)
}

/// Explains the diagram's notation. The entries are text without a symbol.
fn legend(voice: &Voice) -> Vec<LegendEntry> {
    let has_luck = replay(voice)
        .is_some_and(|records| records.events.iter().any(|event| event.outcome == Some(EventOutcome::Luck)));
    let messages: &[&str] = match story(voice) {
        None => &[],
        // "key=value is stored", "key? looks it up" and "≈ hit by luck".
        Some(Story::Join) if has_luck => &["records.legend.value", "records.legend.lookup", "records.legend.luck"],
        Some(Story::Join) => &["records.legend.value", "records.legend.lookup"],
        // "a turn reads one record per partition, from the right"
        Some(Story::Resize) => &["records.legend.turn"],
    };
    messages.iter().fold(Legend::new(voice), |legend, message| legend.entry(Swatch::None, message)).finish()
}

/// The note on what the replay assumes and what it does not model.
fn notes(voice: &Voice) -> Vec<Note> {
    let paragraphs = match story(voice) {
        None => return Vec::new(),
        Some(Story::Join) => ["records.model.join", "records.model.scope"],
        Some(Story::Resize) => ["records.model.resize", "records.model.drain"],
    };
    Vec::from([Note::new(
        "records.model",
        voice.plain_message("records.model.title"),
        paragraphs.map(|id| voice.message(id)),
    )])
}

/// The resized topic, or else both topics, for captions.
fn subject(voice: &Voice) -> String {
    match replay(voice) {
        Some(records) if records.story == Story::Resize => {
            marks::topic_subject(voice, records.topic(&voice.report.settings))
        }
        _ => marks::topics_subject(voice),
    }
}

/// The tooltip of a key in the diagram: "Follow KEY", since selecting a key makes the replay follow it.
fn mark(voice: &Voice, pick: &Pick) -> Option<Text> {
    let Pick::Key { id } = *pick else { return None };
    let records = replay(voice)?;
    let key = if let Some(resize) = &records.resize {
        let mut keys_in_diagram = resize.others.iter().chain([&resize.followed]);
        &keys_in_diagram.find(|candidate| candidate.id == Some(id))?.key
    } else {
        let lookup = records.lookups.iter().find(|lookup| lookup.id == Some(id))?;
        // The key in topic A or, if that is null, in topic B.
        lookup.key.as_ref().or(lookup.key_b.as_ref())?
    };
    Some(voice.message_with("records.follow", &values![key = voice.short_key(Some(key))]))
}

/// The headline of a fix's preview: the miss rate, and the result of the current lookup after the fix.
fn preview(preview: &Preview) -> Option<Sentence> {
    if preview.after.has_foreign_key_join() {
        return None;
    }
    let misses = preview.measure(Unit::Share, miss_share);
    let message = if misses.after? > 0.0 { "preview.lookups" } else { "preview.lookups.none" };
    let lead = preview.detail(message, misses);
    let after_fix = preview.after.records.as_ref()?;
    let current_event = after_fix.event(after_fix.step);
    // In a join, only a lookup has an outcome.
    let lookup = current_event.filter(|event| event.outcome.is_some());
    let id = match lookup.and_then(|event| event.outcome) {
        // "The same records would be replayed."
        None => "preview.lookup.none",
        Some(EventOutcome::Miss) => "preview.lookup.miss",
        Some(_) => "preview.lookup.hit",
    };
    let key = preview.voice.short_key(lookup.and_then(|event| event.key.as_deref()));
    Some(Sentence::new(lead, preview.voice.message_with(id, &values![key = key])))
}
