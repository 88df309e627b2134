//! The Prometheus metrics that are read, by exact name. Similar names mean other things, such as a replica's lag.

use super::vocabulary::Measure::{self, Bytes, Committed, End, Lag, PositionLag, Start};

/// The process that exposes a metric.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reporter {
    /// It reports a whole cluster, so another instance may report another cluster.
    Exporter,
    /// Each broker reports its own partitions.
    Broker,
    /// Each consumer reports its own partitions.
    Consumer,
}

use Reporter::{Broker, Consumer, Exporter};

const METRICS: &[(&str, Measure, Reporter)] = &[
    // danielqsj/kafka_exporter, README.md
    ("kafka_topic_partition_current_offset", End, Exporter),
    ("kafka_topic_partition_oldest_offset", Start, Exporter),
    ("kafka_consumergroup_current_offset", Committed, Exporter),
    ("kafka_consumergroup_lag", Lag, Exporter),
    // seglo/kafka-lag-exporter, Metrics.scala
    ("kafka_partition_latest_offset", End, Exporter),
    ("kafka_partition_earliest_offset", Start, Exporter),
    ("kafka_consumergroup_group_offset", Committed, Exporter),
    ("kafka_consumergroup_group_lag", Lag, Exporter),
    // redpanda-data/kminion, docs/metrics.md
    ("kminion_kafka_topic_partition_high_water_mark", End, Exporter),
    ("kminion_kafka_topic_partition_low_water_mark", Start, Exporter),
    ("kminion_kafka_consumer_group_topic_partition_lag", Lag, Exporter),
    // linkedin/Burrow, core/internal/httpserver/prometheus.go
    ("burrow_kafka_topic_partition_offset", End, Exporter),
    ("burrow_kafka_consumer_current_offset", Committed, Exporter),
    ("burrow_kafka_consumer_partition_lag", Lag, Exporter),
    // OpenTelemetry Collector, receiver/kafkametricsreceiver/metadata.yaml. The unit "1" can become `_ratio`.
    ("kafka_partition_current_offset", End, Exporter),
    ("kafka_partition_oldest_offset", Start, Exporter),
    ("kafka_partition_current_offset_ratio", End, Exporter),
    ("kafka_partition_oldest_offset_ratio", Start, Exporter),
    ("kafka_consumer_group_offset", Committed, Exporter),
    ("kafka_consumer_group_offset_ratio", Committed, Exporter),
    ("kafka_consumer_group_lag", Lag, Exporter),
    ("kafka_consumer_group_lag_ratio", Lag, Exporter),
    // DataDog/integrations-core, kafka_consumer/metadata.csv
    ("kafka_broker_offset", End, Exporter),
    ("kafka_consumer_offset", Committed, Exporter),
    ("kafka_consumer_lag", Lag, Exporter),
    // Redpanda, by the HELP lines of published scrapes
    ("redpanda_kafka_max_offset", End, Broker),
    ("redpanda_kafka_consumer_group_committed_offset", Committed, Broker),
    // The MBeans `kafka.log:type=Log`, as in published scrapes and queries of the JMX exporter
    ("kafka_log_log_logendoffset", End, Broker),
    ("kafka_log_log_logstartoffset", Start, Broker),
    ("kafka_log_logendoffset", End, Broker),
    ("kafka_log_logstartoffset", Start, Broker),
    ("kafka_log_log_size", Bytes, Broker),
    // `records-lag` in Kafka's monitoring documentation, as in published queries of Micrometer and the JMX exporter
    ("kafka_consumer_fetch_manager_records_lag", PositionLag, Consumer),
    ("kafka_consumer_fetch_manager_metrics_records_lag", PositionLag, Consumer),
    ("kafka_consumer_consumer_fetch_manager_metrics_records_lag", PositionLag, Consumer),
    ("kafka_consumer_records_lag", PositionLag, Consumer),
    // vectordotdev/vector, pull request 15106: librdkafka's `consumer_lag`
    ("vector_kafka_consumer_lag", Lag, Consumer),
];

/// Case is ignored, because the JMX exporter can keep that of the bean.
pub fn named(name: &str) -> Option<(Measure, Reporter)> {
    METRICS
        .iter()
        .find(|(known, ..)| known.eq_ignore_ascii_case(name))
        .map(|&(_, measure, reporter)| (measure, reporter))
}
