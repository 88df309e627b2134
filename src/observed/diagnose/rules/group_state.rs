//! Whether the group has consumers for all its partitions.
//!
//! - `rebalancing`: The output says that the group is rebalancing.
//! - `no-consumers`: The group has no members, and its offsets are not seen to move.
//! - `manual-assignment`: The group has no members, but offsets moved between two snapshots.
//! - `unassigned`: Some partitions have no consumer, or get records but have no row in the group. It is only a risk if that is a
//!   whole topic.
//! - `share-group`: The group is a share group, so only its lag is checked.

use alloc::{vec, vec::Vec};

use super::{Case, Confidence, Finding, FindingKind, FindingPanel, Outcome, Remark, Rule, RuleKind, Step, Wording};
use crate::observed::{
    GroupType,
    diagnose::progress::Progress,
    model::ObservedTopic,
    stats::{at, indexes},
};

pub(super) const RULE: Rule = Rule { kind: RuleKind::GroupState, panel: FindingPanel::Consumers, check };

fn check(case: &Case) -> Vec<Outcome> {
    let observations = case.observations;
    let Some(group) = &observations.group else { return Vec::new() };
    if group.is_rebalancing {
        return vec![Outcome::Problem(Finding::new(FindingKind::Rebalancing).step(Step::Again), Confidence::Certain)];
    }
    if group.members == Some(0) {
        if Progress::of(observations).positions.iter().any(|position| position.has_moved() == Some(true)) {
            return vec![Outcome::Clear(Finding::new(FindingKind::ManualAssignment))];
        }
        let finding =
            Finding::new(FindingKind::NoConsumers).remark_if(observations.total_lag().is_some(), Remark::TotalLag);
        let finding = finding.count("lag", observations.total_lag().unwrap_or(0)).step(Step::Start);
        return vec![Outcome::Problem(finding, Confidence::Certain)];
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
            if is_whole_topic { Outcome::Risk(finding) } else { Outcome::Problem(finding, Confidence::Certain) };
        (!unread.is_empty()).then_some(outcome)
    });
    unassigned.chain(observations.topics.iter().filter_map(unlisted)).collect()
}

/// Partitions that get records, and have no row in a description of the group that has other partitions of their topic.
fn unlisted(topic: &ObservedTopic) -> Option<Outcome> {
    let has_no_row = |index: usize| topic.consumers[index].is_none() && at(&topic.lag, index).is_none();
    let unread = indexes(topic.consumers.len(), &|index| has_no_row(index) && at(&topic.recent, index) > Some(0));
    let finding =
        Finding::new(FindingKind::Unassigned).worded(Wording::Unlisted).about(&topic.name).numbers("list", &unread);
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
