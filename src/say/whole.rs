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

/// What is said of a panel.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Said {
    /// The sentence above the picture.
    pub sentence: Sentence,
    /// The example values that it assumes; may be empty.
    pub assumed: Text,
    /// The link fields of those values.
    pub assumed_fields: Vec<String>,
    /// What the scenario comes to, and what mends it.
    pub verdict: SaidVerdict,
    /// What could not be taken as it stood, field by field.
    pub issues: Vec<SaidIssue>,
    /// Who writes the two topics, and how.
    pub topics: Vec<SaidTopic>,
    /// The pictures, from the top.
    pub charts: Vec<SaidChart>,
    /// What the strokes and tints of the pictures mean.
    pub legend: Vec<LegendEntry>,
    /// Numbers under the pictures.
    pub measures: Vec<SaidMeasure>,
    /// The names of the panel's tables, that of the picture first.
    pub tables: &'static [&'static str],
    /// The notes beside the pictures.
    pub notes: Vec<Note>,
}

/// What was wrong with a field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidIssue {
    /// The field's id as in a link; `link` for the link as a whole.
    pub field: String,
    /// A sentence to stand beside it.
    pub text: String,
}

/// Who writes a topic, and how.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidTopic {
    /// The client.
    pub client: String,
    /// The id of its row in the catalog.
    pub row: &'static str,
    /// Its hash, or what it does with keys in place of one.
    pub hash: String,
    /// How the hash becomes a partition, see [`Reduction`](crate::partitioner::Reduction); empty where no key is hashed.
    pub reduction: &'static str,
    /// The format of the keys.
    pub format: String,
    /// All of it in one line, with the name of the topic and its count.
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
        let values = [
            ("topic", topic.name.clone().into()),
            ("partitions", self.some("say.partitions", count).into()),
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
