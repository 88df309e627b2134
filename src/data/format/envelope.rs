//! Kafka records with named fields, as JSON or CSV: `kcat -J`, rpk, Redpanda Console, AKHQ, Kafbat, Confluent downloads,
//! REST Proxy and Lambda events.

// Manual: `kcat -J`, rpk, Redpanda Console, AKHQ, Kafbat UI, Confluent | JSON or CSV records with `key`, `partition` and `offset`. An omitted key is null.
// Manual: REST Proxy | Consumed records. Keys of the binary format are decoded from base64.
// Manual: AWS Lambda | Kafka events, all partitions. Keys are decoded from base64.

use alloc::{string::String, vec::Vec};

use super::Schema;
use crate::{
    data::{
        model::{
            Dialect, Form, KeyCoding, Row, Warning, WarningKind,
            names::{Meaning, is_in_payload},
            values,
        },
        text::find,
    },
    key::encoded::base64,
};

/// Each tool with a field that only it writes.
const SIGNATURES: [(&str, &str); 6] = [
    ("kcat", "tstype"),
    ("redpanda-console", "partitionID"),
    ("akhq", "exceptions"),
    ("kafbat", "keySerde"),
    ("kafbat", "keyFormat"),
    ("confluent", "exceededFields"),
];
/// The fields that say how a tool deserialized the key.
const DESERIALIZERS: [&str; 5] = ["key.encoding", "keySerde", "keyFormat", "keySchemaId", "key_schema_id"];
/// Their values for keys that are shown as they were sent.
const VERBATIM: [&str; 8] = ["text", "string", "utf8", "json", "null", "none", "unknown", ""];

fn outer(name: &str) -> &str {
    name.split('.').next().unwrap_or(name)
}

/// The name of the key field if these are the fields of Kafka records. It is not among `names` when every sampled key is
/// an object, or null and omitted.
pub(crate) fn key_field(names: &[String]) -> Option<&str> {
    let field = |wanted: &str| names.iter().map(|name| outer(name)).find(|name| name.eq_ignore_ascii_case(wanted));
    let any = |wanted: &[&str]| wanted.iter().any(|name| field(name).is_some());
    let (has_partition, has_offset) = (any(&["partition", "partitionID", "partition_id"]), any(&["offset"]));
    let Some(key) = field("key") else {
        let has_other_key = names.iter().any(|name| {
            !is_in_payload(name) && matches!(Meaning::of(name), Meaning::Key | Meaning::Id | Meaning::Entity)
        });
        return (has_partition && has_offset && any(&["value", "value_size", "payload", "content"]) && !has_other_key)
            .then_some("key");
    };
    let is_wrapped = any(&["partitionID"]) && names.iter().any(|name| name.starts_with("key.payload"))
        || names.iter().any(|name| name == "key.encoding");
    let has_payload = names.iter().any(|name| is_in_payload(name));
    (has_partition && has_offset || has_payload).then_some(if is_wrapped { "key.payload" } else { key })
}

/// The bytes of padded base64.
pub(crate) fn padded_base64(text: &str) -> Option<Vec<u8>> {
    base64(text.as_bytes()).ok().filter(|_| text.len().is_multiple_of(4) && !text.contains(['-', '_']))
}

pub(crate) fn several_topics(rows: &[Row], place: usize) -> Option<Warning> {
    let first = values(rows, place).next()?;
    values(rows, place)
        .find(|topic| *topic != first)
        .map(|other| Warning::new(WarningKind::SeveralTopics, &[first, ", ", other].concat()))
}

pub(crate) fn schema(text: &[u8], dialect: &Dialect, names: &[String], rows: &[Row]) -> Option<Schema> {
    let place = |wanted: &str| names.iter().position(|name| name == wanted);
    let column = |name: &str| values(rows, place(name).unwrap_or(usize::MAX));
    let field = key_field(names)?;
    let key = place(field)?;
    let example = column(field).next().map_or("", String::as_str);
    let only = |allowed: &[&str]| names.iter().all(|name| allowed.contains(&name.as_str()));
    let is_lambda = matches!(dialect.path.as_slice(), [.., Some(name), None] if name == b"records")
        && (place("timestampType").is_some() || find(text, "\"eventSource\"").is_some());
    let is_binary_proxy = dialect.form == Form::JsonArray
        && only(&["topic", "key", "value", "partition", "offset"])
        && place("value").is_some()
        && column(if example.is_empty() { "value" } else { "key" })
            .any(|text| !text.bytes().all(|byte| byte.is_ascii_digit()))
        && column("key").chain(column("value")).all(|text| padded_base64(text).is_some());
    let is_rpk = dialect.form.is_json()
        && place("topic").and(place("timestamp")).is_some()
        && only(&["topic", "key", "value", "value_size", "headers", "timestamp", "partition", "offset"]);
    let tool = [(is_lambda, "lambda"), (is_binary_proxy, "rest-proxy"), (is_rpk, "rpk")]
        .into_iter()
        .chain(SIGNATURES.map(|(tool, name)| (place(name).is_some(), tool)))
        .find_map(|(is, tool)| is.then_some(tool));

    let mut warnings: Vec<Warning> = place("topic").and_then(|topic| several_topics(rows, topic)).into_iter().collect();
    // The proxy's JSON format has the same fields, and `BBCA` is valid base64.
    if is_binary_proxy && !column("key").chain(column("value")).any(|text| text.ends_with('=')) {
        warnings.push(
            Warning::new(WarningKind::Base64Decoded, example).or("base64", "false").confirmed_by("base64", "true"),
        );
    }
    let is_object = names.iter().any(|name| name.strip_prefix(field).is_some_and(|rest| rest.starts_with('.')));
    let is_verbatim = |value: &String| VERBATIM.iter().any(|known| value.eq_ignore_ascii_case(known));
    if is_object || DESERIALIZERS.iter().any(|name| !column(name).all(is_verbatim)) {
        warnings.push(Warning::new(WarningKind::Deserialized, example).confirmed_by("key", field));
    }
    let null_flag = place("key.isPayloadNull").map(|place| place as u32);
    let coding = KeyCoding { base64: is_lambda || is_binary_proxy, null_flag, optional: true, repair: None };
    Some(Schema { tool, key: key as u32, coding, warnings, ..Schema::default() })
}
