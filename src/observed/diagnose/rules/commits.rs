//! Whether the group commits the right offsets.
//!
//! - `never-committed`: A partition has a consumer and records, but no committed offset. For a whole topic without traffic, beside one
//!   with commits, that is only a note.
//! - `expired`: A committed offset is before the earliest offset of a topic that is not known to be compacted.
//! - `lag-of-one`: The lag is exactly 1 on three quarters of the partitions with records, and 0 on the rest.

use alloc::vec::Vec;

use super::{Case, Confidence, Finding, FindingKind, FindingPanel, Outcome, Rule, RuleKind, Step, Wording};
use crate::observed::{
    GroupType,
    diagnose::progress::Progress,
    model::ObservedTopic,
    stats::{at, indexes, sum},
};

pub(super) const RULE: Rule = Rule { kind: RuleKind::Commits, panel: FindingPanel::Consumers, check };

fn check(case: &Case) -> Vec<Outcome> {
    let (observations, progress) = (case.observations, Progress::of(case.observations));
    let uncommitted =
        observations.topics.iter().filter(|topic| !topic.uncommitted.is_empty() && !observations.is_silent(topic));
    let uncommitted = uncommitted.map(|topic| never_committed(topic, &progress));
    observations.topics.iter().filter_map(expired).chain(uncommitted).chain(lag_of_one(case)).collect()
}

fn expired(topic: &ObservedTopic) -> Option<Outcome> {
    let lost = |index| at(&topic.lag, index)?.checked_sub(at(&topic.retained, index)?);
    // An offset that was committed before a transaction marker is one short.
    let partitions = indexes(topic.lag.len(), &|index| lost(index) > Some(1));
    let finding = Finding::new(FindingKind::Expired).about(&topic.name).numbers("list", &partitions);
    let finding = finding.count("lost", sum(partitions.iter().copied().filter_map(lost))).step(Step::Resume);
    (!partitions.is_empty() && !topic.is_compacted).then_some(Outcome::Problem(finding, Confidence::Certain))
}

fn never_committed(topic: &ObservedTopic, progress: &Progress) -> Outcome {
    let records = sum(topic.uncommitted.iter().filter_map(|partition| at(&topic.records, *partition)));
    let finding = Finding::new(FindingKind::NeverCommitted).about(&topic.name).count("records", records);
    let finding = finding.numbers("list", &topic.uncommitted);
    let committing = progress.committing();
    let is_unread = |partition: &usize| {
        topic.traffic(*partition) > Some(0)
            && at(&topic.consumers, *partition).is_some_and(|consumer| committing.binary_search(&consumer).is_ok())
    };
    let finding = if topic.uncommitted.iter().all(is_unread) {
        finding.worded(Wording::OwnedUnread).step(Step::ReadAssigned)
    } else {
        finding.step(Step::Commit)
    };
    Outcome::Problem(finding, Confidence::Likely)
}

fn lag_of_one(case: &Case) -> Option<Outcome> {
    case.observations.group.as_ref().filter(|group| group.kind != GroupType::Share)?;
    let lags = case.observations.topics.iter().flat_map(|topic| {
        let with_records = (0..topic.lag.len()).filter(|partition| at(&topic.records, *partition) != Some(0));
        with_records.filter_map(|partition| topic.lag[partition])
    });
    let lags: Vec<_> = lags.collect();
    let (ones, all) = (sum(lags.iter().copied()), lags.len() as u64);
    if lags.iter().max() != Some(&1) || ones * 4 < all * 3 {
        return None;
    }
    let finding = Finding::new(FindingKind::LagOfOne).count("n", ones).count("m", all);
    // One record may just have arrived.
    Some(if ones == 1 {
        Outcome::Undecided(finding.suspected(), Step::CommitNext)
    } else {
        Outcome::Risk(finding.step(Step::CommitNext))
    })
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn an_empty_partition_needs_no_offset() {
        assert_eq!(RULE.on("source+group;end+t+50,70;lag+t+,0;owner+t+1,2"), "problem never-committed");
        assert_eq!(RULE.on("source+group;end+t+0,70;lag+t+,0;owner+t+1,2"), "");
    }
}
