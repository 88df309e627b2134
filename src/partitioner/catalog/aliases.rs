//! The programs that are built on a client of the catalog.
//!
//! Source: the code of each, read in December 2026; those that were run say so.

use super::{
    RANDOM, ROUND_ROBIN,
    alias::{Alias, Offer},
};
use crate::{
    key::Format,
    partitioner::{Handling, Placement},
};

/// Every known product that is built on a catalogued client, in display order.
///
/// ```
/// use copartition::partitioner::catalog::{ALIASES, find};
///
/// assert!(ALIASES.iter().flat_map(|alias| alias.offers).all(|offer| find(offer.row).is_some()));
/// ```
pub const ALIASES: &[Alias] = &[
    // The Java client.
    read("kafka-streams", "Kafka Streams", None, JAVA),
    read("kafka-connect", "Kafka Connect", None, JAVA),
    read("ksqldb", "ksqlDB", None, JAVA),
    read("debezium", "Debezium", None, JAVA),
    read("vertx", "Vert.x", None, JAVA),
    read("quarkus", "Quarkus", None, JAVA),
    read("logstash", "Logstash", None, JAVA),
    read("kafka-console-producer", "kafka-console-producer", None, JAVA),
    read("debezium-server", "Debezium Server", None, JAVA),
    read("flink-kafka-sink", "Flink KafkaSink", None, JAVA),
    read("flink-sql", "Flink SQL", Some(("'sink.partitioner' = '", "'")), FLINK_SQL),
    read("spark", "Spark", None, JAVA),
    read("nifi", "NiFi", None, JAVA),
    read("camel", "Camel", None, JAVA),
    read("smallrye", "SmallRye Reactive Messaging", None, JAVA),
    read("spring-kafka", "Spring Kafka", None, JAVA),
    Alias {
        has_default: false,
        ..read("spring-cloud-stream-key", "Spring Cloud Stream (record key)", SPRING_KEY, SPRING)
    },
    read("knative", "Knative Kafka", None, JAVA),
    read("pekko", "Pekko Connectors Kafka", None, JAVA),
    read("akka", "Akka (Alpakka Kafka)", None, JAVA),
    read("akhq", "AKHQ", None, JAVA),
    read("kafbat-ui-api", "Kafbat UI (API)", None, JAVA),
    read("ureplicator", "uReplicator", None, JAVA),
    Alias { format: Format::JsonJava, ..read("rest-proxy", "Confluent REST Proxy (JSON keys)", None, JAVA) },
    Alias { format: Format::JsonJava, ..read("strimzi-bridge", "Strimzi Kafka Bridge (JSON keys)", None, JAVA) },
    // librdkafka. The vectors were made through its Python binding.
    Alias { run: true, ..read("confluent-kafka-python", "confluent-kafka-python", JSON, LIBRDKAFKA) },
    read("confluent-kafka-go", "confluent-kafka-go", JSON, LIBRDKAFKA),
    read("confluent-kafka-dotnet", "confluent-kafka-dotnet", Some(("Partitioner = Partitioner.", "")), DOTNET),
    // In a producer's settings, but outside their `kafkaJS` block; without that block librdkafka's default holds.
    read("confluent-kafka-javascript", "confluent-kafka-javascript (with a kafkaJS block)", QUOTED, KAFKAJS_API),
    read("confluent-kafka-javascript-rdkafka", "confluent-kafka-javascript (no kafkaJS block)", QUOTED, LIBRDKAFKA),
    // A partitioner among its global settings is dropped without a word: it always puts topic settings in their place.
    read("node-rdkafka", "node-rdkafka", NODE_RDKAFKA, LIBRDKAFKA),
    read("rust-rdkafka", "rust-rdkafka", Some((".set(\"partitioner\", \"", "\")")), LIBRDKAFKA),
    read("php-rdkafka", "php-rdkafka", Some(("$topicConf->setPartitioner(RD_KAFKA_MSG_PARTITIONER_", ");")), PHP),
    read("rdkafka-ruby", "rdkafka-ruby (key:)", QUOTED, LIBRDKAFKA),
    read("karafka", "Karafka", QUOTED, LIBRDKAFKA),
    read("kcat", "kcat", Some(("-X partitioner=", "")), LIBRDKAFKA),
    read("waterdrop", "WaterDrop", Some(("partitioner: '", "'")), LIBRDKAFKA),
    read("vector", "Vector", Some(("librdkafka_options: { partitioner: ", " }")), LIBRDKAFKA),
    read("fluent-bit", "Fluent Bit", Some(("rdkafka.partitioner ", "")), LIBRDKAFKA),
    read("clickhouse", "ClickHouse", Some(("<kafka><partitioner>", "</partitioner></kafka>")), LIBRDKAFKA),
    read("risingwave", "RisingWave", None, &[offer("librdkafka-consistent-random", "")]),
    // It sets another default than librdkafka's, since 3.21.1.
    read("syslog-ng", "syslog-ng", None, &[offer("librdkafka-murmur2-random", "")]),
    // ruby-kafka.
    read("fluentd", "fluent-plugin-kafka (out_kafka2)", Some(("partitioner_hash_function ", "")), FLUENTD),
    // Sarama, or FNV-1a on top of it.
    // Since 2021; before, it took the absolute value, as Sarama does.
    read("beats", "Elastic Beats", Some(("partition.", "")), BEATS),
    Alias { empty_key: Some(RANDOM), ..read("telegraf", "Telegraf", None, &[offer("sarama-hash", "")]) },
    read("filebeat", "Filebeat", Some(("partition.", "")), BEATS),
    read("dapr", "Dapr", None, &[offer("sarama-hash", "")]),
    // `builders.go` passes `DefaultHasher`, which is `fnv.New32a`, to `sarama.NewCustomHashPartitioner`.
    read("goka", "Goka", None, &[offer("sarama-hash", "")]),
    // A record without `--key` has an empty one.
    Alias { null_key: Some(Handling::Hashed), ..read("kaf", "kaf", Some(("--partitioner ", "")), KAF) },
    Alias { null_key: Some(Handling::Hashed), ..read("kafkactl", "kafkactl", None, &[offer("sarama-murmur2", "")]) },
    // Without this marshaler its records have no key.
    Alias {
        has_default: false,
        ..read("watermill", "Watermill", None, &[offer("sarama-hash", "NewWithPartitioningMarshaler")])
    },
    Alias {
        has_default: false,
        ..read("watermill-sarama", "Watermill (OverwriteSaramaConfig)", WATERMILL_CONFIG, WATERMILL)
    },
    Alias {
        format: Format::JsonArray,
        ..read("cockroachdb", "CockroachDB changefeed", Some(("partition_alg = '", "'")), COCKROACHDB)
    },
    read("redpanda-connect-kafka", "Redpanda Connect (kafka)", YAML, CONNECT),
    // franz-go.
    read(
        "redpanda-connect-franz",
        "Redpanda Connect (kafka_franz)",
        YAML,
        &[offer("franz-go-sticky-key", "murmur2_hash")],
    ),
    // Through Sarama before 0.135, with the same partitions.
    read(
        "opentelemetry-collector",
        "OpenTelemetry Collector",
        Some(("record_partitioner: { sticky_key: { hasher: ", " } }")),
        &[offer("franz-go-sarama-compat-fnv1a", "sarama_compat"), offer("franz-go-sticky-key", "murmur2")],
    ),
    read("rpk", "rpk", None, &[offer("franz-go-sticky-key", "")]),
    read("redpanda-console", "Redpanda Console", None, &[offer("franz-go-sticky-key", "")]),
    // kafka-python, aiokafka, and librdkafka with another default.
    Alias { run: true, ..read("kafka-python-ng", "kafka-python-ng", None, &[offer("kafka-python", "")]) },
    Alias { run: true, ..read("faststream", "FastStream", None, &[offer("aiokafka", "")]) },
    Alias { run: true, ..read("faust-streaming", "Faust (faust-streaming)", None, &[offer("aiokafka", "")]) },
    Alias { run: true, ..read("quixstreams", "Quix Streams", None, &[offer("librdkafka-murmur2", "")]) },
    // Nothing of the catalog, but the same arithmetic.
    Alias {
        null_key: Some(ROUND_ROBIN),
        ..read("lua-resty-kafka", "lua-resty-kafka", None, &[offer("ruby-kafka-crc32", "")])
    },
    Alias {
        has_default: false,
        null_key: Some(Handling::Placed(Placement::At(0))),
        ..read(
            "materialize-partition-by",
            "Materialize (PARTITION BY)",
            Some(("PARTITION BY = ", "(key_column::text)")),
            MATERIALIZE,
        )
    },
    Alias { run: true, has_default: false, ..read("wolff", "wolff", Some(("partitioner => ", "")), WOLFF) },
    // Pulsar's C++ client, with the Boost that it was built with. Of an empty key Python makes none.
    Alias {
        run: true,
        null_key: Some(ROUND_ROBIN),
        empty_key: Some(ROUND_ROBIN),
        ..read("pulsar-python", "Pulsar for Python ≥ 3.6.0", None, &[offer("pulsar-cpp", "")])
    },
    Alias {
        run: true,
        null_key: Some(ROUND_ROBIN),
        empty_key: Some(ROUND_ROBIN),
        ..read("pulsar-python-3.5", "Pulsar for Python < 3.6.0", None, &[offer("pulsar-cpp-3.4", "")])
    },
    read("pulsar-node", "Pulsar for Node.js ≥ 1.11.0", PULSAR_NODE, PULSAR_CPP),
    read("pulsar-node-1.10", "Pulsar for Node.js < 1.11.0", PULSAR_NODE, PULSAR_CPP_3_4),
    // The arithmetic of the client for JavaScript. An empty key is none.
    Alias {
        run: true,
        empty_key: Some(ROUND_ROBIN),
        ..read("event-hubs-dotnet", "Azure Event Hubs for .NET", None, &[offer("event-hubs", "")])
    },
];

