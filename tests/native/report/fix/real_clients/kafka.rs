//! Partitioner and assignor settings, in the clients that they are printed for.

use serde_json::{Value, json};

use super::script;
use crate::report::fix::support::case;

#[ignore = "needs client libraries: cargo xtask test clients"]
#[test]
fn partitioner_settings_match_the_other_topic() {
    for (client, other) in [
        ("confluent-kafka-python", "java"),
        ("confluent-kafka-python", "sarama-hash"),
        ("confluent-kafka-python/librdkafka-murmur2", "kcat"),
        ("kcat", "java"),
        ("kcat", "sarama-hash"),
        ("kafkajs-1", "java"),
        ("kafkajs-2-legacy", "java"),
        ("kafkajs-2", "kafkajs-1"),
    ] {
        let now = case(&format!("b=6&a.client={other}&b.client={client}&workload=uniform&keys=40"));
        assert!(now.report.alignment.keys_apart > 0, "{client}");
        let (keys, expected): (Vec<_>, Vec<_>) = now.report.keys.rows.iter().map(|row| (&row.key, row.a)).unzip();
        let task = json!({ "client": client, "setting": now.fix("client-b").command, "keys": keys });
        assert_eq!(script("kafka_settings.py", &task), json!(expected), "{task}");
    }
}

#[ignore = "needs client libraries: cargo xtask test clients"]
#[test]
fn assignor_settings_keep_matching_partitions_on_one_consumer() {
    for (client, assignor) in [
        ("confluent-kafka-python", "roundrobin"),
        ("confluent-kafka-python", "cooperative-sticky"),
        ("kafka-python", "roundrobin"),
        ("aiokafka", "roundrobin"),
        ("kafkajs-2", "kafkajs"),
    ] {
        let now = case(&format!("round-robin-trap&a.client={client}&b.client={client}&assignor={assignor}"));
        let task = json!({ "client": client, "setting": now.first().command, "consumers": 4 });
        let mut real = script("kafka_settings.py", &task).as_array().unwrap().clone();
        let fixed = now.with(&now.first().set).report.consumers.rows;
        assert!(fixed.iter().all(|row| row.a == row.b));
        let mut expected: Vec<_> = fixed.iter().map(|row| json!([row.a, row.b])).collect();
        // The broker chooses the member ids, and with them the order.
        for list in [&mut real, &mut expected] {
            list.sort_by_key(Value::to_string);
        }
        assert_eq!(real, expected, "{task}");
    }
}
