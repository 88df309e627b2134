//! The pasted sources, merged into typed observations. An unknown value is `None`.

use alloc::{string::String, vec::Vec};

use super::{Field, Note, Observed, Source, SourceKind, stats::Stats};
use crate::redis::cluster::Cluster;

mod group;
pub mod redis;
mod topic;

pub use group::Group;
pub(crate) use group::{ConsumerLibrary, GroupType};
use redis::Redis;
pub use topic::{Metric, ObservedTopic};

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
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Caveat {
    /// The output has these consumer groups, and only one is diagnosed.
    SeveralGroups(Vec<String>),
    /// A parser's note, with the numbers `n` and `m` of its message.
    Note { note: Note, n: u64, m: u64 },
    /// Some offsets of this topic rose and others fell.
    NotComparable { topic: String },
    /// The earliest offsets of this topic are newer than its other offsets.
    LaterStarts { topic: String },
    /// This topic [is silent](Observations::is_silent).
    SilentTopic { topic: String },
    /// These partitions of a topic have an unknown value.
    MissingValues { topic: String, partitions: Vec<usize> },
}

impl Caveat {
    pub fn is_note(&self, wanted: Note) -> bool {
        matches!(self, Self::Note { note, .. } if *note == wanted)
    }
}

impl<'a> Observations<'a> {
    /// Later values replace earlier ones, and two snapshots of end offsets give the traffic between them.
    pub fn merge(observed: &'a Observed, layout: Option<&Cluster>) -> Self {
        let mut out = Self { redis: Redis::merge(&observed.sources, layout), ..Self::default() };
        out.select_group(observed);
        if out.groups.len() > 1 {
            out.caveats.push(Caveat::SeveralGroups(out.groups.clone()));
        }
        let is_selected = |source: &&Source| ["", &out.group_name].contains(&source.name(Field::Group));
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
        let is_extracted = out.has_note(Note::Extracted);
        for topic in &mut out.topics {
            if topic.has_later_starts() {
                topic.starts.clear();
                out.caveats.push(Caveat::LaterStarts { topic: topic.name.clone() });
            }
            topic.finish(is_extracted);
        }
        out.group = Group::merge(&sources, &mut out.topics, !has_dropped_rows(&sources));
        // A lag that is unknown for lack of a commit has its own caveat.
        let is_explained =
            |topic: &ObservedTopic| out.has_note(Note::NoCommittedOffset) && !topic.load().contains(&None);
        let gaps = out
            .topics
            .iter()
            .filter(|topic| !is_explained(topic))
            .map(|topic| (topic, topic.gaps()))
            .find(|(_, gaps)| !gaps.is_empty());
        out.caveats
            .extend(gaps.map(|(topic, partitions)| Caveat::MissingValues { topic: topic.name.clone(), partitions }));
        let silent = out.topics.iter().filter(|topic| out.is_silent(topic));
        let silent: Vec<_> = silent.map(|topic| Caveat::SilentTopic { topic: topic.name.clone() }).collect();
        out.caveats.extend(silent);
        let stated = Some(u64::from(observed.interval)).filter(|seconds| *seconds > 0);
        out.interval = stated.or_else(|| out.topics.iter().find_map(ObservedTopic::interval));
        out
    }

    pub fn topic(&self, name: &str) -> Option<&ObservedTopic> {
        self.topics.iter().find(|topic| topic.name == name)
    }

    /// Whether a topic has neither commits nor traffic, although the group has commits elsewhere. A consumer that starts at the end of
    /// the log has nothing to commit there.
    pub fn is_silent(&self, topic: &ObservedTopic) -> bool {
        let has_commits = |topic: &ObservedTopic| Stats::of(&topic.lag).count > 0;
        !topic.uncommitted.is_empty()
            && (0..topic.lag.len()).all(|partition| topic.traffic(partition) == Some(0))
            && !has_commits(topic)
            && self.topics.iter().any(has_commits)
    }

    pub fn has_note(&self, note: Note) -> bool {
        self.caveats.iter().any(|caveat| caveat.is_note(note))
    }

