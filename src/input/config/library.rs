//! Identifies the client library by names that only it uses. Many libraries share Java's setting names but not its partitioner.

use super::settings::Settings;
use crate::{input::pattern::Pattern, observed::ConsumerLibrary, partitioner::catalog::resolve};

pub struct Library {
    /// The catalog id of the library with its default partitioner.
    pub client: &'static str,
    marker: Pattern,
    /// Code that creates a producer.
    producer: Pattern,
    /// Whether that code shows the partitioner if there is one. Other libraries are passed a map of settings.
    is_inline: bool,
}

const fn with_settings(client: &'static str, marker: &'static str, producer: &'static str) -> Library {
    Library { client, marker: Pattern::new(marker), producer: Pattern::new(producer), is_inline: false }
}

const fn inline(client: &'static str, marker: &'static str, producer: &'static str) -> Library {
    Library { is_inline: true, marker: Pattern::new(marker), producer: Pattern::new(producer), client }
}

/// Wrappers come before the libraries whose names they mention.
static LIBRARIES: [Library; 19] = [
    with_settings(
        "confluent-kafka-python",
        r#"confluent_kafka|SerializingProducer|\bAvroProducer\(|Serializer\(["']utf_8"#,
        r"Producer\(|key\.serializer",
    ),
    with_settings("confluent-kafka-go", r"confluent-kafka-go|kafka\.ConfigMap", r"NewProducer\("),
    with_settings(
        "confluent-kafka-dotnet",
        r"Confluent\.Kafka|ProducerBuilder<|PartitionAssignmentStrategy\.[A-Z]|new (?:Producer|Consumer)Config\s*(?:\(\s*\)\s*)?\{|Partitioner\.(?:Consistent|Murmur2|Random)",
        r"ProducerBuilder|ProducerConfig",
    ),
    // Its default is murmur2 only if the client's or the producer's settings have a `kafkaJS` block with content.
    with_settings(
        "confluent-kafka-javascript",
        r#"(?:\A|=|Kafka\(|\.producer\()(?:[^()]|\([^()]*\))*\bkafkaJS["']?\s*(?::\s*(?:\{\s*[^\s}]|\w)|[,}])"#,
        r"\.producer\(",
    ),
    with_settings("confluent-kafka-javascript-rdkafka", r"@confluentinc/kafka-javascript", r"Producer\(|\.producer\("),
    with_settings("node-rdkafka", r"node-rdkafka|new Kafka\.(?:HighLevel)?Producer\(\{\s*'", r"Producer\("),
    with_settings("rust-rdkafka", r"rdkafka::|FutureProducer|ClientConfig::new", r"Producer"),
    with_settings("php-rdkafka", r"RdKafka\\|RD_KAFKA_MSG_PARTITIONER", r"Producer\("),
    with_settings("rdkafka-ruby", r"Rdkafka::|WaterDrop::|Karafka::", r"(?i)producer"),
    inline("sarama-hash", r"\bsarama\.|(?:IBM|Shopify)/sarama", r"\.Producer\.[\w.]+ ="),
    inline("franz-go", r"\bkgo\.", r"kgo\.DefaultProduceTopic\("),
    inline(
        "kafka-go-round-robin",
        r"segmentio/kafka-go|kafka\.(?:New)?Writer|Balancer(?::| =) +&?kafka\.",
        r"kafka\.Writer(?:Config)?\{[^}]",
    ),
    inline("kafkajs-2", r#"["']kafkajs["']|Partitioners\.\w+Partitioner"#, r"\.producer\(\s*[{)]"),
    with_settings("aiokafka", r"AIOKafka|aiokafka", r"AIOKafkaProducer\("),
    with_settings("kafka-python", r"from kafka[ .]|KafkaProducer\(\s*\w+ ?=", r"KafkaProducer\("),
    with_settings("ruby-kafka-crc32", r"\bKafka\.new\(|Kafka::Partitioner", r"producer"),
    with_settings("librdkafka-consistent-random", r"rd_kafka_|RdKafka::|librdkafka", r"(?i)producer|queue\.buffering"),
    with_settings("flink-sql", r"'connector'\s*=\s*'(?:upsert-)?kafka'", r"'sink\.|'key\.fields'"),
    with_settings(
        "java",
        r"org\.apache\.kafka\.|io\.confluent\.|(?:Producer|Consumer|Streams)Config(?: values:|\.\w+_CONFIG)|(?i:spring[._](?:kafka|cloud[._]stream)|partitioner[._]ignore|sasl[._]jaas)|partitioner\.class|PARTITIONER_CLASS|Serializer(?:\.|::)class",
        r"ProducerConfig values:|(?i:key[._-]?serializer|partitioner[._](?:class|ignore)|spring[._]kafka[._]producer)",
    ),
];

/// The start of a consumer's `kafkaJS` block, which does not change the producer's partitioner.
static CONSUMER_BLOCK: Pattern = Pattern::new(r#"(kafkaJS["']?\s*:\s*\{)(?:[^{}]|\{[^{}]*\})*\bgroupId"#);

impl Library {
    pub fn identify(settings: &Settings) -> Option<&'static Self> {
        let mut text = settings.text.clone();
        for [span] in CONSUMER_BLOCK.spans(&settings.text) {
            text.replace_range(span.clone(), &" ".repeat(span.len()));
        }
        LIBRARIES.iter().find(|library| library.marker.is_match(&text))
    }

    /// Whose names its consumer settings have.
    pub fn consumer(&self) -> Option<ConsumerLibrary> {
        let is_librdkafka = resolve(self.client)?.id.starts_with("librdkafka-");
        is_librdkafka
            .then_some(ConsumerLibrary::Librdkafka)
            .or((self.client == "java").then_some(ConsumerLibrary::Java))
    }

    /// Whether the text shows enough of a producer that a missing partitioner means the default.
    pub fn configures_producer(&self, settings: &Settings, has_kafka_settings: bool) -> bool {
        (self.is_inline || has_kafka_settings) && !settings.is_sink() && self.producer.is_match(&settings.text)
    }
}
