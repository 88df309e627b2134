//! Cluster output, which takes the place of any panel that it answers. Its next steps are advice: there are no keys to verify them with.

use alloc::string::String;

use crate::{
    observed::{
        Diagnosis,
        diagnose::{Finding, Value},
    },
    report::fix::command::sample,
    scenario::Panel,
};

/// The finding that a panel leads with, or else the output that it needs.
pub(crate) fn lead(diagnosis: &Diagnosis, panel: Panel) -> Finding {
    diagnosis.lead(panel.id()).cloned().unwrap_or_else(|| {
        let (id, steps) = match panel {
            Panel::Load => ("needs-counts", "offsets sample-all"),
            Panel::Consumers => ("needs-group", "describe"),
            Panel::Redis => ("needs-redis", "cluster-info"),
            _ => ("needs-keys", "sample-all"),
        };
        Finding { steps, tone: "random", ..Finding::new(panel.id(), id) }
    })
}

const DESCRIBE: &str = "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --group <group>";

/// `None` for a step that is advice only.
pub(crate) fn command(step: &str, finding: &Finding, diagnosis: &Diagnosis) -> Option<String> {
    let has_group = diagnosis.topics.iter().any(|topic| !topic.lag.is_empty());
    let samples = [Some("<top>"), None].map(|partition| sample("<topic>", partition));
    let template = match step {
        "sample" => [&*samples[0], ""],
        "sample-all" => [&*samples[1], ""],
        "snapshot" if has_group => [DESCRIBE, ""],
        "snapshot" | "offsets" => ["kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic <topic>", ""],
        "again" | "describe" => [DESCRIBE, ""],
        "members" => [DESCRIBE, " --members --verbose"],
        "state" => [DESCRIBE, " --state"],
        "topics" => ["kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic <pattern>", ""],
        "config" => ["grep -E 'partitioner[.]|key[.]serializer' producer.log", ""],
        "assignor" | "assignor-splits" => ["partition.assignment.strategy=<class>", ""],
        "co-assign" => ["partition.assignment.strategy=org.apache.kafka.clients.consumer.RangeAssignor", ""],
        "repartition" => ["stream.repartition(Repartitioned.numberOfPartitions(<count>))", ""],
        "ksql" => {
            ["CREATE STREAM `<source>_<count>` WITH (PARTITIONS=<count>) AS SELECT * FROM `<source>` EMIT CHANGES;", ""]
        }
        "cluster-info" => ["redis-cli --cluster check <address>", ""],
        "rebalance" => ["redis-cli --cluster rebalance <address> --cluster-use-empty-masters --cluster-simulate", ""],
        "slot-stats" => ["redis-cli -u redis://<address> CLUSTER SLOT-STATS ORDERBY key-count LIMIT 20", ""],
        "scan-tags" => {
            ["redis-cli -u redis://<address> --scan -i 0.01 | grep -o '{[^}]*}' | sort | uniq -c | sort -rn | head", ""]
        }
        "slot-keys" => ["redis-cli -u redis://<address> --raw CLUSTER GETKEYSINSLOT <top> 100", ""],
        "memkeys" => ["redis-cli -u redis://<address> --memkeys -i 0.1", ""],
        "rejected" => ["redis-cli -u redis://<address> INFO commandstats | grep -v rejected_calls=0", ""],
        _ => return None,
    };
    let mut out = String::new();
    for (index, part) in template.concat().split(['<', '>']).enumerate() {
        let value = match (part, finding.values.iter().rfind(|(name, _)| *name == part)) {
            _ if index % 2 == 0 => {
                out += part;
                continue;
            }
            (_, Some((_, Value::Text(text)))) => text,
            ("topic", _) => finding.topic.as_ref().unwrap_or(&diagnosis.topic),
            ("group", _) => &diagnosis.group,
            _ => "HOST:PORT",
        };
        if value.is_empty() {
            out += &part.to_ascii_uppercase();
        } else if value.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-:".contains(&byte)) {
            out += value;
        } else {
            // Names come from a paste or a link: they must not end the shell's quotes, or ksqlDB's.
            out.extend(["'", &value.replace('\'', r"'\''").replace('`', "``"), "'"]);
        }
    }
    Some(out)
}
