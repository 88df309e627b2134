//! The labels of a captioned figure's control and topics, for the live figure and the snippet alike.

use alloc::{format, string::String, vec::Vec};

use crate::{
    report::TopicSettings,
    say::{Voice, names, panel::chart_area_text},
    scenario::TopicId,
};

/// Topic A or B and the rest of a field, as in `b.client`.
fn of_topic(field: &str) -> Option<(TopicId, &str)> {
    let (topic, setting) = field.split_once('.').unwrap_or((field, ""));
    Some((TopicId::from_id(topic).filter(|id| TopicId::PAIR.contains(id))?, setting))
}

impl Voice<'_> {
    /// The label of a figure's only control; `None` for a field that is not a choice.
    pub(crate) fn control_label(&self, field: &str) -> Option<String> {
        let (topic, setting) = of_topic(field).unwrap_or((TopicId::A, field));
        let id = match setting {
            "" => "figure.count",
            "client" => "figure.client",
            "key" => "figure.key",
            "format" => "topic.formatOf",
            "salt" => "topic.saltOf",
            "null" => "topic.nullOf",
            "members" => "records.field.members",
            "change" => "records.field.change",
            "backlog" => "records.field.backlog",
            "masters" => "redis.masters",
            "tags" | "redis.tags" => "redis.tags",
            "redis.part" => "page.groupBy",
            "story" => "records.story",
            "lookup" => "records.lookup",
            "rollout" => "records.rollout",
            "by" => "measure.label",
            "join" => "topic.join",
            "assignor" => "consumers.assignor",
            "rate" => "plan.field.rate",
            "capacity" => "plan.field.capacity",
            _ => return None,
        };
        let mut label = self.words.with(id, &[("topic", &self.report.settings.topic(topic).name)], 1);
        // The other labels can start with a topic's name.
        if let Some(first) = label.get_mut(..1).filter(|_| of_topic(field).is_none()) {
            first.make_ascii_uppercase();
        }
        Some(label)
    }

    /// The short name of one of a field's values.
    pub(crate) fn value_name(&self, field: &str, value: &str) -> String {
        let named = |group: &str| self.words.text(&format!("{group}.{value}"));
        let mut parts = self.report.redis.tagging.iter().flat_map(|tagging| &tagging.parts);
        match of_topic(field).map_or(field, |(_, setting)| setting) {
            "client" if value.contains('/') && !names::chosen(value).is_empty() => names::chosen(value),
            "client" => names::title(value, &self.words),
            "key" => value.replace('+', " + "),
            "assignor" => names::assignor_short(value),
            "redis.part" => parts.find(|part| part.id == value).map_or(value, |part| &part.text).into(),
            "tags" | "redis.tags" => named("redis"),
            "by" => named("measure"),
            group @ ("format" | "join") => named(group),
            group @ ("story" | "lookup" | "rollout") => named(&format!("records.{group}")),
            _ => value.into(),
        }
    }

    /// The values that a field has without a list; empty if it has many.
    pub(crate) fn usual_values(&self, field: &str) -> Vec<String> {
        let values: &[&str] = match field {
            "a.key" | "b.key" => {
                let columns = self.report.settings.columns.iter().zip(1..);
                return columns
                    .map(|(name, number)| if name.is_empty() { format!("{number}") } else { name.clone() })
                    .collect();
            }
            "tags" | "redis.tags" => &["off", "on"],
            "story" => &["join", "resize"],
            "lookup" => &["consumer", "partition", "global"],
            "rollout" => &["now", "drain", "new-topic"],
            "by" => &["traffic", "keys"],
            _ => &[],
        };
        values.iter().copied().map(String::from).collect()
    }

    /// For each rail of the Mapping chart, the setting in which the topics differ, or else the controlled one. `None` without two rails.
    pub(crate) fn rail_details(&self, controlled: &str) -> Option<[String; 2]> {
        let (report, words) = (self.report.shown(), &self.words);
        if (chart_area_text(self).charts)(self).first()?.id != "mapping" || report.is_single() {
            return None;
        }
        if self.report.change.is_some() {
            return Some(["rails.before", "rails.after"].map(|id| words.text(id)));
        }
        let detail = |setting, topic: &TopicSettings| match setting {
            "key" => topic.key.join(" + "),
            "client" => format!("{} · {}", names::title(&topic.client, words), names::hash(&topic.client, words)),
            "format" => words.text(&format!("format.{}", topic.format)),
            _ => self.count_if_any("say.partitions", topic.partitions).plain(),
        };
        let pair = |setting| [&report.settings.a, &report.settings.b].map(|topic| detail(setting, topic));
        let differing = ["key", "", "client", "format"].into_iter().map(pair).find(|[a, b]| a != b);
        Some(differing.unwrap_or_else(|| pair(of_topic(controlled).map_or("", |(_, setting)| setting))))
    }
}
