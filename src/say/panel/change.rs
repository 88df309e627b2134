//! Change: which keys move when a topic gets another partition count.
//!
//! The report compares the topic with itself: topic A is the topic before the change, and topic B after it. A key *stays* if it has the
//! same partition in both, and otherwise *moves*. [`Resize`] names the parts of that comparison.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};
use core::cmp::Ordering;

use super::{PanelText, mapping, missing};
use crate::{
    report::{
        ChangeReport, Pick, Report,
        panel::{
            change::{ChangeAnswer, answer, better_multiple, expected_to_move, moved_keys},
            mapping::mismatched_traffic,
        },
    },
    say::{
        Note, SaidChart, Sentence, Text, Voice,
        chart::{self, ChartKind},
        fields,
        headline::{no_fixed_partition, no_keys},
        marks,
        preview::{Preview, Unit},
        ranges,
        words::Value,
    },
    scenario::TopicId,
};

pub(in crate::say) mod tables;

/// The setting for the new partition count, by its name in the scenario's URL.
const NEW_COUNT_SETTING: &str = "change";

pub(super) const TEXT: PanelText = PanelText {
    headline,
    caveat: |voice| expectation(voice).or_else(|| multiple_hint(voice)).unwrap_or_default(),
    charts,
    shown_tables: |voice| {
        if voice.report.has_only_settings() { &[] } else { &["change", "change-curve", "change-flows"] }
    },
    tables: &[("change", tables::keys), ("change-curve", tables::by_count), ("change-flows", tables::flows)],
    legend: mapping::legend,
    notes,
    subject,
    mark,
    preview,
    question: missing::ask_for_settings,
    is_blank,
    ..super::DEFAULT
};

/// A topic's change from one partition count to another.
struct Resize<'a> {
    change: &'a ChangeReport,
    /// The scenario's topic that is resized. It is unrelated to topics A and B of `comparison`.
    topic: TopicId,
    /// A report with the topic before the change as topic A, and after it as topic B.
    comparison: &'a Report,
    old_count: u32,
    new_count: u32,
    /// The number of keys with a fixed partition. Each of them either stays or moves.
    compared_keys: u32,
    staying_keys: u32,
    moving_keys: u32,
}

impl<'a> Resize<'a> {
    /// `None` if the report has not evaluated a change.
    fn from_report(report: &'a Report) -> Option<Self> {
        let change = report.change.as_deref()?;
        let comparison = &*change.before_and_after;
        Some(Self {
            change,
            topic: change.of,
            comparison,
            old_count: comparison.settings.a.partitions,
            new_count: comparison.settings.b.partitions,
            compared_keys: comparison.alignment.keys,
            staying_keys: comparison.alignment.keys_together,
            moving_keys: comparison.alignment.keys_apart,
        })
    }

    fn new_count_is_multiple(&self) -> bool {
        self.change.keeps_remainders
    }
}

/// "N of M keys move when you go from X partitions to Y", with editable counts, and the consequences.
fn headline(voice: &Voice) -> Sentence {
    let Some(resize) = Resize::from_report(voice.report) else { return no_keys(voice) };
    let Resize { comparison, old_count, new_count, compared_keys, moving_keys, .. } = resize;
    if comparison.keys.distinct == 0 {
        return without_keys(voice, &resize).unwrap_or_else(|| no_keys(voice));
    }
    let id = match answer(voice.report) {
        // The input is empty or has only record counts, or the report was computed for another panel.
        ChangeAnswer::NoKeys | ChangeAnswer::NeedsKeys | ChangeAnswer::NotEvaluated(_) => {
            return no_keys(voice);
        }
        // There are keys, but none has a known partition.
        ChangeAnswer::NotComputed => return no_fixed_partition(&voice.about(comparison)),
        // No key has a fixed partition, because the producer ignores keys.
        ChangeAnswer::KeysStay if compared_keys == 0 => {
            let lead = no_fixed_partition(&voice.about(comparison)).lead;
            let no_ordering_to_break = voice.message("say.change.drawn");
            return Sentence::new(lead, no_ordering_to_break);
        }
        ChangeAnswer::KeysStay => "say.change.stay", // "No key moves when you go from …"
        ChangeAnswer::KeysMove if moving_keys == compared_keys => "say.change.all", // "All {m} keys move when …"
        ChangeAnswer::KeysMove => "say.change",      // "{n} of {m} keys move when …"
    };
    // In a scenario that the user started from nothing, the old count is edited in a separate sentence.
    let old_count_is_edited_elsewhere = super::is_editable(voice) && !voice.is_conditional;
    let old_count_value = if old_count_is_edited_elsewhere {
        Value::from(old_count)
    } else {
        // The setting for a topic's partition count is named after the topic.
        Value::from(fields::editable(voice, resize.topic.id(), old_count))
    };
    let values = values![
        n = moving_keys,
        m = compared_keys,
        from = voice.plural_message("say.partitions", &values![n = old_count_value], old_count),
        to = fields::editable(voice, NEW_COUNT_SETTING, new_count),
        change = action(voice, &resize),
    ];
    Sentence::new(voice.plural_message(id, &values, moving_keys), consequences(voice, &resize))
}

