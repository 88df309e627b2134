//! Groups three or more topics into classes of co-partitioned topics.
//!
//! For the opposite case of a single topic, [`SECOND_TOPIC`] lists the parts of a report that do not apply.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{Report, conditions::differences};
use crate::report::kind::{CheckKind, VerdictKind};
use crate::{
    judge::join::{Cause, Join},
    key::Format,
    order,
    scenario::{Scenario, Topic, TopicId},
};

/// One topic of a scenario with three or more, and its *class*: the group of topics with which it is co-partitioned.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct TopicRow {
    /// The topic's [id](TopicId::id) by position in the scenario: `a`, `b`, `t3` and so on. It is also the prefix of its link fields.
    pub id: TopicId,
    /// The topic's name.
    pub name: String,
    /// The topic's partition count.
    pub partitions: u32,
    /// The id of its producer's client, which determines the partitioner; see the [catalog](crate::partitioner::catalog).
    pub client: String,
    /// The [id of the key format](crate::key::Format::id), which says how its producer serializes keys.
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(type = "string"))]
    pub format: Format,
    /// The schema id, which only Schema Registry formats use.
    pub schema: u32,
    /// The index of the topic's class. Topics in the same class are co-partitioned, and class 0 is the largest.
    pub class: u32,
    /// The settings that differ from those of class 0, the largest group of co-partitioned topics: any of `key` (key columns, salt or key
    /// format), `count` (the partition count) and `partitioner`. Empty in class 0.
    pub differs: Vec<CheckKind>,
    #[serde(skip)]
    pub(crate) null_percent: u8,
}

/// The [`TopicRow::class`] with the most topics, with which the others are compared.
const LARGEST_CLASS: u32 = 0;

impl TopicRow {
    /// Whether the topic is not co-partitioned with the largest class.
    pub(crate) fn is_outlier(&self) -> bool {
        self.class != LARGEST_CLASS
    }
}

/// The topics: A and B in that order or, if there are more, all by name.
///
/// Selecting another pair to compare moves it to the front of the scenario. Sorting by name keeps the results independent of that.
pub(super) fn ordered(scenario: &Scenario) -> Vec<(TopicId, &Topic)> {
    let topics: Vec<_> = scenario.topics().collect();
    if topics.len() <= 2 {
        return topics;
    }
    let name = |index: u32| {
        let (_, topic) = topics[index as usize];
        &topic.name
    };
    // Each use of the standard sort adds about 6 KB to the WebAssembly module, so the crate shares the sorts in `order`.
    let indices_by_name = order::by(topics.len() as u32, &mut |left, right| name(left) < name(right));
    indices_by_name.into_iter().map(|index| topics[index as usize]).collect()
}

/// One row per topic, the largest class first and by name within a class. Empty with fewer than three topics.
pub(super) fn report(scenario: &Scenario) -> Vec<TopicRow> {
    if scenario.topic_count() <= 2 {
        return Vec::new();
    }
    let classes = co_partitioned_classes(scenario);
    let indices_by_size = order::descending(classes.iter().map(|class| class.len() as u64));
    // The other classes are compared with the first topic of the largest.
    let largest_class = &classes[indices_by_size[0] as usize];
    let (_, reference) = largest_class[0];
    let mut rows = Vec::new();
    for (class, index) in (LARGEST_CLASS..).zip(indices_by_size) {
        let topics_in_class = &classes[index as usize];
        rows.extend(topics_in_class.iter().map(|(id, topic)| TopicRow {
            id: *id,
            name: topic.name.clone(),
            partitions: topic.partitions.get(),
            client: topic.client.id().into(),
            format: topic.format,
            schema: topic.schema,
            null_percent: topic.null_share,
            class,
            differs: if class == LARGEST_CLASS { Vec::new() } else { differences(scenario, reference, topic) },
        }));
    }
    rows
}

