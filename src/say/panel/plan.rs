//! Plan: the recommended partition count, and the alternatives if none is enough.
//!
//! A partition count is *enough* if it keeps the busiest consumer's share of the traffic within what one consumer can handle. Keys are
//! *stable* if the same ones recur, like tenants, and *changing* if they do not, like order ids.
//!
//! [`PlanMessages`] pairs the plan with a formatter that fills its numbers into a message. It is `None` if the report has no plan, as when
//! the input has only record counts and no keys.

use alloc::{string::String, vec::Vec};

use super::{PanelText, missing};
use crate::{
    report::{Pick, Report, panel},
    say::{
        LegendEntry, Note, Piece, SaidChart, SaidFix, Sentence, Text, Voice,
        chart::{self, ChartKind},
        empty_key, fields,
        legend::Swatch,
        marks,
        preview::{Preview, Unit},
    },
    scenario::Setting,
};

mod fixes;
mod headline;
mod messages;
mod tables;

pub(super) use messages::PlanMessages;
use messages::{consumers_phrase, partitions_phrase};

pub(super) const TEXT: PanelText = PanelText {
    headline: headline::sentence,
    caveat: headline::caveat,
    fixes,
    advice,
    // No links to the problems that other panels have found.
    other_problems: |_| Vec::new(),
    charts,
    shown_tables: |_| &["plan"],
    tables: &[("plan", tables::by_count), ("plan-comparison", tables::comparison), ("plan-options", tables::options)],
    legend,
    notes,
    mark,
    preview,
    // The question that replaces the headline while input is missing. A plan can do without keys, so it asks only for settings.
    question,
    fields: |voice, _headline| editable_settings(voice),
    ..super::DEFAULT
};

/// The setting that selects stable or changing keys, by its name in the scenario's URL.
const KEY_STABILITY_SETTING: &str = "plan.keys";

/// Asks for the missing settings, and gives the bounds that do not depend on them.
fn question(voice: &Voice) -> Sentence {
    let Sentence { lead, rest, .. } = missing::ask_for_settings(voice);
    let Some(messages) = PlanMessages::new(voice) else { return Sentence::new(lead, rest) };
    let plan = messages.plan;
    let mut known = Vec::from([rest]);
    if plan.min_consumers.is_some() {
        known.push(messages.say("plan.formula"));
    }
    let has_traffic = !voice.report.load.topic(plan.of).is_unique && voice.report.biased_sample().is_none();
    if let Some(key) = plan.heaviest_key.as_deref().filter(|_| has_traffic) {
        let values = values![key = voice.short_key(Some(key)), share = voice.percent(plan.heaviest_share)];
        known.push(voice.message_with("own.known.heaviest", &values));
    }
    if let Some(current) = plan.current.filter(|_| !voice.report.is_unset(Setting::Partitions(plan.of))) {
        known.push(missing::most_consumers(voice, current.count));
    }
    Sentence::new(lead, Text::join(known))
}

/// The sentences in which the user edits the scenario's settings, including the two that the plan is for.
fn editable_settings(voice: &Voice) -> Text {
    fields::own::with_group(voice, &group_size_and_stability(voice))
}

/// "The plan is for 4 consumers and stable keys", in which both settings are editable.
fn group_size_and_stability(voice: &Voice) -> Text {
    let stability =
        voice.plain_message(if voice.report.settings.stable_keys { "plan.keys.stable" } else { "plan.keys.changing" });
    let stability_selector = Piece::Choose { choose: KEY_STABILITY_SETTING.into(), text: stability };
    let group_size = fields::group_size(voice);
    let values = values![members = group_size.piece, keys = stability_selector];
    voice.plural_message("plan.fields", &values, group_size.plural_count)
}

/// Whether the plan recommends a group size other than the current one. It never recommends a smaller group.
fn needs_more_consumers(messages: &PlanMessages) -> bool {
    messages.plan.recommended.consumers != messages.voice.report.consumers.members
}

fn fixes(voice: &Voice) -> Vec<SaidFix> {
    let Some(messages) = PlanMessages::new(voice) else { return Vec::new() };
    let planned = panel::offered(voice.report).into_iter().map(|fix| fixes::describe(&messages, fix));
    empty_key::fix(voice).filter(|_| voice.report.answer.is_problem()).into_iter().chain(planned).collect()
}