/// The change as the subject of a sentence, with its editable counts. The full page omits the old one, which is in its topic bar.
fn action(voice: &Voice, resize: &Resize) -> Text {
    let id = match resize.new_count.cmp(&resize.old_count) {
        Ordering::Greater => "say.change.growing",
        Ordering::Less => "say.change.shrinking",
        Ordering::Equal => "say.change.staying",
    };
    let old_count = fields::editable(voice, resize.topic.id(), resize.old_count);
    let values = values![
        from = voice.plural_message("say.partitions", &values![n = old_count], resize.old_count),
        to = fields::editable(voice, NEW_COUNT_SETTING, resize.new_count),
    ];
    voice.message_with(id, &values)
}

/// The share of arbitrary keys that move; `None` if the settings do not determine it.
fn without_keys(voice: &Voice, resize: &Resize) -> Option<Sentence> {
    let moved = expected_to_move(resize.change).filter(|_| voice.report.has_only_settings())?;
    let values = values![
        share = voice.percent(moved),
        from = voice.count_if_any("say.partitions", resize.old_count),
        to = fields::editable(voice, NEW_COUNT_SETTING, resize.new_count),
        change = action(voice, resize),
    ];
    let (lead, rest) = match resize.new_count.cmp(&resize.old_count) {
        Ordering::Equal => ("say.change.stay", Text::default()),
        Ordering::Less => ("own.change", voice.message("say.change.fewer")),
        Ordering::Greater => ("own.change", voice.message("say.change.order")),
    };
    Some(Sentence::new(voice.message_with(lead, &values), rest))
}

/// For an increase, the risk to per-key ordering. For a decrease, that it needs a new topic.
fn consequences(voice: &Voice, resize: &Resize) -> Text {
    match resize.new_count.cmp(&resize.old_count) {
        Ordering::Less => voice.message("say.change.fewer"),
        Ordering::Greater if resize.moving_keys > 0 => voice.message("say.change.order"),
        _ => Text::default(),
    }
}

/// The share of random keys that an increase would leave in place, since the given keys may be a sample.
fn expectation(voice: &Voice) -> Option<Text> {
    let resize = Resize::from_report(voice.report)?;
    let Resize { old_count, new_count, compared_keys, .. } = resize;
    let chance = resize.comparison.alignment.chance.filter(|_| new_count > old_count && compared_keys > 0)?;
    let id = if resize.new_count_is_multiple() { "say.change.multiple" } else { "say.change.chance" };
    Some(voice.message_with(id, &values![from = old_count, to = new_count, chance = voice.percent(chance)]))
}

/// Without keys, names a multiple of the old count that moves fewer keys.
fn multiple_hint(voice: &Voice) -> Option<Text> {
    let resize = Resize::from_report(voice.report).filter(|_| voice.report.has_only_settings())?;
    let (count, moved) = better_multiple(resize.change)?;
    let values = values![from = resize.old_count, to = count, share = voice.percent(moved)];
    Some(voice.message_with("say.change.tryMultiple", &values))
}

/// The changed topic, for captions.
fn subject(voice: &Voice) -> String {
    // `shown` is the report that `Resize` calls `comparison`, or the original report if no change was evaluated.
    let before_change = &voice.report.shown().settings.a;
    marks::topic_subject(voice, before_change)
}

fn charts(voice: &Voice) -> Vec<SaidChart> {
    let kinds: &[_] = if voice.report.has_only_settings() {
        &[ChartKind::Mapping]
    } else {
        &[ChartKind::Mapping, ChartKind::ByCount]
    };
    chart::describe(voice, kinds)
}

fn is_blank(voice: &Voice) -> bool {
    Resize::from_report(voice.report)
        .is_none_or(|resize| resize.compared_keys == 0 && resize.comparison.possible().is_none())
}

/// What happens to the keys that stay, to those that move, to existing records and to the other topic.
fn notes(voice: &Voice) -> Vec<Note> {
    let Some(resize) = Resize::from_report(voice.report) else { return Vec::new() };
    if resize.compared_keys == 0 {
        return Vec::new();
    }
    let Resize { old_count, new_count, .. } = resize;
    let moved_traffic = mismatched_traffic(resize.comparison);
    let values = values![from = old_count, to = new_count, traffic = voice.percent(moved_traffic)];
    // A note's id is also the message of its text.
    let note = |id, title| Note::new(id, voice.plain_message(title), [voice.message_with(id, &values)]);
    // These start with the number of keys, as in "{n} keys move."
    let note_on_keys = |id, title, keys: u32| {
        let values = [&values![n = keys][..], &values].concat();
        Note::new(id, voice.plain_message(title), [voice.plural_message(id, &values, keys)])
    };
    let mut notes = Vec::new();
    if new_count < old_count {
        // "Kafka cannot reduce a partition count. Going from {from} to {to} means creating a new topic …"
        notes.push(note("change.fewer", "change.fewer.title"));
    }
    notes.push(note_on_keys("change.stays", "change.stays.title", resize.staying_keys));
    notes.push(note_on_keys("change.moves", "change.moves.title", resize.moving_keys));
    // "Kafka does not move existing records. … {traffic} of them have a key that now maps to another partition."
    notes.push(note("change.old", "change.old.title"));
    if resize.new_count_is_multiple() && old_count != new_count {
        // "{to} is a multiple of {from}, so the new partition modulo {from} is the old one …"
        notes.push(note("change.holds", "change.holds.title"));
    }
    notes.extend(other_topic_note(voice, &resize));
    notes
}