const JSON: Option<(&str, &str)> = Some(("\"partitioner\": \"", "\""));
const QUOTED: Option<(&str, &str)> = Some(("'partitioner': '", "'"));
const NODE_RDKAFKA: Option<(&str, &str)> =
    Some(("new Kafka.Producer({ 'metadata.broker.list': 'localhost:9092' }, { 'partitioner': '", "' })"));
const YAML: Option<(&str, &str)> = Some(("partitioner: ", ""));

const SPRING_KEY: Option<(&str, &str)> =
    Some(("MessageBuilder.withPayload(value).setHeader(", ", key.getBytes(StandardCharsets.UTF_8)).build()"));
const SPRING: &[Offer] = &[offer("java", "KafkaHeaders.KEY")];

const WATERMILL_CONFIG: Option<(&str, &str)> = Some((
    "config.OverwriteSaramaConfig = kafka.DefaultSaramaSyncPublisherConfig()\nconfig.OverwriteSaramaConfig.Producer.Partitioner = sarama.",
    "",
));
const WATERMILL: &[Offer] = &[offer("sarama-murmur2", "NewMurmur2Partitioner")];

const MATERIALIZE: &[Offer] = &[offer("java", "kafka_murmur2")];

const JAVA: &[Offer] = &[offer("java", "")];