/// What to do if there is no fix to offer.
pub(super) fn advice(voice: &Voice) -> Option<String> {
    let messages = PlanMessages::new(voice)?;
    let id = if needs_more_consumers(&messages) {
        "plan.lead.more-consumers" // "Use at least 12 partitions and 6 consumers."
    } else if !messages.plan.has_recommendation() {
        "plan.advice.none" // "Use a key with more distinct values, or make the consumers faster."
    } else {
        return None;
    };
    Some(messages.say(id).plain())
}

fn charts(voice: &Voice) -> Vec<SaidChart> {
    chart::describe(voice, if voice.report.plan.is_some() { &[ChartKind::Plan] } else { &[] })
}

fn legend(voice: &Voice) -> Vec<LegendEntry> {
    let Some(messages) = PlanMessages::new(voice) else { return Vec::new() };
    let mut entries = Vec::from([messages.legend_entry(Swatch::DottedLine, "plan.legend.floor")]);
    if !messages.plan.stable_keys && messages.plan.by_count.iter().any(|row| row.other_keys.low < row.other_keys.high) {
        // The range of the busiest consumer's share for 80% of random key sets.
        entries.push(messages.legend_entry(Swatch::OtherKeysBand, "plan.legend.band"));
    }
    if messages.plan.capacity_share.is_some() {
        entries.push(messages.legend_entry(Swatch::DashedLine, "plan.legend.capacity"));
        entries.push(messages.legend_entry(Swatch::TargetLine, "plan.legend.target"));
    }
    entries
}

/// The plan's assumptions. How the load is computed is explained only if it comes from the keys, not from an assumed even spread.
fn notes(voice: &Voice) -> Vec<Note> {
    let Some(messages) = PlanMessages::new(voice) else { return Vec::new() };
    messages.notes_on_assumptions(&headline::details(&messages))
}

/// The tooltip of a point in the chart, such as "12 partitions: busiest consumer 30%, busiest partition 15%".
fn mark(voice: &Voice, pick: &Pick) -> Option<Text> {
    let Pick::Count { count } = *pick else { return marks::describe(voice, pick) };
    let Some(messages) = PlanMessages::new(voice) else { return marks::describe(voice, pick) };
    let row = messages.plan.row(count)?;
    // The busiest consumer's and partition's shares of the topic's total traffic, including records without a fixed partition.
    let consumer_share = row.total_consumer_share;
    let partition_share = row.total_partition_share;
    let values = values![
        partitions = partitions_phrase(voice, count),
        share = voice.percent(consumer_share),
        partition = voice.percent(partition_share),
    ];
    Some(messages.say_with("plan.mark", &values))
}

/// The headline of a fix's preview: how the busiest consumer's share and the partition count change, and the group size after the fix.
pub(super) fn preview(preview: &Preview) -> Option<Sentence> {
    let Preview { voice, after: report_after_fix, .. } = preview;
    // `measure` calls each function twice: with the report before the fix, and with the one after it.
    let share_change = preview.measure(Unit::Share, busiest_consumer_share);
    let count_change = preview.measure(Unit::Number, partition_count);
    share_change.after?;
    let lead = preview.detail_with("preview.plan", share_change, &values![fix = &*preview.fix_name]);
    let planned_topic = report_after_fix.plan.as_ref()?.of;
    let values = values![
        topic = voice.topic_name(report_after_fix.settings.topic(planned_topic)),
        consumers = consumers_phrase(voice, report_after_fix.consumers.members),
    ];
    let size_of_topic_and_group = preview.detail_with("preview.count", count_change, &values);
    Some(Sentence::new(lead, size_of_topic_and_group))
}

/// The busiest consumer's share at the partition count that the topic has in this report; `None` for a new topic or an unknown count.
fn busiest_consumer_share(report: &Report) -> Option<f64> {
    Some(report.plan.as_ref()?.current?.share)
}

/// The partition count that the planned topic has in this report; `None` for a new topic or an unknown count.
fn partition_count(report: &Report) -> Option<f64> {
    Some(f64::from(report.plan.as_ref()?.current?.count))
}
