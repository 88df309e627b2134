//! The selected group as a whole.

use alloc::{string::String, vec::Vec};

use super::ObservedTopic;
use crate::{
    choice::choice,
    observed::{
        Field, Note, Source, SourceKind, client_ids,
        source::{Fact, MAX_COUNT},
        stats::Stats,
    },
};

choice! {
    /// The protocol of a group. It decides which tools and settings apply to it.
    pub(crate) enum GroupType {
        /// The classic protocol, or not known.
        Classic = "classic",
        /// `group.protocol=consumer` (KIP-848).
        Consumer = "consumer",
        /// A share group (KIP-932).
        Share = "share",
        /// Kafka Streams on the classic protocol.
        StreamsClassic = "streams-classic",
        /// `group.protocol=streams` (KIP-1071).
        Streams = "streams",
    }
}

choice! {
    /// The library of a group's consumers, which decides how a setting is written.
    pub(crate) enum ConsumerLibrary {
        Java = "java",
        Librdkafka = "librdkafka",
        /// A sink connector of Kafka Connect.
        Connect = "connect",
    }
}

impl GroupType {
    pub const fn is_streams(self) -> bool {
        matches!(self, Self::StreamsClassic | Self::Streams)
    }

    /// The type that a fact implies. Only the broker has the assignors `uniform` and `range-server`.
    fn implied(field: Field, name: &str) -> Option<Self> {
        match field {
            Field::GroupType => Self::from_id(name),
            Field::Assignor if name.starts_with("uniform") || name == "range-server" => Some(Self::Consumer),
            _ => None,
        }
    }
}

#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Group<'a> {
    pub kind: GroupType,
    /// `None` unless the input shows it.
    pub library: Option<ConsumerLibrary>,
    /// The number of consumers, and of listed consumers without a partition.
    pub members: Option<u32>,
    pub idle: Option<u32>,
    /// The number of partitions of each consumer.
    pub held: Vec<Option<u64>>,
    /// Whether the output would have listed idle consumers.
    pub lists_idle: bool,
    /// Whether every partition's consumer is known.
    pub is_complete: bool,
    pub is_rebalancing: bool,
    pub assignor: Option<&'a str>,
    /// Whether a list of the members shows that they have no partitions but those with a known consumer.
    pub holds_no_others: bool,
    /// By consumer, the client id that `inspect` read; empty where it is unknown.
    pub client_ids: Vec<String>,
    /// Identifies the description that the consumers' numbers come from.
    pub fingerprint: Option<String>,
}

impl<'a> Group<'a> {
    /// `is_whole` is whether all rows of the sources were read.
    pub(super) fn merge(sources: &[&'a Source], topics: &mut [ObservedTopic], is_whole: bool) -> Option<Self> {
        let latest = sources.iter().rfind(|source| source.kind == SourceKind::Group)?;
        let (mut group, mut stated) =
            (Self { is_rebalancing: latest.has_note(Note::Rebalancing), ..Self::default() }, None);
        for fact in sources.iter().flat_map(|source| &source.facts) {
            match fact.field {
                Field::Members => stated = fact.at(0).map(|count| count.min(MAX_COUNT as u64) as usize),
                Field::PartitionsPerConsumer => (stated, group.held) = (Some(fact.values.len()), fact.values.clone()),
                // Older links have librdkafka as a type. A connector also logs the configuration of a Java consumer.
                Field::ConsumerLibrary | Field::GroupType if group.library != Some(ConsumerLibrary::Connect) => {
                    group.library = ConsumerLibrary::from_id(&fact.name).or(group.library);
                }
                Field::Assignor => group.assignor = Some(&fact.name),
                _ => {}
            }
            // Some views of share and Streams groups look like those of the consumer protocol.
            let is_settled = matches!(group.kind, GroupType::Share | GroupType::Streams);
            group.kind = GroupType::implied(fact.field, &fact.name).filter(|_| !is_settled).unwrap_or(group.kind);
        }
        if group.kind == GroupType::Share {
            // A partition has several consumers.
            for topic in topics.iter_mut() {
                topic.consumers.clear();
            }
        }
        group.count_partitions(topics, stated, is_whole);
        let ids = latest.all(Field::ClientId);
        let id = |number| ids.iter().find(|fact| fact.at(0) == Some(number)).map(|fact| fact.name.clone());
        group.client_ids = (1..=group.held.len() as u64).map(|number| id(number).unwrap_or_default()).collect();
        group.fingerprint =
            sources.iter().copied().rfind(|source| numbers_consumers(source, topics)).map(client_ids::fingerprint);
        Some(group)
    }

    fn count_partitions(&mut self, topics: &[ObservedTopic], stated: Option<usize>, is_whole: bool) {
        let owners = || topics.iter().flat_map(|topic| &topic.consumers);
        let mut held = Vec::new();
        for owner in owners().flatten().map(|owner| *owner as usize).filter(|owner| *owner > 0) {
            held.resize(held.len().max(owner), Some(0));
            held[owner - 1] = held[owner - 1].map(|count| count + 1);
        }
        let has_owners = owners().any(Option::is_some);
        self.is_complete = is_whole
            && has_owners
            && owners().all(Option::is_some)
            && Stats::of(&held).total >= Stats::of(&self.held).total;
        self.holds_no_others =
            is_whole && has_owners && !self.held.is_empty() && Stats::of(&held).total == Stats::of(&self.held).total;
        self.lists_idle = stated.is_some_and(|stated| stated >= held.len());
        if self.is_complete || self.held.is_empty() {
            held.resize(held.len().max(stated.unwrap_or(0)), self.is_complete.then_some(0));
            self.held = held;
        }
        if stated.is_some() || (has_owners && !self.is_rebalancing) {
            let idle = self.held.iter().filter(|held| **held == Some(0)).count() as u32;
            self.members = Some(self.held.len() as u32);
            self.idle = (!self.held.contains(&None)).then_some(idle);
        }
    }

    /// Whether it has consumers with a settled assignment.
    pub fn is_stable(&self) -> bool {
        !self.is_rebalancing && self.members != Some(0)
    }
}

/// Whether a source has the current assignment of every topic. An earlier one may give the same numbers to other consumers.
fn numbers_consumers(source: &Source, topics: &[ObservedTopic]) -> bool {
    let is_current = |fact: &Fact| {
        let topic = topics.binary_search_by_key(&&fact.name, |topic| &topic.name).map(|index| &topics[index]);
        topic.is_ok_and(|topic| {
            if fact.field == Field::Lag { &topic.lag } else { &topic.consumers }.starts_with(&fact.values)
        })
    };
    let owners = source.all(Field::Owners);
    (!owners.is_empty() || source.get(Field::PartitionsPerConsumer).is_some())
        && owners.len() == topics.iter().filter(|topic| !topic.consumers.is_empty()).count()
        && owners.into_iter().chain(source.all(Field::Lag)).all(is_current)
}
