//! Client configuration: a `ProducerConfig values:` log, properties, environment variables, YAML, JSON or code.
//! Only ids of our own catalogs leave this module, never a value of the input.
//!
//! 1. The library is identified by names that only it uses, such as `SerializingProducer` or `spring.kafka`. If there are none,
//!    no client is assumed and `--expect` exits with 2.
//! 2. A partitioner setting is compared with those in the client reference. An unknown value selects the `custom` client, whose
//!    partitions are not computed.
//! 3. Any other mention of a partition, partitioner or balancer outside a comment line means *cannot tell*, unless it is known to
//!    be harmless, like `max.partition.fetch.bytes`. So does text beyond a limit. The client then counts as assumed, and
//!    `--expect` exits with 2.
//! 4. Otherwise the library's default applies, unless the code merges in settings from elsewhere.

// Manual: [client configuration](#client-configuration) | partitioner and key serializer of the selected topic, and the assignor

use alloc::{string::String, vec::Vec};

use super::{
    pattern::Pattern,
    text::{is_one_of, mentions},
    tool,
};
use crate::observed::{ConsumerLibrary, Field, Note, Source, SourceKind};

mod library;
mod partitioner;
mod properties;
mod settings;
mod unread;

use library::Library;
use settings::Settings;
pub use settings::within_limit;

static ABOUT_PRODUCER: Pattern = Pattern::new(r"(?i)produce|partitioner");

/// Any of these marks a text as Kafka client configuration.
const KAFKA_SETTINGS: [&str; 14] = [
    "bootstrap.servers",
    "metadata.broker.list",
    "key.serializer",
    "key.deserializer",
    "partitioner.class",
    "partitioner.ignore.keys",
    "partition.assignment.strategy",
    "partition.key.expression",
    "group.remote.assignor",
    "group.protocol",
    "sasl.jaas.config",
    "sasl.password",
    "security.protocol",
    "connector.class",
];

/// The assignor with a protocol name or a Java class name.
pub fn assignor_id(name: &str) -> Option<&'static str> {
    // Another package's class may have the name of one of Kafka's.
    if name.ends_with("Assignor") && name.contains('.') && !name.starts_with("org.apache.kafka.") {
        return None;
    }
    // The second spelling is KafkaJS's.
    let name = name.rsplit('.').next()?.trim_end_matches("Assignor").trim_end_matches("Assigner");
    let ids = ["range", "roundrobin", "sticky", "cooperative-sticky", "uniform"];
    ids.into_iter().find(|id| id.eq_ignore_ascii_case(name) || id.replace('-', "").eq_ignore_ascii_case(name))
}

pub fn read(lines: &[&str]) -> Option<Source> {
    let mut settings = Settings::read(lines)?;
    let is_kafka = KAFKA_SETTINGS.iter().any(|name| settings.has(name))
        || mentions(lines, "ProducerConfig values:|ConsumerConfig values:|StreamsConfig values:");
    let mut source = Source::new(SourceKind::Config);
    // A sink connector's own `partitioner.class` lays out files.
    if settings.is_sink() {
        let has_own_partitioner = settings.remove_unless_prefixed("partitioner.class", "producer");
        source.add_note_with(Note::SinkConnector, if has_own_partitioner { &[Some(1)] } else { &[] });
    }
    let library = Library::identify(&settings);
    let product = tool::configured(&settings.text).next().or(library.map(|library| library.client));
    let reading = partitioner::read(&settings, product, is_kafka);
    let chosen = reading.clients;
    let is_producer = library.is_some_and(|library| library.configures_producer(&settings, is_kafka));
    if !is_kafka && !is_producer && chosen.is_empty() {
        return None;
    }
    let is_consumer =
        ["key.deserializer", "group.id", "partition.assignment.strategy"].iter().any(|name| settings.has(name));
    let only_consumes = settings.is_sink() || (is_consumer && !ABOUT_PRODUCER.is_match(&settings.text));
    let may_produce = is_producer || !chosen.is_empty() || !only_consumes;
    match (chosen.last(), product) {
        _ if settings.is_cut => source.add_note(Note::ConfigLimit),
        _ if reading.has_unread && may_produce => source.add_note(Note::UnreadPartitioning),
        (Some(client), _) => {
            source.push(Field::Client, client, &[]);
            if client == partitioner::CUSTOM {
                source.add_note(Note::CustomPartitioner);
            }
        }
        (None, Some(product)) if is_producer => {
            source.push(Field::Client, product, &[]);
            if reading.is_dropped {
                source.add_note(Note::DroppedPartitioner);
            } else if !reading.is_stated {
                source.add_note(Note::DefaultPartitioner);
            }
        }
        (None, None) if !settings.has("key.deserializer") && !settings.has("group.id") && source.facts.is_empty() => {
            source.add_note(Note::UnknownLibrary);
        }
        _ => {}
    }
    let is_unknown = Note::UNREAD.into_iter().chain([Note::CustomPartitioner]).any(|note| source.has_note(note));
    if let Some(product) = product.filter(|_| is_unknown) {
        source.push(Field::ProducerLibrary, product, &[]);
    }
    key_format(&settings, &mut source);
    let consumer = library.and_then(Library::consumer).filter(|_| is_consumer);
    let consumer = settings.is_sink().then_some(ConsumerLibrary::Connect).or(consumer);
    assignor(&settings, consumer, &mut source);
    if let Some(consumer) = consumer {
        source.push(Field::ConsumerLibrary, consumer.id(), &[]);
    }
    let varies = |name| differ(settings.all(name).filter_map(|setting| setting.first()).map(String::from).collect());
    if differ(chosen) || varies("key.serializer") || varies("partition.assignment.strategy") {
        source.add_note(Note::SeveralClients);
    }
    Some(source)
}