    /// Whether configuration that was not read could decide the partition.
    pub fn has_unread_config(&self) -> bool {
        Note::UNREAD.into_iter().any(|note| self.has_note(note))
    }

    /// The group's lag on all topics.
    pub fn total_lag(&self) -> Option<u64> {
        let lags = self.topics.iter().map(|topic| Stats::of(&topic.lag)).filter(|lag| lag.count > 0);
        lags.map(|lag| lag.total).reduce(u64::saturating_add)
    }

    /// Without a selection, the group with the most lag is diagnosed.
    fn select_group(&mut self, observed: &Observed) {
        let mut most = None;
        for source in observed.sources.iter().filter(|source| !source.name(Field::Group).is_empty()) {
            let name = String::from(source.name(Field::Group));
            let lag = source.all(Field::Lag).iter().map(|fact| Stats::of(&fact.values).total).max().unwrap_or(0);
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
        let facts: Vec<_> = source.facts.iter().filter(|fact| fact.field.is_about_topic()).collect();
        let time = source.get(Field::Time).and_then(|fact| fact.at(0));
        for facts in facts.chunk_by(|one, other| one.name == other.name) {
            let name = &facts[0].name;
            let index = self.topics.partition_point(|topic| topic.name < *name);
            if self.topics.get(index).is_none_or(|topic| topic.name != *name) {
                self.topics.insert(index, ObservedTopic { name: name.clone(), ..ObservedTopic::default() });
            }
            let is_comparable = self.topics[index].add(facts, time);
            if !is_comparable && !self.caveats.iter().any(|caveat| matches!(caveat, Caveat::NotComparable { .. })) {
                self.caveats.push(Caveat::NotComparable { topic: name.clone() });
            }
        }
    }

    fn add_notes(&mut self, source: &Source) {
        // This note describes only the latest lag.
        if source.get(Field::Lag).is_some() {
            self.caveats.retain(|caveat| !caveat.is_note(Note::PositionLag));
        }
        for fact in &source.facts {
            if let Some(note) = fact.note().filter(|note| note.is_caveat()) {
                let [n, m] = [0, 1].map(|index| fact.at(index).unwrap_or(0));
                self.caveats.retain(|caveat| !caveat.is_note(note));
                self.caveats.push(Caveat::Note { note, n, m });
            }
        }
    }

    fn add_settings(&mut self, source: &'a Source) {
        let name = |field| source.get(field).map(|fact| &*fact.name);
        match source.kind {
            SourceKind::Config => {
                // Only a stated partitioner settles what an earlier text left open.
                if name(Field::Client).is_some() && !source.has_note(Note::DefaultPartitioner) {
                    let is_settled = |caveat: &Caveat| {
                        Note::UNREAD.into_iter().any(|note| caveat.is_note(note) && !source.has_note(note))
                    };
                    self.caveats.retain(|caveat| !is_settled(caveat));
                }
                let is_unread = self.has_unread_config();
                self.caveats.retain(|caveat| !(is_unread && caveat.is_note(Note::DefaultPartitioner)));
                let config = self.config.get_or_insert_default();
                config.client = name(Field::Client).or(config.client).filter(|_| !is_unread);
                config.format = name(Field::KeyFormat).or(config.format);
                config.assignor = name(Field::Assignor).or(config.assignor);
            }
            SourceKind::StreamsError | SourceKind::KsqlError => {
                let sides = source.all(Field::PartitionCount).into_iter().map(|fact| &*fact.name).collect();
                self.join_error = Some(JoinError { sides, is_ksql: source.kind == SourceKind::KsqlError });
            }
            SourceKind::InternalTopicError => {
                let value = |field| source.get(field)?.at(0);
                let counts = value(Field::ExpectedCount).zip(value(Field::PartitionCount));
                self.internal_topic = counts.map(|(expected, actual)| InternalTopic {
                    name: source.name(Field::PartitionCount),
                    expected,
                    actual,
                });
            }
            _ => {}
        }
    }
}

/// Whether rows were dropped while the sources were parsed.
fn has_dropped_rows(sources: &[&Source]) -> bool {
    sources.iter().any(|source| source.has_note(Note::SizeLimit) || source.has_note(Note::SkippedLines))
}
