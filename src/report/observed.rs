//! Diagnoses cluster output (the pasted output of Kafka and Redis tools) with the help of the rest of the scenario.
//!
//! The rules are in [`crate::observed::diagnose`]. This module supplies what they cannot read from the output: the sampled records of
//! topic A, the load that the keys predict, and Redis hash tags. It also decides whether the diagnosis or the keys answer the question.
//!
//! | term | field | meaning |
//! |---|---|---|
//! | cluster output | `Scenario::observed` | the pasted output of tools |
//! | diagnosis | `Report::observed` | the findings about that output |
//! | sampled records | `Scenario::seen` | real records, with the partitions that they were read from |
//! | input table | `Scenario::data` | the given or generated data, with all its columns |
//! | keys | `Scenario::rows` | the keys to evaluate, usually taken from the input table; they have no partitions until they are hashed |

use alloc::{boxed::Box, collections::BTreeSet, format, string::String, vec, vec::Vec};
use core::cell::OnceCell;

use super::{Report, evidence::Found, label};
use crate::{
    hash::crc32,
    observed::{
        Diagnosis, Field, Note, Observed, SourceKind,
        diagnose::{Caveat, Context, Finding, FindingKind, FindingPanel, ObservedTopic, Sample},
    },
    order::tree_of,
    partitioner::{PartitionCount, Placement, Rule, catalog::ROWS as CLIENTS},
    redis,
    scenario::{Join, Panel, Scenario, Seen, Setting, Topic, TopicId},
    tone::Tone,
};

/// The maximum number of keys that are hashed here. This work is not cached and cannot pause.
const MAX_KEYS: usize = 50_000;
/// The minimum number of sampled records of a partition from which a cause is inferred.
const MIN_SAMPLED_RECORDS: u64 = 20;
/// The maximum number of sampled keys that each partitioner is tested with.
const MAX_TESTED_KEYS: usize = 200;
/// A client is named only if the chance that some wrong partitioner fits every sampled key is less than 1 in this number.
const MIN_ODDS: u64 = 1000;
/// The number of a slot's keys whose hash tags are tried as its majority tag. The limit keeps that search linear in the number of keys.
const MAX_TAG_CANDIDATES: usize = 20;

impl Report {
    /// The diagnosis of cluster output, if [`answer`](Self::answer) is based on it; `None` if the answer is computed from keys.
    ///
    /// [`observed`](Self::observed) has the diagnosis in both cases.
    pub fn observations(&self) -> Option<&Diagnosis> {
        self.observed.as_deref().filter(|diagnosis| diagnosis.shown)
    }

    /// Why pasted configuration leaves the bytes of this topic's keys unknown, unless a sample shows them.
    pub(crate) fn unknown_key_bytes(&self, topic: TopicId) -> Option<Note> {
        let diagnosis = self.observed.as_ref().filter(|_| topic == TopicId::A && !self.has_sampled_records(topic))?;
        Note::UNKNOWN_BYTES.into_iter().find(|note| diagnosis.has_note(*note))
    }
}