/// Groups the topics into classes of co-partitioned topics. No class is empty.
fn co_partitioned_classes(scenario: &Scenario) -> Vec<Vec<(TopicId, &Topic)>> {
    let mut classes: Vec<Vec<(TopicId, &Topic)>> = Vec::new();
    for (id, topic) in ordered(scenario) {
        // Comparing the partition counts first is only a shortcut, which avoids most calls of the slower `differences`.
        let is_co_partitioned =
            |other: &Topic| other.partitions == topic.partitions && differences(scenario, other, topic).is_empty();
        match classes.iter_mut().find(|class| class.first().is_some_and(|(_, first)| is_co_partitioned(first))) {
            Some(class) => class.push((id, topic)),
            None => classes.push(Vec::from([(id, topic)])),
        }
    }
    classes
}

/// Changes the verdict to [`VerdictKind::TopicsDiffer`] if topics A and B are co-partitioned, but another joined topic is not.
///
/// The checks that any topic fails are marked as failed. The fixes are removed, since they concern only topics A and B.
pub(super) fn fail_verdict_if_other_topics_differ(report: &mut Report) {
    // There is an outlier pair only if topics A and B are in the same class, and the join by key has several classes.
    if report.outlier_pair().is_none() {
        return;
    }
    report.verdict.id = VerdictKind::TopicsDiffer;
    report.verdict.join = Join::Broken(Cause::Misplaced);
    report.verdict.fixes.clear();
    for check in &mut report.verdict.lights {
        let any_topic_fails = report.topics.iter().any(|topic| topic.differs.contains(&check.id));
        if any_topic_fails {
            check.set_failed();
        }
    }
}

/// The parts of a serialized [`Report`] that describe topic B or the pair, as dotted paths in which `*` is every item of a list.
///
/// With one topic, these fields of the Rust structs repeat topic A, since they are not optional. They are `null` in the CLI's JSON and in
/// the `report` of the web component.
///
/// The paths are the fields' serialized names: `keys.rows.*.wayB` is [`KeyRow::way_b`](super::KeyRow::way_b). The list is not derived from
/// the structs, so a new field about topic B must be added to it.
pub const SECOND_TOPIC: &[&str] = &[
    "settings.b",
    "alignment",
    "keys.rows.*.b",
    "keys.rows.*.wayB",
    "keys.rows.*.memberB",
    "load.b",
    "load.choices.*.b",
    "load.choices.*.ratioB",
    "load.choices.*.busiestB",
    "consumers.rows.*.b",
    "consumers.shareKeys",
    "consumers.shareWeight",
    "consumers.strip.*.keys",
    "consumers.strip.*.traffic",
    "trace.b",
    "trace.clients.*.b",
];

/// The settings that a report has for every topic, not only for A and B.
#[derive(Clone, Copy)]
pub(crate) struct TopicSummary<'a> {
    pub name: &'a str,
    pub partitions: u32,
    pub client: &'a str,
    pub format: Format,
    /// The schema id, which only Schema Registry formats use.
    pub schema: u32,
    /// The percentage of records that the settings give a null key.
    pub null_percent: u8,
}

#[cfg(feature = "say")]
impl Report {
    /// The names of all topics.
    pub(crate) fn topic_names(&self) -> Vec<&str> {
        if self.topics.is_empty() {
            return Vec::from([&*self.settings.a.name, &*self.settings.b.name]);
        }
        self.topics.iter().map(|topic| &*topic.name).collect()
    }

    /// A topic's name without what all topics' names share, in at most `max_columns`.
    pub(crate) fn topic_label(&self, name: &str, max_columns: usize) -> String {
        crate::text::topic_names::label(name, &self.topic_names(), max_columns)
    }
}

impl Report {
    pub(crate) fn topic_ids(&self) -> impl Iterator<Item = TopicId> + use<> {
        (0..self.settings.topics as usize).map_while(TopicId::new)
    }

    pub(crate) fn topic_summary(&self, topic: TopicId) -> TopicSummary<'_> {
        if let Some(row) = self.topics.iter().find(|row| row.id == topic) {
            return TopicSummary {
                name: &row.name,
                partitions: row.partitions,
                client: &row.client,
                format: row.format,
                schema: row.schema,
                null_percent: row.null_percent,
            };
        }
        let pair = self.settings.topic(topic);
        TopicSummary {
            name: &pair.name,
            partitions: pair.partitions,
            client: &pair.client,
            format: pair.format,
            schema: pair.schema,
            null_percent: pair.null_share,
        }
    }
}
