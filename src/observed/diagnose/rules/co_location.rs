//! Whether equal partition numbers of topics with equal counts share a consumer. Kafka Streams takes care of that itself.
//!
//! - `pairs-parted`: Equal partition numbers are on different consumers. It is only a risk unless the topics are known to be joined.
//! - `healthy-unless-joined`: Equal partition numbers are on different consumers, and no other rule found anything.

use alloc::vec::Vec;

use super::{Case, Finding, FindingKind, FindingPanel, Outcome, Remark, Rule, RuleKind, Step};

pub(super) const RULE: Rule = Rule { kind: RuleKind::CoLocation, panel: FindingPanel::Consumers, check };

fn check(case: &Case) -> Vec<Outcome> {
    let Some(assignment) = case.assignment.as_ref().filter(|assignment| assignment.can_simulate) else {
        return Vec::new();
    };
    let active = assignment.topics.iter().filter(|topic| !case.observations.is_silent(topic)).count();
    if active < 2 && !case.is_joined() {
        return Vec::new();
    }
    let now = &assignment.now;
    let finding = Finding::new(FindingKind::PartitionsSplit).count("split", now.split).count("numbers", now.numbers);
    // No assignor can put two topics on a consumer that subscribes to one.
    let is_separate = assignment.reads_one_topic_each();
    let uses_range = assignment.group.assignor.is_some_and(|id| id.contains("range"));
    let finding = finding
        .remark_if(uses_range && !is_separate, Remark::OtherRange)
        .remark_if(is_separate, Remark::SubscriptionsDiffer)
        .steps((is_separate || uses_range).then_some(Step::CompareSubscriptions))
        .steps((!uses_range).then_some(Step::CoAssign));
    Vec::from_iter((now.split > 0).then_some(Outcome::problem_if_joined(case, finding)))
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn streams_tasks_of_different_subtopologies_may_be_apart() {
        assert_eq!(RULE.on("source+group;owner+a+1,2;owner+b+2,1"), "risk pairs-parted");
        assert_eq!(RULE.on("source+group;type+streams-classic;owner+a+1,2;owner+b+2,1"), "");
    }
}