/// Diagnoses the scenario's cluster output; `None` if it has none.
///
/// `producers_a` is the result of identifying topic A's producers from its sampled records. `answers_panel` tells whether a finding
/// answers the selected panel's question, so that it can replace the answer that is computed from keys.
pub(super) fn report(
    scenario: &Scenario,
    producers_a: Option<&Found>,
    answers_panel: &dyn Fn(&Finding) -> bool,
) -> Option<Box<Diagnosis>> {
    let cluster_output = &scenario.observed;
    if cluster_output.sources.is_empty() {
        return None;
    }
    let mut diagnosis = Box::new(diagnose(scenario, producers_a));
    // What was not read belongs to the commands as they were pasted, not to later edits.
    let checksum = scenario.redis.command.as_ref().map(|text| u64::from(crc32(text)));
    diagnosis
        .caveats
        .retain(|caveat| !matches!(caveat, Caveat::Note { note: Note::UnreadCommands, m, .. } if Some(*m) != checksum));
    // The Redis panel needs no keys to evaluate a command that the user typed.
    let has_redis_command = scenario.evaluates_command();
    let headline_finding = diagnosis.lead(scenario.view.panel.id());
    // Nor do the settings need any for these questions. An error without partition counts says more about a join than they do.
    let settings_can_answer = match scenario.view.panel {
        Panel::Mapping => {
            scenario.compares_topics() && headline_finding.is_none_or(|finding| finding.id != FindingKind::CountUnknown)
        }
        Panel::Consumers | Panel::Change => headline_finding.is_none(),
        _ => false,
    };
    let keys_can_answer =
        !scenario.rows.is_empty() || has_redis_command || (cluster_output.computed && settings_can_answer);
    let output_can_answer = headline_finding.is_some_and(answers_panel);
    let user_prefers_keys = cluster_output.computed;
    let has_input_table = !scenario.data.is_empty();
    diagnosis.has_keys = has_input_table;
    // Whether the user can switch between the two answers, and whether the one from cluster output is shown.
    diagnosis.switchable = keys_can_answer && output_can_answer;
    diagnosis.shown = !keys_can_answer || (output_can_answer && !user_prefers_keys);
    Some(diagnosis)
}

/// Runs the rules on the cluster output. Their [`Context`] has callbacks, with which they ask about a topic or slot in that output.
fn diagnose(scenario: &Scenario, producers_a: Option<&Found>) -> Diagnosis {
    let records_a = &scenario.seen[TopicId::A.index()];
    // Output that does not name its topic is taken to be about topic A.
    let is_topic_a = |topic: &ObservedTopic| topic.name.is_empty() || topic.name == scenario.a.name;
    // `assumed` lists the settings that the user has not given.
    let user_chose_client = !scenario.assumed.contains(&Setting::Client(TopicId::A));
    let producer_clients = producers_a.map_or_default(identified_clients);
    let chosen_client = |topic: &ObservedTopic| -> Option<String> {
        if user_chose_client && is_topic_a(topic) { Some(scenario.a.client.id().into()) } else { None }
    };
    let partition_sample = |topic: &ObservedTopic, partition: u32| {
        if !is_topic_a(topic) {
            return None;
        }
        let count = PartitionCount::new(topic.partitions?)?;
        let earlier_count = match producers_a.map(|found| found.identified_producers().collect::<Vec<_>>()).as_deref() {
            Some([only]) if only.partitions < count.get() => Some(only.partitions),
            _ => None,
        };
        Some(Sample { earlier_count, ..summarize_partition(&scenario.a, records_a, count, partition)? })
    };
    let sampled_partitions: OnceCell<BTreeSet<u32>> = OnceCell::new();
    let is_fully_sampled = |topic: &ObservedTopic| {
        let sampled = sampled_partitions.get_or_init(|| tree_of(records_a.iter().map(|entry| entry.partition)));
        let is_covered =
            |partition: u32| sampled.contains(&partition) || topic.load().get(partition as usize) == Some(&Some(0));
        is_topic_a(topic) && !sampled.is_empty() && topic.partitions.is_some_and(|count| (0..count).all(is_covered))
    };
    let load_from_keys = |topic: &ObservedTopic| {
        // A sample has a fixed number of records from each partition, so its keys do not predict the load.
        let is_sample = !records_a.is_empty();
        let has_same_count = topic.partitions == Some(scenario.a.partitions.get());
        if is_topic_a(topic) && !is_sample && has_same_count { predicted_load(scenario) } else { Vec::new() }
    };
    let redis_cluster_context = scenario.observed_context();
    let context = Context {
        panel: FindingPanel::from_id(scenario.view.panel.id()),
        is_joined: user_declared_join(scenario),
        client: &chosen_client,
        writers: &producer_clients,
        sample: &partition_sample,
        is_fully_sampled: &is_fully_sampled,
        is_keyless: &|topic| is_topic_a(topic) && is_keyless(records_a),
        computed: &load_from_keys,
        tag: &|slot| majority_hash_tag(scenario, slot),
        // The Redis masters, and whether the user gave their slot ranges.
        ..redis_cluster_context
    };
    let diagnosis = Diagnosis::new(&scenario.observed, &context);
    Diagnosis { group_with_problem: group_with_problem(&scenario.observed, &diagnosis), ..diagnosis }
}

