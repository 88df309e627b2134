//! The settings that differ from what cluster output or sampled records show.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{
    Origin, Report,
    panel::producer::{Producers, producers},
};
use crate::{
    observed::{Diagnosis, Field, SourceKind, diagnose::ObservedTopic},
    partitioner::catalog::resolve,
    scenario::{Scenario, Setting, TopicId},
};

/// A setting for which the input shows another value. The setting wins, so that what-ifs work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contradiction {
    pub setting: Setting,
    /// The name of its topic, or nothing.
    pub topic: String,
    pub used: String,
    pub shown: String,
}

impl Report {
    /// The given or observed settings that some input contradicts. `scenario` is the report's own.
    #[doc(hidden)]
    pub fn contradictions(&self, scenario: &Scenario) -> Vec<Contradiction> {
        let mut all: Vec<Contradiction> = Vec::new();
        let mut compare = |setting: Setting, used: &dyn ToString, shown: &dyn ToString| {
            let topic = setting.topic().map_or_default(|topic| self.topic_summary(topic).name.into());
            let (used, shown) = (used.to_string(), shown.to_string());
            if used != shown && self.origin(setting) != Origin::Assumed && all.iter().all(|one| one.setting != setting)
            {
                all.push(Contradiction { setting, topic, used, shown });
            }
        };
        let sources = &scenario.observed.sources;
        for (id, topic) in scenario.topics() {
            let count = topic.partitions.get();
            // The diagnosis has the highest count of all sources.
            let described = sources.iter().filter(|source| source.kind == SourceKind::Topics);
            let stated =
                described.flat_map(|source| source.all(Field::PartitionCount)).filter(|fact| fact.name == topic.name);
            let highest = self.observed_topic(id).and_then(|listed| listed.partitions).map(u64::from);
            for shown in highest.into_iter().chain(stated.filter_map(|fact| fact.at(0))) {
                compare(Setting::Partitions(id), &count, &shown);
            }
            let Some(found) = self.evidence_of(id) else { continue };
            if let Producers::One(producer) = producers(found) {
                // A count that has no room for some records is an earlier one.
                if producer.partitions >= found.coverage.least_count {
                    compare(Setting::Partitions(id), &count, &producer.partitions);
                }
                if !self.explains_sample(id) {
                    let mut alike = producer.alike.iter().copied().filter_map(resolve);
                    if !alike.any(|client| client.agrees(topic.partitioner())) {
                        compare(Setting::Client(id), &topic.client.id(), &producer.client);
                    }
                    compare(Setting::Format(id), &topic.format.id(), &producer.format.id());
                }
            }
            compare(Setting::Partitions(id), &count, &count.max(found.coverage.least_count));
        }
        if let Some(Diagnosis { members, masters, group, .. }) = self.observed.as_deref() {
            if let Some(members) = members.filter(|members| *members > 0) {
                compare(Setting::Consumers, &scenario.consumers.members, &members);
            }
            if masters.len() > 1 && scenario.redis.layout.is_none() {
                compare(Setting::Masters, &scenario.redis.masters, &masters.len());
            }
            let of_group = sources.iter().filter(|source| ["", group].contains(&source.name(Field::Group)));
            // The broker's and other libraries' assignors have the names of Java's.
            let is_variant = |name: &str| scenario.assignor_id().trim_end_matches("-server").ends_with(name);
            for fact in of_group.flat_map(|source| source.all(Field::Assignor)).filter(|fact| !is_variant(&fact.name)) {
                compare(Setting::Assignor, &scenario.assignor_id(), &fact.name);
            }
        }
        all
    }

    /// Whether a topic's settings put every sampled key where it was found.
    fn explains_sample(&self, topic: TopicId) -> bool {
        self.evidence.judgement.reproduced.contains(&topic)
    }

    /// A topic in the cluster output. Output that does not name its topic is about topic A.
    pub(super) fn observed_topic(&self, topic: TopicId) -> Option<&ObservedTopic> {
        let named = |name: &str| self.observed.as_ref()?.topics.iter().find(|listed| listed.name == name);
        named(self.topic_summary(topic).name).or_else(|| named("").filter(|_| topic == TopicId::A))
    }
}