/// The share of keys that have the same partition in the scenario's other topic after the change; `None` if that is unknown.
fn other_topic_note(voice: &Voice, resize: &Resize) -> Option<Note> {
    let after_change = &resize.comparison.settings.b;
    let other_topic = voice.report.settings.topic(resize.topic.other());
    let at_new_count = resize.change.curve.iter().find(|row| row.count == resize.new_count)?;
    let matching_share = at_new_count.together?;
    let values = values![
        share = voice.percent(matching_share),
        other = voice.topic_name(other_topic),
        m = other_topic.partitions,
        to = resize.new_count,
        topic = voice.topic_name(after_change),
    ];
    // "With {to} partitions in {topic} and {m} in {other}, {share} of keys match."
    Some(Note::new(
        "change.both",
        voice.plain_message("change.both.title"),
        [voice.message_with("change.both", &values)],
    ))
}

/// The tooltip of a chart element. In picks, rows and messages, `a` is a partition before the change, and `b` one after it.
fn mark(voice: &Voice, pick: &Pick) -> Option<Text> {
    let Resize { change, comparison, .. } = Resize::from_report(voice.report)?;
    match *pick {
        Pick::Key { id } => key_tooltip(voice, comparison, id),
        Pick::Pair { a, b } => Some(flow_tooltip(voice, comparison, a, b)),
        Pick::Partition { topic, partition, last } => {
            Some(partition_tooltip(voice, comparison, topic, partition, last))
        }
        Pick::Count { count } => new_count_tooltip(voice, change, count),
        Pick::Member { .. } | Pick::Master { .. } => None,
    }
}

/// "KEY stays in partition 3" or "KEY moves from partition 3 to 9".
fn key_tooltip(voice: &Voice, comparison: &Report, key_id: u32) -> Option<Text> {
    let row = comparison.keys.rows.iter().find(|row| row.id == key_id)?;
    let values = values![key = voice.words.key(row.key.as_deref()), a = row.a?.to_string(), b = row.b?.to_string()];
    let stays = row.lines_up == Some(true);
    Some(voice.message_with(if stays { "pick.stays" } else { "pick.moves" }, &values))
}

/// "5 keys from partition 3 to 9."
fn flow_tooltip(voice: &Voice, comparison: &Report, old_partition: u32, new_partition: u32) -> Text {
    let flow = comparison.alignment.rows.iter().find(|flow| flow.a == old_partition && flow.b == new_partition);
    let keys = flow.map_or(0, |flow| flow.keys);
    voice.plural_message(
        "pick.flow",
        &values![a = old_partition.to_string(), b = new_partition.to_string(), n = keys],
        keys,
    )
}

/// "Before, partition 3: 5 keys, 20% of the traffic", for the partitions `first..=last`. `side` is A for before and B for after.
fn partition_tooltip(voice: &Voice, comparison: &Report, side: TopicId, first: u32, last: u32) -> Text {
    let Some(row) = marks::partition_row(comparison.load.topic(side), first, last) else {
        // A range of partitions, or one that the report does not list, gets only its partition numbers.
        return ranges::range(first, last).into();
    };
    let values = values![n = first.to_string(), keys = row.keys, share = voice.percent(row.share)];
    voice.plural_message(side.select("pick.before", "pick.after"), &values, row.keys)
}

/// "12 partitions: 50% of keys move, max ÷ mean 1.4."
fn new_count_tooltip(voice: &Voice, change: &ChangeReport, count: u32) -> Option<Text> {
    let row = change.curve.iter().find(|row| row.count == count)?;
    let values =
        values![count = count, share = voice.percent(row.moved_keys), ratio = voice.words.ratio(row.max_over_mean)];
    Some(voice.plural_message("pick.newCount", &values, count))
}

/// The headline of a fix's preview: the share of keys that it moves, and the busiest partition after it.
fn preview(preview: &Preview) -> Option<Sentence> {
    let voice = preview.voice;
    let Resize { change, topic, .. } = Resize::from_report(voice.report)?;
    let old_count = voice.report.settings.topic(topic).partitions;
    // The fix gives all joined topics the same count. It can exceed the count that the user asked about, if one of them already has more.
    let count_after_fix = preview.after.settings.topic(topic).partitions;
    let moved_share = moved_keys(change, count_after_fix)?;
    let lead = voice.message_with(
        "preview.moved",
        &values![from = old_count, to = count_after_fix, share = voice.percent(moved_share)],
    );
    let busiest = preview.measure(Unit::Share, |report| report.load.topic(topic).busiest_share);
    Some(Sentence::new(lead, preview.detail("preview.partition", busiest)))
}
