//! [`Said`], which holds all text of a panel except its tables, and two of its parts: the messages about invalid input, and the
//! summary of each topic's producer.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{LegendEntry, Note, SaidChart, SaidMeasure, SaidVerdict, Sentence, Text, Voice, names, voice::Topic};
use crate::{
    partitioner::Rule,
    scenario::{Issue, Setting, link},
    text::shorten::truncate,
};

/// An invalid value is shown up to this many characters.
const MAX_SHOWN_CHARACTERS: usize = 40;
/// An invalid number with more digits than this is shown as it was typed, without thousands separators.
const MAX_DIGITS: usize = 9;

/// All localized text about a report's [open panel](crate::scenario::Panel), except the content of its tables. Returned by [`Voice::all`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Said {
    /// The headline: the result and its explanation.
    pub sentence: Sentence,
    /// The assumptions and caveats of the answer, such as settings left over from an example; may be empty.
    pub assumed: Text,
    /// The [link fields](crate::scenario::link), such as `a.client`, whose values are assumed and affect the answer. `assumed` names
    /// them, unless `sentence` shows them as editable fields.
    pub assumed_fields: Vec<String>,
    /// The answer, with its checks and fixes.
    pub verdict: SaidVerdict,
    /// The messages about invalid settings or keys, one per entry of [`Report::issues`](crate::report::Report::issues); empty if all input was valid.
    pub issues: Vec<SaidIssue>,
    /// The producer settings of topic A, and of topic B if there is one. Empty in the Redis panel if keys are hashed as typed.
    pub topics: Vec<SaidTopic>,
    /// The ids and titles of the charts to render, from top to bottom; may be empty.
    pub charts: Vec<SaidChart>,
    /// The part of the legend that [`Voice::legend`] returns; may be empty.
    pub legend: Vec<LegendEntry>,
    /// The statistics to show below the charts; empty except in the Load and Consumers panels.
    pub measures: Vec<SaidMeasure>,
    /// The ids of the panel's tables, for [`Voice::table`]. The chart's own table is first.
    pub tables: &'static [&'static str],
    /// The explanatory notes, in display order; may be empty.
    pub notes: Vec<Note>,
}

/// The localized message of an [`Issue`]: a setting or key that was invalid, and was replaced or skipped.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidIssue {
    /// The [link field](crate::scenario::link) with the invalid value, such as `a` for topic A's partition count; `link` for the link as a
    /// whole.
    pub field: String,
    /// The message, to show next to that field.
    pub text: String,
}

/// A localized description of a topic's producer: its client, hash function and key format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidTopic {
    /// The display name of the producer's client library or product, such as `Java`.
    pub client: String,
    /// The id of the partitioner's row in the [catalog](crate::partitioner::catalog), such as `java`; empty if the client is unknown.
    pub row: &'static str,
    /// The [id of the hash function](crate::hash::HashFn::id), or a localized description such as "round-robin" if keys are not hashed.
    pub hash: String,
    /// The id of the [`Reduction`](crate::partitioner::Reduction) from hash to partition; empty if keys are not hashed.
    pub reduction: &'static str,
    /// The display name of the key format, which is how the producer serializes keys.
    pub format: String,
    /// A one-line summary: topic name, partition count, client and key format.
    pub line: String,
}