const FLINK_SQL: &[Offer] = &[offer("java", "default"), offer("flink-fixed", "fixed")];

const LIBRDKAFKA: &[Offer] = &[
    offer("librdkafka-consistent-random", "consistent_random"),
    offer("librdkafka-consistent", "consistent"),
    offer("librdkafka-murmur2-random", "murmur2_random"),
    offer("librdkafka-murmur2", "murmur2"),
    offer("librdkafka-fnv1a-random", "fnv1a_random"),
    offer("librdkafka-fnv1a", "fnv1a"),
    offer("librdkafka-random", "random"),
];

const DOTNET: &[Offer] = &[
    offer("librdkafka-consistent-random", "ConsistentRandom"),
    offer("librdkafka-consistent", "Consistent"),
    offer("librdkafka-murmur2-random", "Murmur2Random"),
    offer("librdkafka-murmur2", "Murmur2"),
    offer("librdkafka-random", "Random"),
];

const PHP: &[Offer] = &[
    offer("librdkafka-consistent-random", "CONSISTENT_RANDOM"),
    offer("librdkafka-consistent", "CONSISTENT"),
    offer("librdkafka-murmur2-random", "MURMUR2_RANDOM"),
    offer("librdkafka-murmur2", "MURMUR2"),
    offer("librdkafka-random", "RANDOM"),
];

/// It refuses a `createPartitioner`, and sets another default than librdkafka's.
const KAFKAJS_API: &[Offer] = &[
    offer("librdkafka-murmur2-random", "murmur2_random"),
    offer("librdkafka-consistent-random", "consistent_random"),
    offer("librdkafka-consistent", "consistent"),
    offer("librdkafka-murmur2", "murmur2"),
    offer("librdkafka-fnv1a-random", "fnv1a_random"),
    offer("librdkafka-fnv1a", "fnv1a"),
    offer("librdkafka-random", "random"),
];

const FLUENTD: &[Offer] = &[offer("ruby-kafka-crc32", "crc32"), offer("ruby-kafka-murmur2", "murmur2")];

const BEATS: &[Offer] = &[offer("sarama-reference-hash", "hash.reachable_only: false")];

const KAF: &[Offer] = &[
    offer("sarama-hash", "hash"),
    offer("sarama-abs-first-murmur2", "jvm"),
    offer("sarama-random", "rand"),
    offer("sarama-round-robin", "rr"),
];

const COCKROACHDB: &[Offer] = &[offer("sarama-hash", "fnv-1a"), offer("sarama-murmur2", "murmur2")];

const CONNECT: &[Offer] = &[
    offer("sarama-hash", "fnv1a_hash"),
    offer("sarama-murmur2", "murmur2_hash"),
    offer("sarama-random", "random"),
    offer("sarama-round-robin", "round_robin"),
];

const WOLFF: &[Offer] = &[offer("brod-hash", "first_key_dispatch")];

const PULSAR_NODE: Option<(&str, &str)> = Some(("hashingScheme: '", "'"));

const PULSAR_CPP: &[Offer] = &[
    offer("pulsar-cpp", "BoostHash"),
    offer("pulsar-cpp-java-string", "JavaStringHash"),
    offer("pulsar-cpp-murmur3", "Murmur3_32Hash"),
];

const PULSAR_CPP_3_4: &[Offer] = &[
    offer("pulsar-cpp-3.4", "BoostHash"),
    offer("pulsar-cpp-java-string", "JavaStringHash"),
    offer("pulsar-cpp-murmur3", "Murmur3_32Hash"),
];

const fn read(
    id: &'static str,
    client: &'static str,
    config: Option<(&'static str, &'static str)>,
    offers: &'static [Offer],
) -> Alias {
    Alias {
        id,
        client,
        run: false,
        has_default: true,
        offers,
        config,
        null_key: None,
        empty_key: None,
        format: Format::Text,
    }
}

const fn offer(row: &'static str, word: &'static str) -> Offer {
    Offer { row, word }
}
