//! A `ProducerConfig values:` log or client properties. Only ids of our own catalogs leave this file, never a value of the input.

use alloc::{string::String, vec::Vec};

use super::{
    Output,
    text::{has, is_one_of, mentions, unquoted},
};
use crate::observed::source::Source;

/// Any of these marks a text as client configuration.
const SETTINGS: &str = "bootstrap.servers metadata.broker.list key.serializer key.deserializer partitioner.class partitioner.ignore.keys \
    partition.assignment.strategy group.remote.assignor group.protocol sasl.jaas.config sasl.password security.protocol partitioner";

/// The assignor with a protocol name or a Java class name.
pub fn assignor_id(name: &str) -> Option<&'static str> {
    let name = name.rsplit('.').next()?.trim_end_matches("Assignor");
    let ids = ["range", "roundrobin", "sticky", "cooperative-sticky", "uniform"];
    ids.into_iter().find(|id| id.eq_ignore_ascii_case(name) || id.replace('-', "").eq_ignore_ascii_case(name))
}

/// The settings that we know, also with Spring's prefixes, as environment variables, and in YAML or JSON.
fn settings<'a>(lines: &[&'a str]) -> Vec<(&'static str, &'a str)> {
    let setting = |line: &&'a str| {
        let (name, value) = line.split_once(['=', ':']).filter(|_| !line.trim_start().starts_with(['#', '!', '/']))?;
        let name: String =
            unquoted(name).chars().map(|c| if matches!(c, '_' | '-') { '.' } else { c.to_ascii_lowercase() }).collect();
        let is_named = |known: &&str| {
            name.strip_suffix(known)
                .is_some_and(|prefix| prefix.is_empty() || prefix.ends_with(['.', ' ', '\t', '"', '\'']))
        };
        let first = unquoted(value.trim().trim_matches(['[', ']', '}']).split(',').next()?);
        Some((SETTINGS.split(' ').find(is_named)?, first.strip_prefix("class ").unwrap_or(first)))
    };
    lines.iter().filter_map(setting).filter(|(_, value)| !matches!(*value, "" | "null")).collect()
}

pub fn read(lines: &[&str], output: &mut Output) {
    let settings = settings(lines);
    let is_log = mentions(lines, "ProducerConfig values:|ConsumerConfig values:|StreamsConfig values:");
    if !is_log
        && (settings.is_empty() || lines.iter().filter(|line| line.contains(['=', ':', '#'])).count() * 2 < lines.len())
    {
        return;
    }
    let get = |name: &str| settings.iter().rev().find(|(known, _)| *known == name).map(|(_, value)| *value);
    let class = |name| {
        get(name)
            .map(|value| if has(value, "org.apache.kafka.") { value.rsplit('.').next().unwrap_or("") } else { value })
    };
    let mut source = Source::new("config");
    match (class("partitioner.class"), get("partitioner")) {
        (Some("RoundRobinPartitioner"), _) => source.push("client", "java-round-robin", &[]),
        (Some("UniformStickyPartitioner"), _) => source.push("client", "java-ignore-keys", &[]),
        (Some("DefaultPartitioner"), _) => source.push("client", "java", &[]),
        (None, Some(name))
            if is_one_of(name, "random consistent consistent_random murmur2 murmur2_random fnv1a fnv1a_random") =>
        {
            source.push("client", &["librdkafka-", &name.to_ascii_lowercase().replace('_', "-")].concat(), &[]);
        }
        (Some(_), _) | (_, Some(_)) => source.push("note", "custom-partitioner", &[]),
        _ if get("partitioner.ignore.keys") == Some("true") => source.push("client", "java-ignore-keys", &[]),
        _ if get("key.serializer").is_some() => source.push("client", "java", &[]),
        _ => {}
    }
    if let Some(name) = class("key.serializer").map(|name| name.trim_end_matches("Serializer")) {
        match name {
            "String" => source.push("format", "text", &[]),
            _ if is_one_of(name, "short integer long float double boolean uuid") => {
                source.push("format", &name.to_ascii_lowercase(), &[]);
            }
            _ => source.push(
                "note",
                if has(name, "io.confluent.") { "schema-serializer" } else { "custom-serializer" },
                &[],
            ),
        }
    }
    let assignor =
        match (get("group.protocol").is_some_and(|name| is_one_of(name, "consumer")), get("group.remote.assignor")) {
            (true, Some("range")) => Some(Some("range-server")),
            (true, name) => Some(assignor_id(name.unwrap_or("uniform"))),
            (false, _) => get("partition.assignment.strategy").map(|name| {
                if name == "cooperative-sticky" { Some("librdkafka-cooperative-sticky") } else { assignor_id(name) }
            }),
        };
    match assignor {
        Some(Some(id)) => source.push("assignor", id, &[]),
        Some(None) => source.push("note", "custom-assignor", &[]),
        None => {}
    }
    if settings
        .iter()
        .any(|(name, value)| (has(name, "partition") || *name == "key.serializer") && get(name) != Some(value))
    {
        source.push("note", "several-clients", &[]);
    }
    output.sources.push(source);
}
