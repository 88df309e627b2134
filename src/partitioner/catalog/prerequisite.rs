//! What a partitioner setting needs besides the setting itself.
//!
//! Source: the release note of `cockroachdb/cockroach` for `partition_alg` and its backports; the README and change log of fluent-plugin-kafka;
//! `publisher.go` of watermill-kafka; the documentation of Materialize's Kafka sink and of Spring Cloud Stream's Kafka binder.

use super::row;

/// The id of a client's prerequisite. A product bundles its Kafka library, so the library's version never applies to it.
pub(crate) fn prerequisite(client: &str) -> Option<&'static str> {
    Some(match client {
        "cockroachdb/sarama-murmur2" | "cockroachdb/sarama-hash" => "cockroachdb",
        "fluentd/ruby-kafka-murmur2" => "fluentd",
        "ruby-kafka-murmur2" => "murmur-gem",
        "materialize-partition-by" => "materialize",
        "spring-cloud-stream-key" => "spring-cloud-stream",
        "watermill-sarama" => "watermill",
        _ => {
            return row(client)
                .filter(|row| row.default_in.is_none() && row.versions.starts_with(">="))
                .map(|_| "version");
        }
    })
}