/// The first other consumer group with a problem. `None` if the user has selected the diagnosed group, or if that has a problem itself.
fn group_with_problem(output: &Observed, diagnosis: &Diagnosis) -> Option<String> {
    let has_problem = |diagnosis: &Diagnosis| diagnosis.findings.iter().any(|finding| finding.tone == Tone::Problem);
    if output.group == diagnosis.group || has_problem(diagnosis) {
        return None;
    }
    let of_group = |group: &str| {
        let sources = output.sources.iter().filter(|source| source.name(Field::Group) == group).cloned().collect();
        Diagnosis::new(&Observed { sources, interval: output.interval, ..Observed::default() }, &Context::default())
    };
    diagnosis.groups.iter().find(|group| **group != diagnosis.group && has_problem(&of_group(group))).cloned()
}

fn is_keyless(sampled: &Seen) -> bool {
    let records: u64 = sampled.iter().map(|entry| u64::from(entry.records)).sum();
    records >= MIN_SAMPLED_RECORDS && sampled.iter().all(|entry| entry.key.is_none())
}

/// Whether the user said that the topics are joined by key.
fn user_declared_join(scenario: &Scenario) -> bool {
    // The topics of a pasted topic description are compared as if they were joined, without the user having said so.
    let has_description = scenario.observed.sources.iter().any(|source| source.kind == SourceKind::Topics);
    let topic_b_is_from_example = scenario.assumed.contains(&Setting::Topics);
    scenario.join == Join::Keyed && !scenario.single && !topic_b_is_from_example && !has_description
}

/// The ids of the clients that certainly wrote a topic's records.
///
/// Only producers with the same partition count as the first are included: another count indicates a resize, not a second client.
/// They are in order of fit, and only consecutive repeats of a client are removed.
fn identified_clients(producers: &Found) -> Vec<String> {
    let Some(first) = producers.identified_producers().next() else { return Vec::new() };
    let at_same_count = producers.identified_producers().filter(|producer| producer.partitions == first.partitions);
    let mut clients: Vec<String> = at_same_count.map(|producer| producer.client.clone()).collect();
    clients.dedup();
    clients
}

/// Summarizes the sampled records of one partition of a topic with `count` partitions; `None` if there are too few.
///
/// `sampled` has one entry for each pair of a key and a partition, so a key that was found in two partitions counts twice.
fn summarize_partition(topic: &Topic, sampled: &Seen, count: PartitionCount, partition: u32) -> Option<Sample> {
    let entries: Vec<_> = sampled.iter().filter(|entry| entry.partition == partition).collect();
    let records: u64 = entries.iter().map(|entry| u64::from(entry.records)).sum();
    if records < MIN_SAMPLED_RECORDS {
        return None;
    }
    let most_frequent = entries.iter().max_by_key(|entry| entry.records)?;
    let other_keys = entries.iter().filter(|entry| entry.key != most_frequent.key);
    let second_most_records = other_keys.map(|entry| entry.records).max().unwrap_or(0);
    let offset_range = entries
        .iter()
        .filter_map(|entry| entry.offsets)
        .reduce(|[lowest, highest], [first, last]| [lowest.min(first), highest.max(last)]);
    let entries_in_all_partitions = sampled.len() as u64;
    let offsets_spanned = offset_range.map(|[first, last]| last.saturating_sub(first) + 1);
    let others = || sampled.iter().filter(|entry| entry.key != most_frequent.key).map(|entry| f64::from(entry.records));
    Some(Sample {
        dispersion: others().map(|records| records * records).sum::<f64>() / others().sum::<f64>().max(1.0),
        earlier_count: None,
        all_keys: entries_in_all_partitions,
        second_records: second_most_records.into(),
        span: offsets_spanned,
        records,
        keys: entries.len() as u64,
        key: most_frequent.key.map(key_label),
        is_key_empty: most_frequent.key.is_some_and(<[u8]>::is_empty),
        key_records: most_frequent.records.into(),
        client: matching_client(topic, sampled, count).map(String::from),
    })
}

