//! All that is said of the open panel, but its tables: what a page shows at once.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{LegendEntry, Note, SaidMeasure, SaidVerdict, Sentence, Text, Voice, names, number::cut};
use crate::{
    partitioner::Rule,
    report::{Report, TopicSettings},
    scenario::{Issue, Panel, link},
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

/// A picture in words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidChart {
    /// An id of [`Chart`](crate::chart::Chart).
    pub id: &'static str,
    /// Its head; `null` where the sentence above it is enough.
    pub title: Option<String>,
    /// What is drawn and what it shows, for those who do not see it.
    pub label: String,
}

/// The pictures of each panel. Trace and Producer have none: what they show is text.
fn charts(report: &Report) -> &'static [&'static str] {
    match report.panel() {
        Panel::Alignment if report.is_single() => &[],
        Panel::Alignment if report.keys.counted => &["matrix"],
        Panel::Alignment => &["matrix", "by-count"],
        Panel::Load => &["load"],
        Panel::Consumers => &["consumers"],
        Panel::Change => &["mapping", "by-count"],
        Panel::Redis => &["slots"],
        Panel::Plan if report.plan.is_some() => &["plan"],
        Panel::Lag if report.plan.as_ref().is_some_and(|plan| plan.lag.is_some()) => &["flow", "lag"],
        Panel::Mapping => &["mapping"],
        Panel::Trace | Panel::Producer | Panel::Plan | Panel::Lag => &[],
    }
}

impl Voice<'_> {
    /// All that is said of the open panel, but its tables.
    ///
    /// ```
    /// use copartition::{report::report, say::{Voice, Words}, scenario::{Lang, link}};
    ///
    /// let (scenario, issues) = link::read("v1:a=0", None);
    /// let report = report(&scenario, issues);
    /// let said = Voice::new(&report, &Words::of(Lang::En)).all();
    /// assert_eq!(said.verdict.id, "count-differs");
    /// assert_eq!(said.issues[0].text, "0 is below the minimum. Using 1.");
    /// assert_eq!(said.tables, ["mapping"]);
    /// ```
    pub fn all(&self) -> Said {
        let has_topics = self.report.panel() != Panel::Redis || !self.report.settings.literal_keys;
        Said {
            sentence: self.sentence(),
            assumed: self.assumptions(),
            assumed_fields: self.assumed_fields(),
            verdict: self.verdict(),
            issues: self.report.issues.iter().map(|issue| self.issue(issue)).collect(),
            topics: self.shown_topics().filter(|_| has_topics).map(|(_, topic, _)| self.written_by(topic)).collect(),
            charts: self.charts(),
            legend: self.legend(),
            measures: self.measures(),
            tables: self.tables(),
            notes: self.notes(),
        }
    }

    fn issue(&self, issue: &Issue) -> SaidIssue {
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
        let new = self.plan().filter(|voice| voice.plan.current.is_none() && voice.topic == topic);
        let count = new.map_or(topic.partitions, |voice| voice.plan.recommended.count);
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

    fn charts(&self) -> Vec<SaidChart> {
        if let Some(observations) = self.observations() {
            return observations.charts();
        }
        let Report { settings, change, .. } = self.report;
        let chart = |&id: &&'static str| {
            let name = if change.is_some() { format!("chartTitle.change.{id}") } else { format!("chartTitle.{id}") };
            let by_measure = format!("{name}.{}", settings.by);
            let title = if self.words.has(&by_measure) { by_measure } else { name };
            let values = [("b", self.name(&settings.b).into())];
            SaidChart {
                id,
                title: self.words.has(&format!("chartTitle.{id}")).then(|| self.say(&title, &values).plain()),
                label: self.chart_label(id),
            }
        };
        charts(self.report).iter().map(chart).collect()
    }
}