fn differ(values: Vec<String>) -> bool {
    values
        .into_iter()
        .try_fold(None, |last, value| last.is_none_or(|last| last == value).then_some(Some(value)))
        .is_none()
}

fn key_format(settings: &Settings, source: &mut Source) {
    if settings.has("key.converter") && !settings.is_sink() {
        return source.add_note(Note::KeyConverter);
    }
    let Some(class) = settings.last("key.serializer") else { return };
    let name = class.strip_prefix("org.apache.kafka.common.serialization.").unwrap_or(class);
    match name.strip_suffix("Serializer") {
        Some("String") => match string_format(settings) {
            Some(format) => source.push(Field::KeyFormat, format, &[]),
            None => source.add_note(Note::CustomSerializer),
        },
        Some(name) if is_one_of(name, &["short", "integer", "long", "float", "double", "boolean", "uuid"]) => {
            source.push(Field::KeyFormat, &name.to_ascii_lowercase(), &[]);
        }
        _ if class.contains("io.confluent.") || class.starts_with("KafkaAvro") => {
            source.add_note(Note::SchemaSerializer);
        }
        _ => source.add_note(Note::CustomSerializer),
    }
}

/// The key format of `StringSerializer`; `None` for a character encoding that no format has.
fn string_format(settings: &Settings) -> Option<&'static str> {
    let for_both = || {
        settings
            .all("serializer.encoding")
            .filter(|one| !one.is("value.serializer.encoding") && !one.is("deserializer.encoding"))
            .last()?
            .first()
    };
    let Some(encoding) = settings.last("key.serializer.encoding").or_else(for_both) else { return Some("text") };
    match &*encoding.to_ascii_lowercase().replace(['-', '_'], "") {
        "utf8" => Some("text"),
        "utf16" => Some("utf-16"),
        "utf16be" => Some("utf-16be"),
        "utf16le" => Some("utf-16le"),
        _ => None,
    }
}

fn assignor(settings: &Settings, library: Option<ConsumerLibrary>, source: &mut Source) {
    let is_server_side =
        settings.last("group.protocol").is_some_and(|name| is_one_of(name, &["consumer", "GroupProtocol.Consumer"]));
    let id = match (
        is_server_side,
        settings.last("group.remote.assignor"),
        settings.last("partition.assignment.strategy"),
    ) {
        (true, Some("range"), _) => Some("range-server"),
        (true, name, _) => assignor_id(name.unwrap_or("uniform")),
        (false, _, Some("cooperative-sticky")) => Some("librdkafka-cooperative-sticky"),
        (false, _, Some(name)) => assignor_id(name),
        (false, _, None) => return,
    };
    match id {
        Some("cooperative-sticky") if library == Some(ConsumerLibrary::Librdkafka) => {
            source.push(Field::Assignor, "librdkafka-cooperative-sticky", &[]);
        }
        Some(id) => source.push(Field::Assignor, id, &[]),
        None => source.add_note(Note::CustomAssignor),
    }
}
