//! The headline of Consumers for three or more topics. It builds on the headline about the *pair*: the first two topics, A and B.
//!
//! An *outlier* is a joined topic that is not co-partitioned with the largest set of co-partitioned topics.

use alloc::string::String;

use crate::{
    report::{
        Report,
        kind::VerdictKind,
        panel::{
            consumers::{ConsumersAnswer, answer},
            mapping::MappingAnswer,
        },
    },
    say::{Sentence, Text, Voice, topics},
};

/// Extends, replaces or keeps the headline about the pair. An uneven assignment is the explanation of the load.
pub(super) fn sentence(voice: &Voice, answer: ConsumersAnswer, about_pair: Sentence) -> Sentence {
    let Sentence { lead, rest, .. } = widen_to_all_topics(voice, answer, about_pair);
    let uneven = uneven_assignment(voice);
    let is_about_load = matches!(answer, ConsumersAnswer::HotConsumer | ConsumersAnswer::Balanced);
    Sentence::new(lead, if is_about_load && !uneven.is_empty() { uneven } else { rest })
}

pub(super) fn applies(report: &Report) -> bool {
    report.has_three_or_more_topics() && !report.settings.is_share_group() && !report.has_only_settings()
}

/// Whether the headline names topics that are not co-partitioned, which no consumer group changes.
pub(in crate::say) fn names_outliers(report: &Report) -> bool {
    applies(report) && is_about_outliers(report, answer(report))
}

/// What a headline about outliers has no room for.
pub(super) fn caveat(voice: &Voice, answer: ConsumersAnswer) -> Text {
    if names_outliers(voice.report) {
        topics::caveat(voice, |voice| super::about_topics_a_and_b(voice, answer))
    } else {
        Text::default()
    }
}

fn widen_to_all_topics(voice: &Voice, answer: ConsumersAnswer, about_pair: Sentence) -> Sentence {
    if let Some([a, b]) = topics_split_by_assignor(voice.report).filter(|_| is_beyond_pair(answer)) {
        // "Matching partitions of {a} and {b} are on different consumers."
        return Sentence::new(with_topic_names(voice, "topics.split", a, b), Text::default());
    }
    match answer {
        _ if is_about_outliers(voice.report, answer) => topics::headline(voice, about_pair),
        ConsumersAnswer::KeysTogether if is_co_located_in_all_topics(voice.report) => {
            let topic_count = voice.report.settings.topics;
            // "Each key has the same consumer in all {n} topics."
            Sentence::new(voice.count_if_any("topics.together", topic_count), about_pair.rest)
        }
        ConsumersAnswer::KeysSplit | ConsumersAnswer::KeysTogether => limit_to_pair(voice, about_pair),
        // The other answers, such as idle consumers, need no change.
        _ => about_pair,
    }
}

/// Whether a topic other than A and B has a key on another consumer, either because of the assignor or because it is an outlier.
fn is_beyond_pair(answer: ConsumersAnswer) -> bool {
    matches!(
        answer,
        ConsumersAnswer::TopicsDiffer | ConsumersAnswer::Unassigned(MappingAnswer::Verdict(VerdictKind::TopicsDiffer))
    )
}

fn is_about_outliers(report: &Report, answer: ConsumersAnswer) -> bool {
    if is_beyond_pair(answer) {
        topics_split_by_assignor(report).is_none()
    } else {
        answer == ConsumersAnswer::KeysSplit && report.outliers().next().is_some()
    }
}

/// Starts the headline with "Compared pair, {a} and {b}:", because it may not hold for the other topics.
fn limit_to_pair(voice: &Voice, about_pair: Sentence) -> Sentence {
    let settings = &voice.report.settings;
    let prefix = with_topic_names(voice, "topics.pair", &settings.a.name, &settings.b.name);
    Sentence::new(Text::join([prefix, about_pair.lead]), about_pair.rest)
}

/// The names of two co-partitioned topics whose equal partition numbers the assignor gives to different consumers.
fn topics_split_by_assignor(report: &Report) -> Option<&[String; 2]> {
    report.consumers.split.as_ref()
}

fn is_co_located_in_all_topics(report: &Report) -> bool {
    topics_split_by_assignor(report).is_none() && are_all_co_partitioned(report)
}

fn are_all_co_partitioned(report: &Report) -> bool {
    // Co-partitioned topics have the same class, and classes are numbered from the largest.
    const LARGEST_CLASS: u32 = 0;
    report.topics.iter().all(|topic| topic.class == LARGEST_CLASS)
}

/// The message `id`, with two topics' names as `{a}` and `{b}`.
fn with_topic_names(voice: &Voice, id: &str, a: &str, b: &str) -> Text {
    voice.message_with(id, &values![a = voice.shorten(a), b = voice.shorten(b)])
}

/// A remark if some consumers have at least two partitions more than others. A difference of one is often unavoidable.
fn uneven_assignment(voice: &Voice) -> Text {
    let [fewest_partitions, most_partitions] = voice.report.consumers.partitions_each;
    if most_partitions <= fewest_partitions + 1 {
        return Text::default();
    }
    let assignor = super::assignor_subject(voice);
    // "{assignor} assigns {n} partitions to some consumers and {m} to others."
    voice.message_with("topics.piled", &values![assignor = assignor, n = most_partitions, m = fewest_partitions])
}
