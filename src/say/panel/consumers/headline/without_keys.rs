//! The headline of Consumers from partition counts alone: how many partitions each consumer gets, and why.

use super::{assignor_subject, same_numbers, split_numbers, splits_each_topic};
use crate::{
    report::panel::consumers::ConsumersAnswer,
    say::{Sentence, Text, Voice, pair},
};

pub(super) fn sentence(voice: &Voice, answer: ConsumersAnswer) -> Sentence {
    let group = &voice.report.consumers;
    let is_split = group.co_located_partitions < group.common_partitions;
    let (lead, rest) = match answer {
        ConsumersAnswer::CountsDiffer if is_split => (pair::different_counts(voice), split_numbers(voice)),
        ConsumersAnswer::CountsDiffer => (pair::different_counts(voice), partitions_each(voice)),
        ConsumersAnswer::PartitionsSplit => (voice.message("own.group.split"), which_are_split(voice)),
        ConsumersAnswer::EqualPartitions if voice.report.settings.is_joined_by_key() => {
            (partitions_each(voice), same_numbers(voice))
        }
        _ => (partitions_each(voice), why_unequal(voice)),
    };
    Sentence::new(lead, rest)
}

/// "Each consumer gets 12 partitions."
fn partitions_each(voice: &Voice) -> Text {
    let [fewest, most] = voice.report.consumers.partitions_each;
    if fewest == most {
        voice.count_if_any("own.group.equal", most)
    } else {
        voice.plural_message("own.group.unequal", &values![n = most, m = fewest], most)
    }
}

fn why_unequal(voice: &Voice) -> Text {
    let group = &voice.report.consumers;
    let [fewest, most] = group.partitions_each;
    let utilization = voice.report.facts.group_doubts.utilization;
    match most - fewest {
        0 | 1 if utilization.is_some() => {
            voice.message_with("own.group.utilization", &values![share = voice.percent(utilization)])
        }
        0 => voice.message("own.group.noTraffic"),
        1 => voice.message_with("own.group.remainder", &values![n = group.partitions, m = group.members]),
        _ if splits_each_topic(voice) => {
            voice.message_with("say.members.perTopic", &values![assignor = assignor_subject(voice)])
        }
        _ => Text::default(),
    }
}

fn which_are_split(voice: &Voice) -> Text {
    match &voice.report.consumers.split {
        Some([a, b]) => {
            voice.message_with("own.group.splitTopics", &values![a = voice.shorten(a), b = voice.shorten(b)])
        }
        None => split_numbers(voice),
    }
}
