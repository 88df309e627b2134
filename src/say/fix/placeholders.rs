//! The values of the placeholders, such as `{topic}`, in a fix's title, instructions and caveats (see `messages/fixes.en.json`).
//!
//! A fix is a list of edits, each a value for a *link field*: a setting's name in the scenario's URL form. The field `a` is topic A's
//! partition count, and `a.salt` its number of salt buckets. [`Fix::value`] looks up an edit.

use alloc::{format, string::String, vec::Vec};

use super::{FixKind, salt};
use crate::{
    key::Format,
    partitioner::catalog::is_kafka,
    report::{
        Fix,
        fix::{Requirement, group},
    },
    say::{Voice, checks, names, topics, words::Value},
    scenario::TopicId,
};

/// The maximum number of topics that are named when a fix breaks their co-partitioning.
const MAX_BROKEN_TOPICS: usize = 3;

/// The settings of any topic of the scenario, not only A or B.
pub(super) struct AnyTopic<'a> {
    id: TopicId,
    name: &'a str,
    client: &'a str,
    pub partitions: u32,
}

/// Every placeholder with its value for this fix. All messages of a fix get the same list, and each uses only a few entries.
pub(super) fn for_fix(voice: &Voice, fix: &Fix) -> [(&'static str, Value); 17] {
    let Voice { report, words, .. } = voice;
    let other_topic = report.settings.topic(target_topic(fix).other());
    let client_id = affected_client(voice, fix);
    let catalog_row = names::row_of(client_id);
    let client_name = names::client(client_id, words);
    let partitioner_name = names::partitioner(client_id);
    values![
        // "Increase {topic} to {n} partitions", "Salt every {key} into …"
        topic = changed_topics(voice, fix),
        pair = super::scope::pair(voice),
        n = fix.partitions.map_or_default(|count| words.count(count)),
        key = new_key_name(voice, fix),
        // "Salt {keys} into {buckets} buckets", "… append a bucket number to {keyList} …"
        keys = salt::keys(voice, fix),
        buckets = new_setting(fix, "salt"),
        keyList = salt::list(voice, fix),
        // "The join needs {n}, because {other} cannot shrink.", "Works only together with the fix for {other}."
        other = voice.shorten(topic_that_forces_count(voice, fix).unwrap_or(&other_topic.name)),
        // "This is the default of {client}", "Set the producer of {topic} to {partitioner}"
        client = &*client_name,
        partitioner = if partitioner_name.is_empty() { &*client_name } else { &*partitioner_name },
        // "Needs {library} {version} or newer."
        library = catalog_row.map_or("", |row| names::library_name(row.client)),
        version = catalog_row.map_or("", |row| row.versions.trim_start_matches(">= ")),
        // "… a key serializer that writes {format}{order}." The fix copies the other topic's format.
        format = names::format(other_topic, words),
        order = byte_order_suffix(fix),
        // "Use {name} in the whole group"
        name = new_assignor_name(voice, fix),
        // "Still different: {left}."
        left = checks_still_failing(voice, fix),
        // "It breaks co-partitioning with {topics}"
        topics = broken_topics(fix),
    ]
}

/// The key columns that the fix sets, as in "region + user", or the word "key" if it names none.
fn new_key_name(voice: &Voice, fix: &Fix) -> String {
    let columns = new_key_columns(fix, " + ");
    // A column without a header is named by its number, which is not a noun.
    let is_unnamed = columns.split(" + ").all(|name| name.bytes().all(|byte| byte.is_ascii_digit()));
    if columns.is_empty() || (is_unnamed && matches!(fix.id, FixKind::Salt | FixKind::SaltAll)) {
        voice.plain_message("choices.plain")
    } else if is_unnamed {
        voice.message_with("fix.columnNumber", &values![n = columns]).plain()
    } else {
        columns
    }
}

/// The key columns that the fix sets, joined with `separator`; empty if it names none.
pub(super) fn new_key_columns(fix: &Fix, separator: &str) -> String {
    // In an edit, a newline separates the columns.
    new_setting(fix, "key").replace('\n', separator)
}

/// The byte order of the new key format if it is a binary integer, which clients in other languages must write as Java does.
fn byte_order_suffix(fix: &Fix) -> &'static str {
    match fix.format {
        Some(Format::Integer | Format::Long) => ", big-endian",
        _ => "",
    }
}

