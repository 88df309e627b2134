//! Applies sampled records to a scenario: they fill in the settings that are open, and replace no other.
//!
//! The page applies records by these rules too.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::Builder;
use crate::{
    observed::Field,
    partitioner::catalog::resolve,
    report::{Options, Origin, Report, compute},
    scenario::{Scenario, Setting, TopicId, link},
};

/// The values that records give to open settings.
struct Implied {
    /// Link fields with literal values.
    fields: Vec<[String; 2]>,
    /// The partition counts among them that are only lower bounds, and so stay assumed.
    lower_bounds: Vec<Setting>,
}

fn evaluate(scenario: &Scenario) -> Report {
    compute(scenario, &[], &Options::export(0))
}

/// `report` is that of `scenario`.
fn implied(scenario: &Scenario, report: &Report, topics: &[TopicId], is_open: impl Fn(Setting) -> bool) -> Implied {
    let (mut fields, mut lower_bounds) = (Vec::new(), Vec::new());
    let mut assumed = scenario.assumed.clone();
    for &topic in topics {
        let setting = Setting::Partitions(topic);
        let Some(count) = report.inferred(topic).and_then(|found| found.count).filter(|_| is_open(setting)) else {
            continue;
        };
        fields.push([setting.field().into(), count.partitions.to_string()]);
        assumed.retain(|other| *other != setting);
        lower_bounds.extend(count.is_lower_bound.then_some(setting));
    }
    // A producer is identified for the topic's partition count.
    let with_counts = link::edited(scenario, &fields).filter(|_| !fields.is_empty());
    assumed.extend(&lower_bounds);
    let updated = with_counts.map(|scenario| evaluate(&Scenario { assumed, ..scenario }));
    for (topic, settings) in scenario.topics().filter(|(topic, _)| topics.contains(topic)) {
        let Some(producer) = updated.as_ref().unwrap_or(report).inferred(topic).and_then(|found| found.producer) else {
            continue;
        };
        let takes_client = is_open(Setting::Client(topic));
        // A given client leaves the format open, if it has the identified partitioner.
        let agrees = resolve(&producer.client).is_some_and(|client| client.agrees(settings.partitioner()));
        fields.extend(takes_client.then(|| [Setting::Client(topic).field().into(), producer.client]));
        if is_open(Setting::Format(topic)) && (takes_client || (agrees && producer.format != settings.format)) {
            fields.push([Setting::Format(topic).field().into(), producer.format.id().into()]);
        }
    }
    Implied { fields, lower_bounds }
}

/// The edits with which the page applies the new records of one topic. `name` is the topic that they name, or empty.
#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(crate) fn edits(scenario: &Scenario, report: &Report, id: TopicId, name: &str) -> Vec<[String; 2]> {
    let Some(topic) = scenario.topic(id) else { return Vec::new() };
    let is_open = |setting| match setting {
        Setting::Format(_) => topic.format == crate::key::Format::default(),
        _ => scenario.assumed.contains(&setting),
    };
    let Implied { mut fields, lower_bounds } = implied(scenario, report, &[id], is_open);
    if !lower_bounds.is_empty() {
        fields.insert(1, ["assumed".into(), super::defaults::assumed_value(scenario.assumed.iter().copied())]);
    }
    let is_numbered = topic.name.strip_prefix("topic-").is_some_and(|number| number.parse::<u32>().is_ok());
    // Cluster output has both the counts and the names.
    let has_no_output = report.inferred(id).is_some_and(|found| found.count.is_some());
    if has_no_output && !name.is_empty() && (is_numbered || topic.name == link::ONLY_TOPIC) {
        fields.push([format!("{}.name", id.id()), name.into()]);
    }
    fields
}

impl Builder {
    /// Takes the topics, and their partition counts, clients and key formats, from the records, as far as they are not set.
    ///
    /// Call it after all input is added. It does nothing if the first keys have no partitions, or there is a link.
    pub fn infer(&mut self) {
        if self.has_link || self.keys.first().is_none_or(|keys| keys.seen.is_none()) {
            return;
        }
        let output_has_topics = evaluate(&self.settings()).observed.is_some_and(|found| !found.topics.is_empty());
        if !output_has_topics {
            self.name_topics();
        }
        let (scenario, _) = self.read();
        let report = evaluate(&scenario);
        let topics: Vec<_> = scenario.topics().map(|(id, _)| id).collect();
        let has_client = scenario.observed.sources.iter().any(|source| source.get(Field::Client).is_some());
        // Cluster output and `pair` reorder the topics, but a field names a topic by its position before that.
        let as_set = self.without_output().settings();
        let field = |setting: Setting| {
            let name = setting.topic().and_then(|id| scenario.topic(id)).map(|topic| &topic.name);
            let position = as_set.topics().find(|(_, topic)| Some(&topic.name) == name);
            position.map_or(setting, |(id, _)| setting.for_topic(id)).field()
        };
        let is_in_output = |setting| output_has_topics && has_client && field(setting) == "a.client";
        let is_open = |setting: Setting| !self.is_set(&field(setting)) && !is_in_output(setting);
        let Implied { fields, lower_bounds } = implied(&scenario, &report, &topics, is_open);
        for (setting, value) in fields.iter().filter_map(|[name, value]| Some((Setting::set_by(name)?, value))) {
            self.set(&field(setting), value, Origin::Observed);
        }
        if output_has_topics {
            return;
        }
        // A topic without records starts from the count of the one with records.
        if let Some(count) = report.inferred(TopicId::A).and_then(|found| found.count)
            && topics.len() > 1
            && !self.is_set("b")
        {
            self.set("b", count.partitions, Origin::Assumed);
        }
        self.assume_the_rest(lower_bounds);
    }

    /// Gives the scenario one topic for each file of records, unless more are set, and names none after the example.
    fn name_topics(&mut self) {
        if !self.is_set("topics") && self.other_topic().is_none() {
            self.set("topics", self.keys.len(), Origin::Observed);
        }
        let count = self.settings().topic_count();
        for id in (0..count).map_while(TopicId::new) {
            let name = self.keys.get(id.index()).and_then(|keys| keys.topic.clone());
            let name =
                name.or_else(|| (count > 1 && TopicId::PAIR.contains(&id)).then(|| format!("topic-{}", id.id())));
            let field = format!("{}.name", id.id());
            if let Some(name) = name.filter(|_| !self.is_set(&field)) {
                self.set(&field, name, Origin::Observed);
            }
        }
    }

    /// Marks the settings of sampled topics that are neither given nor identified, so that the example's are not taken for facts.
    fn assume_the_rest(&mut self, lower_bounds: Vec<Setting>) {
        let mut assumed = if lower_bounds.is_empty() { self.settings().assumed } else { lower_bounds };
        let topics = (0..self.keys.len()).map_while(TopicId::new);
        let settings = topics.flat_map(|topic| [Setting::Partitions(topic), Setting::Client(topic)]);
        assumed.extend(settings.filter(|setting| !self.is_set(&setting.field())));
        if !assumed.is_empty() {
            self.assume(assumed.into_iter());
        }
    }
}
