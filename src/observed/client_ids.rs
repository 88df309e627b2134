//! The client ids of pasted consumers, which are kept beside the link.
//!
//! They are text with one line for each description of a group: its fingerprint and then the id of each consumer, separated by tabs.

use alloc::string::{String, ToString};

use super::{Field, Source};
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

/// The ids of the latest description with this fingerprint, by consumer. An unknown id is empty.
#[cfg(feature = "say")]
pub(crate) fn read(text: &str, fingerprint: &str) -> Option<alloc::vec::Vec<String>> {
    let ids = text.lines().rev().find_map(|line| line.strip_prefix(fingerprint)?.strip_prefix('\t'))?;
    Some(ids.split('\t').map(String::from).collect())
}
