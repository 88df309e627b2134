//! What the product knows about each client, apart from how it routes keys.
//!
//! A client needs a row only if it has a language or another fact. Without a language, menus list it among the tools.

use alloc::vec::Vec;

use super::{Partitioner, client_id, resolve, row};
use crate::order::OrderBy;
#[allow(clippy::enum_glob_use, reason = "the table has every quirk")]
use Quirk::*;
use Syntax::{Dotnet, Map, Php, Properties, Rust};

/// A section of the client menu.
pub(crate) struct Language {
    pub title: &'static str,
    /// What a user may type for it, in lower case.
    pub names: &'static [&'static str],
}

/// A row of [`CLIENTS`].
#[derive(Clone, Copy)]
pub(crate) struct Facts {
    /// A package name, or the start of client ids: `sarama` covers `sarama-hash`. The longest match applies.
    pub id: &'static str,
    pub language: Option<&'static Language>,
    /// The display name, if it is not the package name.
    pub name: Option<&'static str>,
    /// A regular expression for the other ways in which a text names it.
    pub spelling: Option<&'static str>,
    /// Its rank among the well-known libraries.
    pub common: Option<u8>,
    /// Its rank among the suggestions for its language, and the ids to suggest if its own is not enough.
    pub suggested: Option<(u8, &'static [&'static str])>,
    pub quirks: &'static [Quirk],
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Quirk {
    /// It is named first where one line has room for only a few of the common libraries.
    Leads,
    /// Its name usually means something else, and counts only where a text uses it for a product.
    OrdinaryWord,
    /// Its name counts only in its `spelling`.
    NeverAlone,
    /// It is librdkafka or a binding, and takes settings in this syntax.
    Librdkafka(Syntax),
    /// Its users also consume with the library that it is built on. Fluentd, by contrast, implies nothing about consumers.
    AlsoConsumes,
    /// It keeps a partition for several null keys in a row. The message with this id says for how long.
    Batches(&'static str),
    /// It can skip every second partition of an even count.
    SkipsPartitions,
    /// It cannot send a null key.
    AlwaysKeyed,
    /// Its hash function can be replaced, but not its partitioner.
    TakesHasher,
    /// It sets each record's partition from an expression, whatever the record's key.
    SetsPartition,
    /// Its older versions hashed keys in another way.
    ChangedHash,
    /// It has a second way to partition, with this client id.
    Alternative(&'static str),
    /// The same, but that hashes the key's text instead of its serialized bytes.
    TextAlternative(&'static str),
}

/// How librdkafka or one of its bindings takes a setting.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Syntax {
    /// `name=value`
    Properties,
    /// An entry of a map literal, as in Python, Go and JavaScript.
    Map,
    /// A typed property, which holds a single value.
    Dotnet,
    /// `.set("name", "value")`
    Rust,
    /// `$conf->set('name', 'value');`
    Php,
}

const JVM: Language = Language { title: "Java", names: &["scala", "kotlin", "clojure", "jvm"] };
const PYTHON: Language = Language { title: "Python", names: &["python", "py"] };
const GO: Language = Language { title: "Go, Golang", names: &["go", "golang"] };
const JS: Language = Language {
    title: "JavaScript, TypeScript, Node.js",
    names: &["javascript", "js", "typescript", "ts", "node", "nodejs", "node.js"],
};
const NET: Language = Language { title: ".NET, C#", names: &["c#", "csharp", "dotnet", ".net"] };
const C: Language = Language { title: "C, C++", names: &["c", "c++", "cpp"] };
const PHP: Language = Language { title: "PHP", names: &["php"] };
const RUBY: Language = Language { title: "Ruby", names: &["ruby"] };
const RUST: Language = Language { title: "Rust", names: &["rust"] };
const BEAM: Language = Language { title: "Elixir, Erlang", names: &["elixir", "erlang"] };
const LUA: Language = Language { title: "Lua", names: &["lua"] };

const JAVA_SPELLING: &str = r"(?is)\bjava (?:kafka |producer)|\bkafka-clients\b|(?:kafka|partition).*\bjava (?:client|service|app)|\bjava (?:client|service|app).*(?:kafka|partition)";

/// In menu order.
///
/// Sources of `Batches`: `apache/kafka` 4.0, `BuiltInPartitioner.java`; librdkafka 2.15, `CONFIGURATION.md`; franz-go 1.21, `partitioner.go`.
pub(crate) const CLIENTS: &[Facts] = &[
    JVM.has("java").common(1).suggested(1).spelled(JAVA_SPELLING).with(&[Leads, NeverAlone, Batches("burst.java")]),
    JVM.has("java-round-robin").with(&[SkipsPartitions]),
    JVM.has("kafka-streams").suggested(3).spelled(r"\bKafka ?Streams\b"),
    JVM.has("kafka-connect").spelled(r"\bKafka Connect\b"),
    JVM.has("spring-kafka").common(2).suggested(2).spelled(r"(?i)\bspring kafka\b|\bKafkaTemplate\b"),
    JVM.has("spring-cloud-stream")
        .named("Spring Cloud Stream")
        .spelled(r"(?i)\bspring[ .]cloud[ .]stream\b")
        .with(&[SetsPartition, TextAlternative("spring-cloud-stream-key")]),
    JVM.has("spring-cloud-stream-key").spelled(r"(?i)\bspring[ .-]cloud[ .-]stream\b"),
    JVM.has("ksqldb"),
    JVM.has("debezium"),
    JVM.has("vertx").spelled(r"\bVert\.x\b"),
    JVM.has("quarkus"),
    JVM.has("smallrye"),
    JVM.has("camel").spelled(r"\bcamel(?:-|\.component\.)kafka").with(&[OrdinaryWord]),
    JVM.has("pekko").suggested(4),
    JVM.has("akka").suggested(5).spelled(r"(?i)\balpakka\b"),
    JVM.has("flink").named("Flink"),
    JVM.has("flink-kafka-sink").spelled(r"(?is)\bflink\b.*kafka|kafka.*\bflink\b"),
    JVM.has("flink-sql").spelled(r"(?i)\bflink ?sql\b"),
    JVM.has("spark").spelled(r"\bspark-sql-kafka|\.writeStream\b").with(&[OrdinaryWord]),
    PYTHON.has("confluent-kafka-python").common(7).suggested(1).spelled(r"\bconfluent_kafka\b").with(LEADING_BINDING),
    PYTHON.has("kafka-python").common(4).suggested(2).with(&[Leads]),
    PYTHON.has("kafka-python-ng").with(&[AlsoConsumes]),
    PYTHON.has("aiokafka").suggested(3),
    PYTHON.has("faststream").with(&[AlsoConsumes]),
    PYTHON.has("faust"),
    PYTHON.has("quixstreams"),
    PYTHON.has("pykafka"),
    PYTHON.has("afkak"),
    GO.has("sarama").named("Sarama").common(11).suggested(1).with(&[Leads]),
    GO.has("kafka-go").common(14).suggested_as(4, &["kafka-go-hash", "kafka-go-round-robin"]),
    GO.has("franz-go").common(5).suggested(2).with(&[Batches("burst.franz-go")]),
    GO.has("confluent-kafka-go").common(9).suggested(3).with(LEADING_BINDING),
    GO.has("watermill").with(&[OrdinaryWord, Alternative("watermill-sarama")]),
    GO.has("watermill-sarama"),
    JS.has("kafkajs").named("KafkaJS").common(3).suggested(1),
    JS.has("confluent-kafka-javascript").suggested(2).spelled("@confluentinc/kafka-javascript").with(BINDING),
    JS.has("confluent-kafka-javascript-rdkafka").spelled("@confluentinc/kafka-javascript").with(BINDING),
    JS.has("node-rdkafka").common(10).suggested(3).with(BINDING),
    JS.has("platformatic").suggested(4).spelled("@platformatic/kafka"),
    JS.has("kafka-node"),
    JS.has("no-kafka").spelled(r#"["'`]no-kafka["'`]"#).with(&[NeverAlone]),
    NET.has("confluent-kafka-dotnet")
        .common(8)
        .suggested(1)
        .spelled(r"\bConfluent\.Kafka\b")
        .with(&[Leads, Librdkafka(Dotnet)]),
    C.has("librdkafka").common(6).suggested(1).with(&[Leads, Librdkafka(Properties), Batches("burst.librdkafka")]),
    PHP.has("php-rdkafka").suggested(1).with(&[Librdkafka(Php)]),
    RUBY.has("ruby-kafka").suggested_as(3, &["ruby-kafka-crc32"]),
    RUBY.has("rdkafka-ruby").suggested(1).with(BINDING),
    RUBY.has("karafka").suggested(2),
    RUBY.has("waterdrop").with(&[OrdinaryWord]),
    RUST.has("kafka-rust").suggested(2).spelled(r"\bkafka-rust\b"),
    RUST.has("rskafka").suggested(3),
    RUST.has("samsa").with(&[OrdinaryWord]),
    RUST.has("rust-rdkafka").suggested(1).with(&[Librdkafka(Rust)]),
    RUST.has("krafka"),
    BEAM.has("kafka-ex").suggested(2),
    BEAM.has("kaffe").named("Kaffe").suggested_as(3, &["kaffe-md5"]).with(&[OrdinaryWord]),
    BEAM.has("brod").suggested_as(1, &["brod-hash"]),
    BEAM.has("wolff").suggested(4).with(&[OrdinaryWord]),
    LUA.has("lua-resty-kafka").suggested(1),
    tool("rest-proxy").spelled(r"(?i)\b(?:confluent|kafka)[ -]rest\b").with(&[NeverAlone]),
    tool("strimzi-bridge").spelled(r"(?i)\bstrimzi[ -](?:kafka[ -])?bridge"),
    tool("kcat").spelled(r"\bkafkacat\b"),
    tool("kt").spelled(r"\bkt produce\b").with(&[NeverAlone]),
    tool("fluentd").spelled(r"\bfluent-plugin-kafka|\btd-agent\b|\bout_kafka2\b"),
    tool("fluent-bit").spelled(r"(?i)\bfluent ?bit\b"),
    tool("beats").spelled(r"(?i)\b(?:metric|winlog|packet|audit)beat\b").with(&[OrdinaryWord, ChangedHash]),
    tool("filebeat").with(&[ChangedHash]),
    tool("maxwell").spelled(r"\bproducer_partition_by\b|(?:zendesk|bin)[./]maxwell").with(&[OrdinaryWord]),
    tool("canal").spelled(r"\bcanal\.mq\.").with(&[OrdinaryWord]),
    tool("mirrormaker-2").spelled(r"(?i)\bmirror ?maker ?2\b|\bMirrorSourceConnector\b"),
    tool("opentelemetry-collector").spelled(r"(?i)\b(?:opentelemetry|otel)[ -]?col(?:lector)?\b"),
    tool("redpanda-connect-kafka").spelled(r"\bRedpanda Connect\b|(?i:\bbenthos\b)"),
    tool("redpanda-connect-franz").spelled(r"\bRedpanda Connect\b|\bkafka_franz\b"),
    tool("redpanda-console").spelled(r"\bRedpanda Console\b"),
    tool("kafbat-ui").spelled(r"(?i)\bkafbat\b"),
    tool("materialize").with(&[OrdinaryWord, TextAlternative("materialize-partition-by")]),
    tool("materialize-partition-by"),
    tool("vector").with(&[OrdinaryWord]),
    tool("dapr").common(12),
    tool("telegraf").common(13),
    tool("goka").with(&[AlwaysKeyed, TakesHasher]),
    tool("azure-event-hubs").named("Azure Event Hubs"),
    tool("azure-eventhub").named("Azure Event Hubs for Python"),
    tool("azure-messaging-eventhubs").named("Azure Event Hubs for Java"),
    tool("kinesis").named("Kinesis"),
    tool("pulsar").named("Pulsar"),
    tool("pulsar-client-cpp").named("Pulsar for C++"),
];

const BINDING: &[Quirk] = &[Librdkafka(Map)];
const LEADING_BINDING: &[Quirk] = &[Leads, Librdkafka(Map)];

const fn tool(id: &'static str) -> Facts {
    Facts { id, language: None, name: None, spelling: None, common: None, suggested: None, quirks: &[] }
}

impl Language {
    const fn has(&'static self, id: &'static str) -> Facts {
        Facts { language: Some(self), ..tool(id) }
    }
}

impl Facts {
    const fn named(self, name: &'static str) -> Self {
        Self { name: Some(name), ..self }
    }

    const fn spelled(self, spelling: &'static str) -> Self {
        Self { spelling: Some(spelling), ..self }
    }

    const fn common(self, rank: u8) -> Self {
        Self { common: Some(rank), ..self }
    }

    const fn suggested(self, rank: u8) -> Self {
        self.suggested_as(rank, &[])
    }

    const fn suggested_as(self, rank: u8, ids: &'static [&'static str]) -> Self {
        Self { suggested: Some((rank, ids)), ..self }
    }

    const fn with(self, quirks: &'static [Quirk]) -> Self {
        Self { quirks, ..self }
    }
}

/// The index in [`CLIENTS`] of the row for a client id.
pub(crate) fn position(id: &str) -> Option<usize> {
    let covers =
        |row: &Facts| id.strip_prefix(row.id).is_some_and(|rest| rest.is_empty() || rest.starts_with(['-', '/']));
    (0..CLIENTS.len()).filter(|index| covers(&CLIENTS[*index])).max_by_key(|index| CLIENTS[*index].id.len())
}

pub(crate) fn quirks(id: &str) -> &'static [Quirk] {
    position(id).map_or(&[], |index| CLIENTS[index].quirks)
}

/// The ids of the well-known libraries' default partitioners, by rank.
pub(crate) fn common() -> Vec<&'static str> {
    let mut rows: Vec<_> = CLIENTS.iter().filter(|row| row.common.is_some()).collect();
    rows.order_by_key(|row| row.common);
    rows.into_iter().filter_map(|row| client_id(row.id).ok()).collect()
}

/// The first well-known library with each default: murmur2, CRC-32, FNV-1a and round-robin.
pub(crate) fn common_defaults() -> Vec<Partitioner> {
    let all: Vec<_> = common().into_iter().filter_map(resolve).collect();
    (0..all.len()).filter(|&at| all[..at].iter().all(|one| one.rule != all[at].rule)).map(|at| all[at]).collect()
}

/// The configuration syntax for a client id; `None` unless it is librdkafka or a binding.
pub(crate) fn syntax(id: &str) -> Option<Syntax> {
    quirks(id).iter().find_map(|quirk| if let Librdkafka(syntax) = *quirk { Some(syntax) } else { None })
}

/// The library that consumers probably use if the producer has this client id; `None` for a product that implies none.
pub(crate) fn consumer_library(id: &str) -> Option<&'static str> {
    let own = if quirks(id).contains(&AlsoConsumes) { resolve(id)?.id } else { id };
    if syntax(id).is_some() { Some("librdkafka") } else { Some(row(own)?.client) }
}
