//! Finds the Kafka clients and tools that a text names. Only ids of the catalog leave this module.

use alloc::{boxed::Box, collections::BTreeSet, string::String, vec::Vec};
use once_cell::race::OnceBox;

use super::{HEAD_BYTES, clean, pattern::Pattern, tool};
use crate::partitioner::catalog::{
    ALIASES, Group, ROWS, Row,
    facts::{CLIENTS, Quirk},
};

const MAX_CLIENTS: usize = 4;

static ABOUT_KAFKA: Pattern = Pattern::new(r"(?i)kafka|partition|topic");
static AS_OBJECT: Pattern = Pattern::new(
    r"\b(?i:apache|elastic|uses?|using|runs?|running|via|through|with|pakai|memakai) ([A-Z]\w+)(?:[.,]?(?:\s|$))",
);
static AS_SUBJECT: Pattern = Pattern::new(
    r"\b([A-Z]\w+)(?:'s)? (?:only |always |is )?(?i:writ(?:es|ing)|send(?:s|ing)|puts|produc(?:e[sr]|ing)|publish(?:es|ing)|kafka|sink|daemon|job|structured|streaming|v?\d+\.\d+|menulis|mengirim)\b",
);

/// The id of each client that has a spelling, and its pattern.
fn spellings() -> &'static [(&'static str, Pattern)] {
    static ALL: OnceBox<Vec<(&str, Pattern)>> = OnceBox::new();
    ALL.get_or_init(|| Box::new(CLIENTS.iter().filter_map(|row| Some((row.id, Pattern::new(row.spelling?)))).collect()))
}

/// The [ids](crate::partitioner::catalog) of up to four Kafka clients and tools that the first [`HEAD_BYTES`] of a text name, each with its
/// default partitioner. A library whose default changed has one id per default.
///
/// A mention does not show that the client wrote any record, so use it for hints about [unrecognised](super::Unrecognised) text only.
///
/// ```
/// use copartition::input::mentioned_clients;
///
/// assert_eq!(mentioned_clients(b"We moved checkout to Sarama."), ["sarama-hash"]);
/// assert!(mentioned_clients(b"Each partition has a vector clock.").is_empty());
/// ```
pub fn mentioned_clients(bytes: &[u8]) -> Vec<&'static str> {
    let text = clean::decode(bytes.get(..HEAD_BYTES).unwrap_or(bytes));
    // Stack frames name every framework that a call passed through.
    let is_frame = |line: &str| line.trim_start().starts_with("at ") && line.contains('(');
    let text = text.lines().filter(|line| !is_frame(line)).collect::<Vec<_>>().join("\n");
    let names = names_in(&text);
    let rows = ROWS.iter().filter(|row| names.contains(&row.client.to_ascii_lowercase()) && represents_library(row));
    let aliases = ALIASES.iter().filter(|alias| names.contains(alias.id));
    let spelled = spellings().iter().filter(|(_, spelling)| spelling.is_match(&text)).map(|(id, _)| *id);
    let ids = tool::configured(&text).chain(rows.map(|row| row.id)).chain(aliases.map(|alias| alias.id)).chain(spelled);
    let mut seen = BTreeSet::new();
    ids.filter(|id| seen.insert(*id)).take(MAX_CLIENTS).collect()
}

/// The words that may be a client's name. Hyphens join words, so `confluent-kafka-go` does not name kafka-go.
fn names_in(text: &str) -> BTreeSet<String> {
    let words = text.split(|c: char| !c.is_alphanumeric() && c != '-' && c != '_').filter(|word| !word.is_empty());
    let mut names: BTreeSet<_> = words.map(str::to_ascii_lowercase).collect();
    let is = |name: &str, quirk| CLIENTS.iter().any(|row| row.id == name && row.quirks.contains(&quirk));
    names.retain(|name| !is(name, Quirk::OrdinaryWord) && !is(name, Quirk::NeverAlone));
    if ABOUT_KAFKA.is_match(text) {
        let products = AS_OBJECT.all(text).chain(AS_SUBJECT.all(text)).map(|([name], _)| name.to_ascii_lowercase());
        names.extend(products.filter(|name| is(name, Quirk::OrdinaryWord)));
    }
    names
}

/// Whether a row is a default of a Kafka library, or the first row of one without a default.
fn represents_library(row: &Row) -> bool {
    let family = || ROWS.iter().filter(|other| other.client == row.client);
    let has_default = family().any(|other| other.default_in.is_some());
    row.group == Group::Kafka && if has_default { row.default_in.is_some() } else { family().next() == Some(row) }
}