/// The client library's name for the assignor that the fix selects; empty if it selects none.
fn new_assignor_name(voice: &Voice, fix: &Fix) -> &'static str {
    let new_and_old_assignor = group::settings(fix, voice.report.settings.assignor);
    new_and_old_assignor.map_or("", |(new, _)| new.name)
}

/// The co-partitioning checks that fail even after the fix, as in "key, partitioner".
fn checks_still_failing(voice: &Voice, fix: &Fix) -> String {
    fix.leaves.iter().copied().map(|check| checks::subject(voice, check)).collect::<Vec<_>>().join(", ")
}

/// The topic that a fix is for; topic A for a fix of the consumer group or of Redis.
pub(super) fn target_topic(fix: &Fix) -> TopicId {
    fix.topic.unwrap_or(TopicId::A)
}

/// The value that a fix gives to a setting of its topic, such as `salt`; empty if it has no topic or leaves the setting unchanged.
pub(super) fn new_setting<'a>(fix: &'a Fix, setting: &str) -> &'a str {
    fix.topic.and_then(|topic| fix.value(&format!("{topic}.{setting}"))).unwrap_or_default()
}

/// Whether a fix edits the partition count of this topic.
fn resizes(fix: &Fix, topic: TopicId) -> bool {
    fix.value(&topic.id()).is_some()
}

fn all_topics<'a>(voice: &Voice<'a>) -> Vec<AnyTopic<'a>> {
    // The report lists the topics only if there are three or more.
    if voice.report.has_three_or_more_topics() {
        let rows = voice.report.topics.iter();
        rows.map(|row| AnyTopic { id: row.id, name: &row.name, client: &row.client, partitions: row.partitions })
            .collect()
    } else {
        let pair = voice.topics().map(|topic| (topic.id, topic.settings));
        pair.map(|(id, topic)| AnyTopic { id, name: &topic.name, client: &topic.client, partitions: topic.partitions })
            .collect()
    }
}

/// The topics whose partition count a fix changes, with their current counts.
pub(super) fn resized_topics<'a>(voice: &Voice<'a>, fix: &Fix) -> Vec<AnyTopic<'a>> {
    all_topics(voice).into_iter().filter(|topic| resizes(fix, topic.id)).collect()
}

/// The name of the fix's topic. If it resizes several: "both topics" for A and B, otherwise their names.
fn changed_topics(voice: &Voice, fix: &Fix) -> String {
    match resized_topics(voice, fix).len() {
        0 | 1 => voice.topic_name(voice.report.settings.topic(target_topic(fix))),
        2 if TopicId::PAIR.iter().all(|topic| resizes(fix, *topic)) => super::scope::pair(voice),
        _ => {
            let resized: Vec<_> = voice.report.topics.iter().filter(|topic| resizes(fix, topic.id)).collect();
            topics::list(voice, &resized)
        }
    }
}

/// The joined topic whose higher partition count the fix has to match, if any.
fn topic_that_forces_count<'a>(voice: &Voice<'a>, fix: &Fix) -> Option<&'a str> {
    if !fix.requires.iter().copied().any(|requirement| requirement == Requirement::JoinedCount) {
        return None;
    }
    all_topics(voice).into_iter().find(|topic| Some(topic.partitions) == fix.partitions).map(|topic| topic.name)
}

/// The id of the client that the messages name.
fn affected_client<'a>(voice: &Voice<'a>, fix: &'a Fix) -> &'a str {
    if let Some(new_producer) = &fix.client {
        return new_producer;
    }
    if let Some(consumer_library) = &fix.library {
        return consumer_library;
    }
    // Another system, such as Kinesis, is resized with its own tools, so the instructions name it.
    if let Some(not_kafka) = resized_topics(voice, fix).into_iter().find(|topic| !is_kafka(topic.client)) {
        return not_kafka.client;
    }
    &voice.report.settings.topic(target_topic(fix)).client
}

/// The topics whose co-partitioning the fix breaks, as in "a, b, c, +2".
fn broken_topics(fix: &Fix) -> String {
    let mut names: Vec<_> = fix.breaks.iter().take(MAX_BROKEN_TOPICS).cloned().collect();
    if fix.breaks.len() > MAX_BROKEN_TOPICS {
        names.push(format!("+{}", fix.breaks.len() - MAX_BROKEN_TOPICS));
    }
    names.join(", ")
}