/// The message about one invalid input value, such as "0 is below the minimum. Using 1."
///
/// The message's id is `issue.` followed by [`Issue::code`]. Each message uses only some of the placeholders.
pub(super) fn issue(voice: &Voice, issue: &Issue) -> SaidIssue {
    let Issue { given: invalid_value, kept: fallback, .. } = issue;
    // An ambiguous client has the list of candidates in place of a fallback value, and the user needs all of it.
    let lists_candidates = issue.code == "ambiguous-client";
    let fallback = if lists_candidates { fallback.clone() } else { shown_value(voice, issue, fallback) };
    // A cleared number field gets "Enter a number", because there is no value to show.
    let is_empty_number = issue.code == "not-a-number" && invalid_value.is_empty();
    let id = if is_empty_number { "issue.empty".into() } else { format!("issue.{}", issue.code) };
    let unchanged = (!fallback.is_empty()).then(|| voice.message_with("issue.unchanged", &values![kept = &*fallback]));
    let max_characters_in_link = link::MAX_TEXT as u32;
    let values = values![
        // The invalid value, and the one that is used instead.
        given = shown_value(voice, issue, invalid_value),
        kept = fallback,
        unchanged = unchanged.unwrap_or_default(),
        lines = line_numbers(voice, issue),
        most = max_characters_in_link,
        // The number of affected lines or keys.
        n = issue.count,
    ];
    let text = voice.plural_message(&id, &values, issue.count).plain();
    SaidIssue { field: issue.field.clone(), text: text.trim_end().into() }
}

/// The numbers of the affected lines, as in "3, 7", followed by "…" if the issue does not list them all.
fn line_numbers(voice: &Voice, issue: &Issue) -> Text {
    let listed = issue.lines.iter().map(|line| voice.words.count(*line)).collect::<Vec<_>>().join(", ");
    let has_more_lines = issue.count as usize > issue.lines.len();
    if has_more_lines { voice.message_with("issue.linesMore", &values![lines = listed]) } else { listed.into() }
}

/// A value of an issue as its message shows it: a number gets thousands separators, and long text is truncated.
fn shown_value(voice: &Voice, issue: &Issue, value: &str) -> String {
    // The numbers in a pasted Redis cluster layout are shown as they were pasted.
    let is_from_layout = issue.field == "redis.layout";
    match value.parse() {
        Ok(number) if value.len() <= MAX_DIGITS && !is_from_layout => voice.words.count(number),
        _ => truncate(value, MAX_SHOWN_CHARACTERS),
    }
}

/// Describes a topic's producer. Its `line` reads "orders: 6 partitions, producer Java, key format …".
pub(super) fn topic(voice: &Voice, topic: Topic) -> SaidTopic {
    let (settings, words) = (topic.settings, &voice.words);
    let catalog_row = names::row_of(&settings.client);
    let format = names::format(settings, words);
    let values = values![
        topic = &*settings.name,
        partitions = partition_count(voice, topic),
        client = voice.marked_client_name(topic.id),
        format = voice.marked_if_unset(Setting::Format(topic.id), format.clone()),
    ];
    SaidTopic {
        line: voice.message_with("topic.line", &values).plain(),
        client: names::client(&settings.client, words),
        row: catalog_row.map_or("", |row| row.id),
        hash: names::hash(&settings.client, words),
        reduction: match catalog_row.map(|row| row.rule) {
            Some(Rule::Hash(_, reduction)) => reduction.id(),
            _ => "",
        },
        format,
    }
}

/// "6 partitions", or "no partition count yet" if the user has not entered one.
///
/// A topic that the Plan panel is sizing, and that does not exist yet, has the recommended count instead.
fn partition_count(voice: &Voice, topic: Topic) -> Text {
    let report = voice.report;
    let is_count_unset = report.is_unset(Setting::Partitions(topic.id));
    let plan_for_topic = report.plan.as_ref().filter(|plan| plan.of == topic.id);
    let plan_for_new_topic = plan_for_topic.filter(|plan| plan.current.is_none());
    let plan_lacks_input = !report.missing.is_empty();
    let count = match plan_for_new_topic {
        // While the user has yet to enter a setting, such as the group size, the recommendation rests on a placeholder.
        Some(_) if is_count_unset && plan_lacks_input => None,
        Some(plan) => Some(plan.recommended.count),
        None if is_count_unset => None,
        None => Some(topic.settings.partitions),
    };
    match count {
        Some(count) => voice.count_if_any("say.partitions", count),
        None => voice.message("own.noCount"),
    }
}
