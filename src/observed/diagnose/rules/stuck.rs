//! Whether committed offsets move between two snapshots.
//!
//! - `stuck`: Records were waiting, the offset did not move, and its consumer was not draining another backlog. Any lag counts.
//! - `still-offset`: An offset did not move, but the snapshots are within one commit interval, or the lag is 1.

use alloc::{vec, vec::Vec};

use super::{Case, Confidence, FindingKind, FindingPanel, Outcome, Remark, Rule, RuleKind, Step};
use crate::observed::diagnose::progress::{Position, Progress, Reader};

pub(super) const RULE: Rule = Rule { kind: RuleKind::Stuck, panel: FindingPanel::Consumers, check };

fn check(case: &Case) -> Vec<Outcome> {
    let progress = Progress::of(case.observations);
    let is_marker = |position: &Position| position.lag == 1;
    let (markers, stalled): (Vec<_>, Vec<_>) = progress.stalled().into_iter().partition(is_marker);
    let is_too_soon = progress.interval.is_some_and(|interval| interval <= progress.commit_interval);
    if stalled.is_empty() || is_too_soon {
        let still = Reader([stalled, markers].concat());
        let finding = still.finding(FindingKind::StillOffset).count("commit", progress.commit_interval).suspected();
        return Vec::from_iter((!still.0.is_empty()).then_some(Outcome::Undecided(finding, Step::Again)));
    }
    // A commit elsewhere suggests that the snapshots are far enough apart.
    let has_commits = progress.positions.iter().any(|position| position.has_moved() == Some(true));
    let was_waiting = stalled.iter().any(|position| position.change.is_some_and(|change| change.lag_before > 0));
    let confidence = if was_waiting && has_commits { Confidence::Certain } else { Confidence::Likely };
    let may_be_empty = !has_commits && stalled.iter().all(|position| position.consumer.is_none());
    let finding = Reader(stalled)
        .finding(FindingKind::Stuck)
        .remark_if(may_be_empty, Remark::MaybeNoConsumer)
        .remark_if(progress.interval.is_none(), Remark::AssumedInterval);
    vec![Outcome::Problem(finding.count("commit", progress.commit_interval).step(Step::Inspect), confidence)]
}

#[cfg(test)]
mod tests {
    use super::RULE;

    fn snapshots([first, second]: [(&str, &str); 2]) -> alloc::string::String {
        let snapshot = |(end, lag)| alloc::format!("source+group;end+t+{end};lag+t+{lag};owner+t+1,1");
        [snapshot(first), snapshot(second)].join(";")
    }

    #[test]
    fn a_still_offset_is_stuck_at_any_lag() {
        assert_eq!(RULE.on(&snapshots([("500,500", "3,0"), ("504,504", "7,0")])), "problem stuck");
    }

    #[test]
    fn a_consumer_that_drains_another_partition_is_not_stuck() {
        assert_eq!(RULE.on(&snapshots([("9000,9000", "8000,8000"), ("9500,9500", "8500,600")])), "");
    }

    #[test]
    fn a_transaction_marker_is_not_a_waiting_record() {
        assert_eq!(RULE.on(&snapshots([("500,500", "1,0"), ("500,600", "1,0")])), "undecided still-offset");
    }
}
