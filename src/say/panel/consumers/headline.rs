//! The headline of Consumers: whether one consumer reads each key in both topics or, without a join, whether the work is spread.
//!
//! A key or a partition number is *co-located* if the same consumer reads it in topics A and B, and *split* otherwise. A headline is a
//! [`Sentence`]: its `lead` is the answer, and its `rest` the explanation. An empty [`Text`] adds nothing to it.

use alloc::string::ToString;

use crate::{
    assignor::Assignor,
    report::{
        KeyRow, Report,
        panel::consumers::{ConsumersAnswer, answer, depends_on_history},
    },
    say::{Sentence, Text, Voice, fields, headline, names, pair},
    scenario::TopicId,
};

mod all_topics;
mod balance;
mod without_keys;

pub(in crate::say) use all_topics::names_outliers;

/// The answer and its explanation, with the editable group size and partition counts. If the user pinned (selected) a key, its partitions
/// and consumers replace the explanation, as does the result of a rebalance.
pub(super) fn sentence(voice: &Voice) -> Sentence {
    let report = voice.report;
    let answer = answer(report);
    let mut sentence = about_topics_a_and_b(voice, answer);
    if all_topics::applies(report) {
        sentence = all_topics::sentence(voice, answer, sentence);
    }
    if has_rebalanced(voice) && !report.settings.is_share_group() {
        let moved = report.consumers.moved;
        sentence.rest = voice.plural_message("say.consumers.moved", &values![n = moved], moved);
    }
    let sentence = headline::with_pin(voice, sentence, |pinned| Some(partitions_and_consumers_of(voice, pinned)));
    let editable_settings = fields::group_and_counts(voice);
    Sentence { counts: editable_settings, ..sentence }
}

fn partitions_and_consumers_of(voice: &Voice, key: &KeyRow) -> Text {
    let consumers = headline::consumers_of(voice, key.member_a, key.member_b);
    Text::join([headline::describe_key(voice, key), consumers.unwrap_or_default()])
}

/// The headline about the first two topics, or about the only one.
fn about_topics_a_and_b(voice: &Voice, answer: ConsumersAnswer) -> Sentence {
    let Report { keys, settings, verdict, .. } = voice.report;
    match answer {
        ConsumersAnswer::NoKeys => headline::no_keys(voice),
        // `Unassigned` means that no key has a known consumer in both topics, for lack of keys or of fixed partitions.
        ConsumersAnswer::Unassigned(_) if keys.distinct == 0 => headline::no_keys(voice),
        ConsumersAnswer::Unassigned(_) => no_fixed_consumer(voice),
        ConsumersAnswer::ShareGroup => share_group(voice),
        ConsumersAnswer::ShareGroupBreaksJoin => share_group_breaks_join(voice),
        ConsumersAnswer::SingleKey => consumer_of_only_key(voice),
        ConsumersAnswer::IdleConsumers => balance::idle(voice),
        ConsumersAnswer::CountsDiffer
        | ConsumersAnswer::PartitionsSplit
        | ConsumersAnswer::EqualPartitions
        | ConsumersAnswer::UnequalPartitions => without_keys::sentence(voice, answer),
        ConsumersAnswer::KeysSplit if pair::rests_on_settings(voice) && verdict.failed().next().is_some() => {
            pair::without_keys(voice)
        }
        ConsumersAnswer::HotConsumer
        | ConsumersAnswer::Balanced
        | ConsumersAnswer::KeysSplit
        | ConsumersAnswer::TopicsDiffer
        | ConsumersAnswer::KeysTogether => {
            if settings.is_joined() {
                co_location(voice)
            } else {
                balance::sentence(voice, answer)
            }
        }
    }
}

