//! All that is said of the open panel, but its tables: what a page shows at once.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{LegendEntry, Note, SaidChart, SaidMeasure, SaidVerdict, Sentence, Text, Voice, names, number::cut};
use crate::{
    partitioner::Rule,
    report::{Report, TopicSettings},
    scenario::{Issue, TopicId, link},
};

/// So much is shown of what could not be taken.
const MOST_OF_AN_ISSUE: usize = 40;

/// All localized text about a report's [open panel](crate::scenario::Panel), except the content of its tables. Returned by [`Voice::all`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Said {
    /// The headline: the result and its explanation.
    pub sentence: Sentence,
    /// The assumptions and caveats of the answer, such as settings left over from an example; may be empty.
    pub assumed: Text,
    /// The [link fields](crate::scenario::link), such as `a.client`, whose values are left over from an example and affect the answer.
    /// `assumed` describes them.
    pub assumed_fields: Vec<String>,
    /// The answer, with its checks and fixes.
    pub verdict: SaidVerdict,
    /// The messages about invalid settings or keys, one per entry of [`Report::issues`]; empty if all input was valid.
    pub issues: Vec<SaidIssue>,
    /// The producer settings of topic A, and of topic B if there is one. Empty in the Redis panel if keys are hashed as typed.
    pub topics: Vec<SaidTopic>,
    /// The ids and titles of the charts to render, from top to bottom; may be empty.
    pub charts: Vec<SaidChart>,
    /// The legend that all of `charts` share; may be empty.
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

impl Voice<'_> {
    pub(super) fn issue(&self, issue: &Issue) -> SaidIssue {
        let named = issue.lines.iter().map(|line| self.words.count(*line)).collect::<Vec<_>>().join(", ");
        let lines = if issue.count as usize > issue.lines.len() {
            self.say("issue.linesMore", &[("lines", named.into())])
        } else {
            named.into()
        };
        // Numbers are written as the language writes them, but for those in a text that was pasted.
        let shown = |text: &str| match text.parse() {
            Ok(number) if text.len() < 10 && issue.field != "redis.layout" => self.words.count(number),
            _ => cut(text, MOST_OF_AN_ISSUE),
        };
        let code = if issue.code == "not-a-number" && issue.given.is_empty() { "empty" } else { issue.code };
        let values = [
            ("given", shown(&issue.given).into()),
            ("kept", shown(&issue.kept).into()),
            ("lines", lines.into()),
            ("most", (link::MAX_TEXT as u32).into()),
            ("n", issue.count.into()),
        ];
        let text = self.say_of(&format!("issue.{code}"), &values, issue.count).plain();
        SaidIssue { field: issue.field.clone(), text }
    }

    pub(super) fn written_by(&self, topic: &TopicSettings) -> SaidTopic {
        let row = names::row_of(&topic.client);
        // A topic that is yet to be created has the recommended count.
        let Report { plan, settings, .. } = self.report;
        let new = plan
            .as_ref()
            .filter(|plan| plan.current.is_none() && TopicId::named(plan.of).select(&settings.a, &settings.b) == topic);
        let count = new.map_or(topic.partitions, |plan| plan.recommended.count);
        let is_unset = self.has_no_count(topic) && (new.is_none() || !self.report.missing.is_empty());
        let partitions = if is_unset { self.say("own.noCount", &[]) } else { self.some("say.partitions", count) };
        let values = [
            ("topic", topic.name.clone().into()),
            ("partitions", partitions.into()),
            ("client", names::title(&topic.client, &self.words).into()),
            ("format", names::format(topic, &self.words).into()),
        ];
        SaidTopic {
            line: self.say("topic.line", &values).plain(),
            client: names::client(&topic.client, &self.words),
            row: row.map_or("", |row| row.id),
            hash: names::hash(&topic.client, &self.words),
            reduction: match row.map(|row| row.rule) {
                Some(Rule::Hash(_, reduction)) => reduction.id(),
                _ => "",
            },
            format: names::format(topic, &self.words),
        }
    }
}
