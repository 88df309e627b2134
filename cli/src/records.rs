//! Replaces the example's topics with what records say about their own.

use copartition::report::Report;
use copartition::scenario::{Scenario, Setting, TopicId, link};

use crate::asked::{Asked, field};
use crate::input::Source;

/// Gives the scenario one topic for each file of records, unless the command line has more, and names none after the example.
pub fn set_topics(asked: &mut Asked, names: &[Option<String>]) {
    if !asked.sets("topics") && asked.other_topic().is_none() {
        asked.add(&field("topics", names.len()), true);
    }
    let count = asked.settings().topic_count();
    for (index, id) in pair(count).enumerate() {
        let name = names.get(index).cloned().flatten().or_else(|| (count > 1).then(|| format!("topic-{}", id.id())));
        let field_name = format!("{}.name", id.id());
        if let Some(name) = name.filter(|_| !asked.sets(&field_name)) {
            asked.add(&field(&field_name, name), true);
        }
    }
}

/// Sets each unset partition count to the one that the records imply. A lower bound stays an assumption.
pub fn set_counts(asked: &mut Asked, report: &Report) {
    let count_of = |topic| report.inferred(topic)?.count;
    let mut assumed = Vec::new();
    for topic in pair(report.settings.topics as usize) {
        let (id, own) = (topic.id(), count_of(topic));
        // A topic without records starts from the count of the one with records.
        let Some(count) = own.or_else(|| count_of(TopicId::A)).filter(|_| !asked.sets(id)) else { continue };
        asked.add(&field(id, count.partitions), own.is_some());
        assumed.extend(own.filter(|count| count.is_lower_bound).map(|_| id));
    }
    if !assumed.is_empty() {
        asked.add(&format!("assumed={}", assumed.join(",")), false);
    }
}

/// The partition counts that [`set_counts`] left as assumptions.
pub fn lower_bounds(asked: &Asked, scenario: &Scenario) -> Vec<Setting> {
    let (marked, _) = link::read(&asked.link, None);
    let sampled = pair(scenario.topic_count()).filter(|topic| !scenario.seen[topic.index()].is_empty());
    sampled.map(Setting::Partitions).filter(|count| marked.assumed.contains(count)).collect()
}

/// Sets each unset client and key format to those of the producer that the records identify.
///
/// `is_open` tells whether the other input leaves a client field open.
pub fn set_clients(asked: &mut Asked, report: &Report, is_open: impl Fn(&str) -> bool) {
    for topic in pair(report.settings.topics as usize) {
        let [client, format] = ["client", "format"].map(|name| format!("{}.{name}", topic.id()));
        let producer = report.inferred(topic).and_then(|inferred| inferred.producer);
        let Some(producer) = producer.filter(|_| is_open(&client) && !asked.sets(&client)) else { continue };
        asked.add(&field(&client, &producer.client), true);
        if !asked.sets(&format) {
            asked.add(&field(&format, producer.format), true);
        }
    }
}

/// Marks the settings of sampled topics that are neither given nor identified, so that the example's values are not taken for facts.
pub fn mark_unknown(asked: &mut Asked, files: usize) {
    let mut unknown = link::read(&asked.link, None).0.assumed;
    let topics = (0..files).map_while(TopicId::new);
    let settings = topics.flat_map(|topic| [Setting::Partitions(topic), Setting::Client(topic)]);
    unknown.extend(settings.filter(|setting| !asked.explicit().any(|field| Setting::set_by(field) == Some(*setting))));
    if !unknown.is_empty() {
        asked.add(&crate::assumed::field(unknown.into_iter()), false);
    }
}

/// Files of records without any setting ask who wrote them.
pub fn set_panel(asked: &mut Asked) {
    if asked.sources.iter().any(|source| matches!(source, Source::File(_))) {
        asked.add("panel=producer", false);
    }
}

/// Topics A and B, as far as a scenario with `count` topics has them.
fn pair(count: usize) -> impl Iterator<Item = TopicId> {
    [TopicId::A, TopicId::B].into_iter().take(count)
}
