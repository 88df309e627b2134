//! The partitioner catalog: every client and partitioner that this crate knows.
//!
//! Each partitioner is a [`Row`]. A product or binding that is built on a catalogued client is an [`Alias`] of that client's rows.
//! [`resolve`] looks up either by id.
//!
//! Source: each client's own code. `tests/vectors/clients/README.md` says which versions were run and how.
//!
//! To add a client, add a row to the file for its language or kind, and its vectors to `tests/vectors/clients`; a test reports what is
//! missing. A row can inherit the fields that it shares with another.

use super::{Handling, Partitioner, Placement, Rule, Takes};

pub mod alias;
mod aliases;
pub mod choice;
mod erlang;
mod go;
mod javascript;
mod jvm;
mod librdkafka;
mod not_kafka;
#[cfg(feature = "report")]
mod prerequisite;
mod programs;
mod python;
pub mod row;
mod ruby;
mod rust;

pub use alias::{ALIASES, Alias, Offer, stock_format, writes};
#[cfg(feature = "report")]
pub(crate) use aliases::ALTERNATIVES;
pub use choice::{offered_as, offers, resolve};
pub use jvm::JAVA;
#[cfg(feature = "report")]
pub(crate) use prerequisite::prerequisite;
pub use row::{Flaw, Group, Row};

/// The parts of the catalog, in the order to show them.
const PARTS: &[&[Row]] = &[
    jvm::ROWS,
    librdkafka::ROWS,
    javascript::ROWS,
    go::ROWS,
    python::ROWS,
    ruby::ROWS,
    rust::ROWS,
    erlang::ROWS,
    programs::ROWS,
    &[CUSTOM],
    not_kafka::ROWS,
];

/// Every catalog entry, in display order: Kafka clients first, and each client's newest version first.
///
/// ```
/// use copartition::partitioner::catalog::ROWS;
///
/// assert_eq!(ROWS.first().map(|row| row.id), Some("java"));
/// ```
pub const ROWS: &[Row] = &rows();

/// The [`Partitioner`] of every entry in [`ROWS`], in the same order.
///
/// It is a separate list so that a program that only computes partitions does not link the catalog's descriptive strings.
///
/// ```
/// use copartition::partitioner::{ALL, JAVA};
///
/// assert_eq!(ALL.first(), Some(&JAVA));
/// ```
pub const ALL: &[Partitioner] = &partitioners();

/// The date, as `YYYY-MM-DD`, on which `cargo xtask newest` last compared the newest client releases with the catalog.
///
/// ```
/// assert!(copartition::partitioner::catalog::COMPARED.starts_with("20"));
/// ```
pub const COMPARED: &str = "2026-12-20";

/// Display names, as `(package name, official name)`, for clients whose [`Row::client`] is a package name.
///
/// ```
/// use copartition::partitioner::catalog::NAMES;
///
/// assert!(NAMES.contains(&("kafkajs", "KafkaJS")));
/// ```
pub const NAMES: &[(&str, &str)] = &[
    ("azure-event-hubs", "Azure Event Hubs"),
    ("azure-eventhub", "Azure Event Hubs for Python"),
    ("azure-messaging-eventhubs", "Azure Event Hubs for Java"),
    ("flink", "Flink"),
    ("kaffe", "Kaffe"),
    ("kafkajs", "KafkaJS"),
    ("kinesis", "Kinesis"),
    ("pulsar", "Pulsar"),
    ("pulsar-client-cpp", "Pulsar for C++"),
    ("sarama", "Sarama"),
    ("spring-cloud-stream", "Spring Cloud Stream"),
];

/// The Kafka partitioners: [`ALL`] without the other systems, which are at its end.
///
/// ```
/// use copartition::partitioner::catalog::KAFKA;
///
/// assert!(KAFKA.iter().any(|row| row.id == "custom") && !KAFKA.iter().any(|row| row.id == "kinesis"));
/// ```
pub const KAFKA: &[Partitioner] = ALL.split_at(COUNT - not_kafka::ROWS.len()).0;

/// Whether a client, by the name under which it was chosen, is one of Kafka's.
#[cfg(feature = "report")]
pub(crate) fn is_kafka(client: &str) -> bool {
    resolve(client).is_none_or(|chosen| KAFKA.iter().any(|row| row.id == chosen.id))
}

/// The partitioner with this row id, or `None` if there is none. Ids are case-sensitive. To accept alias ids too, use [`resolve`].
///
/// ```
/// use copartition::partitioner::{JAVA, catalog::find};
///
/// assert_eq!(find("java"), Some(&JAVA));
/// assert_eq!(find("Java"), None);
/// ```
pub fn find(id: &str) -> Option<&'static Partitioner> {
    ALL.iter().find(|row| row.id == id)
}

/// The catalog entry with this id, or `None` if there is none.
///
/// ```
/// use copartition::partitioner::catalog::row;
///
/// assert_eq!(row("kafkajs-1").map(|row| row.versions), Some("< 2.0.0"));
/// ```
pub fn row(id: &str) -> Option<&'static Row> {
    ROWS.iter().find(|row| row.id == id)
}

/// What rows have in common: the whole key is hashed, a null key goes anywhere.
const PLAIN: Row = Row {
    id: "",
    client: "",
    name: "",
    group: Group::Kafka,
    versions: "?",
    default_in: None,
    config: None,
    rule: Rule::NotComputed,
    takes: Takes::Bytes,
    null_key: RANDOM,
    empty_key: Handling::Hashed,
    flaw: None,
};

const RANDOM: Handling = Handling::Placed(Placement::Random);
const STICKY: Handling = Handling::Placed(Placement::Sticky);
const ROUND_ROBIN: Handling = Handling::Placed(Placement::RoundRobin);
const REFUSED: Handling = Handling::Placed(Placement::Refused);

/// A partitioner that people wrote themselves, for whatever client.
const CUSTOM: Row = Row {
    id: "custom",
    null_key: Handling::Placed(Placement::NotComputed),
    empty_key: Handling::Placed(Placement::NotComputed),
    ..PLAIN
};

const COUNT: usize = {
    let (mut rows, mut part) = (0, 0);
    while part < PARTS.len() {
        rows += PARTS[part].len();
        part += 1;
    }
    rows
};

const fn rows() -> [Row; COUNT] {
    let mut all = [CUSTOM; COUNT];
    let (mut next, mut part) = (0, 0);
    while part < PARTS.len() {
        let mut row = 0;
        while row < PARTS[part].len() {
            all[next] = PARTS[part][row];
            next += 1;
            row += 1;
        }
        part += 1;
    }
    all
}

const fn partitioners() -> [Partitioner; COUNT] {
    let mut all = [CUSTOM.partitioner(); COUNT];
    let mut next = 0;
    while next < COUNT {
        all[next] = ROWS[next].partitioner();
        next += 1;
    }
    all
}
