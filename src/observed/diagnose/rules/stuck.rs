//! Whether committed offsets move between two snapshots.
//!
//! - `stuck`: Records were waiting, the offset did not move, and its consumer was not draining a backlog of a tenth
//!   of its size. Any lag counts. It is certain only if that consumer commits other partitions, and `inspect` found no open transaction.
//! - `still-offset`: An offset did not move, but the lag is 1, or the snapshots are within one commit interval. For a consumer that was
//!   not seen to commit, that is a minute, unless the lag is more than a minute of traffic.
//! - `open-transaction`: The committed offset is the last stable offset, which only `inspect` reads, and is before the end. It is a risk
//!   until the offset has stood still for a minute.

use alloc::vec::Vec;

use super::{Case, Confidence, FindingKind, FindingPanel, Outcome, Remark, Rule, RuleKind, Step};
use crate::observed::diagnose::progress::{Position, Progress, RARE_COMMITS, Reader};

pub(super) const RULE: Rule = Rule { kind: RuleKind::Stuck, panel: FindingPanel::Consumers, check };

fn check(case: &Case) -> Vec<Outcome> {
    let progress = Progress::of(case.observations);
    still_offsets(&progress).into_iter().chain(open_transaction(&progress)).collect()
}

fn still_offsets(progress: &Progress) -> Vec<Outcome> {
    let committing = progress.committing();
    // Each consumer has its own commit interval, so the commits of the others prove nothing.
    let commits = |position: &Position| position.consumer.is_some_and(|one| committing.binary_search(&one).is_ok());
    let allowed = |position: &Position| {
        let traffic = position.change.unwrap_or_default().traffic;
        if progress.is_watched || commits(position) || progress.is_backlog(position.lag, traffic, RARE_COMMITS) {
            position.commit_interval
        } else {
            position.commit_interval.max(RARE_COMMITS)
        }
    };
    // A lag of 1 may be a transaction marker.
    let is_overdue =
        |position: &Position| position.lag != 1 && progress.interval.is_none_or(|seconds| seconds > allowed(position));
    let (stalled, still): (Vec<_>, Vec<_>) = progress.stalled().into_iter().partition(is_overdue);
    if stalled.is_empty() {
        let Some(commit) = still.iter().map(allowed).max() else { return Vec::new() };
        let finding = |part: &Reader| part.finding(FindingKind::StillOffset).count("commit", commit).suspected();
        return Reader(still).by_topic().iter().map(|part| Outcome::Undecided(finding(part), Step::Again)).collect();
    }
    Reader(stalled).by_topic().iter().map(|part| stuck(progress, part, part.0.iter().any(commits))).collect()
}

/// `commits_elsewhere` is whether a consumer of the `stalled` partitions committed others.
fn stuck(progress: &Progress, stalled: &Reader, commits_elsewhere: bool) -> Outcome {
    let named = &stalled.0;
    let was_waiting = named.iter().any(|position| position.change.is_some_and(|change| change.lag_before > 0));
    let may_commit_rarely = !commits_elsewhere;
    let may_be_transaction = named.iter().all(|position| position.is_at_transaction().is_none());
    let may_be_empty = !progress.has_commits() && stalled.0.iter().all(|position| position.consumer.is_none());
    let finding = stalled
        .finding(FindingKind::Stuck)
        .count("commit", stalled.commit_interval())
        .remark_if(may_be_empty, Remark::MaybeNoConsumer)
        .remark_if(may_commit_rarely && progress.interval.is_none(), Remark::AssumedInterval)
        .remark_if(may_commit_rarely && progress.interval.is_some(), Remark::MaybeRareCommits)
        .remark_if(may_be_transaction, Remark::MaybeTransaction)
        .step(Step::Inspect)
        .steps(may_commit_rarely.then_some(Step::Again));
    let is_certain = was_waiting && !may_commit_rarely && !may_be_transaction;
    Outcome::Problem(finding, if is_certain { Confidence::Certain } else { Confidence::Likely })
}

fn open_transaction(progress: &Progress) -> Option<Outcome> {
    let blocked = Reader(progress.blocked.clone()).in_worst_topic();
    let worst = blocked.0.iter().max_by_key(|position| position.lag)?;
    let finding = blocked.finding(FindingKind::OpenTransaction).step(Step::Transactions(worst.partition));
    let has_lasted = worst.has_moved() == Some(false) && progress.interval > Some(RARE_COMMITS);
    Some(if has_lasted { Outcome::Problem(finding, Confidence::Likely) } else { Outcome::Risk(finding) })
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
    fn a_small_backlog_from_restarts_does_not_excuse_a_large_one() {
        assert_eq!(RULE.on(&snapshots([("90000,90000", "80000,900"), ("90500,90500", "80500,600")])), "problem stuck");
    }

    #[test]
    fn a_transaction_marker_is_not_a_waiting_record() {
        assert_eq!(RULE.on(&snapshots([("500,500", "1,0"), ("500,600", "1,0")])), "undecided still-offset");
    }
}