/// The id of the first client in the catalog that hashes every sampled key to the partition in which it was found.
///
/// `None` if no client does, or if there are so few keys that a wrong one could do so by chance.
fn matching_client(topic: &Topic, sampled: &Seen, count: PartitionCount) -> Option<&'static str> {
    let serializer = topic.serializer();
    let usable_keys = sampled.iter().filter_map(|entry| {
        // Some clients treat an empty key as a null key.
        let key = entry.key.filter(|key| !key.is_empty())?;
        Some((serializer.bytes(key).ok()?, entry.partition))
    });
    let keys: Vec<_> = usable_keys.take(MAX_TESTED_KEYS).collect();
    // A wrong partitioner fits one key with a chance of 1 in `count`: with 10 partitions, it fits 5 keys with a chance of 1 in 100,000.
    // Trying every client in the catalog multiplies that chance by their number.
    let odds_against_one_client = u64::from(count.get()).saturating_pow(keys.len() as u32);
    if odds_against_one_client <= MIN_ODDS * CLIENTS.len() as u64 {
        return None;
    }
    let client = CLIENTS.iter().filter(|client| matches!(client.rule, Rule::Hash(..))).find(|client| {
        let partitioner = client.partitioner();
        keys.iter().all(|(key, partition)| partitioner.place(Some(key), count) == Placement::At(*partition))
    })?;
    Some(client.id)
}

/// A sampled key as text, or as the number that `LongSerializer` or `IntegerSerializer` wrote.
fn key_label(key: &[u8]) -> String {
    // Text rarely starts with a control character, whereas the first byte of a big-endian number is usually 0.
    let looks_binary = key.first().is_some_and(|&byte| byte < b' ');
    if looks_binary {
        if let Ok(long) = <[u8; 8]>::try_from(key) {
            return format!("{}", i64::from_be_bytes(long));
        }
        if let Ok(integer) = <[u8; 4]>::try_from(key) {
            return format!("{}", i32::from_be_bytes(integer));
        }
    }
    label(key)
}

/// The weight that the keys give each partition of topic A, in thousandths.
///
/// Empty if there are no keys or more than [`MAX_KEYS`], or if any key has no fixed partition.
fn predicted_load(scenario: &Scenario) -> Vec<u64> {
    let (rows, topic) = (&scenario.rows, &scenario.a);
    // The input may be only the number of records in each partition, with no keys to hash.
    let has_only_record_counts = scenario.data.counted().is_some();
    if rows.is_empty() || rows.len() > MAX_KEYS || has_only_record_counts {
        return Vec::new();
    }
    let serializer = topic.serializer();
    let mut weights = vec![0_u64; topic.partitions.get() as usize];
    for row in 0..rows.len() {
        let key = rows.cell(row, 0).and_then(|key| serializer.bytes(key).ok());
        let Placement::At(partition) = topic.place(key.as_deref()) else { return Vec::new() };
        if let Some(weight) = weights.get_mut(partition as usize) {
            *weight = weight.saturating_add(rows.weight(row).thousandths());
        }
    }
    weights
}

/// The Redis hash tag, in braces, that more than half of the scenario's keys in a slot have; `None` unless at least two keys share it.
///
/// A key without a tag is hashed whole, so it counts as its own tag: `user` and `{user}:cart` share `{user}`.
fn majority_hash_tag(scenario: &Scenario, slot: u64) -> Option<String> {
    let keys = (0..scenario.rows.len().min(MAX_KEYS)).filter_map(|row| scenario.rows.cell(row, 0));
    let tags: Vec<_> = keys.filter(|key| u64::from(redis::slot(key).get()) == slot).map(redis::hashed_part).collect();
    for candidate in tags.iter().take(MAX_TAG_CANDIDATES) {
        let occurrences = tags.iter().filter(|tag| *tag == candidate).count();
        if occurrences >= 2 && occurrences * 2 > tags.len() {
            return Some(format!("{{{}}}", label(candidate)));
        }
    }
    None
}
