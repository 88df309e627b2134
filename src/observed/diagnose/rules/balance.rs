//! Whether the consumers have similar loads.
//!
//! - `unbalanced`: A consumer has 1.25× the mean load, and either two partitions more than another or an assignor that would lower it by
//!   15%. At 1.5× without such a remedy it is a risk.
//! - `no-assignment`: The output does not show every partition's consumer.
//! - `balance-undecided`: The consumers' totals are uneven, but small or from before partitions were added.
//! - `even-members`: The consumers' loads are about as even as the partitions allow.

use alloc::{vec, vec::Vec};

use super::{Case, Confidence, Finding, FindingKind, FindingPanel, Outcome, Remark, Rule, RuleKind, Step, Value};
use crate::judge::balance::{self, Balance, Subject, balance};
use crate::observed::{
    GroupType,
    diagnose::assignment::{Assignment, Distribution},
    model::Metric,
    stats::{Stats, sum},
};

pub(super) const RULE: Rule = Rule { kind: RuleKind::Balance, panel: FindingPanel::Consumers, check };

/// Another assignor is worth a restart if it leaves at most this part of the skew.
const BETTER: f64 = 0.85;

fn check(case: &Case) -> Vec<Outcome> {
    let Some(assignment @ Assignment { group, now, metric, .. }) = &case.assignment else { return Vec::new() };
    let (held, load) = (Stats::of(&group.held), Stats::of(&now.load));
    let finding = Finding::new(FindingKind::Unbalanced).stats(load).unit(metric.unit());
    let finding = finding.count("members", group.held.len() as u64).count("partitions", held.total);
    let partition = assignment.topics.iter().find_map(|topic| {
        Some(topic.partition_name(topic.consumers.iter().position(|owner| *owner == Some(load.top as u64 + 1))?))
    });
    let finding = finding.set("consumers", Value::Consumers(vec![(load.top, partition)]));
    if !group.is_complete && (!group.lists_idle || group.idle.is_none()) {
        return vec![Outcome::Undecided(finding.with_kind(FindingKind::NoAssignment), Step::Describe)];
    }
    if group.idle > Some(0) {
        return Vec::new();
    }
    let spreads: Vec<_> = assignment.topics.iter().map(|topic| (topic, case.spread(topic).0)).collect();
    let doubtful = spreads.iter().filter(|(_, spread)| spread.is_inconclusive());
    let doubtful = sum(doubtful.map(|(topic, _)| Stats::of(topic.values(*metric)).total));
    let [reassignable, fixed] = [true, false].map(|can_reassign| Subject::Consumers { can_reassign });
    let looks_uneven = balance(load.into(), reassignable) == Balance::Uneven;
    let is_uneven = looks_uneven && doubtful <= load.total / 4;
    let is_lopsided =
        !group.kind.is_streams() && held.max > held.min + 1 && balance::is_uneven(load.skew(), reassignable);
    let exceeds_its_partitions = balance::is_uneven(load.skew() / held.skew(), reassignable);
    let better = assignment.alternatives.iter().find(|(assignor, other): &&(_, Distribution)| {
        // Which partitions `uniform` gives a consumer depends on ids that the output does not have.
        let is_predictable = is_lopsided || group.kind != GroupType::Consumer || *assignor == assignment.co_locating();
        let keeps_joins = !case.is_joined() || other.split <= now.split;
        let is_another = group.assignor != Some(assignor.id());
        is_another && is_predictable && keeps_joins && Stats::of(&other.load).skew() <= BETTER * load.skew()
    });
    let finding = finding.remark_if(*metric == Metric::Records, Remark::EndOffsetsIncludeHistory);
    let has_hot_partition = spreads.iter().any(|(_, spread)| spread.is_skewed());
    vec![match better.filter(|_| is_uneven || is_lopsided) {
        Some((assignor, other)) => {
            let finding = finding
                .remark(Remark::BetterAssignor)
                .text("better", assignor.id())
                .set("betterRatio", Value::Ratio(Stats::of(&other.load).skew()));
            let step = if other.split > now.split { Step::AssignorUnlessJoined } else { Step::Assignor };
            Outcome::Problem(finding.step(step(*assignor)), Confidence::Certain)
        }
        None if is_lopsided && (group.is_complete || assignment.topics.is_empty()) => Outcome::Problem(
            finding.step(if group.is_complete && group.assignor.is_none() { Step::State } else { Step::Describe }),
            Confidence::Certain,
        ),
        None if is_uneven && !has_hot_partition && balance::is_uneven(load.skew(), fixed) && exceeds_its_partitions => {
            Outcome::Risk(finding)
        }
        None if looks_uneven && !is_uneven => {
            Outcome::Undecided(finding.with_kind(FindingKind::BalanceUndecided), Step::Snapshot)
        }
        None => Outcome::Clear(finding.with_kind(FindingKind::EvenConsumers)),
    }]
}

#[cfg(test)]
mod tests {
    use super::RULE;

    #[test]
    fn a_remainder_of_partitions_is_no_imbalance() {
        assert_eq!(RULE.on("source+group;end+t+9000,9000,9000,9000;owner+t+1,1,2,3"), "clear even-members");
        assert_eq!(
            RULE.on("source+group;end+a+9000,9000,9000;owner+a+1,1,2;end+b+9000,9000,9000;owner+b+1,1,2"),
            "problem unbalanced"
        );
        assert_eq!(RULE.on("source+group;end+t+9000,9000;owner+t+1,"), "undecided no-assignment");
    }
}