/// What the answer leaves out, such as records with a null key, and what it assumes about the order of the topics.
pub(super) fn caveat(voice: &Voice) -> Text {
    let answer = answer(voice.report);
    let of_topics = all_topics::caveat(voice, answer);
    if matches!(answer, ConsumersAnswer::NoKeys | ConsumersAnswer::Unassigned(_)) {
        return of_topics;
    }
    let idle = if answer == ConsumersAnswer::IdleConsumers { Text::default() } else { idle_consumers(voice) };
    let order =
        if voice.report.settings.is_joined() { co_location_caveat(voice) } else { random_topic_order_caveat(voice) };
    let is_even = voice.report.has_only_settings() && voice.report.facts.group_doubts.utilization.is_some();
    let spread = if is_even { voice.message("own.group.evenSpread") } else { Text::default() };
    headline::with_exclusions(voice, Text::join([of_topics, idle, order, spread]))
}

/// The assignor as the subject of a sentence: a class name such as `RangeAssignor`, or else "The range assignor".
pub(super) fn assignor_subject(voice: &Voice) -> Text {
    let id = voice.report.settings.assignor_id();
    let name = names::users(id).first().map_or(id, |library| library.name);
    if name.starts_with(char::is_uppercase) {
        name.into()
    } else {
        voice.message_with("say.consumers.assignor", &values![name = name])
    }
}

/// How many partition numbers have different consumers in topics A and B.
fn split_numbers(voice: &Voice) -> Text {
    let group = &voice.report.consumers;
    let common = group.common_partitions;
    let values = values![assignor = assignor_subject(voice), n = common - group.co_located_partitions, m = common];
    voice.plural_message("say.consumers.splitNumbers", &values, common)
}

fn no_fixed_consumer(voice: &Voice) -> Sentence {
    let (report, sentence) = (voice.report, headline::no_fixed_partition(voice));
    let is_split = report.charted_connections().iter().any(|[_, split]| *split > 0);
    let Some(fan_out) = report.fan_out().filter(|_| is_split) else { return sentence };
    let [spread, other] =
        [fan_out.spread_topic, 1 - fan_out.spread_topic].map(|index| report.settings.topic(TopicId::PAIR[index]));
    let values = values![client = voice.client_name(spread), topic = voice.topic_name(other)];
    Sentence::new(sentence.lead, headline::with_exclusions(voice, voice.message_with("say.consumers.fanOut", &values)))
}

fn share_group(voice: &Voice) -> Sentence {
    let group_size = voice.report.consumers.members;
    // "Every consumer receives records, whatever the partition count."
    let lead = voice.plural_message("say.shared.all", &values![m = group_size], group_size);
    let key_ordering_is_lost = voice.message("say.shared.order");
    Sentence::new(lead, key_ordering_is_lost)
}

fn share_group_breaks_join(voice: &Voice) -> Sentence {
    // "No consumer is guaranteed to get a key from both topics."
    Sentence::new(voice.message("say.shared"), pair::split_by_assignor(voice))
}

fn consumer_of_only_key(voice: &Voice) -> Sentence {
    // The only key is all of the load, so its consumer is the busiest.
    let consumer = voice.report.consumers.busiest.unwrap_or(0);
    let values = values![n = consumer.to_string(), key = voice.short_key(headline::only_key(voice))];
    // "Consumer {n} reads {key}."
    Sentence::new(voice.message_with("own.reader", &values), Text::default())
}

/// With a join: how many keys are co-located, and why.
fn co_location(voice: &Voice) -> Sentence {
    let lead =
        if voice.report.keys.has_only_record_counts { co_located_records(voice) } else { co_located_keys(voice) };
    Sentence::new(lead, co_location_cause(voice))
}

/// How many keys one consumer reads in both topics.
fn co_located_keys(voice: &Voice) -> Text {
    let group = &voice.report.consumers;
    let co_located = group.keys_together;
    let total = group.keys;
    let values = values![n = co_located, m = total];
    if co_located == 0 {
        // "No key has the same consumer in both topics."
        voice.message("say.consumers.none")
    } else if co_located < total {
        // "Only {n} of {m} keys have one consumer for both topics."
        voice.plural_message("say.consumers.some", &values, co_located)
    } else if total == 2 {
        voice.message("say.consumers.both")
    } else {
        // "All {m} keys have the same consumer in both topics."
        voice.plural_message("say.consumers.all", &values, total)
    }
}

