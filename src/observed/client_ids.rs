//! The client ids of pasted consumers, which are kept beside the link.
//!
//! They are text with one line for each description of a group: its fingerprint and then the id of each consumer, separated by tabs.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{Field, Source, model::ObservedTopic};
use crate::hash::crc32;

/// Identifies a description of a group by its assignment and offsets.
pub(super) fn fingerprint(source: &Source) -> String {
    const FIELDS: [Field; 5] =
        [Field::Group, Field::Owners, Field::PartitionsPerConsumer, Field::EndOffsets, Field::Lag];
    let facts = source.facts.iter().filter(|fact| FIELDS.contains(&fact.field)).cloned().collect();
    crc32(Source::write(&[Source { facts, ..Source::default() }]).as_bytes()).to_string()
}

#[cfg(feature = "data")]
pub(crate) fn write(sources: &[Source], out: &mut String) {
    for source in sources.iter().filter(|source| !source.client_ids.is_empty()) {
        out.extend([&fingerprint(source), "\t", &source.client_ids.join("\t"), "\n"]);
    }
}

/// By consumer, the partition that names it if its client id is unknown or withheld.
pub(super) fn first_partitions(topics: &[ObservedTopic]) -> Vec<Option<String>> {
    let mut names = Vec::new();
    for topic in topics {
        for (partition, owner) in topic.consumers.iter().enumerate() {
            let Some(consumer) = owner.and_then(|owner| (owner as usize).checked_sub(1)) else { continue };
            names.resize(names.len().max(consumer + 1), None);
            names[consumer].get_or_insert_with(|| topic.partition_name(partition));
        }
    }
    names
}

/// What a real consumer is called. A bare number would be mistaken for the end of a client id.
#[cfg(feature = "say")]
pub(crate) enum ConsumerName<'a> {
    ClientId(&'a str),
    ReaderOf(&'a str),
    /// It has no known partition. The position starts at 1.
    Position(usize),
}

#[cfg(feature = "say")]
impl super::Diagnosis {
    /// By consumer, its id in the latest description of this group in `text`, or else the one that `inspect` read; may be empty.
    pub(crate) fn client_ids_in(&self, text: &str) -> Vec<String> {
        let pasted =
            text.lines().rev().find_map(|line| line.strip_prefix(self.fingerprint.as_deref()?)?.strip_prefix('\t'));
        pasted.map_or_else(|| self.client_ids.clone(), |ids| ids.split('\t').map(String::from).collect())
    }

    pub(crate) fn consumer_name<'a>(&'a self, consumer: usize, client_ids: &'a [String]) -> ConsumerName<'a> {
        let is_distinct = |id: &&String| !id.is_empty() && client_ids.iter().filter(|other| other == id).count() == 1;
        match (client_ids.get(consumer).filter(is_distinct), self.first_partitions.get(consumer)) {
            (Some(id), _) => ConsumerName::ClientId(id),
            (None, Some(Some(partition))) => ConsumerName::ReaderOf(partition),
            (None, _) => ConsumerName::Position(consumer + 1),
        }
    }
}
