//! Names the well-known libraries that partition keys as a given client does.

use alloc::{string::String, vec::Vec};

use super::{Words, names};
use crate::partitioner::catalog::{client_id, resolve};

/// Library names and aliases of the catalog, which knows their default partitioners.
const WELL_KNOWN: [&str; 13] = [
    "java",
    "spring-kafka",
    "kafkajs",
    "kafka-python",
    "franz-go",
    "librdkafka",
    "confluent-kafka-python",
    "confluent-kafka-dotnet",
    "confluent-kafka-go",
    "node-rdkafka",
    "sarama",
    "dapr",
    "telegraf",
];

/// The other well-known libraries whose default partitioner hashes keys as this client does.
pub(crate) fn like(client: &str, words: &Words) -> Vec<String> {
    let rule = |id| resolve(id).map(|partitioner| partitioner.rule);
    let ids = WELL_KNOWN.into_iter().filter_map(|name| client_id(name).ok());
    ids.filter(|id| *id != client && rule(id) == rule(client)).map(|id| names::client(id, words)).collect()
}

#[cfg(test)]
mod tests {
    use super::{WELL_KNOWN, Words, client_id, like};
    use crate::scenario::Lang;

    #[test]
    fn libraries_are_grouped_by_their_default_partitioner() {
        for name in WELL_KNOWN {
            assert!(client_id(name).is_ok(), "{name}");
        }
        let like = |client| like(client, &Words::of(Lang::En)).join(", ");
        assert_eq!(like("java"), "Spring Kafka, KafkaJS ≥ 2.0.0, kafka-python, franz-go");
        assert!(like("librdkafka-consistent-random").starts_with("confluent-kafka-python, "));
        assert_eq!(like("kafka-go-round-robin"), "");
    }
}