/// Some assignors take the topics in a random order. This warns of that if the order can change which partition numbers are co-located,
/// which it cannot in a new group with equal partition counts.
fn co_location_caveat(voice: &Voice) -> Text {
    let settings = &voice.report.settings;
    let topic_order_matters = has_rebalanced(voice) || settings.a.partitions != settings.b.partitions;
    if topic_order_matters { random_topic_order_caveat(voice) } else { Text::default() }
}

/// Why the keys are co-located or split.
fn co_location_cause(voice: &Voice) -> Text {
    let group = &voice.report.consumers;
    let assignor_splits_partition_numbers = group.co_located_partitions < group.common_partitions;
    let split_keys = group.keys - group.keys_together;
    let split_by_assignor = group.split_matching_keys;
    if split_keys > split_by_assignor && split_by_assignor > 0 {
        let values = values![all = split_keys, n = split_keys - split_by_assignor, m = split_by_assignor];
        voice.message_with("say.consumers.twoCauses", &values)
    } else if split_keys > split_by_assignor {
        // Some split keys have different partition numbers in the two topics, which is not the assignor's fault.
        let (split, mismatched) = (split_keys, voice.report.alignment.keys_apart);
        let id = if split < mismatched { "say.consumers.apart.some" } else { "say.consumers.apart" };
        voice.plural_message(id, &values![n = split, m = mismatched], split)
    } else if assignor_splits_partition_numbers {
        split_numbers(voice)
    } else if group.charted.connects_keys {
        voice.message("say.consumers.byChance")
    } else {
        same_numbers(voice)
    }
}

/// That equal partition numbers share a consumer, and whether the assignor guarantees it.
fn same_numbers(voice: &Voice) -> Text {
    let id = if depends_on_history(voice.report) { "say.consumers.together.sticky" } else { "say.consumers.together" };
    voice.message_with(id, &values![assignor = assignor_subject(voice)])
}

/// Whether consumers have joined or left since the initial assignment.
fn has_rebalanced(voice: &Voice) -> bool {
    let membership_changes = voice.report.settings.step;
    membership_changes > 0
}

/// The share of the records that one consumer reads in both topics, if only record counts are known.
fn co_located_records(voice: &Voice) -> Text {
    let share = voice.report.consumers.share_weight;
    let id = match share {
        Some(1.0) => "say.consumers.records.all",
        // "Only {share} of records have one consumer for both topics."
        Some(share) if share > 0.0 => "say.consumers.records.some",
        _ => "say.consumers.records.none",
    };
    voice.message_with(id, &values![share = voice.percent(share)])
}

/// "{n} of {m} consumers are idle."; nothing if every consumer has a partition.
fn idle_consumers(voice: &Voice) -> Text {
    let group = &voice.report.consumers;
    if group.idle == 0 {
        return Text::default();
    }
    voice.plural_message("say.consumers.idle", &values![n = group.idle, m = group.members], group.idle)
}

/// Whether the assignor divides each topic separately, and so favours the same consumers in all.
pub(super) fn splits_each_topic(voice: &Voice) -> bool {
    matches!(
        voice.report.settings.assignor,
        Some(
            Assignor::Range
                | Assignor::RangeServer
                | Assignor::SaramaRange
                | Assignor::KafkaGoRange
                | Assignor::KafkaGoRoundRobin
                | Assignor::KafkaPythonRange
                | Assignor::Copartition
        )
    )
}

/// A caveat for assignors whose group leader takes the topics in a random order; nothing for other assignors, or with one topic.
fn random_topic_order_caveat(voice: &Voice) -> Text {
    let settings = &voice.report.settings;
    let shuffles_topics = settings.assignor.is_some_and(Assignor::draws_topics);
    if voice.report.is_single() || !shuffles_topics {
        return Text::default();
    }
    // "franz-go orders topics randomly; this assumes {a} is first."
    voice.message_with("say.consumers.drawn", &values![a = voice.topic_name(&settings.a)])
}
