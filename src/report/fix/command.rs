//! The commands and settings that carry out a fix, in the syntax of the user's client.
//!
//! A *client id* names either a library's partitioner, such as `sarama-hash`, or a *product* that is built on a library, such as `kcat`.

use alloc::{borrow::ToOwned, format, string::String};

use super::{Fix, group::AssignorSwitch};
use crate::{
    assignor::Assignor,
    key::Format,
    partitioner::catalog::{self, choice::offer},
    report::{Settings, library::Library},
    scenario::TopicId,
};

mod assignor;

pub(crate) use assignor::assignor_config;

impl Fix {
    /// The command, setting or code to copy; `None` if the change can only be described.
    pub(crate) fn lines(&self, settings: &Settings) -> Option<String> {
        let text = if self.assignor.is_some() {
            self.assignor_setting(settings.assignor)?
        } else if let Some(client_id) = &self.client {
            config(client_id)?
        } else if let Some(format) = self.format {
            self.serializer_settings(format, settings)?
        } else {
            self.command.clone()
        };
        if text.is_empty() { None } else { Some(text) }
    }

    /// The consumer setting for the new assignor; `None` if the consumers' library cannot be inferred.
    fn assignor_setting(&self, current_assignor: Option<Assignor>) -> Option<String> {
        let switch = AssignorSwitch::of(self, current_assignor)?;
        Some(assignor::setting(switch, self.consumer_client_id()))
    }

    /// The producer settings for the new key format. Only Java's are known: even programs built on the Java client have their own.
    fn serializer_settings(&self, format: Format, settings: &Settings) -> Option<String> {
        let topic = self.topic.unwrap_or(TopicId::A).select(&settings.a, &settings.b);
        if is_java(&topic.client) { format.line() } else { None }
    }
}

/// kcat's format for the key length, key, partition, offset and timestamp of a record.
pub(crate) const RECORD_FORMAT: &str = r"%K\t%k\t%p\t%o\t%T\n";

/// The command that prints the key, partition, offset and timestamp of a topic's last records, in every partition or in one.
pub(crate) fn sample(topic: &str, partition: Option<&str>) -> String {
    let partition = partition.map_or_default(|partition| format!(" -p {partition}"));
    format!(
        "kcat -b localhost:9092 -C -t {topic}{partition} -o -1000 -X auto.offset.reset=earliest -e -f '{RECORD_FORMAT}'"
    )
}

/// The command that prints a topic's end offsets.
pub(crate) fn offsets(topic: &str) -> String {
    let pattern = super::shell::topic_pattern(&[topic.to_owned()]);
    format!("kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic {pattern}")
}

/// The command that asks the Schema Registry for a topic's key schema.
pub(crate) fn key_schema(topic: &str) -> String {
    format!("curl http://localhost:8081/subjects/{topic}-key/versions/latest")
}

/// Whether a [client id](crate::partitioner::catalog) names the Java client itself, and not a framework or tool that is built on it.
pub(crate) fn is_java(id: &str) -> bool {
    catalog::row(id).is_some_and(|row| Library::Java.is(row.client))
}

/// The producer setting or line of code that selects the partitioner of a [client id](crate::partitioner::catalog).
///
/// `None` if the id is unknown, or the catalog has no setting for it.
pub fn config(id: &str) -> Option<String> {
    match offer(id) {
        Some((product, partitioner)) => product.config(partitioner),
        None => catalog::row(id)?.config.map(ToOwned::to_owned),
    }
}

/// The Java producer settings that select a key serializer, for the id of a [`Format`] such as `long`.
///
/// `None` if the id is unknown, or no setting selects that format.
pub fn line(format: &str) -> Option<String> {
    /// A Schema Registry format needs a schema id, which does not appear in the settings.
    const ANY_SCHEMA_ID: u32 = 1;
    Format::from_id(format, ANY_SCHEMA_ID)?.line()
}

/// Lists every consumer group with its assignor.
pub(crate) const GROUP_STATES: &str =
    "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --all-groups --state";

/// Lists the masters of a Redis Cluster with their slots.
pub(crate) const CLUSTER_NODES: &str = "redis-cli CLUSTER NODES";
