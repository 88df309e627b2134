//! Descriptions of a chart's subject and of its marks, for captions, tooltips and screen readers.
//!
//! A *mark* is an element of a chart, such as a key's line or a partition's bar. A [`Pick`] identifies one.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{Text, Voice, names, panel::mapping::bars, ranges};
use crate::{
    key::Format,
    report::{KeyRow, Overall, PartitionRow, Pick, Report, TopicSettings, flows::Source},
    scenario::TopicId,
};

/// Every compared topic with its settings, as in "orders, 6 partitions, Java; payments, 8 partitions, Java".
pub(super) fn topics_subject(voice: &Voice) -> String {
    voice.topics().map(|topic| topic_subject(voice, topic.settings)).collect::<Vec<_>>().join("; ")
}

/// A topic's name, partition count and client, and its key format and key columns where they matter.
pub(super) fn topic_subject(voice: &Voice, topic: &TopicSettings) -> String {
    let Voice { report: Report { settings, .. }, words, .. } = voice;
    let count = voice.count_if_any("say.partitions", topic.partitions);
    let mut parts = Vec::from([voice.topic_name(topic), count.plain(), names::client(&topic.client, words)]);
    let any_format_is_not_text = [&settings.a, &settings.b].iter().any(|topic| topic.format != Format::Text);
    if any_format_is_not_text {
        parts.push(names::format(topic, words));
    }
    if settings.columns.len() > 1 {
        parts.push(format!("{} {}", voice.plain_message("topic.key"), topic.key.join(" + ")));
    }
    parts.join(", ")
}

/// The description of a mark; `None` if the report does not list it.
pub(super) fn describe(voice: &Voice, pick: &Pick) -> Option<Text> {
    match *pick {
        Pick::Key { id } => Some(describe_key(voice, voice.report.keys.rows.iter().find(|row| row.id == id)?)),
        Pick::Pair { a, b } => Some(describe_partition_pair(voice, a, b)),
        Pick::Partition { topic, partition, last } => Some(describe_partitions(voice, topic, partition, last)),
        Pick::Count { count } => describe_partition_count(voice, count),
        Pick::Member { member } => describe_consumer(voice, member),
        Pick::Master { master } => describe_master(voice, master),
    }
}

/// "BBCA: 0 in orders, 2 in payments, different partition".
fn describe_key(voice: &Voice, row: &KeyRow) -> Text {
    let [a, b] = row.routes().map(|route| names::route(route, &voice.words));
    let answer = voice.plain_message(match row.lines_up {
        // "no fixed partition"
        None => "keys.neither",
        // "same partition"
        Some(true) => "keys.linesUp",
        // "different partition"
        Some(false) => "keys.doesNot",
    });
    let [topic_a, topic_b] = topic_names(voice);
    let key = voice.words.keys(row.key.as_deref(), row.key_b.as_deref());
    voice.message_with(
        "pick.key",
        &values![key = key, a = a, b = b, answer = answer, topicA = topic_a, topicB = topic_b],
    )
}

/// The keys that go to partition `a` in topic A and to partition `b` in topic B.
fn describe_partition_pair(voice: &Voice, a: u32, b: u32) -> Text {
    let cell = voice.report.alignment.rows.iter().find(|cell| (cell.a, cell.b) == (a, b));
    let (keys, share) = cell.map_or((0, None), |cell| (cell.keys, cell.share));
    let [topic_a, topic_b] = topic_names(voice);
    let values = values![
        a = a.to_string(),
        b = b.to_string(),
        n = keys,
        share = voice.percent(share),
        topicA = topic_a,
        topicB = topic_b
    ];
    let id = if voice.report.keys.has_only_record_counts {
        "pick.records" // "{topicA} {a}, {topicB} {b}: {share} of records"
    } else {
        "pick.pair" // "{topicA} {a}, {topicB} {b}: {n} keys"
    };
    voice.plural_message(id, &values, keys)
}

/// A partition with its load. A range of partitions that is rendered as one mark is only named.
fn describe_partitions(voice: &Voice, topic: TopicId, first: u32, last: u32) -> Text {
    let matches = bars::describe_partition(voice, Source { topic, partition: first });
    if let Some(matches) = matches.filter(|_| first == last) {
        return matches;
    }
    let topic = voice.topic(topic);
    let name = voice.topic_name(topic.settings);
    let Some(row) = partition_row(topic.load, first, last) else {
        return format!("{name} {}", ranges::range(first, last)).into();
    };
    let values = values![topic = name, n = first.to_string(), keys = row.keys, share = voice.percent(row.share)];
    let id = if voice.report.keys.has_only_record_counts {
        "pick.recordsOf" // "{topic} partition {n}: {share}"
    } else {
        "pick.partition" // "{topic} partition {n}: {keys} keys, {share}"
    };
    voice.plural_message(id, &values, row.keys)
}

/// The share of the keys that would match if topic B had this many partitions, and the share expected by chance.
fn describe_partition_count(voice: &Voice, count: u32) -> Option<Text> {
    let row = voice.report.alignment.by_count.iter().find(|row| row.count == count)?;
    let values = values![count = count, share = voice.percent(row.share_keys), chance = voice.percent(row.chance)];
    // "{count} partitions: {share} of keys match, {chance} expected"
    Some(voice.plural_message("pick.count", &values, count))
}

/// A consumer's partitions and share of the load. In a share group it has no partitions of its own.
fn describe_consumer(voice: &Voice, number: u32) -> Option<Text> {
    if voice.report.settings.is_share_group() {
        // "consumer {n}: records from any partition"
        return Some(voice.message_with("pick.anyPartition", &values![n = number.to_string()]));
    }
    let row = voice.report.consumers.rows.iter().find(|row| row.member == number)?;
    let [topic_a, topic_b] = topic_names(voice);
    let values = values![
        n = number.to_string(),
        share = voice.percent(row.share),
        // Up to two topics: "consumer {n}: {a} of {topicA}, {b} of {topicB}, {share} of the load"
        a = ranges::partitions(&row.a),
        b = ranges::partitions(&row.b),
        topicA = topic_a,
        topicB = topic_b,
        // Three or more: "consumer {n}: {partitions}, {share} of the load"
        partitions = voice.plural_message("say.partitions", &values![n = row.partitions], row.partitions),
    ];
    Some(voice.message_with("pick.member", &values))
}

/// A Redis master's slot ranges and number of keys.
fn describe_master(voice: &Voice, number: u16) -> Option<Text> {
    let row = voice.report.redis.masters.iter().find(|row| row.master == number)?;
    let values =
        values![master = number.to_string(), slots = ranges::slots(row, ranges::MAX_SLOT_RANGES), n = row.keys];
    // "master {master}: slots {slots}, {n} keys"
    Some(voice.plural_message("pick.master", &values, row.keys))
}

fn topic_names(voice: &Voice) -> [String; 2] {
    voice.pair().map(|topic| voice.topic_name(topic.settings))
}

/// The load of the partitions `first..=last`; `None` unless that is a single, listed partition.
pub(super) fn partition_row(load: Overall<'_>, first: u32, last: u32) -> Option<&PartitionRow> {
    if first != last {
        return None;
    }
    load.rows.iter().find(|row| row.partition == first)
}
