//! Whether the group has consumers for all its partitions.
//!
//! - `rebalancing`: The output says that the group is rebalancing. That is normal for a few seconds, so it is only a possible problem.
//! - `no-consumers`: The group has no members, and its offsets are not seen to move. A client that uses `assign()` is as plausible until
//!   records have waited for over a minute.
//! - `manual-assignment`: The group has no members, but offsets moved between two snapshots.
//! - `unassigned`: Some partitions have no consumer, or get records but have no row in the group. It is only a risk if that is a
//!   whole topic.
//! - `share-group`: The group is a share group, so only its lag is checked.

use alloc::{vec, vec::Vec};

use super::{Case, Confidence, Finding, FindingKind, FindingPanel, Outcome, Remark, Rule, RuleKind, Step, Wording};
use crate::observed::{
    GroupType, Note,
    diagnose::progress::{Progress, RARE_COMMITS},
    model::ObservedTopic,
    stats::{Stats, at, indexes},
};

pub(super) const RULE: Rule = Rule { kind: RuleKind::GroupState, panel: FindingPanel::Consumers, check };

fn check(case: &Case) -> Vec<Outcome> {
    let observations = case.observations;
    let Some(group) = &observations.group else { return Vec::new() };
    if group.is_rebalancing {
        return vec![Outcome::Problem(Finding::new(FindingKind::Rebalancing).step(Step::Again), Confidence::Possible)];
    }
    if group.members == Some(0) {
        return vec![without_members(case)];
    }
    if group.kind == GroupType::Share {
        return vec![Outcome::Undecided(Finding::new(FindingKind::ShareGroup), Step::Describe)];
    }
    let unassigned = observations.topics.iter().filter_map(|topic| {
        let unread = indexes(topic.consumers.len(), &|index| topic.consumers[index] == Some(0));
        let finding =
            Finding::new(FindingKind::Unassigned).about(&topic.name).numbers("list", &unread).step(Step::Members);
        // Offsets outlive a subscription.
        let is_whole_topic = unread.len() == topic.consumers.len();
        let outcome =
            if is_whole_topic { Outcome::Risk(finding) } else { Outcome::Problem(finding, Confidence::Likely) };
        (!unread.is_empty()).then_some(outcome)
    });
    let is_watched = observations.has_note(Note::CommitInterval);
    let unlisted = observations.topics.iter().filter_map(|topic| unlisted(topic, is_watched, group.holds_no_others));
    unassigned.chain(unlisted).collect()
}

fn without_members(case: &Case) -> Outcome {
    let (observations, progress) = (case.observations, Progress::of(case.observations));
    if progress.has_commits() {
        return Outcome::Clear(Finding::new(FindingKind::ManualAssignment));
    }
    let lag = observations.total_lag();
    let finding = Finding::new(FindingKind::NoConsumers)
        .remark_if(lag.is_some(), Remark::TotalLag)
        .count("lag", lag.unwrap_or(0));
    // A lag of 1 may be a transaction marker.
    let was_waiting = observations.topics.iter().any(|topic| Stats::of(&topic.lag_before).max > 1);
    if was_waiting && progress.blocked.is_empty() && progress.interval.is_none_or(|seconds| seconds > RARE_COMMITS) {
        return Outcome::Problem(finding.step(Step::Start), Confidence::Likely);
    }
    let finding = finding.worded(Wording::NoMembers).step(Step::Start);
    if progress.is_watched {
        Outcome::Undecided(finding.suspected(), Step::Again)
    } else {
        Outcome::Problem(finding.step(Step::Again), Confidence::Possible)
    }
}

/// Partitions that get records, and have no row in a description of the group that has other partitions of their topic.
///
/// Metrics may omit any partition, but `inspect` reads all committed offsets, even if it cannot list the members.
fn unlisted(topic: &ObservedTopic, is_watched: bool, holds_no_others: bool) -> Option<Outcome> {
    let partitions =
        if is_watched && Stats::of(&topic.lag).count > 0 { topic.lag.len() } else { topic.consumers.len() };
    let has_no_row = |index: usize| at(&topic.consumers, index).is_none() && at(&topic.lag, index).is_none();
    // A list of the members needs no offsets to show that nobody holds a partition.
    let may_have_records =
        |index| if holds_no_others { at(&topic.records, index) != Some(0) } else { at(&topic.recent, index) > Some(0) };
    let wording = if holds_no_others { Wording::NotHeld } else { Wording::Unlisted };
    let unread = indexes(partitions, &|index| has_no_row(index) && may_have_records(index));
    let finding = Finding::new(FindingKind::Unassigned).worded(wording).about(&topic.name).numbers("list", &unread);
    (!unread.is_empty()).then(|| Outcome::Problem(finding.step(Step::Members), Confidence::Likely))
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn a_group_without_members_may_assign_partitions_itself() {
        let empty = |end, lag| alloc::format!("source+group;members++0;end+t+{end};lag+t+{lag};owner+t+0");
        assert_eq!(RULE.on(&empty("5", "1")), "problem no-consumers");
        assert_eq!(RULE.on(&[empty("5", "1"), empty("90", "2")].join(";")), "clear manual-assignment");
    }

    #[test]
    fn a_topic_without_any_consumer_is_only_a_risk() {
        assert_eq!(RULE.on("source+group;owner+a+1,0"), "problem unassigned");
        assert_eq!(RULE.on("source+group;owner+a+1,1;owner+b+0,0"), "risk unassigned");
    }
}
