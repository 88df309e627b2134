//! Fixes that change a partition count.
//!
//! Source: `apache/kafka`, `TopicCommand.java`, and the description of `auto.offset.reset` in `ConsumerConfig.java`.

use alloc::{format, string::String};

use super::Fix;
use crate::{
    partitioner::catalog::is_kafka,
    report::Report,
    scenario::{Join, Scenario, TopicId},
};

pub(crate) const TOPICS: &str = "kafka-topics.sh --bootstrap-server localhost:9092";

/// Brings topics to a partition count. Kafka cannot remove partitions, so a topic with more is recreated.
pub(super) fn resize(scenario: &Scenario, mut fix: Fix, topics: &[TopicId], count: u32) -> Fix {
    fix.partitions = Some(count);
    let changed = topics.iter().filter(|id| scenario.side(**id).partitions.get() != count);
    let all_kafka = changed.clone().all(|id| is_kafka(scenario.side(*id).client.id()));
    for &id in changed {
        let topic = scenario.side(id);
        let grows = topic.partitions.get() < count;
        fix.edit_topic(id, "", &count);
        fix.reversible &= !grows;
        let risks: &[_] = match (is_kafka(topic.client.id()), grows) {
            (true, true) => &["irreversible", "offset-reset", "old-records", "streams-state"],
            (true, false) => &["topic-config", "empty-topic"],
            (false, _) => &["moved-keys"],
        };
        if !fix.risks.ends_with(risks) {
            fix.risks.extend(risks);
        }
        if all_kafka {
            fix.command += if fix.command.is_empty() { "" } else { "\n" };
            fix.command += &if grows { alter(&topic.name, count) } else { create(&topic.name, count) };
        }
    }
    fix
}

/// `--alter` reads the name as a regular expression: unescaped, `shop.orders` would alter `shop-orders` too.
pub(crate) fn alter(topic: &str, count: u32) -> String {
    let name = if topic.contains('.') { format!("'{}'", topic.replace('.', "\\.")) } else { topic.into() };
    format!("{TOPICS} --alter --topic {name} --partitions {count}")
}

/// The name is cut so that it stays within Kafka's 249 characters.
fn create(topic: &str, count: u32) -> String {
    format!("{TOPICS} --create --topic {}-{count} --partitions {count}", topic.get(..240).unwrap_or(topic))
}

/// The steps of the change that the Change panel asks about, including those that keep a join working.
pub(super) fn rollout(scenario: &Scenario, report: &Report) -> Option<Fix> {
    if report.answer.id != "keys-move" {
        return None;
    }
    let (id, (topic, count)) = (scenario.change.topic(), scenario.changed());
    let mut fix = Fix::new("rollout", "change", id.id(), &[]);
    fix.requires.push("drained");
    if scenario.join != Join::Keyed {
        return Some(resize(scenario, fix, &[id], count.get()));
    }
    // An increase that stops short of the joined topic's count could only be matched by recreating that topic.
    let least = if count.get() > topic.partitions.get() { scenario.side(id.other()).partitions.get() } else { 0 };
    if least > count.get() {
        fix.requires.insert(0, "joined-count");
    }
    Some(resize(scenario, fix, &TopicId::PAIR, count.get().max(least)))
}
