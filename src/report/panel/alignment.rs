//! The Alignment panel: how many keys have the same partition number in both topics, now and at other partition counts of topic B.

use alloc::vec::Vec;

use super::{
    Answer, AnswerId, Context, PanelModel, Policy, Report, ReportUpdate, Resumable,
    mapping::{self, MappingAnswer},
    when_report_is_built,
};
use crate::report::{
    CountRow, alignment,
    dependency::{Dependency, Need},
};

pub(super) const MODEL: PanelModel = PanelModel {
    analyze,
    answer: |report| answer(report).into(),
    subjects: mapping::subjects,
    dependencies,
    offered_fixes: mapping::offered_fixes,
    yields_to_records: |report| report.verdict.is_overruled(),
    // While another panel is open, `analyze` runs only for few keys, or if every section was requested.
    is_in_every_report: true,
    ..super::DEFAULT
};

/// Whether the keys have matching partitions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum AlignmentAnswer {
    OneTopic,
    NotJoined,
    /// The topics are compared, so the answer is that of the Mapping panel.
    Compared(MappingAnswer),
}

impl From<AlignmentAnswer> for Answer {
    fn from(answer: AlignmentAnswer) -> Self {
        match answer {
            AlignmentAnswer::OneTopic => Self::undecided(AnswerId::OneTopic).unsigned(),
            AlignmentAnswer::NotJoined => Self::undecided(AnswerId::NotJoined),
            AlignmentAnswer::Compared(answer) => answer.into(),
        }
    }
}

pub(crate) fn answer(report: &Report) -> AlignmentAnswer {
    if report.is_single() {
        return AlignmentAnswer::OneTopic;
    }
    match mapping::answer(report) {
        // `Placed` means that the keys have partitions, but that there is no join to check.
        MappingAnswer::Placed => AlignmentAnswer::NotJoined,
        answer => AlignmentAnswer::Compared(answer),
    }
}

/// A single topic is compared with nothing.
fn dependencies(report: &Report, policy: Policy) -> Vec<Dependency> {
    if report.is_single() { Vec::new() } else { mapping::dependencies(report, policy, Need::Result) }
}

/// Counts the matching keys for every partition count of topic B.
fn analyze<'a>(context: &'a Context) -> Resumable<Option<ReportUpdate<'a>>> {
    if !context.has_keys() || context.scenario.is_single() {
        return Ok(None);
    }
    let by_count = alignment::by_count(&context.placements)?;
    Ok(when_report_is_built(|Report { alignment, .. }| {
        alignment.all_line_up = counts_where_all_keys_match(&by_count, alignment.keys);
        alignment.by_count = by_count;
    }))
}

/// The partition counts of topic B at which there are keys to compare, and all of them match.
fn counts_where_all_keys_match(by_count: &[CountRow], compared_keys: u32) -> Vec<u32> {
    let mut partition_counts = Vec::new();
    for &CountRow { count: partition_count, keys: matching_keys, .. } in by_count {
        if matching_keys > 0 && matching_keys == compared_keys {
            partition_counts.push(partition_count);
        }
    }
    partition_counts
}
