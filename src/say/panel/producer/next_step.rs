//! What follows from a fault in sampled records, and one step, where no verified fix applies.

use super::sampled_topics;
use crate::{
    judge::{
        join::{Cause, Join},
        sample::Mixed,
        topic::{Fault, TopicFacts},
    },
    report::panel::producer::{ProducerAnswer, answer},
    say::{Voice, facts},
    scenario::TopicId,
};

/// The id of the message; `None` if nothing is wrong, or the headline already has the step.
pub(super) fn message(voice: &Voice) -> Option<&'static str> {
    match answer(voice.report) {
        ProducerAnswer::Fault(fault, topic) => of_fault(voice, fault, topic),
        ProducerAnswer::Join(Join::Broken(Cause::Counts | Cause::Partitioners | Cause::Misplaced)) => {
            Some("nextStep.join")
        }
        ProducerAnswer::NoPartitionerFits => Some("nextStep.noRule"),
        ProducerAnswer::Identified => {
            sampled_topics(voice).iter().any(|topic| topic.identification.unexplained > 0).then_some("nextStep.partly")
        }
        _ => None,
    }
}

fn of_fault(voice: &Voice, fault: Fault, topic: TopicId) -> Option<&'static str> {
    let sample = voice.report.evidence.judgement.topics.get(topic.index()).and_then(TopicFacts::sample);
    Some(match fault {
        Fault::NoKeys => return None,
        Fault::SplitKeys if sample.is_some_and(|sample| sample.is_scattered) => return None,
        Fault::MixedKeys(Mixed { schemas: Some(_), .. }) => "nextStep.schemas",
        Fault::MixedKeys(_) => "nextStep.formats",
        Fault::Pinned(_) => "nextStep.pinned",
        Fault::SplitKeys => "nextStep.split",
        Fault::SeveralProducers if !differ_only_in_count(voice, topic) => "nextStep.several",
        Fault::SeveralProducers if voice.report.evidence_of(topic)?.has_stale_producer() => "nextStep.stale",
        Fault::SeveralProducers => "nextStep.grown",
        Fault::EarlierCount(_) if facts::uses_old_count(voice, topic) => "nextStep.stale",
        Fault::EarlierCount(_) => "nextStep.earlier",
    })
}

fn differ_only_in_count(voice: &Voice, topic: TopicId) -> bool {
    let Some(found) = voice.report.evidence_of(topic) else { return false };
    let Some(first) = found.identified_producers().next() else { return false };
    found.identified_producers().all(|other| other.client == first.client && other.format == first.format)
}
