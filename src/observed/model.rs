//! The pasted sources, merged into typed observations. An unknown value is `None`.

use alloc::{string::String, vec::Vec};

use super::{Observed, Source, source::Fact, stats::Stats};
use crate::redis::cluster::Cluster;

mod group;
pub mod redis;
mod topic;

pub use group::{Group, GroupType};
use redis::Redis;
pub use topic::{Metric, ObservedTopic};

/// The notes of a source that are shown as caveats.
const NOTES: &str = "skipped limit guessed inferred custom-partitioner custom-serializer schema-serializer custom-assignor several-clients \
    masters-missing unfinished rounded crossing list-cut one-node example group-limit extracted positions no-records \
    values-dropped sink-connector default-partitioner unknown-library";

/// Everything that is known about the selected group, the topics and the Redis cluster.
#[derive(Default)]
pub struct Observations<'a> {
    /// The names of all groups, and of the selected one.
    pub groups: Vec<String>,
    pub group_name: String,
    /// `None` if no group was described.
    pub group: Option<Group<'a>>,
    /// Sorted by name.
    pub topics: Vec<ObservedTopic>,
    /// The seconds between the last two snapshots of the group.
    pub interval: Option<u64>,
    pub config: Option<Config<'a>>,
    pub join_error: Option<JoinError<'a>>,
    pub internal_topic: Option<InternalTopic<'a>>,
    pub redis: Redis<'a>,
    pub caveats: Vec<Caveat>,
}

/// Client settings, as ids of the catalogs.
#[derive(Default)]
pub struct Config<'a> {
    pub client: Option<&'a str>,
    pub format: Option<&'a str>,
    pub assignor: Option<&'a str>,
}

/// A co-partitioning error of Kafka Streams or ksqlDB.
pub struct JoinError<'a> {
    /// Topic names, or for ksqlDB the names or aliases in the query.
    pub sides: Vec<&'a str>,
    pub is_ksql: bool,
}

/// An internal topic of Kafka Streams with the wrong partition count.
pub struct InternalTopic<'a> {
    pub name: &'a str,
    pub expected: u64,
    pub actual: u64,
}

/// Something that is missing from the output or assumed about it.
pub enum Caveat {
    /// A parser's note, with its two numbers.
    Note(&'static str, [u64; 2]),
    /// Some offsets of this topic rose and others fell.
    NotComparable(String),
    /// These partitions of a topic have an unknown value.
    Unknown(String, Vec<usize>),
}

impl<'a> Observations<'a> {
    /// Later values replace earlier ones, and two snapshots of end offsets give the traffic between them.
    pub fn merge(observed: &'a Observed, layout: Option<&Cluster>) -> Self {
        let mut out = Self { redis: Redis::merge(&observed.sources, layout), ..Self::default() };
        out.select_group(observed);
        let is_selected = |source: &&Source| ["", &out.group_name].contains(&source.name("group"));
        let sources: Vec<_> = observed.sources.iter().filter(is_selected).collect();
        for source in &sources {
            out.add_topics(source);
            out.add_notes(source);
            out.add_settings(source);
        }
        // Kafka's internal topics are skewed by design.
        if out.topics.iter().any(|topic| !topic.name.starts_with("__")) {
            out.topics.retain(|topic| !topic.name.starts_with("__"));
        }
        let is_extracted = out.has_note("extracted");
        for topic in &mut out.topics {
            topic.finish(is_extracted);
        }
        out.group = Group::merge(&sources, &mut out.topics, !is_cut(&sources));
        let gaps = out.topics.iter().map(|topic| (topic, topic.gaps())).find(|(_, gaps)| !gaps.is_empty());
        out.caveats.extend(gaps.map(|(topic, gaps)| Caveat::Unknown(topic.name.clone(), gaps)));
        let stated = Some(u64::from(observed.interval)).filter(|seconds| *seconds > 0);
        out.interval = stated.or_else(|| out.topics.iter().find_map(ObservedTopic::interval));
        out
    }

    pub fn topic(&self, name: &str) -> Option<&ObservedTopic> {
        self.topics.iter().find(|topic| topic.name == name)
    }

    pub fn has_note(&self, id: &str) -> bool {
        self.caveats.iter().any(|caveat| matches!(caveat, Caveat::Note(known, _) if *known == id))
    }

    /// The group's lag on all topics.
    pub fn total_lag(&self) -> Option<u64> {
        let lags = self.topics.iter().map(|topic| Stats::of(&topic.lag)).filter(|lag| lag.count > 0);
        lags.map(|lag| lag.total).reduce(u64::saturating_add)
    }

    /// Without a selection, the group with the most lag is diagnosed.
    fn select_group(&mut self, observed: &Observed) {
        let mut most = None;
        for source in observed.sources.iter().filter(|source| !source.name("group").is_empty()) {
            let name = String::from(source.name("group"));
            let lag = source.all("lag").iter().map(|fact| Stats::of(&fact.values).total).max().unwrap_or(0);
            let lag = Some(if name == observed.group { u64::MAX } else { lag });
            if lag > most {
                (most, self.group_name) = (lag, name.clone());
            }
            if !self.groups.contains(&name) {
                self.groups.push(name);
            }
        }
    }

    fn add_topics(&mut self, source: &Source) {
        let is_of_topic = |fact: &&Fact| {
            matches!(fact.field, "count" | "start" | "end" | "records" | "bytes" | "lag" | "owner" | "compacted")
        };
        let facts: Vec<_> = source.facts.iter().filter(is_of_topic).collect();
        let time = source.get("time").and_then(|fact| fact.at(0));
        for facts in facts.chunk_by(|one, other| one.name == other.name) {
            let name = &facts[0].name;
            let index = self.topics.partition_point(|topic| topic.name < *name);
            if self.topics.get(index).is_none_or(|topic| topic.name != *name) {
                self.topics.insert(index, ObservedTopic { name: name.clone(), ..ObservedTopic::default() });
            }
            let is_comparable = self.topics[index].add(facts, time);
            if !is_comparable && !self.caveats.iter().any(|caveat| matches!(caveat, Caveat::NotComparable(_))) {
                self.caveats.push(Caveat::NotComparable(name.clone()));
            }
        }
    }

    fn add_notes(&mut self, source: &Source) {
        for fact in source.all("note") {
            if let Some(id) = NOTES.split(' ').find(|id| *id == fact.name) {
                self.caveats.retain(|caveat| !matches!(caveat, Caveat::Note(known, _) if *known == id));
                self.caveats.push(Caveat::Note(id, [0, 1].map(|index| fact.at(index).unwrap_or(0))));
            }
        }
    }

    fn add_settings(&mut self, source: &'a Source) {
        let name = |field| source.get(field).map(|fact| &*fact.name);
        match source.kind {
            "config" => {
                let config = self.config.get_or_insert_default();
                config.client = name("client").or(config.client);
                config.format = name("format").or(config.format);
                config.assignor = name("assignor").or(config.assignor);
            }
            "streams" | "ksql" => {
                let sides = source.all("count").into_iter().map(|fact| &*fact.name).collect();
                self.join_error = Some(JoinError { sides, is_ksql: source.kind == "ksql" });
            }
            "internal-topic" => {
                let value = |field| source.get(field)?.at(0);
                let counts = value("expected").zip(value("count"));
                self.internal_topic =
                    counts.map(|(expected, actual)| InternalTopic { name: source.name("count"), expected, actual });
            }
            _ => {}
        }
    }
}

/// Whether rows were dropped while the sources were parsed.
fn is_cut(sources: &[&Source]) -> bool {
    sources.iter().any(|source| source.has_note("limit") || source.has_note("skipped"))
}
